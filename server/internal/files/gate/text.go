package gate

import (
	"bytes"
	"compress/gzip"
	"context"
	"encoding/json"
	"errors"
	"maps"
	"slices"
	"sync"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/files/document"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
	"phonghop/shared/textrun"
)

// Search passes each page that matches q to found, in the order of the files and their pages, until that returns false. found must
// not block. skip is the number of initial matches to omit. Files that are not ordinary are left out, because even a count of
// hits would reveal their text.
func (g *Gate) Search(
	ctx context.Context,
	files []engine.ReadableFile,
	q text.Query,
	skip int,
	found func(file engine.ReadableFile, page int, text document.Text) bool,
) error {
	var hashes []string
	for _, f := range files {
		if g.MayExport(f.Hash) {
			hashes = append(hashes, f.Hash)
		}
	}

	return g.documents.Search(ctx, hashes, q, skip, func(hash string, page int, text document.Text) bool {
		return found(files[slices.IndexFunc(files, func(f engine.ReadableFile) bool { return f.Hash == hash })], page, text)
	})
}

// CountMatchingPages returns, by hash, how many pages of each ordinary file in the room match q. It omits files without a match.
// The caller must report only those that the person may read.
func (g *Gate) CountMatchingPages(ctx context.Context, q text.Query) (map[string]int, error) {
	pages, err := g.documents.SearchAll(ctx, q)
	maps.DeleteFunc(pages, func(hash string, _ int) bool { return !g.MayExport(hash) })
	return pages, err
}

// Unsearched lists the files that Search does not cover completely, because they are confidential, or some of their pages are
// scanned images or are not yet indexed.
func (g *Gate) Unsearched(ctx context.Context, files []engine.ReadableFile) (out []protocol.UnsearchedDocument, err error) {
	hashes := make([]string, len(files))
	for i, f := range files {
		hashes[i] = f.Hash
	}

	coverage, err := g.documents.Coverage(ctx, hashes)
	if err != nil {
		return nil, err
	}

	for _, f := range files {
		entry := protocol.UnsearchedDocument{Item: string(f.Item), Document: string(f.Document), Hash: f.Hash}
		if g.records.IsConfidential(f.Hash) {
			entry.Confidential = true
			out = append(out, entry)
			continue
		}

		c := coverage[f.Hash]
		entry.Pages = c.TotalPages
		entry.Scanned = c.BlankPages
		entry.Unread = max(c.TotalPages-c.ExtractedPages, 0)
		if g.documents.IsRecognizing(f.Hash) {
			entry.Unread += c.PendingScans
		} else {
			entry.Scanned += c.PendingScans
		}

		if entry.Scanned+entry.Unread > 0 {
			out = append(out, entry)
		}
	}

	return out, nil
}

// CompressedText returns the protocol.PageText of a page as gzipped JSON.
func (f File) CompressedText(ctx context.Context, page int) (out textrun.Page, err error) {
	if err := f.check(meeting.FormExact); err != nil {
		return out, err
	}

	key := pageKey{f.Hash, page}
	if out.Gzip = f.gate.texts.get(key); out.Gzip != nil {
		return out, nil
	}

	found, err := f.Text(ctx, page)
	if err != nil {
		return out, err
	}

	out.Pending = found.Scan == document.ScanPending
	if out.Gzip, err = compressJSON(found.PageText(page)); err == nil && !out.Pending {
		f.gate.texts.put(key, out.Gzip)
	}

	return out, err
}

// compressJSON encodes value and compresses it with gzip. Use it only for responses that hold no data from the request,
// because the compressed size could otherwise reveal their content.
func compressJSON(value any) ([]byte, error) {
	var out bytes.Buffer
	compressor := gzipWriters.Get().(*gzip.Writer)
	defer gzipWriters.Put(compressor)
	compressor.Reset(&out)
	err := errors.Join(json.NewEncoder(compressor).Encode(value), compressor.Close())
	return bytes.Clone(out.Bytes()), err
}

// gzipWriters reuses compressors, because each allocates about 1 MB.
var gzipWriters = sync.Pool{New: func() any { return gzip.NewWriter(nil) }}

// maxCompressedTextBytes holds about 2,000 typed pages.
const maxCompressedTextBytes = 16 << 20

type pageKey struct {
	hash string
	page int
}

// compressedTextCache holds final page texts, because every device of a meeting requests the same ones. It is emptied
// when it is full. The zero value is ready for concurrent use.
type compressedTextCache struct {
	mu     sync.Mutex
	bodies map[pageKey][]byte
	bytes  int
}

func (c *compressedTextCache) get(key pageKey) []byte {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.bodies[key]
}

func (c *compressedTextCache) put(key pageKey, body []byte) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.bodies == nil || c.bytes+len(body) > maxCompressedTextBytes {
		c.bodies = map[pageKey][]byte{}
		c.bytes = 0
	}
	c.bytes += len(body) - len(c.bodies[key])
	c.bodies[key] = body
}

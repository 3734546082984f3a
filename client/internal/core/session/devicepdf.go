package session

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strconv"
	"sync"

	"phonghop/client/internal/platform/pdfrender"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// A device with a PDF engine downloads a document's PDF instead of its page images. See docs/adr/0007-device-rendering.md.

const (
	// pdfChunkBytes is the size of the pieces in which a PDF is downloaded and cached. A piece is about as large as a
	// page image, so the page that the user waits for is never delayed for long, and an interruption loses little.
	pdfChunkBytes = 256 << 10
	// maxForegroundChunks is how many missing pieces are downloaded while the user waits. If more are missing, the
	// server's image of the page arrives sooner.
	maxForegroundChunks = 2
	// A PDF is not downloaded if it is larger than maxPDFBytes, which would strain a tablet's memory, or larger than
	// pdfBaseBytes plus maxPDFBytesPerPage for each page, which would cost more than its page images.
	maxPDFBytes        = 32 << 20
	pdfBaseBytes       = 1 << 20
	maxPDFBytesPerPage = 600 << 10
)

// These values of prefetchItem.width stand for parts other than page images.
const (
	pdfChunks = -1 // the item's page is the number of a piece of the PDF, from 1
	pdfCheck  = -2 // the engine's check of the downloaded PDF
)

func pdfChunkCount(sizeBytes int64) int { return int((sizeBytes + pdfChunkBytes - 1) / pdfChunkBytes) }

// pdfChunkPart returns a piece, numbered from 1, of a PDF of sizeBytes.
func pdfChunkPart(r DocumentRef, sizeBytes int64, number int) documentPart {
	from := int64(number-1) * pdfChunkBytes
	return documentPart{
		ref:           r,
		cacheBaseName: "f" + strconv.Itoa(number),
		call:          r.pdf().Flag(protocol.PrefetchParam, true).Call,
		byteRange:     fmt.Sprintf("bytes=%d-%d", from, from+pdfChunkBytes-1),
		validate: func(data []byte) error {
			if want := min(sizeBytes-from, pdfChunkBytes); int64(len(data)) != want {
				return fmt.Errorf("got %d bytes of the PDF, want %d", len(data), want)
			}
			return nil
		},
	}
}

// pdfCheckPart returns the empty cache entry which records that the engine can render all pages of a document.
func pdfCheckPart(r DocumentRef) documentPart { return documentPart{ref: r, cacheBaseName: "checked"} }

// DevicePDFs renders documents on the device from their PDFs.
type DevicePDFs struct {
	ctx        context.Context  // done when the session is closed
	engine     pdfrender.Engine // nil if the device has none
	conn       *Connection
	replica    *localReplica
	states     *fileStateTable
	parts      *partCache
	downloader *partDownloader
	downloads  *downloadCoordinator

	mu *sync.Mutex // the session lock
	// failedHashes is the set of hashes of the documents that could not be downloaded or rendered as a PDF.
	failedHashes map[string]bool
}

// loadEngine starts loading the engine, and returns a channel that is closed when that has ended. It returns nil if
// there is no engine.
func (dp *DevicePDFs) loadEngine() <-chan struct{} {
	if dp.engine == nil {
		return nil
	}
	return dp.engine.Load()
}

// isEngineReady reports whether the engine has loaded. There must be an engine.
func (dp *DevicePDFs) isEngineReady() bool { return dp.engine.State() == pdfrender.Ready }

// renderableVersion returns a document's version if this device may render it. Restricted agenda items and confidential
// documents are excluded, so that their files are not stored on devices. The caller holds the session lock.
func (dp *DevicePDFs) renderableVersion(r DocumentRef) (meeting.Version, bool) {
	if dp.engine == nil || dp.engine.State() == pdfrender.Unsupported {
		return meeting.Version{}, false
	}

	m, ok := dp.replica.ConfirmedMeeting(r.Meeting)
	if !ok || m.Items[r.Item].Restricted || dp.states.cacheKey(r) != r.Hash {
		return meeting.Version{}, false
	}

	for _, d := range m.Contents[r.Item].Documents {
		for _, v := range d.Versions {
			if v.Hash == r.Hash {
				return v, v.Bytes > 0 && v.Bytes <= min(maxPDFBytes, pdfBaseBytes+int64(v.Pages)*maxPDFBytesPerPage)
			}
		}
	}

	return meeting.Version{}, false
}

// prefetchedVersion is like renderableVersion, but also excludes a document that failed. The caller holds the
// session lock.
func (dp *DevicePDFs) prefetchedVersion(r DocumentRef) (meeting.Version, bool) {
	v, ok := dp.renderableVersion(r)
	return v, ok && !dp.failedHashes[r.Hash]
}

func (dp *DevicePDFs) missingChunkCount(r DocumentRef, v meeting.Version) (missing int) {
	for number := range pdfChunkCount(v.Bytes) {
		if !dp.parts.hasPart(pdfChunkPart(r, v.Bytes, number+1)) {
			missing++
		}
	}
	return missing
}

// RenderPage renders part of a page on the device. After any error, the caller uses the server's page images; the
// error is pdfrender.ErrUnavailable if rendering was not tried. The caller must release the result.
func (dp *DevicePDFs) RenderPage(ctx context.Context, r DocumentRef, request pdfrender.Request) (pdfrender.Bitmap, error) {
	dp.mu.Lock()
	v, ok := dp.renderableVersion(r)
	failed := dp.failedHashes[r.Hash]
	online := dp.conn.currentState() == ConnLive
	dp.mu.Unlock()

	switch {
	case !ok:
		return nil, pdfrender.ErrUnavailable
	case online:
		ok = !failed && dp.isEngineReady() && dp.missingChunkCount(r, v) <= maxForegroundChunks
	default: // without the server, waiting for the engine or trying again is better than no page
		ok = dp.missingChunkCount(r, v) == 0 && (!failed || dp.parts.CachedImageWidth(r, request.Page) == 0)
	}

	if !ok || dp.ctx.Err() != nil {
		return nil, pdfrender.ErrUnavailable
	}

	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	defer context.AfterFunc(dp.ctx, cancel)()

	bitmap, err := dp.engine.Render(ctx, dp.document(ctx, r, v), request)
	dp.recordError(r, err)
	return bitmap, err
}

// ShouldRenderCover reports whether a cover should come from the PDF, which the device downloads anyway. That is so if
// no image is cached, and the PDF is small enough not to delay the reader. It waits until the engine has loaded.
func (dp *DevicePDFs) ShouldRenderCover(ctx context.Context, r DocumentRef) bool {
	dp.mu.Lock()
	v, ok := dp.prefetchedVersion(r)
	dp.mu.Unlock()

	if !ok || pdfChunkCount(v.Bytes) > maxForegroundChunks || dp.parts.CachedImageWidth(r, 1) > 0 {
		return false
	}

	select {
	case <-dp.engine.Load():
	case <-ctx.Done():
	case <-dp.ctx.Done():
	}

	return dp.isEngineReady()
}

// recordError switches a document to page images for the rest of the session, unless err is nil or temporary.
func (dp *DevicePDFs) recordError(r DocumentRef, err error) {
	if err == nil || isTemporary(err) || CodeOf(err) == CodeNotCached || errors.Is(err, pdfrender.ErrUnavailable) {
		return
	}
	dp.mu.Lock()
	dp.failedHashes[r.Hash] = true
	dp.mu.Unlock()
	dp.downloads.wakePrefetcher()
}

// forgetFailure allows another attempt to use a file's PDF. The caller holds the session lock.
func (dp *DevicePDFs) forgetFailure(hash string) { delete(dp.failedHashes, hash) }

func (dp *DevicePDFs) document(ctx context.Context, r DocumentRef, v meeting.Version) pdfrender.Document {
	return pdfrender.Document{ID: r.Hash, SizeBytes: v.Bytes, Open: func() io.Reader {
		return &chunkReader{count: pdfChunkCount(v.Bytes), load: func(number int) ([]byte, error) {
			return dp.downloader.load(ctx, pdfChunkPart(r, v.Bytes, number))
		}}
	}}
}

// chunkReader reads count pieces in order, and holds one at a time.
type chunkReader struct {
	load          func(number int) ([]byte, error)
	count, loaded int
	unread        []byte
}

// Read implements io.Reader.
func (c *chunkReader) Read(p []byte) (n int, err error) {
	if len(c.unread) == 0 {
		if c.loaded == c.count {
			return 0, io.EOF
		}
		if c.unread, err = c.load(c.loaded + 1); err != nil {
			return 0, err
		}
		c.loaded++
	}

	n = copy(p, c.unread)
	c.unread = c.unread[n:]
	return n, nil
}

// check lets the engine try every page of a downloaded PDF. That downloads the fonts which it needs, and finds a
// document that needs the server while its page images can still be downloaded.
func (dp *DevicePDFs) check(r DocumentRef, v meeting.Version) error {
	if dp.missingChunkCount(r, v) > 0 { // the cache is full or failing
		return nil
	}

	err := dp.engine.Check(dp.ctx, dp.document(dp.ctx, r, v), v.Pages)
	if errors.Is(err, pdfrender.ErrUnavailable) {
		return &Error{Code: protocol.CodeUnavailable, Err: err}
	}
	if err == nil {
		part := pdfCheckPart(r)
		part.cacheKey = r.Hash
		_ = dp.parts.putPart(part, dp.parts.rendererVersion(), nil) // putPart records a failure
	}

	return err
}

// progress expresses the download of a PDF as a number of pages. It reaches the page count only when the device can
// render all pages. wasComplete means that it could before, and that nothing was evicted since. The caller holds the
// session lock.
func (dp *DevicePDFs) progress(r DocumentRef, wasComplete bool) int {
	v, ok := dp.prefetchedVersion(r)
	if !ok {
		return 0
	}
	if wasComplete {
		return v.Pages
	}

	count := pdfChunkCount(v.Bytes)
	missing := dp.missingChunkCount(r, v)
	if missing == 0 && dp.isEngineReady() && dp.parts.hasPart(pdfCheckPart(r)) {
		return v.Pages
	}

	return min(v.Pages*(count-missing)/count, v.Pages-1)
}

// deleteRestricted deletes the PDFs of agenda items that became restricted after their download, unless an
// unrestricted item has the same file.
func (dp *DevicePDFs) deleteRestricted() {
	if dp.engine == nil {
		return
	}

	sizeByHash := map[string]int64{}
	unrestricted := map[string]bool{}
	dp.mu.Lock()

	for id := range dp.replica.knownMeetingIDs() {
		m, _ := dp.replica.ConfirmedMeeting(id)
		for item, content := range m.Contents {
			for _, d := range content.Documents {
				for _, v := range d.Versions {
					sizeByHash[v.Hash] = min(v.Bytes, maxPDFBytes)
					unrestricted[v.Hash] = unrestricted[v.Hash] || !m.Items[item].Restricted
				}
			}
		}
	}
	dp.mu.Unlock()

	for hash, size := range sizeByHash {
		for number := 1; !unrestricted[hash] && number <= pdfChunkCount(size); number++ {
			if part := pdfChunkPart(DocumentRef{Hash: hash}, size, number); dp.parts.hasPart(part) {
				dp.parts.evictPart(part)
				dp.closeAll()
				dp.mu.Lock()
				dp.downloads.forgetFile(hash) // it is prefetched again if the restriction ends
				dp.mu.Unlock()
			}
		}
	}
}

// closeAll drops all documents from the engine's memory.
func (dp *DevicePDFs) closeAll() {
	if dp.engine != nil {
		dp.engine.CloseDocuments()
	}
}

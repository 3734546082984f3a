package api

import (
	"bytes"
	"compress/gzip"
	"context"
	"encoding/json"
	"errors"
	"strconv"
	"sync"

	"phonghop/server/internal/files/confidential"
	"phonghop/server/internal/files/document"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/protocol"
	"phonghop/shared/textrun"
)

func (h *DocumentHandler) registerPageText(r *httpx.Router) {
	httpx.Handle(r, protocol.GetPageText, h.servePageText, httpx.Route{Summary: "Get a page's text"})
	httpx.Handle(r, protocol.GetTaskPageText, h.servePageText, httpx.Route{Summary: "Get a page's text of a task's file"})
	httpx.Handle(r, protocol.GetTextRun, h.serveTextRun, httpx.Route{
		Summary:  "Get the texts of consecutive pages",
		Produces: "application/octet-stream",
	})
}

func (h *DocumentHandler) servePageText(r httpx.Request) error {
	file, page, err := h.authorizePage(r, confidential.FormExact)
	if err != nil {
		return err
	}

	text, err := h.compressedText(r.Context(), pageKey{file.hash, page})
	if err != nil {
		return err
	}

	body := text.Gzip
	header := r.Writer.Header()
	if acceptsGzip(r) {
		header.Set("Content-Encoding", "gzip")
	} else if body, err = text.JSON(); err != nil {
		return err
	}

	header.Add("Vary", "Accept-Encoding")
	sendText(r, "application/json", body, !text.Pending)
	return nil
}

// serveTextRun sends a textrun.Run that starts at the page in the URL path.
func (h *DocumentHandler) serveTextRun(r httpx.Request) error {
	file, first, err := h.authorizePage(r, confidential.FormExact)
	if err != nil {
		return err
	}

	var body []byte
	isFinal := true
	for i := 0; i < protocol.TextRunPages && len(body) < protocol.TextRunBytes; i++ {
		text, err := h.compressedText(r.Context(), pageKey{file.hash, first + i})
		if i > 0 && errors.Is(err, &document.Refusal{Code: document.CodeNoSuchPage}) {
			break
		} else if err != nil {
			return err
		}
		body = text.AppendTo(body)
		isFinal = isFinal && !text.Pending
	}

	sendText(r, "application/octet-stream", body, isFinal)
	return nil
}

// compressedText returns the text of a page. The caller has authorised the request.
func (h *DocumentHandler) compressedText(ctx context.Context, key pageKey) (out textrun.Page, err error) {
	out.Gzip = h.compressedTexts.get(key)
	if out.Gzip != nil {
		return out, nil
	}

	found, err := h.Documents.Text(ctx, key.hash, key.page)
	if err != nil {
		return out, err
	}

	out.Pending = found.Scan == document.ScanPending
	if out.Gzip, err = compressJSON(found.PageText(key.page)); err == nil && !out.Pending {
		h.compressedTexts.put(key, out.Gzip)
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

func sendText(r httpx.Request, contentType string, body []byte, isFinal bool) {
	if isFinal {
		setImmutableCacheHeaders(r)
	}
	r.Writer.Header().Set("Content-Type", contentType)
	r.Writer.Header().Set("Content-Length", strconv.Itoa(len(body)))
	_, _ = r.Writer.Write(body) // a disconnected client will retry
}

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

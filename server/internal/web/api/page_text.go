package api

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"errors"
	"net/http"
	"strconv"
	"sync"

	"phonghop/server/internal/confidential"
	"phonghop/server/internal/document"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/protocol"
)

func (h *DocumentHandler) registerPageText(r *httpx.Router) {
	httpx.Handle(r, protocol.GetPageText, h.servePageText, httpx.Route{Summary: "Get a page's text"})
	httpx.Handle(r, protocol.GetTaskPageText, h.servePageText, httpx.Route{Summary: "Get a page's text of a task's file"})
}

func (h *DocumentHandler) servePageText(r httpx.Request) error {
	file, page, err := h.authorizePage(r, confidential.FormExact)
	if err != nil {
		return err
	}
	r.Writer.Header().Add("Vary", "Accept-Encoding")
	key := pageKey{file.hash, page}
	if body := h.compressedTexts.get(key); body != nil && acceptsGzip(r) {
		setImmutableCacheHeaders(r)
		return sendCompressedJSON(r, body)
	}
	found, err := h.Documents.Text(r.Context(), file.hash, page)
	if err != nil {
		return err
	}
	isFinal := found.Scan != document.ScanPending
	if isFinal {
		setImmutableCacheHeaders(r)
	}
	if !acceptsGzip(r) {
		r.WriteJSON(http.StatusOK, found.PageText(page))
		return nil
	}
	body, err := compressJSON(found.PageText(page))
	if err != nil {
		return err
	}
	if isFinal {
		h.compressedTexts.put(key, body)
	}
	return sendCompressedJSON(r, body)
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

func sendCompressedJSON(r httpx.Request, body []byte) error {
	h := r.Writer.Header()
	h.Set("Content-Type", "application/json")
	h.Set("Content-Encoding", "gzip")
	h.Set("Content-Length", strconv.Itoa(len(body)))
	_, _ = r.Writer.Write(body) // a disconnected client will retry
	return nil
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
		c.bodies, c.bytes = map[pageKey][]byte{}, 0
	}
	c.bytes += len(body) - len(c.bodies[key])
	c.bodies[key] = body
}

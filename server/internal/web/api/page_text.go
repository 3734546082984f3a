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
)

func (h *DocumentHandler) servePageText(w http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	file, page, err := h.authorizePage(r, caller, confidential.FormExact)
	if err != nil {
		return 0, nil, err
	}
	w.Header().Add("Vary", "Accept-Encoding")
	key := pageKey{file.hash, page}
	if body := h.compressedTexts.get(key); body != nil && acceptsGzip(r) {
		setImmutableCacheHeaders(w, r)
		return sendCompressedJSON(w, body)
	}
	found, err := h.Documents.Text(r.Context(), file.hash, page)
	if err != nil {
		return 0, nil, err
	}
	isFinal := found.Scan != document.ScanPending
	if isFinal {
		setImmutableCacheHeaders(w, r)
	}
	if !acceptsGzip(r) {
		return http.StatusOK, toPageText(page, found), nil
	}
	body, err := compressJSON(toPageText(page, found))
	if err != nil {
		return 0, nil, err
	}
	if isFinal {
		h.compressedTexts.put(key, body)
	}
	return sendCompressedJSON(w, body)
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

func sendCompressedJSON(w http.ResponseWriter, body []byte) (int, any, error) {
	h := w.Header()
	h.Set("Content-Type", "application/json")
	h.Set("Content-Encoding", "gzip")
	h.Set("Content-Length", strconv.Itoa(len(body)))
	_, _ = w.Write(body) // a disconnected client will retry
	return 0, nil, nil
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

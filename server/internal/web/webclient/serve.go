package webclient

import (
	"compress/gzip"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"strings"
	"time"
)

// PathPrefix is the URL path under which the client's files are served.
const PathPrefix = "/client/"

// chunkTimeout limits the time to write one chunk of a file. The limit is per chunk so that a slow download can finish
// but a dead connection is still closed.
const (
	chunkTimeout = 30 * time.Second
	chunkSize    = 64 << 10 // bytes
)

// File serves the client file whose name is in the URL path parameter "file". It returns false if the file does not
// exist, for example when an outdated page requests a file of an earlier version.
func (c *Client) File(w http.ResponseWriter, r *http.Request) bool {
	if r.PathValue("file") == serviceWorkerFile {
		c.serveServiceWorker(w, r)
		return true
	}

	f, ok := c.assetsByHashedName[r.PathValue("file")]
	if !ok {
		return false
	}

	h := w.Header()
	h.Set("Content-Type", f.contentType)
	h.Set("Cache-Control", "public, max-age=31536000, immutable")
	h.Set("Cross-Origin-Resource-Policy", "same-origin")
	h.Set("Vary", "Accept-Encoding")

	if f.contentType == contentTypes[".js"] { // a web worker follows the policy of its script, not that of the page
		h.Set("Content-Security-Policy", "default-src 'none'; script-src 'wasm-unsafe-eval'; connect-src 'self'")
	}

	body, encoding := f.chooseEncoding(r.Header.Get("Accept-Encoding"))
	etag := `"` + f.hash[:16] + etagSuffix(encoding) + `"`
	h.Set("ETag", etag)

	if r.Header.Get("If-None-Match") == etag {
		w.WriteHeader(http.StatusNotModified)
		return true
	}

	if body == nil {
		f.serveDecompressed(w, r)
		return true
	}

	if encoding != "" {
		h.Set("Content-Encoding", encoding)
	}

	h.Set("Accept-Ranges", "bytes")
	from := 0
	length := int(body.Size())
	if first, last, ok := parseRange(r, etag, length); ok {
		h.Set("Content-Range", fmt.Sprintf("bytes %d-%d/%d", first, last, length))
		from = first
		length = last + 1 - first
		h.Set("Content-Length", strconv.Itoa(length))
		w.WriteHeader(http.StatusPartialContent)
	} else {
		h.Set("Content-Length", strconv.Itoa(length))
	}

	sendChunked(w, r, io.NewSectionReader(body, int64(from), int64(length))) // with a position of its own
	return true
}

// parseRange returns the byte range that a browser requests to resume a download. ok is false unless the request asks
// for exactly one range of the file version identified by etag. In that case the caller sends the whole file.
func parseRange(r *http.Request, etag string, length int) (from, to int, ok bool) {
	part, found := strings.CutPrefix(r.Header.Get("Range"), "bytes=")
	if !found {
		return 0, 0, false
	}
	if ifRange := r.Header.Get("If-Range"); ifRange != "" && ifRange != etag {
		return 0, 0, false
	}

	first, last, found := strings.Cut(part, "-")
	from, err := strconv.Atoi(first)
	if !found || err != nil || from < 0 || from >= length {
		return 0, 0, false
	}

	to = length - 1
	if last != "" {
		end, err := strconv.Atoi(last)
		if err != nil || end < from {
			return 0, 0, false
		}
		to = min(end, to)
	}

	return from, to, true
}

func etagSuffix(encoding string) string {
	if encoding == "" {
		return ""
	}
	return "-" + encoding
}

// chooseEncoding returns the best body and encoding for an Accept-Encoding header. A nil body means that the file must
// be decompressed.
func (f *asset) chooseEncoding(accept string) (body *io.SectionReader, encoding string) {
	encodings := parseAcceptEncoding(accept)
	switch {
	case f.brotliContent != nil && encodings["br"]:
		return f.brotliContent, "br"
	case f.gzipContent != nil && encodings["gzip"]:
		return f.gzipContent, "gzip"
	}
	return f.uncompressedContent, ""
}

// parseAcceptEncoding returns the accepted encodings, without those with q=0.
func parseAcceptEncoding(header string) map[string]bool {
	encodings := map[string]bool{}
	if len(header) > 500 {
		return encodings
	}

	for entry := range strings.SplitSeq(header, ",") {
		name, weight, _ := strings.Cut(strings.TrimSpace(entry), ";")
		weight = strings.ReplaceAll(strings.ToLower(weight), " ", "")
		if value, ok := strings.CutPrefix(weight, "q="); ok {
			if q, err := strconv.ParseFloat(value, 64); err != nil || q <= 0 {
				continue
			}
		}
		encodings[strings.ToLower(strings.TrimSpace(name))] = true
	}

	return encodings
}

// serveDecompressed decompresses the file and sends it to an HTTP client that does not accept compressed responses.
// Browsers always accept compression.
func (f *asset) serveDecompressed(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Content-Length", strconv.FormatInt(f.uncompressedSize, 10))
	body, err := gzip.NewReader(io.NewSectionReader(f.gzipContent, 0, f.gzipContent.Size()))
	if err != nil {
		http.Error(w, "the browser client is damaged", http.StatusInternalServerError)
		return
	}
	sendChunked(w, r, body)
}

// sendChunked writes a body in chunks, each with its own deadline.
func sendChunked(w http.ResponseWriter, r *http.Request, body io.Reader) {
	control := http.NewResponseController(w)
	_ = control.SetWriteDeadline(time.Now().Add(chunkTimeout)) // unsupported by test recorders
	if r.Method == http.MethodHead {
		return
	}

	buffer := make([]byte, chunkSize)
	for {
		n, err := body.Read(buffer)
		if n > 0 {
			_ = control.SetWriteDeadline(time.Now().Add(chunkTimeout))
			if _, writeErr := w.Write(buffer[:n]); writeErr != nil {
				return // the client has disconnected
			}
		}
		if err != nil {
			return
		}
	}
}

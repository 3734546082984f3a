package api

import (
	"io"
	"net/http"
	"os"
	"sync"
	"time"

	"phonghop/server/internal/web/httpx"
)

// bodyIdleTimeout limits the pause between two chunks of a long request or response body.
const bodyIdleTimeout = 30 * time.Second

// idleTimeoutReader reads a long request body, renewing the deadline for each read.
type idleTimeoutReader struct {
	body       io.Reader
	controller *http.ResponseController

	mu          sync.Mutex
	interrupted bool
}

func (r *idleTimeoutReader) Read(b []byte) (int, error) {
	if err := r.extendDeadline(); err != nil {
		return 0, err
	}
	return r.body.Read(b)
}

// extendDeadline renews the deadlines, or fails if the reader was interrupted.
func (r *idleTimeoutReader) extendDeadline() error {
	r.mu.Lock()
	defer r.mu.Unlock()

	if r.interrupted {
		return os.ErrDeadlineExceeded
	}

	now := time.Now()
	_ = r.controller.SetReadDeadline(now.Add(bodyIdleTimeout))

	// Extend the write deadline too, because the response is written only after the whole file has been received and
	// inspected.
	_ = r.controller.SetWriteDeadline(now.Add(bodyIdleTimeout + 5*time.Minute))
	return nil
}

// interrupt aborts the current and all later reads.
func (r *idleTimeoutReader) interrupt() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.interrupted = true
	_ = r.controller.SetReadDeadline(time.Now())
}

// serveLongContent sends content, or the requested range, for as long as the client keeps reading.
func serveLongContent(r httpx.Request, content io.ReadSeeker) {
	httpx.AllowSlowDownload(r.Writer, r.Request)
	http.ServeContent(
		&idleTimeoutWriter{ResponseWriter: r.Writer, controller: http.NewResponseController(r.Writer)},
		r.Request,
		"",
		time.Time{},
		content,
	)
}

// idleTimeoutWriter writes a long response, renewing the deadline for each write.
type idleTimeoutWriter struct {
	http.ResponseWriter
	controller *http.ResponseController
}

func (w *idleTimeoutWriter) Write(b []byte) (int, error) {
	_ = w.controller.SetWriteDeadline(time.Now().Add(bodyIdleTimeout))
	return w.ResponseWriter.Write(b)
}

// limitBody limits the size of a request body, and the pause between its chunks instead of its total time.
func limitBody(r httpx.Request, maxBytes int64) io.ReadCloser {
	return http.MaxBytesReader(
		r.Writer,
		io.NopCloser(&idleTimeoutReader{body: r.Body, controller: http.NewResponseController(r.Writer)}),
		maxBytes,
	)
}

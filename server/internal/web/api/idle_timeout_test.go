package api

import (
	"errors"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"testing"
	"time"
)

// deadlineRecorder is a response writer that records the read deadline.
type deadlineRecorder struct {
	http.ResponseWriter
	readDeadline time.Time
}

func (d *deadlineRecorder) SetReadDeadline(at time.Time) error {
	d.readDeadline = at
	return nil
}

func (d *deadlineRecorder) SetWriteDeadline(at time.Time) error { return nil }

func TestInterruptedReaderFailsImmediately(t *testing.T) {
	w := &deadlineRecorder{ResponseWriter: httptest.NewRecorder()}
	p := &idleTimeoutReader{body: strings.NewReader("0123456789"), controller: http.NewResponseController(w)}

	b := make([]byte, 4)
	if n, err := p.Read(b); n != 4 || err != nil || !w.readDeadline.After(time.Now()) {
		t.Fatalf("%d bytes, %v, until %v", n, err, w.readDeadline)
	}

	p.interrupt()
	if n, err := p.Read(b); n != 0 || !errors.Is(err, os.ErrDeadlineExceeded) || w.readDeadline.After(time.Now()) {
		t.Errorf("%d bytes, %v, until %v", n, err, w.readDeadline)
	}
}

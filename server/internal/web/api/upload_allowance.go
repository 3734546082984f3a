package api

import (
	"io"
	"net/http"
	"sync"
	"time"

	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// dailyUploadBytes is how much a person may upload per day if their only reason to upload is their private shelf or a
// written opinion. The shelf's quota alone would not protect the disk, because the server keeps files that were
// removed or never attached.
const dailyUploadBytes = meeting.MaxPrivateShelfBytes

var errUploadLimit = httpx.NewError(http.StatusUnprocessableEntity, protocol.CodeUploadLimit, "bytes per day")

// uploadAllowance counts the bytes that each person has uploaded today (UTC). A restart resets the counts. The zero
// value is ready to use, and it is safe for concurrent use.
type uploadAllowance struct {
	mu            sync.Mutex
	day           time.Time
	bytesByPerson map[string]int64
}

// add counts n more bytes and returns the person's total for the day.
func (a *uploadAllowance) add(person string, n int64, now time.Time) int64 {
	a.mu.Lock()
	defer a.mu.Unlock()
	if day := now.Truncate(24 * time.Hour); !day.Equal(a.day) {
		a.day, a.bytesByPerson = day, map[string]int64{}
	}
	a.bytesByPerson[person] += n
	return a.bytesByPerson[person]
}

// countingReader passes the number of bytes of each read to count.
type countingReader struct {
	io.Reader
	count func(n int64)
}

// Read implements io.Reader.
func (r countingReader) Read(b []byte) (int, error) {
	n, err := r.Reader.Read(b)
	r.count(int64(n))
	return n, err
}

// mayUpload reports whether the caller has any reason to upload files.
func (h *DocumentHandler) mayUpload(caller httpx.Caller) bool {
	return h.Registry.HasPrivateShelf(caller.ID()) || h.Registry.AwaitsAnswerFile(caller.ID()) || h.Registry.MayUpload(caller.ID())
}

// uploadBody returns the body of an upload, or an error if the caller may not upload now. A body of unknown length may
// exceed the daily allowance, but then it is the day's last.
func (h *DocumentHandler) uploadBody(r httpx.Request) (io.Reader, error) {
	if h.Registry.MayUpload(r.Caller.ID()) {
		return r.Body, nil
	}
	if !h.mayUpload(r.Caller) {
		return nil, httpx.ErrNotAllowed
	}
	if max(r.ContentLength, 1) > dailyUploadBytes-h.allowance.add(r.Caller.ID(), 0, h.Now()) {
		return nil, errUploadLimit
	}
	return countingReader{r.Body, func(n int64) { h.allowance.add(r.Caller.ID(), n, h.Now()) }}, nil
}

package api

import (
	"errors"
	"io"
	"net/http"
	"time"

	"phonghop/server/internal/admission"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/meeting"
)

// The bytes that an account may upload per day (SPEC [H81]). The quotas of shelves alone would not protect the disk, because
// the server keeps files that were removed or never attached.
const (
	memberUploadQuota      = meeting.MaxPrivateShelfBytes    // for a private shelf or a written opinion
	contributorUploadQuota = 2_000_000_000                   // for a task, a submission or a unit's draft
	secretaryUploadQuota   = 2 * meeting.MaxSharedShelfBytes // for preparing meetings, also through the API for other systems
)

// uploadQuota returns how many bytes the caller may upload per day. It is 0 if they have no reason to upload.
func (h *DocumentHandler) uploadQuota(caller httpx.Caller) int64 {
	switch id := caller.ID(); {
	case h.Registry.Catalog().MayPrepareMeetings(id):
		return secretaryUploadQuota
	case h.Registry.MayUpload(id):
		return contributorUploadQuota
	case h.Registry.Catalog().HasPrivateShelf(id) || h.Registry.Catalog().AwaitsAnswerFile(id):
		return memberUploadQuota
	}

	return 0
}

func (h *DocumentHandler) mayUpload(caller httpx.Caller) bool { return h.uploadQuota(caller) > 0 }

// uploadBody is the body of an upload. It takes a slot for the file's inspection only when the last byte has arrived.
type uploadBody struct {
	*idleTimeoutReader
	request httpx.Request
	ticket  *admission.Ticket
}

// openUpload admits the upload of an account that may send quota bytes per day. The caller must close the ticket.
func (h *DocumentHandler) openUpload(r httpx.Request, account string, quota int64) (*uploadBody, error) {
	body, err := h.Admission.LimitUpload(r.Body, r.ContentLength, admission.Quota{Account: account, Bytes: quota, Now: h.Now()})
	if err != nil {
		return nil, err
	}
	ticket, err := h.Admission.Open(admission.Upload, account)
	return &uploadBody{
		idleTimeoutReader: &idleTimeoutReader{body: body, controller: http.NewResponseController(r.Writer)},
		request:           r,
		ticket:            ticket,
	}, err
}

// Read implements io.Reader.
func (b *uploadBody) Read(p []byte) (int, error) {
	n, err := b.idleTimeoutReader.Read(p)
	if errors.Is(err, io.EOF) {
		_ = b.controller.SetReadDeadline(time.Time{}) // over HTTP/1.1 it would end the request's context while it waits
		if err := b.ticket.Acquire(b.request.Context()); err != nil {
			return n, err
		}
	}
	return n, err
}

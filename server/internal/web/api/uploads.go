package api

import (
	"context"
	"errors"
	"net/http"
	"strconv"

	"phonghop/server/internal/auth/audit"
	"phonghop/server/internal/document"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// upload streams an uploaded file to storage, buffering only a few kilobytes. A slow client is not cut off while it
// keeps sending.
func (h *DocumentHandler) upload(w http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	source, err := h.uploadBody(r, caller)
	if err != nil {
		return 0, nil, err
	}
	release, err := h.acquireUploadSlot()
	if err != nil {
		return 0, nil, err
	}
	defer release()
	body := &idleTimeoutReader{body: source, controller: http.NewResponseController(w)}
	d, err := h.receiveUpload(r, caller, body)
	if errors.Is(err, document.ErrUploadOffsetMismatch) {
		return 0, nil, httpx.NewError(http.StatusConflict, protocol.CodeWrongUploadOffset, "from")
	}
	if err != nil {
		var refused *document.Refusal
		if !errors.As(err, &refused) && !errors.Is(err, document.ErrClosed) {
			h.Log.Warn("upload ended", "err", err)
		}
		return 0, nil, err
	}
	if err := h.Documents.RecordUploader(r.Context(), d.Hash, caller.ID()); err != nil {
		return 0, nil, err
	}
	h.recordUpload(r.Context(), d.Hash, d.Name)
	stamp, isStampPending := h.Confidential.FindStamp(r.Context(), d.Hash)
	response := protocol.UploadResponse{
		Hash: d.Hash, Name: d.Name, Pages: d.Info.PageCount(), Bytes: d.SizeBytes,
		MissingGlyphs: d.Info.MissingGlyphs, SubstitutedFonts: d.Info.ReplacedFonts,
		LegacyTextConverted: d.Info.LegacyTextConverted, MissingTextCount: d.Info.MissingTextCount,
		SecrecyStamp: string(stamp), StampPending: isStampPending,
	}
	for _, loss := range d.Info.MissingText {
		response.MissingText = append(response.MissingText, protocol.MissingText{Place: string(loss.Place), Ref: loss.Ref, Start: loss.Start, Words: loss.Words})
	}
	return http.StatusCreated, response, nil
}

func (h *DocumentHandler) recordUpload(ctx context.Context, hash, name string) {
	_ = h.Auth.AuditLog.Record(ctx, audit.Entry{Action: protocol.AuditUploaded, Object: hash, Title: name}) // the log tries again, and reports the error
}

// acquireUploadSlot limits the number of concurrent uploads. It fails at once if all slots are taken.
func (h *DocumentHandler) acquireUploadSlot() (release func(), err error) {
	select {
	case h.uploadSemaphore <- struct{}{}:
		return func() { <-h.uploadSemaphore }, nil
	default:
		p := httpx.NewError(http.StatusServiceUnavailable, protocol.CodeUnavailable, "too many uploads at a time")
		p.RetryAfter = 5
		return nil, p
	}
}

// receiveUpload stores an uploaded file. A request without an upload ID must contain the whole file. A request with an
// upload ID can continue an interrupted upload at a byte offset.
func (h *DocumentHandler) receiveUpload(r *http.Request, caller httpx.Caller, body *idleTimeoutReader) (document.Document, error) {
	q := r.URL.Query()
	id := q.Get("upload")
	if id == "" {
		return h.Documents.Upload(r.Context(), q.Get("name"), body)
	}
	offset, err := strconv.ParseInt(q.Get("from"), 10, 64)
	size, sizeErr := int64(-1), error(nil)
	if q.Has("size") {
		size, sizeErr = strconv.ParseInt(q.Get("size"), 10, 64)
	}
	if !text.ValidID(id) || errors.Join(err, sizeErr) != nil || offset < 0 || size < -1 || size >= 0 && offset > size {
		return document.Document{}, httpx.NewError(http.StatusBadRequest, protocol.CodeInvalid, "upload, from, size")
	}
	return h.Documents.ResumeUpload(r.Context(), uploadKey(caller, id), q.Get("name"), offset, size, body, body.interrupt)
}

// uploadKey combines the caller's person ID with an upload ID, so that nobody can access another person's upload.
func uploadKey(caller httpx.Caller, id string) string { return caller.ID() + "/" + id }

// serveUploadProgress reports how much of a resumable upload has arrived.
func (h *DocumentHandler) serveUploadProgress(_ http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	id := r.PathValue("upload")
	if !h.mayUpload(caller) {
		return 0, nil, httpx.ErrNotAllowed
	}
	if !text.ValidID(id) {
		return 0, nil, httpx.ErrNotFound
	}
	progress, err := h.Documents.UploadProgress(r.Context(), uploadKey(caller, id))
	return http.StatusOK, protocol.UploadProgress{Bytes: progress.ReceivedBytes, Hash: progress.Hash}, err
}

// cancelUpload discards a partial upload.
func (h *DocumentHandler) cancelUpload(_ http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	id := r.PathValue("upload")
	if !h.mayUpload(caller) {
		return 0, nil, httpx.ErrNotAllowed
	}
	if !text.ValidID(id) {
		return 0, nil, httpx.ErrNotFound
	}
	return http.StatusNoContent, nil, h.Documents.AbortUpload(r.Context(), uploadKey(caller, id))
}

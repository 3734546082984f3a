package api

import (
	"context"
	"errors"
	"net/http"
	"strconv"

	"phonghop/server/internal/auth/audit"
	"phonghop/server/internal/files/document"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/letterhead"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

func (h *DocumentHandler) registerUploads(r *httpx.Router) {
	httpx.Handle(r, protocol.Upload, h.upload, httpx.Route{Summary: "Upload a file", Status: http.StatusCreated, Consumes: "binary"})
	httpx.Handle(r, protocol.GetUploadProgress, h.serveUploadProgress,
		httpx.Route{Summary: "Get the progress of an upload", Allow: h.mayUpload})
	httpx.Handle(r, protocol.CancelUpload, h.cancelUpload,
		httpx.Route{Summary: "Discard a partial upload", Allow: h.mayUpload, Routine: true})
}

// upload streams an uploaded file to storage, buffering only a few kilobytes. A slow client is not cut off while it
// keeps sending.
func (h *DocumentHandler) upload(r httpx.Request) (out protocol.UploadResponse, err error) {
	quota := h.uploadQuota(r.Caller)
	if quota == 0 {
		return out, httpx.ErrNotAllowed
	}

	body, err := h.openUpload(r, r.Caller.ID(), quota)
	if err != nil {
		return out, err
	}
	defer body.ticket.Close()

	d, err := h.receiveUpload(r, body)
	if errors.Is(err, document.ErrUploadOffsetMismatch) {
		return out, httpx.NewError(http.StatusConflict, protocol.CodeWrongUploadOffset, "from")
	}

	if err != nil {
		var refused *document.Refusal
		if !errors.As(err, &refused) && !errors.Is(err, document.ErrClosed) {
			h.Log.Warn("upload ended", "err", err)
		}
		return out, err
	}

	if err := h.Documents.RecordUploader(r.Context(), d.Hash, r.Caller.ID()); err != nil {
		return out, err
	}

	h.recordUpload(r.Context(), d.Hash, d.Name)
	stamp, isStampPending := h.Gate.FindStamp(r.Context(), d.Hash)
	out = document.Record{Hash: d.Hash, SizeBytes: d.SizeBytes, Info: d.Info}.Describe()
	out.Name = d.Name
	out.SecrecyStamp = string(stamp)
	out.StampPending = isStampPending

	if stamp == "" && !isStampPending {
		h.addLetterhead(r.Context(), &out)
	}

	return out, nil
}

// addLetterhead proposes a title and a kind for an ordinary file whose first page can be read.
func (h *DocumentHandler) addLetterhead(ctx context.Context, out *protocol.UploadResponse) {
	file, err := h.Gate.OpenOrdinary(ctx, out.Hash)
	if err != nil {
		return
	}

	if page, err := file.Text(ctx, 1); err == nil {
		head := letterhead.Read(page.PageText(1))
		out.Title = head.Title()
		out.Kind = head.Kind
	}
}

func (h *DocumentHandler) recordUpload(ctx context.Context, hash, name string) {
	// the log tries again, and reports the error
	_ = h.Auth.AuditLog.Record(ctx, audit.Entry{Action: protocol.AuditUploaded, Object: hash, Title: name})
}

// receiveUpload stores an uploaded file. A request without an upload ID must contain the whole file. A request with an
// upload ID can continue an interrupted upload at a byte offset.
func (h *DocumentHandler) receiveUpload(r httpx.Request, body *uploadBody) (document.Document, error) {
	q := r.URL.Query()
	id := q.Get("upload")
	if id == "" {
		return h.Documents.Upload(r.Context(), q.Get("name"), body)
	}

	offset, err := strconv.ParseInt(q.Get("from"), 10, 64)

	size := int64(-1)
	var sizeErr error
	if q.Has("size") {
		size, sizeErr = strconv.ParseInt(q.Get("size"), 10, 64)
	}

	isValidOffset := err == nil && offset >= 0
	isValidSize := sizeErr == nil && (size == -1 || size >= offset)
	if !text.ValidID(id) || !isValidOffset || !isValidSize {
		return document.Document{}, httpx.NewError(http.StatusBadRequest, protocol.CodeInvalid, "upload, from, size")
	}

	return h.Documents.ResumeUpload(r.Context(), uploadKey(r.Caller, id), q.Get("name"), offset, size, body, body.interrupt)
}

// uploadKey combines the caller's person ID with an upload ID, so that nobody can access another person's upload.
func uploadKey(caller httpx.Caller, id string) string { return caller.ID() + "/" + id }

// serveUploadProgress reports how much of a resumable upload has arrived.
func (h *DocumentHandler) serveUploadProgress(r httpx.Request) (out protocol.UploadProgress, err error) {
	id := r.PathValue("upload")
	if !text.ValidID(id) {
		return out, httpx.ErrNotFound
	}
	progress, err := h.Documents.UploadProgress(r.Context(), uploadKey(r.Caller, id))
	return protocol.UploadProgress{Bytes: progress.ReceivedBytes, Hash: progress.Hash}, err
}

// cancelUpload discards a partial upload.
func (h *DocumentHandler) cancelUpload(r httpx.Request) error {
	id := r.PathValue("upload")
	if !text.ValidID(id) {
		return httpx.ErrNotFound
	}
	return h.Documents.AbortUpload(r.Context(), uploadKey(r.Caller, id))
}

package web

import (
	"errors"
	"net/http"
	"strconv"

	"phonghop/server/internal/document"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// receiveUpload stores an upload, either whole or, given an upload ID, resuming at an offset.
func (s *Server) receiveUpload(r *http.Request, who caller, body *idleTimeoutReader) (document.Document, error) {
	q := r.URL.Query()
	id := q.Get("upload")
	if id == "" {
		return s.Documents.Upload(r.Context(), q.Get("name"), body)
	}
	from, err := strconv.ParseInt(q.Get("from"), 10, 64)
	size, bad := int64(-1), error(nil)
	if q.Has("size") {
		size, bad = strconv.ParseInt(q.Get("size"), 10, 64)
	}
	if !text.ValidID(id) || errors.Join(err, bad) != nil || from < 0 || size < -1 || size >= 0 && from > size {
		return document.Document{}, newProblem(http.StatusBadRequest, protocol.CodeInvalid, "upload, from, size")
	}
	return s.Documents.ResumeUpload(r.Context(), uploadKey(who, id), q.Get("name"), from, size, body, body.interrupt)
}

// uploadKey scopes an upload ID to the caller.
func uploadKey(who caller, id string) string { return who.id() + "/" + id }

// uploadProgress reports how much of a resumable upload has arrived.
func (s *Server) uploadProgress(_ http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	id := r.PathValue("upload")
	if !s.Registry.MayUpload(who.id()) {
		return 0, nil, errNotAllowed
	}
	if !text.ValidID(id) {
		return 0, nil, errNotFound
	}
	part, err := s.Documents.UploadProgress(r.Context(), uploadKey(who, id))
	return http.StatusOK, protocol.UploadProgress{Bytes: part.Bytes, Hash: part.Hash}, err
}

// cancelUpload discards a partial upload.
func (s *Server) cancelUpload(_ http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	id := r.PathValue("upload")
	if !s.Registry.MayUpload(who.id()) {
		return 0, nil, errNotAllowed
	}
	if !text.ValidID(id) {
		return 0, nil, errNotFound
	}
	return http.StatusNoContent, nil, s.Documents.AbortUpload(r.Context(), uploadKey(who, id))
}

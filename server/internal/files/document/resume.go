package document

import (
	"context"
	"errors"
	"io"

	"phonghop/server/internal/store/blob"
)

// UploadProgress describes the bytes received so far for a resumable upload.
type UploadProgress struct {
	ReceivedBytes int64
	Hash          string // SHA-256 of these bytes
}

// ErrUploadOffsetMismatch is returned when an upload resumes at an offset that does not match the bytes received.
var ErrUploadOffsetMismatch = errors.New("upload offset does not match the bytes received")

// ResumeUpload is the resumable form of Upload. r supplies the file's bytes, starting at the given offset. size is the
// total length, or -1 if unknown. Partial data is kept for a day under key, which must be known only to the uploader.
// After ErrUploadOffsetMismatch, call UploadProgress to get the correct offset. If an earlier call with this key is
// still waiting for bytes, ResumeUpload aborts it through that call's interrupt function.
func (s *Service) ResumeUpload(ctx context.Context, key, name string, from, size int64, r io.Reader, interrupt func()) (Document, error) {
	info, err := s.config.Blobs.ResumeUpload(ctx, key, from, size, r, s.config.MaxUploadBytes, interrupt)
	if errors.Is(err, blob.ErrWrongResumeOffset) {
		return Document{}, ErrUploadOffsetMismatch
	}
	return s.finishUpload(ctx, name, info, err)
}

// UploadProgress returns how much of a resumable upload has been received.
func (s *Service) UploadProgress(ctx context.Context, key string) (UploadProgress, error) {
	info, err := s.config.Blobs.UploadProgress(ctx, key)
	return UploadProgress{info.SizeBytes, info.Hash}, err
}

// AbortUpload discards the partial data of a resumable upload.
func (s *Service) AbortUpload(ctx context.Context, key string) error {
	return s.config.Blobs.AbortUpload(ctx, key)
}

package api

import (
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"

	"phonghop/server/internal/admission"
	"phonghop/server/internal/files/document"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// readAnnotatedCopy returns the marks of an annotated copy as strokes. It stores nothing: the client adds them to the
// person's notes, with the commands that it uses for its own strokes. See [H22d].
func (h *DocumentHandler) readAnnotatedCopy(r httpx.Request) (out protocol.ImportedNotes, err error) {
	file, err := h.openToShow(r, meeting.FormExact)
	if err != nil {
		return out, err
	}

	quota := admission.Quota{Account: r.Caller.ID(), Bytes: max(h.uploadQuota(r.Caller), memberUploadQuota), Now: h.Now()}
	body, err := h.Admission.LimitUpload(limitBody(r, protocol.MaxAnnotatedCopy), r.ContentLength, quota)
	if err != nil {
		return out, err
	}

	ticket, err := h.Admission.Open(admission.Rewrite, r.Caller.ID())
	if err != nil {
		return out, err
	}
	defer ticket.Close()

	folder, err := h.Documents.MkdirTemp()
	if err != nil {
		return out, err
	}
	defer func() { _ = os.RemoveAll(folder) }() // the next start removes leftovers

	annotated := filepath.Join(folder, "annotated.pdf")
	if err := receiveFile(body, annotated); err != nil {
		return out, err
	}

	httpx.SetDeadlines(r.Writer, exportTimeout, exportTimeout)
	ctx, cancel := context.WithTimeout(r.Context(), exportTimeout)
	defer cancel()

	if err := ticket.Acquire(ctx); err != nil {
		return out, err
	}

	original, err := file.Open(ctx)
	if err != nil {
		return out, err
	}
	defer func() { _ = original.Close() }() // read-only

	return h.Annotator.ReadMarks(ctx, original.Name(), annotated)
}

func receiveFile(body io.Reader, path string) error {
	if err := document.CheckTempSpace(filepath.Dir(path), protocol.MaxAnnotatedCopy); err != nil {
		return err
	}

	f, err := os.Create(path) //nolint:gosec // in our own temporary directory
	if err != nil {
		return err
	}

	_, err = io.Copy(f, body)
	return errors.Join(err, f.Close())
}

package api

import (
	"cmp"
	"context"
	"errors"
	"io"
	"math"
	"os"
	"path/filepath"
	"slices"

	"phonghop/server/internal/admission"
	"phonghop/server/internal/files/document"
	"phonghop/server/internal/files/gate"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// readAnnotatedCopy returns the marks of an annotated copy as strokes. It stores nothing: the client adds them to the
// person's notes, with the commands that it uses for its own strokes. See [H22d].
func (h *DocumentHandler) readAnnotatedCopy(r httpx.Request) (out protocol.ImportedNotes, err error) {
	if _, err := h.openToShow(r, meeting.FormExact); err != nil {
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

	return h.readOnOwnVersion(ctx, r.Caller, fileRequest(r, meeting.FormExact).FileRef, annotated)
}

// maxTriedVersions limits the versions with which an annotated copy is compared.
const maxTriedVersions = 10

// readOnOwnVersion returns the marks of a copy on the version of a file's document that it is most like.
func (h *DocumentHandler) readOnOwnVersion(
	ctx context.Context,
	caller httpx.Caller,
	ref protocol.FileRef,
	annotated string,
) (best protocol.ImportedNotes, err error) {
	documents, err := h.documentsWithFile(ctx, caller, ref)
	if err != nil {
		return best, err
	}

	hashes := []string{ref.Hash}
	for _, v := range slices.Backward(documents[0].Versions) {
		if !slices.Contains(hashes, v.Hash) && len(hashes) < maxTriedVersions {
			hashes = append(hashes, v.Hash)
		}
	}

	var firstErr error
	least := math.MaxInt
	for i := 0; i < len(hashes) && least > 0; i++ {
		ref.Hash = hashes[i]
		marks, distance, err := h.readOnVersion(ctx, caller, ref, annotated)
		if err == nil && distance < least {
			best = marks
			best.Hash = ref.Hash
			least = distance
		}
		firstErr = cmp.Or(firstErr, err)
	}

	if best.Hash == "" {
		return best, firstErr
	}
	return best, ctx.Err()
}

func (h *DocumentHandler) readOnVersion(
	ctx context.Context,
	caller httpx.Caller,
	ref protocol.FileRef,
	annotated string,
) (marks protocol.ImportedNotes, distance int, err error) {
	file, err := h.Gate.Open(ctx, gate.Request{FileRef: ref, To: gate.Recipient{Person: caller.Person}, Form: meeting.FormExact})
	if err != nil {
		return marks, 0, err
	}

	original, err := file.Open(ctx)
	if err != nil {
		return marks, 0, err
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

package web

import (
	"context"
	"io"
	"net/http"
	"os"

	"phonghop/server/internal/document"
	"phonghop/server/internal/document/annotate"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// rotatePages creates a new document with rotated pages. Annotations stay with the original.
func (s *Server) rotatePages(w http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	if !s.Registry.MayPrepare(who.id()) {
		return 0, nil, errNotAllowed
	}
	hash, name, err := s.authorizeDocument(r, who)
	if err != nil {
		return 0, nil, err
	}
	name = document.PDFName(name) // the result is always a PDF
	body, err := readJSON[protocol.RotatePagesRequest](w, r)
	if err != nil {
		return 0, nil, err
	}
	if body.Degrees%90 != 0 || body.Degrees%360 == 0 || body.Degrees < -360 || body.Degrees > 360 || len(body.Pages) > meeting.MaxPages {
		return 0, nil, newProblem(http.StatusBadRequest, protocol.CodeInvalid, "degrees, pages")
	}
	var d document.Document
	err = s.rewriteDocument(w, r, hash, func(ctx context.Context, file, out string) error {
		return s.Annotator.Rotate(ctx, file, out, body.Pages, body.Degrees)
	}, func(ctx context.Context, made *os.File) error {
		signed, err := annotate.IsSigned(made)
		if err != nil {
			return err
		}
		if signed { // the signature covers only the original
			name = copyName(name, "đã xoay trang")
		}
		if _, err := made.Seek(0, io.SeekStart); err != nil {
			return err
		}
		if d, err = s.Documents.Upload(ctx, name, made); err != nil {
			return err
		}
		return s.Documents.RecordUploader(ctx, d.Hash, who.id())
	})
	if err != nil {
		return 0, nil, err
	}
	return http.StatusCreated, protocol.UploadResponse{Hash: d.Hash, Name: d.Name, Pages: d.Info.Pages(), Bytes: d.Bytes}, nil
}

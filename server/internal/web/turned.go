package web

import (
	"context"
	"io"
	"net/http"
	"os"

	"phonghop/server/internal/document"
	"phonghop/server/internal/export"
	"phonghop/shared/meeting"
	"phonghop/shared/protocol"
)

// turned makes a document of one whose pages lie the wrong way round. It is a
// file of its own: what was written on the old one stays with that.
func (s *Server) turned(w http.ResponseWriter, r *http.Request, who caller) (int, any, error) {
	if !s.Hall.MayPrepare(who.id()) {
		return 0, nil, errNotAllowed
	}
	hash, name, err := s.mayRead(r, who)
	if err != nil {
		return 0, nil, err
	}
	name = document.PDFName(name) // what it was made of is not turned
	body, err := read[protocol.RotatePagesRequest](w, r)
	if err != nil {
		return 0, nil, err
	}
	if body.Degrees%90 != 0 || body.Degrees%360 == 0 || body.Degrees < -360 || body.Degrees > 360 || len(body.Pages) > meeting.MaxPages {
		return 0, nil, trouble(http.StatusBadRequest, protocol.CodeInvalid, "degrees, pages")
	}
	var d document.Document
	err = s.rewritten(w, r, hash, func(ctx context.Context, file, out string) error {
		return s.Annotator.Rotate(ctx, file, out, body.Pages, body.Degrees)
	}, func(ctx context.Context, made *os.File) error {
		signed, err := export.IsSigned(made)
		if err != nil {
			return err
		}
		if signed { // what was signed is the version before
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

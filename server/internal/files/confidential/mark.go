package confidential

import (
	"bufio"
	"context"
	"errors"
	"image"
	"os"

	"phonghop/server/internal/files/confidential/watermark"
	"phonghop/server/internal/files/document"
)

// Tile locates an image within its page, in pixels. The zero value means the whole page.
type Tile struct{ PageSize, Origin image.Point }

// MarkImage returns a copy of a rendered image with the viewer's name and the time, and with the grade and the register
// number of a state secret. The copy has no ETag, and is never cached.
func (s *Service) MarkImage(
	ctx context.Context,
	img document.Image,
	tile Tile,
	viewer string,
	r Request,
) (out document.RenderedImage, err error) {
	select {
	case s.markSlots <- struct{}{}:
		defer func() { <-s.markSlots }()
	case <-ctx.Done():
		return out, ctx.Err()
	}

	mark := watermark.Mark{Viewer: viewer, At: s.now(), SecretNumber: s.registerNumber(place{
		Meeting: r.Meeting,
		Item:    r.Item,
		Hash:    r.Hash,
	})}
	out.Data, out.ContentType, err = mark.Apply(img.Data, tile.PageSize, tile.Origin)
	return out, err
}

// WriteMarkedCopy writes a new PDF file that consists of a document's page images with the viewer's name and the time.
// It has the document's page sizes, and none of its text, fonts or attachments. Check allows no copy of a state secret.
func (s *Service) WriteMarkedCopy(ctx context.Context, path, hash, viewer string) (err error) {
	record, err := s.documents.Document(ctx, hash)
	if err != nil {
		return err
	}

	f, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_TRUNC, 0o600) //nolint:gosec // in the caller's temporary directory
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, f.Close()) }()

	w := bufio.NewWriter(f)
	err = watermark.Mark{Viewer: viewer, At: s.now()}.WritePDF(w, record.Info.PageSizes, func(page int) ([]byte, error) {
		img, err := s.documents.Page(ctx, hash, page, document.WidthLarge)
		return img.Data, errors.Join(err, ctx.Err())
	})

	return errors.Join(err, w.Flush())
}

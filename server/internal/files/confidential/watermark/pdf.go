package watermark

import (
	"image"
	"io"

	"phonghop/server/internal/files/convert/imagepdf"
	"phonghop/server/internal/files/document"
)

// WritePDF writes a PDF with the given page sizes, whose pages are marked images. render returns the PNG or JPEG image
// of a page, numbered from 1. Only one page is in memory at a time.
func (m Mark) WritePDF(w io.Writer, sizes []document.Size, render func(page int) ([]byte, error)) error {
	return imagepdf.WritePages(w, sizes, func(page int) (image.Image, error) {
		data, err := render(page)
		if err != nil {
			return nil, err
		}
		img, _, err := m.decodeAndDraw(data, image.Point{}, image.Point{})
		return img, err
	})
}

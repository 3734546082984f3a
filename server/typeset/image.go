package typeset

import (
	"bytes"

	"codeberg.org/go-pdf/fpdf"
)

// RegisterImage embeds a PNG image in the document under the given name. DrawImage can then draw the image any number
// of times.
func (d *Doc) RegisterImage(name string, png []byte) {
	d.pdf.RegisterImageOptionsReader(name, fpdf.ImageOptions{ImageType: "PNG"}, bytes.NewReader(png))
}

// DrawImage draws a registered image in the given rectangle.
func (d *Doc) DrawImage(name string, x, y, width, height float64) {
	d.drawDeferredBlock()
	d.pdf.ImageOptions(name, x, y, width, height, false, fpdf.ImageOptions{ImageType: "PNG"}, 0, "")
}

// DrawCutOutRectangle draws a dashed rectangle to cut along.
func (d *Doc) DrawCutOutRectangle(x, y, width, height float64) {
	d.drawDeferredBlock()
	d.pdf.SetDrawColor(150, 150, 150)
	d.pdf.SetLineWidth(0.2)
	d.pdf.SetDashPattern([]float64{1.5, 1.5}, 0)
	d.pdf.Rect(x, y, width, height, "D")
	d.pdf.SetDashPattern(nil, 0)
}

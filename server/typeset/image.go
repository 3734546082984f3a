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

// Picture is a square image with a caption on its right, such as a QR code. Nothing is drawn without PNG.
type Picture struct {
	PNG     []byte
	Side    float64 // millimetres
	Caption string
}

func (p Picture) height() float64 {
	if p.PNG == nil {
		return 0
	}
	return p.Side
}

// drawPicture draws p at the left margin, within a width.
func (d *Doc) drawPicture(p Picture, width float64) {
	if p.PNG == nil {
		return
	}

	d.EnsureSpace(p.Side)
	d.RegisterImage("picture", p.PNG)
	d.DrawImage("picture", d.LeftMargin(), d.y, p.Side, p.Side)

	lines := d.WrapText(p.Caption, "I", recipientStyle.Size, width-p.Side)
	y := d.y + (p.Side-float64(len(lines))*LineHeight(recipientStyle.Size))/2
	for _, line := range lines {
		d.DrawTextAt(d.LeftMargin()+p.Side, y, line, "I", recipientStyle.Size)
		y += LineHeight(recipientStyle.Size)
	}

	d.y += p.Side
}

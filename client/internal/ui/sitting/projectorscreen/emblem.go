package projectorscreen

import (
	"bytes"
	"image/png"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// emblemSize is the side length of the emblem at 100 % scale.
const emblemSize = 72

// withEmblem puts the office's emblem, if there is one, to the left of o.
func (p *Page) withEmblem(o fyne.CanvasObject) fyne.CanvasObject {
	if data := p.projectorView.Emblem; !bytes.Equal(data, p.emblemPNG) {
		p.emblemPNG = data
		p.emblemImage = nil
		if img, err := png.Decode(bytes.NewReader(data)); err == nil { // the server has bounded its size
			p.emblemImage = img
		}
	}

	if p.emblemImage == nil {
		return o
	}

	picture := canvas.NewImageFromImage(p.emblemImage)
	picture.FillMode = canvas.ImageFillContain
	picture.SetMinSize(fyne.NewSquareSize(theme.Scaled(emblemSize)))
	return widget.Row(20, 1, picture, o)
}

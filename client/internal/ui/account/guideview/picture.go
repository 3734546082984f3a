package guideview

import (
	"bytes"
	"image/png"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"phonghop/client/internal/feature/account/guide"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/protocol"
)

// picture is a screenshot with its caption. It is hidden until its file has arrived.
type picture struct {
	file   string
	image  *canvas.Image
	figure fyne.CanvasObject
}

func (v *View) buildPicture(b guide.Block) fyne.CanvasObject {
	p := &picture{file: b.Picture, image: &canvas.Image{FillMode: canvas.ImageFillContain}}
	frame := &fyne.Container{Layout: p, Objects: []fyne.CanvasObject{p.image}}
	p.figure = widget.NewPanel(widget.Column(8, frame, widget.NewText(b.Text[0].Text, widget.StyleSecondary)))
	p.figure.Hide()
	v.pictures = append(v.pictures, p)
	return p.figure
}

// LoadPictures fetches the guide's pictures from the server. A picture that cannot be loaded is left out.
func (v *View) LoadPictures(host *pane.Host) {
	for _, p := range v.pictures {
		pane.Fetch(host, protocol.GetGuidePicture.At(p.file), func(file protocol.File, _ error) {
			if img, err := png.Decode(bytes.NewReader(file.Data)); err == nil {
				p.image.Image = img
				v.show(p.figure)
			}
		})
	}
}

// show makes a block visible without moving the text at the top of the view.
func (v *View) show(block fyne.CanvasObject) {
	before := v.scroll.Content.Size().Height
	block.Show()
	v.scroll.Content.Refresh()
	v.scroll.Refresh()
	if block.Position().Y <= v.scroll.Offset.Y {
		v.scrollBy(v.scroll.Content.Size().Height - before)
	}
}

// Layout implements fyne.Layout.
func (p *picture) Layout(_ []fyne.CanvasObject, size fyne.Size) { p.image.Resize(size) }

// MinSize implements fyne.Layout.
func (p *picture) MinSize([]fyne.CanvasObject) fyne.Size { return fyne.Size{} }

// HeightFor keeps the picture's proportions.
func (p *picture) HeightFor(_ []fyne.CanvasObject, width float32) float32 {
	if p.image.Image == nil {
		return 0
	}
	size := p.image.Image.Bounds().Size()
	return width * float32(size.Y) / float32(size.X)
}

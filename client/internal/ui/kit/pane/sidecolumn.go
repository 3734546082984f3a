package pane

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// WithSideColumn puts side to the right of main, aligned at the top, or below it if main would be narrower than minMainWidth.
// Lengths are at 100 % scale. Unlike WithSidebar, it is as high as its content.
func WithSideColumn(main, side fyne.CanvasObject, minMainWidth, sideWidth float32) *fyne.Container {
	return container.New(sideColumnLayout{minMainWidth, sideWidth}, main, side)
}

type sideColumnLayout struct{ minMainWidth, sideWidth float32 }

func (l sideColumnLayout) arrange(objects []fyne.CanvasObject, width float32, place func(o fyne.CanvasObject, x, y, w, h float32)) float32 {
	sideWidth := theme.Scaled(l.sideWidth)
	mainWidth := width - sideWidth - theme.Scaled(20)

	sideY := float32(0)
	if mainWidth < theme.Scaled(l.minMainWidth) {
		sideY = widget.HeightFor(objects[0], width) + theme.Scaled(theme.Gap)
		mainWidth = width
		sideWidth = width
	}

	mainHeight := widget.HeightFor(objects[0], mainWidth)
	sideHeight := widget.HeightFor(objects[1], sideWidth)
	place(objects[0], 0, 0, mainWidth, mainHeight)
	place(objects[1], width-sideWidth, sideY, sideWidth, sideHeight)

	return max(mainHeight, sideY+sideHeight)
}

func (l sideColumnLayout) HeightFor(objects []fyne.CanvasObject, width float32) float32 {
	return l.arrange(objects, width, func(fyne.CanvasObject, float32, float32, float32, float32) {})
}

func (sideColumnLayout) MinSize(objects []fyne.CanvasObject) fyne.Size { return objects[0].MinSize() }

func (l sideColumnLayout) Layout(objects []fyne.CanvasObject, size fyne.Size) {
	l.arrange(objects, size.Width, render.Place)
}

package inkview

import (
	"image/color"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
)

// pointerIndicator identifies a temporary graphic over the page that is not ink.
type pointerIndicator int

const (
	laserIndicator  pointerIndicator = iota
	eraserIndicator                  // the eraser's outline
	lassoIndicator
	numIndicators
)

func (v *View) clearIndicator(kind pointerIndicator) {
	if len(v.indicatorLayers[kind].Objects) > 0 {
		v.indicatorLayers[kind].Objects = nil
		v.pageView.Repaint()
	}
}

func (v *View) addCircle(kind pointerIndicator, pos fyne.Position, r float32, fill, edge color.Color, width float32) {
	c := canvas.NewCircle(fill)
	c.StrokeColor, c.StrokeWidth = edge, width
	c.Position1, c.Position2 = pos.SubtractXY(r, r), pos.AddXY(r, r)
	v.addIndicator(kind, c)
}

func (v *View) addLine(kind pointerIndicator, a, b fyne.Position, c color.Color, width float32) {
	l := canvas.NewLine(c)
	l.StrokeWidth, l.Position1, l.Position2 = width, a, b
	v.addIndicator(kind, l)
}

func (v *View) addIndicator(kind pointerIndicator, o fyne.CanvasObject) {
	v.indicatorLayers[kind].Objects = append(v.indicatorLayers[kind].Objects, o)
	v.pageView.Repaint()
}

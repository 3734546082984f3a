package inkview

import (
	"image/color"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
)

// indicator identifies a temporary graphic over the page that is not ink.
type indicator int

const (
	laserIndicator  indicator = iota
	eraserIndicator           // the eraser's outline
	lassoIndicator
	numIndicators
)

func (v *View) clearIndicator(k indicator) {
	if len(v.indicators[k].Objects) > 0 {
		v.indicators[k].Objects = nil
		v.pageView.Repaint()
	}
}

func (v *View) addCircle(k indicator, at fyne.Position, r float32, fill, edge color.Color, width float32) {
	c := canvas.NewCircle(fill)
	c.StrokeColor, c.StrokeWidth = edge, width
	c.Position1, c.Position2 = at.SubtractXY(r, r), at.AddXY(r, r)
	v.addIndicator(k, c)
}

func (v *View) addLine(k indicator, a, b fyne.Position, c color.Color, width float32) {
	l := canvas.NewLine(c)
	l.StrokeWidth, l.Position1, l.Position2 = width, a, b
	v.addIndicator(k, l)
}

func (v *View) addIndicator(k indicator, o fyne.CanvasObject) {
	v.indicators[k].Objects = append(v.indicators[k].Objects, o)
	v.pageView.Repaint()
}

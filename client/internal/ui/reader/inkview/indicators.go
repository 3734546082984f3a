package inkview

import (
	"image/color"
	"slices"
	"time"

	"phonghop/client/internal/feature/reader/annotations"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/shared/domain/ink"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
)

// pointerIndicator identifies a temporary graphic over the page that is not ink.
type pointerIndicator int

const (
	laserIndicator  pointerIndicator = iota
	eraserIndicator                  // the eraser's outline
	lassoIndicator
	noteHandleIndicator
	changeIndicator
	warningIndicator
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
	c.StrokeColor = edge
	c.StrokeWidth = width
	c.Position1 = pos.SubtractXY(r, r)
	c.Position2 = pos.AddXY(r, r)
	v.addIndicator(kind, c)
}

func (v *View) addLine(kind pointerIndicator, a, b fyne.Position, c color.Color) {
	l := canvas.NewLine(c)
	l.StrokeWidth = 2
	l.Position1 = a
	l.Position2 = b
	v.addIndicator(kind, l)
}

func (v *View) addIndicator(kind pointerIndicator, o fyne.CanvasObject) {
	v.indicatorLayers[kind].Objects = append(v.indicatorLayers[kind].Objects, o)
	v.pageView.Repaint()
}

func (v *View) addBox(kind pointerIndicator, b ink.Box) {
	corners := [][2]float64{{b.MinX, b.MinY}, {b.MaxX, b.MinY}, {b.MaxX, b.MaxY}, {b.MinX, b.MaxY}}
	for i := range corners {
		v.addLine(kind, v.toViewPosition(corners[i]), v.toViewPosition(corners[(i+1)%4]), theme.Color(theme.AccentColor))
	}
}

// ShowChange frames the strokes of an undone edit for a moment, and shows the removed ones in grey.
func (v *View) ShowChange(change annotations.InkChange) {
	const duration = 1500 * time.Millisecond
	if v.changeTimer != nil {
		v.changeTimer.Stop()
	}

	v.shownChange = change
	v.drawChange()
	if len(change.Added)+len(change.Removed) > 0 {
		v.changeTimer = time.AfterFunc(duration, func() {
			mainthread.Do(func() { v.ShowChange(annotations.InkChange{}) })
		})
	}
}

func (v *View) drawChange() {
	const maxLines = 400
	v.clearIndicator(changeIndicator)

	all := slices.Concat(v.shownChange.Removed, v.shownChange.Added)
	if len(all) == 0 || all[0].Page != v.pageNumber {
		return
	}

	box := all[0].Bounds()
	grey := color.NRGBA{0xA0, 0xA4, 0xAA, 0xFF}
	for _, s := range all {
		box = box.Union(s.Bounds())
	}

	v.addBox(changeIndicator, box.Grow(6))
	for _, s := range v.shownChange.Removed {
		for _, path := range s.Paths(1) {
			for i := 1; i < len(path.Vertices) && len(v.indicatorLayers[changeIndicator].Objects) < maxLines; i++ {
				a, b := path.Vertices[i-1], path.Vertices[i]
				v.addLine(changeIndicator, v.placement.ToView(a.X, a.Y), v.placement.ToView(b.X, b.Y), grey)
			}
		}
	}
}

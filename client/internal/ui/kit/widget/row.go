package widget

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
)

// Row lays out objects side by side at their natural widths, centred vertically. The object at index
// stretchedObjectIndex (-1 for none) takes the remaining width. If it would be too narrow to read, or the others do
// not fit, the row wraps. gap is at 100 % scale.
func Row(gap float32, stretchAt int, objects ...fyne.CanvasObject) *fyne.Container {
	return container.New(&rowLayout{gap: gap, stretchedObjectIndex: stretchAt}, objects...)
}

type rowLayout struct {
	gap                  float32
	stretchedObjectIndex int
	width                float32
}

// indexOfObjectToStretch returns the index of the object that takes the remaining width. If none was given and the row
// overflows, that is the widest Text.
func (l *rowLayout) indexOfObjectToStretch(objects []fyne.CanvasObject, width float32) int {
	if l.stretchedObjectIndex >= 0 && l.stretchedObjectIndex < len(objects) && objects[l.stretchedObjectIndex].Visible() {
		return l.stretchedObjectIndex
	}

	at := -1
	widest := float32(0)
	if naturalFlowWidth(objects, theme.Scaled(l.gap)) <= width+0.5 {
		return at
	}

	for i, o := range objects {
		if t, ok := o.(*Text); ok && t.Visible() && t.NaturalWidth() > widest {
			at = i
			widest = t.NaturalWidth()
		}
	}

	return at
}

func (l *rowLayout) widths(objects []fyne.CanvasObject, width float32) []float32 {
	stretch := l.indexOfObjectToStretch(objects, width)
	ws := make([]float32, len(objects))
	rest := width
	visible := 0
	for i, o := range objects {
		if !o.Visible() {
			continue
		}
		visible++
		if i != stretch {
			ws[i] = min(NaturalWidth(o), width)
			rest -= ws[i]
		}
	}

	if stretch >= 0 {
		ws[stretch] = max(rest-theme.Scaled(l.gap)*float32(max(visible-1, 0)), 0)
	}

	return ws
}

// mustWrap reports whether the objects do not fit side by side.
func (l *rowLayout) mustWrap(objects []fyne.CanvasObject, width float32) bool {
	if naturalFlowWidth(objects, theme.Scaled(l.gap)) <= width+0.5 {
		return false
	}

	stretch := l.indexOfObjectToStretch(objects, width)
	if stretch < 0 {
		return true
	}

	minimum := min(NaturalWidth(objects[stretch]), halfMinStretchWidth+halfMinStretchWidth*theme.Scale())
	return l.widths(objects, width)[stretch] < min(minimum, width-1)
}

// halfMinStretchWidth is half the width (at 100 % scale) below which the stretching object gets its own line.
const halfMinStretchWidth = 60

// arrangeWrapped puts the stretching object on its own line, and flows the others before and after it.
func (l *rowLayout) arrangeWrapped(
	objects []fyne.CanvasObject,
	width float32,
	place func(o fyne.CanvasObject, x, y, w, h float32),
) float32 {
	gap := theme.Scaled(min(l.gap, 8))
	y := float32(0)
	below := func(part []fyne.CanvasObject) {
		if naturalFlowWidth(part, 0) == 0 {
			return
		}
		flow := &flowLayout{gap: l.gap}
		top := y
		y += gap + flow.arrange(part, width, func(o fyne.CanvasObject, x, dy, w, h float32) { place(o, x, top+dy, w, h) })
	}

	stretch := l.indexOfObjectToStretch(objects, width)
	if stretch < 0 {
		below(objects)
		return y - gap
	}

	below(objects[:stretch])
	o := objects[stretch]
	h := HeightFor(o, width)
	place(o, 0, y, width, h)
	y += h + gap
	below(objects[stretch+1:])

	return y - gap
}

func (l *rowLayout) HeightFor(objects []fyne.CanvasObject, width float32) float32 {
	if l.mustWrap(objects, width) {
		return l.arrangeWrapped(objects, width, func(fyne.CanvasObject, float32, float32, float32, float32) {})
	}

	height := float32(0)
	for i, w := range l.widths(objects, width) {
		if objects[i].Visible() {
			height = max(height, HeightFor(objects[i], w))
		}
	}

	return height
}

func (l *rowLayout) MinSize(objects []fyne.CanvasObject) fyne.Size {
	width := float32(0)
	height := float32(0)
	n := 0
	for i, o := range objects {
		if !o.Visible() {
			continue
		}
		w := o.MinSize().Width
		if i != l.stretchedObjectIndex {
			w = NaturalWidth(o)
		}
		width += w
		height = max(height, o.MinSize().Height)
		n++
	}

	if l.width > 0 {
		height = l.HeightFor(objects, l.width)
	}

	return fyne.NewSize(width+theme.Scaled(l.gap)*float32(max(n-1, 0)), height)
}

func (l *rowLayout) Layout(objects []fyne.CanvasObject, size fyne.Size) {
	l.width = size.Width
	if l.mustWrap(objects, size.Width) {
		l.arrangeWrapped(objects, size.Width, render.Place)
		return
	}

	x := float32(0)
	for i, w := range l.widths(objects, size.Width) {
		o := objects[i]
		if !o.Visible() {
			continue
		}
		h := min(HeightFor(o, w), size.Height)
		render.Place(o, x, (size.Height-h)/2, w, h)
		x += w + theme.Scaled(l.gap)
	}
}

package widget

import (
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
)

// HeightForWidthProvider is implemented by objects whose height depends on their width. This package's layouts use it,
// so that a wrapped title enlarges its row, column and scroll area in one pass.
type HeightForWidthProvider interface {
	fyne.CanvasObject
	// HeightFor returns the height needed at the given width. It has no side effects.
	HeightFor(width float32) float32
}

// naturalWidthProvider is implemented by objects that have a preferred width.
type naturalWidthProvider interface {
	NaturalWidth() float32
}

// MinWrapWidth is the minimum width (not scaled) of wrapping widgets. Every screen must fit on a small phone.
const MinWrapWidth = 200

type wrappingLayout interface {
	HeightFor(objects []fyne.CanvasObject, width float32) float32
}

// HeightFor returns the height an object needs at a width.
func HeightFor(o fyne.CanvasObject, width float32) float32 {
	if w, ok := o.(HeightForWidthProvider); ok {
		return w.HeightFor(width)
	}

	if c, ok := o.(*fyne.Container); ok {
		if l, ok := c.Layout.(wrappingLayout); ok {
			return l.HeightFor(c.Objects, width)
		}
	}

	return o.MinSize().Height
}

// NaturalWidth returns the width that an object prefers, which is its minimum width unless it wraps.
func NaturalWidth(o fyne.CanvasObject) float32 {
	if n, ok := o.(naturalWidthProvider); ok {
		return n.NaturalWidth()
	}
	return o.MinSize().Width
}

// Column stacks objects vertically at full width, separated by gap (at 100 % scale).
func Column(gap float32, objects ...fyne.CanvasObject) *fyne.Container {
	return container.New(&columnLayout{gap: gap}, objects...)
}

type columnLayout struct {
	gap   float32
	width float32
}

// gapBetween returns the gap between two neighbours. above is nil for the first object. List rows share their border.
func (l *columnLayout) gapBetween(above, below fyne.CanvasObject) float32 {
	switch {
	case above == nil:
		return 0
	case areListRows(above, below):
		return -1
	}
	return theme.Scaled(l.gap)
}

func (l *columnLayout) sum(objects []fyne.CanvasObject, heightOf func(fyne.CanvasObject) float32) (total float32) {
	var above fyne.CanvasObject
	for _, o := range objects {
		if o.Visible() {
			total = total + l.gapBetween(above, o) + heightOf(o)
			above = o
		}
	}
	return total
}

func (l *columnLayout) HeightFor(objects []fyne.CanvasObject, width float32) float32 {
	return l.sum(objects, func(o fyne.CanvasObject) float32 { return HeightFor(o, width) })
}

func (l *columnLayout) MinSize(objects []fyne.CanvasObject) fyne.Size {
	var width float32
	height := l.sum(objects, func(o fyne.CanvasObject) float32 {
		m := o.MinSize()
		width = max(width, m.Width)
		if l.width > 0 {
			return HeightFor(o, l.width)
		}
		return m.Height
	})

	return fyne.NewSize(width, height)
}

func (l *columnLayout) Layout(objects []fyne.CanvasObject, size fyne.Size) {
	if size.Width <= 0 { // not on screen yet
		return
	}

	l.width = size.Width
	var y float32
	var above fyne.CanvasObject
	for i, o := range objects {
		if !o.Visible() {
			continue
		}

		if card, ok := o.(*Card); ok {
			var below fyne.CanvasObject
			if at := slices.IndexFunc(objects[i+1:], fyne.CanvasObject.Visible); at >= 0 {
				below = objects[i+1+at]
			}
			card.setNeighbours(above, below)
		}

		top := y + l.gapBetween(above, o)
		h := HeightFor(o, size.Width)
		render.Place(o, 0, top, size.Width, h)
		y = top + h
		above = o
	}
}

// NewWrappingRow lays out objects, such as chips or toolbar buttons, from left to right and wraps to a new line when
// the width runs out.
func NewWrappingRow(gap float32, objects ...fyne.CanvasObject) *fyne.Container {
	return container.New(&flowLayout{gap: gap}, objects...)
}

// DialogButtons is like NewWrappingRow, but ends at the right edge. The filled button comes last.
func DialogButtons(buttons ...fyne.CanvasObject) *fyne.Container {
	return container.New(&flowLayout{gap: theme.Gap, isRightAligned: true}, buttons...)
}

type flowLayout struct {
	isRightAligned bool
	gap            float32
	width          float32
}

// arrange calls place for each visible object and returns the height used.
func (l *flowLayout) arrange(objects []fyne.CanvasObject, width float32, place func(o fyne.CanvasObject, x, y, w, h float32)) float32 {
	gap := theme.Scaled(l.gap)
	x, y := float32(0), float32(0)
	var line []flowItem
	for _, o := range objects {
		if !o.Visible() {
			continue
		}

		w := min(NaturalWidth(o), width)
		if x > 0 && x+w > width+0.5 {
			y += l.placeLine(line, y, width, place) + gap
			x = 0
			line = line[:0]
		}

		line = append(line, flowItem{object: o, x: x, w: w, h: HeightFor(o, w)})
		x += w + gap
	}

	return y + l.placeLine(line, y, width, place)
}

type flowItem struct {
	object  fyne.CanvasObject
	x, w, h float32
}

// placeLine centres a line's objects vertically and returns the line's height.
func (l *flowLayout) placeLine(line []flowItem, y, width float32, place func(o fyne.CanvasObject, x, y, w, h float32)) float32 {
	var height, indent float32
	for _, f := range line {
		height = max(height, f.h)
		if l.isRightAligned {
			indent = max(width-f.x-f.w, 0)
		}
	}

	for _, f := range line {
		place(f.object, indent+f.x, y+(height-f.h)/2, f.w, f.h)
	}

	return height
}

func (l *flowLayout) HeightFor(objects []fyne.CanvasObject, width float32) float32 {
	return l.arrange(objects, width, func(fyne.CanvasObject, float32, float32, float32, float32) {})
}

func (l *flowLayout) MinSize(objects []fyne.CanvasObject) fyne.Size {
	widest := float32(0)
	for _, o := range objects {
		if o.Visible() {
			widest = max(widest, o.MinSize().Width)
		}
	}

	width := l.width
	if width == 0 {
		width = naturalFlowWidth(objects, theme.Scaled(l.gap))
	}

	return fyne.NewSize(widest, l.HeightFor(objects, width))
}

func naturalFlowWidth(objects []fyne.CanvasObject, gap float32) float32 {
	width := float32(0)
	for _, o := range objects {
		if o.Visible() {
			width += NaturalWidth(o) + gap
		}
	}
	return max(width-gap, 0)
}

func (l *flowLayout) Layout(objects []fyne.CanvasObject, size fyne.Size) {
	l.width = size.Width
	l.arrange(objects, size.Width, render.Place)
}

// Indent adds a left margin (at 100 % scale), for example for nested rows.
func Indent(left float32, o fyne.CanvasObject) *fyne.Container {
	return container.New(&indentLayout{leftMargin: left}, o)
}

type indentLayout struct{ leftMargin float32 }

func (l *indentLayout) HeightFor(objects []fyne.CanvasObject, width float32) float32 {
	return HeightFor(objects[0], width-theme.Scaled(l.leftMargin))
}

func (l *indentLayout) MinSize(objects []fyne.CanvasObject) fyne.Size {
	return objects[0].MinSize().AddWidthHeight(theme.Scaled(l.leftMargin), 0)
}

func (l *indentLayout) Layout(objects []fyne.CanvasObject, size fyne.Size) {
	left := theme.Scaled(l.leftMargin)
	render.Place(objects[0], left, 0, size.Width-left, size.Height)
}

// WithPadding pads an object by x horizontally and y vertically (at 100 % scale).
func WithPadding(x, y float32, o fyne.CanvasObject) *fyne.Container {
	return container.New(&insetLayout{x: x, y: y}, o)
}

type insetLayout struct{ x, y float32 }

func (l *insetLayout) HeightFor(objects []fyne.CanvasObject, width float32) float32 {
	height := float32(0)
	for _, o := range objects {
		height = max(height, HeightFor(o, width-2*theme.Scaled(l.x)))
	}
	return height + 2*theme.Scaled(l.y)
}

func (l *insetLayout) MinSize(objects []fyne.CanvasObject) fyne.Size {
	var m fyne.Size
	for _, o := range objects {
		m = m.Max(o.MinSize())
	}
	return m.AddWidthHeight(2*theme.Scaled(l.x), 2*theme.Scaled(l.y))
}

func (l *insetLayout) Layout(objects []fyne.CanvasObject, size fyne.Size) {
	x, y := theme.Scaled(l.x), theme.Scaled(l.y)
	for _, o := range objects {
		render.Place(o, x, y, size.Width-2*x, size.Height-2*y)
	}
}

// MaxWidth centres an object and limits its width (at 100 % scale), for forms and lists on wide screens.
func MaxWidth(maxWidth float32, o fyne.CanvasObject) *fyne.Container {
	return container.New(&maxWidthLayout{maxWidth: maxWidth}, o)
}

type maxWidthLayout struct{ maxWidth float32 }

func (l *maxWidthLayout) HeightFor(objects []fyne.CanvasObject, width float32) float32 {
	height := float32(0)
	for _, o := range objects {
		height = max(height, HeightFor(o, min(width, theme.Scaled(l.maxWidth))))
	}
	return height
}

func (l *maxWidthLayout) MinSize(objects []fyne.CanvasObject) fyne.Size {
	var m fyne.Size
	for _, o := range objects {
		m = m.Max(o.MinSize())
	}
	return m
}

func (l *maxWidthLayout) Layout(objects []fyne.CanvasObject, size fyne.Size) {
	w := min(size.Width, theme.Scaled(l.maxWidth))
	for _, o := range objects {
		render.Place(o, (size.Width-w)/2, 0, w, size.Height)
	}
}

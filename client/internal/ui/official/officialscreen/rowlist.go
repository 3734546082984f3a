//go:build !no_desk

package officialscreen

import (
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	fynewidget "fyne.io/fyne/v2/widget"

	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// Margins of a rowList, at 100 % scale.
const (
	listMarginX = 12
	listMarginY = 12
)

// row describes one row of a rowList.
type row struct {
	key   string
	build func() fyne.CanvasObject
}

// builtRow is a row with its object and its place in the list.
type builtRow struct {
	row
	object                     fyne.CanvasObject
	top, height, measuredWidth float32
}

func (r *builtRow) heightFor(width float32) float32 {
	if r.measuredWidth != width {
		r.height = widget.HeightFor(r.object, width)
		r.measuredWidth = width
	}
	return r.height
}

// rowList is a scrolling column of rows with different heights. It caches the heights, and draws only the rows in
// the viewport, so that the cost of a scroll step hardly depends on the length of the list.
type rowList struct {
	fynewidget.BaseWidget
	// view is the object to put on the screen.
	view     *fyne.Container
	scroll   *widget.Scroll
	rows     []*builtRow
	renderer *render.Renderer
	// onPlaced is called after a scroll or a layout. It may be nil.
	onPlaced func()
}

func newRowList() *rowList {
	l := &rowList{}
	l.ExtendBaseWidget(l)
	l.renderer = &render.Renderer{
		OnLayout:  l.placeRows,
		OnRefresh: func() {},
		Size:      l.Size,
		OnMinSize: func() fyne.Size { return fyne.NewSize(widget.MinWrapWidth, l.measure(l.Size().Width)) },
	}

	l.scroll = widget.NewScroll(l)
	l.scroll.OnScrolled = func(fyne.Position) { l.placeRows(l.Size()) }
	l.view = container.New(viewportLayout{l}, l.scroll)
	return l
}

// viewportLayout places the rows again when the viewport is resized, because more of them may then be visible.
type viewportLayout struct{ list *rowList }

func (viewportLayout) MinSize([]fyne.CanvasObject) fyne.Size {
	return fyne.NewSize(widget.MinWrapWidth, 64)
}

func (v viewportLayout) Layout(_ []fyne.CanvasObject, size fyne.Size) {
	v.list.scroll.Resize(size)
	v.list.placeRows(v.list.Size())
}

// setRows replaces the rows. The first visible row keeps its position on the screen.
func (l *rowList) setRows(rows []row) {
	old := make(map[string]*builtRow, len(l.rows))
	var fixed *builtRow
	for _, r := range l.rows {
		old[r.key] = r
		if l.isVisible(r) && fixed == nil {
			fixed = r
		}
	}

	next := make([]*builtRow, len(rows))
	for i, r := range rows {
		next[i] = old[r.key]
		if next[i] == nil {
			next[i] = &builtRow{row: r, object: r.build()}
		}
	}

	if slices.Equal(next, l.rows) {
		return
	}

	l.rows = next
	if fixed != nil && l.scroll.Offset.Y > 0 {
		before := fixed.top
		l.measure(l.Size().Width)
		if now := l.find(fixed.key); now != nil {
			l.scroll.Offset.Y += now.top - before
		}
	}

	l.scroll.Refresh()
}

func (l *rowList) find(key string) *builtRow {
	if i := slices.IndexFunc(l.rows, func(r *builtRow) bool { return r.key == key }); i >= 0 {
		return l.rows[i]
	}
	return nil
}

// isVisible reports whether part of the row is in the viewport.
func (l *rowList) isVisible(r *builtRow) bool {
	return r.top+r.height > l.scroll.Offset.Y && r.top < l.scroll.Offset.Y+l.scroll.Size().Height
}

// revealPart scrolls to a point of a row, given as a fraction of its height, unless the point is in the upper part of the viewport
// already. It reports whether the row exists and the list is laid out.
func (l *rowList) revealPart(key string, top float32) bool {
	r := l.find(key)
	view := l.scroll.Size().Height
	if r == nil || view <= 0 {
		return false
	}

	total := l.measure(l.Size().Width)
	y := r.top + top*r.height
	if y < l.scroll.Offset.Y || y > l.scroll.Offset.Y+view*3/4 {
		l.scroll.Offset.Y = max(0, min(y-view/4, total-view))
		l.scroll.Refresh()
		l.placeRows(l.Size())
	}

	return true
}

func rowWidth(listWidth float32) float32 {
	return min(listWidth-2*theme.Scaled(listMarginX), theme.Scaled(pane.LongTextWidth))
}

// measure sets the position and height of each row, and returns the height of the list.
func (l *rowList) measure(width float32) float32 {
	width = rowWidth(width)
	if width <= 0 {
		return 0
	}

	y := theme.Scaled(listMarginY)
	for _, r := range l.rows {
		r.top = y
		y += r.heightFor(width)
	}

	return y + theme.Scaled(listMarginY)
}

// HeightFor implements widget.HeightForWidthProvider.
func (l *rowList) HeightFor(width float32) float32 { return l.measure(width) }

// placeRows attaches the rows in the viewport and detaches the others.
func (l *rowList) placeRows(size fyne.Size) {
	if l.measure(size.Width) == 0 {
		return
	}

	var children []fyne.CanvasObject
	width := rowWidth(size.Width)
	for _, r := range l.rows {
		if l.isVisible(r) {
			render.Place(r.object, (size.Width-width)/2, r.top, width, r.height)
			children = append(children, r.object)
		}
	}

	l.renderer.Children = children
	render.Repaint(l)
	render.CallIfSet(l.onPlaced)
}

// Parts returns the rows in the viewport, so that the focus inside them is found.
func (l *rowList) Parts() []fyne.CanvasObject { return l.renderer.Children }

// CreateRenderer implements fyne.Widget.
func (l *rowList) CreateRenderer() fyne.WidgetRenderer { return l.renderer.Init() }

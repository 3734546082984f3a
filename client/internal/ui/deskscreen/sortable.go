package deskscreen

import (
	"image/color"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/driver/desktop"
	fynewidget "fyne.io/fyne/v2/widget"

	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// listRow is a row of a sortableList.
type listRow struct {
	treeNode
	card widget.CardData
}

// sortableList is a list of one or two levels that the user can reorder by dragging a grip or with Alt and the arrow
// keys. It is virtualised: only rows in or near the viewport have widgets.
type sortableList struct {
	fynewidget.BaseWidget
	// onTap is called with the ID of a tapped row and may be nil. onMove is called with the new position of a row.
	onTap  func(id string)
	onMove func(id string, to dropTarget)
	// pageScroll is the enclosing scroll container when the list is on its own page; findScroll returns it elsewhere.
	// It is nil until known.
	pageScroll *widget.Scroll
	findScroll func() *widget.Scroll
	lifecycle  *pane.Lifecycle
	// reorderable allows moving rows, nested allows two levels, and keepParent stops rows from changing level or
	// parent.
	reorderable, nested, keepParent bool

	rows          []listRow
	heights       map[string]rowHeight // cache of measured rows
	offsets       []float32            // top of each row, then the bottom of the last
	width         float32              // width for which offsets were computed
	scale         float32
	rendered      map[string]*rowWidgets
	dropIndicator *canvas.Rectangle // transparent rather than hidden when idle, because Fyne loses track of a hidden object's canvas
	drag          *dragState
}

// rowHeight caches the height of a row at one width and scale. Measuring long texts is the most expensive part of a
// list.
type rowHeight struct {
	row          listRow
	width, scale float32
	height       float32
}

// rowWidgets holds the widgets of a rendered row.
type rowWidgets struct {
	grip *widget.DragHandle
	card *widget.Card
	row  listRow
}

// dragState describes the drag in progress.
type dragState struct {
	id            string
	start         fyne.Position // initial pointer position on the canvas
	pointer       fyne.Position
	target        dropTarget
	ok            bool
	autoScrolling bool
}

const (
	rowGap           = 10 // at 100 % scale
	levelIndent      = 32 // at 100 % scale
	gripWidth        = 40
	autoScrollMargin = 56 // a drag this close to the viewport's edge scrolls the list
)

func newSortableList(lifecycle *pane.Lifecycle, scrolled func() *widget.Scroll) *sortableList {
	l := &sortableList{lifecycle: lifecycle, findScroll: scrolled, rendered: map[string]*rowWidgets{}, dropIndicator: canvas.NewRectangle(color.Transparent)}
	l.ExtendBaseWidget(l)
	return l
}

// InScroll is called by the page to pass in the enclosing scroll container.
func (l *sortableList) InScroll(s *widget.Scroll) {
	l.pageScroll = s
	s.OnScrolled = func(fyne.Position) { l.updateVisibleRows() }
}

func (l *sortableList) scroll() *widget.Scroll {
	if s := l.findScroll(); s != nil {
		return s
	}
	return l.pageScroll
}

// setRows replaces the rows. Rows that remain keep their focus and any press in progress.
func (l *sortableList) setRows(rows []listRow, sorts, fixed bool) {
	l.rows, l.reorderable, l.keepParent, l.offsets = rows, sorts, fixed, nil
	if l.drag != nil && !l.hasRow(l.drag.id) {
		l.cancelDrag()
	}
	l.Refresh()
}

func (l *sortableList) hasRow(id string) bool {
	for _, r := range l.rows {
		if r.id == id {
			return true
		}
	}
	return false
}

func (l *sortableList) nodes() []treeNode {
	out := make([]treeNode, len(l.rows))
	for i, r := range l.rows {
		out[i] = r.treeNode
	}
	return out
}

// cardX returns the x offset of a row's card.
func (l *sortableList) cardX(r listRow) float32 {
	x := theme.Scaled(levelIndent) * float32(r.level)
	if l.reorderable {
		x += theme.Scaled(gripWidth)
	}
	return x
}

// measure computes the row offsets for a width.
func (l *sortableList) measure(width float32) {
	if l.offsets != nil && l.width == width && l.scale == theme.Scale() {
		return
	}
	l.width, l.scale = width, theme.Scale()
	l.offsets = make([]float32, 0, len(l.rows)+1)
	y := float32(0)
	old := l.heights
	l.heights = make(map[string]rowHeight, len(l.rows))
	for _, r := range l.rows {
		l.offsets = append(l.offsets, y)
		h, wide := old[r.id], max(width-l.cardX(r), 1)
		if h.width != wide || h.scale != l.scale || !sameLayout(h.row, r) {
			h = rowHeight{r, wide, l.scale, r.card.HeightFor(wide)}
		}
		l.heights[r.id] = h
		y += h.height + theme.Scaled(rowGap)
	}
	l.offsets = append(l.offsets, max(y-theme.Scaled(rowGap), 0))
}

// HeightFor implements widget.Wrapping.
func (l *sortableList) HeightFor(width float32) float32 {
	l.measure(width)
	return l.offsets[len(l.rows)]
}

// visibleRange returns the visible vertical range, in list coordinates.
func (l *sortableList) visibleRange() (from, to float32) {
	s := l.scroll()
	if s == nil || s.Size().Height <= 0 {
		return 0, 1200
	}
	// Use the offset rather than the current position: a scroll container notifies before its content moves.
	d := fyne.CurrentApp().Driver()
	from = s.Offset.Y - (d.AbsolutePositionForObject(l).Y - d.AbsolutePositionForObject(s.Content).Y)
	return from, from + s.Size().Height
}

// updateVisibleRows creates and releases row widgets to match the viewport. Call it after scrolling.
func (l *sortableList) updateVisibleRows() {
	if l.offsets == nil || l.width <= 0 {
		return
	}
	from, to := l.visibleRange()
	room := (to - from) / 2
	keep := map[string]bool{}
	for i, r := range l.rows {
		held := l.drag != nil && l.drag.id == r.id // keep the dragged row, because its grip delivers the drag events
		if !held && (l.offsets[i+1] < from-room || l.offsets[i] > to+room) {
			continue
		}
		keep[r.id] = true
		l.layoutRow(i, r)
	}
	for id, line := range l.rendered {
		if !keep[id] && !l.hasFocus(line) {
			delete(l.rendered, id)
		}
	}
}

// hasFocus reports whether a row has the keyboard focus. Such a row is not released.
func (l *sortableList) hasFocus(line *rowWidgets) bool {
	c := pane.Canvas(l)
	return c != nil && l.hasRow(line.row.id) && (c.Focused() == fyne.Focusable(line.card) || c.Focused() == fyne.Focusable(line.grip))
}

func (l *sortableList) layoutRow(i int, r listRow) {
	line, ok := l.rendered[r.id]
	if !ok {
		line = l.newRowWidgets(r)
		l.rendered[r.id] = line
	} else if !sameAppearance(line.row, r) {
		line.card.Set(r.card)
	}
	line.row = r
	x := l.cardX(r)
	h := l.heights[r.id].height
	line.card.Move(fyne.NewPos(x, l.offsets[i]))
	line.card.Resize(fyne.NewSize(l.width-x, h))
	line.grip.Hidden = !l.reorderable
	line.grip.Move(fyne.NewPos(x-theme.Scaled(gripWidth), l.offsets[i]))
	line.grip.Resize(fyne.NewSize(theme.Scaled(gripWidth), h))
}

func (l *sortableList) newRowWidgets(r listRow) *rowWidgets {
	line := &rowWidgets{grip: widget.NewDragHandle(), card: widget.NewCard(r.card, nil)}
	if l.onTap != nil {
		line.card.OnTapped = func() { l.onTap(r.id) }
	}
	keys := func(s fyne.Shortcut) bool { return l.handleShortcut(r.id, s) }
	line.card.OnShortcut, line.grip.OnShortcut = keys, keys
	line.card.OnFocus(func() { l.reveal(line.card) })
	line.grip.OnFocus(func() { l.reveal(line.grip) })
	line.grip.OnDrag = func(at fyne.Position) { l.dragTo(r.id, at) }
	line.grip.OnDrop = l.drop
	line.grip.OnCancel = l.cancelDrag
	return line
}

func (l *sortableList) reveal(o fyne.CanvasObject) {
	if s := l.scroll(); s != nil && l.drag == nil {
		s.KeepVisible(o)
	}
}

// sameAppearance reports whether two rows look the same.
func sameAppearance(a, b listRow) bool {
	return a.treeNode == b.treeNode && a.card.Badge == b.card.Badge && a.card.Selected == b.card.Selected && sameLayout(a, b)
}

// sameLayout reports whether two rows need the same space.
func sameLayout(a, b listRow) bool {
	if a.card.Title != b.card.Title || a.card.Subtitle != b.card.Subtitle || a.card.Compact != b.card.Compact || a.card.Chevron != b.card.Chevron ||
		(a.card.Badge == widget.Badge{}) != (b.card.Badge == widget.Badge{}) || len(a.card.Chips) != len(b.card.Chips) {
		return false
	}
	for i, c := range a.card.Chips {
		if !c.Same(b.card.Chips[i]) {
			return false
		}
	}
	return true
}

// handleShortcut moves a row on Alt and an arrow key, and reports whether it handled the shortcut.
func (l *sortableList) handleShortcut(id string, s fyne.Shortcut) bool {
	key, ok := s.(*desktop.CustomShortcut)
	if !ok || key.Modifier != fyne.KeyModifierAlt || !l.reorderable {
		return false
	}
	n, ok := map[fyne.KeyName]moveDirection{fyne.KeyUp: moveUp, fyne.KeyDown: moveDown, fyne.KeyRight: moveIndent, fyne.KeyLeft: moveOutdent}[key.KeyName]
	if !ok || !l.nested && (n == moveIndent || n == moveOutdent) {
		return false
	}
	if to, ok := stepTarget(l.nodes(), id, n, l.keepParent); ok {
		l.onMove(id, to)
	}
	return true
}

// dragTo handles a pointer move: it updates the drop target and starts auto-scrolling if needed.
func (l *sortableList) dragTo(id string, at fyne.Position) {
	if l.drag == nil {
		l.drag = &dragState{id: id, start: at}
	}
	l.drag.pointer = at
	l.updateDropTarget()
	if step := l.autoScrollStep(); step != 0 && !l.drag.autoScrolling {
		l.drag.autoScrolling = true
		l.autoScroll(l.drag)
	}
}

// updateDropTarget computes where the dragged row would be dropped and marks that position.
func (l *sortableList) updateDropTarget() {
	rows := l.nodes()
	block, rest := splitSubtree(rows, l.drag.id)
	y := l.drag.pointer.Y - fyne.CurrentApp().Driver().AbsolutePositionForObject(l).Y
	at, index := 0, 0
	moving := map[string]bool{}
	for _, b := range block {
		moving[b.id] = true
	}
	for i, r := range l.rows {
		if moving[r.id] {
			continue
		}
		if y > (l.offsets[i]+l.offsets[i+1])/2 {
			at = index + 1
		}
		index++
	}
	level := block[0].level
	if l.nested {
		switch across := l.drag.pointer.X - l.drag.start.X; {
		case across > theme.Scaled(levelIndent):
			level = 1
		case across < -theme.Scaled(levelIndent):
			level = 0
		}
	}
	l.drag.target, l.drag.ok = findDropTarget(rows, l.drag.id, at, level, l.keepParent)
	l.drawDropIndicator(rest)
}

// drawDropIndicator draws a line at the drop target.
func (l *sortableList) drawDropIndicator(rest []treeNode) {
	to := l.drag.target
	y := l.offsets[len(l.rows)]
	if to.index < len(rest) {
		for i, r := range l.rows {
			if r.id == rest[to.index].id {
				y = l.offsets[i]
			}
		}
	}
	x := theme.Scaled(gripWidth) + theme.Scaled(levelIndent)*float32(to.level)
	thick := theme.Scaled(4)
	l.dropIndicator.FillColor, l.dropIndicator.CornerRadius = color.Transparent, thick/2
	if l.drag.ok {
		l.dropIndicator.FillColor = theme.Color(theme.Accent)
	}
	l.dropIndicator.Move(fyne.NewPos(x, max(y-theme.Scaled(rowGap)/2-thick/2, 0)))
	l.dropIndicator.Resize(fyne.NewSize(max(l.width-x, 1), thick))
	l.dropIndicator.Refresh()
}

// autoScrollStep returns the distance to scroll per tick while the pointer is near an edge; negative is up.
func (l *sortableList) autoScrollStep() float32 {
	s := l.scroll()
	if s == nil {
		return 0
	}
	top := fyne.CurrentApp().Driver().AbsolutePositionForObject(s).Y
	zone := theme.Scaled(autoScrollMargin)
	y := l.drag.pointer.Y - top
	switch {
	case y < zone:
		return -max(zone-y, 4) / 4
	case y > s.Size().Height-zone:
		return max(y-s.Size().Height+zone, 4) / 4
	}
	return 0
}

// autoScroll keeps scrolling while the pointer stays near an edge.
func (l *sortableList) autoScroll(d *dragState) {
	time.AfterFunc(16*time.Millisecond, func() {
		l.lifecycle.Post(func() {
			if l.drag != d {
				return
			}
			s, step := l.scroll(), l.autoScrollStep()
			if s == nil || step == 0 {
				d.autoScrolling = false
				return
			}
			before := s.Offset.Y
			s.Scrolled(&fyne.ScrollEvent{Scrolled: fyne.NewDelta(0, -step)})
			if s.Offset.Y == before { // reached the end
				d.autoScrolling = false
				return
			}
			l.updateDropTarget()
			l.autoScroll(d)
		})
	})
}

// drop moves the dragged row to the drop target.
func (l *sortableList) drop() {
	d := l.drag
	l.cancelDrag()
	if d != nil && d.ok {
		if now := currentPosition(l.nodes(), d.id); now.parent != d.target.parent || now.before != d.target.before {
			l.onMove(d.id, d.target)
		}
	}
}

// cancelDrag ends a drag without moving the row.
func (l *sortableList) cancelDrag() {
	l.drag = nil
	l.dropIndicator.FillColor = color.Transparent
	l.dropIndicator.Refresh()
}

// Move implements fyne.CanvasObject. Moving the list changes which rows are visible.
func (l *sortableList) Move(p fyne.Position) {
	l.BaseWidget.Move(p)
	l.updateVisibleRows()
}

// CreateRenderer implements fyne.Widget.
func (l *sortableList) CreateRenderer() fyne.WidgetRenderer { return &sortableListRenderer{l} }

type sortableListRenderer struct{ l *sortableList }

func (r *sortableListRenderer) Destroy() {}

func (r *sortableListRenderer) MinSize() fyne.Size {
	w := r.l.Size().Width
	if w <= 0 {
		return fyne.NewSize(200, 0) // the parent asks for the height once the width is known
	}
	return fyne.NewSize(200, r.l.HeightFor(w))
}

// Parts returns the rendered rows in list order, which is the Tab order.
func (l *sortableList) Parts() []fyne.CanvasObject {
	var out []fyne.CanvasObject
	for _, row := range l.rows {
		if line, ok := l.rendered[row.id]; ok {
			out = append(out, line.grip, line.card)
		}
	}
	return out
}

func (r *sortableListRenderer) Objects() []fyne.CanvasObject {
	return append(r.l.Parts(), r.l.dropIndicator)
}

func (r *sortableListRenderer) Layout(size fyne.Size) {
	r.l.measure(size.Width)
	r.l.updateVisibleRows()
}

func (r *sortableListRenderer) Refresh() {
	if w := r.l.Size().Width; w > 0 {
		r.Layout(r.l.Size())
	}
	canvas.Refresh(r.l)
}

// Package sortable provides List, a virtualised list of cards that the user can reorder, and the functions that
// compute where a moved row goes (DropTarget, TargetOneStepAway, PositionOf).
package sortable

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

// Row is a row of a List.
type Row struct {
	ID           string
	NestingLevel int // 0, or 1 for a child of the previous level-0 row
	Card         widget.CardData
}

// List is a list of one or two levels that the user can reorder by dragging a handle or with Alt and the arrow keys.
// It is virtualised: only rows in or near the viewport have widgets.
type List struct {
	fynewidget.BaseWidget
	// OnTap is called with the ID of a tapped row and may be nil. OnMove is called with the new position of a row.
	OnTap  func(id string)
	OnMove func(id string, to DropTarget)
	// pageScroll is the enclosing scroll container, or nil until the page sets it.
	pageScroll *widget.Scroll
	lifecycle  *pane.Lifecycle
	// reorderable allows moving rows, AllowNesting allows two levels, and ForbidParentChange stops rows from changing
	// level or parent.
	reorderable, AllowNesting, ForbidParentChange bool

	rows           []Row
	heightsByRowID map[string]cachedRowHeight // cache of measured rows
	rowOffsets     []float32                  // top of each row, then the bottom of the last
	width          float32                    // width for which offsets were computed
	scale          float32
	widgetsByRowID map[string]*rowWidgets
	dropIndicator  *canvas.Rectangle // transparent rather than hidden when idle, because Fyne loses track of a hidden object's canvas
	drag           *dragState
	body           Body // nil if the rows are cards
	bodyRowTops    func(width float32) []float32
}

// cachedRowHeight caches the height of a row at one width and scale. Measuring long texts is the most expensive part
// of a list.
type cachedRowHeight struct {
	row          Row
	width, scale float32
	height       float32
}

// rowWidgets holds the widgets of a rendered row.
type rowWidgets struct {
	handle *DragHandle
	card   *widget.Card
	row    Row
}

// dragState describes the drag in progress.
type dragState struct {
	rowID         string
	startPos      fyne.Position // initial pointer position on the canvas
	pointerPos    fyne.Position
	target        DropTarget
	hasTarget     bool
	autoScrolling bool
}

const (
	rowGap           = 10 // at 100 % scale
	levelIndent      = 32 // at 100 % scale
	dragHandleWidth  = 40
	autoScrollMargin = 56 // a drag this close to the viewport's edge scrolls the list
)

// NewList creates an empty list.
func NewList(lifecycle *pane.Lifecycle) *List {
	l := &List{
		lifecycle:      lifecycle,
		widgetsByRowID: map[string]*rowWidgets{},
		dropIndicator:  canvas.NewRectangle(color.Transparent),
	}
	l.ExtendBaseWidget(l)
	return l
}

// SetParentScroll is called by the page to pass in the enclosing scroll container.
func (l *List) SetParentScroll(s *widget.Scroll) {
	l.pageScroll = s
	s.OnScrolled = func(fyne.Position) { l.UpdateVisibleRows() }
}

// Scroll returns the enclosing scroll container, or nil if it is not known yet.
func (l *List) Scroll() *widget.Scroll { return l.pageScroll }

// SetRows replaces the rows. A row that is in both the old and the new list keeps its focus and any press in progress.
func (l *List) SetRows(rows []Row, reorderable, keepParent bool) {
	l.rows = rows
	l.reorderable = reorderable
	l.ForbidParentChange = keepParent
	l.rowOffsets = nil
	if l.drag != nil && !l.hasRow(l.drag.rowID) {
		l.cancelDrag()
	}
	l.Refresh()
}

func (l *List) hasRow(id string) bool {
	for _, r := range l.rows {
		if r.ID == id {
			return true
		}
	}
	return false
}

// Nodes returns the ID and level of each row.
func (l *List) Nodes() []TreeRow {
	out := make([]TreeRow, len(l.rows))
	for i, r := range l.rows {
		out[i] = TreeRow{r.ID, r.NestingLevel}
	}
	return out
}

// cardX returns the x offset of a row's card.
func (l *List) cardX(r Row) float32 {
	x := theme.Scaled(levelIndent) * float32(r.NestingLevel)
	if l.reorderable {
		x += theme.Scaled(dragHandleWidth)
	}
	return x
}

// measure computes the row offsets for a width.
func (l *List) measure(width float32) {
	if l.rowOffsets != nil && l.width == width && l.scale == theme.Scale() {
		return
	}

	l.width, l.scale = width, theme.Scale()
	if l.body != nil {
		l.rowOffsets = l.bodyRowTops(width - l.bodyX())
		return
	}

	l.rowOffsets = make([]float32, 0, len(l.rows)+1)
	y := float32(0)
	old := l.heightsByRowID
	l.heightsByRowID = make(map[string]cachedRowHeight, len(l.rows))
	for _, r := range l.rows {
		l.rowOffsets = append(l.rowOffsets, y)
		h := old[r.ID]
		wide := max(width-l.cardX(r), 1)
		if h.width != wide || h.scale != l.scale || !sameLayout(h.row, r) {
			h = cachedRowHeight{row: r, width: wide, scale: l.scale, height: r.Card.HeightFor(wide)}
		}
		l.heightsByRowID[r.ID] = h
		y += h.height + theme.Scaled(rowGap)
	}

	l.rowOffsets = append(l.rowOffsets, max(y-theme.Scaled(rowGap), 0))
}

// HeightFor implements widget.HeightForWidthProvider.
func (l *List) HeightFor(width float32) float32 {
	l.measure(width)
	return l.rowOffsets[len(l.rows)]
}

// visibleRange returns the visible vertical range, in list coordinates.
func (l *List) visibleRange() (from, to float32) {
	s := l.Scroll()
	if s == nil || s.Size().Height <= 0 {
		return 0, 1200
	}

	// Use the scroll offset instead of the content's position. A scroll container reports a scroll before it moves its
	// content, so the position may be out of date.
	d := fyne.CurrentApp().Driver()
	from = s.Offset.Y - (d.AbsolutePositionForObject(l).Y - d.AbsolutePositionForObject(s.Content).Y)
	return from, from + s.Size().Height
}

// UpdateVisibleRows creates and releases row widgets to match the viewport. Call it after scrolling.
func (l *List) UpdateVisibleRows() {
	if l.rowOffsets == nil || l.width <= 0 {
		return
	}

	layout := l.layoutRow
	if l.body != nil {
		layout = l.layoutHandle
		l.placeBody()
	}

	from, to := l.visibleRange()
	room := (to - from) / 2
	keep := map[string]bool{}
	for i, r := range l.rows {
		held := l.drag != nil && l.drag.rowID == r.ID // keep the dragged row, because its handle delivers the drag events
		if !held && (l.rowOffsets[i+1] < from-room || l.rowOffsets[i] > to+room) {
			continue
		}
		keep[r.ID] = true
		layout(i, r)
	}

	for id, w := range l.widgetsByRowID {
		if !keep[id] && !l.hasFocus(w) {
			delete(l.widgetsByRowID, id)
		}
	}
}

// hasFocus reports whether a row has the keyboard focus. A focused row keeps its widgets even when it is scrolled out
// of view.
func (l *List) hasFocus(w *rowWidgets) bool {
	c := pane.CanvasOf(l)
	if c == nil || !l.hasRow(w.row.ID) {
		return false
	}
	return c.Focused() == fyne.Focusable(w.card) || c.Focused() == fyne.Focusable(w.handle)
}

func (l *List) layoutRow(i int, r Row) {
	w, ok := l.widgetsByRowID[r.ID]
	if !ok {
		w = l.newRowWidgets(r)
		l.widgetsByRowID[r.ID] = w
	} else if !sameAppearance(w.row, r) {
		w.card.Set(r.Card)
	}

	w.row = r
	x := l.cardX(r)
	h := l.heightsByRowID[r.ID].height
	w.card.Move(fyne.NewPos(x, l.rowOffsets[i]))
	w.card.Resize(fyne.NewSize(l.width-x, h))
	w.handle.Hidden = !l.reorderable
	w.handle.Move(fyne.NewPos(x-theme.Scaled(dragHandleWidth), l.rowOffsets[i]))
	w.handle.Resize(fyne.NewSize(theme.Scaled(dragHandleWidth), h))
}

func (l *List) newRowWidgets(r Row) *rowWidgets {
	w := &rowWidgets{handle: NewDragHandle(), card: widget.NewCard(r.Card, nil)}
	if l.OnTap != nil {
		w.card.OnTapped = func() { l.OnTap(r.ID) }
	}

	keys := func(s fyne.Shortcut) bool { return l.HandleShortcut(r.ID, s) }
	w.card.OnShortcut = keys
	w.handle.OnShortcut = keys
	w.card.OnFocus(func() { l.scrollIntoView(w.card) })
	w.handle.OnFocus(func() { l.scrollIntoView(w.handle) })
	w.handle.OnDrag = func(at fyne.Position) { l.dragTo(r.ID, at) }
	w.handle.OnDrop = l.dropDraggedRow
	w.handle.OnCancel = l.cancelDrag

	return w
}

func (l *List) scrollIntoView(o fyne.CanvasObject) {
	if s := l.Scroll(); s != nil && l.drag == nil {
		s.KeepVisible(o)
	}
}

// sameAppearance reports whether two rows look the same.
func sameAppearance(a, b Row) bool {
	return a.ID == b.ID &&
		a.NestingLevel == b.NestingLevel &&
		a.Card.Badge == b.Card.Badge &&
		a.Card.Selected == b.Card.Selected &&
		sameLayout(a, b)
}

// sameLayout reports whether two rows need the same space.
func sameLayout(a, b Row) bool {
	if a.Card.Title != b.Card.Title ||
		a.Card.Subtitle != b.Card.Subtitle ||
		a.Card.Compact != b.Card.Compact ||
		a.Card.ShowChevron != b.Card.ShowChevron ||
		(a.Card.Badge == widget.Badge{}) != (b.Card.Badge == widget.Badge{}) ||
		len(a.Card.Chips) != len(b.Card.Chips) {
		return false
	}

	for i, c := range a.Card.Chips {
		if !c.HasSameAppearance(b.Card.Chips[i]) {
			return false
		}
	}

	return true
}

// HandleShortcut moves a row on Alt and an arrow key, and reports whether it handled the shortcut.
func (l *List) HandleShortcut(id string, s fyne.Shortcut) bool {
	dir, ok := DirectionOf(s)
	isForbiddenNesting := !l.AllowNesting && (dir == Indent || dir == Outdent)
	if !ok || !l.reorderable || isForbiddenNesting {
		return false
	}
	if to, ok := TargetOneStepAway(l.Nodes(), id, dir, l.ForbidParentChange); ok {
		l.OnMove(id, to)
	}
	return true
}

// dragTo handles a pointer move: it updates the drop target and starts auto-scrolling if needed.
func (l *List) dragTo(id string, pos fyne.Position) {
	if l.drag == nil {
		l.drag = &dragState{rowID: id, startPos: pos}
	}

	l.drag.pointerPos = pos
	l.updateDropTarget()
	if step := l.autoScrollStep(); step != 0 && !l.drag.autoScrolling {
		l.drag.autoScrolling = true
		l.autoScroll(l.drag)
	}
}

// updateDropTarget computes where the dragged row would be dropped and marks that position.
func (l *List) updateDropTarget() {
	rows := l.Nodes()
	block, rest := splitSubtree(rows, l.drag.rowID)
	y := l.drag.pointerPos.Y - fyne.CurrentApp().Driver().AbsolutePositionForObject(l).Y
	at, index := 0, 0

	moving := map[string]bool{}
	for _, b := range block {
		moving[b.ID] = true
	}

	for i, r := range l.rows {
		if moving[r.ID] {
			continue
		}
		if y > (l.rowOffsets[i]+l.rowOffsets[i+1])/2 {
			at = index + 1
		}
		index++
	}

	level := block[0].NestingLevel
	if l.AllowNesting {
		switch across := l.drag.pointerPos.X - l.drag.startPos.X; {
		case across > theme.Scaled(levelIndent):
			level = 1
		case across < -theme.Scaled(levelIndent):
			level = 0
		}
	}

	l.drag.target, l.drag.hasTarget = findDropTarget(rows, l.drag.rowID, at, level, l.ForbidParentChange)
	l.drawDropIndicator(rest)
}

// drawDropIndicator draws a line at the drop target.
func (l *List) drawDropIndicator(otherRows []TreeRow) {
	to := l.drag.target
	y := l.rowOffsets[len(l.rows)]
	if to.index < len(otherRows) {
		for i, r := range l.rows {
			if r.ID == otherRows[to.index].ID {
				y = l.rowOffsets[i]
			}
		}
	}

	x := theme.Scaled(dragHandleWidth) + theme.Scaled(levelIndent)*float32(to.level)
	thick := theme.Scaled(4)
	l.dropIndicator.FillColor = color.Transparent
	l.dropIndicator.CornerRadius = thick / 2

	if l.drag.hasTarget {
		l.dropIndicator.FillColor = theme.Color(theme.AccentColor)
	}

	l.dropIndicator.Move(fyne.NewPos(x, max(y-theme.Scaled(rowGap)/2-thick/2, 0)))
	l.dropIndicator.Resize(fyne.NewSize(max(l.width-x, 1), thick))
	l.dropIndicator.Refresh()
}

// autoScrollStep returns the distance to scroll per tick while the pointer is near an edge; negative is up.
func (l *List) autoScrollStep() float32 {
	s := l.Scroll()
	if s == nil {
		return 0
	}

	top := fyne.CurrentApp().Driver().AbsolutePositionForObject(s).Y
	zone := theme.Scaled(autoScrollMargin)
	y := l.drag.pointerPos.Y - top
	switch {
	case y < zone:
		return -max(zone-y, 4) / 4
	case y > s.Size().Height-zone:
		return max(y-s.Size().Height+zone, 4) / 4
	}

	return 0
}

// autoScroll keeps scrolling while the pointer stays near an edge.
func (l *List) autoScroll(d *dragState) {
	time.AfterFunc(16*time.Millisecond, func() {
		l.lifecycle.RunOnMainThread(func() {
			if l.drag != d {
				return
			}

			s := l.Scroll()
			step := l.autoScrollStep()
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

// dropDraggedRow moves the dragged row to the drop target.
func (l *List) dropDraggedRow() {
	d := l.drag
	l.cancelDrag()
	if d != nil && d.hasTarget {
		if now := PositionOf(l.Nodes(), d.rowID); now.ParentID != d.target.ParentID || now.BeforeID != d.target.BeforeID {
			l.OnMove(d.rowID, d.target)
		}
	}
}

// cancelDrag ends a drag without moving the row.
func (l *List) cancelDrag() {
	l.drag = nil
	l.dropIndicator.FillColor = color.Transparent
	l.dropIndicator.Refresh()
}

// Move implements fyne.CanvasObject. Moving the list changes which rows are visible.
func (l *List) Move(p fyne.Position) {
	l.BaseWidget.Move(p)
	l.UpdateVisibleRows()
}

// CreateRenderer implements fyne.Widget.
func (l *List) CreateRenderer() fyne.WidgetRenderer { return &listRenderer{l} }

type listRenderer struct{ list *List }

func (r *listRenderer) Destroy() {}

func (r *listRenderer) MinSize() fyne.Size {
	w := r.list.Size().Width
	if w <= 0 {
		return fyne.NewSize(200, 0) // the parent asks for the height once the width is known
	}
	return fyne.NewSize(200, r.list.HeightFor(w))
}

// Parts returns the rendered rows in list order, which is the Tab order.
func (l *List) Parts() []fyne.CanvasObject {
	var out []fyne.CanvasObject
	if l.body != nil {
		out = append(out, l.body)
	}

	for _, row := range l.rows {
		if w, ok := l.widgetsByRowID[row.ID]; ok {
			out = append(out, w.handle, w.card)
		}
	}

	return out
}

func (r *listRenderer) Objects() []fyne.CanvasObject {
	return append(r.list.Parts(), r.list.dropIndicator)
}

func (r *listRenderer) Layout(size fyne.Size) {
	r.list.measure(size.Width)
	r.list.UpdateVisibleRows()
}

func (r *listRenderer) Refresh() {
	if w := r.list.Size().Width; w > 0 {
		r.Layout(r.list.Size())
	}
	canvas.Refresh(r.list)
}

// DirectionOf returns the direction of a shortcut that consists of Alt and an arrow key.
func DirectionOf(s fyne.Shortcut) (dir Direction, ok bool) {
	if key, isKey := s.(*desktop.CustomShortcut); isKey && key.Modifier == fyne.KeyModifierAlt {
		dir, ok = map[fyne.KeyName]Direction{fyne.KeyUp: Up, fyne.KeyDown: Down, fyne.KeyRight: Indent, fyne.KeyLeft: Outdent}[key.KeyName]
	}
	return dir, ok
}

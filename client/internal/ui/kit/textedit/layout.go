package textedit

import (
	"slices"
	"sort"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// Lengths at 100 % text size and touch density.
const (
	pagePadding = 16
	blockGap    = 12
	barIndent   = 10 // from the bar to the text
	chipGap     = 5
	lineSpacing = 1.55 // times the font size
)

// metrics are the lengths that all blocks share.
type metrics struct {
	body        textStyle
	padding     float32
	gap         float32
	marginWidth float32
	textX       float32
}

func newMetrics(width, marginWidth float32) metrics {
	m := metrics{
		padding:     theme.Scaled(pagePadding),
		gap:         theme.Scaled(blockGap),
		marginWidth: min(theme.Scaled(marginWidth), width/3),
	}

	m.textX = m.padding + m.marginWidth
	size := theme.Size(theme.BodyTextSize)
	m.body = textStyle{
		font:       render.Font{Size: size},
		width:      max(width-m.textX-m.padding, size),
		lineHeight: float32(int(size*lineSpacing + 0.5)),
		chipGap:    theme.Scaled(chipGap),
	}
	return m
}

// blockView is the layout of one block. Its coordinates are those of the page that scrolls.
type blockView struct {
	Block        // Text is the text to which Marks refer
	buffer       *buffer
	wrapped      *wrappedText // nil before the first layout
	placeholder  *wrappedText // nil unless it is shown
	isMeasured   bool         // the sizes of the objects are known
	top, bottom  float32
	headerHeight float32
	footerHeight float32
	marginHeight float32
}

func (v *blockView) set(block Block) {
	hasSameObjects := v.Header == block.Header && v.Footer == block.Footer && v.Margin == block.Margin
	hasSameStyle := v.IsHeading == block.IsHeading && v.Placeholder == block.Placeholder
	v.isMeasured = v.isMeasured && hasSameObjects && hasSameStyle && slices.Equal(v.Marks, block.Marks)
	v.Block = block
	v.Marks = slices.Clone(block.Marks)
}

func (v *blockView) textTop() float32 { return v.top + v.headerHeight }

func (v *blockView) textBottom() float32 {
	switch {
	case v.buffer.isSkipped:
		return v.textTop()
	case v.placeholder != nil:
		return v.textTop() + v.placeholder.height()
	}
	return v.textTop() + v.wrapped.height()
}

func (v *blockView) footerTop(m metrics) float32 {
	if v.footerHeight == 0 || v.textBottom() == v.top {
		return v.textBottom()
	}
	return v.textBottom() + m.gap/2
}

func heightOf(o fyne.CanvasObject, width float32) float32 {
	if o == nil || !o.Visible() {
		return 0
	}
	return widget.HeightFor(o, width)
}

// measure asks the objects for their sizes, and wraps the text again if anything that affects its lines has changed.
func (v *blockView) measure(m metrics) {
	v.isMeasured = true
	v.headerHeight = heightOf(v.Header, m.body.width)
	v.footerHeight = heightOf(v.Footer, m.body.width)
	v.marginHeight = heightOf(v.Margin, m.marginWidth)
	v.moveMarks()

	var slots []chipSlot
	for i, mark := range v.Marks {
		if mark.Chip != nil && mark.Chip.Visible() {
			width := min(widget.NaturalWidth(mark.Chip), m.body.width)
			offset := min(max(mark.To, 0), len(v.buffer.runes))
			slots = append(slots, chipSlot{i, offset, fyne.NewSize(width, heightOf(mark.Chip, width))})
		}
	}

	style := m.body
	style.font.Bold = v.IsHeading
	if old := v.wrapped; old == nil || old.text != v.buffer.text || old.textStyle != style || !slices.Equal(old.slots, slots) {
		v.wrapped = wrapText(v.buffer, slots, style)
	}

	v.placeholder = nil
	if v.buffer.text == "" && v.Placeholder != "" {
		v.placeholder = wrapText(&buffer{runes: []rune(v.Placeholder)}, nil, style)
	}
}

// moveMarks keeps the marks on their words from an edit until the caller sets new ones.
func (v *blockView) moveMarks() {
	if len(v.Marks) > 0 && v.Text != v.buffer.text {
		hunks := diff([]rune(v.Text), v.buffer.runes)
		for i, mark := range v.Marks {
			v.Marks[i].From = mapOffset(hunks, mark.From)
			v.Marks[i].To = mapOffset(hunks, mark.To)
		}
	}
	v.Text = v.buffer.text
}

// place is a position together with its line, because the end of a wrapped line and the start of the next have the same offset.
type place struct {
	Position
	line int
}

// viewAnchor remembers where a block was in the view.
type viewAnchor struct {
	view    *blockView
	wrapped *wrappedText // nil if the anchor is the top of the block
	offset  int          // of the first line in view
	y       float32      // relative to the top of the view
}

// visibleRange returns the indices of the blocks that are in view.
func (e *Editor) visibleRange() (from, to int) {
	top := e.scroll.Offset.Y
	from = sort.Search(len(e.views), func(i int) bool { return e.views[i].bottom > top })
	to = sort.Search(len(e.views), func(i int) bool { return e.views[i].top >= top+e.Size().Height })
	return from, max(from, to)
}

// viewAnchors returns an anchor for each block in view. A page that shows its beginning has none, and keeps showing it.
func (e *Editor) viewAnchors() (anchors []viewAnchor) {
	top := e.scroll.Offset.Y
	if top <= 0 || e.isStale {
		return nil
	}

	from, to := e.visibleRange()
	for _, v := range e.views[from:to] {
		anchor := viewAnchor{view: v, y: v.top - top}
		if v.textTop() < top {
			l := v.wrapped.lines[v.wrapped.lineAt(top-v.textTop())]
			anchor = viewAnchor{v, v.wrapped, l.from, v.textTop() + l.y - top}
		}
		anchors = append(anchors, anchor)
	}

	return anchors
}

// scrollOffsetFor returns the scroll offset that puts the first anchor that still exists where it was.
func (e *Editor) scrollOffsetFor(anchors []viewAnchor) float32 {
	for _, a := range anchors {
		v := a.view
		if e.viewOf(v.ID) != v {
			continue
		}
		if a.wrapped == nil {
			return v.top - a.y
		}

		offset := a.offset
		if a.wrapped != v.wrapped {
			offset = mapOffset(diff(a.wrapped.runes, v.wrapped.runes), offset)
		}
		return v.textTop() + v.wrapped.lines[v.wrapped.lineOf(offset)].y - a.y
	}

	return e.scroll.Offset.Y
}

func (e *Editor) viewOf(id string) *blockView {
	if b := e.doc.find(id); b != nil {
		return e.views[b.index]
	}
	return nil
}

// update lays out what has changed, scrolls, and draws.
func (e *Editor) update() { e.updateAround(e.viewAnchors()) }

func (e *Editor) updateAround(anchors []viewAnchor) {
	size := e.Size()
	if size.Width <= 0 || size.Height <= 0 {
		e.isStale = true
		return
	}

	m := newMetrics(size.Width, e.MarginWidth)
	for _, a := range anchors {
		a.view.isMeasured = false // an object in view may have changed its size
	}

	y := m.padding
	for _, v := range e.views {
		isOnFirstScreen := len(anchors) == 0 && y < size.Height
		if !v.isMeasured || isOnFirstScreen || m != e.metrics || v.wrapped.text != v.buffer.text {
			v.measure(m)
		}

		v.top = y
		v.bottom = max(v.footerTop(m)+v.footerHeight, y+v.marginHeight)
		y = v.bottom
		if !v.IsHeading && v.bottom > v.top { // a heading stays close to its text
			y += m.gap
		}
	}

	e.metrics = m
	e.isStale = false
	e.pageHeight = y + m.padding + m.body.lineHeight
	e.scrollTo(e.revealed(e.scrollOffsetFor(anchors)))
}

// revealed returns a scroll offset, changed as Reveal or a movement of the cursor has requested.
func (e *Editor) revealed(offset float32) float32 {
	if v := e.viewOf(e.blockToReveal); v != nil {
		widget.StopInertia(e.scroll)
		offset = v.top - e.metrics.padding
	}

	if at, height, ok := e.caretBounds(); ok && e.revealsCursor {
		widget.StopInertia(e.scroll)
		top := at.Y
		if caret := e.caret(); caret.line == 0 {
			top = e.viewOf(caret.Block).top // with the header
		}

		offset = min(offset, top-e.metrics.padding)
		offset = max(offset, at.Y+height+e.metrics.padding-e.Size().Height)
		offset = min(offset, at.Y)
	}

	e.blockToReveal = ""
	e.revealsCursor = false
	return offset
}

func (e *Editor) scrollTo(offset float32) {
	size := e.Size()
	e.scroll.Offset.Y = max(min(offset, e.pageHeight-size.Height), 0)
	e.scroll.Content.Resize(fyne.NewSize(size.Width, max(e.pageHeight, size.Height)))
	e.scroll.Resize(size)
	e.scroll.Refresh() // draws the page
}

// isLaidOut reports whether all blocks have lines and positions.
func (e *Editor) isLaidOut() bool { return !e.isStale }

// caret returns the cursor with its line. The page must be laid out, and the cursor must be somewhere.
func (e *Editor) caret() place {
	cursor := e.doc.cursor
	t := e.viewOf(cursor.Block).wrapped
	if n := e.pointed.line; e.pointed.Position == cursor && n < len(t.lines) {
		if t.lines[n].from <= cursor.Offset && cursor.Offset <= t.lines[n].to {
			return e.pointed
		}
	}
	return place{cursor, t.lineOf(cursor.Offset)}
}

// caretBounds returns the top of the caret on the page, and the height of its line. ok is false if there is no caret.
func (e *Editor) caretBounds() (at fyne.Position, height float32, ok bool) {
	v := e.viewOf(e.doc.cursor.Block)
	if v == nil || !e.isLaidOut() {
		return at, 0, false
	}

	l := v.wrapped.lines[e.caret().line]
	return fyne.NewPos(e.metrics.textX+v.wrapped.xOf(l, e.doc.cursor.Offset), v.textTop()+l.y), l.height, true
}

// placeInLine returns the place in a line of a block that is closest to an x of the page.
func (e *Editor) placeInLine(v *blockView, n int, x float32) place {
	return place{v.buffer.at(v.wrapped.offsetAt(v.wrapped.lines[n], x-e.metrics.textX)), n}
}

// placeAt returns the place that is closest to a point of the page. Below the last block, that is the end of the page.
func (e *Editor) placeAt(at fyne.Position) place {
	n := sort.Search(len(e.views), func(i int) bool { return e.views[i].bottom+e.metrics.gap/2 > at.Y })
	if n == len(e.views) || !e.isLaidOut() {
		return place{Position: e.doc.end(), line: anyLine}
	}

	v := e.views[n]
	if v.buffer.isSkipped {
		return place{Position: e.doc.clamp(v.buffer.at(0)), line: anyLine}
	}

	return e.placeInLine(v, v.wrapped.lineAt(at.Y-v.textTop()), at.X)
}

// anyLine is the line of a place that leaves the choice to wrappedText.lineOf.
const anyLine = 1 << 30

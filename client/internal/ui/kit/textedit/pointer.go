package textedit

import (
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

const (
	// multiClickInterval is the default of Windows.
	multiClickInterval = 500 * time.Millisecond
	longPressDuration  = 500 * time.Millisecond
	// autoScrollRate is the speed of scrolling while a drag is outside the view, in multiples of that distance per second.
	autoScrollRate = 12
)

var (
	_ desktop.Mouseable      = (*Editor)(nil)
	_ fyne.Tappable          = (*Editor)(nil)
	_ fyne.SecondaryTappable = (*Editor)(nil)
	_ fyne.Draggable         = (*page)(nil)
	_ desktop.Cursorable     = (*page)(nil)
)

// press is the latest press on the text. The editor counts clicks itself, because Fyne delays the taps of a DoubleTappable and
// knows no triple click.
type press struct {
	at     fyne.Position // in the editor
	time   time.Time
	clicks int // 1 selects by runes, 2 by words and 3 by paragraphs
	// from and to are what the press has selected. A drag extends that.
	from, to Position

	origin     fyne.Position // of the editor on the canvas
	pointer    fyne.Position // in the editor, during a drag
	isMouse    bool          // MouseDown has handled the press, so its tap is ignored and its drag selects
	touchStart time.Time     // zero unless a finger is down in a browser
	autoScroll *fyne.Animation
}

// MouseDown implements desktop.Mouseable. Browsers report a touch through it too; a finger acts only when it lifts.
func (e *Editor) MouseDown(event *desktop.MouseEvent) {
	e.endPress()
	if widget.IsTouchInput() {
		e.press.touchStart = time.Now()
		return
	}
	if event.Button != desktop.MouseButtonPrimary {
		return
	}

	e.click(event.Position, event.Modifier&fyne.KeyModifierShift != 0)
	e.press.origin = event.AbsolutePosition.Subtract(event.Position)
	e.press.isMouse = true
}

// MouseUp implements desktop.Mouseable.
func (e *Editor) MouseUp(*desktop.MouseEvent) {}

// Tapped implements fyne.Tappable.
func (e *Editor) Tapped(event *fyne.PointEvent) {
	p := e.press
	e.endPress()
	switch {
	case p.isMouse:
	case !p.touchStart.IsZero() && time.Since(p.touchStart) >= longPressDuration:
		e.TappedSecondary(event)
	default:
		e.click(event.Position, false)
	}
}

// TapMeaning implements taps.Meaningful: a tap places the cursor, whatever the text is.
func (e *Editor) TapMeaning() any { return e.label }

// TapSlop lets a mouse select a single letter. The patched Fyne calls it.
func (e *Editor) TapSlop(standard fyne.Size) fyne.Size {
	if widget.IsTouchInput() {
		return standard
	}
	return fyne.NewSquareSize(3)
}

func (e *Editor) endPress() {
	if e.press.autoScroll != nil {
		e.press.autoScroll.Stop()
	}

	e.press.autoScroll = nil
	e.press.isMouse = false
	e.press.touchStart = time.Time{}
}

// placeUnder returns the place for a click at a point of the editor.
func (e *Editor) placeUnder(at fyne.Position) place {
	at.Y += e.scroll.Offset.Y
	if len(e.views) > 0 && at.Y >= e.views[len(e.views)-1].bottom {
		return place{e.doc.editableEnd(), anyLine}
	}
	return e.placeAt(at)
}

func (e *Editor) click(at fyne.Position, extends bool) {
	render.NoteInput()
	p := &e.press
	reach := float32(4)
	if widget.IsTouchInput() {
		reach = theme.ControlSize() / 2
	}

	moved := at.Subtract(p.at)
	if extends || time.Since(p.time) > multiClickInterval || max(moved.X, -moved.X, moved.Y, -moved.Y) > reach {
		p.clicks = 0
	}

	clicks := p.clicks%3 + 1
	target := e.placeUnder(at)
	e.actInPlace(func() {
		e.moveToPlace(target, extends)
		if clicks > 1 {
			e.doc.selectRange(e.unitAround(target.Position, clicks))
		}

		p.from = e.doc.anchor
		p.to = e.doc.cursor
		if extends {
			p.to = p.from
		}
	})

	p.clicks = clicks
	p.at = at
	p.time = time.Now()
	e.Focus()
}

// unitAround returns the range that a number of clicks at p selects.
func (e *Editor) unitAround(p Position, clicks int) (from, to Position) {
	b := e.doc.find(p.Block)
	if b == nil || clicks < 2 {
		return p, p
	}

	around := wordAround
	if clicks == 3 {
		around = paragraphAround
	}

	start, end := around(b.runes, p.Offset)
	return b.at(start), b.at(end)
}

// Cursor implements desktop.Cursorable.
func (p *page) Cursor() desktop.Cursor { return desktop.TextCursor }

// Dragged implements fyne.Draggable. A mouse selects, and a finger scrolls.
func (p *page) Dragged(event *fyne.DragEvent) {
	e := p.editor
	if !e.press.isMouse {
		e.scroll.Dragged(event)
		return
	}

	render.NoteInput()
	e.press.pointer = event.AbsolutePosition.Subtract(e.press.origin)
	e.selectToPointer()
	if e.press.autoScroll == nil {
		e.startAutoScroll()
	}
}

// DragEnd implements fyne.Draggable.
func (p *page) DragEnd() {
	if !p.editor.press.isMouse {
		p.editor.scroll.DragEnd()
	}
	p.editor.endPress()
}

func (e *Editor) selectToPointer() {
	p := e.press
	start := e.doc.clamp(p.from)
	end := e.doc.clamp(p.to)
	y := min(max(p.pointer.Y, 0), e.Size().Height)
	target := e.placeAt(fyne.NewPos(p.pointer.X, y+e.scroll.Offset.Y))
	if !e.doc.canHold(start) || !e.doc.canHold(end) {
		return
	}

	from, to := e.unitAround(target.Position, p.clicks)
	e.actInPlace(func() {
		e.pointed = target
		if first, _ := e.doc.ordered(from, start); first != start {
			e.doc.selectRange(end, from)
		} else {
			e.doc.selectRange(start, to)
		}
	})
}

// startAutoScroll scrolls whenever the pointer is above or below the view, until the drag ends.
func (e *Editor) startAutoScroll() {
	const longestFrame = 50 * time.Millisecond
	previous := time.Now().Add(-longestFrame)
	e.press.autoScroll = fyne.NewAnimation(time.Second, func(float32) {
		elapsed := min(time.Since(previous), longestFrame)
		previous = time.Now()

		// The edges count as outside, because the pointer cannot leave a maximised window.
		edge := e.metrics.padding / 2
		y := e.press.pointer.Y
		if outside := min(y-edge, 0) + max(y+edge-e.Size().Height, 0); outside != 0 && e.press.isMouse {
			e.scrollTo(e.scroll.Offset.Y + outside*autoScrollRate*float32(elapsed.Seconds()))
			e.selectToPointer()
		}
	})

	e.press.autoScroll.RepeatCount = fyne.AnimationRepeatForever
	e.press.autoScroll.Start()
}

// TappedSecondary implements fyne.SecondaryTappable, and shows the menu.
func (e *Editor) TappedSecondary(event *fyne.PointEvent) {
	render.NoteInput()
	target := e.placeUnder(event.Position)
	if !e.isSelected(target.Position) {
		e.actInPlace(func() { e.moveToPlace(target, false) })
	}

	e.Focus()
	if c := e.canvas(); c != nil {
		widget.ShowContextMenu(c, event.AbsolutePosition, e.menuItems(target.Position)...)
	}
}

func (e *Editor) isSelected(p Position) bool {
	for _, s := range e.doc.spans(e.doc.selection()) {
		if s.block.id == p.Block && s.from <= p.Offset && p.Offset <= s.to {
			return true
		}
	}
	return false
}

// menuItems returns the entries that would have an effect.
func (e *Editor) menuItems(at Position) (items []widget.MenuItem) {
	isEditable := len(e.doc.editableSpans(e.doc.selection())) > 0
	if e.doc.hasSelection() && isEditable {
		items = append(items, widget.MenuItem{Icon: icons.Delete, Label: i18n.T("fyne.Cut"), Run: e.cutSelection})
	}
	if e.doc.hasSelection() {
		items = append(items, widget.MenuItem{Icon: icons.Copy, Label: i18n.T("fyne.Copy"), Run: e.copySelection})
	}
	if isEditable && canReadClipboard() {
		items = append(items, widget.MenuItem{Icon: icons.FileText, Label: i18n.T("fyne.Paste"), Run: e.paste})
	}
	if e.OnMenu != nil && at != (Position{}) {
		items = append(items, e.OnMenu(at)...)
	}

	return items
}

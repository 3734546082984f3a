// Package textedit is a text editor for a page that consists of several texts, such as the turns of a debate or the passages
// of a document. The cursor, the selection and the undo history span all of them. The editor knows nothing about what the texts
// mean or where they are stored.
//
// Everything runs on the main goroutine. Offsets count the runes of NFC text.
package textedit

import (
	"fyne.io/fyne/v2"
	fynewidget "fyne.io/fyne/v2/widget"

	"phonghop/client/internal/ui/kit/a11y"
	"phonghop/client/internal/ui/kit/layer"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/widget"
)

// Block is one text of the page, with the objects around it.
type Block struct {
	// ID is unique on the page, and never "".
	ID string
	// Text has its paragraphs separated by "\n".
	Text string
	// Placeholder is shown in grey while Text is empty.
	Placeholder string
	// IsHeading makes the text bold.
	IsHeading bool
	// IsReadOnly lets the text be selected and copied, but not changed. A block that is read-only and has neither text nor
	// placeholder shows only its objects, and the cursor skips it.
	IsReadOnly bool
	// MaxRunes limits the text; 0 means no limit. An edit that would exceed it is not made, and OnTooLong is called.
	MaxRunes int
	// HasBar draws a bar in the action colour beside the header and the text.
	HasBar bool
	// Header stands above the text, Footer below it, and Margin beside the header, in the column of Editor.MarginWidth. Each may be
	// nil. They get their own taps, and their height follows widget.HeightForWidthProvider.
	Header, Footer, Margin fyne.CanvasObject
	// Marks are sorted and do not overlap.
	Marks []Mark
}

// Mark highlights the runes from From up to To. Chip, if not nil, follows the last of them in the line.
type Mark struct {
	From, To int
	// IsWarning selects amber instead of blue.
	IsWarning bool
	Chip      fyne.CanvasObject
}

// Position is a place between two runes of a block. The zero value means nowhere.
type Position struct {
	Block  string
	Offset int
}

// Editor shows blocks in a column that scrolls. It fills the area that it is given, and draws only what is in view.
type Editor struct {
	fynewidget.BaseWidget

	// MarginWidth is the width of the column for Block.Margin, at 100 % text size.
	MarginWidth float32

	// OnChanged is called for each block whose text the user, Replace, Undo or Redo has changed.
	OnChanged func(block, text string)
	// OnCursorMoved is called after the cursor has moved, and after any OnChanged of the same edit.
	OnCursorMoved func(Position)
	// OnKey sees each key before the editor does, and reports whether it has handled it. modifiers is 0 for a plain key. Keys that
	// neither handles, such as the function keys and Ctrl+K, go to the window. Both Enter keys are fyne.KeyReturn. In a browser,
	// it sees neither the keys that type a character nor those of cut, copy and paste.
	OnKey func(key fyne.KeyName, modifiers fyne.KeyModifier) bool
	// OnBackspaceAtStart is called for Backspace at offset 0 without a selection. If it is nil or returns false, the cursor moves
	// to the end of the previous block.
	OnBackspaceAtStart func(block string) bool
	// OnEmptied is called after OnChanged with the blocks whose header and whole text were inside a selection that was deleted. Steps
	// that it passes to Record are undone together with the deletion.
	OnEmptied func(blocks []string)
	// OnTooLong is called when an edit is not made because of Block.MaxRunes.
	OnTooLong func(block string)
	// OnMenu is called for a secondary tap or a long press, after the cursor has moved there unless that is inside the selection. It
	// returns the entries that follow cut, copy and paste.
	OnMenu func(Position) []widget.MenuItem
	// OnFocusLost is called when the editor loses the keyboard focus. The cursor and the selection stay.
	OnFocusLost func()

	label  string
	doc    *document
	views  []*blockView // in the order of doc.blocks
	scroll *widget.Scroll
	page   *page
	popup  *popupFrame

	metrics       metrics
	pageHeight    float32
	isStale       bool   // the blocks have not been laid out since they were set
	revealsCursor bool   // at the next layout
	blockToReveal string // at the next layout

	pointed     place // where the user last put the cursor in a particular line
	column      column
	press       press
	actionDepth int
	isShiftDown bool
	hasFocus    bool
	wantsFocus  bool
	// isFocusQueued is set while an attempt to take the focus waits for the main goroutine or runs.
	isFocusQueued bool
}

// New returns an editor without blocks. label names it for screen readers.
func New(label string) *Editor {
	e := &Editor{label: label, doc: newDocument(), popup: newPopupFrame(), isStale: true}
	e.page = &page{editor: e}
	e.page.ExtendBaseWidget(e.page)
	e.scroll = widget.NewScroll(e.page)
	e.scroll.OnScrolled = func(fyne.Position) { e.page.draw() }

	e.doc.onChanged = func(block, text string) {
		e.update() // the callback may use the layout
		if e.OnChanged != nil {
			e.OnChanged(block, text)
		}
	}
	e.doc.onEmptied = func(blocks []string) {
		if e.OnEmptied != nil {
			e.OnEmptied(blocks)
		}
	}
	e.doc.onTooLong = func(block string) {
		if e.OnTooLong != nil {
			e.OnTooLong(block)
		}
	}

	e.ExtendBaseWidget(e)
	return e
}

// SetBlocks replaces the blocks, and calls no callback. It may be called from a callback, and after every keystroke: it lays out
// only the blocks whose text, marks or objects differ. If a text differs, the cursor, the selection and the undo history follow the
// words that they were at, and what is in view does not move. If the cursor's block is gone, the cursor goes to the nearest one.
func (e *Editor) SetBlocks(blocks []Block) {
	anchors := e.viewAnchors()
	views := make([]*blockView, len(blocks))
	for i, block := range blocks {
		views[i] = e.viewOf(block.ID)
		if views[i] == nil {
			views[i] = &blockView{}
		}
		views[i].set(block)
	}

	e.doc.setBlocks(blocks)
	for i, v := range views {
		v.buffer = e.doc.blocks[i]
	}

	e.views = views
	e.isStale = true
	e.updateAround(anchors)
}

// Text returns the text of a block, or "".
func (e *Editor) Text(block string) string {
	if b := e.doc.find(block); b != nil {
		return b.text
	}
	return ""
}

// Cursor returns the position of the cursor.
func (e *Editor) Cursor() Position { return e.doc.cursor }

// Selection returns the ends of the selection in page order. They are equal if nothing is selected.
func (e *Editor) Selection() (from, to Position) { return e.doc.selection() }

// SetCursor moves the cursor and scrolls it into view, also before the first layout. The offset is clamped.
func (e *Editor) SetCursor(p Position) { e.Select(p, p) }

// Select selects a range, and puts the cursor at to. Like SetCursor, it does nothing if the block of to is unknown.
func (e *Editor) Select(from, to Position) {
	if e.doc.find(to.Block) != nil || to == (Position{}) {
		e.act(func() { e.doc.selectRange(from, to) })
	}
}

// Reveal scrolls a block to the top of the view, without moving the cursor.
func (e *Editor) Reveal(block string) {
	e.blockToReveal = block
	e.revealsCursor = false
	e.update()
}

// Replace replaces a range as the user would, and puts the cursor after the new text.
func (e *Editor) Replace(from, to Position, text string) {
	from = e.doc.clamp(from)
	to = e.doc.clamp(to)
	if !e.doc.canHold(from) || !e.doc.canHold(to) {
		return
	}

	from, to = e.doc.ordered(from, to)
	e.act(func() { e.doc.replace(from, to, newCells([]rune(cleanText(text))), stepOther) })
}

// Record adds a step that the caller has already made to the undo history, such as adding or moving a block.
func (e *Editor) Record(undo, redo func()) { e.doc.record(undo, redo) }

// Group makes one step of the history out of all that f passes to Replace and Record.
func (e *Editor) Group(f func()) {
	e.actInPlace(func() { e.doc.group(f) })
}

// Undo takes back the last step. Typing is taken back word by word. Text that SetBlocks brought in stays.
func (e *Editor) Undo() { e.act(e.doc.undo) }

// Redo repeats the last step that Undo took back.
func (e *Editor) Redo() { e.act(e.doc.redo) }

// SetPopup shows an object below the cursor, or above it if there is no room, inside the editor and without taking the focus. A tap
// on it leaves the focus and the cursor where they are. nil removes it.
func (e *Editor) SetPopup(o fyne.CanvasObject) {
	e.popup.content = o
	e.placePopup()
	e.popup.Refresh()
	render.Repaint(e)
}

// Focus gives the editor the keyboard focus, as soon as it is on a canvas.
func (e *Editor) Focus() {
	e.wantsFocus = true
	e.takeFocus()
}

// HasFocus reports whether the editor has the keyboard focus.
func (e *Editor) HasFocus() bool { return e.hasFocus }

// FocusGained implements fyne.Focusable. A cursor that is nowhere goes to the end of the last editable block.
func (e *Editor) FocusGained() {
	e.hasFocus = true
	e.wantsFocus = false
	if e.doc.cursor == (Position{}) {
		e.actInPlace(func() { e.doc.moveTo(e.doc.editableEnd(), false) })
	}

	e.page.draw()
	e.OpenKeyboard()
}

// FocusLost implements fyne.Focusable.
func (e *Editor) FocusLost() {
	e.CloseKeyboard()
	e.hasFocus = false
	e.isShiftDown = false
	e.endPress()
	e.page.draw()
	render.CallIfSet(e.OnFocusLost)
}

// Label returns the name that New was given.
func (e *Editor) Label() string { return e.label }

// Describe implements a11y.Describer. The role lets a screen reader reach the texts and the objects that are in view.
func (e *Editor) Describe() a11y.Description {
	return a11y.Description{Role: a11y.RoleKeyboardArea, Name: e.label}
}

// CreateRenderer implements fyne.Widget.
func (e *Editor) CreateRenderer() fyne.WidgetRenderer {
	layout := func(size fyne.Size) {
		// A cursor that is in view stays there, as when the on-screen keyboard opens.
		at, height, ok := e.caretBounds()
		top := e.scroll.Offset.Y
		before := e.scroll.Size()
		if ok && size != before && at.Y+height > top && at.Y < top+before.Height {
			e.revealsCursor = true
		}

		e.update()
		e.queueFocus()
	}

	minSize := func() fyne.Size {
		e.queueFocus() // the only call that an editor gets when it returns to a canvas with its old size
		return e.scroll.MinSize()
	}

	refresh := func() { e.page.shown = nil }
	return render.NewRenderer(e, layout, minSize, refresh, e.scroll, e.popup)
}

// act runs an edit or a movement, and scrolls the cursor into view.
func (e *Editor) act(f func()) {
	e.actInPlace(func() {
		e.press.clicks = 0
		e.blockToReveal = ""
		f()
		e.revealsCursor = true
	})
}

// actInPlace runs an edit or a movement, and shows its result. Of nested calls, only the outermost calls OnCursorMoved.
func (e *Editor) actInPlace(f func()) {
	before := e.doc.cursor
	anchor := e.doc.anchor
	e.actionDepth++
	f()
	e.actionDepth--

	if e.pointed.Position != e.doc.cursor {
		e.pointed = place{}
	}
	if e.column.cursor != e.doc.cursor {
		e.column = column{}
	}

	e.update()
	hasMoved := e.doc.cursor != before || e.doc.anchor != anchor
	if hasMoved && e.actionDepth == 0 && e.OnCursorMoved != nil {
		e.OnCursorMoved(e.doc.cursor)
	}
}

// canvas returns the canvas that shows the editor, or nil. Fyne knows it only after the first frame.
func (e *Editor) canvas() fyne.Canvas {
	driver := fyne.CurrentApp().Driver()
	if c := driver.CanvasForObject(e); c != nil {
		return c
	}

	for _, w := range driver.AllWindows() {
		if _, shown := layer.Locate(w.Canvas(), e); shown {
			return w.Canvas()
		}
	}

	return nil
}

func (e *Editor) takeFocus() {
	c := e.canvas()
	if !e.wantsFocus || c == nil || e.Size().IsZero() {
		return
	}

	c.Focus(e) // also opens the on-screen keyboard again
	if c.Focused() == fyne.Focusable(e) {
		e.wantsFocus = false
		e.OpenKeyboard()
	}
}

// queueFocus completes Focus after the current layout, when the editor is part of the canvas.
func (e *Editor) queueFocus() {
	if !e.wantsFocus || e.isFocusQueued {
		return
	}

	e.isFocusQueued = true
	mainthread.Do(func() {
		e.takeFocus()
		e.isFocusQueued = false
	})
}

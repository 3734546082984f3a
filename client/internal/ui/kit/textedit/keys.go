package textedit

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/driver/mobile"

	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/widget"
)

var (
	_ fyne.Shortcutable   = (*Editor)(nil)
	_ fyne.Tabbable       = (*Editor)(nil)
	_ desktop.Keyable     = (*Editor)(nil)
	_ mobile.Keyboardable = (*Editor)(nil)
)

// TypedRune implements fyne.Focusable.
func (e *Editor) TypedRune(r rune) {
	render.NoteInput()
	e.act(func() { e.doc.typeRune(r) })
}

// TypedKey implements fyne.Focusable.
func (e *Editor) TypedKey(event *fyne.KeyEvent) {
	isShiftDown := e.isShiftDown
	if d, ok := fyne.CurrentApp().Driver().(desktop.Driver); ok { // it also knows of a Shift that was pressed before the focus came
		isShiftDown = d.CurrentKeyModifiers()&fyne.KeyModifierShift != 0
	}

	if isShiftDown {
		e.pressKey(event.Name, fyne.KeyModifierShift)
		return
	}

	e.pressKey(event.Name, 0)
}

// TypedShortcut implements fyne.Shortcutable.
func (e *Editor) TypedShortcut(s fyne.Shortcut) {
	if keys, ok := s.(fyne.KeyboardShortcut); ok {
		e.pressKey(keys.Key(), keys.Mod())
		return
	}
	widget.ForwardShortcut(e, s)
}

// KeyDown implements desktop.Keyable. Fyne passes no modifiers to TypedKey.
func (e *Editor) KeyDown(event *fyne.KeyEvent) { e.isShiftDown = e.isShiftDown || isShift(event.Name) }

// KeyUp implements desktop.Keyable.
func (e *Editor) KeyUp(event *fyne.KeyEvent) { e.isShiftDown = e.isShiftDown && !isShift(event.Name) }

func isShift(key fyne.KeyName) bool {
	return key == desktop.KeyShiftLeft || key == desktop.KeyShiftRight
}

// AcceptsTab implements fyne.Tabbable, so that OnKey sees Tab before it moves the focus.
func (e *Editor) AcceptsTab() bool { return true }

// Keyboard implements mobile.Keyboardable.
func (e *Editor) Keyboard() mobile.KeyboardType { return mobile.DefaultKeyboard }

// Holds reports whether x is the editor. widget.ForwardKey uses it to find the canvas.
func (e *Editor) Holds(x any) bool { return e == x }

// pressKey offers a key to OnKey, to the editor, and to the window.
func (e *Editor) pressKey(key fyne.KeyName, modifiers fyne.KeyModifier) {
	render.NoteInput()
	if key == fyne.KeyEnter {
		key = fyne.KeyReturn
	}
	if e.OnKey != nil && e.OnKey(key, modifiers) {
		return
	}

	hasShift := modifiers&fyne.KeyModifierShift != 0
	others := modifiers &^ fyne.KeyModifierShift
	hasControl := others == fyne.KeyModifierControl || others == fyne.KeyModifierShortcutDefault
	if action := e.actionFor(key, hasControl, hasShift); action != nil && (others == 0 || hasControl) {
		action()
		return
	}

	if others != 0 {
		widget.ForwardShortcut(e, &desktop.CustomShortcut{KeyName: key, Modifier: modifiers})
	} else if key == fyne.KeyEscape || key == mobile.KeyBack || input.IsFunctionKey(key) {
		widget.ForwardKey(e, &fyne.KeyEvent{Name: key})
	}
}

// actionFor returns what a key does, or nil.
func (e *Editor) actionFor(key fyne.KeyName, hasControl, hasShift bool) func() {
	direction := 1
	switch key {
	case fyne.KeyLeft, fyne.KeyUp, fyne.KeyHome, fyne.KeyPageUp, fyne.KeyBackspace:
		direction = -1
	}

	switch key {
	case fyne.KeyLeft, fyne.KeyRight:
		return e.atCursor(func() { e.moveSideways(direction, hasControl, hasShift) })
	case fyne.KeyUp, fyne.KeyDown:
		if hasControl {
			return e.atCursor(func() { e.moveByParagraph(direction, hasShift) })
		}
		return e.atCursor(func() { e.moveVertically(direction, false, hasShift) })
	case fyne.KeyPageUp, fyne.KeyPageDown:
		return e.atCursor(func() { e.moveVertically(direction, true, hasShift) })
	case fyne.KeyHome, fyne.KeyEnd:
		return e.atCursor(func() { e.moveToEdge(direction, hasControl, hasShift) })
	case fyne.KeyBackspace, fyne.KeyDelete:
		return e.atCursor(func() { e.erase(direction, hasControl) })
	}

	switch {
	case hasControl && hasShift:
		return map[fyne.KeyName]func(){fyne.KeyZ: e.Redo, fyne.KeyV: e.paste}[key]
	case hasControl:
		return map[fyne.KeyName]func(){
			fyne.KeyA: e.selectAll,
			fyne.KeyC: e.copySelection,
			fyne.KeyX: e.cutSelection,
			fyne.KeyV: e.paste,
			fyne.KeyZ: e.Undo,
			fyne.KeyY: e.Redo,
		}[key]
	case key == fyne.KeyReturn:
		return func() { e.TypedRune('\n') }
	case key == fyne.KeyTab:
		return func() { e.leave(hasShift) }
	}

	return nil
}

// atCursor returns an action that needs a cursor.
func (e *Editor) atCursor(f func()) func() {
	return func() {
		if e.doc.canHold(e.doc.cursor) {
			e.act(f)
		}
	}
}

func (e *Editor) leave(isBackward bool) {
	c := e.canvas()
	if c != nil && isBackward {
		c.FocusPrevious()
	} else if c != nil {
		c.FocusNext()
	}
}

func (e *Editor) erase(direction int, byWord bool) {
	cursor := e.doc.cursor
	if e.doc.erase(direction, byWord) || direction > 0 {
		return
	}

	isHandled := e.OnBackspaceAtStart != nil && e.OnBackspaceAtStart(cursor.Block)
	if !isHandled && e.doc.cursor == cursor {
		e.doc.moveTo(e.doc.beside(cursor, -1, false), false)
	}
}

func (e *Editor) moveSideways(direction int, byWord, extends bool) {
	from, to := e.doc.selection()
	switch {
	case from == to || extends || byWord:
		e.doc.moveTo(e.doc.beside(e.doc.cursor, direction, byWord), extends)
	case direction < 0:
		e.doc.moveTo(from, false)
	default:
		e.doc.moveTo(to, false)
	}
}

// moveByParagraph moves to the previous or next start of a paragraph.
func (e *Editor) moveByParagraph(direction int, extends bool) {
	at := e.doc.cursor
	if direction < 0 {
		at = e.doc.beside(at, -1, false)
	}

	from, to := paragraphAround(e.doc.find(at.Block).runes, at.Offset)
	at.Offset = from
	if direction > 0 {
		at = e.doc.beside(Position{at.Block, to}, 1, false)
	}

	e.doc.moveTo(at, extends)
}

func (e *Editor) moveToEdge(direction int, ofPage, extends bool) {
	switch {
	case ofPage && direction < 0:
		e.doc.moveTo(e.doc.start(), extends)
	case ofPage:
		e.doc.moveTo(e.doc.end(), extends)
	case e.isLaidOut():
		at := e.caret()
		l := e.viewOf(at.Block).wrapped.lines[at.line]
		at.Offset = l.to
		if direction < 0 {
			at.Offset = l.from
		}
		e.moveToPlace(at, extends)
	}
}

// moveVertically moves by a line or by the height of the view. A series of such moves keeps the x at which it began.
func (e *Editor) moveVertically(direction int, byPage, extends bool) {
	at, height, ok := e.caretBounds()
	if !ok {
		return
	}

	if e.column.cursor == e.doc.cursor {
		at.X = e.column.x
	}

	target := e.placeInNextLine(direction, at.X)
	if byPage {
		distance := float32(direction) * max(e.Size().Height-2*height, height)
		if far := e.placeAt(at.AddXY(0, height/2+distance)); far.Position != e.doc.cursor {
			target = far
		}
		e.scrollTo(e.scroll.Offset.Y + distance)
	}

	e.moveToPlace(target, extends)
	e.column = column{e.doc.cursor, at.X}
}

// column is the x that the cursor keeps through shorter lines. It is valid while the cursor is where the last such move left it.
type column struct {
	cursor Position
	x      float32
}

// placeInNextLine returns the place at x in the line above or below the cursor, or the edge of the page if there is none.
func (e *Editor) placeInNextLine(direction int, x float32) place {
	caret := e.caret()
	v := e.viewOf(caret.Block)
	if n := caret.line + direction; n >= 0 && n < len(v.wrapped.lines) {
		return e.placeInLine(v, n, x)
	}

	next := e.doc.neighbour(v.buffer.index, direction)
	switch {
	case next == nil && direction < 0:
		return place{e.doc.start(), anyLine}
	case next == nil:
		return place{e.doc.end(), anyLine}
	case direction < 0:
		v = e.views[next.index]
		return e.placeInLine(v, len(v.wrapped.lines)-1, x)
	}

	return e.placeInLine(e.views[next.index], 0, x)
}

func (e *Editor) moveToPlace(to place, extends bool) {
	e.doc.moveTo(to.Position, extends)
	e.pointed = to
}

// selectAll leaves the view where it is.
func (e *Editor) selectAll() {
	e.actInPlace(func() { e.doc.selectRange(e.doc.start(), e.doc.end()) })
}

func (e *Editor) copySelection() {
	if e.doc.hasSelection() {
		input.CopyText(clipboardForm(e.doc.selectedText()))
		e.OpenKeyboard() // a browser may have copied from another element
	}
}

func (e *Editor) cutSelection() {
	e.copySelection()
	e.insert("")
}

func (e *Editor) paste() {
	readClipboard(e.pasteText)
}

// pasteText keeps the selection if the clipboard has no text, as when it holds a picture.
func (e *Editor) pasteText(text string) {
	if cleanText(text) != "" {
		e.insert(text)
	}
}

func (e *Editor) insert(text string) {
	e.act(func() { e.doc.insert(text) })
}

package textedit

import (
	"fmt"
	"strings"
	"syscall/js"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/layer"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/render"
)

// In a browser, Fyne loses composed characters and opens no on-screen keyboard. An invisible HTML text area therefore has the
// browser's focus. It stands at the caret, where an input method shows its candidates, and holds document.inputContext.

const (
	// textAreaID is the ID of the text area in the start page.
	textAreaID = "keyboard-editor"
	// watchIntervalMs is how often the text area follows its editor, which may move or leave the screen.
	watchIntervalMs = 250
)

// textArea is the HTML element, together with the editor that it feeds.
type textArea struct {
	element     js.Value
	editor      *Editor // nil while it is closed
	value       string  // of the element, after the latest event
	pending     int     // events that the editor has not yet received
	isComposing bool
	// awaitsTouchEnd is set until the touch that asked for the keyboard has ended.
	awaitsTouchEnd bool
	watch          js.Func
	timer          js.Value
}

// sharedTextArea is nil until an editor has had the focus, and if the page has no such element.
var sharedTextArea *textArea

func findTextArea() *textArea {
	page := js.Global().Get("document")
	t := &textArea{element: page.Call("getElementById", textAreaID)}
	if !t.element.Truthy() {
		return nil
	}

	t.listen("keydown", t.onKeyDown)
	t.listen("keyup", func(js.Value) {})
	t.listen("keypress", func(js.Value) {})
	t.listen("input", func(js.Value) { t.onInput() })
	t.listen("compositionstart", func(js.Value) { t.isComposing = true })
	t.listen("compositionend", func(js.Value) {
		t.isComposing = false
		t.onInput()
	})

	t.listen("copy", func(event js.Value) { t.copyTo(event) })
	t.listen("cut", func(event js.Value) {
		t.copyTo(event)
		t.send(func(e *Editor) { e.insert("") })
	})
	t.listen("paste", func(event js.Value) {
		event.Call("preventDefault")
		text := event.Get("clipboardData").Call("getData", "text/plain").String()
		t.send(func(e *Editor) { e.pasteText(text) })
	})

	t.watch = js.FuncOf(func(js.Value, []js.Value) any {
		mainthread.Do(t.follow)
		return nil
	})
	page.Call("addEventListener", "touchend", js.FuncOf(func(js.Value, []js.Value) any {
		t.onTouchEnd()
		return nil
	}), map[string]any{"capture": true, "passive": true})

	return t
}

// listen hides an event from Fyne, which would cancel it.
func (t *textArea) listen(name string, handle func(event js.Value)) {
	t.element.Call("addEventListener", name, js.FuncOf(func(_ js.Value, args []js.Value) any {
		args[0].Call("stopPropagation")
		if t.editor != nil {
			handle(args[0])
		}
		return nil
	}))
}

// send passes an event to the editor on the main goroutine, also if a layer has covered the editor in the meantime.
func (t *textArea) send(deliver func(*Editor)) {
	e := t.editor
	t.pending++
	mainthread.Do(func() {
		render.NoteInput()
		deliver(e)
		t.pending--
		e.syncKeyboard()
	})
}

func (t *textArea) onInput() {
	before := t.value
	after := t.element.Get("value").String()
	t.value = after
	t.send(func(e *Editor) { e.typeDifference(before, after) })
}

func (t *textArea) copyTo(event js.Value) {
	event.Call("preventDefault")
	if t.editor.doc.hasSelection() {
		event.Get("clipboardData").Call("setData", "text/plain", t.editor.doc.selectedText())
	}
}

var keysByBrowserName = map[string]fyne.KeyName{
	"ArrowLeft":  fyne.KeyLeft,
	"ArrowRight": fyne.KeyRight,
	"ArrowUp":    fyne.KeyUp,
	"ArrowDown":  fyne.KeyDown,
	"Home":       fyne.KeyHome,
	"End":        fyne.KeyEnd,
	"PageUp":     fyne.KeyPageUp,
	"PageDown":   fyne.KeyPageDown,
	"Backspace":  fyne.KeyBackspace,
	"Delete":     fyne.KeyDelete,
	"Enter":      fyne.KeyReturn,
	"Escape":     fyne.KeyEscape,
	"Tab":        fyne.KeyTab,
}

var modifiersByBrowserName = map[string]fyne.KeyModifier{
	"shiftKey": fyne.KeyModifierShift,
	"ctrlKey":  fyne.KeyModifierControl,
	"metaKey":  fyne.KeyModifierControl, // Command on Apple's devices
	"altKey":   fyne.KeyModifierAlt,
}

func (t *textArea) onKeyDown(event js.Value) {
	const inputMethodKeyCode = 229
	if event.Get("isComposing").Truthy() || event.Get("keyCode").Equal(js.ValueOf(inputMethodKeyCode)) {
		return
	}

	var modifiers fyne.KeyModifier
	for name, modifier := range modifiersByBrowserName {
		if event.Get(name).Truthy() {
			modifiers |= modifier
		}
	}

	if key := commandKey(event.Get("key").String(), modifiers); key != "" {
		event.Call("preventDefault")
		t.send(func(e *Editor) { e.pressKey(key, modifiers) })
	}
}

// commandKey returns the Fyne name of a key, or "" if the browser must turn it into an input or clipboard event.
func commandKey(name string, modifiers fyne.KeyModifier) fyne.KeyName {
	key := fyne.KeyName(strings.ToUpper(name))
	others := modifiers &^ fyne.KeyModifierShift
	switch {
	case name == "Delete" && modifiers == fyne.KeyModifierShift: // cut
		return ""
	case keysByBrowserName[name] != "":
		return keysByBrowserName[name]
	case input.IsFunctionKey(fyne.KeyName(name)):
		return key
	case len(name) != 1 || (others != fyne.KeyModifierControl && others != fyne.KeyModifierAlt): // AltGr is both
		return ""
	case others == fyne.KeyModifierControl && (key == fyne.KeyC || key == fyne.KeyX || key == fyne.KeyV):
		return ""
	case name == " ":
		return fyne.KeySpace
	}

	return key
}

// onTouchEnd focuses the element again, because an iPad opens its keyboard only if that happens during a touch event.
func (t *textArea) onTouchEnd() {
	if t.editor != nil && t.awaitsTouchEnd {
		t.element.Call("blur")
		t.focus()
	}
	t.awaitsTouchEnd = false
}

func (t *textArea) focus() { t.element.Call("focus", map[string]any{"preventScroll": true}) }

// follow keeps the element at the caret, and takes the focus from an editor that has left the screen.
func (t *textArea) follow() {
	e := t.editor
	if e == nil {
		return
	}

	c := e.canvas()
	if c == nil {
		e.CloseKeyboard()
		return
	}

	origin, shown := layer.Locate(c, e)
	if !shown {
		if c.Focused() == fyne.Focusable(e) {
			c.Unfocus()
		}
		e.CloseKeyboard()
		return
	}

	at, height, _ := e.caretBounds()
	y := max(min(at.Y-e.scroll.Offset.Y, e.Size().Height-height), 0)
	t.element.Get("style").Set("cssText", fmt.Sprintf("left:%.0fpx;top:%.0fpx;height:%.0fpx", origin.X+at.X, origin.Y+y, max(height, 1)))
}

// OpenKeyboard gives the browser's focus to the text area, if the editor has the focus in the top layer.
func (e *Editor) OpenKeyboard() {
	if sharedTextArea == nil {
		sharedTextArea = findTextArea()
	}

	t := sharedTextArea
	c := e.canvas()
	if t == nil || c == nil || !e.hasFocus || c.Focused() != fyne.Focusable(e) {
		return
	}

	if t.editor != e {
		t.close()
		t.editor = e
		t.timer = js.Global().Call("setInterval", t.watch, watchIntervalMs)
		t.element.Call("setAttribute", "aria-label", e.label)
		t.element.Set("className", "open")
	}

	t.awaitsTouchEnd = true
	t.focus()
	e.syncKeyboard()
	t.follow()
}

// CloseKeyboard takes the text area away from the editor.
func (e *Editor) CloseKeyboard() {
	if t := sharedTextArea; t != nil && t.editor == e {
		t.close()
		t.element.Call("blur")
	}
}

func (t *textArea) close() {
	js.Global().Call("clearInterval", t.timer)
	t.editor = nil
	t.element.Call("removeAttribute", "class")
	t.setValue("") // the text must not stay in the page
}

// setValue also ends a composition.
func (t *textArea) setValue(value string) {
	t.value = value
	t.isComposing = false
	t.element.Set("value", value)
}

// syncKeyboard copies the text before the cursor to the text area. It leaves a composition alone, unless the cursor has left the
// word or the editor has refused a part of it.
func (e *Editor) syncKeyboard() {
	t := sharedTextArea
	if t == nil || t.editor != e || t.pending > 0 {
		return
	}

	context := e.doc.inputContext()
	if t.isComposing && endInSameWord(t.value, context) {
		return
	}
	if t.value != context {
		t.setValue(context)
	}

	end := t.element.Get("textLength")
	if !t.element.Get("selectionStart").Equal(end) {
		t.element.Call("setSelectionRange", end, end)
	}
}

// canReadClipboard reports whether the menu can offer to paste. Ctrl+V always works.
func canReadClipboard() bool {
	clipboard := js.Global().Get("navigator").Get("clipboard")
	return js.Global().Get("isSecureContext").Truthy() && clipboard.Truthy() && clipboard.Get("readText").Truthy()
}

// readClipboard calls use on the main goroutine, with "" if the user does not permit reading.
func readClipboard(use func(string)) {
	if !canReadClipboard() {
		return
	}

	var done js.Func
	done = js.FuncOf(func(_ js.Value, args []js.Value) any {
		done.Release()
		text := ""
		if args[0].Type() == js.TypeString {
			text = args[0].String()
		}

		mainthread.Do(func() { use(text) })
		return nil
	})
	js.Global().Get("navigator").Get("clipboard").Call("readText").Call("then", done, done)
}

func clipboardForm(text string) string { return text }

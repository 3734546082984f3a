package input

import (
	"fmt"
	"image/color"
	"strings"
	"syscall/js"
	"unicode/utf16"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"
	fynetheme "fyne.io/fyne/v2/theme"
	"golang.org/x/text/unicode/norm"

	"phonghop/client/internal/ui/kit/layer"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/render"
)

// In a browser, Fyne's entry loses composed characters and does not open a tablet's on-screen keyboard. An HTML input
// element is therefore placed over the focused entry. The user types into the HTML element, with the browser's caret,
// input methods and menu, and the text is copied to the entry.

// inputElementID is the ID of the HTML input. It must differ from the ID of the input element that Fyne uses. Fyne
// focuses its element even when a button gets the focus, so with a shared element a button would open the on-screen
// keyboard.
const inputElementID = "keyboard"

// textAreaElementID is the ID of the HTML element for multi-line entries.
const textAreaElementID = "keyboard-lines"

// inputSyncIntervalMs is how often the HTML input is repositioned over its entry, which may move.
const inputSyncIntervalMs = 80

// htmlInput is an HTML input element together with the Fyne entry that the element currently covers.
type htmlInput struct {
	element            js.Value
	entry              *textEntry
	timer              js.Value
	imeComposing       bool
	pendingChangeCount int // changes not yet applied to the entry
	appliedStyle       string
	isRestoringFocus   bool // blur and focus are being called within one touch
	keyboardRequested  bool // the keyboard was already requested within a touch for this entry
}

// htmlInputs holds one input per element ID, created on first use.
var htmlInputs = map[string]*htmlInput{}

// htmlInputFor returns the HTML input for an entry, or nil if the page has none.
func htmlInputFor(entry *textEntry) *htmlInput {
	id := inputElementID
	if entry.MultiLine {
		id = textAreaElementID
	}
	if k := htmlInputs[id]; k != nil {
		return k
	}

	input := js.Global().Get("document").Call("getElementById", id)
	if !input.Truthy() {
		return nil
	}

	k := &htmlInput{element: input}
	k.addListener("input", func(js.Value) { k.onInput() })
	k.addListener("compositionstart", func(js.Value) { k.imeComposing = true })
	k.addListener("compositionend", func(js.Value) {
		k.imeComposing = false
		k.onInput()
	})
	k.addListener("keydown", k.onKeyDown)
	k.addListener("blur", func(js.Value) { k.onBlur() })

	for _, name := range []string{
		"keyup", "keypress", "mousedown", "mouseup", "mousemove", "click", "wheel", "contextmenu", "paste", "copy",
		"cut",
	} {
		k.addListener(name, func(e js.Value) { e.Call("stopPropagation") }) // Fyne would otherwise consume them
	}

	js.Global().Get("document").Call("addEventListener", "touchend", js.FuncOf(func(_ js.Value, args []js.Value) any {
		k.onTouchEnd(args[0])
		return nil
	}), map[string]any{"capture": true, "passive": true})
	htmlInputs[id] = k

	return k
}

// onTouchEnd focuses the HTML input again when the touch that focused the entry ends. An iPad opens its keyboard only
// if focus is called during a touch event. Fyne handles the touch one frame later, which is too late.
func (k *htmlInput) onTouchEnd(touch js.Value) {
	if k.entry == nil || k.keyboardRequested || touch.Get("target").Equal(k.element) {
		return
	}

	fingers := touch.Get("changedTouches")
	if fingers.Length() != 1 || !k.containsTouch(fingers.Index(0)) {
		return
	}

	k.keyboardRequested = true
	k.isRestoringFocus = true
	k.element.Call("blur")
	k.element.Call("focus", map[string]any{"preventScroll": true})
	k.isRestoringFocus = false
}

// containsTouch reports whether a touch is over the input.
func (k *htmlInput) containsTouch(touch js.Value) bool {
	at := k.element.Call("getBoundingClientRect")
	x := touch.Get("clientX").Float()
	y := touch.Get("clientY").Float()
	return x >= at.Get("left").Float() && x <= at.Get("right").Float() && y >= at.Get("top").Float() && y <= at.Get("bottom").Float()
}

func (k *htmlInput) addListener(name string, f func(event js.Value)) {
	k.element.Call("addEventListener", name, js.FuncOf(func(_ js.Value, args []js.Value) any {
		f(args[0])
		return nil
	}))
}

// OpenKeyboard places the HTML input over an entry that has the focus in the top layer, unless it is there already. It
// runs on the main goroutine.
func (l *textEntry) OpenKeyboard() {
	k := htmlInputFor(l)
	isInTopLayer := browserCanvas().Focused() == fyne.Focusable(l) // each layer has a focus of its own
	if k == nil || l.Disabled() || !l.hasFocus || !isInTopLayer {
		return
	}
	if k.entry == l && k.hasBrowserFocus() {
		return // already open
	}

	k.stop()
	k.entry = l
	k.imeComposing = false
	k.keyboardRequested = false

	if !l.MultiLine {
		kind := "text"
		if l.Password {
			kind = "password"
		}
		k.element.Set("type", kind)
	}

	k.element.Set("value", l.Text)
	k.element.Call("setAttribute", "aria-label", l.Describe().Name)
	at, _ := layer.Locate(browserCanvas(), l)
	k.positionOverEntry(at)
	k.element.Call("focus", map[string]any{"preventScroll": true})
	end := len(utf16.Encode([]rune(l.Text))) // in UTF-16 code units
	k.element.Call("setSelectionRange", end, end)
	tick := js.FuncOf(func(js.Value, []js.Value) any {
		mainthread.Do(func() { k.syncWithEntry(l) })
		return nil
	})
	k.timer = js.Global().Call("setInterval", tick, inputSyncIntervalMs)
	l.releaseHTMLInput = tick.Release
}

// CloseKeyboard removes the HTML input from an entry that lost focus. It runs on the main goroutine.
func (l *textEntry) CloseKeyboard() {
	for _, k := range htmlInputs {
		if k.entry == l {
			k.stop()
			k.element.Call("blur")
		}
	}
}

func (k *htmlInput) stop() {
	if k.entry == nil {
		return
	}

	js.Global().Call("clearInterval", k.timer)
	render.CallIfSet(k.entry.releaseHTMLInput)
	k.entry.releaseHTMLInput = nil
	k.entry = nil
	k.appliedStyle = ""
	k.element.Call("removeAttribute", "class")
	k.element.Set("value", "") // a password or a private note must not stay in the page
}

// onInput copies the input's value to the entry.
func (k *htmlInput) onInput() {
	l := k.entry
	text := k.element.Get("value").String()
	if l == nil {
		return
	}

	k.pendingChangeCount++
	mainthread.Do(func() {
		k.pendingChangeCount--
		l.SetText(normalizeInput(text)) // also if a layer has covered the entry in the meantime
	})
}

// normalizeInput converts text to NFC and removes the emoji that our font lacks.
func normalizeInput(text string) string {
	return norm.NFC.String(strings.Map(func(r rune) rune {
		if IsMissingEmoji(r) {
			return -1
		}
		return r
	}, text))
}

// onKeyDown forwards Enter and Escape to the entry and leaves other keys to the HTML input.
func (k *htmlInput) onKeyDown(e js.Value) {
	key := e.Get("key").String()
	if key == "Tab" && !k.imeComposing {
		return // mirror.js moves the focus
	}

	e.Call("stopPropagation")
	if k.imeComposing || e.Get("isComposing").Truthy() || k.entry == nil {
		return
	}

	l := k.entry
	if (key == "k" || key == "K") && hasShortcutModifier(e) {
		e.Call("preventDefault") // the browser would open its own search
		mainthread.Do(func() {
			l.TypedShortcut(&desktop.CustomShortcut{KeyName: fyne.KeyK, Modifier: fyne.KeyModifierShortcutDefault})
		})
		return
	}

	name := map[string]fyne.KeyName{"Enter": fyne.KeyReturn, "Escape": fyne.KeyEscape}[key]
	if name == "" {
		return
	}
	if l.MultiLine && name == fyne.KeyReturn && !e.Get("shiftKey").Bool() {
		return // Enter starts a new line
	}

	e.Call("preventDefault")
	if l.MultiLine && name == fyne.KeyReturn {
		mainthread.Do(func() { l.OnSubmitted(l.Text) })
		return
	}

	mainthread.Do(func() { l.TypedKey(&fyne.KeyEvent{Name: name}) })
}

// hasShortcutModifier reports whether Ctrl or Command, but not Alt, is held down in a keyboard event.
func hasShortcutModifier(e js.Value) bool {
	return (e.Get("ctrlKey").Truthy() || e.Get("metaKey").Truthy()) && !e.Get("altKey").Truthy()
}

// caretOffsetOf returns the number of runes before the cursor.
func caretOffsetOf(entry *textEntry) int {
	for _, k := range htmlInputs {
		if k.entry == entry {
			k.saveCaret()
		}
	}
	return entry.caretOffset
}

func (k *htmlInput) saveCaret() {
	written := utf16.Encode([]rune(k.element.Get("value").String()))
	k.entry.caretOffset = len(utf16.Decode(written[:min(k.element.Get("selectionStart").Int(), len(written))]))
}

// insertTextIntoEntry inserts text after the given number of runes.
func insertTextIntoEntry(entry *textEntry, runeOffset int, text string) {
	all := []rune(entry.Text)
	entry.caretOffset = runeOffset + len([]rune(text))
	entry.SetText(string(all[:runeOffset]) + text + string(all[runeOffset:]))
}

// onBlur removes the focus from the entry when the user closes the on-screen keyboard. The entry keeps the focus if the
// HTML input lost it only because another window came to the front.
func (k *htmlInput) onBlur() {
	l := k.entry
	if l != nil {
		k.saveCaret()
	}
	if l == nil || k.isRestoringFocus || !js.Global().Get("document").Call("hasFocus").Bool() {
		return
	}

	mainthread.Do(func() {
		if k.entry == l && !k.hasBrowserFocus() { // a tap may have focused it again meanwhile
			k.detach(l)
		}
	})
}

func (k *htmlInput) hasBrowserFocus() bool {
	return js.Global().Get("document").Get("activeElement").Equal(k.element)
}

// browserCanvas returns the canvas of the only window.
func browserCanvas() fyne.Canvas { return fyne.CurrentApp().Driver().AllWindows()[0].Canvas() }

// syncWithEntry keeps the HTML input positioned over the entry. If the program has changed the entry's text,
// syncWithEntry copies the new text to the HTML input.
func (k *htmlInput) syncWithEntry(entry *textEntry) {
	if k.entry != entry {
		return
	}

	at, shown := layer.Locate(browserCanvas(), entry)
	if !shown { // its screen was rebuilt, or its overlay was closed
		k.detach(entry)
		return
	}

	if k.pendingChangeCount == 0 && !k.imeComposing && k.element.Get("value").String() != entry.Text {
		k.element.Set("value", entry.Text)
	}

	k.positionOverEntry(at)
}

// detach takes the focus and the HTML input away from an entry.
func (k *htmlInput) detach(entry *textEntry) {
	if c := browserCanvas(); c.Focused() == fyne.Focusable(entry) {
		c.Unfocus()
	}
	entry.CloseKeyboard()
}

// positionOverEntry positions the HTML input over the entry, inside its border and beside its button. It clips the
// part that is scrolled out of view, which would cover the page's header or footer.
func (k *htmlInput) positionOverEntry(at layer.Placement) {
	const border = 3
	l := k.entry
	size := l.Size()

	button := float32(0)
	if l.Password || l.ActionItem != nil {
		button = size.Height
	}

	above := float32(0)
	if l.MultiLine {
		above = fynetheme.SizeForWidget(fynetheme.SizeNameInnerPadding, l) - border
	}

	pan := "pan-x" // a vertical drag scrolls the form, unless the text itself can scroll
	if l.MultiLine && k.element.Get("scrollHeight").Int() > k.element.Get("clientHeight").Int() {
		pan = "pan-y"
	}

	text := fynetheme.SizeForWidget(fynetheme.SizeNameText, l)
	where := fmt.Sprintf(
		"left:%.1fpx;top:%.1fpx;width:%.1fpx;height:%.1fpx;padding:%.1fpx %.1fpx;font-size:%.1fpx;background:%s;color:%s;touch-action:%s",
		at.X+border,
		at.Y+border,
		max(size.Width-2*border-button, 1),
		max(size.Height-2*border, 1),
		max(above, 0),
		fynetheme.SizeForWidget(fynetheme.SizeNameInnerPadding, l),
		max(text, 16),
		cssColor(fynetheme.ColorForWidget(fynetheme.ColorNameInputBackground, l)),
		cssColor(fynetheme.ColorForWidget(fynetheme.ColorNameForeground, l)),
		pan,
	)

	where += fmt.Sprintf(";clip-path:inset(%.1fpx 0 %.1fpx)", max(at.Top-at.Y-border, 0), max(at.Y+size.Height-border-at.Bottom, 0))
	if where == k.appliedStyle {
		return
	}

	k.appliedStyle = where
	style := k.element.Get("style")
	for rule := range strings.SplitSeq(where, ";") {
		name, value, _ := strings.Cut(rule, ":")
		style.Call("setProperty", name, value)
	}

	k.element.Set("className", "open")
}

func cssColor(c color.Color) string {
	r, g, b, _ := c.RGBA()
	return fmt.Sprintf("rgb(%d,%d,%d)", r>>8, g>>8, b>>8)
}

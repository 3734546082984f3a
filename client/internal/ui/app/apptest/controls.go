package apptest

import (
	"slices"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/test"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest"
)

// FindAll returns the visible objects of type T in the open dialog or menu, or else in the window. It leaves out what a side panel
// covers, and includes what is scrolled out of view.
func FindAll[T fyne.CanvasObject](w *Window) (found []T) {
	var walk func(o fyne.CanvasObject)
	walk = func(o fyne.CanvasObject) {
		if _, isCovered := o.(*pane.Covered); isCovered || !o.Visible() {
			return
		}
		if match, ok := o.(T); ok {
			found = append(found, match)
		}

		switch o := o.(type) {
		case *fyne.Container:
			for _, child := range o.Objects {
				walk(child)
			}
		case fyne.Widget:
			for _, child := range test.WidgetRenderer(o).Objects() {
				walk(child)
			}
		}
	}

	if top := w.Canvas.Overlays().Top(); top != nil {
		walk(top)
	} else {
		walk(w.Canvas.Content())
	}

	return found
}

// Texts returns the texts among FindAll, with the labels of buttons and the names of icon buttons.
func (w *Window) Texts() (texts []string) {
	for _, o := range FindAll[fyne.CanvasObject](w) {
		text := ""
		switch o := o.(type) {
		case *widget.Text:
			text = o.Text()
		case *widget.Button:
			text = o.Label()
		case *widget.IconButton:
			text = o.Name()
		}

		repeatsLabel := len(texts) > 0 && texts[len(texts)-1] == text
		if text != "" && !repeatsLabel {
			texts = append(texts, text)
		}
	}

	return texts
}

// Shows reports whether one of Texts contains text.
func (w *Window) Shows(text string) bool {
	return slices.ContainsFunc(w.Texts(), func(shown string) bool { return strings.Contains(shown, text) })
}

// ExpectText fails the test unless the window shows each text.
func (w *Window) ExpectText(texts ...string) {
	w.T.Helper()
	for _, text := range texts {
		if !w.Shows(text) {
			w.T.Errorf("%q is not among %q", text, w.Texts())
		}
	}
}

// ExpectNoText fails the test if the window shows one of the texts.
func (w *Window) ExpectNoText(texts ...string) {
	w.T.Helper()
	for _, text := range texts {
		if w.Shows(text) {
			w.T.Errorf("%q is among %q", text, w.Texts())
		}
	}
}

// Button returns the first button with a label, or nil.
func (w *Window) Button(label string) *widget.Button {
	for _, b := range FindAll[*widget.Button](w) {
		if b.Label() == label {
			return b
		}
	}
	return nil
}

// Tap taps the button, card, table cell, option or icon button with exactly this label, in that order of preference.
func (w *Window) Tap(label string) {
	w.T.Helper()
	if !w.tap(label) {
		w.T.Fatalf("no control is labelled %q among %q", label, w.Texts())
	}
	w.Wait(ActionTime)
}

func (w *Window) tap(label string) bool {
	if b := w.Button(label); b != nil {
		test.Tap(b)
		return true
	}

	for _, card := range FindAll[*widget.Card](w) {
		if card.Data().Title == label {
			test.Tap(card)
			return true
		}
	}

	if uitest.TapText(w.Canvas, label) {
		return true
	}

	for _, b := range FindAll[*widget.IconButton](w) {
		if b.Name() == label {
			test.Tap(b)
			return true
		}
	}

	return false
}

// TapInMenu opens the first menu of rare actions, and taps an entry.
func (w *Window) TapInMenu(label string) {
	w.T.Helper()
	buttons := FindAll[*widget.IconButton](w)
	at := slices.IndexFunc(buttons, func(b *widget.IconButton) bool { return b.Icon() == icons.Ellipsis })
	if at < 0 {
		w.T.Fatalf("no menu among %q", w.Texts())
	}

	w.Act(func() { test.Tap(buttons[at]) })
	w.Tap(label)
}

// Choose opens the drop-down with a label and taps each option. It closes a menu that stays open.
func (w *Window) Choose(label string, options ...string) {
	w.T.Helper()
	all := FindAll[*input.DropDown](w)
	at := slices.IndexFunc(all, func(d *input.DropDown) bool { return d.Label() == label })
	if at < 0 {
		w.T.Fatalf("no drop-down %q among %q", label, w.Texts())
	}

	below := w.Canvas.Overlays().Top()
	w.Act(func() { test.Tap(all[at]) })
	for _, option := range options {
		w.Tap(option)
	}

	if w.Canvas.Overlays().Top() != below {
		w.Act(func() { w.Canvas.OnTypedKey()(&fyne.KeyEvent{Name: fyne.KeyEscape}) })
	}
}

// Field returns the text field with a label.
func (w *Window) Field(label string) *input.TextField {
	w.T.Helper()
	var labels []string
	for _, f := range FindAll[*input.TextField](w) {
		if f.Label() == label {
			return f
		}
		labels = append(labels, f.Label())
	}

	w.T.Fatalf("no field %q among %q", label, labels)
	return nil
}

// Fill replaces the text of the field with a label.
func (w *Window) Fill(label, text string) {
	w.T.Helper()
	field := w.Field(label)
	w.Act(func() { field.SetText(text) })
}

// Type sends the characters of text as Fyne does: to the focused widget, or else to the window.
func (w *Window) Type(text string) {
	for _, r := range text {
		if focused := w.Canvas.Focused(); focused != nil {
			focused.TypedRune(r)
		} else {
			w.Canvas.OnTypedRune()(r)
		}
	}
	w.Wait(ActionTime)
}

// PressKey is like Type for a key.
func (w *Window) PressKey(name fyne.KeyName) {
	event := &fyne.KeyEvent{Name: name}
	if focused := w.Canvas.Focused(); focused != nil {
		focused.TypedKey(event)
	} else {
		w.Canvas.OnTypedKey()(event)
	}
	w.Wait(ActionTime)
}

// PressShortcut sends a key combination to the window.
func (w *Window) PressShortcut(key fyne.KeyName, modifier fyne.KeyModifier) {
	w.Shortcut(&desktop.CustomShortcut{KeyName: key, Modifier: modifier})
}

// Shortcut sends a shortcut to the window, such as &fyne.ShortcutUndo{}.
func (w *Window) Shortcut(shortcut fyne.Shortcut) {
	if c, ok := w.Canvas.(fyne.Shortcutable); ok {
		c.TypedShortcut(shortcut)
	}
	w.Wait(ActionTime)
}

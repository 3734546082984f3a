package input

import (
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/ui/kit/widget"
)

// F1 must open the help whichever widget has focus.
func TestUnhandledKeysReachCanvas(t *testing.T) {
	test.NewTempApp(t)
	button := widget.NewButton("Lưu", widget.ButtonFilled, func() {})
	field := NewTextField("Tên", "")
	card := widget.NewCard(widget.CardData{Title: "Nội dung"}, func() {})
	w := test.NewWindow(widget.Column(0, button, field, card))
	defer w.Close()

	var typed []fyne.KeyName
	w.Canvas().SetOnTypedKey(func(e *fyne.KeyEvent) { typed = append(typed, e.Name) })
	for _, f := range []fyne.Focusable{button, field.Focusable(), card} {
		w.Canvas().Focus(f)
		f.TypedKey(&fyne.KeyEvent{Name: fyne.KeyF1})
	}

	if len(typed) != 3 {
		t.Errorf("the screen heard %v", typed)
	}

	typed = nil
	button.TypedKey(&fyne.KeyEvent{Name: fyne.KeyReturn})
	w.Canvas().Focus(field.Focusable())
	field.Focusable().TypedKey(&fyne.KeyEvent{Name: fyne.KeyLeft})
	if len(typed) != 0 {
		t.Errorf("the screen heard %v, which was not for it", typed)
	}

	heard := 0
	w.Canvas().AddShortcut(&fyne.ShortcutUndo{}, func(fyne.Shortcut) { heard++ })
	card.OnShortcut = func(s fyne.Shortcut) bool {
		_, own := s.(*desktop.CustomShortcut)
		return own
	}
	w.Canvas().Focus(card)
	card.TypedShortcut(&fyne.ShortcutUndo{})
	card.TypedShortcut(&desktop.CustomShortcut{KeyName: fyne.KeyUp, Modifier: fyne.KeyModifierAlt})
	if heard != 1 {
		t.Errorf("the screen heard %d shortcuts", heard)
	}
}

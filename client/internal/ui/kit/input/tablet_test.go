package input

import (
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/driver/mobile"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/ui/kit/widget"
)

// The back key works while a field has focus, and answers a confirmation with No.
func TestMobileBackKey(t *testing.T) {
	test.NewTempApp(t)
	back := &fyne.KeyEvent{Name: mobile.KeyBack}
	button := widget.NewButton("Lưu", widget.ButtonFilled, func() {})
	field := NewTextField("Tên", "")
	w := test.NewWindow(widget.Column(0, button, field))
	defer w.Close()

	heard := 0
	w.Canvas().SetOnTypedKey(func(e *fyne.KeyEvent) { heard++ })
	for i, f := range []fyne.Focusable{button, field.Focusable()} {
		w.Canvas().Focus(f)
		f.TypedKey(back)
		if heard != i+1 {
			t.Errorf("the screen does not hear of the back key from %T", f)
		}
	}

	w.Canvas().Unfocus()
	dismissed := false
	sheet := widget.NewConfirmDialog(widget.Confirmation{Title: "Bế mạc?", YesLabel: "Bế mạc", NoLabel: "Hủy"}, func() {
		t.Error("the back key says Yes")
	})
	sheet.OnDismissed = func() { dismissed = true }
	sheet.ShowOn(w.Canvas())
	w.Canvas().OnTypedKey()(back)
	if sheet.IsShown() || !dismissed {
		t.Error("the question stays")
	}
}

// The focused field stays visible when the on-screen keyboard opens, but not after it loses focus.
func TestFieldStaysAboveTheKeyboard(t *testing.T) {
	test.NewTempApp(t)
	space := canvas.NewRectangle(nil)
	space.SetMinSize(fyne.NewSize(100, 500))
	field := NewTextField("Tên", "")
	other := NewTextField("", "")
	s := widget.NewScroll(widget.Column(0, space, field))
	field.OnFocus(func() { s.KeepVisible(field) })
	w := test.NewWindow(widget.NewTopMiddleBottomLayout(other, s, nil))
	defer w.Close()

	w.SetPadded(false)
	w.Resize(fyne.NewSize(360, 720))
	w.Canvas().Focus(field.Focusable())

	seen := func() bool {
		d := fyne.CurrentApp().Driver()
		top := d.AbsolutePositionForObject(field).Y
		return top >= d.AbsolutePositionForObject(s).Y && top+field.Size().Height <= w.Canvas().Size().Height
	}
	if !seen() || s.Offset.Y != 0 {
		t.Fatalf("the field is not in sight at first, or it was scrolled by %v", s.Offset.Y)
	}

	w.Resize(fyne.NewSize(360, 340))
	if !seen() {
		t.Error("the keyboard hides the field")
	}

	w.Resize(fyne.NewSize(360, 720))
	w.Canvas().Focus(other.Focusable())
	w.Resize(fyne.NewSize(360, 340))
	if s.Offset.Y != 0 {
		t.Errorf("scrolled by %v for a field that has no keyboard", s.Offset.Y)
	}
}

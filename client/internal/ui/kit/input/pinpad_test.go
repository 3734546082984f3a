package input

import (
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/ui/kit/theme"
)

func TestPINPadAcceptsKeyboardAndTouch(t *testing.T) {
	theme.Apply(test.NewTempApp(t), theme.Options{})
	var entered []string
	p := NewPINPad(func(pin string) { entered = append(entered, pin) })
	w := test.NewTempWindow(t, p)
	w.SetPadded(false)
	w.Resize(fyne.NewSize(340, 520))
	w.Canvas().Focus(p)
	type_ := func(s string) {
		for _, r := range s {
			p.TypedRune(r)
		}
	}

	key := func(n fyne.KeyName) { p.TypedKey(&fyne.KeyEvent{Name: n}) }
	type_("12a34 5")
	key(fyne.KeyReturn)       // five digits are too few
	test.Tap(p.keyButtons[5]) // 6
	key(fyne.KeyReturn)
	p.SetBusy(true)
	type_("7")
	key(fyne.KeyReturn)
	p.SetBusy(false)
	key(fyne.KeyBackspace)
	test.Tap(p.keyButtons[10]) // 0
	test.Tap(p.submitButton)
	p.Clear()
	type_("12345678901234567890")
	key(fyne.KeyEnter)

	want := []string{"123456", "123450", "123456789012"}
	if len(entered) != len(want) || entered[0] != want[0] || entered[1] != want[1] || entered[2] != want[2] {
		t.Errorf("entered %q, want %q", entered, want)
	}
}

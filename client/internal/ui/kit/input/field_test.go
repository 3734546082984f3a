package input_test

import (
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/uitest"
)

func TestCursorStaysAtTheEndWhenTheTextWraps(t *testing.T) {
	uitest.App(theme.Options{})
	f := input.NewTextArea("", "", 4)
	text := strings.Repeat("Giao Sở Tài chính chủ trì. ", 8) + "\nHạn"
	f.SetTextAndMoveToEnd(text)
	test.NewTempWindow(t, f).Resize(fyne.NewSize(400, 400))
	f.Focusable().TypedRune(':')
	if f.Text() != text+":" {
		t.Errorf("got %q", f.Text())
	}
}

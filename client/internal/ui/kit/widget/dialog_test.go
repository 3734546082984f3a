package widget

import (
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"
)

// A dialog scrolls its content only if the window is too short to show all of it.
func TestDialogFitsScrollContent(t *testing.T) {
	w := test.NewTempWindow(t, nil)
	column := Column(
		10,
		NewButton("Nhắn", ButtonTinted, func() {}),
		NewButton("Đổi hạn", ButtonTinted, func() {}),
		NewButton("Thu hồi", ButtonTinted, func() {}),
	)

	for _, c := range []struct {
		height float32
		whole  bool
	}{{740, true}, {200, false}} {
		w.Resize(fyne.NewSize(360, c.height))
		scroll := NewScroll(column)
		sheet := NewDialog(scroll, 460)
		sheet.ShowOn(w.Canvas())
		if whole := scroll.Size().Height >= column.MinSize().Height; whole != c.whole {
			t.Errorf("on %v: %v of %v", c.height, scroll.Size().Height, column.MinSize().Height)
		}
		sheet.Hide()
	}
}

package widget_test

import (
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/ui/kit/widget"
)

// During layout, a card may get almost no width. No part of the card may then get a negative size, because Fyne's
// painter would panic.
func TestCardSurvivesTinyWidth(t *testing.T) {
	test.NewTempApp(t)
	c := widget.NewCard(widget.CardData{
		Badge:       widget.Badge{Text: "1"},
		Title:       "Báo cáo",
		ShowChevron: true,
		Chips:       []*widget.Chip{widget.NewChip("Đã tải xong", widget.ChipNeutral), widget.NewChip("Đang họp", widget.ChipPositive)},
	}, func() {})

	w := test.NewTempWindow(t, c)
	for _, width := range []float32{1, 40, 90, 600} {
		w.Resize(fyne.NewSize(width, 300))
		c.Resize(fyne.NewSize(width, c.HeightFor(width)))
		w.Canvas().Capture()
	}
}

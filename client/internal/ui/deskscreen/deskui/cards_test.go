package deskui

import (
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest"
)

func TestCardsShareRowsOnlyInWideWindows(t *testing.T) {
	uitest.App(theme.Options{Mode: theme.Light})
	card := func() *widget.Card { return widget.NewCard(widget.CardData{Title: "Lê Thu Hà"}, nil) }
	first, second, third := card(), card(), card()
	rows := CardsInTwoColumns(first, second, third, widget.Divider(), card())
	if len(rows) != 4 {
		t.Fatalf("%d rows, want a pair, a card, the divider and a card", len(rows))
	}
	for width, wantSideBySide := range map[float32]bool{1334: true, 360: false} {
		for _, row := range rows {
			row.Resize(fyne.NewSize(width, 200))
		}
		if got := second.Position().X > 0; got != wantSideBySide || third.Size().Width != first.Size().Width {
			t.Errorf("width %v: side by side = %t, card widths %v and %v", width, got, first.Size().Width, third.Size().Width)
		}
	}
}

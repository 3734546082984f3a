package reflow_test

import (
	"strings"
	"testing"

	"golang.org/x/text/unicode/norm"
	"pgregory.net/rapid"

	"phonghop/client/internal/feature/reader/reflow"
	"phonghop/shared/protocol"
)

func TestSelectedText(t *testing.T) {
	p := protocol.PageText{Lines: []protocol.TextLine{
		bold(lineAt(85, 80, "I. TÌNH HÌNH")),
		lineToRightMargin(85, 100),
		withLastWord(lineToRightMargin(85, 120), "kinh-"),
		lineAt(85, 140, "tế "+norm.NFD.String("Hòa")),
		lineAt(85, 200, "Thu"),
		lineAt(300, 200, "100"),
		lineAt(85, 220, "Chi"),
		lineAt(300, 220, "90"),
	}}

	words := 0
	for _, l := range p.Lines {
		words += len(l.Words)
	}

	if got := reflow.SelectedText(p, a4Width, a4Height, 1, 4); got != "TÌNH HÌNH\nnhững những" {
		t.Errorf("got %q", got)
	}

	got := reflow.SelectedText(p, a4Width, a4Height, -5, words+5)
	if want := "I. TÌNH HÌNH\n" + strings.Repeat("những ", 25) + "kinh-tế Hòa\nThu\t100\nChi\t90"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}

	for _, none := range [][2]int{{5, 4}, {words, words + 9}, {-9, -1}} {
		if got := reflow.SelectedText(p, a4Width, a4Height, none[0], none[1]); got != "" {
			t.Errorf("words %v say %q", none, got)
		}
	}
}

func TestSelectedTextIsCompleteAndOrdered(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		p, _ := generatePage(t)
		var all []string
		for _, l := range p.Lines {
			for _, w := range l.Words {
				all = append(all, w.Text)
			}
		}

		first := rapid.IntRange(0, len(all)).Draw(t, "first")
		last := rapid.IntRange(first, len(all)).Draw(t, "last")
		want := strings.Join(all[first:min(last+1, len(all))], "")

		got := reflow.SelectedText(p, a4Width, a4Height, first, last)
		if strings.NewReplacer(" ", "", "\n", "", "\t", "").Replace(got) != norm.NFC.String(want) {
			t.Fatalf("%q for %q", got, want)
		}
	})
}

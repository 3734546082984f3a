package versiondiff

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/ink/reanchor"
	"phonghop/shared/pagetext"
)

func mapTexts(older, newer []pagetext.Page) map[int]reanchor.Map {
	layoutOf := func(pages []pagetext.Page) Layout {
		return Layout{Pages: pages, ImageHashes: make([]string, len(pages))}
	}
	return map[int]reanchor.Map{1: MapPositions(layoutOf(older), layoutOf(newer))}
}

func highlightOn(page int, b pagetext.Box) []ink.Stroke {
	packed, _ := ink.Box{MinX: b.Left(), MinY: b.Top(), MaxX: b.Right(), MaxY: b.Bottom()}.Pack()
	return []ink.Stroke{{ID: "s", Page: page, Version: 1, Tool: ink.TextHighlight, Ink: packed}}
}

// wordsUnder returns the words under the parts of a highlight, and the number from 1 of the last line that has one.
func wordsUnder(pages []pagetext.Page, strokes []ink.Stroke) (_ string, line int) {
	var words []string
	for _, s := range strokes {
		points, _ := ink.Unpack(s.Ink)
		for c := range slices.Chunk(points, 2) {
			area := ink.Box{MinX: c[0].X, MinY: c[0].Y, MaxX: c[1].X, MaxY: c[1].Y}
			for n, l := range pages[s.Page-1].Lines {
				for _, w := range l.Words {
					if area.Contains(w.Box.Centre(), w.Box.Middle()) {
						words = append(words, w.Text)
						line = n + 1
					}
				}
			}
		}
	}
	return strings.Join(words, " "), line
}

func TestHighlightFollowsItsWords(t *testing.T) { // [W10]
	const (
		building = "Điều %d. Đối với thủ tục về xây dựng, mức phí là %s đồng.\n"
		births   = "Điều %d. Đối với thủ tục về hộ tịch, mức phí là %s đồng.\n"
		land     = "Điều %d. Đối với thủ tục về đất đai, mức phí là %s đồng.\n"
	)
	article := fmt.Sprintf
	first := article(building, 1, "20.000")
	second := article(land, 2, "50.000")
	older := pagesOf(first + second)
	mark := highlightOn(1, older[0].Lines[0].Words[9:13].Box())

	for name, c := range map[string][2]string{
		"another page":  {"Bìa\f" + first + second, "mức phí là 20.000 in 1"},
		"a page break":  {strings.Replace(first, "phí ", "phí\f", 1) + second, "mức phí là 20.000 in 1"},
		"added words":   {strings.Replace(first, "phí ", "phí tối đa ", 1) + second, "mức phí tối đa là 20.000 in 1 changed"},
		"other changes": {strings.Replace(first, "Đối với", "Riêng", 1) + second, "mức phí là 20.000 in 1"},
		"removed":       {article(land, 1, "50.000"), " in 0"},
		"the old figure in a new article": {
			article(births, 1, "20.000") + article(building, 2, "90.000") + article(land, 3, "50.000"),
			"mức phí là 90.000 in 2 changed",
		},
	} {
		newer := pagesOf(c[0])
		placed := reanchor.Place(mark, 2, mapTexts(older, newer))
		words, line := wordsUnder(newer, placed.Strokes["s"])

		got := fmt.Sprintf("%s in %d", words, line)
		if len(placed.Warnings) > 0 && len(placed.Warnings[0].Changes) > 0 {
			got += " changed"
		}
		if got != c[1] {
			t.Errorf("%s: %q, want %q", name, got, c[1])
		}
	}
}

// A form has a date above each signature. The chair's signature and one column of the other are removed.
func TestHighlightOfARemovedDateDoesNotSilentlyMoveToAnother(t *testing.T) { // [W10]
	const (
		subject = "Kính trình Chủ tịch xem xét việc đổi tên hội.\n"
		date    = "Ngày tháng 8 năm 2025"
	)
	older := pagesOf(subject + "Chuyên viên\t\tLãnh đạo phòng Nội chính\t\t" + date + "\nÝ kiến chỉ đạo.\n" + date)
	newer := pagesOf(subject + "\t\t\t\t" + date)

	lines := older[0].Lines
	placed := reanchor.Place(highlightOn(1, lines[len(lines)-1].Words.Box()), 2, mapTexts(older, newer))
	if len(placed.Strokes) > 0 && len(placed.Warnings) == 0 {
		t.Errorf("the highlight lies on the other date without a warning: %+v", placed)
	}
}

func TestScannedPageDoesNotHideAChangedAccentElsewhere(t *testing.T) { // [W10]
	older := pagesOf("Xã được bán đất công.")
	newer := pagesOf("Xã được bàn đất công.\fNơi nhận")
	newer[1].IsRecognized = true
	if placed := reanchor.Place(highlightOn(1, older[0].Lines[0].Words.Box()), 2, mapTexts(older, newer)); len(placed.Warnings) != 1 {
		t.Errorf("%+v", placed)
	}
}

func TestHighlightNeverLiesOnOtherWordsWithoutAWarning(t *testing.T) { // [W10]
	word := rapid.SampledFrom(strings.Fields("thu chi ngân sách xã phí đất 20.000 90.000 năm. Điều"))
	layOut := func(t *rapid.T, words []string) []pagetext.Page {
		var content strings.Builder
		for _, w := range words {
			content.WriteString(w + rapid.SampledFrom([]string{" ", " ", " ", " ", "\n"}).Draw(t, "gap"))
		}
		return pagesOf(content.String())
	}

	rapid.Check(t, func(t *rapid.T) {
		words := rapid.SliceOfN(word, 1, 40).Draw(t, "words")
		older := layOut(t, words)
		for range rapid.IntRange(0, 4).Draw(t, "edits") {
			from := rapid.IntRange(0, len(words)).Draw(t, "from")
			to := min(from+rapid.IntRange(0, 5).Draw(t, "removed"), len(words))
			words = slices.Replace(words, from, to, rapid.SliceOfN(word, 0, 5).Draw(t, "added")...)
		}

		newer := layOut(t, words)
		maps := mapTexts(older, newer)
		for _, l := range slices.DeleteFunc(slices.Clone(older[0].Lines), func(l pagetext.Line) bool { return len(l.Words) == 0 }) {
			placed := reanchor.Place(highlightOn(1, l.Words.Box()), 2, maps)
			if got, _ := wordsUnder(newer, placed.Strokes["s"]); got != "" && got != l.Words.Text() && len(placed.Warnings) == 0 {
				t.Fatalf("a highlight of %q lies on %q", l.Words.Text(), got)
			}
		}
	})
}

package pagetext_test

import (
	"encoding/json"
	"math"
	"strings"
	"testing"

	"phonghop/shared/pagetext"
)

// lineAt lays out words that are two heights wide, with a quarter of the height between them.
func lineAt(text string, left, top, height float64) (l pagetext.Line) {
	for w := range strings.FieldsSeq(text) {
		l.Words = append(l.Words, pagetext.Word{Text: w, Box: pagetext.Box{left, top, left + 2*height, top + height}})
		left += 2.25 * height
	}
	return l
}

// describe separates the cells of the lines by "|" and their rows by " / ".
func describe(lines ...pagetext.Line) string {
	var rows []string
	for _, r := range (pagetext.Page{Lines: lines}).Rows() {
		var cells []string
		for _, c := range r.Cells() {
			cells = append(cells, c.Text())
		}
		rows = append(rows, strings.Join(cells, "|"))
	}

	return strings.Join(rows, " / ")
}

func TestRowsAndCellsDependOnNeitherOrderNorSize(t *testing.T) {
	for _, h := range []float64{4, 14, 60} {
		got := describe(
			lineAt("e", 0, 0.9*h, h),
			lineAt("d", 20*h, -0.1*h, h),
			pagetext.Line{},
			lineAt("c", 5*h, 0.1*h, h),
			lineAt("a b", 0, 0, h),
		)
		if want := "a b c|d / e"; got != want {
			t.Errorf("height %v: %q, want %q", h, got, want)
		}
	}
}

func TestTextDownTheMarginJoinsNoRows(t *testing.T) {
	tall := pagetext.Line{Words: pagetext.Words{{Text: "x", Box: pagetext.Box{0, 0, 14, 200}}}}
	got := describe(tall, lineAt("a", 50, 95, 14), lineAt("b", 50, 111, 14), lineAt("c", 50, 150, 14))
	if want := "x|a / b / c"; got != want {
		t.Errorf("%q, want %q", got, want)
	}
}

func TestRowsKeepWordsWithInvalidBoxes(t *testing.T) {
	got := describe(lineAt("a", 0, math.NaN(), 14), lineAt("b", 0, 0, 0), lineAt("c", 0, math.Inf(1), 14))
	if want := "a / b / c"; got != want {
		t.Errorf("%q, want %q", got, want)
	}
}

func TestPageNumber(t *testing.T) {
	for s, want := range map[string]int{
		"3": 3, "- 3 -": 3, "– 12 –": 12, "-3-": 3, "Trang 3": 3, "3/12": 3, "Trang 3 / 12": 3, "Page 3 of 12": 3,
		"": 0, "-3": 0, "+3": 0, "3.": 0, "(3)": 0, "3/2026": 0, "20.000": 0, "20000": 0, "Điều 3": 0, "3/": 0,
	} {
		if got, ok := pagetext.PageNumber(s); got != want || ok != (want > 0) {
			t.Errorf("%q: %d, %v, want %d", s, got, ok, want)
		}
	}
}

func TestCapitals(t *testing.T) {
	for s, want := range map[string][2]bool{
		"CHỦ TỊCH": {true, true}, "VP": {true, false}, "QUY ĐịNH CHUNG": {false, true}, "Chủ tịch": {}, "2027": {}, "": {},
	} {
		if got := [2]bool{pagetext.IsCapitals(s), pagetext.IsMostlyCapitals(s)}; got != want {
			t.Errorf("%q: %v, want %v", s, got, want)
		}
	}
}

func TestLineHasTheJSONOfTheProtocol(t *testing.T) {
	line := lineAt("a", 1, 2, 10)
	line.Bold = true
	line.Italic = true

	got, err := json.Marshal(line)
	if want := `{"words":[{"text":"a","box":[1,2,21,12]}],"bold":true}`; err != nil || string(got) != want {
		t.Errorf("%s, %v, want %s", got, err, want)
	}
}

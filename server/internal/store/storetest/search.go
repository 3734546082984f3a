package storetest

import (
	"fmt"
	"reflect"
	"strings"
	"testing"

	"phonghop/server/internal/files/document"
	"phonghop/shared/text"
)

// textFromLines builds page text from lines of words.
func textFromLines(lines ...string) (out document.Text) {
	for y, line := range lines {
		var words document.Line
		for x, w := range strings.Fields(line) {
			words.Words = append(words.Words, document.Word{
				Text: w,
				Box:  document.Box{X: float32(x) * 40, Y: float32(y) * 16, W: 38, H: 12},
			})
		}
		out.Lines = append(out.Lines, words)
	}

	return out
}

// searchPages searches for a phrase and returns the matching pages as one string. For example, "a3 b1" means page 3 of
// document a and page 1 of document b. A phrase that starts with ~ also finds near misses.
func searchPages(t *testing.T, s document.Store, input string, skip, limit int, digits ...string) string {
	t.Helper()
	q, ok := text.ParseQuery(input)
	if !ok {
		t.Fatalf("ParseQuery(%q) failed", input)
	}
	if strings.HasPrefix(input, "~") {
		q = q.UpTo(text.WordsFit)
	}

	var hashes, out []string
	for _, d := range digits {
		hashes = append(hashes, fakeHash(d))
	}

	err := s.Search(t.Context(), hashes, q, skip, func(hash string, page int, text document.Text) bool {
		if len(q.Find(text.WordTexts(), 1)) == 0 {
			t.Errorf("%q is not on page %d of %s: %v", input, page, hash, text)
		}
		out = append(out, fmt.Sprint(hash[:1], page))
		return len(out) < limit
	})
	if err != nil {
		t.Fatalf("Search: %v", err)
	}

	return strings.Join(out, " ")
}

func testDocumentSearch(t *testing.T, open func() document.Store) {
	s := open()
	for digit, pages := range map[string][]document.Text{
		"a": {
			textFromLines("Tổng mức Đầu", "tư công năm 2027"),
			{},
			textFromLines("dau tu (khong dau)"),
			textFromLines("ĐẦU-TƯ CÔNG: 12%", "đầu tư"),
		},
		"b": {textFromLines("hoà bình"), textFromLines("Hòa Bình", `"OR" NEAR * công`)},
		"c": {textFromLines("đầu tư")},
		"e": {
			textFromLines("ngân sách nhà nƣớc", "số 05/2026/QĐ-UBND"),
			textFromLines("1.250 tỷ, CV20261755"),
			textFromLines("1250 ngan sach"),
		},
	} {
		putDocument(t, s, newDocument(digit, 10))
		for i := len(pages); i > 0; i-- {
			putText(t, s, fakeHash(digit), i, pages[i-1])
		}
	}

	check := func(want, input string, digits ...string) {
		t.Helper()
		if got := searchPages(t, s, input, 0, 100, digits...); got != want {
			t.Errorf("%q in %v: %q, want %q", input, digits, got, want)
		}
	}

	for range 2 {
		check("a1 a4", "đầu tư", "a", "b")
		check("a1 a4 c1", "ĐẦU TƯ", "a", "c")
		check("c1 a1 a3 a4", "dau tu", "c", "a")
		check("a1", "tư công năm", "a", "b", "c")
		check("", "công tư", "a", "b", "c")
		check("", "đâu tư", "a", "b", "c")
		check("", "dau t", "a", "b", "c")
		check("b1 b2", "hòa bình", "b")
		check("b2", `"or" near *`, "b")
		check("a4", "12%", "a")
		check("", "dau tu")
		check("", "ngân sach", "e")
		check("e1 e3", "~ngân sach", "e")
		check("e1", "~5/2026/QĐ-UBND", "e")
		check("e3", "1250", "e")
		check("e2 e3", "~1250", "e")
		check("e2", "~250", "e")
		check("e2", "~20261755", "e")
		check("", "~2026175", "e")
		check("e1", "nhà nước", "e")
		check("e1", "nha nuoc", "e")
		check("c1 a1 a3 a4", "~đầu tư", "c", "a")
		check("c1", "dau tu", "9", "c", "8")
		s = open()
	}

	if got := searchPages(t, s, "dau tu", 1, 2, "a", "c"); got != "a3 a4" {
		t.Errorf("Search with skip 1 and limit 2 = %q", got)
	}
	if got := searchPages(t, s, "dau tu", 9, 2, "a", "c"); got != "" {
		t.Errorf("Search past the last match = %q", got)
	}

	// Replaced or deleted text is no longer found.
	putText(t, s, fakeHash("a"), 1, textFromLines("khác"))
	putText(t, s, fakeHash("a"), 4, document.Text{})
	putDocument(t, s, newDocument("a", 10))
	check("a3", "dau tu", "a")
	check("a1", "khac", "a")

	if err := s.DeleteDocument(t.Context(), fakeHash("a")); err != nil {
		t.Fatal(err)
	}

	check("c1", "dau tu", "a", "b", "c")
	putDocument(t, s, newDocument("d", 2)) // replaces the deleted one
	check("", "dau tu", "d")
	putDocument(t, s, newDocument("a", 10))
	check("", "dau tu", "a")
}

func testDocumentSearchAll(t *testing.T, open func() document.Store) {
	s := open()
	for digit, pages := range map[string][]document.Text{
		"a": {textFromLines("Tổng mức đầu", "tư công"), {}, textFromLines("dau tu"), textFromLines("ĐẦU-TƯ")},
		"b": {textFromLines("hoà bình")}, "c": {textFromLines("đầu tư")}, "d": {textFromLines("đầu"), textFromLines("tư")},
	} {
		putDocument(t, s, newDocument(digit, 10))
		for i, text := range pages {
			putText(t, s, fakeHash(digit), i+1, text)
		}
	}

	check := func(input string, want map[string]int) {
		t.Helper()
		q, ok := text.ParseQuery(input)
		if strings.HasPrefix(input, "~") {
			q = q.UpTo(text.WordsFit)
		}
		if got, err := s.SearchAll(t.Context(), q); !ok || err != nil || !reflect.DeepEqual(got, want) {
			t.Errorf("%q: %v, %v, want %v", input, got, err, want)
		}
	}

	for range 2 {
		check("đầu tư", map[string]int{fakeHash("a"): 2, fakeHash("c"): 1})
		check("dau tu", map[string]int{fakeHash("a"): 3, fakeHash("c"): 1})
		check("hòa bình", map[string]int{fakeHash("b"): 1})
		check("~đầu tu", map[string]int{fakeHash("a"): 3, fakeHash("c"): 1})
		check("tư đầu", map[string]int{})
		check("~tư đầu", map[string]int{fakeHash("a"): 3, fakeHash("c"): 1})
		check(`~công "đầu tư" tổng`, map[string]int{fakeHash("a"): 1})
		check(`~công "tư đầu"`, map[string]int{})
		s = open()
	}

	if err := s.DeleteDocument(t.Context(), fakeHash("a")); err != nil {
		t.Fatal(err)
	}

	check("dau tu", map[string]int{fakeHash("c"): 1})
}

func testDocumentTextCoverage(t *testing.T, open func() document.Store) {
	s := open()
	putDocument(t, s, newDocument("a", 4))
	putDocument(t, s, newDocument("b", 2))

	for i, text := range []document.Text{textFromLines("chữ"), {}, {Truncated: true}} {
		putText(t, s, fakeHash("a"), i+1, text)
	}

	want := map[string]document.TextCoverage{
		fakeHash("a"): {TotalPages: 4, ExtractedPages: 3, BlankPages: 2},
		fakeHash("b"): {TotalPages: 2},
	}
	for range 2 {
		got, err := s.Coverage(t.Context(), []string{fakeHash("b"), fakeHash("c"), fakeHash("a")})
		if err != nil || !reflect.DeepEqual(got, want) {
			t.Errorf("Coverage: %v, %v, want %v", got, err, want)
		}
		s = open()
	}

	putText(t, s, fakeHash("a"), 2, textFromLines("đã đọc lại"))
	if got, err := s.Coverage(t.Context(), []string{fakeHash("a")}); err != nil || got[fakeHash("a")].BlankPages != 1 {
		t.Errorf("Coverage: %v, %v", got, err)
	}
}

const nearMissSamplePages = 3

// PutNearMissSample stores a document for CheckNearMissSample.
func PutNearMissSample(t *testing.T, s document.Store) {
	t.Helper()
	putDocument(t, s, newDocument("a", nearMissSamplePages))
	for page := range nearMissSamplePages {
		putText(t, s, fakeHash("a"), page+1, textFromLines("nhà nƣớc", "cấp 1.250 tỷ"))
	}
}

// CheckNearMissSample checks that the search index has all forms of the text that PutNearMissSample stored.
func CheckNearMissSample(t *testing.T, s document.Store) {
	t.Helper()
	for input, want := range map[string]int{
		"nhà nước cấp": nearMissSamplePages,
		"nha nuoc":     nearMissSamplePages,
		"~1250":        nearMissSamplePages,
		"1250":         0,
	} {
		if got := len(strings.Fields(searchPages(t, s, input, 0, 2*nearMissSamplePages, "a"))); got != want {
			t.Errorf("%q is found on %d pages, want %d", input, got, want)
		}
	}
}

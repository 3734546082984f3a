package reanchor_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/ink/reanchor"
)

const (
	width, height = 595, 842
	linesPerPage  = 30
)

// paginate lays out lines on pages, each with a header that has the page number.
func paginate(lines []string) (pages []reanchor.Page) {
	for part := range slices.Chunk(lines, linesPerPage) {
		p := reanchor.Page{
			Width:  width,
			Height: height,
			Lines:  []reanchor.Line{lineAt(fmt.Sprintf("Báo cáo kinh tế - xã hội, trang %d", len(pages)+1), 0)},
		}
		for i, l := range part {
			p.Lines = append(p.Lines, lineAt(l, i+1))
		}
		pages = append(pages, p)
	}

	return pages
}

func lineAt(text string, n int) reanchor.Line {
	top := 60 + float64(n)*20
	return reanchor.Line{Text: text, Box: ink.Box{MinX: 72, MinY: top, MaxX: 400, MaxY: top + 14}}
}

// highlightStroke returns a highlight over a line.
func highlightStroke(t interface{ Fatal(...any) }, page int, l reanchor.Line) ink.Stroke {
	points, err := ink.Pack([]ink.Point{{X: l.Box.MinX, Y: l.Box.MinY}, {X: l.Box.MaxX, Y: l.Box.MaxY}}, false)
	if err != nil {
		t.Fatal(err)
	}
	return ink.Stroke{ID: "s-1", Page: page, Version: 1, Tool: ink.TextHighlight, Ink: points}
}

// textUnderHighlight returns the text of the line under a highlight.
func textUnderHighlight(pages []reanchor.Page, s ink.Stroke) string {
	points, _ := ink.Unpack(s.Ink)
	middle := (points[0].Y + points[1].Y) / 2
	for _, l := range pages[s.Page-1].Lines {
		if l.Box.MinY < middle && middle < l.Box.MaxY {
			return l.Text
		}
	}
	return ""
}

var sampleLines = []string{
	"Tổng thu ngân sách nhà nước trên địa bàn",
	"Giải ngân vốn đầu tư công đạt kế hoạch",
	"Chỉ số sản xuất công nghiệp tăng so với cùng kỳ",
	"Nơi nhận:",
	"107,2",
	"-",
}

func genLine(t *rapid.T) string {
	s := rapid.SampledFrom(sampleLines).Draw(t, "line")
	if rapid.Bool().Draw(t, "own") {
		s += " của xã " + rapid.StringMatching(`[A-Z][a-z]{3,9}`).Draw(t, "name")
	}
	return s
}

// randomlyEdit randomly changes, deletes, inserts and moves lines.
func randomlyEdit(t *rapid.T, lines []string) []string {
	out := slices.Clone(lines)
	for range rapid.IntRange(0, 12).Draw(t, "edits") {
		at := rapid.IntRange(0, len(out)).Draw(t, "at")
		switch to := min(at+rapid.IntRange(1, 20).Draw(t, "many"), len(out)); rapid.IntRange(0, 3).Draw(t, "edit") {
		case 0:
			out = slices.Insert(out, at, rapid.SliceOfN(rapid.Custom(genLine), 1, 40).Draw(t, "new")...)
		case 1:
			out = slices.Delete(out, at, to)
		case 2:
			if at < len(out) {
				out[at] = genLine(t)
			}
		case 3:
			part := slices.Clone(out[at:to])
			out = append(slices.Delete(out, at, to), part...)
		}
	}

	return append(out, "Ký tên")
}

func TestHighlightNeverMovesToOtherText(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		lines := rapid.SliceOfN(rapid.Custom(genLine), 1, 150).Draw(t, "lines")
		old := paginate(lines)
		now := paginate(randomlyEdit(t, lines))
		m := reanchor.MapBetweenVersions(old, now)
		for p, page := range old {
			for _, l := range page.Lines {
				s, ok := m.MapStroke(highlightStroke(t, p+1, l), 2)
				if !ok {
					continue
				}
				if s.Version != 2 || s.Page < 1 || s.Page > len(now) {
					t.Fatalf("%q went to page %d of version %d", l.Text, s.Page, s.Version)
				}
				if got := textUnderHighlight(now, s); got != l.Text {
					t.Fatalf("what was written on %q lies on %q", l.Text, got)
				}
			}
		}
	})
}

// uniqueLines returns n distinct lines.
func uniqueLines(n int) (out []string) {
	for i := range n {
		out = append(out, fmt.Sprintf("Nội dung về %c%c của Ủy ban nhân dân thành phố", 'A'+i/26, 'a'+i%26))
	}
	return out
}

func TestUniqueLinesAreAlwaysMatched(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		lines := uniqueLines(rapid.IntRange(1, 120).Draw(t, "lines"))
		at := rapid.IntRange(0, len(lines)).Draw(t, "at")
		old := paginate(lines)
		now := paginate(slices.Insert(slices.Clone(lines), at, rapid.SliceOfN(rapid.Custom(genLine), 0, 70).Draw(t, "new")...))

		m := reanchor.MapBetweenVersions(old, now)
		for p, page := range old {
			for _, l := range page.Lines[1:] {
				if _, ok := m.MapStroke(highlightStroke(t, p+1, l), 2); !ok {
					t.Fatalf("%q of page %d is not found", l.Text, p+1)
				}
			}
		}
	})
}

func penStroke(t *testing.T, page int, points ...ink.Point) ink.Stroke {
	t.Helper()
	packed, err := ink.Pack(points, false)
	if err != nil {
		t.Fatal(err)
	}
	return ink.Stroke{ID: "s-2", Page: page, Version: 1, Tool: ink.Pen, Ink: packed}
}

func TestInsertedCoverPage(t *testing.T) {
	old := paginate(uniqueLines(70))
	now := append([]reanchor.Page{{Width: width, Height: height, Lines: []reanchor.Line{lineAt("TÀI LIỆU KỲ HỌP", 10)}}}, old...)

	m := reanchor.MapBetweenVersions(old, now)
	if fmt.Sprint(m.Pages) != "[2 3 4]" || len(m.Areas) != 3 {
		t.Errorf("pages %v in %d areas", m.Pages, len(m.Areas))
	}

	for _, s := range []ink.Stroke{
		penStroke(t, 2, ink.Point{X: 5, Y: 5}, ink.Point{X: 580, Y: 830}),
		penStroke(t, 1, ink.Point{X: -20, Y: 860}),
	} {
		got, ok := m.MapStroke(s, 2)
		if want := s.Page + 1; !ok || got.Page != want || got.Ink != s.Ink {
			t.Errorf("%v is on page %d (%v)", s, got.Page, ok)
		}
	}

	if m.NearestPage(3) != 4 ||
		m.NearestPage(99) != 4 ||
		m.NearestPage(0) != 1 ||
		(reanchor.Map{}).NearestPage(7) != 1 ||
		(reanchor.Map{}).MapPage(1) != 0 {
		t.Error("where to go on reading")
	}
}

// Annotations on a changed line stay with the old version; all others move to the new version.
func TestAnnotationsOnChangedLineAreNotMapped(t *testing.T) {
	lines := uniqueLines(20)
	old := paginate(lines)
	lines[7] = "Nội dung mới"

	m := reanchor.MapBetweenVersions(old, paginate(lines))
	middle := func(n int) float64 { return 60 + float64(n+1)*20 + 7 }
	for what, c := range map[string]struct {
		s    ink.Stroke
		want bool
	}{
		"on it":               {penStroke(t, 1, ink.Point{X: 80, Y: middle(7)}, ink.Point{X: 200, Y: middle(7)}), false},
		"before it":           {penStroke(t, 1, ink.Point{X: 80, Y: middle(6)}, ink.Point{X: 200, Y: middle(6)}), true},
		"around the next one": {penStroke(t, 1, ink.Point{X: 80, Y: middle(8) - 11}, ink.Point{X: 200, Y: middle(8) + 11}), true},
		"over all":            {penStroke(t, 1, ink.Point{X: 40, Y: middle(1)}, ink.Point{X: 40, Y: middle(18)}), false},
	} {
		if _, ok := m.MapStroke(c.s, 2); ok != c.want {
			t.Errorf("%s: carried over: %v", what, ok)
		}
	}

	if m.MapPage(1) != 1 {
		t.Error("the page is another one for a line")
	}
}

// If a number in a table row changes, an annotation on that number is not moved to the new version.
func TestChangedTableCellIsNotMapped(t *testing.T) {
	table := func(figure string) []reanchor.Page {
		p := paginate(uniqueLines(12))
		p[0].Lines = append(p[0].Lines, reanchor.Line{Text: figure, Box: ink.Box{MinX: 420, MinY: 160, MaxX: 460, MaxY: 174}})
		return p
	}

	m := reanchor.MapBetweenVersions(table("107,2"), table("108,4"))
	row := penStroke(t, 1, ink.Point{X: 80, Y: 167}, ink.Point{X: 110, Y: 167})
	figure := penStroke(t, 1, ink.Point{X: 422, Y: 167}, ink.Point{X: 458, Y: 167})
	if _, ok := m.MapStroke(row, 2); !ok {
		t.Error("what is said in the row is the same")
	}
	if _, ok := m.MapStroke(figure, 2); ok {
		t.Error("the figure is another one")
	}
}

// The new version has an inserted page that shares a header and a short line with an old page. The shared text must not
// make the two pages match.
func TestSharedHeaderAndShortLineDoNotMatchPages(t *testing.T) {
	lines := uniqueLines(3 * linesPerPage)
	lines[linesPerPage] = "Nơi nhận như trên"

	moved := append(uniqueLines(3*linesPerPage + 5)[3*linesPerPage:], make([]string, linesPerPage-5)...)
	for i := 5; i < linesPerPage; i++ {
		moved[i] = fmt.Sprintf("Phần %d", i)
	}

	moved[7] = lines[linesPerPage]
	lines[linesPerPage] = "Nơi nhận như trên"
	lines[linesPerPage+1] = "Câu này có trong bản cũ mà thôi"
	old := paginate(lines)
	later := slices.Clone(lines)
	later[linesPerPage] = "Câu này chỉ có trong bản mới"
	later[linesPerPage+1] = "Và câu này cũng vậy, không đâu khác"

	m := reanchor.MapBetweenVersions(old, paginate(append(moved, later...)))
	if fmt.Sprint(m.Pages) != "[2 3 4]" {
		t.Errorf("pages %v", m.Pages)
	}

	for _, l := range old[1].Lines[:2] {
		if s, ok := m.MapStroke(highlightStroke(t, 2, l), 2); ok {
			t.Errorf("what was written on %q of page 2 is on page %d", l.Text, s.Page)
		}
	}
}

// Pages that differ only in the numbers that they contain are each matched with the right page.
func TestPagesDifferingOnlyInNumbersAreMatchedCorrectly(t *testing.T) {
	var lines []string
	for i := range 4 * linesPerPage {
		lines = append(lines, fmt.Sprintf("Thu ngân sách của đơn vị số %d", i))
	}

	later := slices.Clone(lines)
	later[linesPerPage+3] = "Thu ngân sách của đơn vị số 999"
	old, now := paginate(lines), paginate(later)

	m := reanchor.MapBetweenVersions(old, append([]reanchor.Page{{Width: width, Height: height, ImageHash: "cover"}}, now...))
	if fmt.Sprint(m.Pages) != "[2 3 4 5]" || len(m.Areas) != 5 {
		t.Errorf("pages %v, %d areas", m.Pages, len(m.Areas))
	}
}

// Rows that differ only in their numbers are matched individually after an insertion, even across page breaks.
func TestRowsDifferingOnlyInNumbersAreMatchedCorrectly(t *testing.T) {
	var lines []string
	for i := range 4 * linesPerPage {
		lines = append(lines, fmt.Sprintf("Thu ngân sách của đơn vị số %d", i))
	}

	old := paginate(lines)
	m := reanchor.MapBetweenVersions(old, paginate(append([]string{"Mở đầu", "Căn cứ", "Phạm vi"}, lines...)))
	lost := 0
	for p, page := range old {
		for _, l := range page.Lines[1:] {
			if _, ok := m.MapStroke(highlightStroke(t, p+1, l), 2); !ok {
				lost++
			}
		}
	}

	if lost > 0 {
		t.Errorf("%d of %d are lost", lost, len(lines))
	}
}

// A note is written in the gap between two lines. If the new version has text in that gap, the note is not moved to the
// new version.
func TestNoteInFilledGapIsNotMapped(t *testing.T) {
	old := paginate(uniqueLines(9))
	now := paginate(uniqueLines(9))
	old[0].Lines = slices.Delete(old[0].Lines, 4, 6)

	note := penStroke(t, 1, ink.Point{X: 80, Y: 150}, ink.Point{X: 110, Y: 168})
	if _, ok := reanchor.MapBetweenVersions(old, old).MapStroke(note, 2); !ok {
		t.Error("it is the same room")
	}
	if _, ok := reanchor.MapBetweenVersions(old, now).MapStroke(note, 2); ok {
		t.Error("there are words now")
	}
}

// Scanned pages have no text and are matched by image hash.
func TestScannedPagesMatchByImageHash(t *testing.T) {
	scan := func(looks ...string) (out []reanchor.Page) {
		for _, l := range looks {
			out = append(out, reanchor.Page{Width: width, Height: height, ImageHash: l})
		}
		return out
	}

	m := reanchor.MapBetweenVersions(scan("a", "b", "", "c", "d"), scan("cover", "a", "b", "", "x", "d"))
	if fmt.Sprint(m.Pages) != "[2 3 4 0 6]" {
		t.Errorf("pages %v", m.Pages)
	}
	if s, ok := m.MapStroke(penStroke(t, 2, ink.Point{X: 100, Y: 100}), 2); !ok || s.Page != 3 {
		t.Errorf("on page %d (%v)", s.Page, ok)
	}
	if got := reanchor.MapBetweenVersions(nil, scan("a")); len(got.Pages)+len(got.Areas) != 0 {
		t.Errorf("of nothing: %+v", got)
	}
}

func TestIdentityMap(t *testing.T) {
	s := penStroke(t, 2, ink.Point{X: -30, Y: 100}, ink.Point{X: 600, Y: 850})
	got, ok := reanchor.IdentityMap(paginate(uniqueLines(2*linesPerPage))).MapStroke(s, 3)
	s.Version = 3
	if !ok || got != s {
		t.Errorf("%+v, %v", got, ok)
	}
}

// A scan's lines are shifted, slightly scaled, and have some wrong accents.
func TestHighlightFollowsTextToAScan(t *testing.T) {
	typed := paginate(uniqueLines(10))
	scanned := paginate(uniqueLines(10))
	scanned[0].IsScan = true
	scanned[0].ImageHash = "scan"

	for i := range scanned[0].Lines {
		l := &scanned[0].Lines[i]
		jitter := float64(i % 2)
		l.Text = strings.ReplaceAll(l.Text, "phố", "phô")
		l.Box = ink.Box{MinX: l.Box.MinX + 9 + jitter, MinY: l.Box.MinY + 30 + jitter, MaxX: l.Box.MaxX + 13, MaxY: l.Box.MaxY + 32}
	}

	s, ok := reanchor.MapBetweenVersions(typed, scanned).MapStroke(highlightStroke(t, 1, typed[0].Lines[4]), 2)
	if !ok || textUnderHighlight(scanned, s) != scanned[0].Lines[4].Text {
		t.Errorf("the highlight was not moved to its line: %v", ok)
	}

	pending := []reanchor.Page{{Width: width, Height: height, IsScan: true, ImageHash: "scan"}}
	if m := reanchor.MapBetweenVersions(scanned, pending); m.MapPage(1) != 1 {
		t.Error("a recognised scan does not match the same image that is not recognised yet")
	}
}

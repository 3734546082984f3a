package reanchor_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/ink/reanchor"
	"phonghop/shared/pagetext"
)

func boxStroke(tool ink.Tool, page int, x, y, w, h float64) ink.Stroke {
	packed, _ := ink.Box{MinX: x, MinY: y, MaxX: x + w, MaxY: y + h}.Pack()
	return ink.Stroke{Page: page, Version: 1, Tool: tool, Ink: packed}
}

func inVersion(version int, s ink.Stroke) ink.Stroke {
	s.Version = version
	return s
}

// describePlaces returns "page:x,y" for the first point of each stroke in version 3, or "-". A stroke's ID is its index.
func describePlaces(m reanchor.Map, strokes ...ink.Stroke) string {
	for i := range strokes {
		strokes[i].ID = fmt.Sprint(i)
	}

	placed := reanchor.Place(strokes, 3, map[int]reanchor.Map{1: m, 2: m})
	out := slices.Repeat([]string{"-"}, len(strokes))
	for i, s := range strokes {
		for _, moved := range placed.Strokes[s.ID] {
			points, _ := ink.Unpack(moved.Ink)
			out[i] = fmt.Sprintf("%d:%.0f,%.0f", moved.Page, points[0].X, points[0].Y)
		}
	}

	return strings.Join(out, " ")
}

func TestMarginFollowsTheLineBesideIt(t *testing.T) { // [W10a]
	// Line n of page 1 is at 80+20n. Line 2 is removed, lines from 10 on move down by 100, and lines from 25 on go to page 2.
	lineAt := func(n int) reanchor.Line {
		y := float64(80 + 20*(n%30))
		return reanchor.Line{Page: 1 + n/30, Box: pagetext.Box{72, y, 400, y + 14}}
	}
	sizes := slices.Repeat([][2]float64{{595, 842}}, 3)
	m := reanchor.Map{Pages: []int{1, 2}, Edits: []reanchor.Edit{{}}, Sizes: sizes, TargetSizes: sizes}
	for n := range 60 {
		m.Runs = append(m.Runs, reanchor.Run{Line: lineAt(n), Paragraph: n, Target: lineAt(n + 5*min(n/10, 1))})
	}
	m.Runs[2] = reanchor.Run{Line: lineAt(2), Paragraph: 2, Edit: 1}

	pen := func(x, y float64) ink.Stroke { return boxStroke(ink.Pen, 1, x, y, 20, 14) }
	note := func(page int, y, h float64) ink.Stroke { return boxStroke(ink.Note, page, 603, y, 180, h) }
	highlight := func(y float64) ink.Stroke { return boxStroke(ink.TextHighlight, 1, 72, y, 100, 14) }
	attached := note(1, 500, 30)
	attached.AttachedTo = "0"

	for name, c := range map[string][2]string{
		"two remarks":               {describePlaces(m, pen(700, 200), pen(700, 300)), "1:700,200 1:700,400"},
		"remark at a page break":    {describePlaces(m, pen(700, 560), pen(560, 580), pen(610, 600)), "1:700,660 1:560,680 1:610,700"},
		"remark at a removed line":  {describePlaces(m, pen(700, 120), pen(700, 140)), "- -"},
		"arrow into the margin":     {describePlaces(m, boxStroke(ink.Arrow, 1, 300, 305, 450, 0)), "1:300,405"},
		"note by its top edge":      {describePlaces(m, note(1, 254, 200)), "1:603,254"},
		"note stays on the paper":   {describePlaces(m, note(1, 554, 250)), "1:603,592"},
		"notes do not overlap":      {describePlaces(m, note(1, 654, 60), note(2, 74, 30)), "2:603,154 2:603,216"},
		"attached note":             {describePlaces(m, highlight(580), attached), "2:72,80 2:603,0"},
		"note attached later":       {describePlaces(m, highlight(580), inVersion(2, attached)), "2:72,80 2:603,74"},
		"highlight of removed text": {describePlaces(m, highlight(120), attached), "- -"},
		"no map":                    {describePlaces(reanchor.Map{}, pen(700, 200)), "-"},
	} {
		if c[0] != c[1] {
			t.Errorf("%s: got %s, want %s", name, c[0], c[1])
		}
	}
}

func TestNoteBesideTwoCellsIsWarnedAboutEither(t *testing.T) { // [W10a]
	cell := func(x, y float64) reanchor.Line {
		return reanchor.Line{Page: 1, Box: pagetext.Box{x, y, x + 150, y + 14}}
	}
	left := reanchor.Run{Line: cell(72, 100), Paragraph: 1, Target: cell(72, 100)}
	sizes := [][2]float64{{595, 842}}
	note := boxStroke(ink.Note, 1, 603, 97, 180, 40)
	note.ID = "note"

	for name, c := range map[string]struct {
		right    reanchor.Run
		warnings int
	}{
		"both stay":             {reanchor.Run{Target: cell(320, 100)}, 0},
		"the right one moves":   {reanchor.Run{Target: cell(320, 84)}, 1},
		"the right one changes": {reanchor.Run{Edit: 1}, 1},
		"the right one is gone": {reanchor.Run{Edit: 2}, 1},
	} {
		c.right.Line = cell(320, 100)
		c.right.Paragraph = 2
		m := reanchor.Map{
			Pages:       []int{1},
			Runs:        []reanchor.Run{left, c.right},
			Edits:       []reanchor.Edit{{New: []reanchor.Line{cell(320, 100)}}, {}},
			Sizes:       sizes,
			TargetSizes: sizes,
		}
		if got := reanchor.Place([]ink.Stroke{note}, 2, map[int]reanchor.Map{1: m}).Warnings; len(got) != c.warnings {
			t.Errorf("%s: warnings %+v, want %d", name, got, c.warnings)
		}
	}
}

func TestBlankPagesFollowTheirPage(t *testing.T) { // [W10a]
	m := reanchor.Map{
		Pages:       []int{2, 2, 0, 1},
		Sizes:       slices.Repeat([][2]float64{{600, 800}}, 4),
		TargetSizes: [][2]float64{{800, 400}, {600, 800}},
	}

	blank := func(page int) ink.Stroke { return boxStroke(ink.BlankPage, page, 0, 800, 600, 800) }
	pen := func(page int) ink.Stroke { return boxStroke(ink.Pen, page, 100, 1500, 20, 14) }
	for name, c := range map[string][2]string{
		"ink of two versions":    {describePlaces(m, blank(1), pen(1), inVersion(2, pen(1))), "2:0,800 2:100,1500 2:100,1500"},
		"two pages became one":   {describePlaces(m, blank(1), blank(2), pen(2), inVersion(2, pen(2))), "2:0,800 - - -"},
		"the target has its own": {describePlaces(m, blank(1), pen(1), inVersion(3, blank(2))), "- - -"},
		"the page was deleted":   {describePlaces(m, blank(3), pen(3)), "- -"},
		"another size": {
			describePlaces(m, blank(4), pen(4), boxStroke(ink.Note, 4, 200, 1400, 100, 150)),
			"1:0,400 1:50,750 1:100,650",
		},
		"a note does not fit": {describePlaces(m, blank(4), pen(4), boxStroke(ink.Note, 4, 200, 900, 100, 500)), "- - -"},
	} {
		if c[0] != c[1] {
			t.Errorf("%s: got %s, want %s", name, c[0], c[1])
		}
	}
}

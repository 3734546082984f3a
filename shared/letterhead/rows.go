package letterhead

import (
	"cmp"
	"slices"
	"strings"

	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// row holds the words that are at one height on the page, from left to right. Coordinates are in points.
type row struct {
	words []protocol.TextWord
	bold  bool
}

func (r row) left() float64   { return r.words[0].Box[0] }
func (r row) right() float64  { return r.words[len(r.words)-1].Box[2] }
func (r row) centre() float64 { return (r.left() + r.right()) / 2 }
func (r row) middle() float64 { return middleOf(r.words[0]) }

func middleOf(w protocol.TextWord) float64 { return (w.Box[1] + w.Box[3]) / 2 }

func (r row) text() string {
	all := make([]string, len(r.words))
	for i, w := range r.words {
		all[i] = w.Text
	}
	return text.RepairLetters(strings.Join(all, " "))
}

const (
	// maxRowOffset is the largest vertical distance between the lines of one row.
	maxRowOffset = 6
	// minColumnGap is the smallest horizontal gap that separates two columns.
	minColumnGap = 18
)

// rowsOf returns the rows of a page from the top. The order of the lines in a PDF is arbitrary: the two columns of a
// letterhead may alternate, and a signing tool adds the number last.
func rowsOf(page protocol.PageText) (rows []row) {
	var lines []row
	for _, l := range page.Lines {
		if len(l.Words) > 0 && !l.CustomEncoding {
			lines = append(lines, row{slices.Clone(l.Words), l.Bold})
		}
	}

	slices.SortStableFunc(lines, func(a, b row) int { return cmp.Compare(a.middle(), b.middle()) })
	for _, l := range lines {
		if last := len(rows) - 1; last >= 0 && l.middle()-rows[last].middle() < maxRowOffset {
			rows[last] = row{append(rows[last].words, l.words...), rows[last].bold && l.bold}
		} else {
			rows = append(rows, l)
		}
	}

	for _, r := range rows {
		slices.SortStableFunc(r.words, func(a, b protocol.TextWord) int { return cmp.Compare(a.Box[0], b.Box[0]) })
	}

	return rows
}

// columns splits a row at its wide gaps.
func (r row) columns() (out []row) {
	start := 0
	for i := 1; i <= len(r.words); i++ {
		if i == len(r.words) || r.words[i].Box[0]-r.words[i-1].Box[2] > minColumnGap {
			out = append(out, row{r.words[start:i], r.bold})
			start = i
		}
	}
	return out
}

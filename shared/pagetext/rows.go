package pagetext

import "sort"

// Row holds words that are at one height on the page, from left to right. It has at least one.
type Row struct {
	Words
	Lines []*Line // the line of each word, which has its style
}

// IsBold reports whether all words are in bold lines.
func (r Row) IsBold() bool {
	for _, l := range r.Lines {
		if !l.Bold {
			return false
		}
	}
	return true
}

// Slice returns the words from index from up to, but not including, to.
func (r Row) Slice(from, to int) Row { return Row{r.Words[from:to:to], r.Lines[from:to:to]} }

// Join returns r followed by the words of next. Like append, it may use the spare capacity of r.
func (r Row) Join(next Row) Row {
	return Row{append(r.Words, next.Words...), append(r.Lines, next.Lines...)}
}

// Cells splits the row at each ColumnGap.
func (r Row) Cells() (cells []Row) {
	start := 0
	for i := 1; i <= len(r.Words); i++ {
		if i == len(r.Words) || r.Words[i-1].Box.IsApartFrom(r.Words[i].Box, ColumnGap) {
			cells = append(cells, r.Slice(start, i))
			start = i
		}
	}
	return cells
}

// placed is a line, or one of its words, with its box.
type placed struct {
	line *Line
	word int // index in line.Words
	box  Box
}

// Rows returns copies of the page's words in rows from the top, whatever their order in the file: the two columns of a letterhead
// may alternate, and a signing tool adds the number last.
func (p Page) Rows() (rows []Row) {
	var lines []placed
	for i, l := range p.Lines {
		if len(l.Words) > 0 {
			lines = append(lines, placed{line: &p.Lines[i], box: l.Words.Box()})
		}
	}

	// Unlike slices.SortStableFunc, package sort adds no code to the browser client for each element type.
	sort.SliceStable(lines, func(i, j int) bool { return lines[i].box.Middle() < lines[j].box.Middle() })
	for len(lines) > 0 {
		n := countLinesOfFirstRow(lines)
		rows = append(rows, rowOf(lines[:n]))
		lines = lines[n:]
	}

	return rows
}

// countLinesOfFirstRow expects lines that are sorted from the top. Of the places where the row could end, it chooses the widest
// step, so that a column at another height cannot separate the two parts of a line with a blank.
func countLinesOfFirstRow(lines []placed) (count int) {
	first := lines[0].box
	widest := 0.0
	for i := 1; i < len(lines); i++ {
		box := lines[i].box
		if step := box.Middle() - lines[i-1].box.Middle(); step >= widest {
			count = i
			widest = step
		}

		// This is IsLevelWith for boxes that are cut to the smaller height. A taller line would otherwise join the rows beside it.
		height := min(first.Height(), box.Height())
		isLevel := height-(box.Middle()-first.Middle()) > float64(SameRow)*height
		if !isLevel {
			return max(count, 1)
		}
	}

	return len(lines)
}

func rowOf(lines []placed) (r Row) {
	var words []placed
	for _, l := range lines {
		for i, w := range l.line.Words {
			words = append(words, placed{line: l.line, word: i, box: w.Box})
		}
	}

	sort.SliceStable(words, func(i, j int) bool { return words[i].box.Left() < words[j].box.Left() })
	for _, w := range words {
		r.Words = append(r.Words, w.line.Words[w.word])
		r.Lines = append(r.Lines, w.line)
	}

	return r
}

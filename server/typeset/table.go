package typeset

import "cmp"

// Column describes one table column.
type Column struct {
	Title string
	Width float64 // relative to the other columns, which together fill the text width
	Align string  // L, C, R; L by default
}

// Row is a row of a table.
type Row struct {
	Cells []string
}

// Table describes a table. Its header is repeated on every page.
type Table struct {
	Columns      []Column
	Size         float64 // font size; 0 means 12
	PlainHeader  bool    // no shading in the header
	MinRowHeight float64 // leaves room for handwriting
	KeepTogether bool    // do not break the table, unless it is taller than half a page
}

const cellPad, spaceBelowTable = 1.1, 4

// tableWriter writes a table row by row.
type tableWriter struct {
	d                  *Doc
	t                  Table
	widths             []float64
	lastPageWithHeader int // the last page with a header; 0 before the first row
}

// startTable returns a writer for the table's rows. The header is drawn with the first row.
func (d *Doc) startTable(t Table) *tableWriter {
	if t.Size == 0 {
		t.Size = 12
	}

	s := &tableWriter{d: d, t: t}
	total := 0.0
	for _, c := range t.Columns {
		total += c.Width
	}

	for _, c := range t.Columns {
		s.widths = append(s.widths, c.Width/total*d.ContentWidth())
	}

	return s
}

// DrawTable draws a whole table and a small space below it.
func (d *Doc) DrawTable(t Table, rows []Row) {
	s := d.startTable(t)
	if t.KeepTogether && s.writeUnbroken(rows) {
		return
	}

	for _, r := range rows {
		s.writeRow(r)
	}

	if len(rows) == 0 {
		s.ensureSpace(0) // an empty table still gets its header
	}

	d.AddVerticalSpace(spaceBelowTable)
}

func (s *tableWriter) headerHeight() float64 {
	lines := 0
	for i, c := range s.t.Columns {
		lines = max(lines, len(s.wrap(c.Title, "B", s.widths[i])))
	}
	return float64(lines)*s.d.lineSpacing(s.t.Size) + 2*cellPad
}

func (s *tableWriter) drawHead() {
	x := s.d.LeftMargin()
	height := s.headerHeight()
	for i, c := range s.t.Columns {
		s.drawCellBox(x, s.d.y, s.widths[i], height, !s.t.PlainHeader)
		s.drawCell(s.wrap(c.Title, "B", s.widths[i]), x, s.d.y, s.widths[i], height, "C")
		x += s.widths[i]
	}
	s.d.y += height
}

func (s *tableWriter) wrap(text, style string, width float64) [][]word {
	p := ParagraphStyle{Size: s.t.Size}
	return s.d.breakLines(s.d.parseWords(text, style, s.t.Size), p, width-2*cellPad)
}

func (s *tableWriter) drawCellBox(x, y, w, h float64, shaded bool) {
	s.d.pdf.SetDrawColor(70, 78, 86)
	s.d.pdf.SetLineWidth(0.18)
	mode := "D"
	if shaded {
		s.d.pdf.SetFillColor(226, 235, 242)
		mode = "FD"
	}
	s.d.pdf.Rect(x, y, w, h, mode)
}

func (s *tableWriter) drawCell(lines [][]word, x, y, w, h float64, align string) {
	lh := s.d.lineSpacing(s.t.Size)
	keep := s.d.y
	s.d.y = y + (h-float64(len(lines))*lh)/2
	for _, line := range lines {
		s.d.drawLine(line, x+cellPad, w-2*cellPad, ParagraphStyle{Size: s.t.Size, Align: align}, true)
		s.d.y += lh
	}
	s.d.y = keep
}

// ensureSpace starts a new page if content of the given height does not fit on the current page. It repeats the table
// header on the new page.
func (s *tableWriter) ensureSpace(height float64) {
	s.d.drawDeferredBlock()
	if s.lastPageWithHeader == 0 {
		height = max(height, 3*s.d.lineSpacing(s.t.Size)) + s.headerHeight()
	}

	s.d.EnsureSpace(height)
	if page := s.d.pdf.PageNo(); page != s.lastPageWithHeader {
		s.lastPageWithHeader = page
		s.drawHead()
	}
}

// writeRow writes one table row. If the row does not fit on the current page, it starts a new page and repeats the
// table header first.
func (s *tableWriter) writeRow(r Row) {
	cells, height := s.layOutRow(r)
	if !s.fitsOnPage(height) {
		s.splitRow(cells)
		return
	}

	s.d.drawDeferredBlock()
	total := height
	if s.lastPageWithHeader == 0 {
		total = max(height, 3*s.d.lineSpacing(s.t.Size)) + s.headerHeight()
	}

	s.d.deferBlock(total, func() {
		s.ensureSpace(height)
		s.drawRow(cells, height)
	})
}

// layOutRow returns the lines of each cell, and the row's height.
func (s *tableWriter) layOutRow(r Row) (cells [][][]word, height float64) {
	if len(r.Cells) != len(s.widths) {
		s.d.fail("a row has %d cells, the table %d columns", len(r.Cells), len(s.widths))
		return nil, 0
	}

	cells = make([][][]word, len(s.widths))
	height = s.t.MinRowHeight
	for i, text := range r.Cells {
		cells[i] = s.wrap(text, "", s.widths[i])
		height = max(height, float64(len(cells[i]))*s.d.lineSpacing(s.t.Size)+2*cellPad)
	}

	return cells, height
}

// writeUnbroken writes the table as one block, and reports false if it is too tall for that.
func (s *tableWriter) writeUnbroken(rows []Row) bool {
	total := s.headerHeight() + spaceBelowTable
	for _, r := range rows {
		_, height := s.layOutRow(r)
		total += height
	}

	if !s.fitsOnPage(2 * total) {
		return false
	}

	s.d.deferBlock(total, func() {
		s.d.EnsureSpace(total)
		s.drawHead()
		for _, r := range rows {
			s.drawRow(s.layOutRow(r))
		}
		s.d.y += spaceBelowTable
	})

	return true
}

// fitsOnPage reports whether a row of this height fits below the header on an empty page.
func (s *tableWriter) fitsOnPage(height float64) bool {
	_, page := s.d.PageSize()
	return height+s.headerHeight() <= page-s.d.opt.Margins[0]-s.d.opt.Margins[2]
}

// splitRow writes a row that is taller than a page across several pages.
func (s *tableWriter) splitRow(cells [][][]word) {
	lh := s.d.lineSpacing(s.t.Size)
	for left := true; left; {
		s.ensureSpace(3*lh + 2*cellPad)
		available := max(1, int((s.d.RemainingHeight()-2*cellPad)/lh))

		most := 0
		part := make([][][]word, len(cells))
		left = false
		for i, lines := range cells {
			n := min(available, len(lines))
			part[i], cells[i] = lines[:n], lines[n:]
			most = max(most, n)
			left = left || len(cells[i]) > 0
		}

		s.drawRow(part, float64(most)*lh+2*cellPad)
	}
}

func (s *tableWriter) drawRow(cells [][][]word, height float64) {
	x := s.d.LeftMargin()
	for i, lines := range cells {
		s.drawCellBox(x, s.d.y, s.widths[i], height, false)
		s.drawCell(lines, x, s.d.y, s.widths[i], height, cmp.Or(s.t.Columns[i].Align, "L"))
		x += s.widths[i]
	}
	s.d.y += height
}

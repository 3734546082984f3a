package typeset

// Column describes one table column.
type Column struct {
	Title string
	Width float64 // relative to the other columns, which together fill the text width
	Align string  // L, C, R; L by default
}

// HeadCell is a cell of a multi-row table header. Row and Col start at 0; a span of 0 means 1.
type HeadCell struct {
	Text             string
	Row, Col         int
	RowSpan, ColSpan int
}

// Row is a row of a table.
type Row struct {
	Cells []string
	Style string // "", "B", "I"
	Fill  *Color
	// Span extends the second cell over the rest of the row, for group titles.
	Span bool
}

// Table describes a table. Its header is repeated on every page.
type Table struct {
	Columns       []Column
	Head          []HeadCell // if empty, one row of column titles
	NumberColumns bool       // adds a row (1), (2), ... to the header
	Size          float64    // font size; 0 means 12
	Zebra         bool       // lightly fills every second row
	PlainHeader   bool       // no shading in the header
	MinRowHeight  float64    // leaves room for handwriting
}

const cellPad = 1.1

// Fill colours of tables.
var (
	headFill  = Color{226, 235, 242}
	groupFill = Color{242, 244, 240}
	zebraFill = Color{247, 249, 251}
)

// GroupFill returns the fill colour of group rows.
func GroupFill() *Color { c := groupFill; return &c }

// TableWriter writes a table row by row.
type TableWriter struct {
	d                  *Doc
	t                  Table
	widths             []float64
	rowCount           int
	lastPageWithHeader int // the last page with a header; 0 before the first row
}

// StartTable returns a writer for the table's rows. The header is drawn with the first row.
func (d *Doc) StartTable(t Table) *TableWriter {
	if t.Size == 0 {
		t.Size = 12
	}
	if len(t.Head) == 0 {
		for i, c := range t.Columns {
			t.Head = append(t.Head, HeadCell{Text: c.Title, Col: i})
		}
	}
	s := &TableWriter{d: d, t: t}
	total := 0.0
	for _, c := range t.Columns {
		total += c.Width
	}
	for _, c := range t.Columns {
		s.widths = append(s.widths, c.Width/total*d.ContentWidth())
	}
	return s
}

// totalHeaderHeight returns the height of the whole header.
func (s *TableWriter) totalHeaderHeight() (height float64) {
	if s.t.NumberColumns {
		height = s.columnNumberRowHeight()
	}
	for _, h := range s.headerRowHeights() {
		height += h
	}
	return height
}

// columnNumberRowHeight returns the height of the header row that shows the column numbers (1), (2) and so on.
func (s *TableWriter) columnNumberRowHeight() float64 { return LineHeight(s.t.Size-1.5) + cellPad }

// DrawTable draws a whole table and a small space below it.
func (d *Doc) DrawTable(t Table, rows []Row) {
	s := d.StartTable(t)
	for _, r := range rows {
		s.WriteRow(r)
	}
	s.End()
}

// End finishes the table and adds space below it.
func (s *TableWriter) End() {
	if s.rowCount == 0 {
		s.EnsureSpace(0) // an empty table still gets its header
	}
	s.d.AddVerticalSpace(4)
}

func (s *TableWriter) headerRowCount() int {
	rows := 1
	for _, c := range s.t.Head {
		rows = max(rows, c.Row+max(c.RowSpan, 1))
	}
	return rows
}

func (s *TableWriter) spanWidth(col, span int) float64 {
	w := 0.0
	for i := col; i < col+max(span, 1); i++ {
		w += s.widths[i]
	}
	return w
}

// headerRowHeights returns the height of each header row. If a cell spans several rows and needs more height, the last
// of those rows is enlarged.
func (s *TableWriter) headerRowHeights() []float64 {
	heights := make([]float64, s.headerRowCount())
	for span := 1; span <= len(heights); span++ {
		for _, c := range s.t.Head {
			if max(c.RowSpan, 1) != span {
				continue
			}
			lines := s.wrap(c.Text, "B", s.spanWidth(c.Col, c.ColSpan))
			need := float64(len(lines))*LineHeight(s.t.Size) + 2*cellPad
			have := 0.0
			for r := c.Row; r < c.Row+span; r++ {
				have += heights[r]
			}
			if need > have {
				heights[c.Row+span-1] += need - have
			}
		}
	}
	return heights
}

func (s *TableWriter) drawHead() {
	heights := s.headerRowHeights()
	top := s.d.y
	at := make([]float64, len(heights)+1)
	at[0] = top
	for i, h := range heights {
		at[i+1] = at[i] + h
	}
	fill := &headFill
	if s.t.PlainHeader {
		fill = nil
	}
	for _, c := range s.t.Head {
		x := s.d.LeftMargin() + s.widthBeforeColumn(c.Col)
		y, h := at[c.Row], at[c.Row+max(c.RowSpan, 1)]-at[c.Row]
		s.drawCellWithBox(x, y, s.spanWidth(c.Col, c.ColSpan), h, c.Text, "B", "C", fill)
	}
	s.d.y = at[len(heights)]
	if s.t.NumberColumns {
		h := s.columnNumberRowHeight()
		for i := range s.widths {
			x := s.d.LeftMargin() + s.widthBeforeColumn(i)
			s.drawCellBox(x, s.d.y, s.widths[i], h, nil)
			s.d.DrawTextInBox(x, s.d.y+cellPad/2, s.widths[i], "("+Number(int64(i+1))+")", "I", s.t.Size-1.5, "C")
		}
		s.d.y += h
	}
}

func (s *TableWriter) widthBeforeColumn(col int) float64 {
	w := 0.0
	for i := range col {
		w += s.widths[i]
	}
	return w
}

func (s *TableWriter) wrap(text, style string, width float64) [][]word {
	p := ParagraphStyle{Size: s.t.Size}
	return s.d.breakLines(s.d.parseWords(text, style, s.t.Size), p, width-2*cellPad)
}

func (s *TableWriter) drawCellBox(x, y, w, h float64, fill *Color) {
	s.d.pdf.SetDrawColor(70, 78, 86)
	s.d.pdf.SetLineWidth(0.18)
	mode := "D"
	if fill != nil {
		s.d.pdf.SetFillColor(fill.R, fill.G, fill.B)
		mode = "FD"
	}
	s.d.pdf.Rect(x, y, w, h, mode)
}

func (s *TableWriter) drawCellWithBox(x, y, w, h float64, text, style, align string, fill *Color) {
	s.drawCellBox(x, y, w, h, fill)
	s.drawCell(s.wrap(text, style, w), x, y, w, h, align)
}

func (s *TableWriter) drawCell(lines [][]word, x, y, w, h float64, align string) {
	lh := LineHeight(s.t.Size)
	keep := s.d.y
	s.d.y = y + (h-float64(len(lines))*lh)/2
	for _, line := range lines {
		s.d.drawLine(line, x+cellPad, w-2*cellPad, ParagraphStyle{Size: s.t.Size, Align: align}, true)
		s.d.y += lh
	}
	s.d.y = keep
}

// EnsureSpace starts a new page if content of the given height does not fit on the current page. It repeats the table
// header on the new page.
func (s *TableWriter) EnsureSpace(height float64) {
	s.d.drawDeferredBlock()
	if s.lastPageWithHeader == 0 {
		height = max(height, 3*LineHeight(s.t.Size)) + s.totalHeaderHeight()
	}
	s.d.EnsureSpace(height)
	if page := s.d.pdf.PageNo(); page != s.lastPageWithHeader {
		s.lastPageWithHeader = page
		s.drawHead()
	}
}

// WriteRow writes one table row. If the row does not fit on the current page, Row starts a new page and repeats the
// table header first.
func (s *TableWriter) WriteRow(r Row) {
	if s.t.Zebra && r.Fill == nil && s.rowCount%2 == 1 {
		r.Fill = &zebraFill
	}
	s.rowCount++
	widths := s.widths
	if r.Span {
		widths = []float64{s.widths[0], s.d.ContentWidth() - s.widths[0]}
	}
	if len(r.Cells) != len(widths) {
		s.d.fail("a row has %d cells, the table %d columns", len(r.Cells), len(widths))
		return
	}
	cells := make([][][]word, len(widths))
	height := s.t.MinRowHeight
	for i, text := range r.Cells {
		cells[i] = s.wrap(text, r.Style, widths[i])
		height = max(height, float64(len(cells[i]))*LineHeight(s.t.Size)+2*cellPad)
	}
	keep := height
	if r.Span {
		keep += 2 * LineHeight(s.t.Size)
	}
	if !s.fitsOnPage(height) {
		s.splitRow(r, cells, widths)
		return
	}
	s.d.drawDeferredBlock()
	total := keep
	if s.lastPageWithHeader == 0 {
		total = max(keep, 3*LineHeight(s.t.Size)) + s.totalHeaderHeight()
	}
	s.d.deferBlock(total, func() {
		s.EnsureSpace(keep)
		s.drawRow(r, cells, widths, height)
	})
}

// fitsOnPage reports whether a row of this height fits below the header on an empty page.
func (s *TableWriter) fitsOnPage(height float64) bool {
	_, page := s.d.PageSize()
	return height+s.totalHeaderHeight() <= page-s.d.opt.Margins[0]-s.d.opt.Margins[2]
}

// splitRow writes a row that is taller than a page across several pages.
func (s *TableWriter) splitRow(r Row, cells [][][]word, widths []float64) {
	lh := LineHeight(s.t.Size)
	for left := true; left; {
		s.EnsureSpace(3*lh + 2*cellPad)
		available, most := max(1, int((s.d.RemainingHeight()-2*cellPad)/lh)), 0
		part := make([][][]word, len(cells))
		left = false
		for i, lines := range cells {
			n := min(available, len(lines))
			part[i], cells[i] = lines[:n], lines[n:]
			most = max(most, n)
			left = left || len(cells[i]) > 0
		}
		s.drawRow(r, part, widths, float64(most)*lh+2*cellPad)
	}
}

func (s *TableWriter) drawRow(r Row, cells [][][]word, widths []float64, height float64) {
	x := s.d.LeftMargin()
	for i, lines := range cells {
		s.drawCellBox(x, s.d.y, widths[i], height, r.Fill)
		align := s.t.Columns[i].Align
		if align == "" || r.Span && i == 1 {
			align = "L"
		}
		s.drawCell(lines, x, s.d.y, widths[i], height, align)
		x += widths[i]
	}
	s.d.y += height
}

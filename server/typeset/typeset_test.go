package typeset

import (
	"bytes"
	"io"
	"slices"
	"strings"
	"testing"
)

func TestNumber(t *testing.T) {
	for in, want := range map[int64]string{0: "0", 7: "7", 999: "999", 1000: "1.000", -12480: "-12.480", 1234567: "1.234.567"} {
		if got := Number(in); got != want {
			t.Errorf("Number(%d) = %q, want %q", in, got, want)
		}
	}
}

func TestDecimal(t *testing.T) {
	for _, c := range []struct {
		v      float64
		digits int
		want   string
	}{
		{10.4, 1, "10,4"},
		{9.96, 1, "10,0"},
		{-0.04, 1, "0,0"},
		{1234.5, 2, "1.234,50"},
		{-3.25, 1, "-3,3"},
		{12.07, 2, "12,07"},
		{5, 0, "5"},
	} {
		if got := FormatDecimal(c.v, c.digits); got != c.want {
			t.Errorf("Decimal(%v, %d) = %q, want %q", c.v, c.digits, got, c.want)
		}
	}

	if got := FormatPercent(1, 0); got != "-" {
		t.Errorf("Percent of nothing = %q", got)
	}
}

func TestRowWithWrongNumberOfCellsIsAnError(t *testing.T) {
	d := New(Options{Title: "Bảng"})
	d.DrawTable(Table{Columns: []Column{{Title: "A", Width: 1}, {Title: "B", Width: 1}}}, []Row{{Cells: []string{"một"}}})
	if err := d.Write(&bytes.Buffer{}); err == nil {
		t.Error("no error")
	}
}

func TestMarkupParsing(t *testing.T) {
	d := New(Options{})
	var got []string
	for _, w := range d.parseWords("Có **10/19 thành viên**, __tán thành__", "", 14) {
		glue := ""
		if w.noSpaceBefore {
			glue = "+"
		}
		got = append(got, glue+w.text+"/"+w.style)
	}

	want := "Có/ 10/19/B thành/B viên/B +,/ tán/I thành/I"
	if s := strings.Join(got, " "); s != want {
		t.Errorf("words are %q, want %q", s, want)
	}
}

func TestLinesFitTheirWidth(t *testing.T) {
	d := New(Options{})
	text := strings.Repeat("Ủy ban nhân dân thành phố xem xét, quyết định ", 12)

	p := ParagraphStyle{Size: 14, Indent: 12.7, Align: "J"}
	lines := d.breakLines(d.parseWords(text, "", p.Size), p, 120)
	count := 0
	for i, line := range lines {
		used := 0.0
		for j, w := range line {
			used += w.width
			if j > 0 {
				used += d.TextWidth(" ", "", p.Size)
			}
			count++
		}

		available := 120.0
		if i == 0 {
			available -= p.Indent
		}
		if used > available+0.01 {
			t.Errorf("line %d takes %.2f of %.2f mm", i, used, available)
		}
	}

	if count != len(strings.Fields(text)) {
		t.Errorf("%d words in lines, %d in the text", count, len(strings.Fields(text)))
	}
}

// A heading must never be the last thing on a page. The next line of text, or the header and first row of the next
// table, must be on the heading's page.
func TestHeadingStaysWithNextBlock(t *testing.T) {
	long := strings.Repeat("Ủy ban nhân dân thành phố xem xét, quyết định. ", 12)
	for name, next := range map[string]func(d *Doc){
		"a line": func(d *Doc) { d.Text("Số phiếu thu được: 17.") },
		"a table": func(d *Doc) {
			d.DrawTable(Table{Columns: []Column{{Title: "Họ và tên", Width: 1}}}, []Row{{Cells: []string{long}}})
		},
		"a box": func(d *Doc) { d.Checkbox("Tán thành", true) },
		"a heading": func(d *Doc) {
			d.Section("1. Thu ngân sách", -1)
			d.Text("Thu được.")
		},
	} {
		d := New(Options{})
		for y := 150.0; y < 277; y += 3 {
			d.NewPage()
			d.y = y
			d.Section("II. KẾT QUẢ, "+long[:len(long)/6], -1)
			stands := 0
			draw := d.pendingHeadings[0].draw
			d.pendingHeadings[0].draw = func() {
				draw()
				stands = d.pdf.PageNo()
			}
			next(d)
			if last := d.Pages(); stands != last {
				t.Errorf("from %.0f mm on: the heading is on page %d, %s on page %d", y, stands, name, last)
			}
		}

		if err := d.Write(&bytes.Buffer{}); err != nil {
			t.Error(err)
		}
	}
}

func TestTrailingHeadingIsDrawn(t *testing.T) {
	d := New(Options{})
	d.Section("IV. KẾT LUẬN", 0)
	if y := d.Y(); y <= d.opt.Margins[0] {
		t.Error("nothing was set")
	}
}

func TestTallRowContinuesOnNextPage(t *testing.T) {
	d := New(Options{})
	d.Text("Bảng tổng hợp")
	long := strings.Repeat("Đề nghị bổ sung giải trình về nguồn vốn. ", 200)
	s := d.startTable(Table{Columns: []Column{{Title: "Họ và tên", Width: 1}, {Title: "Ý kiến", Width: 2}}})
	lines := len(s.wrap(long, "", s.widths[1]))

	for range 3 {
		s.writeRow(Row{Cells: []string{"Nguyễn Văn An", long}})
		if d.RemainingHeight() < 0 {
			t.Fatalf("%.0f mm lie below the edge", -d.RemainingHeight())
		}
	}

	_, page := d.PageSize()
	if least := 3 * float64(lines) * LineHeight(12) / page; float64(d.pdf.PageNo()) < least {
		t.Errorf("%d pages for %d lines three times", d.pdf.PageNo(), lines)
	}
	if err := d.Write(io.Discard); err != nil {
		t.Error(err)
	}
}

func TestOnlyAWordWiderThanItsColumnIsSplit(t *testing.T) {
	d := New(Options{})
	for text, want := range map[string]string{
		"1.500.000.000": "1.500.000.000|", "Số 185/VKTQG-QLKH": "Số|185/VKTQG-|QLKH|", "WWWWWWWWWW": "WWWWWW|WWWW|", "____": "_ _ _ _|",
	} {
		if got := strings.Join(d.WrapText(Sanitize(text), "", 12, 27.8), "|") + "|"; got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

func TestShortTableIsKeptTogether(t *testing.T) {
	table := Table{Columns: []Column{{Title: "Ký tên", Width: 1}}, MinRowHeight: 13, KeepTogether: true}
	for y := 200.0; y < 277; y += 3 {
		d := New(Options{})
		d.NewPage()
		d.y = y
		first := d.pdf.PageNo()
		d.DrawTable(table, slices.Repeat([]Row{{Cells: []string{"Lê Văn D."}}}, 3))
		if d.Pages() > first && d.y < d.opt.Margins[0]+3*table.MinRowHeight {
			t.Errorf("from %.0f mm on, the next page has only %.0f mm of the table", y, d.y-d.opt.Margins[0])
		}
	}
}

package generator

import (
	"io"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/xuri/excelize/v2"
)

// workbook builds an Excel file, sheet by sheet and row by row. A printed sheet is as wide as one A4 landscape page. A
// workbook remembers the first error that occurs.
type workbook struct {
	f         *excelize.File
	sheetName string
	widths    []float64 // of the columns, in characters
	rows      int
	err       error
}

// newWorkbook creates a workbook with one sheet and columns of the given widths, in characters.
func newWorkbook(sheet string, widths ...float64) *workbook {
	b := &workbook{f: excelize.NewFile()}
	b.recordErr(b.f.SetSheetName("Sheet1", sheet))
	b.addSheet(sheet, widths...)
	return b
}

// addSheet starts a sheet, to which all further rows are added.
func (b *workbook) addSheet(sheet string, widths ...float64) {
	const a4 = 9 // paper size in ECMA-376
	b.sheetName = sheet
	b.widths = widths
	b.rows = 0
	_, err := b.f.NewSheet(sheet) // does nothing if the sheet exists
	b.recordErr(err)

	for i, width := range widths {
		column, _ := excelize.ColumnNumberToName(i + 1) // cannot fail for a positive number
		b.recordErr(b.f.SetColWidth(sheet, column, column, width))
	}

	size := a4
	orientation := "landscape"
	pagesWide := 1
	pagesTall := 0
	fit := true // 0 means as many as needed
	b.recordErr(b.f.SetSheetProps(sheet, &excelize.SheetPropsOptions{FitToPage: &fit}))

	b.recordErr(b.f.SetPageLayout(sheet, &excelize.PageLayoutOptions{
		Size:        &size,
		Orientation: &orientation,
		FitToWidth:  &pagesWide,
		FitToHeight: &pagesTall,
	}))
}

// write writes the workbook to w and releases the workbook's resources. If an earlier step failed, write returns the
// first error instead of writing.
func (b *workbook) write(w io.Writer) error {
	defer func() { _ = b.f.Close() }() // it exists only in memory
	if b.err != nil {
		return b.err
	}
	return b.f.Write(w)
}

func (b *workbook) recordErr(err error) {
	if b.err == nil {
		b.err = err
	}
}

// cell returns the name of a cell in the last row. Columns start at 1.
func (b *workbook) cell(column int) string {
	name, err := excelize.CoordinatesToCellName(column, b.rows)
	b.recordErr(err)
	return name
}

func (b *workbook) setStyle(from, to int, style excelize.Style) {
	id, err := b.f.NewStyle(&style)
	b.recordErr(err)
	b.recordErr(b.f.SetCellStyle(b.sheetName, b.cell(from), b.cell(to), id))
}

func sheetFont(bold bool) *excelize.Font {
	return &excelize.Font{Family: "Calibri", Size: 11, Bold: bold}
}

// setHeight sets the height of the last row, in lines of text. Excel does not adjust the height automatically for
// merged cells, and LibreOffice does not adjust it for wrapped text.
func (b *workbook) setHeight(lines int) {
	const lineHeight = 16 // points
	b.recordErr(b.f.SetRowHeight(b.sheetName, b.rows, float64(min(lines*lineHeight, excelize.MaxRowHeight))))
}

// wrappedLines estimates how many lines text takes in a column of width characters, allowing for breaks between words.
func wrappedLines(text string, width float64) (lines int) {
	for line := range strings.SplitSeq(text, "\n") {
		lines += 1 + int(1.1*float64(utf8.RuneCountInString(line))/width)
	}
	return lines
}

// addTitles adds a bold title, further lines and an empty row. Each line spans all columns.
func (b *workbook) addTitles(title string, lines ...string) {
	width := 0.0
	for _, w := range b.widths {
		width += w
	}

	for i, line := range append([]string{title}, lines...) {
		b.rows++
		b.recordErr(b.f.SetCellStr(b.sheetName, b.cell(1), line))
		b.recordErr(b.f.MergeCell(b.sheetName, b.cell(1), b.cell(len(b.widths))))
		b.setStyle(1, 1, excelize.Style{Font: sheetFont(i == 0), Alignment: &excelize.Alignment{Horizontal: "center", WrapText: true}})
		b.setHeight(wrappedLines(line, width))
	}

	b.rows++
}

// tableStyle returns the style of a table cell: ruled, with wrapped text.
func tableStyle() excelize.Style {
	style := excelize.Style{Alignment: &excelize.Alignment{WrapText: true, Vertical: "top"}}
	for _, side := range []string{"left", "right", "top", "bottom"} {
		style.Border = append(style.Border, excelize.Border{Type: side, Color: "000000", Style: 1})
	}
	return style
}

// addHeader adds the row of column titles.
func (b *workbook) addHeader(titles []string) {
	b.rows++
	b.recordErr(b.f.SetSheetRow(b.sheetName, b.cell(1), &titles))
	style := tableStyle()
	style.Font = sheetFont(true)
	b.setStyle(1, len(b.widths), style)

	lines := 1
	for i, title := range titles {
		lines = max(lines, wrappedLines(title, b.widths[i]))
	}

	b.setHeight(lines)
}

// timeOfDay is a cell value in the form "15:04", or "" for an empty cell.
type timeOfDay string

// addRow adds a table row. A time.Time becomes a date in its own zone, or an empty cell if it is zero. A string is
// never treated as a number or a formula.
func (b *workbook) addRow(cells ...any) {
	b.rows++
	b.setStyle(1, len(b.widths), tableStyle())

	lines := 1
	for i, value := range cells {
		switch value := value.(type) {
		case time.Time:
			if !value.IsZero() {
				b.setFormatted(i+1, time.Date(value.Year(), value.Month(), value.Day(), 0, 0, 0, 0, time.UTC), "dd/mm/yyyy")
			}
		case timeOfDay:
			if t, err := time.Parse("15:04", string(value)); err == nil {
				b.setFormatted(i+1, float64(t.Hour()*60+t.Minute())/(24*60), "hh:mm") // a fraction of a day
			}
		case percent:
			b.setFormatted(i+1, float64(value)/100, "0.0%")
		case string:
			lines = max(lines, wrappedLines(value, b.widths[i]))
			b.recordErr(b.f.SetCellStr(b.sheetName, b.cell(i+1), value))
		default:
			b.recordErr(b.f.SetCellValue(b.sheetName, b.cell(i+1), value))
		}
	}

	b.setHeight(lines)
}

// setFormatted sets a table cell of the last row to a value with an Excel number format.
func (b *workbook) setFormatted(column int, value any, format string) {
	b.recordErr(b.f.SetCellValue(b.sheetName, b.cell(column), value))
	style := tableStyle()
	style.CustomNumFmt = &format
	b.setStyle(column, column, style)
}

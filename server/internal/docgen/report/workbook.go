package report

import "github.com/xuri/excelize/v2"

// workbook appends rows to one sheet and records the first error.
type workbook struct {
	f     *excelize.File
	sheet string
	rows  int
	err   error
}

// newWorkbook creates a workbook with one sheet. bold is the style ID for headings.
func newWorkbook(sheet string) (out *workbook, bold int, err error) {
	f := excelize.NewFile()
	if err := f.SetSheetName("Sheet1", sheet); err != nil {
		return nil, 0, err
	}
	bold, err = f.NewStyle(&excelize.Style{Font: &excelize.Font{Bold: true}, Alignment: &excelize.Alignment{WrapText: true, Vertical: "top"}})
	return &workbook{f: f, sheet: sheet}, bold, err
}

// close releases the workbook, which exists only in memory.
func (b *workbook) close() { _ = b.f.Close() }

func (b *workbook) setColumnWidths(all ...float64) {
	for i, width := range all {
		column, _ := excelize.ColumnNumberToName(i + 1) // cannot fail for a positive number
		b.recordErr(b.f.SetColWidth(b.sheet, column, column, width))
	}
}

func (b *workbook) recordErr(err error) {
	if b.err == nil {
		b.err = err
	}
}

func (b *workbook) addRow(style int, cells ...string) {
	b.rows++
	for i, c := range cells {
		at, err := excelize.CoordinatesToCellName(i+1, b.rows)
		b.recordErr(err)
		b.recordErr(b.f.SetCellStr(b.sheet, at, c))
		if style != 0 {
			b.recordErr(b.f.SetCellStyle(b.sheet, at, at, style))
		}
	}
}

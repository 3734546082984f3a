// Package orgsheet exchanges a room's units, people and positions with an XLSX workbook that has one row per position.
//
// Export writes the workbook. Read parses one, and Preview reports what it would change without changing anything. The
// client applies a preview with the ordinary commands, which check every permission again.
package orgsheet

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/xuri/excelize/v2"

	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// Errors for a workbook that cannot be imported at all.
var (
	ErrUnreadable  = errors.New("not a readable XLSX workbook")
	ErrNoHeader    = errors.New("no sheet has a column of names or units")
	ErrTooManyRows = errors.New("too many rows")
)

// The columns, in the order of the export.
const (
	nameColumn = iota
	titleColumn
	unitColumn
	fromColumn
	untilColumn
	orderColumn
	mailColumn
	phoneColumn
	idColumn
	honorificColumn
	columnCount
)

// columns holds each column's width in characters and its accepted headings. The export uses the first heading.
var columns = [columnCount]struct {
	width    float64
	headings []string
}{
	{26, []string{"Họ và tên", "Họ tên", "Name", "Full name"}},
	{28, []string{"Chức vụ", "Chức danh", "Position", "Title"}},
	{50, []string{"Đơn vị", "Cơ quan", "Cơ quan, đơn vị", "Đơn vị công tác", "Phòng ban", "Unit"}},
	{12, []string{"Từ ngày", "From"}},
	{12, []string{"Đến ngày", "Until"}},
	{8, []string{"Thứ tự", "Order"}},
	{28, []string{"Thư điện tử", "Địa chỉ thư điện tử", "Email", "E-mail"}},
	{14, []string{"Điện thoại", "Số điện thoại", "Di động", "SĐT", "Phone"}},
	{38, []string{"Mã", "Mã cán bộ", "ID"}},
	{10, []string{"Xưng hô", "Danh xưng", "Ông/Bà", "Giới tính", "Form of address"}},
}

const (
	pathSeparator    = ">" // between the levels of a unit's path
	maxHeaderRow     = 20  // titles may precede the header
	maxUnpackedBytes = 40 << 20
	maxTextBytes     = 10 << 20 // of all rows; many cells can refer to one long text
)

// Office is the data that a workbook is made from or compared with.
type Office struct {
	Roster roster.State
	// Scope limits the export and the import to the units of their user.
	Scope org.Scope
	// Contacts is nil if the user may not read contact details.
	Contacts map[roster.PersonID]roster.Contact
}

// exportRows returns the positions by unit, a row for each unit without any, and last the people outside the tree.
func (o Office) exportRows() (rows [][]any) {
	row := func(p roster.Person, title, unit string, period org.Period) []any {
		c := o.Contacts[p.ID]
		return []any{p.Name, title, unit, period.From, period.Until, p.Order, c.Mail, c.Phone, string(p.ID), p.Honorific.Word()}
	}
	rowsByUnit := map[org.UnitID][][]any{}
	for _, p := range o.Roster.SortedPeople() {
		if p.Kind != roster.KindPerson { // the import supports only staff accounts
			continue
		}
		positions := o.Roster.Org.PositionsOf(p.ID)
		for _, x := range positions {
			rowsByUnit[x.Unit] = append(rowsByUnit[x.Unit], row(p, x.Title, o.Roster.Org.PathText(x.Unit), x.Period))
		}
		if len(positions) == 0 {
			rowsByUnit[""] = append(rowsByUnit[""], row(p, "", "", org.Period{}))
		}
	}

	for _, unit := range o.Roster.Org.Descendants("") {
		if !o.Roster.Org.MayManage(o.Scope, unit) {
			continue
		}

		if len(rowsByUnit[unit]) == 0 {
			rows = append(rows, []any{nil, nil, o.Roster.Org.PathText(unit)})
		} else {
			rows = append(rows, rowsByUnit[unit]...)
		}
	}

	if o.Scope.Everything {
		rows = append(rows, rowsByUnit[""]...)
	}

	return rows
}

// Export writes the workbook. Text is never stored as a formula or a number.
func (o Office) Export(w io.Writer) error {
	const sheet = "Nhân sự"
	f := excelize.NewFile()
	defer func() { _ = f.Close() }() // it removes temporary files only

	dateFormat := "dd/mm/yyyy"
	bold, errBold := f.NewStyle(&excelize.Style{Font: &excelize.Font{Bold: true}})
	date, errDate := f.NewStyle(&excelize.Style{CustomNumFmt: &dateFormat})
	errName := f.SetSheetName("Sheet1", sheet)

	out, err := f.NewStreamWriter(sheet)
	if err := errors.Join(errBold, errDate, errName, err); err != nil {
		return err
	}

	var header []any
	for i, c := range columns {
		header = append(header, excelize.Cell{StyleID: bold, Value: c.headings[0]})
		err = errors.Join(err, out.SetColWidth(i+1, i+1, c.width))
	}

	err = errors.Join(err, out.SetPanes(&excelize.Panes{
		Freeze:      true,
		YSplit:      1,
		TopLeftCell: "A2",
		ActivePane:  "bottomLeft",
	}))

	for n, row := range append([][]any{header}, o.exportRows()...) {
		for i, value := range row {
			if day, ok := value.(org.Date); ok {
				cell := excelize.Cell{StyleID: date}
				if t, err := time.Parse(time.DateOnly, string(day)); err == nil {
					cell.Value = t
				}
				row[i] = cell
			}
		}
		err = errors.Join(err, out.SetRow("A"+strconv.Itoa(n+1), row))
	}

	if err := errors.Join(err, out.Flush()); err != nil {
		return err
	}

	return f.Write(w)
}

// Sheet holds the rows below the header of a workbook's first sheet that has one.
type Sheet struct {
	Rows     []Row
	Uses1904 bool // dates count from 1904
}

// Row is a row that is not empty, with its cells in the order of the export's columns.
type Row struct {
	Number int
	Cells  [columnCount]string
}

// Read parses a workbook. The error wraps ErrUnreadable, ErrNoHeader or ErrTooManyRows. A small file can take any
// amount of memory and time, so the server calls it only through ReadInWorker.
func Read(data []byte) (out Sheet, err error) {
	defer func() {
		if cause := recover(); cause != nil { // the file is untrusted
			err = fmt.Errorf("%w: %v", ErrUnreadable, cause)
		}
	}()

	f, err := excelize.OpenReader(bytes.NewReader(data), excelize.Options{
		UnzipSizeLimit:    maxUnpackedBytes,
		UnzipXMLSizeLimit: maxUnpackedBytes,
	})
	if err != nil {
		return out, fmt.Errorf("%w: %w", ErrUnreadable, err)
	}
	defer func() { _ = f.Close() }() // read-only

	if props, err := f.GetWorkbookProps(); err == nil && props.Date1904 != nil {
		out.Uses1904 = *props.Date1904
	}

	for _, sheet := range f.GetSheetList() {
		if out.Rows, err = readSheet(f, sheet); !errors.Is(err, ErrNoHeader) {
			return out, err
		}
	}

	return out, ErrNoHeader
}

func readSheet(f *excelize.File, sheet string) (out []Row, err error) {
	rows, err := f.Rows(sheet)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrUnreadable, err)
	}
	defer func() { _ = rows.Close() }() // read-only

	var indexByColumn map[int]int
	textBytes := 0
	for number := 1; rows.Next() && number <= excelize.TotalRows; number++ {
		if indexByColumn == nil && number > maxHeaderRow {
			break
		}

		cells, err := rows.Columns(excelize.Options{RawCellValue: true})
		switch {
		case err != nil:
			return nil, fmt.Errorf("%w: %w", ErrUnreadable, err)
		case len(cells) > 0 && number > protocol.MaxImportRows:
			return nil, ErrTooManyRows
		case indexByColumn == nil:
			indexByColumn = parseHeader(cells)
			continue
		}

		row := Row{Number: number}
		for column, i := range indexByColumn {
			if i < len(cells) {
				row.Cells[column] = strings.Join(strings.Fields(cells[i]), " ")
				textBytes += len(cells[i])
			}
		}

		if textBytes > maxTextBytes {
			return nil, ErrTooManyRows
		}
		if row.Cells != [columnCount]string{} {
			out = append(out, row)
		}
	}

	if indexByColumn == nil {
		return nil, ErrNoHeader
	}

	return out, nil
}

// parseHeader maps each known column to its index in the row. It returns nil if the row has neither names nor units.
func parseHeader(cells []string) map[int]int {
	out := map[int]int{}
	for column, c := range columns {
		for _, heading := range c.headings {
			want := text.FoldedForm(heading)
			if i := slices.IndexFunc(cells, func(cell string) bool { return text.FoldedForm(cell) == want }); i >= 0 {
				out[column] = i
				break
			}
		}
	}

	_, hasNames := out[nameColumn]
	if _, hasUnits := out[unitColumn]; !hasNames && !hasUnits {
		return nil
	}

	return out
}

// parseDate accepts an empty cell, a date cell, or text with the day first or in the form 2006-01-02.
func parseDate(cell string, uses1904 bool) (day org.Date, ok bool) {
	const minSerial, maxSerial = 10_000, 110_000 // 1927 to 2201; a smaller number is probably a year
	if serial, err := strconv.ParseFloat(cell, 64); err == nil {
		t, err := excelize.ExcelDateToTime(serial, uses1904)
		return org.Date(t.Format(time.DateOnly)), err == nil && serial >= minSerial && serial <= maxSerial
	}

	for _, layout := range []string{"2/1/2006", "2-1-2006", "2.1.2006", time.DateOnly, "2006-01-02T15:04:05"} {
		if t, err := time.Parse(layout, cell); err == nil {
			return org.Date(t.Format(time.DateOnly)), true
		}
	}

	return "", cell == ""
}

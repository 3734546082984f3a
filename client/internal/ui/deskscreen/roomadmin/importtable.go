package roomadmin

import (
	"encoding/csv"
	"slices"
	"strconv"
	"strings"

	"phonghop/client/internal/core/device"
	"phonghop/shared/domain/roster"
	"phonghop/shared/text"
)

// Limits for a pasted table: the number of people imported and the number of bytes parsed.
const (
	maxPastedRows  = 500
	maxPastedBytes = 1 << 20
)

// importRow is a parsed row of a pasted table.
type importRow struct {
	person  roster.Person // has an ID if already on the roster; then only the contact details are imported
	contact roster.Contact
	// errorTranslationKey is the i18n key of the reason why the row cannot be imported, or "".
	errorTranslationKey string
}

// columnIndexes holds the column of each field in a table, or -1 if it is absent.
type columnIndexes struct{ name, position, unit, sortOrder, mail, phone int }

// columnIndexAccessorsByHeading maps a column heading, in lower case without accents (see text.LowerWithoutAccents),
// to a function. The function returns the field of columnIndexes that stores that column's index.
var columnIndexAccessorsByHeading = map[string]func(*columnIndexes) *int{
	"ho va ten": nameColumnIndex, "ho ten": nameColumnIndex, "ten": nameColumnIndex, "name": nameColumnIndex, "full name": nameColumnIndex,
	"chuc vu": jobTitleColumnIndex, "chuc danh": jobTitleColumnIndex, "position": jobTitleColumnIndex,
	"don vi": unitColumnIndex, "co quan": unitColumnIndex, "co quan, don vi": unitColumnIndex, "don vi cong tac": unitColumnIndex, "phong ban": unitColumnIndex, "unit": unitColumnIndex,
	"thu tu": sortOrderColumnIndex, "stt": sortOrderColumnIndex, "tt": sortOrderColumnIndex, "order": sortOrderColumnIndex, "no": sortOrderColumnIndex,
	"thu dien tu": emailColumnIndex, "dia chi thu dien tu": emailColumnIndex, "email": emailColumnIndex, "e-mail": emailColumnIndex, "mail": emailColumnIndex, "mail address": emailColumnIndex,
	"dien thoai": phoneColumnIndex, "so dien thoai": phoneColumnIndex, "di dong": phoneColumnIndex, "sdt": phoneColumnIndex, "phone": phoneColumnIndex, "telephone": phoneColumnIndex,
}

func nameColumnIndex(c *columnIndexes) *int { return &c.name }

func jobTitleColumnIndex(c *columnIndexes) *int { return &c.position }

func unitColumnIndex(c *columnIndexes) *int { return &c.unit }

func sortOrderColumnIndex(c *columnIndexes) *int { return &c.sortOrder }

func emailColumnIndex(c *columnIndexes) *int { return &c.mail }

func phoneColumnIndex(c *columnIndexes) *int { return &c.phone }

// parseTable parses people from tab-separated text copied from a spreadsheet. The first line may be a header. Without a
// header, the columns are name, position, unit, sort order, e-mail and phone. If the first cell is a number, the sort
// order is the first column instead. People without a sort order are placed after the people already on the roster, in
// table order.
func parseTable(pasted string, existing []device.PersonRow) []importRow {
	rows := splitCells(pasted)
	if len(rows) == 0 {
		return nil
	}
	at, named := parseHeader(rows[0])
	if named {
		rows = rows[1:]
	} else {
		at = columnIndexes{0, 1, 2, 3, 4, 5}
		if _, err := strconv.Atoi(cellAt(rows[0], 0)); err == nil {
			at = columnIndexes{1, 2, 3, 0, 4, 5}
		}
	}
	last := 0
	for _, p := range existing {
		if !p.IsProjector {
			last = max(last, p.Precedence)
		}
	}
	var out []importRow
	for _, row := range rows {
		if len(out) == maxPastedRows {
			break
		}
		if x, ok := parseRow(row, at, named); ok {
			if x.person.Order == 0 {
				x.person.Order = min(last+10*(len(out)+1), roster.MaxOrder)
			}
			if x.errorTranslationKey == "" {
				x.matchExistingPerson(existing, out)
			}
			out = append(out, x)
		}
	}
	return out
}

// splitCells splits tab-separated text into cells. Text without tabs gives one cell per line.
func splitCells(pasted string) [][]string {
	if len(pasted) > maxPastedBytes {
		pasted = pasted[:maxPastedBytes]
	}
	r := csv.NewReader(strings.NewReader(strings.ToValidUTF8(pasted, "")))
	r.Comma, r.LazyQuotes, r.FieldsPerRecord = '\t', true, -1
	rows, err := r.ReadAll()
	if err != nil || strings.Count(pasted, `"`)%2 == 1 { // unbalanced quote: split each line separately
		rows = nil
		for line := range strings.Lines(strings.ToValidUTF8(pasted, "")) {
			rows = append(rows, strings.Split(strings.TrimRight(line, "\r\n"), "\t"))
		}
	}
	return rows
}

func cellAt(row []string, n int) string {
	if n < 0 || n >= len(row) {
		return ""
	}
	return strings.Join(strings.Fields(row[n]), " ")
}

func parseHeader(row []string) (columnIndexes, bool) {
	at := columnIndexes{-1, -1, -1, -1, -1, -1}
	for n := range row {
		if of := columnIndexAccessorsByHeading[strings.Trim(text.LowerWithoutAccents(cellAt(row, n)), ".:")]; of != nil && *of(&at) < 0 {
			*of(&at) = n
		}
	}
	return at, at.name >= 0
}

// parseRow parses one row and returns false if it has no name. In a table without a header, invalid contact details
// are ignored, because the column may hold something else.
func parseRow(row []string, columns columnIndexes, hasHeader bool) (importRow, bool) {
	x := importRow{person: roster.Person{Kind: roster.KindPerson}}
	valid := true
	take := func(n, limit int) string {
		line, ok := text.CleanLine(cellAt(row, n), 0, limit)
		valid = valid && ok
		if !ok {
			return string([]rune(cellAt(row, n))[:min(40, len([]rune(cellAt(row, n))))])
		}
		return line
	}
	x.person.Name, x.person.Position, x.person.Unit = take(columns.name, roster.MaxName), take(columns.position, roster.MaxPosition), take(columns.unit, roster.MaxUnit)
	if n, err := strconv.Atoi(cellAt(row, columns.sortOrder)); err == nil && n > 0 && n <= roster.MaxOrder {
		x.person.Order = n
	}
	var err error
	if x.contact, err = (roster.Contact{Mail: cellAt(row, columns.mail), Phone: cellAt(row, columns.phone)}).Normalize(); err != nil && hasHeader {
		x.errorTranslationKey = "desk.paste_contact"
	}
	if !valid {
		x.errorTranslationKey = "desk.paste_too_long"
	}
	return x, x.person.Name != ""
}

// matchExistingPerson checks whether the row repeats a person who is on the roster or earlier in the table, by
// comparing name, position and unit. A repeated person is not added again. If the person is on the roster, the row only
// updates the contact details.
func (x *importRow) matchExistingPerson(existing []device.PersonRow, earlierRows []importRow) {
	key := func(parts ...string) string { return text.LowerWithoutAccents(strings.Join(parts, "\t")) }
	me := key(x.person.Name, x.person.Position, x.person.Unit)
	n := slices.IndexFunc(existing, func(q device.PersonRow) bool { return key(q.Name, q.Position, q.Unit) == me })
	twice := slices.ContainsFunc(earlierRows, func(q importRow) bool { return key(q.person.Name, q.person.Position, q.person.Unit) == me })
	switch {
	case n >= 0 && !twice && x.contact != roster.Contact{}:
		x.person.ID, x.person.Order = existing[n].ID, existing[n].Precedence
	case n >= 0 || twice:
		x.errorTranslationKey = "desk.paste_known"
	}
}

package deskscreen

import (
	"encoding/csv"
	"slices"
	"strconv"
	"strings"

	"phonghop/client/internal/device"
	"phonghop/shared/roster"
	"phonghop/shared/text"
)

// mostPasted bounds how many people are taken from one table, and mostTable how many bytes of it are looked at.
const (
	mostPasted = 500
	mostTable  = 1 << 20
)

// newcomer is a line of a pasted table.
type newcomer struct {
	person  roster.Person // with an ID where he is on the room's list already: then only the contact is new
	contact roster.Contact
	// wrong is the key of why it cannot be added, "" where it can.
	wrong string
}

// columns says in which column of a table something stands, -1 for none.
type columns struct{ name, position, unit, order, mail, phone int }

// headings are the words of the first line that name the columns, as text.Fold gives them.
var headings = map[string]func(*columns) *int{
	"ho va ten": nameColumn, "ho ten": nameColumn, "ten": nameColumn, "name": nameColumn, "full name": nameColumn,
	"chuc vu": positionColumn, "chuc danh": positionColumn, "position": positionColumn,
	"don vi": unitColumn, "co quan": unitColumn, "co quan, don vi": unitColumn, "don vi cong tac": unitColumn, "phong ban": unitColumn, "unit": unitColumn,
	"thu tu": orderColumn, "stt": orderColumn, "tt": orderColumn, "order": orderColumn, "no": orderColumn,
	"thu dien tu": mailColumn, "dia chi thu dien tu": mailColumn, "email": mailColumn, "e-mail": mailColumn, "mail": mailColumn, "mail address": mailColumn,
	"dien thoai": phoneColumn, "so dien thoai": phoneColumn, "di dong": phoneColumn, "sdt": phoneColumn, "phone": phoneColumn, "telephone": phoneColumn,
}

func nameColumn(c *columns) *int     { return &c.name }
func positionColumn(c *columns) *int { return &c.position }
func unitColumn(c *columns) *int     { return &c.unit }
func orderColumn(c *columns) *int    { return &c.order }
func mailColumn(c *columns) *int     { return &c.mail }
func phoneColumn(c *columns) *int    { return &c.phone }

// readTable reads people from what was copied in a spreadsheet: cells with tabs between them. The first line may name the columns;
// without that they are name, position, unit, order, mail, telephone, or, when the first is a number, order, name, position, unit,
// mail, telephone. Who has no order comes after those who are there, in the order of the table.
func readTable(pasted string, known []device.PersonRow) []newcomer {
	rows := cells(pasted)
	if len(rows) == 0 {
		return nil
	}
	at, named := heading(rows[0])
	if named {
		rows = rows[1:]
	} else {
		at = columns{0, 1, 2, 3, 4, 5}
		if _, err := strconv.Atoi(cell(rows[0], 0)); err == nil {
			at = columns{1, 2, 3, 0, 4, 5}
		}
	}
	last := 0
	for _, p := range known {
		if !p.Screen {
			last = max(last, p.Order)
		}
	}
	var out []newcomer
	for _, row := range rows {
		if len(out) == mostPasted {
			break
		}
		if x, ok := readRow(row, at, named); ok {
			if x.person.Order == 0 {
				x.person.Order = min(last+10*(len(out)+1), roster.MaxOrder)
			}
			if x.wrong == "" {
				x.know(known, out)
			}
			out = append(out, x)
		}
	}
	return out
}

// cells splits a table. What is no table at all comes out as single cells.
func cells(pasted string) [][]string {
	if len(pasted) > mostTable {
		pasted = pasted[:mostTable]
	}
	r := csv.NewReader(strings.NewReader(strings.ToValidUTF8(pasted, "")))
	r.Comma, r.LazyQuotes, r.FieldsPerRecord = '\t', true, -1
	rows, err := r.ReadAll()
	if err != nil || strings.Count(pasted, `"`)%2 == 1 { // a quote that never ends: every line for itself
		rows = nil
		for line := range strings.Lines(strings.ToValidUTF8(pasted, "")) {
			rows = append(rows, strings.Split(strings.TrimRight(line, "\r\n"), "\t"))
		}
	}
	return rows
}

func cell(row []string, n int) string {
	if n < 0 || n >= len(row) {
		return ""
	}
	return strings.Join(strings.Fields(row[n]), " ")
}

func heading(row []string) (columns, bool) {
	at := columns{-1, -1, -1, -1, -1, -1}
	for n := range row {
		if of := headings[strings.Trim(text.Fold(cell(row, n)), ".:")]; of != nil && *of(&at) < 0 {
			*of(&at) = n
		}
	}
	return at, at.name >= 0
}

// readRow makes a person of a line; false where it has no name. In columns without a heading, what is no address is something else.
func readRow(row []string, at columns, named bool) (newcomer, bool) {
	x := newcomer{person: roster.Person{Kind: roster.KindPerson}}
	fits := true
	take := func(n, most int) string {
		line, ok := text.CleanLine(cell(row, n), 0, most)
		fits = fits && ok
		if !ok {
			return string([]rune(cell(row, n))[:min(40, len([]rune(cell(row, n))))])
		}
		return line
	}
	x.person.Name, x.person.Position, x.person.Unit = take(at.name, roster.MaxName), take(at.position, roster.MaxPosition), take(at.unit, roster.MaxUnit)
	if n, err := strconv.Atoi(cell(row, at.order)); err == nil && n > 0 && n <= roster.MaxOrder {
		x.person.Order = n
	}
	var err error
	if x.contact, err = (roster.Contact{Mail: cell(row, at.mail), Phone: cell(row, at.phone)}).Normalize(); err != nil && named {
		x.wrong = "desk.paste_contact"
	}
	if !fits {
		x.wrong = "desk.paste_too_long"
	}
	return x, x.person.Name != ""
}

// know finds out whether somebody of the same name, position and unit is on the list, or came before in the table: he is not added
// again. What the table says of how he is reached is taken over.
func (x *newcomer) know(known []device.PersonRow, before []newcomer) {
	key := func(parts ...string) string { return text.Fold(strings.Join(parts, "\t")) }
	me := key(x.person.Name, x.person.Position, x.person.Unit)
	n := slices.IndexFunc(known, func(q device.PersonRow) bool { return key(q.Name, q.Position, q.Unit) == me })
	twice := slices.ContainsFunc(before, func(q newcomer) bool { return key(q.person.Name, q.person.Position, q.person.Unit) == me })
	switch {
	case n >= 0 && !twice && x.contact != roster.Contact{}:
		x.person.ID, x.person.Order = known[n].ID, known[n].Order
	case n >= 0 || twice:
		x.wrong = "desk.paste_known"
	}
}

package roomadmin

import (
	"cmp"
	"encoding/csv"
	"fmt"
	"strconv"
	"strings"

	"phonghop/client/internal/feature/admin"
	"phonghop/shared/domain/org"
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
	person  roster.Person // has an ID if already on the roster
	contact roster.Contact
	// candidates are the people whom the row may name. key identifies the row for the choice among them.
	candidates []roster.Person
	key        string
	// errorTranslationKey is the i18n key of the reason why the row cannot be imported, or "".
	errorTranslationKey string
}

// columnIndexes holds the column of each field in a table, or -1 if it is absent.
type columnIndexes struct{ name, position, unit, sortOrder, mail, phone, honorific int }

// columnIndexAccessorsByHeading maps a column heading, in lower case without accents (see text.LowerWithoutAccents),
// to a function. The function returns the field of columnIndexes that stores that column's index.
var columnIndexAccessorsByHeading = map[string]func(*columnIndexes) *int{
	"ho va ten": nameColumnIndex, "ho ten": nameColumnIndex, "ten": nameColumnIndex, "name": nameColumnIndex, "full name": nameColumnIndex,
	"chuc vu": jobTitleColumnIndex, "chuc danh": jobTitleColumnIndex, "position": jobTitleColumnIndex,
	"don vi": unitColumnIndex, "co quan": unitColumnIndex, "co quan, don vi": unitColumnIndex, "don vi cong tac": unitColumnIndex, "phong ban": unitColumnIndex, "unit": unitColumnIndex,
	"xung ho": honorificColumnIndex, "danh xung": honorificColumnIndex, "ong/ba": honorificColumnIndex, "gioi tinh": honorificColumnIndex, "form of address": honorificColumnIndex,
	"thu tu": sortOrderColumnIndex, "stt": sortOrderColumnIndex, "tt": sortOrderColumnIndex, "order": sortOrderColumnIndex, "no": sortOrderColumnIndex,
	"thu dien tu": emailColumnIndex, "dia chi thu dien tu": emailColumnIndex, "email": emailColumnIndex, "e-mail": emailColumnIndex, "mail": emailColumnIndex, "mail address": emailColumnIndex,
	"dien thoai": phoneColumnIndex, "so dien thoai": phoneColumnIndex, "di dong": phoneColumnIndex, "sdt": phoneColumnIndex, "phone": phoneColumnIndex, "telephone": phoneColumnIndex,
}

func nameColumnIndex(c *columnIndexes) *int { return &c.name }

func jobTitleColumnIndex(c *columnIndexes) *int { return &c.position }

func honorificColumnIndex(c *columnIndexes) *int { return &c.honorific }

func unitColumnIndex(c *columnIndexes) *int { return &c.unit }

func sortOrderColumnIndex(c *columnIndexes) *int { return &c.sortOrder }

func emailColumnIndex(c *columnIndexes) *int { return &c.mail }

func phoneColumnIndex(c *columnIndexes) *int { return &c.phone }

// parseTable parses people from tab-separated text copied from a spreadsheet. The first line may be a header. Without a
// header, the columns are name, position, unit, sort order, e-mail and phone. If the first cell is a number, the sort
// order is the first column instead. People without a sort order are placed after the people already on the roster, in
// table order.
func parseTable(pasted string, room admin.PeopleView, choices map[string]roster.PersonID) []importRow {
	rows := splitCells(pasted)
	if len(rows) == 0 {
		return nil
	}
	at, named := parseHeader(rows[0])
	if named {
		rows = rows[1:]
	} else {
		at = columnIndexes{0, 1, 2, 3, 4, 5, -1}
		if _, err := strconv.Atoi(cellAt(rows[0], 0)); err == nil {
			at = columnIndexes{1, 2, 3, 0, 4, 5, -1}
		}
	}
	last := 0
	for _, p := range room.People {
		if !p.IsProjector {
			last = max(last, p.Precedence)
		}
	}
	var out []importRow
	matcher := rowMatcher{room.Matcher(), room, choices, map[string]org.Unit{}, map[roster.PersonID]bool{}}
	for _, row := range rows {
		if len(out) == maxPastedRows {
			break
		}
		if x, ok := parseRow(row, at, named); ok {
			if x.person.Order == 0 {
				x.person.Order = min(last+10*(len(out)+1), roster.MaxOrder)
			}
			if x.errorTranslationKey == "" {
				matcher.match(&x, len(out))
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
	at := columnIndexes{-1, -1, -1, -1, -1, -1, -1}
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
	x.person.Name, x.person.Honorific = roster.ParseName(x.person.Name, cellAt(row, columns.honorific))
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

// namesake is the choice that a row names none of its candidates. It is not a valid ID.
const namesake roster.PersonID = "+"

// rowMatcher compares the rows of one table with the roster and with each other.
type rowMatcher struct {
	*roster.Matcher
	room admin.PeopleView
	// choices holds the user's decisions by importRow.key.
	choices map[string]roster.PersonID
	units   map[string]org.Unit
	isTaken map[roster.PersonID]bool
}

func (m *rowMatcher) post(p roster.Person) org.Post {
	unit, ok := m.units[p.Unit]
	if !ok {
		if unit, ok = m.room.Org.FindUnit(p.Unit); !ok {
			unit.Name = p.Unit
		}
		m.units[p.Unit] = unit
	}
	return org.Post{Title: p.Position, Unit: unit}
}

// match decides whether the row with an index adds a person, updates one, changes nothing or waits for a choice.
func (m *rowMatcher) match(x *importRow, index int) {
	post := m.post(x.person)
	found := m.Match(x.person.Name, post)
	x.key, x.candidates = fmt.Sprint(index, " ", x.person.Name), found.Candidates
	chosen := cmp.Or(m.choices[x.key], found.Person.ID)
	known, onRoster := m.room.Person(chosen)
	switch {
	case len(x.candidates) == 0 || chosen == namesake:
		added := x.person
		added.ID = roster.PersonID(x.key)
		m.Add(added, post)
	case chosen == "":
		x.errorTranslationKey = "desk.paste_choose"
	case !onRoster || m.isTaken[chosen]:
		x.errorTranslationKey = "desk.paste_twice"
	default:
		m.isTaken[chosen] = true
		want := known.Person()
		want.Honorific = cmp.Or(x.person.Honorific, want.Honorific)
		if !m.HasHeld(chosen, post) { // an old list does not undo a transfer
			want.Position, want.Unit = cmp.Or(x.person.Position, want.Position), cmp.Or(x.person.Unit, want.Unit)
		}
		if want == known.Person() && x.contact == (roster.Contact{}) {
			x.errorTranslationKey = "desk.paste_known"
		} else {
			x.person = want
		}
	}
}

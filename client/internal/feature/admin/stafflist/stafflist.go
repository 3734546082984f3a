// Package stafflist reads the people in a staff list that was copied from a spreadsheet, and matches them with the roster.
package stafflist

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"phonghop/client/internal/feature/admin"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/text"
)

// Limits for a pasted table: the people who are imported at once, the rows in the preview, and the bytes that are parsed.
const (
	maxPastedRows  = 500
	maxListedRows  = 5000
	maxPastedBytes = 1 << 20
)

// Row is a parsed row of a pasted table.
type Row struct {
	Person  roster.Person // has an ID if already on the roster
	Contact roster.Contact
	// Candidates are the people whom the row may name. Key identifies the row for the choice among them.
	Candidates []roster.Person
	Key        string
	// ErrorTranslationKey is the i18n key of the reason why the row cannot be imported, or "".
	ErrorTranslationKey string
	// IsDoubtful is true for what looks like a heading or a remark. It is imported only if the user ticks it.
	IsDoubtful bool
	// UnitOfGroup is set for a heading that names the unit of the people below it.
	UnitOfGroup string
	// HasUnitFromAbove is true if the unit's cell is empty, and seems to be merged with the one above.
	HasUnitFromAbove bool
	// UnreadContact is an e-mail address or a phone number that is left out, because it is invalid.
	UnreadContact string
}

// Parse parses people from tab-separated text copied from a spreadsheet. choices maps the Key of a row to the person
// whom the user has chosen for it, or to Namesake. People without a sort order are
// placed after the people already on the roster, in table order.
func Parse(pasted string, room admin.PeopleView, choices map[string]roster.PersonID) (out []Row) {
	last := 0
	for _, p := range room.People {
		if !p.IsProjector {
			last = max(last, p.Precedence)
		}
	}

	matcher := rowMatcher{
		Matcher: room.Matcher(),
		room:    room,
		choices: choices,
		units:   map[string]org.Unit{},
		isTaken: map[roster.PersonID]bool{},
		mails:   map[roster.PersonID]string{},
	}
	sheet := readSheet(pasted)
	accepted := 0
	group := ""
	sheet.isOrdered = sheet.isOrdered && !sheet.isFurtherList(room)

	isMerged := sheet.hasMergedUnits()
	above := ""
	for _, row := range sheet.rows {
		x := sheet.parseRow(row)
		if unit, isHeading := sheet.unitOfGroup(row); isHeading {
			group, _ = text.CleanLine(unit, 0, roster.MaxUnit)
			x.IsDoubtful = true
			x.UnitOfGroup = group
			above = ""
		} else if (x.IsDoubtful || x.Person.Name == "") && isInCapitals(row) { // a heading that names no known kind of unit
			group = ""
			above = ""
		} else if !x.IsDoubtful {
			if isMerged {
				x.HasUnitFromAbove = x.Person.Unit == "" && above != ""
				above = cmp.Or(x.Person.Unit, above)
			}
			x.Person.Unit = cmp.Or(x.Person.Unit, above, group)
		}

		if x.Person.Name == "" || len(out) == maxListedRows {
			continue
		}
		if x.Person.Order == 0 {
			x.Person.Order = min(last+10*(len(out)+1), roster.MaxOrder)
		}

		if x.ErrorTranslationKey == "" && accepted == maxPastedRows {
			x.ErrorTranslationKey = "desk.paste_later"
		} else if x.ErrorTranslationKey == "" {
			matcher.match(&x, len(out))
			if x.ErrorTranslationKey == "" {
				accepted++
			}
		}

		out = append(out, x)
	}

	return out
}

// isInCapitals reports whether a row has letters, and none of them in lower case.
func isInCapitals(row []string) bool {
	line := strings.Join(row, "")
	return hasLetter(line) && line == strings.ToUpper(line)
}

// Detect reports whether pasted text is a staff list: a table with a known header, and at least one more row.
func Detect(pasted string) bool {
	s := readSheet(pasted)
	return s.hasHeader && len(s.rows) > 0
}

// isFurtherList reports whether the table gives number 1 to another person than the roster does, or the roster has
// confirmed ranks. Its people then rank after the roster's.
func (s sheet) isFurtherList(room admin.PeopleView) bool {
	first := slices.IndexFunc(s.rows, func(row []string) bool { return s.parseRow(row).Person.Order == 1 })
	for _, p := range room.People {
		if p.Sector != roster.NoSector {
			return true
		}
		if first >= 0 && p.Precedence == 1 && roster.PersonKey(p.Name) != roster.PersonKey(s.parseRow(s.rows[first]).Person.Name) {
			return true
		}
	}
	return false
}

// Namesake is the choice that a row names none of its candidates. It is not a valid ID.
const Namesake roster.PersonID = "+"

// rowMatcher compares the rows of one table with the roster and with each other.
type rowMatcher struct {
	*roster.Matcher
	room admin.PeopleView
	// choices holds the user's decisions by Row.key.
	choices map[string]roster.PersonID
	units   map[string]org.Unit
	isTaken map[roster.PersonID]bool
	// mails holds the e-mail address of each person whom an earlier row adds.
	mails map[roster.PersonID]string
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
func (m *rowMatcher) match(x *Row, index int) {
	post := m.post(x.Person)
	found := m.Match(x.Person.Name, post)
	x.Key = fmt.Sprint(index, " ", x.Person.Name)
	x.Candidates = found.Candidates
	chosen := cmp.Or(m.choices[x.Key], found.Person.ID)

	mayBeSame := func(p roster.Person) bool {
		return m.mails[p.ID] == "" || x.Contact.Mail == "" || strings.EqualFold(m.mails[p.ID], x.Contact.Mail)
	}
	if m.choices[x.Key] == "" && !slices.ContainsFunc(x.Candidates, mayBeSame) {
		chosen = Namesake
	}

	known, onRoster := m.room.Person(chosen)
	switch {
	case len(x.Candidates) == 0 || chosen == Namesake:
		added := x.Person
		added.ID = roster.PersonID(x.Key)
		m.Add(added, post)
		m.mails[added.ID] = x.Contact.Mail
	case chosen == "":
		x.ErrorTranslationKey = "desk.paste_choose"
	case !onRoster || m.isTaken[chosen]:
		x.ErrorTranslationKey = "desk.paste_twice"
	default:
		m.isTaken[chosen] = true
		want := known.Person()
		want.Honorific = cmp.Or(x.Person.Honorific, want.Honorific)
		want.Order = cmp.Or(want.Order, x.Person.Order) // the setup gives the first secretary none

		if !m.HasHeld(chosen, post) { // an old list does not undo a transfer
			want.Position = cmp.Or(x.Person.Position, want.Position)
			want.Unit = cmp.Or(x.Person.Unit, want.Unit)
		}

		if want == known.Person() && x.Contact == (roster.Contact{}) {
			x.ErrorTranslationKey = "desk.paste_known"
		} else {
			x.Person = want
		}
	}
}

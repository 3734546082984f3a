package roomadmin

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

// importRow is a parsed row of a pasted table.
type importRow struct {
	person  roster.Person // has an ID if already on the roster
	contact roster.Contact
	// candidates are the people whom the row may name. key identifies the row for the choice among them.
	candidates []roster.Person
	key        string
	// errorTranslationKey is the i18n key of the reason why the row cannot be imported, or "".
	errorTranslationKey string
	// isDoubtful is true for what looks like a heading or a remark. It is imported only if the user ticks it.
	isDoubtful bool
	// unitOfGroup is set for a heading that names the unit of the people below it.
	unitOfGroup string
	// hasUnitFromAbove is true if the unit's cell is empty, and seems to be merged with the one above.
	hasUnitFromAbove bool
	// unreadContact is an e-mail address or a phone number that is left out, because it is invalid.
	unreadContact string
}

// parseTable parses people from tab-separated text copied from a spreadsheet; see readSheet. People without a sort order are
// placed after the people already on the roster, in table order.
func parseTable(pasted string, room admin.PeopleView, choices map[string]roster.PersonID) (out []importRow) {
	last := 0
	for _, p := range room.People {
		if !p.IsProjector {
			last = max(last, p.Precedence)
		}
	}

	matcher := rowMatcher{room.Matcher(), room, choices, map[string]org.Unit{}, map[roster.PersonID]bool{}, map[roster.PersonID]string{}}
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
			x.isDoubtful = true
			x.unitOfGroup = group
			above = ""
		} else if line := strings.Join(row, ""); (x.isDoubtful || x.person.Name == "") && hasLetter(line) && line == strings.ToUpper(line) {
			group, above = "", "" // a heading that names no known kind of unit
		} else if !x.isDoubtful {
			if isMerged {
				x.hasUnitFromAbove = x.person.Unit == "" && above != ""
				above = cmp.Or(x.person.Unit, above)
			}
			x.person.Unit = cmp.Or(x.person.Unit, above, group)
		}

		if x.person.Name == "" || len(out) == maxListedRows {
			continue
		}
		if x.person.Order == 0 {
			x.person.Order = min(last+10*(len(out)+1), roster.MaxOrder)
		}

		if x.errorTranslationKey == "" && accepted == maxPastedRows {
			x.errorTranslationKey = "desk.paste_later"
		} else if x.errorTranslationKey == "" {
			matcher.match(&x, len(out))
			if x.errorTranslationKey == "" {
				accepted++
			}
		}

		out = append(out, x)
	}

	return out
}

// isFurtherList reports whether the table gives number 1 to another person than the roster does. Its people then rank
// after the roster's.
func (s sheet) isFurtherList(room admin.PeopleView) bool {
	first := slices.IndexFunc(s.rows, func(row []string) bool { return s.parseRow(row).person.Order == 1 })
	for _, p := range room.People {
		if first >= 0 && p.Precedence == 1 && roster.PersonKey(p.Name) != roster.PersonKey(s.parseRow(s.rows[first]).person.Name) {
			return true
		}
	}
	return false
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
func (m *rowMatcher) match(x *importRow, index int) {
	post := m.post(x.person)
	found := m.Match(x.person.Name, post)
	x.key = fmt.Sprint(index, " ", x.person.Name)
	x.candidates = found.Candidates
	chosen := cmp.Or(m.choices[x.key], found.Person.ID)

	mayBeSame := func(p roster.Person) bool {
		return m.mails[p.ID] == "" || x.contact.Mail == "" || strings.EqualFold(m.mails[p.ID], x.contact.Mail)
	}
	if m.choices[x.key] == "" && !slices.ContainsFunc(x.candidates, mayBeSame) {
		chosen = namesake
	}

	known, onRoster := m.room.Person(chosen)
	switch {
	case len(x.candidates) == 0 || chosen == namesake:
		added := x.person
		added.ID = roster.PersonID(x.key)
		m.Add(added, post)
		m.mails[added.ID] = x.contact.Mail
	case chosen == "":
		x.errorTranslationKey = "desk.paste_choose"
	case !onRoster || m.isTaken[chosen]:
		x.errorTranslationKey = "desk.paste_twice"
	default:
		m.isTaken[chosen] = true
		want := known.Person()
		want.Honorific = cmp.Or(x.person.Honorific, want.Honorific)
		want.Order = cmp.Or(want.Order, x.person.Order) // the setup gives the first secretary none

		if !m.HasHeld(chosen, post) { // an old list does not undo a transfer
			want.Position = cmp.Or(x.person.Position, want.Position)
			want.Unit = cmp.Or(x.person.Unit, want.Unit)
		}

		if want == known.Person() && x.contact == (roster.Contact{}) {
			x.errorTranslationKey = "desk.paste_known"
		} else {
			x.person = want
		}
	}
}

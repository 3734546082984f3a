package orgsheet

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/google/uuid"

	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// rowError is a value of protocol.ImportRow.Error.
type rowError string

// planner compares the rows of a workbook with the office. Only valid rows change it.
type planner struct {
	Office
	uses1904 bool
	preview  protocol.ImportPreview
	// The maps and counts include what earlier rows add. Names are in the form of org.UnitKey.
	unitsByName   map[string][]org.Unit
	matcher       *roster.Matcher
	hasCode       map[roster.PersonID]bool // a row gave them an ID
	isListed      map[org.Position]bool
	peopleByCode  map[string]roster.Person // by the cell of the ID column
	positions     map[roster.PersonID][]org.Position
	depthByUnit   map[org.UnitID]int // has only the units in scope
	personCount   int
	positionCount int
	lastOrder     int
}

// Preview reports what importing a workbook would change. An import adds units, people and positions, and sets contact
// details and the last days of positions. It removes nothing. An invalid row gets an error and is otherwise ignored.
func (o Office) Preview(sheet Sheet) protocol.ImportPreview {
	p := newPlanner(o)
	p.uses1904 = sheet.Uses1904

	p.preview.Rows = make([]protocol.ImportRow, len(sheet.Rows))
	for i, row := range sheet.Rows {
		planned, problem := p.planRow(row.Cells)
		if problem != "" {
			planned = protocol.ImportRow{Error: string(problem)}
		}

		planned.Number = row.Number
		if !planned.NewPerson {
			planned.Person.Name = shorten(row.Cells[nameColumn])
			planned.Person.Position = shorten(row.Cells[titleColumn])
			planned.Person.Unit = shorten(row.Cells[unitColumn])
		}

		p.preview.Rows[i] = planned
	}

	p.planSuccessions()
	return p.preview
}

func shorten(cell string) string {
	return text.Truncate(cell[:min(len(cell), 4*org.MaxText)], org.MaxText)
}

func newPlanner(o Office) *planner {
	structure := o.Roster.Org
	p := &planner{
		Office:        o,
		unitsByName:   map[string][]org.Unit{},
		matcher:       roster.NewMatcher(structure, o.Roster.SortedPeople()),
		hasCode:       map[roster.PersonID]bool{},
		isListed:      map[org.Position]bool{},
		peopleByCode:  map[string]roster.Person{},
		positions:     map[roster.PersonID][]org.Position{},
		depthByUnit:   map[org.UnitID]int{},
		personCount:   len(o.Roster.People),
		positionCount: len(structure.Positions),
	}

	for _, id := range append(structure.Descendants(""), "") {
		if structure.MayManage(o.Scope, id) {
			p.depthByUnit[id] = len(structure.Path(id))
		}
		if u, ok := structure.Units[id]; ok {
			p.unitsByName[org.UnitKey(u.Name)] = append(p.unitsByName[org.UnitKey(u.Name)], u)
		}
	}

	for id, person := range o.Roster.People {
		if person.Kind == roster.KindPerson {
			p.positions[id] = slices.Clone(structure.PositionsOf(id))
			p.lastOrder = max(p.lastOrder, person.Order)
		}
	}

	return p
}

// planRow validates a row completely, and only then records its effects.
func (p *planner) planRow(cells [columnCount]string) (row protocol.ImportRow, problem rowError) {
	unit, newUnits, problem := p.resolveUnit(cells[unitColumn])
	if problem != "" {
		return row, problem
	}

	if cells[nameColumn] != "" {
		row, problem = p.planPerson(cells, unit)
	} else if unit.ID == "" || cells[titleColumn] != "" {
		problem = "name"
	}

	if problem != "" {
		return row, problem
	}

	for _, u := range newUnits {
		p.unitsByName[org.UnitKey(u.Name)] = append(p.unitsByName[org.UnitKey(u.Name)], u)
		p.depthByUnit[u.ID] = p.depthByUnit[u.Parent] + 1
	}

	p.preview.Units = append(p.preview.Units, newUnits...)
	row.NewUnit = len(newUnits) > 0

	who := row.Person
	if who.ID != "" {
		p.matcher.Add(who, org.Post{Title: cells[titleColumn], Unit: unit})
		p.peopleByCode[cells[idColumn]] = who
		p.hasCode[who.ID] = p.hasCode[who.ID] || cells[idColumn] != ""
	}

	if row.NewPerson {
		p.lastOrder = max(p.lastOrder, who.Order)
		p.personCount++
	}

	if row.Position.Person != "" {
		p.positions[who.ID] = append(slices.DeleteFunc(p.positions[who.ID], func(x org.Position) bool {
			return x == row.Replaces
		}), row.Position)
		p.positionCount++
	}

	return row, ""
}

// resolveUnit finds the unit of a path, and returns the units that must be added for it. The first level may name any
// unit whose name is unique. An empty path gives the zero unit.
func (p *planner) resolveUnit(path string) (unit org.Unit, added []org.Unit, problem rowError) {
	depth, inScope := p.depthByUnit[""]
	for level, name := range p.splitPath(path) {
		name, ok := text.CleanLine(name, 1, org.MaxText)
		if !ok {
			return unit, nil, "unit"
		}

		found := p.findUnits(name, unit.ID, level == 0)
		switch {
		case len(found) > 1:
			return unit, nil, "ambiguous_unit"
		case len(found) == 1:
			unit = found[0]
			depth, inScope = p.depthByUnit[unit.ID]
		case depth >= org.MaxUnitDepth || len(p.Roster.Org.Units)+len(p.preview.Units)+len(added) >= org.MaxUnits:
			return unit, nil, "too_many"
		default:
			unit = org.Unit{ID: org.UnitID(uuid.NewString()), Parent: unit.ID, Name: name}
			added = append(added, unit)
			depth++
		}
	}

	if !inScope {
		return unit, nil, "not_allowed"
	}

	return unit, added, ""
}

// splitPath splits a path into names, but not within the name of an existing unit.
func (p *planner) splitPath(path string) (names []string) {
	if path == "" {
		return nil
	}

	parts := strings.SplitN(path, pathSeparator, 2*org.MaxUnitDepth)
	for len(parts) > 0 {
		n := len(parts)
		for n > 1 && !p.isOneName(parts[:n]) {
			n--
		}
		names = append(names, strings.Join(parts[:n], pathSeparator))
		parts = parts[n:]
	}

	return names
}

// isOneName reports whether parts of a path together name a unit. Keys ignore punctuation, so the separators are counted.
func (p *planner) isOneName(parts []string) bool {
	return slices.ContainsFunc(p.unitsByName[org.UnitKey(strings.Join(parts, pathSeparator))], func(u org.Unit) bool {
		return strings.Count(u.Name, pathSeparator) == len(parts)-1
	})
}

// findUnits returns the parent's units with a name. If there are none and anywhere is set, it returns all units with
// that name. Dissolved units count only if there are no others.
func (p *planner) findUnits(name string, parent org.UnitID, anywhere bool) []org.Unit {
	all := p.unitsByName[org.UnitKey(name)]
	found := slices.DeleteFunc(slices.Clone(all), func(u org.Unit) bool { return u.Parent != parent })
	if len(found) == 0 && anywhere {
		found = slices.Clone(all)
	}
	if slices.ContainsFunc(found, func(u org.Unit) bool { return !u.Dissolved }) {
		return slices.DeleteFunc(found, func(u org.Unit) bool { return u.Dissolved })
	}

	return found
}

func (p *planner) planPerson(cells [columnCount]string, unit org.Unit) (row protocol.ImportRow, problem rowError) {
	written, problem := p.parsePerson(cells, unit)
	if problem != "" {
		return row, problem
	}

	contact, err := roster.Contact{Mail: cells[mailColumn], Phone: cells[phoneColumn]}.Normalize()
	if err != nil {
		return row, "contact"
	}

	row.Person, problem = p.findPerson(written, cells[idColumn], unit)
	if problem != "" {
		return row, problem
	}

	_, onRoster := p.Roster.People[row.Person.ID]
	old := p.Contacts[row.Person.ID]
	switch merged := (roster.Contact{Mail: cmp.Or(contact.Mail, old.Mail), Phone: cmp.Or(contact.Phone, old.Phone)}); {
	case row.Person.ID == "" && p.personCount >= roster.MaxPeople:
		return row, "too_many"
	case row.Person.ID == "":
		row.Person = written
		row.NewPerson = true
		row.Contact = contact
	case onRoster && p.Scope.Everything && merged != old:
		row.Contact = merged
	}

	from, okFrom := parseDate(cells[fromColumn], p.uses1904)
	until, okUntil := parseDate(cells[untilColumn], p.uses1904)

	position := org.Position{
		Person: row.Person.ID,
		Unit:   unit.ID,
		Title:  written.Position,
		Period: org.Period{From: from, Until: until},
	}
	if !okFrom || !okUntil || !position.IsValid() {
		return row, "dates"
	}
	if onRoster && p.Scope.Everything && written.Honorific != row.Person.Honorific {
		row.Honorific = written.Honorific
	}
	if unit.ID != "" || position.Title != "" {
		row.Position, row.Replaces, problem = p.planPosition(position, onRoster)
	}

	return row, problem
}

// parsePerson returns the person as written in the row, with a new ID.
func (p *planner) parsePerson(cells [columnCount]string, unit org.Unit) (person roster.Person, problem rowError) {
	person = roster.Person{
		ID:    roster.PersonID(uuid.NewString()),
		Kind:  roster.KindPerson,
		Unit:  unit.Name,
		Order: min(p.lastOrder+10, roster.MaxOrder),
	}

	var ok bool
	person.Name, person.Honorific = roster.ParseName(cells[nameColumn], cells[honorificColumn])
	if person.Name, ok = text.CleanLine(person.Name, 1, roster.MaxName); !ok {
		return person, "name"
	}
	if person.Position, ok = text.CleanLine(cells[titleColumn], 0, roster.MaxPosition); !ok {
		return person, "title"
	}

	if cells[orderColumn] != "" {
		var err error
		if person.Order, err = strconv.Atoi(cells[orderColumn]); err != nil || person.Order < 0 || person.Order > roster.MaxOrder {
			return person, "order"
		}
	}

	return person, ""
}

// findPerson returns the person whom a row names, or the zero value for a new person. An unknown ID marks the rows of one
// person, and tells them from the namesakes in the workbook. Only an ID that begins with "mới" or "new" declares a
// namesake of somebody on the roster, because a column of staff numbers is no decision.
func (p *planner) findPerson(written roster.Person, id string, unit org.Unit) (roster.Person, rowError) {
	post := org.Post{Title: written.Position, Unit: unit}
	match := p.matcher.Match(written.Name, post)
	if known := cmp.Or(p.Roster.People[roster.PersonID(id)], p.peopleByCode[id]); id != "" && known.ID != "" {
		if !slices.Contains(match.Candidates, known) {
			return known, "id"
		}
		return known, ""
	}

	isFree := func(who roster.Person) bool { return who.ID != "" && (id == "" || !p.hasCode[who.ID]) }
	isNamesake := strings.HasPrefix(text.FoldedForm(id), "moi") || strings.HasPrefix(text.FoldedForm(id), "new")
	if isNamesake { // they may have been added by an earlier import of the same workbook
		match.Candidates = slices.DeleteFunc(match.Candidates, func(who roster.Person) bool { return !p.matcher.HasHeld(who.ID, post) })
	}

	switch {
	case isFree(match.Person) && slices.Contains(match.Candidates, match.Person):
		return match.Person, ""
	case slices.ContainsFunc(match.Candidates, isFree):
		return roster.Person{}, "ambiguous_person"
	case !p.Scope.Everything && p.Roster.IsNameReserved(written):
		return roster.Person{}, protocol.CodeNameReserved
	}

	return roster.Person{}, ""
}

// planSuccessions makes a new title without dates take the place of the person's present one in that unit from today
// on, unless the workbook lists that one too.
func (p *planner) planSuccessions() {
	for i, row := range p.preview.Rows {
		if row.Position.Person == "" || row.Position.Period != (org.Period{}) {
			continue
		}

		for _, x := range p.Roster.Org.PositionsOn(row.Person.ID, p.Scope.Today) {
			if x.Unit == row.Position.Unit && !p.isListed[x] {
				p.preview.Rows[i].Succeeds = x
				p.preview.Rows[i].Position.From = p.Scope.Today
				p.isListed[x] = true
				break
			}
		}
	}
}

// planPosition returns the position to add, which is zero if the person already holds it, and the one that it replaces.
func (p *planner) planPosition(want org.Position, onRoster bool) (add, replaced org.Position, problem rowError) {
	structure := p.Roster.Org
	held := p.positions[want.Person]
	path := structure.PathText(want.Unit)
	for _, x := range held {
		samePath := path != "" && structure.PathText(x.Unit) == path // the unit may be dissolved
		sameUnit := x.Unit == want.Unit || want.Unit == "" || samePath
		samePeriod := x.Period == want.Period || (want.Period == org.Period{} && x.Contains(p.Scope.Today))
		if sameUnit && samePeriod && roster.Agrees(org.Post{Title: want.Title}, org.Post{Title: x.Title, Unit: structure.Units[x.Unit]}) {
			p.isListed[x] = true
			return add, replaced, ""
		}
	}

	for _, x := range held {
		if !x.ConflictsWith(want) {
			continue
		}

		setsEndDate := x.From == want.From && want.Until != "" && slices.Contains(p.Roster.Org.PositionsOf(want.Person), x)
		if !setsEndDate {
			return add, replaced, "overlap"
		}

		replaced = x
		p.isListed[x] = true
	}

	switch {
	case onRoster && !p.Roster.Org.MayPlace(p.Scope, want.Person):
		problem = "not_allowed"
	case p.positionCount >= org.MaxPositions:
		problem = "too_many"
	}

	return want, replaced, problem
}

package roster

import (
	"maps"
	"slices"

	"phonghop/shared/domain/org"
)

// BeginDay is the server's daily command to show the positions that apply today.
type BeginDay struct{}

func (BeginDay) requiredRole() Role { return Administrator }

// DayBegun is the event that sets State.Day.
type DayBegun struct {
	Day org.Date `json:"day"`
}

// Kind implements Event.
func (DayBegun) Kind() string { return "day.begun" }

var _ = eventTypes.Declare(DayBegun{})

func (BeginDay) decide(s State, a Actor) ([]Event, error) {
	return s.advanceDay(a.Today, org.Change{}), nil
}

func (e DayBegun) apply(s State) State {
	s.Day = e.Day
	return s.withDerivedPositions()
}

// PersonOn returns a person with the name, title and unit that apply on a day, or the zero Person for an unknown ID.
func (s State) PersonOn(person PersonID, day org.Date) Person {
	p := s.withPostOn(person, day)
	if former, ok := s.FormerNames[p.ID].On(day); ok {
		p.Name = former.Name
	}
	return p
}

func (s State) withPostOn(person PersonID, day org.Date) Person {
	p := s.People[person]
	post := s.Org.PostOn(p.ID, day)
	p.Position = post.Title
	p.Unit = post.Unit.Name
	return p
}

// FullPosition returns the position with its unit, as documents print it.
func (p Person) FullPosition() string { return org.TitleWithUnit(p.Position, p.Unit) }

// WithoutPosition returns the person without the derived fields, as events and snapshots have it.
func (p Person) WithoutPosition() Person {
	p.Position = ""
	p.Unit = ""
	return p
}

// withDerivedPositions derives everybody's position and unit again.
func (s State) withDerivedPositions() State {
	s.People = maps.Clone(s.People)
	for id := range s.People {
		s.People[id] = s.withPostOn(id, s.Day)
	}
	return s
}

// apply affects only the people whom the change names, unless it edits units.
func (e OrgChanged) apply(s State) State {
	c := e.Change
	s.Org = org.Apply(s.Org, c)
	if len(c.Units) > 0 {
		return s.withDerivedPositions()
	}

	s.People = maps.Clone(s.People)
	named := map[PersonID]bool{}
	for _, x := range slices.Concat(c.Positions, c.RemovedPositions) {
		named[x.Person] = true
	}

	for id := range named {
		if p := s.withPostOn(id, s.Day); p.ID != "" {
			s.People[p.ID] = p
		}
	}

	return s
}

// advanceDay returns DayBegun if a stored or added position has begun or ended since s.Day, or a unit has been renamed since.
func (s State) advanceDay(today org.Date, c org.Change) []Event {
	differs := func(p org.Position) bool { return p.Contains(today) != p.Contains(s.Day) }
	isRenamed := func(u org.Unit) bool {
		_, hadOtherName := u.FormerNames.On(s.Day)
		return hadOtherName && s.Day < today
	}

	hasMoved := slices.ContainsFunc(c.Positions, differs) || slices.ContainsFunc(s.Org.Positions, differs)
	if hasMoved || slices.ContainsFunc(c.Units, isRenamed) {
		return []Event{DayBegun{today}}
	}
	return nil
}

// decidePositions returns the events that give a person the positions that a normalized command asks for.
func decidePositions(s State, a Actor, c SetPerson) (events []Event, err error) {
	p := c.Person
	by := s.ScopeOf(a)

	old, exists := s.People[p.ID]
	keepsPosition := p.Position == old.Position && p.Unit == old.Unit

	var change org.Change
	switch {
	case exists && (len(c.Positions) > 0 || keepsPosition):
		return nil, nil
	case len(c.Positions) > 0 && !p.IsOutsider():
		for _, x := range c.Positions {
			x.Person = p.ID
			change.Positions = append(change.Positions, x)
		}
	case c.FromOtherRoom, p.Kind != KindPerson: // no unit's administrator may manage these accounts
		change = s.Org.AppointOutside(p.ID, p.Position, p.Unit, a.Today)
	default:
		if change, err = s.Org.Appoint(p.ID, p.Position, p.Unit, a.Today); err != nil {
			return nil, asRefusal(err)
		}
	}

	by.Everything = by.Everything || !exists // mayActForUnit has checked the units of a new person
	if change, err = org.Decide(s.Org, by, change); err != nil || change.IsEmpty() {
		return nil, asRefusal(err)
	}

	return append(s.advanceDay(a.Today, change), OrgChanged{change}), nil
}

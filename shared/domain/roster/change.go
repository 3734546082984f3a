package roster

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"phonghop/shared/domain/org"
	"phonghop/shared/text"
)

// Refusal is the error for a rejected command. Its Code is stable, and the client translates it.
type Refusal struct {
	Code string
	What string
}

func (r *Refusal) Error() string { return fmt.Sprintf("%s: %s", r.Code, r.What) }

// Actor is the sender of a command.
type Actor struct {
	Person PersonID
	// IsOwner is true if the server itself sends the command, for example during its first start.
	IsOwner bool
	// Today decides which positions have ended. The roster's actor sets it.
	Today org.Date
}

// Command is a request to change the roster.
type Command interface {
	// requiredRole returns the role whose holders may send the command. See also openCommand.
	requiredRole() Role
	// decide validates the command of a permitted sender, and returns its events.
	decide(State, Actor) ([]Event, error)
}

// openCommand is a command that some people may send without its required role.
type openCommand interface {
	isOpenTo(State, Actor) bool
}

// SetRoomName sets the room's name.
type SetRoomName struct {
	Name string `json:"name"`
}

// SetPerson adds or updates a person. Their roles stay as they are if Person.Roles is empty and Person.Admin is unchanged.
type SetPerson struct {
	Person Person `json:"person"`
	// Renaming applies if the person gets another name.
	Renaming org.Renaming `json:"-"`
	// Returning allows the ID of a removed person to be used again. The server sets Returning only if the cluster's
	// directory confirms that the person being added is the one who was removed.
	Returning bool `json:"-"`
	// FromOtherRoom means that Person.Unit belongs to another room's office, and so is not looked up in the tree.
	FromOtherRoom bool `json:"-"`
	// Positions are the first positions of a new person. Without any, org.State.Appoint resolves Person.Position and
	// Person.Unit.
	Positions []org.Position `json:"-"`
}

// RemovePerson removes a person from the roster. Meetings keep their copy of the name.
type RemovePerson struct {
	Person PersonID `json:"person"`
}

func (SetRoomName) requiredRole() Role  { return Administrator }
func (SetPerson) requiredRole() Role    { return Administrator }
func (RemovePerson) requiredRole() Role { return Administrator }

// Event is a change to the roster. Each type needs a call of declareEvents.
type Event interface {
	Kind() string
	// apply returns the next state. It must not modify the maps and slices of the old one.
	apply(State) State
}

// These are the events of the "room" stream, the event log that stores the roster. All have format version 1.
type (
	// RoomNamed sets the room's name.
	RoomNamed struct {
		Name string `json:"name"`
	}
	// PersonSet adds or replaces a person.
	PersonSet struct {
		Person Person `json:"person"`
	}
	// PersonRemoved removes a person from the roster.
	PersonRemoved struct {
		Person PersonID `json:"person"`
		Day    org.Date `json:"day,omitempty"`
	}
)

// Kind implements Event.
func (RoomNamed) Kind() string { return "room.named" }

// Kind implements Event.
func (PersonSet) Kind() string { return "person.set" }

// Kind implements Event.
func (PersonRemoved) Kind() string { return "person.removed" }

var _ = eventTypes.Declare(RoomNamed{}, PersonSet{}, PersonRemoved{})

// Decide returns the events that a command produces, or a *Refusal. It returns no events if the roster is already in
// the state that the command asks for.
func Decide(s State, a Actor, c Command) ([]Event, error) {
	open, ok := c.(openCommand)
	isPermitted := a.IsOwner || s.People[a.Person].Has(c.requiredRole()) || (ok && open.isOpenTo(s, a))
	if isPermitted && s.StandingOn(a.Person, a.Today).HasLeft && !a.IsOwner && !s.WithRightsOn(a.Person, a.Today).Admin {
		return nil, &Refusal{"out_of_office", "person"}
	}
	if !isPermitted {
		return nil, &Refusal{"not_allowed", "needs the role " + string(c.requiredRole())}
	}
	events, err := c.decide(s, a)
	if err == nil && s.becomesStandingRecipient(a.Person, events) {
		return nil, &Refusal{"own_access", "person"}
	}

	return events, err
}

func (c SetRoomName) decide(s State, _ Actor) ([]Event, error) {
	name, err := cleanLine("name", c.Name, 1, MaxName)
	if err != nil || name == s.Name {
		return nil, err
	}
	return []Event{RoomNamed{name}}, nil
}

// isOpenTo lets a unit's administrator add and edit the ordinary people of their units.
func (c SetPerson) isOpenTo(s State, a Actor) bool {
	if c.Person.HasAnyRole() || c.Person.Kind == KindProjector || c.Person.IsOutsider() {
		return false
	}
	if _, exists := s.People[c.Person.ID]; exists {
		return s.MayManageAccount(a, c.Person.ID)
	}

	by := s.ScopeOf(a)
	if len(c.Positions) == 0 {
		unit, _ := s.Org.FindUnit(c.Person.Unit)
		return s.Org.MayManage(by, unit.ID)
	}

	return !slices.ContainsFunc(c.Positions, func(p org.Position) bool { return !s.Org.MayManage(by, p.Unit) })
}

func (c SetPerson) decide(s State, a Actor) ([]Event, error) {
	p, err := c.Person.Normalize()
	if err != nil {
		return nil, err
	}

	old, exists := s.People[p.ID]
	if c.Person.Roles == "" && p.Admin == old.Admin && p.Kind == KindPerson {
		p.Roles = old.Roles // the command names no roles
	}
	if p.Kind == KindPerson {
		p.Until = old.Until
	}

	if !exists {
		if err := s.checkNewPersonID(p.ID, c.Returning); err != nil {
			return nil, err
		}
	}

	if err := cmp.Or(checkOutsider(old, p, a.Today), s.checkNamesake(a, p)); err != nil {
		return nil, err
	}
	if !p.Admin && s.isLastAdmin(old) {
		return nil, &Refusal{"last_secretary", "a room keeps at least one secretary"}
	}

	p, moved := s.withSector(p, old)
	c.Person = p
	placed, err := decidePositions(s, a, c)
	if err != nil || old.WithoutPosition() == p.WithoutPosition() {
		return placed, err
	}

	renamed, err := s.decideRenaming(c, a.Today)
	if err != nil {
		return nil, err
	}

	return slices.Concat([]Event{PersonSet{p.WithoutPosition()}}, renamed, placed, moved), nil
}

// Normalize validates the person and returns their stored form. The error is a *Refusal.
func (p Person) Normalize() (Person, error) {
	if !text.ValidID(string(p.ID)) {
		return p, &Refusal{"invalid", "person.id"}
	}

	var err error
	if p.Name, err = cleanLine("person.name", p.Name, 1, MaxName); err != nil {
		return p, err
	}
	if p.Position, err = cleanLine("person.position", p.Position, 0, MaxPosition); err != nil {
		return p, err
	}
	if p.Unit, err = cleanLine("person.unit", p.Unit, 0, MaxUnit); err != nil {
		return p, err
	}
	if !p.Honorific.IsValid() {
		return p, &Refusal{"invalid", "person.honorific"}
	}

	if !p.Sector.IsValid() {
		return p, &Refusal{"invalid", "person.sector"}
	}
	if p.Order < 0 || p.Order > MaxOrder {
		return p, &Refusal{"invalid", "person.order"}
	}

	p.Kind = cmp.Or(p.Kind, KindPerson)
	switch p.Kind {
	case KindPerson, KindProjector:
		p.Until = ""
	case KindOutsider:
		if p.Until == "" || !(org.Period{Until: p.Until}).IsValid() {
			return p, &Refusal{"invalid", "person.until"}
		}
	default:
		return p, &Refusal{"invalid", "person.kind"}
	}

	return p.normalizeRoles()
}

func (c RemovePerson) decide(s State, a Actor) ([]Event, error) {
	p, ok := s.People[c.Person]
	if !ok {
		return nil, nil // already removed
	}
	if s.isLastAdmin(p) {
		return nil, &Refusal{"last_secretary", "a room keeps at least one secretary"}
	}
	return []Event{PersonRemoved{c.Person, a.Today}}, nil
}

// checkNewPersonID checks that a person who is not on the roster may be added under an id.
func (s State) checkNewPersonID(id PersonID, returning bool) error {
	switch {
	case s.RemovedPersonIDs[id] && !returning:
		return &Refusal{"id_already_used", "person.id"}
	case len(s.People) >= MaxPeople, len(s.People)+len(s.RemovedPersonIDs) >= MaxPersonIDs:
		return &Refusal{"too_many", "people"}
	}
	return nil
}

func cleanLine(field, s string, minLen, maxLen int) (string, error) {
	out, ok := text.CleanLine(s, minLen, maxLen)
	if !ok {
		return "", &Refusal{"invalid", field}
	}
	return out, nil
}

// Apply returns the state after one event. An event of an unknown kind changes nothing.
func Apply(s State, e Event) State { return e.apply(s) }

func (e RoomNamed) apply(s State) State {
	s.Name = e.Name
	return s
}

func (e PersonSet) apply(s State) State {
	people := make(map[PersonID]Person, len(s.People)+1)
	maps.Copy(people, s.People)
	s.People = people
	people[e.Person.ID] = e.Person
	s.People[e.Person.ID] = s.withPostOn(e.Person.ID, s.Day)

	if s.RemovedPersonIDs[e.Person.ID] { // a returning person
		s.RemovedPersonIDs = maps.Clone(s.RemovedPersonIDs)
		delete(s.RemovedPersonIDs, e.Person.ID)
		s.RemovalDays = withEntry(s.RemovalDays, e.Person.ID, "")
	}

	return s
}

func (e PersonRemoved) apply(s State) State {
	s.People = maps.Clone(s.People)
	delete(s.People, e.Person)

	removed := map[PersonID]bool{e.Person: true}
	maps.Copy(removed, s.RemovedPersonIDs)
	s.RemovedPersonIDs = removed
	s.RemovalDays = withEntry(s.RemovalDays, e.Person, e.Day)

	return PersonLocked{Person: e.Person}.apply(s)
}

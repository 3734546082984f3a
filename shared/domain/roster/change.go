package roster

import (
	"cmp"
	"fmt"
	"maps"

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
type Command interface{ isCommand() }

// SetRoomName sets the room's name.
type SetRoomName struct {
	Name string `json:"name"`
}

// SetPerson adds or updates a person. Their roles stay as they are if Person.Roles is empty and Person.Admin is unchanged.
type SetPerson struct {
	Person Person `json:"person"`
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

func (SetRoomName) isCommand()  {}
func (SetPerson) isCommand()    {}
func (RemovePerson) isCommand() {}

// Event is a change to the roster.
type Event interface{ Kind() string }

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
	}
)

// Kind implements Event.
func (RoomNamed) Kind() string { return "room.named" }

// Kind implements Event.
func (PersonSet) Kind() string { return "person.set" }

// Kind implements Event.
func (PersonRemoved) Kind() string { return "person.removed" }

// Decide returns the events that a command produces, or a *Refusal. It returns no events if the roster is already in
// the state that the command asks for.
func Decide(s State, a Actor, c Command) ([]Event, error) {
	if c, ok := c.(SetCertificate); ok {
		return decideSetCertificate(s, a, Certificate(c))
	}
	if !a.IsOwner && !s.People[a.Person].Has(requiredRole(c)) && !s.mayActForUnit(a, c) {
		return nil, &Refusal{"not_allowed", "needs the role " + string(requiredRole(c))}
	}

	switch c := c.(type) {
	case SetRoomName:
		return decideSetRoomName(s, c)
	case ChangeOrg:
		return decideChangeOrg(s, a, c)
	case BeginDay:
		return s.advanceDay(a.Today, nil), nil
	case LockPerson:
		return decideLockPerson(s, a, c)
	case RestoreFile:
		return decideRestoreFile(s, a, c)
	case EraseFile:
		return decideEraseFile(s, a, c)
	case SetHall:
		return decideSetHall(s, c)
	case SetPerson:
		return decideSetPerson(s, a, c)
	case SetEmblem:
		return decideSetEmblem(s, c)
	case SetProfile:
		return decideSetProfile(s, c)
	case SetList:
		return decideSetList(s, c)
	case RemovePerson:
		return decideRemovePerson(s, c)
	}

	return decideMeetingSetting(s, c)
}

// decideMeetingSetting decides the commands for groups, voting rules and days off.
func decideMeetingSetting(s State, c Command) ([]Event, error) {
	switch c := c.(type) {
	case SetGroup:
		return decideSetGroup(s, c.Group)
	case RemoveGroup:
		return decideRemoveGroup(s, c), nil
	case SetRule:
		return decideSetRule(s, c.Rule)
	case RemoveRule:
		return decideRemoveRule(s, c)
	case SetDaysOff:
		return decideSetDaysOff(s, c)
	case RemoveDaysOff:
		if _, ok := s.DaysOff[c.Year]; !ok {
			return nil, nil
		}
		return []Event{DaysOffRemoved(c)}, nil
	default:
		return nil, &Refusal{"unknown_kind", "unknown command"}
	}
}

func decideSetRoomName(s State, c SetRoomName) ([]Event, error) {
	name, err := cleanLine("name", c.Name, 1, MaxName)
	if err != nil || name == s.Name {
		return nil, err
	}
	return []Event{RoomNamed{name}}, nil
}

func decideSetPerson(s State, a Actor, c SetPerson) ([]Event, error) {
	p, err := c.Person.Normalize()
	if err != nil {
		return nil, err
	}

	old, exists := s.People[p.ID]
	if c.Person.Roles == "" && p.Admin == old.Admin && p.Kind == KindPerson {
		p.Roles = old.Roles // the command names no roles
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

	c.Person = p
	placed, err := decidePositions(s, a, c)
	if err != nil || old.WithoutPosition() == p.WithoutPosition() {
		return placed, err
	}

	return append([]Event{PersonSet{p.WithoutPosition()}}, placed...), nil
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

func decideRemovePerson(s State, c RemovePerson) ([]Event, error) {
	p, ok := s.People[c.Person]
	if !ok {
		return nil, nil // already removed
	}
	if s.isLastAdmin(p) {
		return nil, &Refusal{"last_secretary", "a room keeps at least one secretary"}
	}
	return []Event{PersonRemoved(c)}, nil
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
func Apply(s State, e Event) State {
	switch e := e.(type) {
	case RoomNamed:
		s.Name = e.Name
	case PersonSet:
		people := make(map[PersonID]Person, len(s.People)+1)
		maps.Copy(people, s.People)
		s.People = people
		people[e.Person.ID] = e.Person
		s.People[e.Person.ID] = s.PersonOn(e.Person.ID, s.Day)
		if s.RemovedPersonIDs[e.Person.ID] { // a returning person
			s.RemovedPersonIDs = maps.Clone(s.RemovedPersonIDs)
			delete(s.RemovedPersonIDs, e.Person.ID)
		}
	case EmblemSet:
		s.Emblem = e.PNG
	case ProfileSet:
		s.Profile = e.Profile
	case ListSet:
		return s.withList(e)
	case PersonRemoved:
		s.People = maps.Clone(s.People)
		delete(s.People, e.Person)
		removed := map[PersonID]bool{e.Person: true}
		maps.Copy(removed, s.RemovedPersonIDs)
		s.RemovedPersonIDs = removed
		return s.withLock(PersonLocked{Person: e.Person})
	case PersonLocked:
		return s.withLock(e)
	case OrgChanged:
		return s.withOrgChange(e.Change)
	case DayBegun:
		s.Day = e.Day
		return s.withDerivedPositions()
	case FileRestored:
		return s.withRestoredFile(e)
	case FileErased:
		return s.withErasedFile(e)
	default:
		return s.withCatalogChange(e)
	}

	return s
}

// withCatalogChange applies the events of the room's certificates, halls, groups, voting rules and days off.
func (s State) withCatalogChange(e Event) State {
	switch e := e.(type) {
	case CertificateSet:
		s.Certificates = withEntry(s.Certificates, e.Fingerprint, Certificate(e))
	case HallSet:
		return s.withHall(e)
	case GroupSet:
		return s.withGroup(e.Group)
	case GroupRemoved:
		return s.withoutGroup(e.Group)
	case RuleSet:
		return s.withRule(e.Rule)
	case RuleRemoved:
		return s.withoutRule(e.Rule)
	case DaysOffSet:
		return s.withDaysOff(e.Year, e.Notice)
	case DaysOffRemoved:
		return s.withoutDaysOff(e.Year)
	}

	return s
}

package roster

import (
	"slices"

	"phonghop/shared/domain/org"
)

// MaxOutsiderDays is how many days ahead the last day of an outsider's account may be set.
const MaxOutsiderDays = 366

// IsOutsider reports whether the account is of KindOutsider.
func (p Person) IsOutsider() bool { return p.Kind == KindOutsider }

// checkOutsider checks the change of a normalized person. old is zero for a new one. An account never becomes or ceases to be
// an outsider's, because its rights in meetings and its devices' data would not follow.
func checkOutsider(old, p Person, today org.Date) error {
	switch {
	case old.ID != "" && old.IsOutsider() != p.IsOutsider():
		return &Refusal{"invalid", "person.kind"}
	case p.Until != old.Until && p.Until > today.AddDays(MaxOutsiderDays):
		return &Refusal{"invalid", "person.until"}
	}
	return nil
}

// ForOutsider returns the part of the roster that an outsider's device gets: what it needs to run, and their own entry
// (SPEC [U15]).
func (s State) ForOutsider(person PersonID) State {
	return State{
		Name:    s.Name,
		People:  map[PersonID]Person{person: s.People[person]},
		Emblem:  s.Emblem,
		Day:     s.Day,
		Org:     org.State{Positions: s.Org.PositionsOf(person)},
		Profile: s.Profile,
	}
}

// EventForOutsider returns the form of an event that keeps the result of ForOutsider current, or nil if the outsider does not get
// it. A new title is an exception: it arrives with the next snapshot.
func EventForOutsider(e Event, person PersonID) Event {
	switch e := e.(type) {
	case RoomNamed, EmblemSet, ProfileSet:
		return e
	case PersonSet:
		if e.Person.ID == person {
			return e
		}
	}

	return nil
}

// ReadsLibrary reports whether the account may read the shared shelf. An administrator needs a role for the office's own work.
func (p Person) ReadsLibrary() bool {
	isOnlyAdmin := p.IsAdmin() && !p.IsSecretary() && !p.Has(Leader)
	return p.Kind == KindPerson && !isOnlyAdmin
}

// ExcludedFromLibrary returns the sorted IDs of the accounts that may not read the shared shelf.
func (s State) ExcludedFromLibrary() (out []PersonID) {
	for id, p := range s.People {
		if !p.ReadsLibrary() {
			out = append(out, id)
		}
	}
	slices.Sort(out)
	return out
}

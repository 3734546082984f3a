// Package roster holds what a whole room knows: its name, its people, the
// words that it offers while somebody types, the rules by which its committee
// decides, and the days off of a year.
//
// It is the pure state machine behind the stream "room". Secrets (PINs,
// sessions) never enter it: every signed-in device of the room can read it,
// and names with their positions are shown before sign-in, so that a person
// can pick their own.
//
// The package has no clock, no randomness and no I/O.
package roster

import (
	"maps"
	"slices"

	"phonghop/shared/text"
	"phonghop/shared/workday"
)

// PersonID names a person of the room: 1 to 64 characters of [A-Za-z0-9_-].
type PersonID string

// Bounds of what a roster accepts, in runes unless said otherwise.
const (
	MaxPeople   = 5000   // people in one room
	MaxIDs      = 50_000 // present and former people of one room
	MaxName     = 120    // a person's name, the room's name
	MaxPosition = 200    // a position, e.g. "Phó Chủ tịch"
	MaxUnit     = 200    // a unit, e.g. "Sở Tài chính"
	MaxOrder    = 1_000_000
)

// Kind says what stands behind an account.
type Kind string

// The kinds of account.
const (
	KindPerson    Kind = "person"    // a human being
	KindProjector Kind = "projector" // the big screen of a room
)

// Person is what the room may know of somebody.
type Person struct {
	ID       PersonID `json:"id"`
	Kind     Kind     `json:"kind"`
	Name     string   `json:"name"`
	Position string   `json:"position,omitempty"`
	Unit     string   `json:"unit,omitempty"`
	// Order is the order of precedence; smaller comes first.
	Order int `json:"order,omitempty"`
	// Desk says that the person may create meetings and keep the roster.
	Desk bool `json:"desk,omitempty"`
}

// State is the room as of one sequence number. It is a value: Apply never
// changes a State it was given.
type State struct {
	Name   string              `json:"name"`
	People map[PersonID]Person `json:"people"`
	// Removed has the ids of former people. Notes, audiences and tasks refer to
	// people by id, so an id is never given to anybody else.
	Removed map[PersonID]bool `json:"removed,omitempty"`
	// Lists has the lists that this room has words of its own for.
	Lists map[ListName][]string `json:"lists,omitempty"`
	// Rules are the committee's own rules of deciding.
	Rules map[RuleID]Rule `json:"rules,omitempty"`
	// DaysOff are the yearly notices of days off, as the office entered them.
	DaysOff workday.Calendar `json:"days_off,omitempty"`
}

// Sorted lists the people by precedence, then name, then id.
func (s State) Sorted() []Person {
	all := slices.Collect(maps.Values(s.People))
	text.SortPeople(all, func(p Person) (int, string, string) { return p.Order, p.Name, string(p.ID) })
	return all
}

// Screens lists the room's big screens by id.
func (s State) Screens() []PersonID {
	var out []PersonID
	for id, p := range s.People {
		if p.Kind == KindProjector {
			out = append(out, id)
		}
	}
	slices.Sort(out)
	return out
}

// desks counts the people who may keep the roster.
func (s State) desks() int {
	n := 0
	for _, p := range s.People {
		if p.Desk {
			n++
		}
	}
	return n
}

// Package roster holds the room-wide data: the room's name, its people, autocomplete lists, the committee's voting
// rules, holiday schedules, saved groups of participants, units and standing bodies, and halls.
//
// It is the state machine behind the "room" stream. It never holds secrets such as PINs or sessions: every signed-in
// device except an outsider's can read it, and names and positions are shown before sign-in so that people can pick their own.
//
// The package is pure: it has no clock, randomness or I/O.
package roster

import (
	"maps"
	"slices"

	"phonghop/shared/domain/org"
	"phonghop/shared/domain/security"
	"phonghop/shared/domain/workday"
	"phonghop/shared/text"
)

// PersonID identifies a person on the roster: 1 to 64 characters from [A-Za-z0-9_-].
type PersonID = org.PersonID

// Limits on roster data, in runes unless noted.
const (
	MaxPeople    = 5000   // people per room
	MaxPersonIDs = 50_000 // present and former people of one room
	MaxName      = 120    // name of a person or of the room
	MaxPosition  = 200    // length of a job title, e.g. "Phó Chủ tịch"
	MaxUnit      = 200    // length of a department name, e.g. "Sở Tài chính"
	MaxOrder     = 1_000_000
)

// Kind is the type of an account.
type Kind string

// The kinds of account.
const (
	KindPerson    Kind = "person"
	KindProjector Kind = "projector" // a shared display in the room
	// KindOutsider is a guest from outside the office. The account expires, has no role, and joins meetings only as a guest.
	KindOutsider Kind = "outsider"
)

// Person is a person's public entry on the roster.
type Person struct {
	ID        PersonID  `json:"id"`
	Kind      Kind      `json:"kind"`
	Name      string    `json:"name"`
	Honorific Honorific `json:"honorific,omitempty"`
	// Position and Unit are derived from State.Org for State.Day, and are in no event or snapshot. In SetPerson they ask
	// for a position.
	Position string `json:"position,omitempty"`
	Unit     string `json:"unit,omitempty"`
	// Order is the rank in the order of precedence; lower values come first, and 0 (no rank) last.
	Order int `json:"order,omitempty"`
	// Sector is empty until somebody has confirmed it.
	Sector Sector `json:"sector,omitempty"`
	// Admin is true if the person holds the role Administrator. If Roles is empty, it stands for all roles.
	Admin bool `json:"admin,omitempty"`
	// Roles lists the roles of a person who holds some but not all. Read it with Has, and set it with WithRoles.
	Roles RoleList `json:"roles,omitempty"`
	// Until is the last day of the account. An outsider always has one. A member of the staff gets one from HandOver.
	Until org.Date `json:"until,omitempty"`
}

// State is the roster after a certain number of events. It is immutable: Apply never modifies its argument.
type State struct {
	Name   string              `json:"name"`
	People map[PersonID]Person `json:"people"`
	// RemovedPersonIDs is the set of IDs of removed people. Such an ID is never given to another person, because
	// existing notes, audiences and tasks would then refer to the wrong person.
	RemovedPersonIDs map[PersonID]bool `json:"removed_person_ids,omitempty"`
	// RemovalDays has the day of each removal. One without a day counts for all days.
	RemovalDays map[PersonID]org.Date `json:"removal_days,omitempty"`
	// FormerNames holds the replaced names of people.
	FormerNames map[PersonID]org.FormerNames `json:"former_names,omitempty"`
	// AutocompleteLists holds the autocomplete lists that the room has customized.
	AutocompleteLists map[ListName][]string `json:"autocomplete_lists,omitempty"`
	// VotingRules are the committee's own voting rules.
	VotingRules map[RuleID]Rule `json:"voting_rules,omitempty"`
	// DaysOff holds the yearly holiday schedules entered by the office.
	DaysOff workday.Calendar `json:"days_off,omitempty"`
	// Emblem is the office's emblem as a PNG image, or empty.
	Emblem []byte `json:"emblem,omitempty"`
	// Groups are the saved groups of participants.
	Groups map[GroupID]Group `json:"groups,omitempty"`
	// Org holds the units, positions and standing bodies.
	Org org.State `json:"org,omitzero"`
	// Day is the day for which People shows positions. It advances only when that makes a difference.
	Day org.Date `json:"day,omitempty"`
	// Locked is the set of people whose accounts are locked.
	Locked map[PersonID]bool `json:"locked,omitempty"`
	// LockedByUnit has the PersonLocked.Unit of the locks that a unit's administrator has set.
	LockedByUnit map[PersonID]org.UnitID `json:"locked_by_unit,omitempty"`
	// ErasedFiles is the set of the hashes of erased files. They cannot be read, and an upload needs permission. Only the
	// server has it; see ForDevices.
	ErasedFiles map[string]bool `json:"erased_files,omitempty"`
	// Halls are the office's own meeting rooms.
	Halls map[HallID]Hall `json:"halls,omitempty"`
	// Certificates holds the bindings of signing certificates, by fingerprint.
	Certificates map[string]Certificate `json:"certificates,omitempty"`
	// Profile is the room's security profile.
	Profile security.Profile `json:"profile,omitempty"`
}

// SortedPeople returns the people ordered by precedence, then name, then ID.
func (s State) SortedPeople() []Person {
	all := slices.Collect(maps.Values(s.People))
	text.SortPeople(all, func(p Person) (int, string, string) { return p.Order, p.Name, string(p.ID) })
	return all
}

// Projectors returns the sorted IDs of the room's projectors.
func (s State) Projectors() []PersonID {
	var out []PersonID
	for id, p := range s.People {
		if p.Kind == KindProjector {
			out = append(out, id)
		}
	}
	slices.Sort(out)
	return out
}

// isLastAdmin reports whether p is the only administrator who can sign in, now and later.
func (s State) isLastAdmin(p Person) bool { return p.Admin && !s.hasLastingAdmin(p.ID) }

// hasLastingAdmin reports whether an administrator other than except has an account that is not locked and has no last day.
func (s State) hasLastingAdmin(except PersonID) bool {
	for id, p := range s.People {
		if p.Admin && id != except && !s.Locked[id] && p.Until == "" {
			return true
		}
	}
	return false
}

// Package org holds the structure of an office: its tree of units, the dated positions of people in those units, and
// its standing bodies with their dated membership.
//
// State is part of the roster. A Change edits it: Decide validates the change and checks the sender's Scope, and Apply
// applies it. The package is pure: it has no clock, randomness or I/O.
package org

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"phonghop/shared/domain/workday"
	"phonghop/shared/text"
)

// IDs consist of 1 to 64 characters from [A-Za-z0-9_-].
type (
	// PersonID identifies a person on the roster.
	PersonID string
	// UnitID identifies a unit.
	UnitID string
	// BodyID identifies a standing body.
	BodyID string
)

// Limits of one room.
const (
	MaxUnits              = 2000
	MaxUnitDepth          = 10 // levels of the tree
	MaxUnitAdmins         = 10 // administrators of one unit
	MaxPositions          = 15_000
	MaxPositionsPerPerson = 50 // past, present and future
	MaxBodies             = 50
	MaxMemberships        = 500 // past, present and future memberships of one body
	MaxText               = 200 // runes of a name or title
)

// Date is a day in Vietnam, in the form 2006-01-02. Dates compare as strings.
type Date string

// DateOf returns the day of t in Vietnam.
func DateOf(t time.Time) Date { return Date(t.In(workday.VietnamTimeZone).Format(time.DateOnly)) }

// AddDays returns the day n days later. The date must be valid.
func (d Date) AddDays(n int) Date {
	t, _ := time.Parse(time.DateOnly, string(d))
	return Date(t.AddDate(0, 0, n).Format(time.DateOnly))
}

// Period is a range of days that includes both ends. An empty end is open.
type Period struct {
	From  Date `json:"from,omitempty"`
	Until Date `json:"until,omitempty"`
}

// Contains reports whether the day is in the period.
func (p Period) Contains(day Date) bool { return p.From <= day && !p.EndedBefore(day) }

// EndedBefore reports whether the last day of the period is earlier than day.
func (p Period) EndedBefore(day Date) bool { return p.Until != "" && p.Until < day }

// Overlaps reports whether two periods share a day.
func (p Period) Overlaps(q Period) bool { return !p.EndedBefore(q.From) && !q.EndedBefore(p.From) }

// IsValid reports whether both ends are empty or real dates, and in order.
func (p Period) IsValid() bool {
	for _, day := range []Date{p.From, p.Until} {
		if _, err := time.Parse(time.DateOnly, string(day)); day != "" && err != nil {
			return false
		}
	}
	return !p.EndedBefore(p.From)
}

// Unit is a department, office or agency.
type Unit struct {
	ID UnitID `json:"id"`
	// Parent is empty for a top-level unit.
	Parent UnitID `json:"parent,omitempty"`
	// Name is unique among the parent's units that are not dissolved.
	Name string `json:"name"`
	// ShortNames are other names under which lists and conclusions know the unit, such as "Phòng VH-XH". They are unique like Name.
	ShortNames []string `json:"short_names,omitempty"`
	// FormerNames is set by Decide.
	FormerNames FormerNames `json:"former_names,omitempty"`
	// Admins administer the unit and all units below it. Sorted.
	Admins []PersonID `json:"admins,omitempty"`
	// Letterhead is set if the unit issues documents. Only an administrator of the room changes it.
	Letterhead Letterhead `json:"letterhead,omitzero"`
	// Dissolved marks a unit that is kept only for past meetings and positions.
	Dissolved bool `json:"dissolved,omitempty"`
}

// Position places a person in a unit for a period. A person may hold several positions at once.
type Position struct {
	Person PersonID `json:"person"`
	// Unit is empty for a title that is held outside the tree, such as a guest's or a Party title.
	Unit  UnitID `json:"unit,omitempty"`
	Title string `json:"title,omitempty"` // e.g. "Trưởng phòng"
	// Main puts the position before the person's other positions.
	Main bool `json:"main,omitempty"`
	Period
}

// ConflictsWith reports whether p and q give one person the same title in the same unit on the same day.
func (p Position) ConflictsWith(q Position) bool {
	return p.Person == q.Person && p.Unit == q.Unit && p.Title == q.Title && p.Overlaps(q.Period)
}

// Role is a member's office in a standing body.
type Role string

// Roles in a standing body. All members vote.
const (
	OrdinaryMember Role = ""
	Chairman       Role = "chairman" // presides, and breaks ties if the rule says so; at most one on any day
	ViceChairman   Role = "vice"     // may preside
)

// Membership makes a person a voting member of a body for a period.
type Membership struct {
	Person PersonID `json:"person"`
	Role   Role     `json:"role,omitempty"`
	Period
}

// Body is a standing body that meets and votes, such as the People's Committee or a committee of the council.
type Body struct {
	ID BodyID `json:"id"`
	// Version starts at 1 and grows with each change. In a Change it is the version being replaced, or 0 for a new body.
	Version int    `json:"version"`
	Name    string `json:"name"`
	// FormerNames is set by Decide.
	FormerNames FormerNames `json:"former_names,omitempty"`
	// Unit hosts the body's meetings unless the secretary chooses another. It may be empty.
	Unit UnitID `json:"unit,omitempty"`
	// IsCouncil marks a People's Council, whose Chairman breaks no tie under the built-in rules.
	IsCouncil bool `json:"is_council,omitempty"`
	// Rules are the sorted IDs of the roster's voting rules that belong to this body.
	Rules   []string     `json:"rules,omitempty"`
	Members []Membership `json:"members,omitempty"`
	// Documents holds the saved default for each kind of document. If IssuesForOtherMeetings is true, they also serve
	// the meetings without a body; at most one body has it.
	Documents              map[DocumentKind]Issuing `json:"documents,omitempty"`
	IssuesForOtherMeetings bool                     `json:"issues_for_other_meetings,omitempty"`
	// Dissolved marks a body that is kept only for its past meetings.
	Dissolved bool `json:"dissolved,omitempty"`
}

// State is the structure of an office. It is immutable, and the zero value is an office without units. Positions and
// memberships of people who have left the roster are kept, because past meetings refer to them.
type State struct {
	Units map[UnitID]Unit `json:"units,omitempty"`
	// Positions is sorted by person, then by first day.
	Positions []Position      `json:"positions,omitempty"`
	Bodies    map[BodyID]Body `json:"bodies,omitempty"`
}

// HasMemberList reports whether more than the leaders are recorded. The first setup records only the Chairman.
func HasMemberList(members []Membership) bool {
	return slices.ContainsFunc(members, func(m Membership) bool { return m.Role == OrdinaryMember })
}

// EndOfService returns a person's last day if all their positions and memberships have ended before a day. ok is false if one has not,
// and if they never held a position or a seat in the Committee or a Council, because nothing is then known about their service.
func (s State) EndOfService(person PersonID, day Date) (last Date, ok bool) {
	for _, p := range s.PositionsOf(person) {
		if !p.EndedBefore(day) {
			return "", false
		}
		last = max(last, p.Until)
		ok = true
	}

	for _, b := range s.Bodies {
		for _, m := range b.Members {
			switch {
			case m.Person != person || (b.Dissolved && !m.EndedBefore(day)):
			case !m.EndedBefore(day):
				return "", false
			case b.HeadsItsUnit():
				last = max(last, m.Until)
				ok = true
			}
		}
	}

	return last, ok
}

// MembersOn returns the memberships of a body that are valid on a day. Each person appears at most once. It does not know who has left
// the roster; see roster.State.MembersOn.
func (s State) MembersOn(body BodyID, day Date) (out []Membership) {
	for _, m := range s.Bodies[body].Members {
		if m.Contains(day) {
			out = append(out, m)
		}
	}
	return out
}

// PositionsOf returns all positions of a person, earliest first. The caller must not modify the result.
func (s State) PositionsOf(person PersonID) []Position {
	start, _ := slices.BinarySearchFunc(s.Positions, person, func(p Position, id PersonID) int { return cmp.Compare(p.Person, id) })
	end := start
	for end < len(s.Positions) && s.Positions[end].Person == person {
		end++
	}
	return s.Positions[start:end:end]
}

// UnitsOf returns the units in which a person holds a position on a day, without the units above them.
func (s State) UnitsOf(person PersonID, day Date) (out []UnitID) {
	for _, p := range s.PositionsOf(person) {
		if p.Unit != "" && p.Contains(day) && !slices.Contains(out, p.Unit) {
			out = append(out, p.Unit)
		}
	}
	return out
}

// BelongsTo reports whether a person holds a position in a unit, or in a unit below it, on a day.
func (s State) BelongsTo(person PersonID, unit UnitID, day Date) bool {
	return slices.ContainsFunc(s.PositionsOf(person), func(p Position) bool { return p.Contains(day) && s.IsWithin(p.Unit, unit) })
}

// Path returns a unit and the units above it, from the top down. It is empty for an unknown unit.
func (s State) Path(unit UnitID) (out []Unit) {
	for u, ok := s.Units[unit]; ok && len(out) <= MaxUnitDepth; u, ok = s.Units[u.Parent] {
		out = append(out, u)
	}
	slices.Reverse(out)
	return out
}

// IsWithin reports whether unit is root or lies below it.
func (s State) IsWithin(unit, root UnitID) bool {
	for depth := 0; unit != "" && depth <= MaxUnitDepth; depth++ {
		if unit == root {
			return true
		}
		unit = s.Units[unit].Parent
	}
	return false
}

// Descendants returns a unit and all units below it. Each unit is followed by its own descendants, and siblings are
// sorted by name. For the empty ID, it returns all units.
func (s State) Descendants(unit UnitID) (out []UnitID) {
	children := map[UnitID][]UnitID{}
	sortKeys := map[UnitID]string{}
	for id, u := range s.Units {
		children[u.Parent] = append(children[u.Parent], id)
		sortKeys[id] = text.SortKey(u.Name) + string(id)
	}

	var visit func(UnitID)
	visit = func(id UnitID) {
		if _, ok := s.Units[id]; ok {
			out = append(out, id)
		}
		slices.SortStableFunc(children[id], func(a, b UnitID) int { return cmp.Compare(sortKeys[a], sortKeys[b]) })
		for _, child := range children[id] {
			visit(child)
		}
	}

	visit(unit)
	return out
}

// SortedBodies returns the bodies ordered by name, then ID.
func (s State) SortedBodies() []Body {
	return slices.SortedStableFunc(maps.Values(s.Bodies), func(a, b Body) int {
		return cmp.Or(text.Compare(a.Name, b.Name), cmp.Compare(a.ID, b.ID))
	})
}

// Administers reports whether a person is an administrator of a unit or of a unit above it.
func (s State) Administers(person PersonID, unit UnitID) bool {
	return slices.ContainsFunc(s.Path(unit), func(u Unit) bool { return slices.Contains(u.Admins, person) })
}

// AdministersAny reports whether a person is an administrator of any unit.
func (s State) AdministersAny(person PersonID) bool {
	for _, u := range s.Units {
		if slices.Contains(u.Admins, person) {
			return true
		}
	}
	return false
}

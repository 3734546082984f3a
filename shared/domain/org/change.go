package org

import (
	"cmp"
	"maps"
	"reflect"
	"slices"

	"phonghop/shared/text"
)

// Change is a set of edits that take effect together or not at all. To edit a position, remove it and add its new
// form.
type Change struct {
	// Units and Bodies are added, or replace those with the same ID.
	Units            []Unit     `json:"units,omitempty"`
	RemovedUnits     []UnitID   `json:"removed_units,omitempty"`
	Positions        []Position `json:"positions,omitempty"`
	RemovedPositions []Position `json:"removed_positions,omitempty"`
	Bodies           []Body     `json:"bodies,omitempty"`
	RemovedBodies    []BodyID   `json:"removed_bodies,omitempty"`
	// Renaming applies to the units and bodies that get another name or letterhead. The stored form does not have it.
	Renaming Renaming `json:"renaming,omitzero"`
}

// IsEmpty reports whether the change has no edits.
func (c Change) IsEmpty() bool {
	return len(c.Units)+len(c.RemovedUnits)+len(c.Positions)+len(c.RemovedPositions)+len(c.Bodies)+len(c.RemovedBodies) == 0
}

// Refusal is the error for a rejected change. Code is a refusal code of the protocol, and What names the field.
type Refusal struct{ Code, What string }

func (r *Refusal) Error() string { return r.Code + ": " + r.What }

// Scope describes who makes a change.
type Scope struct {
	Person PersonID
	// Everything is true for an administrator of the room. Anybody else is limited to the units that they administer.
	Everything bool
	Today      Date
}

// MayManage reports whether the scope includes a unit. Only an administrator of the room manages the empty ID, which is
// the parent of the top-level units.
func (s State) MayManage(by Scope, unit UnitID) bool {
	return by.Everything || s.Administers(by.Person, unit)
}

// MayPlace reports whether the scope may add positions for a person. A unit's administrator may do so only for people
// who already have a current or future position in the scope. Otherwise they could gain control of anybody's account.
func (s State) MayPlace(by Scope, person PersonID) bool {
	return by.Everything || slices.ContainsFunc(s.PositionsOf(person), func(p Position) bool {
		return !p.EndedBefore(by.Today) && s.MayManage(by, p.Unit)
	})
}

// HighestManagedUnit returns the highest unit in the scope that contains a current or future position of a person, or
// the empty ID if there is none.
func (s State) HighestManagedUnit(by Scope, person PersonID) UnitID {
	for _, p := range s.PositionsOf(person) {
		for _, u := range s.Path(p.Unit) {
			if !p.EndedBefore(by.Today) && s.MayManage(by, u.ID) {
				return u.ID
			}
		}
	}
	return ""
}

// Decide validates a change. It returns the change in its stored form, without the edits that have no effect, or a
// *Refusal. The caller must check that the people and rules exist, and that no meeting uses what is removed.
func Decide(s State, by Scope, c Change) (Change, error) {
	c, err := s.normalize(c, by.Today)
	if err != nil {
		return Change{}, err
	}
	if by.Everything {
		c.RemovedPositions = append(c.RemovedPositions, s.titlesGivenAUnit(c)...)
	}

	next := Apply(s, c)
	if !s.permits(by, c, next) {
		return Change{}, &Refusal{"not_allowed", "unit"}
	}

	return c, cmp.Or(next.checkUnits(c), next.checkPositions(c), next.checkBodies(c), next.checkDefaults())
}

func (s State) normalizeUnit(u Unit, r Renaming, today Date) (_ Unit, err error) {
	u.Admins = sortedSet(u.Admins)
	if u.Name, err = cleanLine("unit.name", u.Name, 1); err != nil {
		return u, err
	}
	if u.ShortNames, err = u.normalizeShortNames(); err != nil {
		return u, err
	}
	if u.Letterhead, err = u.Letterhead.normalize(); err != nil {
		return u, err
	}

	u.FormerNames, err = s.formerNamesOf(u, r, today)
	return u, err
}

func (s State) normalizeBody(b Body, r Renaming, today Date) (_ Body, err error) {
	old := s.Bodies[b.ID]
	b.Version = old.Version
	b.FormerNames = old.FormerNames
	b.Rules = sortedSet(b.Rules)
	b.Members = append([]Membership(nil), b.Members...)

	if b.Name, err = cleanLine("body.name", b.Name, 1); err != nil {
		return b, err
	}
	if b.Documents, err = normalizeDefaults(b.Documents); err != nil {
		return b, err
	}
	if old.ID != "" && old.Name != b.Name {
		b.FormerNames, err = old.FormerNames.Replace(FormerName{Name: old.Name}, b.Name, r, today)
	}

	return b, err
}

func (s State) normalize(c Change, today Date) (out Change, err error) {
	for _, u := range c.Units {
		if u, err = s.normalizeUnit(u, c.Renaming, today); err != nil {
			return out, err
		}
		if !reflect.DeepEqual(u, s.Units[u.ID]) {
			out.Units = append(out.Units, u)
		}
	}

	for _, p := range c.Positions {
		if p.Title, err = cleanLine("position.title", p.Title, 0); err != nil {
			return out, err
		}
		if !s.has(p) || slices.Contains(c.RemovedPositions, p) {
			out.Positions = append(out.Positions, p)
		}
	}

	for _, b := range c.Bodies {
		old := s.Bodies[b.ID]
		given := b.Version
		if b, err = s.normalizeBody(b, c.Renaming, today); err != nil {
			return out, err
		}
		if reflect.DeepEqual(b, old) {
			continue
		}
		if given != old.Version {
			return out, &Refusal{"changed_since_read", "body.version"}
		}

		b.Version++
		out.Bodies = append(out.Bodies, b)
	}

	out.RemovedPositions = filter(c.RemovedPositions, s.has)
	out.RemovedUnits = filter(c.RemovedUnits, func(id UnitID) bool { return s.Units[id].ID != "" })
	out.RemovedBodies = filter(c.RemovedBodies, func(id BodyID) bool { return s.Bodies[id].ID != "" })
	return out, nil
}

// titlesGivenAUnit returns the positions without a unit that a change replaces by the same title in a unit.
func (s State) titlesGivenAUnit(c Change) (out []Position) {
	for _, p := range c.Positions {
		out = append(out, filter(s.PositionsOf(p.Person), func(old Position) bool {
			return p.Unit != "" &&
				old.Unit == "" &&
				old.Title == p.Title &&
				old.Overlaps(p.Period) &&
				!slices.Contains(c.RemovedPositions, old)
		})...)
	}

	return out
}

func (s State) has(p Position) bool { return slices.Contains(s.PositionsOf(p.Person), p) }

// permits reports whether a change, which leads to next, stays within the scope. A unit is edited by whoever manages
// its parent, so nobody can widen their own scope.
func (s State) permits(by Scope, c Change, next State) bool {
	if by.Everything {
		return true
	}

	if len(c.Bodies)+len(c.RemovedBodies) > 0 || !s.AdministersAny(by.Person) {
		return false
	}

	// manages accepts a unit that this change adds, if its closest existing ancestor is in the scope.
	manages := func(unit UnitID) bool {
		for _, u := range slices.Backward(next.Path(unit)) {
			if s.Units[u.ID].ID != "" {
				return s.MayManage(by, u.ID)
			}
		}
		return false
	}

	for _, u := range c.Units {
		old, exists := s.Units[u.ID]
		if !manages(u.Parent) || !reflect.DeepEqual(u.Letterhead, old.Letterhead) {
			return false
		}
		if exists && !s.MayManage(by, old.Parent) {
			return false
		}
	}

	for _, id := range c.RemovedUnits {
		if !s.MayManage(by, s.Units[id].Parent) {
			return false
		}
	}

	for _, p := range c.Positions {
		if !manages(p.Unit) || !s.MayPlace(by, p.Person) {
			return false
		}
	}

	for _, p := range c.RemovedPositions {
		if !s.MayManage(by, p.Unit) {
			return false
		}
	}

	return true
}

// checkUnits checks the tree after a change.
func (s State) checkUnits(c Change) error {
	if len(c.Units)+len(c.RemovedUnits) == 0 {
		return nil
	}
	if len(s.Units) > MaxUnits {
		return &Refusal{"too_many", "units"}
	}

	for _, id := range c.RemovedUnits {
		if s.refersTo(id) {
			return &Refusal{"in_use", "unit"}
		}
	}

	for _, u := range c.Units {
		switch {
		case !text.ValidID(string(u.ID)):
			return &Refusal{"invalid", "unit.id"}
		case len(u.Admins) > MaxUnitAdmins:
			return &Refusal{"too_many", "unit.admins"}
		case u.Parent != "" && s.Units[u.Parent].ID == "":
			return &Refusal{"not_found", "unit.parent"}
		case s.IsWithin(u.Parent, u.ID):
			return &Refusal{"delegation_cycle", "unit.parent"}
		}
	}

	names := map[[2]string]bool{}
	for _, id := range slices.Sorted(maps.Keys(s.Units)) {
		u := s.Units[id]
		if len(s.Path(id)) > MaxUnitDepth {
			return &Refusal{"too_many", "unit.levels"}
		}
		if u.Dissolved {
			continue // its names may be used again
		}

		for _, name := range u.Names() {
			key := [2]string{string(u.Parent), UnitKey(name)}
			if names[key] {
				return &Refusal{"id_already_used", "unit.name"}
			}
			names[key] = true
		}
	}

	return nil
}

// refersTo reports whether a unit, a position or a body refers to the unit.
func (s State) refersTo(unit UnitID) bool {
	for _, u := range s.Units {
		if u.Parent == unit {
			return true
		}
	}

	for _, b := range s.Bodies {
		if b.Unit == unit {
			return true
		}
	}

	return slices.ContainsFunc(s.Positions, func(p Position) bool { return p.Unit == unit })
}

// checkPositions checks the positions after a change.
func (s State) checkPositions(c Change) error {
	if len(s.Positions) > MaxPositions {
		return &Refusal{"too_many", "positions"}
	}

	for _, p := range c.Positions {
		switch {
		case s.Units[p.Unit].ID == "" && (p.Unit != "" || p.Title == ""):
			return &Refusal{"not_found", "position.unit"}
		case !p.IsValid():
			return &Refusal{"invalid", "period"}
		case len(s.PositionsOf(p.Person)) > MaxPositionsPerPerson: // deriving a person's title reads them all, on every device
			return &Refusal{"too_many", "positions"}
		case len(filter(s.PositionsOf(p.Person), p.ConflictsWith)) > 1:
			return &Refusal{"id_already_used", "position"}
		}
	}

	return nil
}

// checkBodies checks the bodies after a change.
func (s State) checkBodies(c Change) error {
	if len(s.Bodies) > MaxBodies {
		return &Refusal{"too_many", "bodies"}
	}

	for _, b := range c.Bodies {
		switch {
		case !text.ValidID(string(b.ID)):
			return &Refusal{"invalid", "body.id"}
		case b.Unit != "" && s.Units[b.Unit].ID == "":
			return &Refusal{"not_found", "body.unit"}
		case len(b.Members) > MaxMemberships:
			return &Refusal{"too_many", "body.members"}
		}

		for i, m := range b.Members {
			if err := m.check(b.Members[:i]); err != nil {
				return err
			}
		}
	}

	return nil
}

func (m Membership) check(others []Membership) error {
	switch {
	case !m.IsValid():
		return &Refusal{"invalid", "period"}
	case m.Role != OrdinaryMember && m.Role != Chairman && m.Role != ViceChairman:
		return &Refusal{"invalid", "member.role"}
	}

	for _, other := range others {
		if !m.Overlaps(other.Period) {
			continue
		}

		switch {
		case m.Person == other.Person:
			return &Refusal{"id_already_used", "member"}
		case m.Role == Chairman && other.Role == Chairman:
			return &Refusal{"id_already_used", "member.chairman"}
		}
	}

	return nil
}

// Apply returns the state after a change that Decide has returned.
func Apply(s State, c Change) State {
	s.Units = edited(s.Units, c.Units, c.RemovedUnits, func(u Unit) UnitID { return u.ID })
	s.Bodies = edited(s.Bodies, c.Bodies, c.RemovedBodies, func(b Body) BodyID { return b.ID })
	if len(c.Positions)+len(c.RemovedPositions) > 0 {
		s.Positions = append(filter(s.Positions, func(p Position) bool { return !slices.Contains(c.RemovedPositions, p) }), c.Positions...)
		slices.SortStableFunc(s.Positions, func(a, b Position) int {
			return cmp.Or(cmp.Compare(a.Person, b.Person), cmp.Compare(a.From, b.From))
		})
	}

	return s
}

// Difference returns the change that leads from s to next, which has no further or fewer units and bodies.
func Difference(s, next State) (c Change) {
	for _, id := range slices.Sorted(maps.Keys(next.Units)) {
		if !reflect.DeepEqual(s.Units[id], next.Units[id]) {
			c.Units = append(c.Units, next.Units[id])
		}
	}

	c.Bodies = filter(next.SortedBodies(), func(b Body) bool { return !reflect.DeepEqual(s.Bodies[b.ID], b) })
	c.Positions = filter(next.Positions, func(p Position) bool { return !s.has(p) })
	c.RemovedPositions = filter(s.Positions, func(p Position) bool { return !next.has(p) })
	return c
}

// edited returns a copy of m with values set and keys removed. An empty result is nil, as after decoding a snapshot.
func edited[K comparable, V any](m map[K]V, set []V, removed []K, key func(V) K) map[K]V {
	if len(set)+len(removed) == 0 {
		return m
	}

	out := map[K]V{}
	maps.Copy(out, m)
	for _, v := range set {
		out[key(v)] = v
	}

	for _, k := range removed {
		delete(out, k)
	}

	if len(out) == 0 {
		return nil
	}

	return out
}

func filter[T any](all []T, keep func(T) bool) (out []T) {
	for _, x := range all {
		if keep(x) {
			out = append(out, x)
		}
	}
	return out
}

func sortedSet[T cmp.Ordered](all []T) []T { return slices.Compact(slices.Sorted(slices.Values(all))) }

func cleanLine(field, s string, minRunes int) (string, error) {
	out, ok := text.CleanLine(s, minRunes, MaxText)
	if !ok {
		return "", &Refusal{"invalid", field}
	}
	return out, nil
}

package roster

import (
	"errors"
	"maps"
	"slices"

	"phonghop/shared/domain/org"
)

// ChangeOrg is the command to edit the units, positions and standing bodies.
type ChangeOrg struct {
	org.Change
	// UsedUnits and UsedBodies are those that meetings refer to. The server sets them.
	UsedUnits  map[org.UnitID]bool
	UsedBodies map[org.BodyID]bool
}

// LockPerson is the command to lock or unlock an account. A locked person stays on the roster and in meetings, but
// cannot sign in or use a session. If an administrator of the room unlocks a member of the staff, the account also loses its last day.
type LockPerson struct {
	Person PersonID
	On     bool
}

// ErrAccountProtected refuses a unit's administrator an account that only somebody above them may manage.
var ErrAccountProtected = &Refusal{"account_protected", "person"}

func (ChangeOrg) requiredRole() Role  { return Administrator }
func (LockPerson) requiredRole() Role { return Administrator }

// OrgChanged is the event that edits the units, positions and standing bodies.
type OrgChanged struct{ org.Change }

// PersonLocked is the event that locks or unlocks an account.
type PersonLocked struct {
	Person PersonID `json:"person"`
	On     bool     `json:"on,omitempty"`
	// Unit is the unit whose administrator set the lock. It is empty if an administrator of the room did.
	Unit org.UnitID `json:"unit,omitempty"`
}

// Kind implements Event.
func (OrgChanged) Kind() string { return "org.changed" }

// Kind implements Event.
func (PersonLocked) Kind() string { return "person.locked" }

var _ = eventTypes.Declare(OrgChanged{}, PersonLocked{})

// ScopeOf returns the part of the organization that an actor may change.
func (s State) ScopeOf(a Actor) org.Scope {
	return org.Scope{Person: a.Person, Everything: a.IsOwner || s.People[a.Person].Admin, Today: a.Today}
}

// MayManageAccount reports whether an actor may edit a person's details, set their PIN and lock their account. A unit's
// administrator may do so only for people whose rights lie wholly within the administered units. This excludes the
// holders of a role in the room and the members of standing bodies, in whose name they could otherwise vote. The server
// also excludes people who have rights in meetings, which the roster does not know.
func (s State) MayManageAccount(a Actor, person PersonID) bool {
	by := s.ScopeOf(a)
	if by.Everything {
		return true
	}

	ok := !s.People[person].HasAnyRole() && s.Org.MayPlace(by, person)
	for _, p := range s.Org.PositionsOf(person) {
		ok = ok && (p.EndedBefore(a.Today) || s.Org.MayManage(by, p.Unit))
	}

	for _, u := range s.Org.Units {
		ok = ok && (!slices.Contains(u.Admins, person) || s.Org.MayManage(by, u.Parent))
	}

	for _, b := range s.Org.Bodies {
		ok = ok && !slices.ContainsFunc(b.Members, func(m org.Membership) bool { return m.Person == person && !m.EndedBefore(a.Today) })
	}

	return ok
}

// isOpenTo admits everybody, because org.Decide checks the sender's scope.
func (ChangeOrg) isOpenTo(State, Actor) bool { return true }

func (c ChangeOrg) decide(s State, a Actor) ([]Event, error) {
	change, err := org.Decide(s.Org, s.ScopeOf(a), c.Change)
	switch {
	case err != nil || change.IsEmpty():
		return nil, asRefusal(err)
	case slices.ContainsFunc(change.RemovedUnits, func(id org.UnitID) bool { return c.UsedUnits[id] }):
		return nil, &Refusal{"in_use", "unit"}
	case slices.ContainsFunc(change.RemovedBodies, func(id org.BodyID) bool { return c.UsedBodies[id] }):
		return nil, &Refusal{"in_use", "body"}
	case s.joinsMeetings(a.Person, change):
		return nil, &Refusal{"own_access", "person"}
	case !s.mayChangeService(a, change):
		return nil, ErrAccountProtected
	}

	if err := s.checkReferences(change); err != nil {
		return nil, err
	}

	return append(s.advanceDay(a.Today, change), OrgChanged{change}), nil
}

// mayChangeService reports whether an actor may make the changes to people's last days that follow from a change of positions. Leaving
// ends a person's rights as a lock does, so it needs MayManageAccount. Only an administrator of the room brings back somebody who has left.
func (s State) mayChangeService(a Actor, c org.Change) bool {
	const endOfTime = "9999-12-31"
	if s.ScopeOf(a).Everything {
		return true
	}

	next := s
	next.Org = org.Apply(s.Org, c)
	return !slices.ContainsFunc(slices.Concat(c.Positions, c.RemovedPositions), func(p org.Position) bool {
		isChanged := s.StandingOn(p.Person, endOfTime).LastDay != next.StandingOn(p.Person, endOfTime).LastDay
		comesBack := s.StandingOn(p.Person, a.Today).HasLeft && !next.StandingOn(p.Person, a.Today).HasLeft
		return comesBack || (isChanged && !s.MayManageAccount(a, p.Person))
	})
}

// joinsMeetings reports whether a change would give its sender, an administrator without the role Secretary, a way into
// meetings. Members of a body are added to its meetings, and a unit's administrator names those who attend for it.
func (s State) joinsMeetings(sender PersonID, c org.Change) bool {
	if p := s.People[sender]; !p.IsAdmin() || p.IsSecretary() {
		return false
	}

	next := org.Apply(s.Org, c)
	gainsUnit := func(u org.Unit) bool {
		if !next.Administers(sender, u.ID) || s.Org.Administers(sender, u.ID) {
			return false
		}

		_, existed := s.Org.Units[u.ID]
		return existed || !s.Org.Administers(sender, u.Parent)
	}
	joinsBody := func(b org.Body) bool {
		return slices.ContainsFunc(b.Members, func(m org.Membership) bool {
			return m.Person == sender && !slices.Contains(s.Org.Bodies[b.ID].Members, m)
		})
	}

	return slices.ContainsFunc(c.Units, gainsUnit) || slices.ContainsFunc(c.Bodies, joinsBody)
}

func asRefusal(err error) error {
	var refusal *org.Refusal
	if errors.As(err, &refusal) {
		return &Refusal{refusal.Code, refusal.What}
	}
	return err
}

// checkReferences checks that a change names only existing rules, and only present or former people.
func (s State) checkReferences(c org.Change) error {
	var people []PersonID
	for _, u := range c.Units {
		people = append(people, u.Admins...)
	}

	for _, p := range c.Positions {
		people = append(people, p.Person)
	}

	for _, b := range c.Bodies {
		for _, m := range b.Members {
			people = append(people, m.Person)
		}
		for _, issuing := range b.Documents {
			people = append(people, issuing.People()...)
		}
		if slices.ContainsFunc(b.Rules, func(id string) bool { return s.VotingRules[RuleID(id)].ID == "" }) {
			return &Refusal{"not_found", "body.rules"}
		}
	}

	if slices.ContainsFunc(people, func(id PersonID) bool { return s.People[id].Kind != KindPerson && !s.RemovedPersonIDs[id] }) {
		return &Refusal{"not_found", "person"}
	}

	return nil
}

func (c LockPerson) isOpenTo(s State, a Actor) bool { return s.MayManageAccount(a, c.Person) }

func (c LockPerson) decide(s State, a Actor) ([]Event, error) {
	p, ok := s.People[c.Person]
	by := s.ScopeOf(a)

	event := PersonLocked{Person: c.Person, On: c.On}
	if c.On && !by.Everything {
		event.Unit = s.Org.HighestManagedUnit(by, c.Person)
	}

	isLocked := s.Locked[c.Person]
	mayUndo := s.Org.MayManage(by, s.LockedByUnit[c.Person])
	switch {
	case !ok:
		return nil, &Refusal{"not_found", "person"}
	case !c.On && p.Kind == KindPerson && p.Until != "" && s.People[a.Person].Admin && c.Person != a.Person:
		p.Until = ""
		return []Event{PersonSet{p.WithoutPosition()}, event}, nil
	case isLocked == c.On && (!mayUndo || event.Unit == s.LockedByUnit[c.Person]):
		return nil, nil
	case isLocked && !mayUndo:
		return nil, ErrAccountProtected
	case c.On && s.isLastAdmin(p):
		return nil, &Refusal{"last_secretary", "a room keeps at least one secretary"}
	case c.Person == a.Person:
		return nil, &Refusal{"not_allowed", "own account"}
	}

	return []Event{event}, nil
}

func (e PersonLocked) apply(s State) State {
	s.Locked = withEntry(s.Locked, e.Person, e.On)
	s.LockedByUnit = withEntry(s.LockedByUnit, e.Person, e.Unit)
	return s
}

// withEntry returns a copy of m with a value set, or removed if it is zero. An empty result is nil, as after Restore.
func withEntry[K, V comparable](m map[K]V, key K, value V) map[K]V {
	out := map[K]V{}
	maps.Copy(out, m)
	out[key] = value

	if value == *new(V) {
		delete(out, key)
	}
	if len(out) == 0 {
		return nil
	}

	return out
}

// RulesFor returns the voting rules that apply to the meetings of a body. A body without rules of its own gets the
// rules that belong to no body. So does a meeting without a body; if there are none, it gets those of the body that
// serves such meetings, or else all rules. A council has only its own.
func (s State) RulesFor(body org.BodyID) map[RuleID]Rule {
	if len(s.Org.Bodies) == 0 {
		return s.VotingRules
	}

	own := s.Org.Bodies[body].Rules
	usesGeneralRules := len(own) == 0 && !s.Org.Bodies[body].IsCouncil
	out := map[RuleID]Rule{}
	for id, r := range s.VotingRules {
		if slices.Contains(own, string(id)) || (usesGeneralRules && !s.belongsToBody(id)) {
			out[id] = r
		}
	}

	if body != "" || len(out) > 0 {
		return out
	}
	if b := s.Org.IssuingBody(""); b.ID != "" {
		return s.RulesFor(b.ID)
	}

	return s.VotingRules
}

// SortedRulesFor is like RulesFor, but returns the rules ordered by name, then ID.
func (s State) SortedRulesFor(body org.BodyID) []Rule {
	return State{VotingRules: s.RulesFor(body)}.SortedVotingRules()
}

func (s State) belongsToBody(rule RuleID) bool {
	for _, b := range s.Org.Bodies {
		if slices.Contains(b.Rules, string(rule)) {
			return true
		}
	}
	return false
}

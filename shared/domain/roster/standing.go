package roster

import (
	"slices"
	"strings"

	"phonghop/shared/domain/org"
)

// Standing is a person's employment and account status on one day (SPEC [U16]). It decides who may act, count or be given work.
type Standing struct {
	// HasLeft is true if the account was removed or has expired, or if all the person's terms have ended. LastDay is then their last
	// day, if that is known.
	HasLeft bool
	LastDay org.Date
	// HasExpired is true if the account's last day has passed.
	HasExpired bool
	// IsLocked is true if the account is locked. A lock has no dates, and says nothing about the person's office.
	IsLocked bool

	hasAccount bool
	person     Person
	day        org.Date
	structure  org.State
}

// StandingOn returns a person's status on a day. Nothing ends before the empty day, which suits a clock that may be wrong. A person
// who never had an account has not left.
func (s State) StandingOn(id PersonID, day org.Date) Standing {
	out := Standing{IsLocked: s.Locked[id], person: s.People[id], day: day, structure: s.Org}
	out.HasExpired = org.Period{Until: out.person.Until}.EndedBefore(day)
	removedOn := s.RemovalDays[id]

	switch {
	case s.RemovedPersonIDs[id] && removedOn == "":
		out.HasLeft = true
	case s.RemovedPersonIDs[id] && (day == "" || removedOn <= day):
		out.HasLeft = true
		out.LastDay = removedOn.AddDays(-1)
	case out.HasExpired:
		out.HasLeft = true
		out.LastDay = out.person.Until
	case !out.person.IsOutsider():
		out.LastDay, out.HasLeft = s.Org.EndOfService(id, day)
	}

	out.hasAccount = out.person.ID != ""
	out.person.ID = id
	return out
}

// MaySignIn reports whether the person has an account that is neither locked nor expired.
func (x Standing) MaySignIn() bool { return x.hasAccount && !x.IsLocked && !x.HasExpired }

// IsInOffice reports whether the person belongs to the office's own staff and has not left.
func (x Standing) IsInOffice() bool {
	return x.hasAccount && x.person.Kind != KindProjector && !x.person.IsOutsider() && !x.HasLeft
}

// MayTakeWork reports whether the person is in office and could see a task or a notice in the app.
func (x Standing) MayTakeWork() bool { return x.IsInOffice() && !x.IsLocked }

// Membership returns the person's membership of a body on the day. ok is false if they have none, or have left.
func (x Standing) Membership(body org.BodyID) (m org.Membership, ok bool) {
	for _, m := range x.structure.Bodies[body].Members {
		if m.Person == x.person.ID && m.Contains(x.day) && !x.HasLeft {
			return m, true
		}
	}
	return org.Membership{}, false
}

// IsOutOfTerm reports whether the person has left, or is on record as a member of a body only for other days. A term that begins later
// counts only if the body's members are on record for the day, because offices enter old members with the day of the entry.
func (x Standing) IsOutOfTerm(body org.BodyID) bool {
	if _, isMember := x.Membership(body); isMember || x.HasLeft {
		return x.HasLeft
	}

	return x.day != "" && slices.ContainsFunc(x.structure.Bodies[body].Members, func(m org.Membership) bool {
		return m.Person == x.person.ID && (m.EndedBefore(x.day) || org.HasMemberList(x.structure.MembersOn(body, x.day)))
	})
}

// HasLostCapacity reports whether the person no longer holds the office in which they would sign for a body; see org.State.IssuingBody.
// They have left, or they led the body and have got no other post since, or they have lost the last title of the capacity, which may
// be empty.
func (x Standing) HasLostCapacity(body org.BodyID, capacity []org.CapacityLine) bool {
	b := x.structure.IssuingBody(body)
	positions := x.structure.PositionsOf(x.person.ID)
	if x.HasLeft || (len(capacity) > 0 && hasLostTitle(positions, capacity[len(capacity)-1].Title, x.day)) {
		return true
	}
	if m, _ := x.Membership(b.ID); m.Role != org.OrdinaryMember {
		return false
	}

	return slices.ContainsFunc(b.Members, func(m org.Membership) bool {
		isLaterPost := func(p org.Position) bool { return p.From > m.Until && p.Contains(x.day) }
		ledIt := m.Role == org.Chairman || (m.Role == org.ViceChairman && b.HeadsItsUnit())
		return m.Person == x.person.ID && ledIt && m.EndedBefore(x.day) && !slices.ContainsFunc(positions, isLaterPost)
	})
}

// hasLostTitle reports whether some positions contain a title, other than as its deputy, and none of those is held on a day.
func hasLostTitle(positions []org.Position, title string, day org.Date) bool {
	held := slices.DeleteFunc(slices.Clone(positions), func(p org.Position) bool {
		return !strings.Contains(strings.ReplaceAll(org.UnitKey(p.Title), org.UnitKey("Phó "+title), ""), org.UnitKey(title))
	})
	return len(held) > 0 && !slices.ContainsFunc(held, func(p org.Position) bool { return day == "" || p.Contains(day) })
}

// MembersOn returns the memberships of a body on a day, without the people who have left.
func (s State) MembersOn(body org.BodyID, day org.Date) []org.Membership {
	return slices.DeleteFunc(s.Org.MembersOn(body, day), func(m org.Membership) bool { return s.StandingOn(m.Person, day).HasLeft })
}

// PeopleOn is like SortedPeople, without those who have left by a day.
func (s State) PeopleOn(day org.Date) []Person {
	return slices.DeleteFunc(s.SortedPeople(), func(p Person) bool { return s.StandingOn(p.ID, day).HasLeft })
}

// WithRightsOn returns a person on the roster without their roles in the room if they have left by a day. An administrator keeps them
// while no other one is in office, because somebody must be able to correct the terms.
func (s State) WithRightsOn(id PersonID, day org.Date) Person {
	p := s.People[id]
	if !p.HasAnyRole() || !s.StandingOn(id, day).HasLeft {
		return p
	}

	for other, q := range s.People {
		if q.Admin && s.StandingOn(other, day).MayTakeWork() {
			return p.WithRoles()
		}
	}

	if p.Admin {
		return p.WithRoles(Administrator)
	}
	return p.WithRoles()
}

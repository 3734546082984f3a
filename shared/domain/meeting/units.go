package meeting

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"phonghop/shared/domain/org"
)

// Limits on invitations to units.
const (
	MaxInvitedUnits  = 200 // per meeting
	MaxUnitAttendees = 50  // people whom one unit names
)

// UnitInvitation is an invitation to a unit, which names who attends.
type UnitInvitation struct {
	// Name is the unit's name when it was invited.
	Name string `json:"name"`
	// Attendees are the participants whom the unit has named. Sorted.
	Attendees []PersonID `json:"attendees,omitempty"`
	// Added lists the attendees who are participants only because the unit named them. Sorted.
	Added []PersonID `json:"added,omitempty"`
}

// Commands for invitations to units.
type (
	// InviteUnit invites a unit. With Withdraw, it withdraws the invitation, and the people whom the unit has named
	// stay in the meeting. Only the meeting's secretaries may send it.
	InviteUnit struct {
		Unit     org.UnitID `json:"unit"`
		Withdraw bool       `json:"withdraw,omitempty"`
	}
	// NameAttendees replaces the people who attend for an invited unit. They must belong to the unit on the day of the
	// meeting, and join as guests of the whole meeting. The meeting's secretaries may send it, and after publication
	// also the unit's administrators, who need not be participants.
	NameAttendees struct {
		Unit   org.UnitID `json:"unit"`
		People []PersonID `json:"people,omitempty"`
	}
)

// UnitInvited is the event that adds or replaces the invitation to a unit. An empty Name withdraws it.
type UnitInvited struct {
	Unit org.UnitID `json:"unit"`
	UnitInvitation
}

// Kind implements Command.
func (InviteUnit) Kind() string { return "unit.invite" }

// Kind implements Command.
func (NameAttendees) Kind() string { return "unit.name_attendees" }

// Kind implements Body. The value is persisted and must never change.
func (UnitInvited) Kind() string { return "unit.invited" }

var (
	_ = declare(command[InviteUnit]{decide: (*decision).inviteUnit, by: (*decision).requireSecretary})
	_ = declare(command[NameAttendees]{
		decide:         (*decision).nameAttendees,
		admitsOutsider: func(d *decision, c Command) bool { return d.administersInvitedUnit(c.(NameAttendees)) },
	})
)

// Day returns the day on which membership and positions are looked up for the meeting: its planned start, or now if it
// has none.
func (desc Description) Day(now time.Time) org.Date {
	if desc.Starts.IsZero() {
		return org.DateOf(now)
	}
	return org.DateOf(desc.Starts)
}

// applyTo returns the description that the command asks for, given the current one.
func (c Describe) applyTo(current Description) Description {
	c.Body = cmp.Or(c.Body, current.Body)
	if c.WithoutBody {
		c.Body = ""
	}
	return c.Description
}

// normalizeDescription validates a description. An empty host unit keeps the current one. The body's unit is the default host.
func (d *decision) normalizeDescription(desc Description) (Description, error) {
	old := d.state.Description
	structure := d.actor.Roster.Org
	desc.HostUnit = cmp.Or(desc.HostUnit, old.HostUnit, structure.Bodies[desc.Body].Unit)
	switch {
	case desc.Body != old.Body && desc.Body != "" && structure.Bodies[desc.Body].ID == "":
		return desc, newRefusal(NotFound, "body")
	case desc.Body != old.Body && d.state.isBodyFixed():
		return desc, newRefusal(BadState, "body")
	case desc.HostUnit != old.HostUnit && structure.Units[desc.HostUnit].ID == "":
		return desc, newRefusal(NotFound, "host_unit")
	case desc.Hall != "" && desc.Hall != old.Hall && d.actor.Roster.Halls[desc.Hall].ID == "":
		return desc, newRefusal(NotFound, "hall")
	case !d.mayChooseOrganizers(desc):
		return desc, newRefusal(NotAllowed, "host_unit")
	}

	return d.withHall(desc).normalize()
}

// mayChooseOrganizers reports whether the actor may give the meeting the host unit and the body of desc. In a unit's
// draft, both must belong to the units that the actor administers (SPEC U14).
func (d *decision) mayChooseOrganizers(desc Description) bool {
	s := d.state
	if d.actor.IsRoomSecretary {
		return true
	}

	keepsOrganizers := desc.HostUnit == s.HostUnit && desc.Body == s.Body
	if s.Exists() && (!s.IsUnitDraft || keepsOrganizers) {
		return true
	}

	structure := d.actor.Roster.Org
	return structure.Administers(d.actor.Person, desc.HostUnit) &&
		(desc.Body == "" || structure.Administers(d.actor.Person, structure.Bodies[desc.Body].Unit))
}

// participantOn returns a person on the roster as a participant without roles. ok is false if there is no such person.
func (a Actor) participantOn(who PersonID, day org.Date) (p Participant, ok bool) {
	r := a.Roster.PersonOn(who, day)
	return Participant{}.WithDetailsOf(r), r.ID != ""
}

// WithMembership returns the participant with the rights of a member of a standing body.
func (p Participant) WithMembership(m org.Membership) Participant {
	p.Person = m.Person
	p.Member = true
	p.Chairman = m.Role == org.Chairman
	p.WholeMeetingGuest = false
	p.StandInFor = ""

	p.Roles = slices.DeleteFunc(slices.Clone(p.Roles), func(r Role) bool { return r == Guest })
	if m.Role != org.OrdinaryMember && !p.HasRole(Chair) {
		p.Roles = append([]Role{Chair}, p.Roles...)
	}

	return p
}

// addBodyMembers adds the members of a new meeting's body as participants.
func (d *decision) addBodyMembers(desc Description, creator Participant) {
	day := desc.Day(d.now)
	for _, m := range d.actor.Roster.MembersOn(desc.Body, day) {
		if m.Person == creator.Person {
			d.emit("", ParticipantSet{creator.WithMembership(m)})
		} else if p, ok := d.actor.participantOn(m.Person, day); ok {
			d.emit("", ParticipantSet{p.WithMembership(m)})
		}
	}
}

func (d *decision) inviteUnit(c InviteUnit) error {
	_, isInvited := d.state.InvitedUnits[c.Unit]
	if c.Withdraw != isInvited {
		return nil // already as requested
	}

	unit, exists := d.actor.Roster.Org.Units[c.Unit]
	switch {
	case c.Withdraw:
		d.emit("", UnitInvited{Unit: c.Unit})
	case !exists || unit.Dissolved:
		return newRefusal(NotFound, "unit")
	case len(d.state.InvitedUnits) >= MaxInvitedUnits:
		return newRefusal(TooMany, "units")
	default:
		d.emit("", UnitInvited{c.Unit, UnitInvitation{Name: unit.Name}})
	}

	return nil
}

// administersInvitedUnit reports whether c comes from an administrator of a unit that knows of its invitation.
func (d *decision) administersInvitedUnit(c NameAttendees) bool {
	if _, isInvited := d.state.InvitedUnits[c.Unit]; !isInvited || d.state.Phase == Draft {
		return false
	}
	return d.actor.IsRoomSecretary || d.actor.Roster.Org.Administers(d.actor.Person, c.Unit)
}

func (d *decision) nameAttendees(c NameAttendees) error {
	old, isInvited := d.state.InvitedUnits[c.Unit]
	next := UnitInvitation{Name: old.Name, Attendees: sortedPeople(c.People)}
	switch {
	case !d.administersInvitedUnit(c) && !d.state.People[d.actor.Person].HasRole(Secretary):
		return newRefusal(NotAllowed, c.Kind())
	case !isInvited:
		return newRefusal(NotFound, "unit")
	case slices.Equal(next.Attendees, old.Attendees):
		return nil
	case len(next.Attendees) > MaxUnitAttendees || len(d.state.People)+len(next.Attendees)-len(old.Attendees) > MaxParticipants:
		return newRefusal(TooMany, "participants")
	}

	day := d.state.Day(d.now)
	for _, who := range next.Attendees {
		p, ok := d.actor.participantOn(who, day)
		belongs := ok && d.actor.Roster.Org.BelongsTo(who, c.Unit, day) && !d.actor.Roster.StandingOn(who, day).HasLeft
		if !slices.Contains(old.Attendees, who) && !belongs {
			return newRefusal(NotFound, "person")
		}

		if _, takesPart := d.state.People[who]; !takesPart {
			p.WholeMeetingGuest = true
			d.emit("", ParticipantSet{p})
			next.Added = append(next.Added, who)
		} else if slices.Contains(old.Added, who) {
			next.Added = append(next.Added, who)
		}
	}

	d.emit("", UnitInvited{c.Unit, next})
	return d.removeReplacedAttendees(c.Unit, old.Added, next.Attendees)
}

// removeReplacedAttendees removes the guests whom a unit had added and no longer names. A guest stays if they have
// checked in, if a sitting has been held, if another unit names them, or if a secretary has changed their role.
func (d *decision) removeReplacedAttendees(unit org.UnitID, added, named []PersonID) error {
	for id, other := range d.state.InvitedUnits {
		if id != unit {
			named = slices.Concat(named, other.Attendees)
		}
	}

	for _, who := range added {
		_, checkedIn := d.state.Attendance[who]
		if !slices.Contains(named, who) && d.state.People[who].WholeMeetingGuest && !checkedIn && len(d.state.Sittings) == 0 {
			if err := d.removeParticipant(who); err != nil {
				return err
			}
		}
	}

	return nil
}

var _ = declareEvent(StreamMeeting, State.applyUnitInvitation)

func (s State) applyUnitInvitation(b UnitInvited, _ Event) State { return s.withUnitInvitation(b) }

func (s State) withUnitInvitation(b UnitInvited) State {
	units := map[org.UnitID]UnitInvitation{}
	maps.Copy(units, s.InvitedUnits)
	units[b.Unit] = b.UnitInvitation

	if b.Name == "" {
		delete(units, b.Unit)
	}

	s.InvitedUnits = units
	if len(units) == 0 {
		s.InvitedUnits = nil // as after restoring a snapshot
	}

	return s
}

// withoutUnitAttendee takes a person who has left the meeting out of the units' answers.
func (s State) withoutUnitAttendee(who PersonID) State {
	without := func(people []PersonID) []PersonID {
		return sortedPeople(slices.DeleteFunc(slices.Clone(people), func(id PersonID) bool { return id == who }))
	}
	for id, u := range s.InvitedUnits {
		if slices.Contains(u.Attendees, who) {
			s = s.withUnitInvitation(UnitInvited{id, UnitInvitation{
				Name:      u.Name,
				Attendees: without(u.Attendees),
				Added:     without(u.Added),
			}})
		}
	}

	return s
}

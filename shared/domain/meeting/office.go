package meeting

import (
	"cmp"
	"maps"
	"slices"

	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
)

// FollowOffice is the server's command to bring the copies in a meeting that is still to be held in line with the
// roster: the participants' names, ranks, forms of address, positions and terms, and the names of the hall and of units.
type FollowOffice struct{}

// Kind implements Command.
func (FollowOffice) Kind() string { return "office.follow" }

var _ = canServe && declare(command[FollowOffice]{byServer: (*decision).followOffice})

// WithDetailsOf returns the participant with the details of a person; see roster.State.PersonOn. An outsider becomes a guest
// of single items, unless p is a guest of the whole meeting.
func (p Participant) WithDetailsOf(r roster.Person) Participant {
	p.Person = r.ID
	p.HasNoAccount = false
	if r.IsOutsider() {
		p.Member = false
		p.Chairman = false
		p.Roles = []Role{Guest}
		if p.WholeMeetingGuest {
			p.Roles = nil
		}
	}

	return p.withRosterEntry(r)
}

func (p Participant) withRosterEntry(r roster.Person) Participant {
	p.Name = r.Name
	p.Order = r.Order
	p.Sector = sectorOf(r)
	p.Honorific = r.Honorific
	p.Position = r.Position
	p.Unit = r.Unit
	return p
}

// FullPosition returns the position with its unit, as documents print it.
func (p Participant) FullPosition() string { return org.TitleWithUnit(p.Position, p.Unit) }

func (d *decision) followOffice(FollowOffice) error {
	s := d.state
	isBeingPrepared := s.Phase == Draft || (s.Phase == Published && s.Purpose != ForOpinions)
	if !isBeingPrepared || s.IsCancelled() {
		return nil
	}

	return d.followDay(s.Day(d.now))
}

// followDay derives again all that a meeting without a sitting has from the roster, for its day.
func (d *decision) followDay(day org.Date) error {
	return d.inSteps(func() error { return d.followNames(day) }, func() error { return d.followTerms(day) })
}

func (d *decision) followNames(day org.Date) error {
	s := d.state
	room := d.actor.Roster
	if desc := d.withHall(s.Description); !desc.equal(s.Description) {
		d.emit("", Described{Description: desc})
	}

	for _, who := range slices.Sorted(maps.Keys(s.People)) {
		p := s.People[who]
		r := room.PersonOn(who, day)
		if r.ID != "" && !p.equal(p.withRosterEntry(r)) {
			d.emit("", ParticipantSet{p.withRosterEntry(r)})
		}
	}

	for _, id := range slices.Sorted(maps.Keys(s.InvitedUnits)) {
		u := s.InvitedUnits[id]
		name := room.Org.UnitOn(id, day).Name
		if name != "" && name != u.Name {
			u.Name = name
			d.emit("", UnitInvited{id, u})
		}
	}

	for _, id := range slices.Sorted(maps.Keys(s.Items)) {
		if now, _ := d.withPreparingUnit(s.ItemDetails(id), s.ItemDetails(id)); now != s.ItemDetails(id) {
			// An item whose reporter has left is refused, and gets the name with its next edit.
			_ = d.changeItem(ChangeItem{ID: id, Type: s.Items[id].Kind, Minutes: s.Items[id].Minutes, Details: now})
		}
	}

	return nil
}

// withHall makes Hall and Place agree. A new ID takes precedence over a new name.
func (d *decision) withHall(desc Description) Description {
	old := d.state.Description
	room := d.actor.Roster

	hall := room.HallNamed(desc.Place)
	if desc.Hall != "" && (desc.Hall != old.Hall || desc.Place == "") {
		hall = room.Halls[desc.Hall]
	} else if kept, ok := room.Halls[old.Hall]; ok && desc.Place == old.Place {
		hall = kept
	}

	desc.Hall = hall.ID
	desc.Place = cmp.Or(hall.Name, desc.Place)
	return desc
}

// withPreparingUnit makes UnitID and Unit agree. A new ID takes precedence over a new name.
func (d *decision) withPreparingUnit(b, old ItemDetails) (ItemDetails, error) {
	structure := d.actor.Roster.Org
	unit, ok := structure.Units[old.UnitID]
	if b.UnitID != "" && (b.UnitID != old.UnitID || b.Unit == "") {
		if unit, ok = structure.Units[b.UnitID]; !ok {
			return b, newRefusal(NotFound, "unit")
		}
	} else if !ok || b.Unit != old.Unit {
		unit, _ = structure.FindUnit(b.Unit)
	}

	b.UnitID = unit.ID
	b.Unit = cmp.Or(structure.UnitOn(unit.ID, d.dayOfTerms()).Name, b.Unit)
	return b, nil
}

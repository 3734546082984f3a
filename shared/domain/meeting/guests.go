package meeting

import (
	"slices"

	"phonghop/shared/domain/attendance"
)

// SetGuestPresence changes the status of the running item's guests to called in, present or dismissed. The chair may
// set all three. Secretaries, and a guest who was called in, may only record presence. The command can be sent again
// each time guests enter or leave.
type SetGuestPresence struct {
	Item ItemID `json:"item"`
	// People lists the guests of the item to whom the command applies. If it is empty, the command applies to all of
	// the item's guests.
	People []PersonID          `json:"people,omitempty"`
	As     attendance.Presence `json:"as"` // Called, Present or Left
}

// GuestPresenceSet records the presence of an agenda item's guests. All participants can read this event. That is safe,
// because the item's audience list already tells them who the guests are.
type GuestPresenceSet struct {
	ID     ItemID              `json:"id"`
	People []PersonID          `json:"people"` // sorted
	As     attendance.Presence `json:"as"`
}

// Kind implements Command.
func (SetGuestPresence) Kind() string { return "guest.set_presence" }

// Kind implements Body. The value is persisted and must never change.
func (GuestPresenceSet) Kind() string { return "guest.presence_set" }

var _ = declare(command[SetGuestPresence]{decide: (*decision).setGuestPresence})

// GuestsOf returns the guests invited to the item, sorted by ID.
func (s State) GuestsOf(item ItemID) (out []PersonID) {
	for _, who := range s.Items[item].Audience {
		if s.People[who].HasRole(Guest) {
			out = append(out, who)
		}
	}
	return out
}

func isCalledOrPresent(presence attendance.Presence) bool {
	return presence == attendance.CalledIntoRoom || presence == attendance.Present
}

func (d *decision) setGuestPresence(c SetGuestPresence) error {
	item, ok := d.state.Items[c.Item]
	if !ok {
		return newRefusal(NotFound, "item")
	}

	isSelf := c.As == attendance.Present && len(c.People) == 1 && c.People[0] == d.actor.Person
	if err := d.checkSetGuestPresence(c, isSelf); err != nil {
		return err
	}

	runs := d.state.Current == c.Item && d.state.isSittingInProgress()
	if isSelf && len(item.Guests[d.actor.Person]) > 0 && !runs {
		return nil // stale: the item has ended
	}

	changed, err := d.guestsWhosePresenceChanges(item, c)
	switch {
	case err != nil || len(changed) == 0:
		return err
	case !runs:
		return newRefusal(BadState, "item is not running")
	case isSelf && !isCalledOrPresent(item.Guests.LatestEntry(d.actor.Person).As):
		return newRefusal(BadState, "not called")
	}

	d.emit("", GuestPresenceSet{ID: c.Item, People: changed, As: c.As})
	return nil
}

func (d *decision) checkSetGuestPresence(c SetGuestPresence, isSelf bool) error {
	secretary := c.As == attendance.Present && d.state.People[d.actor.Person].HasRole(Secretary)
	if !isSelf && !secretary {
		if err := d.requireChair(c); err != nil {
			return err
		}
	}

	switch {
	case c.As != attendance.Left && !isCalledOrPresent(c.As):
		return newRefusal(Invalid, "as")
	case len(c.People) > MaxParticipants:
		return newRefusal(TooMany, "people")
	}

	return nil
}

// guestsWhosePresenceChanges returns the guests whose presence the command changes. It skips people who are not guests
// of the item, but returns an error if such a person is the only one in the command.
func (d *decision) guestsWhosePresenceChanges(item AgendaItem, c SetGuestPresence) (out []PersonID, err error) {
	guests := d.state.GuestsOf(c.Item)
	people := sortedPeople(c.People)
	if len(people) == 0 {
		people = guests
	}

	for _, who := range people {
		last := item.Guests.LatestEntry(who).As
		why := error(nil)
		switch {
		case !slices.Contains(guests, who):
			why = newRefusal(NotFound, "person")
		case last == c.As, c.As == attendance.CalledIntoRoom && last == attendance.Present,
			c.As == attendance.Left && !isCalledOrPresent(last):
			continue
		case c.As != attendance.Left && len(item.Guests[who]) >= attendance.MaxPresences:
			why = newRefusal(TooMany, "people")
		}

		if why == nil {
			out = append(out, who)
		} else if len(people) == 1 {
			return nil, why
		}
	}

	return out, nil
}

// admitGuestWhoGetsFloor records a guest of the running item as present when they are given the floor, even if nobody
// called them in.
func (d *decision) admitGuestWhoGetsFloor() {
	item := d.state.Items[d.state.Current]
	for _, e := range d.events {
		b, ok := e.Body.(FloorGiven)
		if !ok || e.Item != item.ID || !slices.Contains(d.state.GuestsOf(item.ID), b.Person) {
			continue
		}
		if item.Guests.LatestEntry(b.Person).As != attendance.Present && len(item.Guests[b.Person]) < attendance.MaxPresences {
			d.emit("", GuestPresenceSet{ID: item.ID, People: []PersonID{b.Person}, As: attendance.Present})
		}
	}
}

// dismissGuestsNoLongerNeeded dismisses guests when their item ends, and dismisses people who are no longer guests of
// the item. Guests who are also invited to the next item stay, so they need not be called in again.
func (d *decision) dismissGuestsNoLongerNeeded() {
	cur := d.state.Current
	if len(d.state.Items[cur].Guests) == 0 || !slices.ContainsFunc(d.events, mayAffectSpeakerQueue) {
		return
	}

	after := d.state
	for _, e := range d.events {
		after = Apply(after, e)
	}

	var leave []PersonID
	stay := map[attendance.Presence][]PersonID{}
	still := after.GuestsOf(cur)
	next := after.GuestsOf(after.Current)
	for who := range d.state.Items[cur].Guests {
		as := d.state.Items[cur].Guests.LatestEntry(who).As
		if !isCalledOrPresent(as) || (after.Current == cur && slices.Contains(still, who)) {
			continue
		}
		leave = append(leave, who)
		there := after.Items[after.Current].Guests[who]
		if after.Current != cur && slices.Contains(next, who) && len(there) < attendance.MaxPresences {
			stay[as] = append(stay[as], who)
		}
	}

	if len(leave) > 0 {
		d.emit("", GuestPresenceSet{ID: cur, People: sortedPeople(leave), As: attendance.Left})
	}

	for _, as := range []attendance.Presence{attendance.CalledIntoRoom, attendance.Present} {
		if len(stay[as]) > 0 {
			d.emit("", GuestPresenceSet{ID: after.Current, People: sortedPeople(stay[as]), As: as})
		}
	}
}

var _ = declareEvent(StreamMeeting, State.applyGuestPresence)

// applyGuestPresence records guest presence, ignoring unknown people.
func (s State) applyGuestPresence(b GuestPresenceSet, e Event) State {
	i, ok := s.Items[b.ID]
	people := slices.DeleteFunc(slices.Clone(b.People), func(who PersonID) bool {
		_, known := s.Person(who)
		return !known
	})
	if !ok || len(people) == 0 {
		return s
	}

	i.Guests = i.Guests.WithEntry(attendance.PresenceChange{As: b.As, At: e.At, By: e.By}, people...)
	return s.withItem(i)
}

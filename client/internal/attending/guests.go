package attending

import (
	"maps"
	"slices"
	"time"

	"phonghop/client/internal/agenda"
	"phonghop/client/internal/device"
	"phonghop/client/internal/session"
	"phonghop/shared/attendance"
	"phonghop/shared/meeting"
)

// GuestRow is a guest of the running item: "" and attendance.Left are outside.
type GuestRow struct {
	device.PersonRow
	As    attendance.Presence
	Since time.Time
}

// GuestsView has the guests of the running item; Item is "" where none runs.
type GuestsView struct {
	Item   meeting.ItemID
	Number string
	Rows   []GuestRow // by precedence
	// CanCall: the person calls them in and dismisses them.
	CanCall bool
}

// GuestsOf are the guests of the item that runs.
func GuestsOf(c agenda.Scene) GuestsView {
	cur := c.State.Current
	guests := c.State.GuestsOf(cur)
	if len(guests) == 0 {
		return GuestsView{}
	}
	out := GuestsView{Item: cur, Number: c.State.Number(cur), CanCall: c.Can(meeting.SetGuestPresence{Item: cur, As: attendance.Called})}
	for _, p := range agenda.ByPrecedence(c.State) {
		if slices.Contains(guests, p.Person) {
			last := c.State.Items[cur].Guests.Latest(p.Person)
			out.Rows = append(out.Rows, GuestRow{PersonRow: agenda.ParticipantOf(p), As: last.As, Since: last.At})
		}
	}
	return out
}

// NoteGuests calls guests of an item in, says that they are in, or dismisses
// them; nobody named means all.
func (c *Attending) NoteGuests(id string, item meeting.ItemID, as attendance.Presence, who ...meeting.PersonID) (code string) {
	return c.device.Submit(id, "", meeting.SetGuestPresence{Item: item, People: who, As: as})
}

// Called is that this person is asked to come in to an item. It has the item's
// number and no words of it.
type Called struct {
	Meeting string // "" where he is not
	Item    meeting.ItemID
	Number  string
	Address meeting.FormOfAddress
	Since   time.Time
}

// Called finds the item that waits for this person.
func (c *Attending) Called() Called { return calledTo(c.device.Seen()) }

func calledTo(v session.View) Called {
	for _, id := range slices.Sorted(maps.Keys(v.Meetings)) {
		s := v.Meetings[id]
		if last := s.Items[s.Current].Guests.Latest(v.Me.ID); last.As == attendance.Called {
			return Called{Meeting: id, Item: s.Current, Number: s.Number(s.Current), Address: s.Address, Since: last.At}
		}
	}
	return Called{}
}

// ComeIn says that this person, who was called, is in the room.
func (c *Attending) ComeIn(to Called) (code string) {
	return c.NoteGuests(to.Meeting, to.Item, attendance.Present, c.device.Seen().Me.ID)
}

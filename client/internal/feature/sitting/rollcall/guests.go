package rollcall

import (
	"maps"
	"slices"
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
)

// GuestRow is a guest who is invited to the agenda item in progress. Presence is the guest's attendance status. The
// values "" and attendance.Left mean that the guest is outside the room.
type GuestRow struct {
	device.PersonRow
	Presence attendance.Presence
	Since    time.Time
}

// GuestsView lists the guests of the running item. Item is "" if there are none.
type GuestsView struct {
	Item       meeting.ItemID
	ItemNumber string
	Rows       []GuestRow // by precedence
	// CanCallIn means that the user may call guests in and dismiss them.
	CanCallIn bool
}

// BuildGuestsView returns the guests of the running item.
func BuildGuestsView(c agenda.MeetingContext) GuestsView {
	cur := c.State.Current
	guests := c.State.GuestsOf(cur)
	if len(guests) == 0 {
		return GuestsView{}
	}

	out := GuestsView{Item: cur, ItemNumber: c.State.ItemNumber(cur)}
	// With an open vote in the state, trying the command would go through the whole voter roll.
	out.CanCallIn = c.ForPeople().WouldAcceptCommand(meeting.SetGuestPresence{Item: cur, As: attendance.CalledIntoRoom})

	for _, p := range c.Participants() {
		if p.HasRole(meeting.Guest) && slices.Contains(guests, p.Person) {
			last := c.State.Items[cur].Guests.LatestEntry(p.Person)
			out.Rows = append(out.Rows, GuestRow{PersonRow: agenda.PersonRowOf(p), Presence: last.As, Since: last.At})
		}
	}

	return out
}

// RequestForGuestToEnter is a request that the user, a guest, enter the meeting room for an agenda item. It has the
// item's number but not its title.
type RequestForGuestToEnter struct {
	Meeting       string // "" if there is no call
	MeetingTitle  string
	Item          meeting.ItemID
	ItemNumber    string
	FormOfAddress meeting.FormOfAddress
	Since         time.Time
}

// PendingGuestCall returns the pending request, if any, that asks the user to enter the meeting room as a guest for an
// agenda item.
func (svc *Service) PendingGuestCall() RequestForGuestToEnter {
	return guestCallFor(svc.device.SessionView())
}

func guestCallFor(v session.View) RequestForGuestToEnter {
	for _, id := range slices.Sorted(maps.Keys(v.Meetings)) {
		s := v.Meetings[id]
		if last := s.Items[s.Current].Guests.LatestEntry(v.Me.ID); last.As == attendance.CalledIntoRoom {
			return RequestForGuestToEnter{
				Meeting:       id,
				MeetingTitle:  s.Title,
				Item:          s.Current,
				ItemNumber:    s.ItemNumber(s.Current),
				FormOfAddress: s.Address,
				Since:         last.At,
			}
		}
	}

	return RequestForGuestToEnter{}
}

// AcceptGuestCall records that the user has entered the room after being called.
func (svc *Service) AcceptGuestCall(call RequestForGuestToEnter) error {
	return svc.device.Submit(call.Meeting, meeting.SetGuestPresence{
		Item:   call.Item,
		People: []meeting.PersonID{svc.device.SessionView().Me.ID},
		As:     attendance.Present,
	})
}

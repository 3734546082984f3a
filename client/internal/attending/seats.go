package attending

import (
	"context"
	"strings"

	"phonghop/client/internal/agenda"
	"phonghop/client/internal/device"
	"phonghop/client/internal/session"
	"phonghop/shared/attendance"
	"phonghop/shared/meeting"
	"phonghop/shared/seating"
)

// SeatRow is one seat of the room.
type SeatRow struct {
	Number int
	At     seating.Point
	// Person sits there; without an ID nobody does.
	Person device.PersonRow
	As     attendance.Presence
	// Speaks: he has the floor, as far as this person may know.
	Speaks bool
	// Guest: the person is invited to single items, which a wall does not tell.
	Guest bool
}

// SeatsView is the room seen from above.
type SeatsView struct {
	Status        agenda.Status
	Exists        bool
	Shape         seating.Shape // none: there is no plan
	Width, Height float64
	Seats         []SeatRow
	// Without lists who takes part and has no seat.
	Without []device.PersonRow
	// CanSeat: the person says who sits where.
	CanSeat bool
}

// Seats is who sits where in a meeting.
func (c *Attending) Seats(id string) SeatsView {
	return SeatsOf(agenda.SceneOf(c.device.Seen(), id, c.device.Now()))
}

// SeatsOf is who sits where at one moment of a meeting.
func SeatsOf(c agenda.Scene) SeatsView {
	list := attendanceView(c)
	plan := c.State.Seating
	out := SeatsView{Status: list.Status, Exists: list.Exists, Shape: plan.Shape,
		CanSeat: c.State.People[c.Me].Has(meeting.Secretary) && c.State.Phase != meeting.Closed}
	room := seating.NewLayout(plan.Shape, plan.Seats)
	out.Width, out.Height = room.Width, room.Height
	people := make(map[meeting.PersonID]Attendee, len(list.Rows))
	for _, r := range list.Rows {
		people[r.ID] = r
	}
	speaker := c.State.Contents[c.State.Current].Floor.Speech.Person
	for i, at := range room.Seats {
		row := SeatRow{Number: i + 1, At: at}
		if who := plan.Occupant(i + 1); who != "" {
			row.Person, row.As, row.Speaks = people[who].PersonRow, people[who].As, who == speaker
			row.Guest = people[who].Guest
			delete(people, who)
		}
		out.Seats = append(out.Seats, row)
	}
	for _, r := range list.Rows {
		if _, stands := people[r.ID]; stands && plan.Shape != seating.None {
			out.Without = append(out.Without, r.PersonRow)
		}
	}
	return out
}

// SeatCards fetches a PDF with QR codes for the door and for every seat, by
// which people say that they are there. done is called once, on any goroutine.
func (c *Attending) SeatCards(id string, done func(data []byte, code string)) {
	c.device.Background(func(ctx context.Context, s *session.Server) {
		data, err := s.SeatCards(ctx, id, strings.TrimPrefix(c.device.Door().Join, "https://"))
		done(data, device.Code(err))
	}, func(code string) { done(nil, code) })
}

// ArrangeSeats says how the seats stand, and seats everybody by precedence.
func (c *Attending) ArrangeSeats(id string, a meeting.ArrangeSeats) (code string) {
	return c.device.Submit(id, "", a)
}

// GiveSeat gives somebody a seat, or takes his away.
func (c *Attending) GiveSeat(id string, g meeting.AssignSeat) (code string) {
	return c.device.Submit(id, "", g)
}

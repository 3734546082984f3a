package rollcall

import (
	"context"
	"strings"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/agenda"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/seating"
)

// SeatRow is one seat of the seating plan.
type SeatRow struct {
	Number int
	At     seating.Point
	// Person is the occupant. Its ID is empty for a free seat.
	Person   device.PersonRow
	Presence attendance.Presence
	// IsSpeaking means that the person has the floor, as far as the user may know.
	IsSpeaking bool
	// Guest means that the person is invited to individual items only. The projector does not show this.
	Guest bool
}

// SeatsView is the view model of the seating plan.
type SeatsView struct {
	Status        agenda.Status
	Exists        bool
	Shape         seating.Shape // seating.None if there is no plan
	Width, Height float64
	Seats         []SeatRow
	// Unseated lists the participants who have no seat.
	Unseated []device.PersonRow
	// CanAssignSeats means that the user may edit the plan.
	CanAssignSeats bool
}

// Seats returns a meeting's seating plan.
func (c *RollCallService) Seats(id string) SeatsView {
	return SeatsOf(agenda.NewMeetingContext(c.device.SessionView(), id, c.device.Now()))
}

// SeatsOf builds the seating plan from a meeting context.
func SeatsOf(c agenda.MeetingContext) SeatsView {
	list := attendanceView(c)
	plan := c.State.Seating
	out := SeatsView{Status: list.Status, Exists: list.Exists, Shape: plan.Shape,
		CanAssignSeats: c.State.People[c.Me].Has(meeting.Secretary) && c.State.Phase != meeting.Closed}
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
			row.Person, row.Presence, row.IsSpeaking = people[who].PersonRow, people[who].Presence, who == speaker
			row.Guest = people[who].Guest
			delete(people, who)
		}
		out.Seats = append(out.Seats, row)
	}
	for _, r := range list.Rows {
		if _, stands := people[r.ID]; stands && plan.Shape != seating.None {
			out.Unseated = append(out.Unseated, r.PersonRow)
		}
	}
	return out
}

// SeatCards fetches a PDF with check-in QR codes for the door and each seat. done is called once, on any goroutine.
func (c *RollCallService) SeatCards(id string, done func(data []byte, code string)) {
	c.device.RunRequest(func(ctx context.Context, s *session.Server) {
		data, err := s.SeatCards(ctx, id, strings.TrimPrefix(c.device.JoinInfo().URL, "https://"))
		done(data, device.ErrorCode(err))
	}, func(code string) { done(nil, code) })
}

// ArrangeSeats sets the seat layout and seats everyone by precedence.
func (c *RollCallService) ArrangeSeats(id string, a meeting.ArrangeSeats) (code string) {
	return c.device.Submit(id, "", a)
}

// AssignSeat assigns or clears a person's seat.
func (c *RollCallService) AssignSeat(id string, g meeting.AssignSeat) (code string) {
	return c.device.Submit(id, "", g)
}

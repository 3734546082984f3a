package rollcall

import (
	"cmp"
	"strings"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/memo"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/seating"
	"phonghop/shared/protocol"
)

// SeatRow is one seat of the seating plan.
type SeatRow struct {
	Number   int
	Location seating.Point
	// Person is the occupant. Its ID is empty for a free seat.
	Person   device.PersonRow
	Presence attendance.Presence
	// IsSpeaking is true if the person is the current speaker and the user is allowed to know that.
	IsSpeaking bool
	// IsGuest is true if the person is invited only to some agenda items. The projector screen does not show who is a
	// guest.
	IsGuest bool
}

// SeatsView is the view model of the seating plan.
type SeatsView struct {
	Status            agenda.Status
	MeetingExists     bool
	Shape             seating.Shape // seating.NoSeatingPlan if there is no plan
	Width, Height     float64
	Seats             []SeatRow
	PeopleWithoutSeat []SeatRow // participants without a seat; their Number is 0
	CanAssignSeats    bool
	// Hall is the meeting's place and plan, without an ID if the place is no hall yet. It is set only if the user may save it.
	Hall roster.Hall
	// HallHasSeatMap is true if the meeting's place has a saved seat map.
	HallHasSeatMap bool
}

// Seats returns a meeting's seating plan.
func (svc *Service) Seats(meetingID string) SeatsView {
	c := agenda.CurrentContext(svc.device, meetingID)
	out := BuildSeatsView(c)

	hall, ok := c.View.Roster.Halls[c.State.Hall]
	if !ok {
		hall = c.View.Roster.HallNamed(c.State.Place)
	}

	out.HallHasSeatMap = hall.Plan.Shape != seating.NoSeatingPlan
	if c.View.Me.IsSecretary() {
		out.Hall = roster.Hall{ID: hall.ID, Name: cmp.Or(hall.Name, c.State.Place), Plan: c.State.Seating}
	}

	return out
}

// BuildSeatsView builds the seating plan from a meeting context.
func BuildSeatsView(c agenda.MeetingContext) SeatsView {
	list := attendanceView(c)
	out := seats.Get(c.View.Memo, c.ID, seatsInput{
		Rows:    list.Rows,
		Plan:    c.State.Seating,
		Speaker: c.State.Contents[c.State.Current].Floor.Speech.Person,
	})
	out.Status = list.Status
	out.MeetingExists = list.MeetingExists
	out.CanAssignSeats = c.State.People[c.Me].HasRole(meeting.Secretary) && c.State.Phase != meeting.Closed
	return out
}

type seatsInput struct {
	Rows    []Attendee
	Plan    seating.Plan
	Speaker meeting.PersonID
}

var seats = memo.New("seats", func(list seatsInput) SeatsView {
	plan := list.Plan
	speaker := list.Speaker
	out := SeatsView{Shape: plan.Shape}
	room := seating.NewLayout(plan.Shape, plan.Seats)
	out.Width = room.Width
	out.Height = room.Height

	people := make(map[meeting.PersonID]Attendee, len(list.Rows))
	for _, r := range list.Rows {
		people[r.ID] = r
	}

	for i, at := range room.Seats {
		row := SeatRow{Number: i + 1, Location: at}
		if who := plan.Occupant(i + 1); who != "" {
			row.Person = people[who].PersonRow
			row.Presence = people[who].Presence
			row.IsSpeaking = who == speaker
			row.IsGuest = people[who].IsGuest
			delete(people, who)
		}
		out.Seats = append(out.Seats, row)
	}

	for _, r := range list.Rows {
		if _, stands := people[r.ID]; stands && plan.Shape != seating.NoSeatingPlan {
			out.PeopleWithoutSeat = append(out.PeopleWithoutSeat, SeatRow{
				Person:     r.PersonRow,
				Presence:   r.Presence,
				IsSpeaking: r.ID == speaker,
				IsGuest:    r.IsGuest,
			})
		}
	}

	return out
})

// SeatCards returns the request for a PDF with check-in QR codes for the door and each seat.
func (svc *Service) SeatCards(meetingID string) protocol.Request[protocol.File] {
	return protocol.GetSeatCards.At(meetingID).Query("address", strings.TrimPrefix(svc.device.JoinInfo().URL, "https://"))
}

package meeting_test

import (
	"fmt"
	"slices"
	"testing"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/seating"
)

var uShapedSeating = meeting.ArrangeSeats{Shape: seating.UShape, ByPrecedence: true}

// One command seats the chair at the head, then the members, then everyone else.
func TestArrangeSeatsByPrecedence(t *testing.T) {
	w := newOpenMeeting(t)
	w.mustDo(t, secretary, uShapedSeating)

	p := w.state.Seating
	if p.Occupant(1) != chair || len(p.People) != p.Seats || p.SeatOf(meetingProjector) != 0 || p.SeatOf(guest) == 0 {
		t.Fatalf("seated: %+v", p)
	}

	for i, who := range p.People[2:] {
		if w.state.People[who].Member && !w.state.People[p.People[i+1]].Member {
			t.Errorf("%s, a member, sits below %s", who, p.People[i+1])
		}
	}

	w.mustDo(t, chair, meeting.PassChair{To: viceChair})
	w.mustDo(t, secretary, uShapedSeating)
	if w.state.Seating.Occupant(1) != viceChair {
		t.Errorf("after the chair was passed on, %s sits at the head", w.state.Seating.Occupant(1))
	}
}

// People keep their seat numbers when the seating layout changes. If the new layout has fewer seats, people with the
// highest seat numbers lose their seats.
func TestSeatNumbersSurviveLayoutChange(t *testing.T) {
	w := newOpenMeeting(t)
	w.mustDo(t, secretary, uShapedSeating)
	was := w.state.Seating
	w.mustDo(t, secondSecretary, meeting.ArrangeSeats{Shape: seating.Hall, Seats: 40})
	if now := w.state.Seating; now.Shape != seating.Hall || now.Seats != 40 || !slices.Equal(now.People, was.People) {
		t.Errorf("from %+v to %+v", was, now)
	}

	w.mustDo(t, secondSecretary, meeting.ArrangeSeats{Shape: seating.Rows, Seats: 2})
	if now := w.state.Seating; !slices.Equal(now.People, was.People[:2]) {
		t.Errorf("two seats have %v", now.People)
	}

	w.mustDo(t, secondSecretary, meeting.ArrangeSeats{})
	if !w.state.Seating.Equal(seating.Plan{}) {
		t.Errorf("no plan is %+v", w.state.Seating)
	}
}

func TestRemovalFreesSeatAndNewcomerHasNone(t *testing.T) {
	w := newOpenMeeting(t)
	w.mustDo(t, secretary, uShapedSeating)
	seat := w.state.Seating.SeatOf(delegate)
	w.mustDo(t, secretary, meeting.RemoveParticipant{Person: delegate})
	w.mustDo(t, secretary, meeting.SetParticipant{Participant: meeting.Participant{Person: "late", Name: "Đến sau"}})
	if w.state.Seating.Occupant(seat) != "" || w.state.Seating.SeatOf("late") != 0 {
		t.Errorf("seat %d of %+v", seat, w.state.Seating)
	}
	if all := w.state.PeopleInSeatOrder(); len(all) != len(w.state.PeopleByPrecedence()) || all[0] != chair || all[len(all)-1] != "late" {
		t.Errorf("by seat: %v", all)
	}

	w.mustDo(t, secretary, meeting.AssignSeat{Person: "late", Seat: seat})
	w.mustDo(t, secretary, meeting.SetParticipant{
		Participant: meeting.Participant{Person: "late", Name: "Màn hình", Roles: []meeting.Role{meeting.Projector}},
	})
	if w.state.Seating.Occupant(seat) != "" {
		t.Error("a big screen keeps the seat that it had as a person")
	}
}

// When two commands assign one seat at the same time, the second is refused. Otherwise the first person would lose the
// seat without anyone noticing.
func TestConcurrentSeatAssignment(t *testing.T) {
	w := newOpenMeeting(t)
	w.mustDo(t, secretary, meeting.ArrangeSeats{Shape: seating.Round, Seats: 9})
	w.mustDo(t, secretary, meeting.AssignSeat{Person: chair, Seat: 1})
	if _, err := w.do(secondSecretary, meeting.AssignSeat{Person: viceChair, Seat: 1}); refusalCode(err) != meeting.IDAlreadyUsed {
		t.Errorf("a seat that was free as the typist saw it: %v", err)
	}

	w.mustDo(t, secondSecretary, meeting.AssignSeat{Person: viceChair, Seat: 2})
	change := meeting.AssignSeat{Person: viceChair, Seat: 1, ExpectedOccupant: chair}
	w.mustDo(t, secondSecretary, change)
	if p := w.state.Seating; p.Occupant(1) != viceChair || p.Occupant(2) != chair {
		t.Errorf("after two changed places: %+v", p)
	}
	if again := w.mustDo(t, secondSecretary, change); len(again) > 0 {
		t.Errorf("sent again: %+v", again)
	}
}

func TestInvalidSeatingIsRefused(t *testing.T) {
	w := newOpenMeeting(t)
	w.mustDo(t, secretary, uShapedSeating)
	for name, c := range map[string]struct {
		who  meeting.PersonID
		c    meeting.Command
		want meeting.Code
	}{
		"by the chair":          {chair, meeting.AssignSeat{Person: chair, Seat: 2}, meeting.NotAllowed},
		"by a member, his own":  {member, meeting.AssignSeat{Person: member}, meeting.NotAllowed},
		"a room like no other":  {secretary, meeting.ArrangeSeats{Shape: "star"}, meeting.Invalid},
		"fewer than none":       {secretary, meeting.ArrangeSeats{Shape: seating.UShape, Seats: -1}, meeting.Invalid},
		"a table for a village": {secretary, meeting.ArrangeSeats{Shape: seating.Round, Seats: 61}, meeting.TooMany},
		"more than a hall":      {secretary, meeting.ArrangeSeats{Shape: seating.Hall, Seats: seating.MaxSeats + 1}, meeting.TooMany},
		"a seat for nobody":     {secretary, meeting.AssignSeat{Person: "nobody", Seat: 1}, meeting.NotFound},
		"a seat for a screen":   {secretary, meeting.AssignSeat{Person: meetingProjector, Seat: 1}, meeting.NotAllowed},
		"a seat that is none":   {secretary, meeting.AssignSeat{Person: chair, Seat: 99}, meeting.NotFound},
		"a seat before all":     {secretary, meeting.AssignSeat{Person: chair, Seat: -1}, meeting.NotFound},
	} {
		if events, err := w.do(c.who, c.c); refusalCode(err) != c.want || len(events) > 0 {
			t.Errorf("%s: %v, %v, want %s", name, events, err, c.want)
		}
	}
}

// A single event can seat the maximum number of participants in a hall.
func TestMaximumNumberOfParticipantsCanBeSeated(t *testing.T) {
	s := newOpenMeeting(t).state
	s.People = map[meeting.PersonID]meeting.Participant{secretary: s.People[secretary], chair: s.People[chair]}
	for n := len(s.People); n < meeting.MaxParticipants; n++ {
		id := meeting.PersonID(fmt.Sprint("p", n))
		s.People[id] = meeting.Participant{Person: id, Name: "Đại biểu", Order: n}
	}

	events, err := meeting.Decide(s, actor(secretary), meeting.ArrangeSeats{Shape: seating.Hall, ByPrecedence: true}, meetingStartTime)
	if err != nil || len(events) != 1 {
		t.Fatalf("%d events, %v", len(events), err)
	}

	s = meeting.Apply(s, encodeAndDecodeEvent(t, events[0]))
	for who := range s.People {
		if s.Seating.SeatOf(who) == 0 {
			t.Fatalf("%s has no seat", who)
		}
	}

	_, err = meeting.Decide(s, actor(secretary), meeting.ArrangeSeats{Shape: seating.UShape, ByPrecedence: true}, meetingStartTime)
	if refusalCode(err) != meeting.TooMany {
		t.Errorf("all at one table: %v", err)
	}
}

func TestProjectorShowsSeatsOnlyWithPlan(t *testing.T) {
	w := newOpenMeeting(t)
	seats := meeting.SetProjectorView{Show: meeting.ProjectorSeats}
	if _, err := w.do(chair, seats); refusalCode(err) != meeting.NotFound {
		t.Errorf("without a plan: %v", err)
	}

	w.mustDo(t, secretary, uShapedSeating)
	w.mustDo(t, chair, seats)
	if w.state.ProjectorView != meeting.ProjectorSeats {
		t.Errorf("the wall shows %q", w.state.ProjectorView)
	}
}

// findBrokenSeatingInvariant checks that every seated person is a participant and has only one seat.
func findBrokenSeatingInvariant(s meeting.State) string {
	for i, who := range s.Seating.People {
		if p, ok := s.People[who]; who != "" && (!ok || p.HasRole(meeting.Projector) || s.Seating.SeatOf(who) != i+1) {
			return "a seat has somebody who takes no part, or has another"
		}
	}

	if len(s.Seating.People) > s.Seating.Seats || s.Seating.Seats > s.Seating.Shape.MaxSeatCount() {
		return "more seats than the room has"
	}

	return ""
}

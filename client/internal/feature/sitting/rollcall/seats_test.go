package rollcall

import (
	"testing"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/meeting/agenda/agendatest"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/seating"
)

func TestSeatsShowPresenceSpeakerAndUnseated(t *testing.T) {
	m := agendatest.New(t)
	see := func(who meeting.PersonID) SeatsView {
		return BuildSeatsView(agenda.NewMeetingContext(m.View(who), "m", agendatest.CommandTime))
	}
	m.MustExecute("van", meeting.Publish{})
	if v := see("van"); v.Shape != seating.NoSeatingPlan || len(v.Seats)+len(v.PeopleWithoutSeat) > 0 || !v.CanAssignSeats {
		t.Errorf("before there is a plan: %+v", v)
	}

	m.MustExecute("van", meeting.ArrangeSeats{Shape: seating.UShape, ByPrecedence: true})
	m.MustExecute("tuong", meeting.RecordPresence{As: attendance.Present})
	m.MustExecute("van", meeting.SetParticipant{Participant: meeting.Participant{Person: "muon", Name: "Đến sau"}})
	m.MustExecute("muon", meeting.RecordPresence{As: attendance.Present})

	v := see("tuong")
	if len(v.Seats) != 3 || v.Seats[0].Person.ID != "tuong" || v.Seats[0].Presence != attendance.Present || v.CanAssignSeats {
		t.Fatalf("the chair sees %+v", v)
	}

	if len(v.PeopleWithoutSeat) != 1 ||
		v.PeopleWithoutSeat[0].Person.ID != "muon" ||
		v.PeopleWithoutSeat[0].Presence != attendance.Present {
		t.Errorf("without a seat: %+v", v.PeopleWithoutSeat)
	}
}

package attending

import (
	"testing"

	"phonghop/client/internal/agenda"
	"phonghop/client/internal/agenda/agendatest"
	"phonghop/shared/attendance"
	"phonghop/shared/meeting"
	"phonghop/shared/seating"
)

func TestTheSeatMapSaysWhoIsThereWhoSpeaksAndWhoHasNoSeat(t *testing.T) {
	m := agendatest.New(t)
	see := func(who meeting.PersonID) SeatsView {
		return SeatsOf(agenda.SceneOf(m.View(who), "m", agendatest.Noon))
	}
	m.Do("van", meeting.Publish{})
	if v := see("van"); v.Shape != seating.None || len(v.Seats)+len(v.Without) > 0 || !v.CanSeat {
		t.Errorf("before there is a plan: %+v", v)
	}
	m.Do("van", meeting.ArrangeSeats{Shape: seating.U, ByPrecedence: true})
	m.Do("tuong", meeting.RecordPresence{As: attendance.Present})
	m.Do("van", meeting.SetParticipant{Participant: meeting.Participant{Person: "muon", Name: "Đến sau"}})
	v := see("tuong")
	if len(v.Seats) != 3 || v.Seats[0].Person.ID != "tuong" || v.Seats[0].As != attendance.Present || v.CanSeat {
		t.Fatalf("the chair sees %+v", v)
	}
	if len(v.Without) != 1 || v.Without[0].ID != "muon" {
		t.Errorf("without a seat: %+v", v.Without)
	}
}

package rollcall

import (
	"testing"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/meeting/agenda/agendatest"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
)

func TestGuestsOfRunningItem(t *testing.T) {
	m := agendatest.New(t)
	for _, id := range []meeting.PersonID{"khach", "moi"} {
		m.MustExecute("van", meeting.SetParticipant{
			Participant: meeting.Participant{Person: id, Name: string(id), Roles: []meeting.Role{meeting.Guest}},
		})
	}

	m.AddItem("1", 0)
	m.AddItem("2", 0)
	m.MustExecute("van", meeting.SetAudience{ID: "2", Audience: []meeting.PersonID{"moi"}})
	m.MustExecute("van", meeting.Publish{})
	m.MustExecute("tuong", meeting.OpenSitting{})
	of := func(who meeting.PersonID) GuestsView {
		return BuildGuestsView(agenda.NewMeetingContext(m.View(who), "m", agendatest.CommandTime))
	}
	m.MustExecute("tuong", meeting.SetItemState{Item: "1", To: meeting.Running})
	if v := of("tuong"); len(v.Rows) != 0 {
		t.Errorf("an item without guests has %+v", v)
	}

	m.MustExecute("tuong", meeting.SetItemState{Item: "2", To: meeting.Running})
	if v := of("tuong"); len(v.Rows) != 1 || v.Rows[0].ID != "moi" || v.Rows[0].Presence != "" || !v.CanCallIn || v.ItemNumber != "2" {
		t.Errorf("before the guest is called: %+v", v)
	}

	m.MustExecute("tuong", meeting.SetGuestPresence{Item: "2", As: attendance.CalledIntoRoom})
	if v := of("ngan"); v.CanCallIn || v.Rows[0].Presence != attendance.CalledIntoRoom || !v.Rows[0].Since.Equal(agendatest.CommandTime) {
		t.Errorf("a member sees %+v", v)
	}
	if to := guestCallFor(m.View("moi")); to.Item != "2" || to.ItemNumber != "2" || to.Meeting != "m" {
		t.Errorf("the guest is called to %+v", to)
	}
	if to := guestCallFor(m.View("khach")); to.Meeting != "" {
		t.Errorf("another guest is called to %+v", to)
	}

	m.MustExecute("moi", meeting.SetGuestPresence{Item: "2", People: []meeting.PersonID{"moi"}, As: attendance.Present})
	if to := guestCallFor(m.View("moi")); to.Meeting != "" {
		t.Errorf("a guest who has entered is still called to %+v", to)
	}
}

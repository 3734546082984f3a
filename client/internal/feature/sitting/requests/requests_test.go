//go:build !js

package requests

import (
	"testing"

	"phonghop/client/internal/core/device/devicetest"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/meeting/agenda/agendatest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/secretariat"
)

func viewAs(m *agendatest.Meeting, person meeting.PersonID) View {
	return buildView(agenda.NewMeetingContext(m.View(person), "m", agendatest.CommandTime))
}

func TestRequestViewByRole(t *testing.T) {
	m := agendatest.New(t)
	m.AddItem("1", 0)
	if v := viewAs(m, "van"); v.CanRequestAssistance || v.CanHandleRequests || v.CanSendAnnouncements {
		t.Errorf("in a draft: %+v", v)
	}

	m.MustExecute("van", meeting.Publish{})
	m.MustExecute("ngan", meeting.RequestService{Call: "a", Type: secretariat.ServiceKindQuestion, Text: "Ở đâu?"})

	v := viewAs(m, "ngan")
	if !v.CanRequestAssistance || v.CanHandleRequests || v.CanSendAnnouncements || len(v.OwnRequests) != 1 || len(v.OpenRequests) != 0 {
		t.Errorf("who called: %+v", v)
	}

	if v := viewAs(m, "van"); !v.CanHandleRequests ||
		!v.CanSendAnnouncements ||
		len(v.OpenRequests) != 1 ||
		v.OpenRequests[0].Requester.Name != "Ngân" ||
		len(v.OwnRequests) != 0 {
		t.Errorf("a secretary: %+v", v)
	}

	m.MustExecute("van", meeting.SetServiceState{Call: "a", State: secretariat.ServiceRequestDone})
	if v := viewAs(m, "ngan"); len(v.OwnRequests) != 1 || v.OwnRequests[0].State != secretariat.ServiceRequestDone {
		t.Errorf("the requester after being served: %+v", v)
	}
	if v := viewAs(m, "van"); len(v.OpenRequests) != 0 {
		t.Errorf("a finished task needs action: %+v", v)
	}
}

func TestAnnouncementsShowUntilDismissed(t *testing.T) {
	m := agendatest.New(t)
	m.AddItem("1", 0)
	m.MustExecute("van", meeting.Publish{})
	m.MustExecute("van", meeting.Announce{Notice: "a", Text: "Cho tất cả"})
	m.MustExecute("van", meeting.Announce{Notice: "b", Item: "1", Text: "Cho nội dung này"})
	m.MustExecute("van", meeting.Announce{Notice: "c", To: "tuong", Text: "Riêng"})

	texts := func(who meeting.PersonID, away ...secretariat.AnnouncementID) (out string) {
		d := devicetest.New(t, m.View(who), agendatest.CommandTime)
		c := New(d)
		d.SimulateSignIn()
		for _, id := range away {
			c.DismissAnnouncement("m", id)
		}
		for _, n := range c.Announcements("m") {
			out += string(n.ID)
		}
		return out
	}
	if got := texts("ngan"); got != "ab" {
		t.Errorf("a member reads %q", got)
	}

	if got := texts("ngan", "a"); got != "b" {
		t.Errorf("after the first was dismissed: %q", got)
	}
	if got := texts("tuong"); got != "acb" {
		t.Errorf("the recipient sees %q", got)
	}
	if got := texts("van"); got != "" {
		t.Errorf("the assigner sees %q", got)
	}

	later := devicetest.New(t, m.View("ngan"), agendatest.CommandTime.Add(announcementLifetime))
	if all := New(later).Announcements("m"); len(all) != 0 {
		t.Errorf("hours later: %+v", all)
	}
}

func TestOnlyTheQueuedRequestIsUnsent(t *testing.T) {
	m := agendatest.New(t)
	m.MustExecute("van", meeting.Publish{})
	m.MustExecute("ngan", meeting.RequestService{Call: "a", Type: secretariat.ServiceKindWater})
	v := m.OfflineView("ngan", meeting.RequestService{Call: "b", Type: secretariat.ServiceKindPen})
	if got := buildView(agenda.NewMeetingContext(v, "m", agendatest.CommandTime)).UnsentRequests; len(got) != 1 || got[0] != "b" {
		t.Errorf("unsent: %v", got)
	}
}

package officialdocs

import (
	"testing"
	"time"

	"phonghop/client/internal/core/device/devicetest"
	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
	"phonghop/shared/protocol"
)

func TestEntriesOmitExpiredSteps(t *testing.T) {
	now := time.Now()
	v := session.View{
		List: protocol.Meetings{Meetings: []protocol.MeetingSummary{{Official: []protocol.OfficialNotice{
			{Step: official.StepComment, Until: now}, {Step: official.StepSign},
			{Step: official.StepRead, Until: now},
		}}}},
	}

	for needAction, want := range map[bool]official.Step{true: official.StepSign, false: official.StepRead} {
		if got := buildEntries(v, now, needAction); len(got) != 1 || got[0].Step != want || got[0].IsNew {
			t.Errorf("want only %s, got %+v", want, got)
		}
	}
}

func TestIssuedDocumentIsUnreadUntilOpenedOrOld(t *testing.T) {
	now := time.Now()
	issued := func(kind official.Kind, daysLeft int) protocol.OfficialNotice {
		return protocol.OfficialNotice{Kind: kind, Hash: string(kind), Step: official.StepRead, Until: now.AddDate(0, 0, daysLeft)}
	}
	listed := []protocol.MeetingSummary{{ID: "m", Official: []protocol.OfficialNotice{
		issued(official.Notice, 3), issued(official.Minutes, 2), issued(official.Invitation, 1), issued(official.Resolution, -1),
	}}}
	d := devicetest.New(t, session.View{List: protocol.Meetings{Meetings: listed}}, now)
	svc := New(d)
	d.SimulateSignIn()
	if len(svc.Unread()) != 2 {
		t.Fatalf("got %+v", svc.Unread())
	}

	svc.Document("m", meeting.OfficialRef{Type: official.Notice})
	svc.onLoginStart(d.CurrentLogin()) // as after a restart
	if got := svc.Unread(); len(got) != 1 || got[0].Ref.Type != official.Minutes {
		t.Errorf("after opening the notice: %+v", got)
	}
}

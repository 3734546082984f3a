package homescreen

import (
	"testing"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/screentest"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
)

// If the meeting list is empty and the user may create meetings, the screen explains how to create one. It does not
// tell that user to wait for an invitation.
func TestEmptyListExplainsHowToCreateMeeting(t *testing.T) {
	f := screentest.SignedInFake()
	f.MeetingsView = agenda.MeetingsView{Status: agenda.Status{ConnState: session.ConnLive}, Me: screentest.SampleUser, Loaded: true, CanCreate: true}
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	if !s.ShowsText(i18n.T("meetings.none_prepare")) || s.ShowsText(i18n.T("meetings.none_help")) {
		t.Error("a secretary is told to wait for an invitation")
	}
	f.MeetingsView.CanCreate = false
	s.Update()
	if !s.ShowsText(i18n.T("meetings.none_help")) {
		t.Error("a delegate is not told to wait for an invitation")
	}
}

func TestStatisticsAreOfferedToChairsAndSecretaries(t *testing.T) {
	for role, want := range map[meeting.Role]bool{meeting.Chair: true, meeting.Secretary: true, meeting.Guest: false} {
		f, options := screentest.SignedInFake(), screentest.VietnameseOptions(1)
		f.MeetingsView = agenda.MeetingsView{Me: screentest.SampleUser, Loaded: true, Past: []agenda.MeetingRow{{ID: "m", Title: "Phiên họp", PhaseKey: "phase.closed", Roles: []meeting.Role{role}}}}
		options.Consoles.Statistics = func(shell.NavigationCallbacks) shell.Console { return nil }
		if got := screentest.New(t, f, options, screentest.TabletSize).ShowsText(i18n.T("stats.title")); got != want {
			t.Errorf("%s: the button is shown: %v", role, got)
		}
	}
}

func TestNoButtonIsOfferedWhileTheListIsLoading(t *testing.T) {
	for state, isOffered := range map[session.ConnState]bool{session.ConnConnecting: false, session.ConnOffline: true} {
		f := screentest.SignedInFake()
		f.MeetingsView = agenda.MeetingsView{Status: agenda.Status{ConnState: state}, CanCreate: true}
		s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
		if s.ShowsText(i18n.T("library.title")) != isOffered {
			t.Errorf("%s: the library is offered: %v", state, !isOffered)
		}
	}
}

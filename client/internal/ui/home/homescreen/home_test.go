package homescreen

import (
	"slices"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// If the meeting list is empty and the user may create meetings, the screen explains how to create one. It does not
// tell that user to wait for an invitation.
func TestEmptyListExplainsHowToCreateMeeting(t *testing.T) {
	f := screentest.SignedInFake()
	f.MeetingsView = agenda.MeetingsView{
		Status:    agenda.Status{ConnState: session.ConnLive},
		Me:        screentest.SampleUser,
		Loaded:    true,
		CanCreate: true,
	}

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
		f := screentest.SignedInFake()
		options := screentest.VietnameseOptions(1)
		f.MeetingsView = agenda.MeetingsView{
			Me:     screentest.SampleUser,
			Loaded: true,
			Past:   []agenda.MeetingRow{{ID: "m", Title: "Phiên họp", PhaseKey: "phase.closed", Roles: []meeting.Role{role}}},
		}

		options.Consoles.Statistics = func(shell.NavigationCallbacks) shell.Console { return nil }
		if got := screentest.New(t, f, options, screentest.TabletSize).OpenPlace("statistics"); got != want {
			t.Errorf("%s: the button is shown: %v", role, got)
		}

		f.MeetingsView.Me.Roles = roster.RoleList(roster.Leader)
		if !screentest.New(t, f, options, screentest.TabletSize).OpenPlace("statistics") {
			t.Error("a leader of the office has no statistics")
		}
	}
}

func TestNoButtonIsOfferedWhileTheListIsLoading(t *testing.T) {
	for state, isOffline := range map[session.ConnState]bool{session.ConnConnecting: false, session.ConnOffline: true} {
		f := screentest.SignedInFake()
		f.MeetingsView = agenda.MeetingsView{Status: agenda.Status{ConnState: state}, CanCreate: true}
		s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
		if s.ShowsText(i18n.T("meetings.offline_help")) != isOffline || len(screentest.FindAll[*widget.Button](s)) != 1 {
			t.Errorf("%s: want the reason, and no button except the search", state)
		}
	}
}

// The test taps by position, so that a control outside the window or below another one fails it.
func TestMeetingAndDocumentNeedNoScrolling(t *testing.T) {
	for _, size := range uitest.ReferenceSizes {
		f := screentest.FakeWithNewDocuments()
		f.MeetingsView.Upcoming[0].Title = screentest.LongTitle

		s := screentest.New(t, f, screentest.VietnameseOptions(1), size)
		for want, isTarget := range map[string]func(uitest.Element) bool{
			"*agendascreen.Page": func(e uitest.Element) bool { return e.Text == i18n.T("home.open_documents") },
			"*readerscreen.Page": func(e uitest.Element) bool { return e.Kind == "cover.view" },
		} {
			s.OpenPlace(shell.PlaceHome)
			all := uitest.VisibleElements(s.Window.Canvas())
			if at := slices.IndexFunc(all, isTarget); at >= 0 {
				test.TapCanvas(s.Window.Canvas(), fyne.NewPos(float32(all[at].X+all[at].W/2), float32(all[at].Y+all[at].H-2)))
			}
			if s.TopViewTypeName() != want {
				t.Errorf("%v: one tap opens %T, want %s", size, s.TopView(), want)
			}
		}
	}
}

func TestWithdrawnDocumentsHaveNoCover(t *testing.T) {
	f := screentest.SignedInFake()
	f.MeetingView.Items = f.MeetingView.Items[1:2]
	f.MeetingView.Items[0].Documents[0].IsErased = true
	f.MeetingView.Items[0].Documents[1].WithheldCode = protocol.CodeRecalled
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	if m := s.TopView().(*Page).data.Next; len(m.Covers)+m.DocumentCount > 0 {
		t.Errorf("%+v", m)
	}
}

func TestRestrictedItemHasCoversOnlyWhileCurrent(t *testing.T) {
	for _, isCurrent := range []bool{false, true} {
		f := screentest.SignedInFake()
		f.MeetingView.Items = f.MeetingView.Items[1:2]
		f.MeetingView.Items[0].Restricted = true
		f.MeetingView.Items[0].IsCurrent = isCurrent
		s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
		if n := len(s.TopView().(*Page).data.Next.Covers); (n > 0) != isCurrent {
			t.Errorf("current: %t, %d covers", isCurrent, n)
		}
	}
}

func TestOnlyAMemberOfACouncilIsGreetedAsADeputy(t *testing.T) {
	for isMember, want := range map[bool]string{true: "Kính chào đại biểu Đặng", false: "Kính chào bà Đặng"} {
		f := screentest.SignedInFake()
		f.MeetingsView.Me.Honorific = roster.Madam
		f.MeetingView.FormOfAddress = meeting.Deputy
		f.MeetingView.Me.Member = isMember
		if !screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize).ShowsText(want) {
			t.Errorf("no greeting %q", want)
		}
	}
}

func TestGreeting(t *testing.T) {
	council := screentest.SignedInFake()
	last := agenda.MeetingRow{ID: "past", Title: "Kỳ họp thứ tư", Phase: meeting.Closed, FormOfAddress: meeting.Deputy}
	council.MeetingsView = agenda.MeetingsView{Me: council.MeetingsView.Me, Past: []agenda.MeetingRow{last}}
	if screentest.New(t, council, screentest.VietnameseOptions(1), screentest.TabletSize).ShowsText("đồng chí") {
		t.Error("after a council's session, the user is greeted as a comrade")
	}

	for role, want := range map[meeting.Role]string{meeting.Chair: "Kính chào đồng chí Đặng", meeting.Guest: "Kính chào bà Đặng"} {
		f := screentest.SignedInFake()
		f.MeetingsView.Me.Honorific = roster.Madam
		f.MeetingsView.Running[0].Roles = []meeting.Role{role}
		if !screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize).ShowsText(want) {
			t.Errorf("%s is not greeted with %q", role, want)
		}
	}

	f := screentest.SignedInFake()
	f.MeetingsView.Me.Honorific = roster.Madam
	f.MeetingView.Me.WholeMeetingGuest = true
	if !screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize).ShowsText("Kính chào bà Đặng") {
		t.Error("a guest of the whole meeting does not get the recorded form of address")
	}
}

func TestEmptyInboxDoesNotContradictTheWaitingBar(t *testing.T) {
	f := screentest.SignedInFake()
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	s.Pop()
	if !s.ShowsText(i18n.T("inbox.none")) {
		t.Fatal("the inbox is not empty")
	}

	f.ReaderView.Waiting = screentest.SampleWaiting()
	s.Update()
	if s.ShowsText(i18n.T("inbox.none")) {
		t.Error("home says that nothing waits")
	}
}

package requestscreen

import (
	"slices"
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device/devicetest"
	"phonghop/client/internal/feature/sitting/requests"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/secretariat"
)

// screensUnderTest returns the Area that the harness runs.
func screensUnderTest(s *screentest.Harness) *Area { return screentest.ScreensOf[*Area](s) }

func TestServiceRequestTakesOneTap(t *testing.T) {
	s := screentest.New(t, screentest.FakeWithServiceCalls(false), screentest.VietnameseOptions(1), screentest.TabletSize)
	s.OpenAgenda("m")
	s.TapInMenu(i18n.T("service.title"))
	s.Fake.RecordedCommands = nil
	s.Tap(i18n.T("service.kind.pen"))
	s.Tap(i18n.T("service.withdraw"))
	s.ExpectCommands(meeting.RequestService{Call: devicetest.NewID, Type: secretariat.ServiceKindPen},
		meeting.SetServiceState{Call: "c0", State: secretariat.ServiceRequestWithdrawn})

	s = screentest.New(t, screentest.FakeWithServiceCalls(true), screentest.VietnameseOptions(1), screentest.TabletSize)
	s.OpenAgenda("m")
	s.TapInMenu(i18n.T("service.title"))
	s.Fake.RecordedCommands = nil
	s.Tap(i18n.T("service.seen"))
	s.Tap(i18n.T("service.answer"))
	s.DialogFields()[0].SetText("Trang 14")
	s.Tap(i18n.T("common.send"))
	s.ExpectCommands(meeting.SetServiceState{Call: "c1", State: secretariat.ServiceRequestSeen},
		meeting.Announce{Notice: devicetest.NewID, To: "binh", Text: "Trang 14"},
		meeting.SetServiceState{Call: "c2", State: secretariat.ServiceRequestDone})
}

// A secretary can send a private announcement to a person who has not made an assistance request. A secretary cannot
// reply to the request of a person who has left the meeting.
func TestPrivateAnnouncement(t *testing.T) {
	f := screentest.FakeWithServiceCalls(true)
	f.RequestsView.OpenRequests = f.RequestsView.OpenRequests[1:]
	f.RequestsView.OpenRequests[0].RequesterRemoved = true
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	s.OpenAgenda("m")
	s.TapInMenu(i18n.T("service.title"))
	if s.ShowsText(i18n.T("service.answer")) {
		t.Error("a removed participant can be answered")
	}

	s.Fake.RecordedCommands = nil
	s.Tap(i18n.T("announcement.alone"))
	s.Tap("Trần Thị An")
	s.DialogFields()[0].SetText("Có điện thoại gấp")
	s.Tap(i18n.T("common.send"))
	s.ExpectCommands(meeting.Announce{Notice: devicetest.NewID, To: "an", Text: "Có điện thoại gấp"})
}

func TestAnnouncementStaysUntilDismissed(t *testing.T) {
	f := screentest.FakeWithServiceCalls(false)
	f.AnnouncementRows = []requests.Announcement{{ID: "w", SenderName: "Vũ Thu Hà", Text: "Nghỉ giải lao 15 phút"}}
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	s.OpenAgenda("m")
	s.Fake.RecordedCommands = nil
	s.Tap(i18n.T("announcement.read"))
	s.ExpectCommands("away w")
	if s.ShowsText(i18n.T("announcement.read")) {
		t.Error("the dismissed announcement is still shown")
	}
}

func TestServiceCallScreenshots(t *testing.T) {
	uitest.SkipUnderRace(t)
	english := shell.Options{
		Preferences: shell.Preferences{Language: i18n.English, Mode: theme.Dark, Scale: 1},
		PickFiles:   screentest.StubPickFiles,
		Consoles:    screentest.StubConsoles,
	}

	for name, c := range map[string]struct {
		serve bool
		size  fyne.Size
		look  shell.Options
	}{
		"calls":             {false, screentest.TabletSize, screentest.VietnameseOptions(1)},
		"calls-phone":       {false, screentest.PhoneSize, screentest.VietnameseOptions(1)},
		"calls-200":         {false, screentest.PhoneSize, screentest.VietnameseOptions(2)},
		"calls-served":      {true, screentest.TabletSize, screentest.VietnameseOptions(1)},
		"calls-served-dark": {true, fyne.NewSize(800, 1280), english},
	} {
		t.Run(name, func(t *testing.T) {
			s := screentest.New(t, screentest.FakeWithServiceCalls(c.serve), c.look, c.size)
			s.Push(&serviceRequestPage{Area: screensUnderTest(s), meetingID: "m", scroll: pane.NewScroll()})
			s.AssertScreenshot(name)
			uitest.AssertAccessible(t, s.Window.Canvas())
			s.AssertMessagesDisturbNothing()
		})
	}
}

func TestQueuedRequestSaysThatItIsUnsent(t *testing.T) {
	s := screentest.New(t, screentest.FakeWithServiceCalls(false), screentest.VietnameseOptions(1), screentest.PhoneSize)
	screensUnderTest(s).Open("m")
	s.Fake.RequestsView.UnsentRequests = []secretariat.ServiceRequestID{"c0"}
	s.Update()
	if !s.ShowsText(display.JoinWithDots(i18n.T("service.kind.water"), i18n.T("vote.waiting"))) {
		t.Error("the request looks sent")
	}
}

// Otherwise the second tap of a double tap would land on the button that withdraws the request.
func TestNewRequestDoesNotMoveTheButtons(t *testing.T) {
	f := screentest.FakeWithServiceCalls(false)
	own := f.RequestsView.OwnRequests
	f.RequestsView.OwnRequests = nil
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	screensUnderTest(s).Open("m")
	position := func() fyne.Position {
		all := screentest.FindAll[*widget.Button](s)
		i := slices.IndexFunc(all, func(b *widget.Button) bool { return b.Label() == i18n.T("service.kind.pen") })
		return fyne.CurrentApp().Driver().AbsolutePositionForObject(all[i])
	}

	before := position()
	f.RequestsView.OwnRequests = own
	s.Update()
	if position() != before {
		t.Errorf("the button moved from %v to %v", before, position())
	}
}

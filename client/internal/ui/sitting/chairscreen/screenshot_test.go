package chairscreen

import (
	"cmp"
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/feature/sitting/chair"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/reader/readerscreen"
	"phonghop/client/internal/ui/uitest"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/domain/meeting"
)

// showConsole opens the reader with a console on r, which also records the use of the links.
func showConsole(t *testing.T, r *fakeConsoleServices, o theme.Options, size fyne.Size) (*Screen, fyne.Canvas) {
	t.Helper()
	f := screentest.SignedInFake()
	options := screentest.VietnameseOptions(cmp.Or(o.Scale, 1))
	options.Preferences.Mode = o.Mode
	options.Preferences.Language = i18n.CurrentLanguage()
	f.ReaderView.Waiting = r.view.Waiting
	f.AnnouncementRows = r.announcements
	if r.view.CurrentItem == "" {
		f.ReaderView = reader.View{}
	}

	h := screentest.New(t, f, options, size)
	s := New(h.Shell, fakeServices(r), Links{
		OpenAttendance: func(string) { r.record("roll call") },
		OpenConclusion: func(_ string, item meeting.ItemID) { r.record("conclusion %s", item) },
		OpenDocument:   func(_ string, d agenda.DocumentRow) { r.record("document %s", d.ID) },
	}, "m")

	area := screentest.ScreensOf[*readerscreen.Area](h)
	area.NewConsole = func(string) readerscreen.Console { return s }
	area.OpenConsole("m")
	r.harness = h

	return s, h.Window.Canvas()
}

func runNextStep(s *Screen) { s.runStep(s.view.NextStep) }

func TestScreenshots(t *testing.T) {
	uitest.RequireScreenshots(t)
	tablet := fyne.NewSize(1280, 800)

	upright := fyne.NewSize(800, 1280)
	phone := fyne.NewSize(360, 640)
	light := theme.Options{Mode: theme.Light}
	for _, p := range []struct {
		name     string
		view     func() chair.ConsoleView
		size     fyne.Size
		language i18n.Language
		options  theme.Options
		then     func(*Screen)
	}{
		{"sitting", viewOfMeetingInProgress, tablet, i18n.Vietnamese, light, nil},
		{"sitting-en-dark", viewOfMeetingInProgress, tablet, i18n.English, theme.Options{Mode: theme.Dark}, nil},
		{"sitting-200", viewOfMeetingInProgress, tablet, i18n.Vietnamese, theme.Options{Mode: theme.Light, Scale: 2}, nil},
		{"sitting-upright", viewOfMeetingInProgress, upright, i18n.Vietnamese, light, nil},
		{"sitting-phone", viewOfMeetingInProgress, phone, i18n.Vietnamese, light, nil},
		{"before", viewOfPublishedMeeting, tablet, i18n.Vietnamese, light, nil},
		{"few", noQuorumView, tablet, i18n.Vietnamese, light, nil},
		{"few-asks-phone", noQuorumView, phone, i18n.Vietnamese, light, runNextStep},
		{"overfull", longAgendaView, tablet, i18n.Vietnamese, light, nil},
		{"overfull-upright-en", longAgendaView, upright, i18n.English, light, nil},
		{"behalf", actingSecretaryView, tablet, i18n.Vietnamese, light, nil},
		{"arriving", func() chair.ConsoleView { return chair.ConsoleView{} }, tablet, i18n.Vietnamese, light, nil},
		{"item", viewOfMeetingInProgress, tablet, i18n.Vietnamese, light, func(s *Screen) { s.openItem("i3") }},
		{"item-phone-en", viewOfMeetingInProgress, phone, i18n.English, light, func(s *Screen) { s.openItem("i2") }},
		{"reason-phone", viewOfMeetingInProgress, phone, i18n.Vietnamese, light, func(s *Screen) {
			i, _ := s.findItem("i3")
			s.askReasonToPostponeOrWithdraw(i, i18n.T("chair.postpone"), meeting.Withdrawn)
		}},
		{"more", viewOfMeetingInProgress, tablet, i18n.Vietnamese, light, (*Screen).openMoreActions},
		{"more-phone", viewOfMeetingInProgress, phone, i18n.Vietnamese, light, (*Screen).openMoreActions},
		{"guests", viewWithGuests, tablet, i18n.Vietnamese, light, (*Screen).openGuests},
		{"guests-phone-en-dark", viewWithGuests, phone, i18n.English, theme.Options{Mode: theme.Dark}, (*Screen).openGuests},
		{
			"guests-each-200",
			viewWithGuests,
			tablet,
			i18n.Vietnamese,
			theme.Options{Mode: theme.Light, Scale: 2},
			(*Screen).openGuestListPage,
		},
		{"guests-each-phone", viewWithGuests, phone, i18n.Vietnamese, light, (*Screen).openGuestListPage},
		{"agenda", viewOfMeetingInProgress, tablet, i18n.Vietnamese, light, (*Screen).openAgenda},
		{"deputy", viewOfDeputyChair, tablet, i18n.Vietnamese, light, nil},
		{"item-postponed", viewOfMeetingInProgress, tablet, i18n.Vietnamese, light, func(s *Screen) { s.openItem("i4") }},
		{"conclusion", viewWithConclusion, tablet, i18n.Vietnamese, light, nil},
		{"conclusion-phone-en-dark", viewWithConclusion, phone, i18n.English, theme.Options{Mode: theme.Dark}, nil},
		{"wall", viewOfMeetingInProgress, tablet, i18n.Vietnamese, light, (*Screen).pickProjectorMode},
		{"break", viewOfMeetingInProgress, tablet, i18n.Vietnamese, light, (*Screen).pickBreakLength},
		{"break-phone-en", viewOfMeetingInProgress, phone, i18n.English, light, (*Screen).pickBreakLength},
		{"in-break", viewDuringBreak, tablet, i18n.Vietnamese, light, nil},
		{"in-break-phone", viewDuringBreak, phone, i18n.Vietnamese, light, nil},
		{"prolong-phone", viewDuringBreak, phone, i18n.Vietnamese, light, (*Screen).pickBreakLength},
		{"presenter", viewOfMeetingInProgress, upright, i18n.Vietnamese, light, (*Screen).pickPresenter},
		{
			"refused",
			viewOfMeetingInProgress,
			tablet,
			i18n.Vietnamese,
			light,
			func(s *Screen) { s.shell.ShowCommandResult(device.NewError("conflict")) },
		},
		{"close-open-phone", viewWithUnfinishedItems, phone, i18n.Vietnamese, light, (*Screen).confirmCloseMeeting},
		{
			"close-open-phone-en-200",
			viewWithUnfinishedItems,
			phone,
			i18n.English,
			theme.Options{Mode: theme.Light, Scale: 2},
			(*Screen).confirmCloseMeeting,
		},
		{"close", viewOfMeetingInProgress, tablet, i18n.Vietnamese, light, (*Screen).confirmCloseMeeting},
	} {
		t.Run(p.name, func(t *testing.T) {
			i18n.SetLanguage(p.language)
			r := &fakeConsoleServices{view: p.view()}
			if s, _ := showConsole(t, r, p.options, p.size); p.then != nil {
				p.then(s)
			}
			r.harness.AssertScreenshot(p.name)
		})
	}
}

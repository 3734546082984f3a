package chairscreen

import (
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/chair"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
)

func showConsole(t *testing.T, r *fakeConsoleServices, options Options, o theme.Options, size fyne.Size) (*Screen, fyne.Canvas) {
	t.Helper()
	uitest.App(o)
	s := New(fakeServices(r), "m", options)
	t.Cleanup(s.Close)
	w := test.NewTempWindow(t, s.Object())
	w.SetPadded(false)
	w.Resize(size)
	return s, w.Canvas()
}

// The golden images in testdata have been reviewed by a person.
func TestScreenshots(t *testing.T) {
	uitest.RequireScreenshots(t)
	tablet, upright, phone := fyne.NewSize(1280, 800), fyne.NewSize(800, 1280), fyne.NewSize(360, 640)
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
		{"few-asks-phone", noQuorumView, phone, i18n.Vietnamese, light, func(s *Screen) { s.footer.runNextStep() }},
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
		{"guests", viewWithGuests, tablet, i18n.Vietnamese, light, nil},
		{"guests-phone-en-dark", viewWithGuests, phone, i18n.English, theme.Options{Mode: theme.Dark}, nil},
		{"guests-each-200", viewWithGuests, tablet, i18n.Vietnamese, theme.Options{Mode: theme.Light, Scale: 2}, (*Screen).openGuestListPage},
		{"guests-each-phone", viewWithGuests, phone, i18n.Vietnamese, light, (*Screen).openGuestListPage},
		{"left", viewAfterMovingToNextItem, tablet, i18n.Vietnamese, light, nil},
		{"left-phone-en", viewAfterMovingToNextItem, phone, i18n.English, light, nil},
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
		{"refused", viewOfMeetingInProgress, tablet, i18n.Vietnamese, light, func(s *Screen) { s.showCommandResult(device.NewError("conflict")) }},
		{"close-open-phone", viewWithUnfinishedItems, phone, i18n.Vietnamese, light, (*Screen).confirmCloseMeeting},
		{"close-open-phone-en-200", viewWithUnfinishedItems, phone, i18n.English, theme.Options{Mode: theme.Light, Scale: 2}, (*Screen).confirmCloseMeeting},
		{"close", viewOfMeetingInProgress, tablet, i18n.Vietnamese, light, (*Screen).confirmCloseMeeting},
	} {
		uitest.AssertScreenshot(t, p.name, p.language, p.options, p.size, func(t *testing.T, o theme.Options, size fyne.Size) fyne.Canvas {
			s, c := showConsole(t, &fakeConsoleServices{view: p.view()}, Options{OnOpenAttendance: func() {}}, o, size)
			if p.then != nil {
				p.then(s)
			}
			return c
		})
	}
}

package chairscreen

import (
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/sitting/chair"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
)

// Every page fits a small phone, also at 200 % scale.
func TestNothingIsWiderThanASmallPhone(t *testing.T) {
	uitest.SkipUnderRace(t)
	for _, scale := range []float32{1, 2} {
		for _, language := range []i18n.Language{i18n.Vietnamese, i18n.English} {
			for name, p := range narrowScreenCases() {
				t.Run(name, func(t *testing.T) {
					i18n.SetLanguage(language)
					defer i18n.SetLanguage(i18n.Vietnamese)

					s, c := showConsole(
						t,
						&fakeConsoleServices{view: p.view()},
						theme.Options{Mode: theme.Light, Scale: scale},
						fyne.NewSize(360, 640),
					)
					if p.openPage != nil {
						p.openPage(s)
					}

					for _, what := range uitest.HorizontalOverflows(c) {
						t.Errorf("at %.0f %%, %s: %s", 100*scale, language, what)
					}
				})
			}
		}
	}
}

type narrowScreenCase struct {
	view     func() chair.ConsoleView
	openPage func(*Screen)
}

func narrowScreenCases() map[string]narrowScreenCase {
	hidden := func() chair.ConsoleView {
		v := viewOfMeetingInProgress()
		v.HiddenFromProjector = true
		return v
	}

	return map[string]narrowScreenCase{
		"sitting":  {viewOfMeetingInProgress, nil},
		"before":   {viewOfPublishedMeeting, nil},
		"overfull": {longAgendaView, nil},
		"behalf":   {actingSecretaryView, nil},
		"hidden":   {hidden, nil},
		"item":     {viewOfMeetingInProgress, func(s *Screen) { s.openItem("i3") }},
		"reason": {viewOfMeetingInProgress, func(s *Screen) {
			i, _ := s.findItem("i3")
			s.askReasonToPostponeOrWithdraw(i, i18n.T("chair.postpone"), meeting.Withdrawn)
		}},
		"more":       {viewOfMeetingInProgress, (*Screen).openMoreActions},
		"presenter":  {viewOfMeetingInProgress, (*Screen).pickPresenter},
		"close":      {viewOfMeetingInProgress, (*Screen).confirmCloseMeeting},
		"guests":     {viewWithGuests, nil},
		"each guest": {viewWithGuests, (*Screen).openGuestListPage},
	}
}

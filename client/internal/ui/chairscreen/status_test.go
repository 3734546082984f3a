package chairscreen

import (
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device/devicetest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
)

func containsText(c fyne.Canvas, text string) bool {
	return slices.ContainsFunc(findAll[*widget.Text](c), func(x *widget.Text) bool { return strings.Contains(x.Text(), text) })
}

// The projector hides a restricted agenda item. The console's panel then shows the projector's placeholder text, and
// also says what the people with access to the item see on their devices.
func TestPanelExplainsHiddenProjectorContent(t *testing.T) {
	v := viewOfMeetingInProgress()
	v.Items[1].Restricted, v.HiddenFromProjector = true, true
	runWithConsole(t, v, func(t *testing.T, r *fakeConsoleServices, s *Screen, c fyne.Canvas) {
		what := i18n.T("agenda.presenting_what", "Tờ trình 12/TTr-STC", 4, 27)
		if !containsText(c, i18n.T("state.restricted_now")) || !containsText(c, i18n.T("chair.audience_sees", what)) {
			t.Error("the panel does not tell what the screen shows, or what those inside see")
		}
		if slices.ContainsFunc(findAll[*widget.Text](c), func(x *widget.Text) bool { return x.Text() == what }) {
			t.Error("the page is told to be on the screen")
		}
	})
}

// While a command waits for the server's reply, the button shows a waiting state and does not send the command again.
func TestPendingStepIsNotRepeated(t *testing.T) {
	v := viewOfMeetingInProgress()
	v.NextStep.AwaitingServerAnswer, v.NextStep.Enabled = true, false
	runWithConsole(t, v, func(t *testing.T, r *fakeConsoleServices, _ *Screen, c fyne.Canvas) {
		pressButton(t, c, i18n.T("chair.under_way"))
		if len(r.recordedCommands) > 0 {
			t.Errorf("taken again: %q", r.recordedCommands)
		}
	})
}

func TestFormerPresenterCanBecomePresenterAgain(t *testing.T) {
	v := viewOfMeetingInProgress()
	v.UserPresentedInCurrentItem = true
	runWithConsole(t, v, func(t *testing.T, r *fakeConsoleServices, s *Screen, c fyne.Canvas) {
		pressButton(t, c, i18n.T("presenter.take_back"))
		if !slices.Equal(r.recordedCommands, devicetest.Calls(meeting.GivePresenter{Item: "i2", To: "minh"})) {
			t.Errorf("asked for %q", r.recordedCommands)
		}
	})
}

func TestPresenterListMarksReporter(t *testing.T) {
	v := viewOfMeetingInProgress()
	v.Items[1].ReporterID = "bao"
	runWithConsole(t, v, func(t *testing.T, r *fakeConsoleServices, s *Screen, c fyne.Canvas) {
		pressButton(t, c, i18n.T("presenter.give"))
		for _, card := range findAll[*widget.Card](c) {
			if marked := len(card.Data().Chips) == 1; marked != (card.Data().Title == "Nguyễn Quốc Bảo") {
				t.Errorf("%s: marked %t", card.Data().Title, marked)
			}
		}
	})
}

func TestEndSittingAndCloseAreExplained(t *testing.T) {
	runWithConsole(t, viewOfMeetingInProgress(), func(t *testing.T, r *fakeConsoleServices, s *Screen, c fyne.Canvas) {
		pressButton(t, c, i18n.T("common.more"))
		if !containsText(c, i18n.T("chair.end_or_close")) {
			t.Error("the difference is not told")
		}
	})
}

// A user who presents from the console can scroll the projector to the end of the page.
func TestConsoleScrollsProjector(t *testing.T) {
	v := viewOfMeetingInProgress()
	v.Presenting.UserIsPresenter = true
	runWithConsole(t, v, func(t *testing.T, r *fakeConsoleServices, s *Screen, c fyne.Canvas) {
		r.pageIsPortrait = true
		s.Refresh()
		for _, key := range []string{"chair.wall_down", "chair.wall_down", "chair.wall_down", "chair.wall_top"} {
			pressButton(t, c, i18n.T(key))
		}
		if want := []string{"wall from 0.30", "wall from 0.60", "wall from 0.65", "wall from 0.00"}; !slices.Equal(r.recordedCommands, want) {
			t.Errorf("%q, want %q", r.recordedCommands, want)
		}
		r.pageIsPortrait = false // slides fit without scrolling
		s.Refresh()
		for _, b := range findAll[*widget.Button](c) {
			if b.Label() == i18n.T("chair.wall_down") {
				t.Error("a button that does nothing")
			}
		}
	})
}

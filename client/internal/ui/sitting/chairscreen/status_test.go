package chairscreen

import (
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
)

func containsText(c fyne.Canvas, text string) bool {
	return slices.ContainsFunc(findAll[*widget.Text](c), func(x *widget.Text) bool { return strings.Contains(x.Text(), text) })
}

// The projector hides a restricted agenda item. The console's panel then shows the projector's placeholder text, and
// also says what the people with access to the item see on their devices.
func TestPanelExplainsHiddenProjectorContent(t *testing.T) {
	v := viewOfMeetingInProgress()
	v.Items[1].Restricted = true
	v.HiddenFromProjector = true

	runWithConsole(t, v, func(t *testing.T, r *fakeConsoleServices, s *Screen, c fyne.Canvas) {
		s.pickProjectorMode()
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
	v.NextStep.AwaitingServerAnswer = true
	v.NextStep.Enabled = false

	runWithConsole(t, v, func(t *testing.T, r *fakeConsoleServices, _ *Screen, c fyne.Canvas) {
		pressButton(t, c, i18n.T("chair.under_way"))
		if len(r.recordedCommands) > 0 {
			t.Errorf("taken again: %q", r.recordedCommands)
		}
	})
}

func TestChairPresentsAndWritesInTheConsole(t *testing.T) {
	runWithConsole(t, viewOfMeetingInProgress(), func(t *testing.T, r *fakeConsoleServices, s *Screen, c fyne.Canvas) {
		f := r.harness.Fake
		f.ReaderView.CanTakePresenterRole = true
		f.ReaderView.UserPresentedInCurrentItem = true
		f.ReaderView.CanReturnAllToPresenter = true
		s.shell.Update()

		for _, key := range []string{"presenter.take_back", "presenter.bring_back"} {
			f.RecordedCommands = nil
			pressButton(t, c, i18n.T("reader.presenting"))
			pressButton(t, c, i18n.T(key))
			if len(f.RecordedCommands) != 1 {
				t.Errorf("%s: %q", key, f.RecordedCommands)
			}
		}

		pressButton(t, c, i18n.T("reader.pen"))
		if !hasExactText(c, i18n.T("ink.undo")) || !hasExactText(c, i18n.T("chair.next_item", 3)) {
			t.Error("the pen's tools and the big button are not shown together")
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

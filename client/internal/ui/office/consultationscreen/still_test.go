package consultationscreen_test

import (
	"slices"
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
)

var (
	textScales  = []float32{1, 1.25, 1.5, 1.75, 2}
	windowSizes = []fyne.Size{
		{Width: 390, Height: 844},
		{Width: 844, Height: 390},
		{Width: 1024, Height: 768},
		{Width: 1180, Height: 820},
		{Width: 768, Height: 1024},
	}
)

// openFormAtItsEnd opens the answer form on a new device, and scrolls to the last remark. The result fails the test if the
// questions have moved since.
func openFormAtItsEnd(r *apptest.Room, scale float32, size fyne.Size) (w *apptest.Window, expectStill func(after string)) {
	w = open(r, apptest.Member, func(s *apptest.Setup) {
		s.Preferences.Scale = scale
		s.Size = size
	})
	w.Act(func() { apptest.FindAll[*widget.Scroll](w)[0].ScrollIntoView(remark(w, 1)) })

	want := positionsOfChoices(w)
	return w, func(after string) {
		r.T.Helper()
		if got := positionsOfChoices(w); len(got) != 2 || !slices.Equal(got, want) {
			r.T.Errorf("scale %v, %v: %s moves the questions from %v to %v", scale, size, after, want, got)
		}
	}
}

func positionsOfChoices(w *apptest.Window) (positions []fyne.Position) {
	for _, choice := range apptest.FindAll[*input.Choice](w) {
		positions = append(positions, fyne.CurrentApp().Driver().AbsolutePositionForObject(choice))
	}
	return positions
}

func TestAnswersAndErrorsMoveNoQuestionAndCoverNoButton(t *testing.T) {
	for _, scale := range textScales {
		apptest.Run(t, func(r *apptest.Room) {
			sendPoll(r)
			for _, size := range windowSizes {
				w, expectStill := openFormAtItsEnd(r, scale, size)
				for _, problem := range uitest.MessageProblems(w.Canvas, func() { w.Tap(i18n.T("consultation.send_answer")) }) {
					r.T.Errorf("scale %v, %v: %s", scale, size, problem)
				}
				w.ExpectText(i18n.T("consultation.choose", 1))
				apptest.ExpectEqual(r, "the number of messages", uitest.CountMessages(w.Canvas), 1)
				expectStill("a missing answer")

				choose(w, 0, agree)
				w.ExpectNoText(i18n.T("consultation.choose", 1))
				apptest.ExpectEqual(r, "the number of messages after the answer", uitest.CountMessages(w.Canvas), 0)
				expectStill("an answer")

				choose(w, 0, disagree)
				expectStill("another answer")

				choose(w, 1, otherOpinion)
				expectStill("another opinion")

				r.Disconnect()
				expectStill("a lost connection")

				r.Reconnect()
				w.Controller.Device.Close()
			}
		})
	}
}

// The deadline passes only once in a room, so each window needs a room of its own.
func TestReminderAndDeadlineMoveNoQuestion(t *testing.T) {
	for _, scale := range textScales {
		for _, size := range windowSizes {
			apptest.Run(t, func(r *apptest.Room) {
				sendPoll(r)
				skipToDeadline(r)
				w, expectStill := openFormAtItsEnd(r, scale, size)

				r.DoIn(pollID, apptest.Secretary, meeting.RemindConsulted{})
				expectStill("a reminder")

				waitForResult(r)
				w.ExpectText(i18n.T("consultation.too_late_help"))
				expectStill("the deadline")
			})
		}
	}
}

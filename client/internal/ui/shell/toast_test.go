package shell_test

import (
	"testing"
	"testing/synctest"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest"
	"phonghop/client/internal/ui/uitest/screentest"
)

func TestToastActionRunsInAnyWindow(t *testing.T) {
	for _, size := range uitest.ReferenceSizes {
		s := screentest.New(t, screentest.SignedInFake(), screentest.VietnameseOptions(1), size)
		s.OpenAgenda("m")
		opened := false
		before := s.LastDrawnObject().Size()
		s.ShowSuccessWithAction("Đã lưu.", "Mở tệp", func() { opened = true })
		if now := s.LastDrawnObject().Size(); now != before {
			t.Errorf("the screen changed from %v to %v", before, now)
		}

		if short := screentest.FindAll[*widget.ShortMessage](s); len(short) > 0 {
			short[0].Tapped(nil)
			s.TapDialogButton("Mở tệp")
		} else {
			s.Tap("Mở tệp")
		}

		if !opened || s.ShowsText("Đã lưu.") {
			t.Errorf("%v: the action must run and close the toast", size)
		}
	}
}

func TestLockAndSignOutRemoveToastAndMenu(t *testing.T) {
	for _, stage := range []device.SignInStage{device.StageLocked, device.StageSignIn} {
		f := screentest.SignedInFake()
		s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
		s.ShowSuccessWithAction("nhan-su.pdf", "Mở tệp", func() {})
		widget.ShowMenu(s.Window.Canvas(), widget.MenuItem{Label: "nhan-su.pdf", Run: func() {}})
		f.CurrentSignInStage = stage
		s.Update()
		if s.ShowsText("nhan-su.pdf") || s.Window.Canvas().Overlays().Top() != nil {
			t.Errorf("%s: the toast or the menu stays", stage)
		}

		s.ShowSuccess("nhan-su.pdf")
		if stage == device.StageLocked && s.ShowsText("nhan-su.pdf") {
			t.Error("the lock screen shows a late result")
		}
	}
}

func TestCommandIsConfirmedOnlyAfterTheServersAnswer(t *testing.T) {
	for _, isAnswered := range []bool{true, false} {
		synctest.Test(t, func(t *testing.T) {
			f := screentest.SignedInFake()
			f.MeetingsView.Status.PendingCommands = 1
			s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
			s.ShowSent(f.MeetingsView.Status, "question.thanks")
			if s.ShowsText(i18n.T("question.thanks")) {
				t.Error("confirmed before the answer")
			}

			if isAnswered {
				f.MeetingsView.Status.PendingCommands = 0
				s.Update()
			}

			for end := time.Now().Add(3 * time.Second); s.RunOneQueuedFunc(time.Until(end)); {
			}

			if s.ShowsText(i18n.T("question.thanks")) != isAnswered || s.ShowsText(i18n.T("state.will_send")) == isAnswered {
				t.Errorf("wrong message; answered: %v", isAnswered)
			}

			f.MeetingsView.Status.PendingCommands = 0
			s.Update()
			if !s.ShowsText(i18n.T("question.thanks")) {
				t.Error("a late answer is not confirmed")
			}
		})
	}
}

// openBallot is a ballot that covers the window until it is closed.
type openBallot struct {
	screentest.FakeBallotOverlay
	isOpen bool
}

func (b *openBallot) IsModal() bool { return b.isOpen }

func TestErrorOutlastsTheBallotThatHidesIt(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ballot := &openBallot{isOpen: true}
		options := screentest.VietnameseOptions(1)
		options.Consoles.Ballot = func(fyne.Window, func(votes.BallotView)) shell.BallotOverlay { return ballot }
		s := screentest.New(t, screentest.SignedInFake(), options, screentest.TabletSize)
		waitAMinute := func() {
			end := time.Now().Add(time.Minute)
			for s.RunOneQueuedFunc(time.Until(end)) {
			}
		}

		s.ShowError("Không lưu được.")
		waitAMinute()
		if !s.ShowsText("Không lưu được.") {
			t.Error("the error went before anybody could read it")
		}

		ballot.isOpen = false
		waitAMinute()
		if s.ShowsText("Không lưu được.") {
			t.Error("the error stays after the ballot")
		}
	})
}

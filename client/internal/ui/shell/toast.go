package shell

import (
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/obligation"
	"phonghop/shared/protocol"
)

// How long a toast stays visible.
const (
	toastDuration           = 6 * time.Second
	toastWithActionDuration = 20 * time.Second
	// answerTimeout is much shorter than the time in which a session notices a lost network.
	answerTimeout = 2 * time.Second
)

// ShowToast shows a temporary hint or warning over the screen, replacing the previous toast.
func (s *Shell) ShowToast(text string) { s.showToast(widget.BannerInfo, text, "", nil) }

// ShowError shows a toast that says why an action of the user has failed.
func (s *Shell) ShowError(text string) { s.showToast(widget.BannerError, text, "", nil) }

// ShowSuccess shows a toast that confirms what the user has done.
func (s *Shell) ShowSuccess(text string) { s.showToast(widget.BannerSuccess, text, "", nil) }

// ShowSuccessWithAction is like ShowSuccess, with a button that closes the toast and calls action.
func (s *Shell) ShowSuccessWithAction(text, actionLabel string, action func()) {
	s.showToastWithAction(widget.BannerSuccess, text, actionLabel, action)
}

// ShowToastWithAction is like ShowToast, with a button that closes the toast and calls action.
func (s *Shell) ShowToastWithAction(text, actionLabel string, action func()) {
	s.showToastWithAction(widget.BannerNotice, text, actionLabel, action)
}

func (s *Shell) showToastWithAction(kind widget.BannerKind, text, actionLabel string, action func()) {
	s.showToast(kind, text, actionLabel, func() {
		s.HideToast()
		action()
	})
}

// ShowSent confirms a command with the text of translationKey, once the server has answered. Without a connection, or
// without an answer within answerTimeout, it says instead that the command will be sent later; an answer that arrives
// while that toast is shown still replaces it.
func (s *Shell) ShowSent(status agenda.Status, translationKey string, args ...any) {
	showUnsent := func() { s.showToast(widget.BannerOffline, i18n.T("state.will_send"), "", nil) }
	if status.ConnState != session.ConnLive {
		showUnsent()
		return
	}

	text := i18n.T(translationKey, args...)
	s.HideToast()
	s.awaitedConfirmation = &text
	s.confirmIfAnswered()

	if s.awaitedConfirmation != nil {
		time.AfterFunc(answerTimeout, func() {
			mainthread.Do(func() {
				if s.awaitedConfirmation == &text && !s.IsClosed() {
					showUnsent()
					s.awaitedConfirmation = &text
				}
			})
		})
	}
}

func (s *Shell) confirmIfAnswered() {
	if s.awaitedConfirmation != nil && s.services.Agenda.Meetings().Status.PendingCommands == 0 {
		s.ShowSuccess(*s.awaitedConfirmation)
	}
}

func (s *Shell) showToast(kind widget.BannerKind, text, actionLabel string, action func()) {
	s.awaitedConfirmation = nil
	if (kind == widget.BannerSuccess || action != nil) && s.signInStage == device.StageLocked {
		return // a download that ends after the lock must not offer its file
	}

	banner := widget.NewBanner(kind, text, actionLabel, action)
	s.HideToast()
	s.toast.Show(banner)
	s.toastText = text
	duration := toastDuration

	s.toastHasAction = action != nil
	if s.toastHasAction {
		duration = toastWithActionDuration
	}

	s.toastTimer = time.AfterFunc(duration, func() {
		mainthread.Do(func() {
			switch {
			case s.toast.Message() != banner || s.IsClosed(): // this toast is already gone
			case kind == widget.BannerError && s.IsBallotOpen():
				s.toastTimer.Reset(duration) // the ballot hides it
			default:
				s.HideToast()
			}
		})
	})
}

// HideToast removes the toast, if there is one.
func (s *Shell) HideToast() {
	if s.toast.Message() != nil {
		s.toastTimer.Stop()
		s.toast.Show(nil)
		s.awaitedConfirmation = nil
	}
}

// HideToastWithText removes the toast if it has the given text.
func (s *Shell) HideToastWithText(text string) {
	if s.toastText == text {
		s.HideToast()
	}
}

// HideToastWithAction removes the toast if it has a button.
func (s *Shell) HideToastWithAction() {
	if s.toastHasAction {
		s.HideToast()
	}
}

// placeMessages moves the messages away from the controls of the screen, which may have changed.
func (s *Shell) placeMessages() {
	s.pagesWithPrompts.Layout.Layout(s.pagesWithPrompts.Objects, s.pagesWithPrompts.Size())
	if s.ballotOverlay != nil {
		s.ballotOverlay.PlaceBanner(s.frame.box, s.placeMessages)
	}
	s.noticeSummary.Update(s.layers)
	s.toast.AvoidControls()
}

// Remind reminds everybody who owes the user something of a kind about a subject. A panel then says who was reached.
func (s *Shell) Remind(kind obligation.Kind, subject obligation.Subject) {
	s.services.Owed.Remind(func(r protocol.WaitingRow) bool {
		return r.Obligation.Kind == kind && r.Obligation.Subject == subject
	}, s.Host.Lifecycle.MainThreadCallback(s.ShowCommandResult))
}

package shell

import (
	"time"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/widget"
)

// How long a toast stays visible.
const (
	toastDuration           = 6 * time.Second
	toastWithActionDuration = 20 * time.Second
)

// ShowToast shows a temporary hint or warning over the screen, replacing the previous toast.
func (s *Shell) ShowToast(text string) { s.showToast(widget.BannerInfo, text, "", nil) }

// ShowSuccess shows a toast that confirms what the user has done.
func (s *Shell) ShowSuccess(text string) { s.showToast(widget.BannerSuccess, text, "", nil) }

// ShowSuccessWithAction is like ShowSuccess, with a button that closes the toast and calls action.
func (s *Shell) ShowSuccessWithAction(text, actionLabel string, action func()) {
	s.showToast(widget.BannerSuccess, text, actionLabel, func() {
		s.HideToast()
		action()
	})
}

// ShowSent confirms a command with the text of translationKey. Without a connection, it says instead that the command
// will be sent later.
func (s *Shell) ShowSent(status agenda.Status, translationKey string, args ...any) {
	kind := widget.BannerSuccess
	if status.ConnState != session.ConnLive {
		kind = widget.BannerOffline
	}
	s.showToast(kind, i18n.T(status.ConfirmationMessageKey(translationKey), args...), "", nil)
}

func (s *Shell) showToast(kind widget.BannerKind, text, actionLabel string, action func()) {
	if kind == widget.BannerSuccess && s.signInStage == device.StageLocked {
		return // a download that ends after the lock must not offer its file
	}
	banner := widget.NewBanner(kind, text, actionLabel, action)
	s.HideToast()
	s.toast.Show(banner)
	duration := toastDuration
	if s.toastHasAction = action != nil; s.toastHasAction {
		duration = toastWithActionDuration
	}
	s.toastTimer = time.AfterFunc(duration, func() {
		mainthread.Do(func() {
			if s.toast.Message() == banner && !s.IsClosed() {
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

package shell

import (
	"net/url"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
)

// withUnencryptedWarning adds a warning above the screens if the connection is not encrypted.
func (s *Shell) withUnencryptedWarning(screens fyne.CanvasObject) fyne.CanvasObject {
	if !s.Options.Unencrypted {
		return screens
	}
	s.unencryptedWarning = widget.NewBanner(widget.BannerError, i18n.T("plain_http.banner_short"), "", nil)
	return widget.NewTopMiddleBottomLayout(s.unencryptedWarning, screens, nil)
}

// translateUnencryptedWarning updates the warning to the current language.
func (s *Shell) translateUnencryptedWarning() {
	if s.unencryptedWarning != nil {
		s.unencryptedWarning.SetText(i18n.T("plain_http.banner_short"))
	}
}

// StatusBanners returns banners for connection problems and storage failures. The result is empty if
// all is well.
func (s *Shell) StatusBanners(status agenda.Status) []fyne.CanvasObject {
	var out []fyne.CanvasObject
	switch status.ConnState {
	case session.ConnOffline:
		text := i18n.T("state.offline_reading")
		if status.PendingCommands > 0 {
			text += " " + i18n.N("state.pending", status.PendingCommands)
		}
		out = append(out, widget.NewBanner(widget.BannerOffline, text, "", nil))
	case session.ConnEnded:
		out = append(out, s.buildSessionEndedBanner(status))
		out = append(out, UpdateBanners(status.UpdateURL)...)
	}

	if status.CacheFailing {
		out = append(out, widget.NewBanner(widget.BannerError, i18n.T("state.unkept"), "", nil))
	}

	return out
}

// UpdateBanners returns a banner that leads to the page with a newer app, or nothing if updateURL is empty.
func UpdateBanners(updateURL string) []fyne.CanvasObject {
	page, err := url.Parse(updateURL)
	if updateURL == "" || err != nil {
		return nil
	}
	return []fyne.CanvasObject{widget.NewBanner(widget.BannerNotice, i18n.T("update.where", updateURL), i18n.T("update.open"), func() {
		_ = fyne.CurrentApp().OpenURL(page) // the banner also shows the address
	})}
}

// WithStatus shows the StatusBanners over body.
func (s *Shell) WithStatus(body fyne.CanvasObject, status agenda.Status) fyne.CanvasObject {
	return widget.WithNotices(body, pane.BannerStack(s.StatusBanners(status)))
}

// buildSessionEndedBanner returns a banner that explains why the session has ended. If the server's key has changed,
// the banner leads to the room list instead of the sign-in screen. This prevents the user from sending a PIN to an
// untrusted server.
func (s *Shell) buildSessionEndedBanner(status agenda.Status) fyne.CanvasObject {
	reason := status.EndErrorCode
	if session.IsVersionMismatch(reason) { // signing in again would not help, and could lose pending commands
		text := i18n.Refusal(reason)
		if status.PendingCommands > 0 {
			text += " " + i18n.T("update.unsent_kept")
		}
		return widget.NewBanner(widget.BannerError, text, i18n.T("common.retry"), s.services.Device.CheckConnection)
	}
	if reason != session.CodeKeyChanged {
		return widget.NewBanner(widget.BannerError, i18n.Refusal(reason), i18n.T("signin.title"), s.services.Device.SignOut)
	}

	leave := s.LeaveRoomAction()
	if leave == nil {
		return widget.NewBanner(widget.BannerError, i18n.Refusal(reason), "", nil)
	}

	return widget.NewBanner(widget.BannerError, i18n.Refusal(reason), i18n.T("join.other_room"), leave)
}

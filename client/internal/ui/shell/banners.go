package shell

import (
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// withInsecureBanner adds a warning above the screens if the connection is not encrypted.
func (s *Shell) withInsecureBanner(screens fyne.CanvasObject) fyne.CanvasObject {
	if !s.Options.Unencrypted {
		return screens
	}
	s.insecureBanner = widget.NewBanner(widget.BannerError, i18n.T("clear.banner_short"), "", nil)
	return widget.Frame(s.insecureBanner, screens, nil)
}

// translateInsecureBanner updates the warning to the current language.
func (s *Shell) translateInsecureBanner() {
	if s.insecureBanner != nil {
		s.insecureBanner.SetText(i18n.T("clear.banner_short"))
	}
}

// StatusBanners returns banners for connection problems, a server restore and storage failures. The result is empty if
// all is well.
func (s *Shell) StatusBanners(st agenda.Status) []fyne.CanvasObject {
	var out []fyne.CanvasObject
	switch st.ConnState {
	case session.Offline:
		if s.IsPhoneWidth() {
			out = append(out, offlineLine(st.Pending))
			break
		}
		text := i18n.T("state.offline_reading")
		if st.Pending > 0 {
			text += " " + i18n.N("state.pending", st.Pending)
		}
		out = append(out, widget.NewBanner(widget.BannerOffline, text, "", nil))
	case session.Ended:
		out = append(out, s.endedBanner(st.EndCode))
	}
	if st.ResentNotes > 0 || st.LostTitles != "" {
		text := []string{i18n.T("restored.server")}
		if st.ResentNotes > 0 {
			text = append(text, i18n.N("restored.notes", st.ResentNotes))
		}
		if st.LostTitles != "" {
			text = append(text, i18n.T("restored.lacks", st.LostTitles))
		}
		if st.MoreLost > 0 {
			text = append(text, i18n.N("restored.more", st.MoreLost))
		}
		out = append(out, widget.NewBanner(widget.BannerNotice, strings.Join(text, " "), i18n.T("restored.understood"), s.services.Agenda.DismissRestoreReport))
	}
	if st.CacheFailing {
		out = append(out, widget.NewBanner(widget.BannerNotice, i18n.T("state.unkept"), "", nil))
	}
	return out
}

// offlineLine returns a one-line offline indicator, which saves space on a phone.
func offlineLine(pending int) fyne.CanvasObject {
	text := i18n.T("state.offline_line")
	if pending > 0 {
		text = i18n.T("state.offline_waits", pending)
	}
	return widget.Row(8, 1, widget.NewIcon(icons.CloudOff, theme.Secondary, 20), widget.NewText(text, widget.StyleSecondary))
}

// endedBanner explains why the session has ended. After a server key change it does not offer sign-in, so that the
// user never sends a PIN to an untrusted server; it leads to the room list instead.
func (s *Shell) endedBanner(why string) fyne.CanvasObject {
	if session.IsVersionMismatch(why) { // signing in again would not help, and could lose pending commands
		return widget.NewBanner(widget.BannerError, i18n.Refusal(why), i18n.T("common.retry"), s.services.Device.Wake)
	}
	if why != session.CodeKeyChanged {
		return widget.NewBanner(widget.BannerError, i18n.Refusal(why), i18n.T("signin.title"), s.services.Device.SignOut)
	}
	leave := s.LeaveRoomAction()
	if leave == nil {
		return widget.NewBanner(widget.BannerError, i18n.Refusal(why), "", nil)
	}
	return widget.NewBanner(widget.BannerError, i18n.Refusal(why), i18n.T("join.other_room"), leave)
}

package screen

import (
	"strings"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/workday"
)

// showPINResets reports after a sign-in who has reset the person's PIN, and when.
func (s *Shell) showPINResets() {
	if s.stage != device.StageSignedIn {
		return
	}
	resets := s.actions.TakePINResets()
	if len(resets) == 0 || s.options.Projector || s.actions.Meetings().Me.Screen { // nobody could dismiss it there
		return
	}
	var lines []string
	for _, r := range resets {
		at := r.At.In(workday.Zone)
		lines = append(lines, i18n.T("signin.reset_by", r.Name, i18n.Clock(at), i18n.Date(at)))
	}
	help := strings.Join(append(lines, i18n.T("signin.reset_help")), "\n")
	sheet := widget.NewConfirmDialog(widget.Confirmation{Title: i18n.T("signin.reset_title"), Help: help, Yes: i18n.T("signin.change_pin"), No: i18n.T("signin.reset_seen")}, func() {
		if s.stage == device.StageSignedIn {
			s.push(newChangePINPage(s))
		}
	})
	sheet.OnTappedOutside = func() {} // a stray tap must not dismiss it
	sheet.ShowOn(s.window.Canvas())
}

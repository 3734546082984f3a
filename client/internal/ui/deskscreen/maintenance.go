package deskscreen

import (
	"net/url"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
)

// buildMaintenanceBanners returns a banner for each maintenance alert.
func buildMaintenanceBanners(u agenda.MaintenanceAlerts) (out []fyne.CanvasObject) {
	notice := func(text ...string) {
		out = append(out, widget.NewBanner(widget.BannerNotice, strings.Join(text, " "), "", nil))
	}
	if len(u.PINGuessingTargets) > 0 {
		notice(i18n.T("maintenance.guessing"), i18n.T("maintenance.guessing_names", strings.Join(u.PINGuessingTargets, "; ")))
	} else if u.PINGuessing {
		notice(i18n.T("maintenance.guessing"))
	}
	if len(u.LostTitles) > 0 {
		notice(i18n.T("restored.server"), i18n.T("restored.lacks", strings.Join(u.LostTitles, "; ")))
	}
	if u.BallotsLost {
		notice(i18n.T("maintenance.ballots"))
	}
	if u.DamagedDocuments > 0 {
		text := i18n.N("maintenance.damaged", u.DamagedDocuments)
		if len(u.DamagedTitles) > 0 {
			text += " " + i18n.T("maintenance.damaged_names", strings.Join(u.DamagedTitles, "; "))
		}
		notice(text)
	}
	if u.BackupMessageKey != "" {
		last := i18n.T("maintenance.no_backup")
		if !u.LastBackup.IsZero() {
			last = i18n.T("maintenance.last_backup", i18n.FormatDate(u.LastBackup.Local()))
		}
		notice(i18n.T(u.BackupMessageKey), last, i18n.T("maintenance.tell_operator"))
	}
	if page, err := url.Parse(u.RecoveryURL); u.RecoveryURL != "" && err == nil {
		out = append(out, widget.NewBanner(widget.BannerNotice, i18n.T("maintenance.recovery"), i18n.T("maintenance.recovery_open"), func() {
			_ = fyne.CurrentApp().OpenURL(page) // the browser reports its own errors
		}))
	}
	if !u.CertificateDeadline.IsZero() {
		notice(i18n.T("maintenance.certificate", i18n.FormatDate(u.CertificateDeadline.Local())), i18n.T("maintenance.certificate_where"))
	}
	return out
}

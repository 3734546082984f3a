package deskscreen

import (
	"net/url"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/agenda"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
)

// maintenanceBanners returns a banner for each maintenance alert.
func maintenanceBanners(u agenda.MaintenanceAlerts) (out []fyne.CanvasObject) {
	notice := func(text ...string) {
		out = append(out, widget.NewBanner(widget.BannerNotice, strings.Join(text, " "), "", nil))
	}
	if len(u.Guessed) > 0 {
		notice(words.T("upkeep.guessing"), words.T("upkeep.guessing_names", strings.Join(u.Guessed, "; ")))
	} else if u.Guessing {
		notice(words.T("upkeep.guessing"))
	}
	if len(u.Lacks) > 0 {
		notice(words.T("restored.server"), words.T("restored.lacks", strings.Join(u.Lacks, "; ")))
	}
	if u.Ballots {
		notice(words.T("upkeep.ballots"))
	}
	if u.Damaged > 0 {
		text := words.N("upkeep.damaged", u.Damaged)
		if len(u.Names) > 0 {
			text += " " + words.T("upkeep.damaged_names", strings.Join(u.Names, "; "))
		}
		notice(text)
	}
	if u.BackupKey != "" {
		last := words.T("upkeep.no_backup")
		if !u.LastBackup.IsZero() {
			last = words.T("upkeep.last_backup", words.Date(u.LastBackup.Local()))
		}
		notice(words.T(u.BackupKey), last, words.T("upkeep.tell_operator"))
	}
	if page, err := url.Parse(u.Recovery); u.Recovery != "" && err == nil {
		out = append(out, widget.NewBanner(widget.BannerNotice, words.T("upkeep.recovery"), words.T("upkeep.recovery_open"), func() {
			_ = fyne.CurrentApp().OpenURL(page) // the browser reports its own errors
		}))
	}
	if !u.Certificate.IsZero() {
		notice(words.T("upkeep.certificate", words.Date(u.Certificate.Local())), words.T("upkeep.certificate_where"))
	}
	return out
}

package serverstatus

import (
	"cmp"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/admin/section"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/protocol"
)

// backupPollInterval is the time between requests while a backup is being made.
const backupPollInterval = 2 * time.Second

// Backups shows the server's backups and their recovery sheet.
type Backups struct {
	Host   *pane.Host
	Agenda *agenda.Service

	state       pane.Remote[protocol.Backups]
	shown       backupsModel
	isPollArmed bool
}

// backupsModel leaves out the revision of the state, because a rebuild for each poll would disturb the user.
type backupsModel struct {
	state          protocol.Backups
	isLoaded       bool
	errorCode      string
	wasStarted     bool // on this screen
	hasUnstoredKey bool // nobody has confirmed yet that the recovery sheet is stored
}

// View returns the section, and requests its data.
func (b *Backups) View() *section.View {
	b.state.Load(b.Host, protocol.GetBackups.At(), nil)
	view := section.NewColumn(b.model, b.build)
	view.Actions = func() section.Actions {
		start := section.Action("backups.start", icons.Download, b.Start)
		if b.state.Value.Running || b.state.Value.Folder == "" {
			start.Run = nil
		}
		if b.state.Value.Postgres {
			return section.Actions{}
		}

		return section.Actions{
			Next:    start,
			Buttons: []widget.MenuItem{section.Action("backups.restore", icons.RotateCcw, b.openRestoreSteps)},
		}
	}

	return view
}

// Start asks the server for a backup. View must have been called.
func (b *Backups) Start() {
	b.state.Load(b.Host, protocol.StartBackup.At(), func(_ protocol.Backups, err error) { b.shown.wasStarted = err == nil })
}

// model also polls while a backup is being made. It is called only while the section is shown, which ends the polling.
func (b *Backups) model() any {
	if b.state.Value.Running && b.state.Err == nil && !b.state.IsPending() && !b.isPollArmed {
		b.isPollArmed = true
		time.AfterFunc(backupPollInterval, func() {
			b.Host.Lifecycle.RunOnMainThread(func() {
				b.isPollArmed = false
				b.state.Reload()
			})
		})
	}

	b.shown.state = b.state.Value
	b.shown.isLoaded = b.state.IsLoaded
	b.shown.errorCode = device.ErrorCode(b.state.Err)
	b.shown.hasUnstoredKey = b.Agenda.Meetings().Maintenance.RecoverySheet
	return b.shown
}

// DescribeLastBackup says when the last backup was made, or that there is none if last is zero.
func DescribeLastBackup(last time.Time) string {
	if last.IsZero() {
		return i18n.T("maintenance.no_backup")
	}
	return i18n.T("maintenance.last_backup", section.FormatTime(last))
}

func (b *Backups) build() []fyne.CanvasObject {
	objects := b.state.Status()
	state := b.shown.state
	if rows := b.statusRows(); len(rows) > 0 {
		objects = append(objects, section.StatusList(rows...))
	}
	if b.shown.isLoaded && state.Folder == "" && !state.Postgres {
		return append(objects, widget.EmptyState(icons.CloudOff, i18n.T("backups.off"), i18n.T("backups.off_help"), nil))
	}
	if len(state.Backups) == 0 {
		return objects
	}

	var rows []table.Row
	for _, backup := range state.Backups {
		rows = append(rows, table.Row{
			ID:    backup.Name,
			Cells: []table.Cell{section.TimeCell(backup.Created), {Text: backup.Name, Color: theme.SecondaryTextColor}},
		})
	}

	list := table.New(section.Column("sign_ins.when", 200, 0), section.Column("backups.name", 240, 1))
	list.SetRows(rows)
	return append(objects,
		section.Heading(i18n.JoinWithDots(i18n.T("backups.list"), i18n.FormatNumber(len(rows)))),
		widget.NewTightPanel(list),
	)
}

func (b *Backups) statusRows() (out []section.Status) {
	state := b.shown.state
	if state.Folder != "" {
		out = append(out, b.lastResult())
	}
	if state.Postgres {
		out = append(out, postgresStatus(state.Last, time.Now()))
	}

	if b.shown.hasUnstoredKey {
		out = append(out, section.Status{
			Severity: section.ToDo,
			Title:    i18n.T("backups.store_sheet"),
			Detail:   i18n.T("backups.store_sheet_help"),
			Button:   i18n.T("backups.print_sheet"),
			Run:      b.OpenRecoverySheet,
		})
	}

	if state.SameDisk {
		out = append(out, section.Status{
			Severity: section.ToDo,
			Title:    i18n.T("backups.same_disk"),
			Detail:   i18n.T("backups.same_disk_help"),
			Button:   i18n.T("admin.advice"),
			Run:      b.openOtherDiskSteps,
		})
	}

	return out
}

func postgresStatus(last, now time.Time) section.Status {
	const maxAge = 26 * time.Hour // a daily job
	out := section.Status{Severity: section.ToDo, Title: i18n.T("backups.postgres_none"), Detail: i18n.T("backups.postgres_help")}
	if !last.IsZero() {
		out.Title = DescribeLastBackup(last)
	}
	if now.Sub(last) < maxAge {
		out.Severity = section.Good
	}

	return out
}

func (b *Backups) lastResult() section.Status {
	state := b.shown.state
	out := section.Status{Severity: section.Good, Title: DescribeLastBackup(state.Last), Detail: i18n.T("backups.help", state.Folder)}
	switch {
	case state.Running:
		out.Title = i18n.T("backups.running")
	case state.Problem != "":
		out.Severity = section.Failed
		out.Title = i18n.Join(" ", i18n.T(agenda.BackupMessageKey(state.Problem)), out.Title)
		out.Detail = i18n.T("backups.problem_help")
	case b.shown.wasStarted:
		out.Title = i18n.T("backups.done") + " " + out.Title
	case state.Last.IsZero():
		out.Severity = section.ToDo
	}

	return out
}

// OpenRecoverySheet opens the panel that prints the sheet, and then takes the confirmation that it is stored.
func (b *Backups) OpenRecoverySheet() {
	h := b.Host
	f := form.New(b.Host, "recovery-sheet")
	code := f.AddPasswordInput(i18n.T("recovery.code"), "", protocol.MaxRecoveryCode) // a part of the key must not be kept as a draft

	f.Save = func() error {
		done := f.BeginRequest(nil)
		h.Send(protocol.ConfirmRecoverySheet.With(protocol.RecoveryConfirmation{Code: code.Value()}).Call, func(err error) {
			switch device.ErrorCode(err) {
			case protocol.CodeInvalid:
				f.SetBusy(false)
				f.ShowFieldError(code, i18n.T("recovery.wrong"))
			case protocol.CodeNotFound: // an earlier attempt succeeded, or somebody else confirmed
				done(nil)
			default:
				done(err)
			}
		})

		return nil
	}

	buttons := widget.NewWrappingRow(theme.Gap)
	if h.Print != nil {
		buttons.Add(section.Button("backups.print_sheet", icons.FileText, func() {
			section.Print(h, protocol.GetRecoverySheet.At(), f.ShowSaveError)
		}))
	}

	buttons.Add(section.Button("backups.save_sheet", icons.Download, func() {
		h.Download(protocol.GetRecoverySheet.At(), "", f.ShowSaveError)
	}))

	f.DismissLabel = i18n.T("common.close")
	f.Open(
		i18n.T("backups.store_sheet"),
		i18n.T("recovery.confirm"),
		section.Heading(i18n.T("backups.sheet_step1")),
		section.Note(i18n.T("backups.sheet_step1_help")),
		buttons,
		widget.Divider(),
		section.Heading(i18n.T("backups.sheet_step2")),
		section.Note(i18n.T("recovery.confirm_help")),
		code.Field,
	)
}

func command(text string) fyne.CanvasObject {
	return widget.NewPanel(widget.NewText(text, widget.StyleBody))
}

func (b *Backups) openRestoreSteps() {
	folder := cmp.Or(b.state.Value.Folder, "BACKUPS")
	if within := b.state.Value.WithinData; within != "" { // it moves with the data folder
		folder = "OLD/" + within
	}

	restore := `phonghop-server restore --data DATA "` + folder + `"`
	page := pane.FormLayout(
		i18n.T("backups.restore"),
		b.Host.Back,
		nil,
		pane.Paragraphs(i18n.T("backups.restore_steps"), widget.StyleBody),
		command(restore),
		pane.Paragraphs(i18n.T("backups.restore_after"), widget.StyleBody),
		widget.Divider(),
		section.Note(i18n.T("recovery.lost")),
		command("phonghop-server backup-key replace"),
	)

	b.Host.Push(&pane.Page{Object: page, IsPanel: true})
}

func (b *Backups) openOtherDiskSteps() {
	page := pane.FormLayout(
		i18n.T("admin.advice"),
		b.Host.Back,
		nil,
		pane.Paragraphs(i18n.T("backups.other_disk"), widget.StyleBody),
		command("--backups FOLDER"),
		pane.Paragraphs(i18n.T("backups.copy_folder"), widget.StyleBody),
		command(b.state.Value.Folder),
	)

	b.Host.Push(&pane.Page{Object: page, IsPanel: true})
}

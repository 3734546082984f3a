package meetingform

import (
	"strings"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
)

// Notices holds the editor's warnings about a deleted draft and schedule conflicts.
type Notices struct {
	deletion  desk.DraftDeletion
	conflicts []desk.ScheduleConflict
}

// Notices returns the current notices.
func (d *DetailsForms) Notices() Notices {
	v := d.meeting.View
	return Notices{deletion: v.DraftDeletion, conflicts: v.Conflicts}
}

// BuildNotices returns the banners for the notices.
func (d *DetailsForms) BuildNotices(n Notices) []fyne.CanvasObject {
	if deleted := n.deletion; !deleted.At.IsZero() {
		at := deleted.At.Local()
		text := i18n.JoinWithDots(i18n.T("discard.done"), deleted.Reason, deleted.DeletedBy, datefmt.Time(at)+" "+datefmt.Date(at))
		return []fyne.CanvasObject{widget.NewBanner(widget.BannerError, text, i18n.T("discard.undo"), func() {
			d.meeting.ShowCommandResult(d.meeting.Submit(meeting.Discard{Undo: true}))
		})}
	}

	return conflictBanners(n.conflicts)
}

// Menu returns the actions that reschedule, cancel or delete the meeting. onChanged is called after one of the first two has
// succeeded, to show who has been notified.
func (d *DetailsForms) Menu(onChanged func()) (out []widget.MenuItem) {
	v := d.meeting.View
	if v.CanReschedule {
		out = append(out, widget.MenuItem{
			Icon:  icons.Calendar,
			Label: i18n.T("schedule.move"),
			Run:   func() { d.OpenRescheduleForm(onChanged) },
		})
	}

	if v.CanCancel {
		out = append(out, widget.MenuItem{Icon: icons.X, Label: i18n.T("schedule.cancel"), Run: func() { d.openCancelForm(onChanged) }})
	}
	if v.CanDiscard {
		out = append(out, widget.MenuItem{Icon: icons.Trash2, Label: i18n.T("discard.title"), Run: d.openDiscardForm})
	}

	return out
}

// maxConflictBanners limits the warnings that are shown together.
const maxConflictBanners = 3

// conflictBanners returns a warning for each of the first few conflicts.
func conflictBanners(conflicts []desk.ScheduleConflict) (out []fyne.CanvasObject) {
	for _, c := range conflicts[:min(len(conflicts), maxConflictBanners)] {
		var lines []string
		if c.SamePlace {
			lines = append(lines, i18n.T("schedule.same_place", c.Other.Place))
		}
		if len(c.ChairNames) > 0 {
			lines = append(lines, i18n.T("schedule.same_chair", strings.Join(c.ChairNames, ", ")))
		}

		title := c.Other.Title
		if title == "" {
			title = i18n.T("schedule.other_meeting")
		}

		lines = append(lines, i18n.T("schedule.conflict_with", title, i18n.FormatTimeRange(c.Other.Starts, c.Other.Ends)))
		out = append(out, widget.NewBanner(widget.BannerNotice, strings.Join(lines, "\n"), "", nil))
	}

	return out
}

// watchConflicts shows the conflicts of the time and place in the form while the user types. The IDs are those of
// desk.MeetingService.ScheduleConflicts. Call the returned function when the models change.
func (x *meetingFields) watchConflicts(mf *Forms, meetingID, chairsFromID string) (update func()) {
	update = func() {
		starts, ends, _, _ := x.timeRange()
		conflicts := mf.env.MeetingAdmin.ScheduleConflicts(meetingID, chairsFromID, desk.MeetingForm{
			Place:  x.place.Value(),
			Starts: starts,
			Ends:   ends,
		})
		if x.conflicts.RebuildIfChanged(conflicts, func() fyne.CanvasObject {
			if len(conflicts) == 0 {
				return nil
			}
			return widget.Column(8, conflictBanners(conflicts)...)
		}) {
			x.form.Refresh()
		}
	}

	for _, in := range []*form.Input{x.place, x.firstDay, x.startTime, x.lastDay, x.endTime} {
		previous := in.Field.OnChanged
		in.Field.OnChanged = func(text string) {
			previous(text)
			update()
		}
	}

	update()
	return update
}

// addReasonInput adds the field for the reason that the invitees will read.
func addReasonInput(f *form.Form) *form.Input {
	reason := f.AddInput(i18n.T("schedule.reason"), "", "", true, meeting.MaxScheduleReason)
	reason.ShowPresets(
		i18n.T("schedule.reason_chair"),
		i18n.T("schedule.reason_clash"),
		i18n.T("schedule.reason_documents"),
		i18n.T("schedule.reason_weather"),
	)
	return reason
}

func (d *DetailsForms) openCancelForm(onCancelled func()) {
	f := form.New(d.forms.host, "cancel", d.meeting.ID)
	f.DismissLabel = i18n.T("common.back")
	reason := addReasonInput(f)

	f.Save = func() error {
		d.forms.host.Confirm(widget.Confirmation{
			Title:       i18n.T("schedule.cancel_ask"),
			HelpText:    i18n.T("schedule.cancel_final"),
			YesLabel:    i18n.T("schedule.cancel_submit"),
			NoLabel:     i18n.T("common.back"),
			Destructive: true,
		},
			func() {
				d.forms.host.Send(session.Command(d.meeting.ID, meeting.Cancel{Reason: reason.Value()}), f.BeginRequest(onCancelled))
			})

		return nil
	}

	f.Open(i18n.T("schedule.cancel"), i18n.T("schedule.cancel"), widget.NewText(d.meeting.View.Title, widget.StyleHeading),
		widget.NewText(i18n.T("schedule.cancel_help"), widget.StyleSecondary), reason.Object())
}

// OpenRescheduleForm asks for the new time and place of a published meeting, and for a reason.
func (d *DetailsForms) OpenRescheduleForm(onRescheduled func()) {
	old := d.meeting.View.Form
	f := form.New(d.forms.host, "reschedule", d.meeting.ID)
	f.DismissLabel = i18n.T("common.back")
	reason := addReasonInput(f)
	x := addScheduleInputs(d.forms, f, old)
	x.keepDuration(old)
	f.OnModelChange = x.watchConflicts(d.forms, d.meeting.ID, d.meeting.ID)

	f.Save = func() error {
		m, ok := x.readSchedule()
		if !ok {
			return nil
		}

		switch {
		case m.Starts.Equal(old.Starts) && m.Ends.Equal(old.Ends) && m.Place == old.Place:
			f.ShowFieldError(x.firstDay, i18n.T("schedule.unchanged"))
		case !m.Starts.IsZero() && !m.Starts.Equal(old.Starts) && m.Starts.Before(f.Now()):
			f.ShowFieldError(x.firstDay, i18n.T("schedule.in_past"))
		default:
			move := meeting.Reschedule{Place: m.Place, Starts: m.Starts, Ends: m.Ends, Reason: reason.Value()}
			move.Replaces = meeting.DigestOfDescription(old.Description())
			d.forms.host.Send(session.Command(d.meeting.ID, move), f.BeginRequest(onRescheduled))
		}

		return nil
	}

	noDate := widget.NewButton(i18n.T("schedule.no_date"), widget.ButtonTinted, func() {
		for _, in := range []*form.Input{x.firstDay, x.startTime, x.lastDay, x.endTime} {
			in.Field.SetText("")
		}
	})

	f.Open(
		i18n.T("schedule.move"),
		i18n.T("schedule.move_submit"),
		widget.NewText(d.meeting.View.Title, widget.StyleHeading),
		pane.EqualColumnsOrStack(theme.Gap, 320, reason.Object(), x.place.Object()),
		x.timeFields(),
		x.conflicts.Object(),
		widget.NewWrappingRow(theme.Gap, noDate),
		widget.NewText(i18n.T("schedule.move_help"), widget.StyleSecondary),
	)
}

// keepDuration moves the end of a one-day meeting with its start, until the user edits the end.
func (x *meetingFields) keepDuration(old desk.MeetingForm) {
	proposed := form.FormatTimeOfDay(old.Ends)
	previous := x.startTime.Field.OnChanged
	x.startTime.Field.OnChanged = func(text string) {
		previous(text)
		minutes, ok := form.ParseTimeOfDay(x.startTime.Value())
		end := time.Duration(minutes)*time.Minute + old.Ends.Sub(old.Starts)
		if ok && !old.Ends.IsZero() && x.lastDay.Value() == "" && x.endTime.Value() == proposed && end < 24*time.Hour {
			proposed = time.Time{}.Add(end).Format("15:04")
			x.endTime.Field.SetText(proposed)
		}
	}
}

// Package meetingform has the forms for a meeting's title, kind, place and time. Forms creates a meeting, empty or as a
// copy of an earlier one. DetailsForms edits an open meeting, discards a draft, and reschedules or cancels a published
// meeting. All of them warn if the venue or a chair is booked twice.
package meetingform

import (
	"slices"
	"strconv"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
)

var _ = shell.Handle(func(env shell.Env, r route.NewMeeting) {
	New(env, env.Shell.ScreenHost()).OpenFromList(env.Agenda.Meetings(), r.IsCopy)
})

// Forms opens the forms that create a meeting.
type Forms struct {
	env  shell.Env
	host *pane.Host
}

// New creates the forms, which open on host.
func New(env shell.Env, host *pane.Host) *Forms { return &Forms{env: env, host: host} }

// showCreated opens the page of a new meeting. err is set if it was copied only in part.
func (mf *Forms) showCreated(id string, err error) {
	mf.env.Shell.Go(route.Meeting{ID: id})
	mf.env.Shell.ShowCommandResult(err)
}

// OpenNewMeetingForm opens the form for a new meeting. earlier lists the user's past meetings, latest first; the form
// offers the unfinished items of one of them.
func (mf *Forms) OpenNewMeetingForm(earlier []agenda.MeetingRow) {
	x := newMeetingFields(mf, "new", proposedOrganizers(mf.env.RoomAdmin.Org()))
	unfinished := newUnfinishedItemsPanel(mf, x, earlier)
	updateConflicts := x.watchConflicts(mf, "", "")
	x.form.OnModelChange = func() {
		updateConflicts()
		unfinished.refresh()
	}
	x.form.OnClosed = unfinished.close

	x.form.Save = func() error {
		m, ok := x.readFormValues()
		if !ok {
			return nil
		}

		id, err := unfinished.createMeeting(m)
		if id == "" {
			return err
		}

		x.form.Close()
		mf.showCreated(id, err)
		return nil
	}

	x.form.Open(i18n.T("desk.new_meeting"), i18n.T("desk.create"), x.objects(unfinished.component.Object())...)
	unfinished.refresh()
}

// OpenFromList opens the form for a new meeting or, with isCopy, first the list of the meetings that the user can copy.
func (mf *Forms) OpenFromList(v agenda.MeetingsView, isCopy bool) {
	own := func(rows []agenda.MeetingRow) []agenda.MeetingRow {
		return slices.DeleteFunc(slices.Clone(rows), func(m agenda.MeetingRow) bool {
			return !m.IsInCurrentRoom() || !slices.Contains(m.Roles, meeting.Secretary)
		})
	}
	if !isCopy {
		mf.OpenNewMeetingForm(own(slices.Clone(v.Past)))
		return
	}

	sources := own(slices.Concat(v.Past, v.Running, v.Upcoming))
	list := table.NewRegister()

	rows := make([]table.Row, len(sources))
	for i, m := range sources {
		when := table.Cell{Text: form.FormatDate(m.Starts), SortKey: table.TimeKey(m.Starts)}
		rows[i] = table.Row{ID: strconv.Itoa(i), Cells: []table.Cell{{Text: m.Title}, when}}
	}

	list.Table.OnActivated = func(id string) {
		i, _ := strconv.Atoi(id)
		mf.host.Back()
		mf.OpenCopyMeetingForm(sources[i], false)
	}

	list.Empty = func() fyne.CanvasObject { return widget.EmptyState(icons.Calendar, i18n.T("meetings.none"), "", nil) }
	list.Set(
		[]table.Column{
			{Title: i18n.T("schedule.meeting"), Width: 200, Stretch: 1, Wraps: true},
			{Title: i18n.T("schedule.time"), Width: 130},
		},
		rows,
	)

	help := widget.NewText(i18n.T("desk.copy_from_help"), widget.StyleSecondary)
	mf.host.Push(&pane.Page{IsPanel: true, Object: pane.PageLayout(i18n.T("desk.copy_from"), mf.host.Back, help, list.Object())})
}

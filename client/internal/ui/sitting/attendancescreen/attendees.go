package attendancescreen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/sitting/rollcall"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/text"
)

// presenceOptions lists the presence states in display order.
var presenceOptions = []struct {
	as    attendance.Presence
	key   string
	icon  icons.Name
	color fyne.ThemeColorName
}{
	{attendance.Present, "attendance.present", icons.CircleCheck, theme.PositiveColor},
	{attendance.Absent, "attendance.absent", icons.X, theme.NegativeColor},
	{attendance.AttendsByPhone, "attendance.phone", icons.Wifi, theme.Foreground},
	{attendance.Left, "attendance.left", icons.LogOut, theme.Foreground},
}

// presenceColumn is the index of the column with the drop-down.
const presenceColumn = 2

func attendeeColumns() []table.Column {
	return []table.Column{
		{Title: i18n.T("desk.person_name"), Width: 112, Stretch: 3},
		{Title: i18n.T("desk.person_position"), Width: 96, Stretch: 5},
		{Title: i18n.T("attendance.title"), Width: 200, Stretch: 0.5},
		{Title: i18n.T("attendance.remark"), Width: 88, Stretch: 3},
	}
}

// builtRow is a table row, which is reused until its inputs change.
type builtRow struct {
	inputs rowInputs
	row    table.Row
}

type rowInputs struct {
	attendee               rollcall.Attendee
	isConnected, canRecord bool
	language               i18n.Language
}

// updateTable shows the attendees that match the search.
func (v *rollCallPage) updateTable() {
	found := text.FilterByName(v.attendanceView.Rows, v.search.Text(), func(r rollcall.Attendee) string { return r.Name })
	rows := make([]table.Row, len(found))

	for i, r := range found {
		in := rowInputs{
			attendee:    r,
			isConnected: v.connected[string(r.ID)],
			canRecord:   v.attendanceView.CanRecordAttendance,
			language:    i18n.CurrentLanguage(),
		}
		built := v.builtRows[r.ID]
		if built == nil || built.inputs != in {
			built = &builtRow{in, v.attendeeRow(r)}
			v.builtRows[r.ID] = built
		}
		rows[i] = built.row
	}

	v.table.OnSelectionChanged = nil
	if v.attendanceView.CanRecordAttendance {
		v.table.OnSelectionChanged = v.Shell.Refresh
	}

	v.table.SetColumns(attendeeColumns()...)
	v.table.SetRows(rows)
}

func (v *rollCallPage) attendeeRow(r rollcall.Attendee) table.Row {
	name := table.Cell{Text: r.Name}
	presence := presenceCell(r)

	column := presenceColumn
	if v.attendanceView.CanRecordAttendance {
		name.OnPress = func() {
			if r.Presence == "" {
				v.record(attendance.Present, r.ID)
				return
			}
			v.table.Edit(string(r.ID), column)
		}

		for _, p := range presenceOptions {
			presence.Options = append(presence.Options, i18n.T(p.key))
		}

		if r.Presence == attendance.Absent && r.CanBeExcused {
			presence.Options = append(presence.Options, i18n.T("attendance.give_reason"))
		}

		presence.OnChoose = func(i int) {
			if i < len(presenceOptions) {
				v.record(presenceOptions[i].as, r.ID)
			} else {
				v.askForReason(r)
			}
		}
	}

	remark := remarkCell(r)
	if (r.Presence == "" || r.Presence == attendance.Absent) && v.connected[string(r.ID)] {
		remark.Text = display.JoinWithDots(remark.Text, i18n.T("attendance.connected"))
	}

	return table.Row{
		ID:    string(r.ID),
		Cells: []table.Cell{name, {Text: r.FullPosition(), Color: theme.SecondaryTextColor}, presence, remark},
	}
}

func presenceCell(r rollcall.Attendee) table.Cell {
	for _, p := range presenceOptions {
		if p.as == r.Presence {
			return table.Cell{Text: i18n.T(p.key), Icon: p.icon, Color: p.color}
		}
	}

	if !r.IsExpected() {
		return table.Cell{Text: i18n.T("attendance.said_absent"), Icon: icons.Info, Color: theme.SecondaryTextColor}
	}

	return table.Cell{Text: i18n.T("attendance.unknown"), Color: theme.SecondaryTextColor}
}

// remarkCell says since when the person is present, whom they replace, and why they are absent.
func remarkCell(r rollcall.Attendee) table.Cell {
	cell := table.Cell{Color: theme.SecondaryTextColor}
	var parts []string
	if r.Presence != "" && r.Presence != attendance.Absent && !r.Since.IsZero() {
		parts = append(parts, datefmt.Time(r.Since.Local()))
	}

	if r.Presence != "" && r.ArrivedLate {
		parts = append(parts, i18n.T("attendance.late"))
		cell.Color = theme.NegativeColor
	}

	if r.StandInFor != "" {
		parts = append(parts, i18n.T("rsvp.account_for", r.StandInFor))
	}
	if r.InvitationResponse.Reason != "" && r.Presence != attendance.Present {
		parts = append(parts, i18n.T("rsvp.because", r.InvitationResponse.Reason))
	}
	if r.InvitationResponse.IsForOldTime && r.InvitationResponse.Declines() && r.Presence != attendance.Present {
		parts = append(parts, i18n.T("rsvp.for_old_time"))
	}

	cell.Text = display.JoinWithDots(parts...)
	return cell
}

func (v *rollCallPage) record(presence attendance.Presence, people ...meeting.PersonID) {
	v.Shell.ShowCommandResult(v.RollCall.RecordPresence(v.meetingID, people, presence))
}

// askForReason records why a person is absent, as their reply to the invitation. A stand-in who was named stays.
func (v *rollCallPage) askForReason(r rollcall.Attendee) {
	reason := input.NewTextField(i18n.T("rsvp.reason"), "")
	reason.SetText(r.InvitationResponse.Reason)
	v.Shell.ShowForm(shell.FormDialog{
		Title:       i18n.Join(": ", i18n.T("attendance.absent"), r.Name),
		SubmitLabel: i18n.T("common.save"),
		Objects:     []fyne.CanvasObject{reason, display.AbsenceReasonButtons(reason.SetText)},
		Submit: func() bool {
			reply := meeting.GiveRSVP{Person: r.ID, Reply: meeting.Absent, Reason: reason.Text()}
			if was := r.InvitationResponse; was.Reply == meeting.SendsSubstitute {
				reply.Reply = was.Reply
				reply.Name = was.Name
				reply.Position = was.Position
			}

			err := v.Device.Submit(v.meetingID, reply)
			if err != nil {
				reason.SetError(i18n.ErrorMessage(err))
			}

			return err == nil
		},
	})
}

// selectionFooter returns the buttons that record one presence for all selected people, or nil if none is selected.
func (v *rollCallPage) selectionFooter() fyne.CanvasObject {
	var people []meeting.PersonID
	for _, id := range v.table.Selection() {
		people = append(people, meeting.PersonID(id))
	}

	if len(people) == 0 || !v.attendanceView.CanRecordAttendance {
		return nil
	}

	objects := []fyne.CanvasObject{widget.NewText(i18n.T("table.selected", i18n.FormatNumber(len(people))), widget.StyleStrong)}
	for _, p := range presenceOptions {
		objects = append(objects, widget.NewButton(i18n.T(p.key), widget.ButtonTinted, func() {
			v.table.SetSelection()
			v.record(p.as, people...)
		}))
	}

	return widget.Column(0, widget.Divider(), widget.WithPadding(16, 8, widget.NewWrappingRow(8, objects...)))
}

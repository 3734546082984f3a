//go:build !no_desk

package attendancescreen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/sitting/rollcall"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
)

type compactModel struct {
	view      rollcall.AttendanceView
	query     string
	isCramped bool
}

// NewCompactRollCall returns the roll call as a narrow column, with only names and presence. Its menu leads to the rest.
func NewCompactRollCall(env shell.Env, meetingID string) pane.Tab {
	var v *rollCallPage
	var model compactModel
	return pane.NewTab(func() any {
		if v == nil {
			v = newRollCallPage(env, meetingID)
			v.isCompact = true
			v.search.OnCancelled = env.Shell.Window.Canvas().Unfocus
		}
		v.attendanceView = env.RollCall.Attendance(meetingID)
		model = compactModel{view: v.attendanceView, query: v.search.Text(), isCramped: env.Shell.IsCramped()}
		model.view.Status = agenda.Status{} // the page around it shows that
		return model
	}, func() fyne.CanvasObject { return v.buildCompact(model) })
}

func (v *rollCallPage) buildCompact(model compactModel) fyne.CanvasObject {
	v.updateTable()
	m := model.view

	count := i18n.T("attendance.members", m.Quorum.Present, m.Quorum.Members)
	if m.Quorum.Members == 0 {
		count = i18n.Join(": ", i18n.T("attendance.present"), i18n.FormatNumber(m.StandInCount+m.OtherAttendeeCount))
	}

	more := widget.NewIconButton(icons.Ellipsis, i18n.T("attendance.menu"), func() {
		widget.ShowMenu(v.Shell.Window.Canvas(), v.compactMenu()...)
	})

	top := widget.Column(6, widget.Row(8, 0, widget.NewText(count, widget.StyleStrong), more.WithoutLabel()))
	if m.Quorum.Needed > 0 {
		top.Add(widget.NewWrappingRow(0, v.quorumChip()))
	}

	top.Objects = append(append(top.Objects, v.earlyNotice()...), v.search)
	footer := widget.Column(0)
	if m.CanRecordAttendance && v.countPeopleWithoutRecordedPresence() > 0 {
		footer = widget.WithPadding(12, 8, widget.Column(4, widget.NewText(i18n.T("attendance.tap_name"), widget.StyleSecondary),
			widget.NewButton(i18n.T("attendance.all"), widget.ButtonTinted, func() {
				v.Shell.ShowCommandResult(v.RollCall.MarkAllPresent(v.meetingID))
			})))
	}

	if model.isCramped { // fixed bars would leave no space for the list
		pane.SetScrollContent(v.scroll, widget.Column(0, widget.WithPadding(12, 8, top), footer, v.table))
		return v.scroll
	}

	pane.SetScrollContent(v.scroll, widget.Column(0, v.table))
	return widget.NewTopMiddleBottomLayout(widget.WithPadding(12, 8, top), v.scroll, footer)
}

func (v *rollCallPage) compactMenu() []widget.MenuItem {
	return []widget.MenuItem{
		{Icon: icons.Users, Label: i18n.T("attendance.full"), Run: func() { v.Shell.Go(route.Attendance{Meeting: v.meetingID}) }},
		{Icon: icons.LayoutGrid, Label: i18n.T("seats.title"), Run: func() { openSeatingPlan(v.Env, v.meetingID) }},
	}
}

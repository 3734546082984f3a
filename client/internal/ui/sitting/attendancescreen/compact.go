//go:build !no_desk

package attendancescreen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
)

// NewCompactRollCall returns the roll call as a narrow column, with only names and presence. Its menu leads to the rest.
func (a *Area) NewCompactRollCall(meetingID string) pane.Tab {
	var v *rollCallPage
	return pane.NewTab(func() any {
		if v == nil {
			v = a.newRollCallPage(meetingID)
			v.isCompact = true
			v.search.OnCancelled = a.Shell.Window.Canvas().Unfocus
		}
		v.attendanceView = a.RollCall.Attendance(meetingID)
		view := v.attendanceView
		view.Status = agenda.Status{} // the page around it shows that
		return []any{view, v.search.Text(), a.Shell.IsCramped()}
	}, func() fyne.CanvasObject { return v.buildCompact() })
}

func (v *rollCallPage) buildCompact() fyne.CanvasObject {
	v.updateTable()
	m := v.attendanceView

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

	if v.Shell.IsCramped() { // fixed bars would leave no space for the list
		pane.SetScrollContent(v.scroll, widget.Column(0, widget.WithPadding(12, 8, top), footer, v.table))
		return v.scroll
	}

	pane.SetScrollContent(v.scroll, widget.Column(0, v.table))
	return widget.NewTopMiddleBottomLayout(widget.WithPadding(12, 8, top), v.scroll, footer)
}

func (v *rollCallPage) compactMenu() []widget.MenuItem {
	return []widget.MenuItem{
		{Icon: icons.Users, Label: i18n.T("attendance.full"), Run: func() { v.Open(v.meetingID) }},
		{Icon: icons.LayoutGrid, Label: i18n.T("seats.title"), Run: func() { v.openSeatingPlan(v.meetingID) }},
	}
}

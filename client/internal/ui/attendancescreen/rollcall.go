package attendancescreen

import (
	"strconv"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/rollcall"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
)

// Open shows the attendance list of a meeting.
func (a *Area) Open(meetingID string) {
	a.Shell.Push(a.withServiceCalls(meetingID, &rollCallPage{Area: a, meetingID: meetingID, scroll: pane.NewScroll()}))
}

// rollCallPage is the attendance list. A secretary records presence with a tap; for the chair it is read-only.
type rollCallPage struct {
	shell.BaseView
	*Area
	meetingID      string
	scroll         *widget.Scroll
	attendanceView rollcall.AttendanceView
}

type rollCallModel struct {
	View     rollcall.AttendanceView
	Language i18n.Language
}

func (v *rollCallPage) Model() any {
	v.attendanceView = v.RollCall.Attendance(v.meetingID)
	return rollCallModel{v.attendanceView, i18n.CurrentLanguage()}
}

func (v *rollCallPage) Title() string { return i18n.T("attendance.title") }

func (v *rollCallPage) Draw() fyne.CanvasObject {
	top := widget.NewTopBar(i18n.T("common.back"), v.Shell.Pop, v.Title())
	a := v.attendanceView
	if !a.MeetingExists {
		return widget.NewTopMiddleBottomLayout(top, pane.FillScrollWithColumn(v.scroll, pane.ListWidth, widget.EmptyState(icons.Calendar, i18n.T("agenda.gone"), "", nil)), nil)
	}
	objects := append(v.Shell.StatusBanners(a.Status), v.quorumPanel(), v.seatsCard(v.meetingID))
	if a.CanRecordAttendance {
		objects = append(objects, widget.NewText(i18n.T("attendance.tap"), widget.StyleSecondary))
	}
	for _, r := range a.Rows {
		objects = append(objects, v.attendeeRow(r))
	}
	if a.HasSitting && v.Shell.Options.SaveFile != nil {
		get := func(key, format string) fyne.CanvasObject {
			return widget.NewButton(i18n.T(key), widget.ButtonOutlined, func() { v.exportAttendanceList(format) }).WithIcon(icons.Download)
		}
		objects = append(objects, widget.WithPadding(0, 10, widget.NewWrappingRow(theme.Gap, get("attendance.paper", "pdf"), get("attendance.table", "xlsx"))))
	}
	var foot fyne.CanvasObject
	if a.CanRecordAttendance && v.countPeopleWithoutRecordedPresence() > 0 {
		foot = pane.ButtonFooter([]fyne.CanvasObject{widget.NewButton(i18n.T("attendance.all"), widget.ButtonFilled, func() { v.Shell.ShowCommandResult(v.RollCall.MarkAllPresent(v.meetingID)) }).
			WithHeight(widget.ButtonHeightLarge).WithIcon(icons.Users)})
	}
	return widget.NewTopMiddleBottomLayout(top, pane.FillScrollWithColumn(v.scroll, pane.ListWidth, objects...), foot)
}

// quorumPanel shows how many members are present, how many the quorum requires, and which rule sets the quorum. It also
// shows the non-members who are present.
func (v *rollCallPage) quorumPanel() fyne.CanvasObject {
	q := v.attendanceView.Quorum
	if q.Members == 0 {
		return widget.NewPanel(widget.NewText(i18n.T("attendance.present")+": "+strconv.Itoa(v.attendanceView.StandInCount+v.attendanceView.OtherAttendeeCount), widget.StyleTitle))
	}
	objects := []fyne.CanvasObject{widget.NewText(i18n.T("attendance.members", q.Present, q.Members), widget.StyleTitle)}
	if q.Needed > 0 {
		chip := widget.NewChip(i18n.T("attendance.met"), widget.ChipInSession).WithIcon(icons.Check)
		if !q.IsMet() {
			chip = widget.NewChip(i18n.T("attendance.needed", q.Needed), widget.ChipNotice).WithIcon(icons.Clock)
		}
		source := i18n.T("attendance.no_rule")
		if q.RuleCitation != "" {
			source = i18n.T("attendance.rule", q.RuleCitation)
		}
		objects = append(objects, widget.NewWrappingRow(8, chip), widget.NewText(source, widget.StyleSecondary))
	}
	if v.attendanceView.StandInCount+v.attendanceView.OtherAttendeeCount > 0 {
		objects = append(objects, widget.NewText(i18n.T("attendance.beside", v.attendanceView.StandInCount, v.attendanceView.OtherAttendeeCount), widget.StyleBody))
	}
	return widget.NewPanel(widget.Column(8, objects...))
}

// countPeopleWithoutRecordedPresence returns how many people the "all present" button would record as present.
func (v *rollCallPage) countPeopleWithoutRecordedPresence() (n int) {
	for _, r := range v.attendanceView.Rows {
		if r.IsExpected() {
			n++
		}
	}
	return n
}

func (v *rollCallPage) attendeeRow(r rollcall.Attendee) fyne.CanvasObject {
	data := widget.CardData{Badge: widget.Badge{Icon: icons.User, ShowsCheckMark: r.Presence == attendance.Present}, Title: r.Name, Subtitle: r.Position, Chips: buildPresenceChips(r)}
	if r.StandInFor != "" {
		data.Subtitle = display.JoinWithDots(r.Position, i18n.T("answer.account_for", r.StandInFor))
	}
	if r.InvitationResponse.Reason != "" && r.Presence != attendance.Present {
		data.Subtitle = display.JoinWithDots(data.Subtitle, i18n.T("answer.because", r.InvitationResponse.Reason))
	}
	if !v.attendanceView.CanRecordAttendance {
		return widget.NewCard(data, nil)
	}
	return widget.NewCard(data, func() {
		if r.Presence == "" {
			v.Shell.ShowCommandResult(v.RollCall.RecordPresence(v.meetingID, r.ID, attendance.Present))
			return
		}
		v.showPresenceDialog(r)
	})
}

// presenceOptions lists the presence states with their label keys, in display order.
var presenceOptions = []struct {
	as   attendance.Presence
	key  string
	kind widget.ChipKind
}{
	{attendance.Present, "attendance.present", widget.ChipInSession},
	{attendance.Absent, "attendance.absent", widget.ChipNeutral},
	{attendance.AttendsByPhone, "attendance.phone", widget.ChipNeutral},
	{attendance.Left, "attendance.left", widget.ChipNeutral},
}

func buildPresenceChips(r rollcall.Attendee) []*widget.Chip {
	for _, p := range presenceOptions {
		if p.as != r.Presence {
			continue
		}
		word := i18n.T(p.key)
		if r.Presence != attendance.Absent && !r.Since.IsZero() {
			word = display.JoinWithDots(word, i18n.FormatTimeOfDay(r.Since.Local()))
		}
		out := []*widget.Chip{widget.NewChip(word, p.kind)}
		if r.ArrivedLate {
			out = append(out, widget.NewChip(i18n.T("attendance.late"), widget.ChipNotice))
		}
		return out
	}
	if r.InvitationResponse.Reply == meeting.Absent || r.InvitationResponse.Reply == meeting.SendsSubstitute {
		return []*widget.Chip{widget.NewChip(i18n.T("attendance.said_absent"), widget.ChipNotice)}
	}
	return []*widget.Chip{widget.NewChip(i18n.T("attendance.unknown"), widget.ChipNeutral)}
}

// showPresenceDialog lets the secretary correct a person's recorded presence.
func (v *rollCallPage) showPresenceDialog(r rollcall.Attendee) {
	objects := []fyne.CanvasObject{widget.NewText(r.Name, widget.StyleHeading)}
	var popup *widget.Dialog
	for _, p := range presenceOptions {
		kind := widget.ButtonOutlined
		if p.as == r.Presence {
			kind = widget.ButtonFilled
		}
		objects = append(objects, widget.NewButton(i18n.T(p.key), kind, func() {
			popup.Hide()
			v.Shell.ShowCommandResult(v.RollCall.RecordPresence(v.meetingID, r.ID, p.as))
		}).WithHeight(widget.ButtonHeightLarge))
	}
	popup = widget.NewDialog(widget.Column(theme.Gap, objects...), 420)
	popup.ShowOn(v.Shell.Window.Canvas())
}

// exportAttendanceList fetches the attendance list as a file and lets the user save it.
func (v *rollCallPage) exportAttendanceList(format string) {
	v.RollCall.AttendanceReport(v.meetingID, format, v.Shell.SaveDownload)
}

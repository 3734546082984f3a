package attendancescreen

import (
	"strconv"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/sitting/rollcall"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/clock"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

var _ = shell.Handle(openRollCall)

// openRollCall shows the attendance list of a meeting.
func openRollCall(env shell.Env, r route.Attendance) {
	env.Shell.Push(withServiceCalls(env, r.Meeting, newRollCallPage(env, r.Meeting)))
}

func newRollCallPage(env shell.Env, meetingID string) *rollCallPage {
	v := &rollCallPage{
		Env:       env,
		meetingID: meetingID,
		scroll:    pane.NewScroll(),
		search:    input.NewSearchField("desk.find_name"),
		table:     table.New(attendeeColumns()...),
		connected: map[string]bool{},
		builtRows: map[meeting.PersonID]*builtRow{},
	}

	v.search.OnChanged = func(string) { env.Shell.Refresh() }
	v.search.OnCancelled = env.Shell.GoBack
	v.search.OnWheel(v.scroll.Scrolled)
	v.table.SetParentScroll(v.scroll)

	return v
}

// rollCallPage is the attendance list. A secretary records presence with a tap; for the chair it is read-only.
type rollCallPage struct {
	pane.BaseView
	shell.Env
	meetingID      string
	scroll         *widget.Scroll
	search         *input.TextField
	table          *table.Table
	attendanceView rollcall.AttendanceView
	builtRows      map[meeting.PersonID]*builtRow
	// connected is the set of the people whose devices were connected at connectedAt.
	connected   map[string]bool
	connectedAt time.Time
}

type rollCallModel struct {
	View      rollcall.AttendanceView
	Query     string
	Selection []string
	Connected map[string]bool
}

func (v *rollCallPage) Model() any {
	v.attendanceView = v.RollCall.Attendance(v.meetingID)
	v.fetchConnectedIfDue()
	return rollCallModel{
		View:      v.attendanceView,
		Query:     v.search.Text(),
		Selection: v.table.Selection(),
		Connected: v.connected,
	}
}

// connectedPollInterval is the minimum time between two requests for the connected people.
const connectedPollInterval = 10 * time.Second

// fetchConnectedIfDue updates the hints about connected devices. A failure only removes them.
func (v *rollCallPage) fetchConnectedIfDue() {
	if !v.attendanceView.CanRecordAttendance || !clock.IsPollDue(&v.connectedAt, connectedPollInterval) {
		return
	}

	pane.Fetch(v.Shell.Host, protocol.ListConnectedPeople.At(v.meetingID), func(reply protocol.ConnectedPeople, _ error) {
		v.connected = map[string]bool{}
		for _, id := range reply.People {
			v.connected[id] = true
		}
		v.Shell.Refresh()
	})
}

func (v *rollCallPage) Title() string { return i18n.T("attendance.title") }

func (v *rollCallPage) Draw() fyne.CanvasObject {
	h := widget.PageHeader{Title: v.Title(), Actions: v.headerActions()}
	var inToolbar []fyne.CanvasObject
	if v.Shell.IsCompact() { // a fixed button would leave too little space for the list
		inToolbar = h.Actions
		h.Actions = nil
	}

	top := v.Shell.Header(h)
	a := v.attendanceView
	if !a.MeetingExists {
		return widget.NewTopMiddleBottomLayout(
			top,
			pane.FillScrollWithColumn(v.scroll, pane.ListWidth, widget.EmptyState(icons.Calendar, i18n.T("agenda.gone"), "", nil)),
			nil,
		)
	}

	objects := append(v.earlyNotice(), v.quorumSummary(), v.toolbar(inToolbar), v.table)
	v.updateTable()
	if a.CanRecordAttendance {
		objects = append(objects, widget.NewText(i18n.T("attendance.tap"), widget.StyleSecondary))
	}

	if a.HasSitting {
		get := func(key, format string) fyne.CanvasObject {
			return widget.NewButton(i18n.T(key), widget.ButtonTinted, func() { v.exportAttendanceList(format) }).WithIcon(icons.Download)
		}
		objects = append(objects, widget.WithPadding(
			0,
			10,
			widget.NewWrappingRow(theme.Gap, get("attendance.paper", "pdf"), get("attendance.table", "xlsx")),
		))
	}

	pane.SetScrollContent(v.scroll, widget.WithPadding(16, 8, widget.Column(8, objects...)))
	return widget.NewTopMiddleBottomLayout(
		top,
		widget.WithNotices(v.scroll, pane.BannerStack(v.Shell.StatusBanners(a.Status))),
		v.selectionFooter(),
	)
}

// earlyNotice says when the roll call opens, or is empty.
func (v *rollCallPage) earlyNotice() []fyne.CanvasObject {
	if m := v.attendanceView; m.CanStartNext {
		return []fyne.CanvasObject{
			widget.NewBanner(widget.BannerInfo, i18n.T("attendance.of_ended", m.SittingNumber), i18n.T("attendance.start_next"), func() {
				v.Shell.ShowErrorToast(v.Device.Submit(v.meetingID, meeting.RecordPresence{
					As:      attendance.Present,
					Sitting: m.SittingNumber + 1,
				}))
			}),
		}
	}

	if at := v.attendanceView.OpensAt; !at.IsZero() {
		return []fyne.CanvasObject{widget.NewBanner(widget.BannerInfo, i18n.T("attendance.early", display.FormatDateTime(at)), "", nil)}
	}

	return nil
}

// toolbar returns the search field, the button for the seating plan, and actions.
func (v *rollCallPage) toolbar(actions []fyne.CanvasObject) fyne.CanvasObject {
	seats := widget.NewButton(i18n.T("seats.title"), widget.ButtonTinted, func() { openSeatingPlan(v.Env, v.meetingID) })
	return widget.Row(8, 0, append([]fyne.CanvasObject{v.search, seats.WithIcon(icons.LayoutGrid)}, actions...)...)
}

func (v *rollCallPage) headerActions() []fyne.CanvasObject {
	if !v.attendanceView.CanRecordAttendance || v.countPeopleWithoutRecordedPresence() == 0 {
		return nil
	}
	markAll := func() { v.Shell.ShowCommandResult(v.RollCall.MarkAllPresent(v.meetingID)) }
	return []fyne.CanvasObject{widget.NewButton(i18n.T("attendance.all"), widget.ButtonFilled, markAll).WithIcon(icons.Users)}
}

// quorumSummary shows how many members are present, how many the quorum requires, and which rule sets the quorum. It
// also counts the non-members who are present.
func (v *rollCallPage) quorumSummary() fyne.CanvasObject {
	q := v.attendanceView.Quorum
	if q.Members == 0 {
		return widget.NewText(
			i18n.T("attendance.present")+": "+strconv.Itoa(v.attendanceView.StandInCount+v.attendanceView.OtherAttendeeCount),
			widget.StyleHeading,
		)
	}

	objects := []fyne.CanvasObject{widget.NewText(i18n.T("attendance.members", q.Present, q.Members), widget.StyleHeading)}
	if q.Needed > 0 {
		source := i18n.T("attendance.no_rule")
		if q.RuleCitation != "" {
			source = i18n.T("attendance.rule", q.RuleCitation)
		}
		objects = append(objects, v.quorumChip(), widget.NewText(source, widget.StyleSecondary))
	}

	if v.attendanceView.StandInCount+v.attendanceView.OtherAttendeeCount > 0 {
		objects = append(objects, widget.NewText(
			i18n.T("attendance.beside", v.attendanceView.StandInCount, v.attendanceView.OtherAttendeeCount),
			widget.StyleBody,
		))
	}

	return widget.NewWrappingRow(theme.Gap, objects...)
}

func (v *rollCallPage) quorumChip() *widget.Chip {
	if q := v.attendanceView.Quorum; !q.IsMet() {
		return widget.NewChip(i18n.T("attendance.needed", q.Needed), widget.ChipNegative).WithIcon(icons.Clock)
	}
	return widget.NewChip(i18n.T("attendance.met"), widget.ChipPositive).WithIcon(icons.Check)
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

// exportAttendanceList fetches the attendance list as a file and lets the user save it.
func (v *rollCallPage) exportAttendanceList(format string) {
	v.Shell.Download(protocol.GetAttendanceList.At(v.meetingID).Query("format", format), "")
}

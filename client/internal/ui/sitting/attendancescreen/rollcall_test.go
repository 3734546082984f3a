package attendancescreen

import (
	"fmt"
	"slices"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/device/devicetest"
	"phonghop/client/internal/feature/sitting/rollcall"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/uitest"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
)

// The secretary marks one person present with one tap, corrects a record with two taps, and marks everybody else
// present with one tap.
func TestRollCall(t *testing.T) {
	f := screentest.FakeWithAttendance(true)
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	s.OpenAgenda("m")
	s.Tap(i18n.T("agenda.people"))
	s.Tap(i18n.T("attendance.title"))
	f.RecordedCommands = nil
	s.Tap("Trần Thị An")
	s.ExpectCommands("note m an present")
	s.Tap("Phạm Thị Chi")
	s.ExpectCommands()
	s.Tap(i18n.T("attendance.phone"))
	s.ExpectCommands("note m chi phone")

	for _, name := range []string{"Trần Thị An", "Hoàng Tiến Dũng"} {
		uitest.TapRowCheckbox(s.Window.Canvas(), name)
	}

	s.Tap(i18n.T("attendance.left"))
	s.ExpectCommands("note m an left", "note m dung left")
	s.Tap(i18n.T("attendance.all"))
	s.ExpectCommands("all present m")
	f.AttendanceView.HasSitting = true
	var saved string
	s.Options.SaveFile = func(_ fyne.Window, name string, data []byte, done func(error)) {
		saved = name + " " + string(data)
		done(nil)
	}
	s.Update()
	s.Tap(i18n.T("attendance.table"))
	s.RunQueuedWork()
	s.ExpectCommands("GET /v1/meetings/m/attendance?format=xlsx")
	if saved != "attendance /v1/meetings/m/attendance?format=xlsx" {
		t.Errorf("saved file: %q", saved)
	}

	f.AttendanceView.CanRecordAttendance = false // the meeting has been closed in the meantime
	s.Update()
	s.Tap("Trần Thị An")
	s.ExpectCommands()
	if s.ShowsText(i18n.T("attendance.all")) {
		t.Error("a read-only user is offered the all-present button")
	}
}

// laptopWindowSize is what a 1366x768 screen leaves for a window between its title bar and the task bar.
var laptopWindowSize = fyne.NewSize(1366, 720)

func fakeWithManyAttendees() *screentest.Fake {
	f := screentest.FakeWithAttendance(true)
	for i := range 300 {
		person := device.PersonRow{ID: meeting.PersonID(fmt.Sprint("p", i)), Name: fmt.Sprint("Vũ Thị Mai ", i), Position: "Chuyên viên"}
		f.AttendanceView.Rows = append(f.AttendanceView.Rows, rollcall.Attendee{PersonRow: person})
	}
	return f
}

func TestAttendanceShowsSixteenRowsOnLaptop(t *testing.T) {
	uitest.RequireDesktop(t)
	s := screentest.New(t, fakeWithManyAttendees(), screentest.DeskOptions(), screentest.DeskSize)
	areaUnderTest(s).Open("m")
	if n := uitest.CountWholeTableRows(s.Window.Canvas()); n < 16 {
		t.Errorf("%d rows are visible, want at least 16", n)
	}

	screentest.FindAll[*input.TextField](s)[0].SetText("tien dung")
	if n := uitest.CountWholeTableRows(s.Window.Canvas()); n != 1 || !s.ShowsText("Hoàng Tiến Dũng") {
		t.Errorf("the search shows %d rows, want 1", n)
	}
}

func TestAttendanceKeepsColumnsOnLaptopWithLargeText(t *testing.T) {
	uitest.RequireDesktop(t)
	s := screentest.New(t, screentest.FakeWithAttendance(true), screentest.VietnameseOptions(2), laptopWindowSize)
	areaUnderTest(s).Open("m")
	if !s.ShowsText(i18n.T("attendance.remark")) {
		t.Error("the table has no column titles, so its cells are stacked")
	}
	s.AssertScreenshot("attendance-laptop-200")
}

func TestConnectionOnlySuggestsACheckIn(t *testing.T) {
	f := screentest.FakeWithAttendance(true)
	f.ConnectedPeople = []string{"an"}
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	s.OpenAgenda("m")
	f.RecordedCommands = nil
	s.Tap(i18n.T("agenda.people"))
	s.Tap(i18n.T("attendance.title"))
	s.RunQueuedWork()
	if !s.ShowsText(i18n.T("attendance.connected")) {
		t.Error("no hint about the connected device")
	}

	s.ExpectCommands()
}

func TestCheckInBuildsOneRowAndDrawsOnlyVisibleOnes(t *testing.T) {
	f := screentest.FakeWithAttendance(true)
	f.AttendanceView.Rows = nil
	for i := range 528 {
		person := device.PersonRow{ID: meeting.PersonID(fmt.Sprint("p", i)), Name: fmt.Sprint("Đại biểu ", i)}
		f.AttendanceView.Rows = append(f.AttendanceView.Rows, rollcall.Attendee{PersonRow: person})
	}

	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	screentest.ScreensOf[*Area](s).Open("m")
	list := screentest.FindAll[*table.Table](s)[0]
	before := list.Rows()
	f.AttendanceView.Rows = slices.Clone(f.AttendanceView.Rows)
	f.AttendanceView.Rows[3].Presence = attendance.Present
	s.Update()

	for i, row := range list.Rows() {
		if isNew := &row.Cells[0] != &before[i].Cells[0]; isNew != (i == 3) {
			t.Fatalf("row %d was built again: %t", i, isNew)
		}
	}

	if got := list.Rows()[3].Cells[presenceColumn].Text; got != i18n.T("attendance.present") {
		t.Errorf("the row says %q", got)
	}
	if n := len(test.WidgetRenderer(list).Objects()); n > 40 {
		t.Errorf("the table has %d objects", n)
	}
}

func TestSearchHintFollowsTheLanguage(t *testing.T) {
	s := screentest.New(t, screentest.FakeWithAttendance(true), screentest.VietnameseOptions(1), screentest.TabletSize)
	s.OpenAgenda("m")
	s.Tap(i18n.T("agenda.people"))
	s.Tap(i18n.T("attendance.title"))
	old := i18n.T("desk.find_name")
	preferences := s.Preferences()
	preferences.Language = i18n.English
	s.SetPreferences(preferences)
	if slices.ContainsFunc(uitest.VisibleElements(s.Window.Canvas()), func(e uitest.Element) bool { return e.Text == old }) {
		t.Error("the hint is still in Vietnamese")
	}
}

func TestReasonForAnAbsenceKeepsTheStandIn(t *testing.T) {
	f := screentest.FakeWithAttendance(true)
	absent := &f.AttendanceView.Rows[3]
	absent.CanBeExcused = true
	absent.InvitationResponse = meeting.RSVP{Reply: meeting.SendsSubstitute, Name: "Vũ Văn Hải"}
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	s.OpenAgenda("m")
	s.Tap(i18n.T("agenda.people"))
	s.Tap(i18n.T("attendance.title"))
	f.RecordedCommands = nil

	for _, label := range []string{absent.Name, i18n.T("attendance.give_reason"), i18n.T("rsvp.away"), i18n.T("common.save")} {
		s.Tap(label)
	}

	s.ExpectCommands(devicetest.Call(devicetest.Submitted{
		Meeting: "m",
		Command: meeting.GiveRSVP{Person: absent.ID, Reply: meeting.SendsSubstitute, Name: "Vũ Văn Hải", Reason: i18n.T("rsvp.away")},
	}))
}

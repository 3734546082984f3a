package attendancescreen

import (
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/screentest"
)

// The secretary marks one person present with one tap, corrects a record with two taps, and marks everybody else
// present with one tap.
func TestRollCall(t *testing.T) {
	f := screentest.FakeWithAttendance(true)
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	s.OpenAgenda("m")
	s.Tap(i18n.T("attendance.title"))
	f.RecordedCommands = nil
	s.Tap("Trần Thị An")
	s.ExpectCommands("note m an present")
	s.Tap("Phạm Thị Chi")
	s.ExpectCommands()
	s.Tap(i18n.T("attendance.phone"))
	s.ExpectCommands("note m chi phone")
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
	s.ExpectCommands("attendance of m as xlsx")
	if saved != "diem-danh.xlsx xlsx" {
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

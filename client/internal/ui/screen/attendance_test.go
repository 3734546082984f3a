package screen

import (
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/feature/rollcall"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
)

// fakeWithAttendance returns a fake in which some people have checked in.
func fakeWithAttendance(note bool) *fakeActions {
	f := signedInFake()
	at := func(h, m int) time.Time { return time.Date(2026, 11, 23, h, m, 0, 0, time.Local) }
	row := func(id, name, position string, as attendance.Presence, since time.Time) rollcall.Attendee {
		return rollcall.Attendee{PersonRow: device.PersonRow{ID: meeting.PersonID(id), Name: name, Position: position}, Member: true, Presence: as, Since: since}
	}
	f.meeting.Phase, f.meeting.IsSecretary, f.meeting.IsChair = meeting.Published, note, false
	f.meeting.CheckIn = agenda.CheckIn{CanCheckIn: true}
	f.attendance = rollcall.AttendanceView{Exists: true, Title: f.meeting.Title, CanRecord: note, StandIns: 1, Others: 4,
		Quorum: rollcall.Quorum{Quorum: attendance.Quorum{Members: 19, Present: 11, Needed: 13}, Source: "Quy chế làm việc (Quyết định số 12/2026/QĐ-UBND)"},
		Rows: []rollcall.Attendee{
			row("minh", "Nguyễn Văn Minh", "Chủ tịch Ủy ban nhân dân", attendance.Present, at(7, 52)),
			row("an", "Trần Thị An", "Phó Chủ tịch Ủy ban nhân dân", "", time.Time{}),
			row("binh", "Lê Quốc Bình", "Giám đốc Sở Tài chính", attendance.Present, at(8, 17)),
			row("chi", "Phạm Thị Chi", "Giám đốc Sở Nội vụ", attendance.Absent, at(7, 40)),
			row("dung", "Hoàng Tiến Dũng", "Giám đốc Sở Nông nghiệp và Môi trường", "", time.Time{}),
		}}
	f.attendance.Rows[2].Late = true
	f.attendance.Rows[3].Answer = meeting.RSVP{Reply: meeting.Absent, Reason: "Đi công tác"}
	f.attendance.Rows[4].Answer = meeting.RSVP{Reply: meeting.Absent, Reason: "Lý do sức khỏe"}
	return f
}

func TestCheckInWithOneTap(t *testing.T) {
	f := fakeWithAttendance(false)
	s := newHarness(t, f, viOptions(1), tablet)
	s.push(newAgendaPage(s.Shell, "m"))
	f.commands = nil
	s.tap(i18n.T("attendance.i_am_here"))
	s.expectCommands("here m")
	if s.shows(i18n.T("attendance.title")) {
		t.Error("a delegate is led to the attendance list")
	}
	f.meeting.CheckIn = agenda.CheckIn{CanCheckIn: true, Presence: attendance.Present, Since: time.Date(2026, 11, 23, 7, 52, 0, 0, time.Local)}
	s.Update()
	if s.shows(i18n.T("attendance.i_am_here")) || !s.shows(i18n.T("attendance.noted", "07:52")) {
		t.Error("who has said that he is there is asked again")
	}
}

// The secretary records one person with one tap, corrects with two, and records all the rest with one.
func TestRollCall(t *testing.T) {
	f := fakeWithAttendance(true)
	s := newHarness(t, f, viOptions(1), tablet)
	s.push(newAgendaPage(s.Shell, "m"))
	s.tap(i18n.T("attendance.title"))
	f.commands = nil
	s.tap("Trần Thị An")
	s.expectCommands("note m an present")
	s.tap("Phạm Thị Chi")
	s.expectCommands()
	s.tap(i18n.T("attendance.phone"))
	s.expectCommands("note m chi phone")
	s.tap(i18n.T("attendance.all"))
	s.expectCommands("all present m")
	f.attendance.HasSitting = true
	var kept string
	s.options.Consoles.Save = func(_ fyne.Window, name string, data []byte, done func(string)) {
		kept = name + " " + string(data)
		done("")
	}
	s.Update()
	s.tap(i18n.T("attendance.table"))
	for s.runPending(0) {
	}
	s.expectCommands("attendance of m as xlsx")
	if kept != "diem-danh.xlsx xlsx" {
		t.Errorf("kept: %q", kept)
	}
	f.attendance.CanRecord = false // the meeting has been closed in the meantime
	s.Update()
	s.tap("Trần Thị An")
	s.expectCommands()
	if s.shows(i18n.T("attendance.all")) {
		t.Error("who cannot note down others is offered to")
	}
}

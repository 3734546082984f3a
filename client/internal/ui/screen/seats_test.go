package screen

import (
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/chair"
	"phonghop/client/internal/feature/rollcall"
	"phonghop/client/internal/ui/kit/chart"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/seating"
)

var seatedNames = []string{"Nguyễn Văn Minh", "Trần Thị Phương An", "Lê Quốc Bình", "Phạm Thị Chi", "Hoàng Tiến Dũng", "Đặng Thị Hòa", "Vũ Đức Giang",
	"Bùi Thị Thu Hà", "Đỗ Minh Khôi", "Ngô Thanh Lâm", "Hồ Xuân Nam", "Dương Thị Oanh", "Lý Hồng Phúc", "Phan Nhật Quang", "Trịnh Thị Sen", "Mai Văn Tú", "Cao Thị Uyên"}

// fakeWithSeating returns a constructor of a fake with the given number of seats, all but the last two occupied.
func fakeWithSeating(shape seating.Shape, seats int, canSeat bool) func() *fakeActions {
	return func() *fakeActions {
		f := fakeWithAttendance(canSeat)
		room := seating.NewLayout(shape, seats)
		f.seats = rollcall.SeatsView{Exists: true, Shape: shape, Width: room.Width, Height: room.Height, CanAssignSeats: canSeat,
			Unseated: []device.PersonRow{{ID: "late", Name: "Tạ Bích Vân", Position: "Phó Giám đốc Sở Xây dựng"}}}
		for i, at := range room.Seats {
			row := rollcall.SeatRow{Number: i + 1, At: at}
			if i < seats-2 {
				row.Person = device.PersonRow{ID: meeting.PersonID(fmt.Sprint("p", i+1)), Name: seatedNames[i%len(seatedNames)], Position: "Ủy viên Ủy ban nhân dân"}
				row.Presence = []attendance.Presence{attendance.Present, attendance.Present, attendance.Present, "", attendance.Absent}[i%5]
				row.IsSpeaking = i == 5
			}
			f.seats.Seats = append(f.seats.Seats, row)
		}
		return f
	}
}

func seatStates() []screenCase {
	open := func(s *harness) {
		s.options.Consoles.Save = func(fyne.Window, string, []byte, func(string)) {}
		s.openSeats("m")
	}
	chosen := func(s *harness) {
		open(s)
		s.tapSeat(3)
	}
	near := func(s *harness) {
		open(s)
		s.tapSeat(12)
	}
	none := func() *fakeActions {
		f := fakeWithAttendance(true)
		f.seats = rollcall.SeatsView{Exists: true, CanAssignSeats: true}
		return f
	}
	onWall := func(shape seating.Shape, seats int) func() *fakeActions {
		return func() *fakeActions {
			f := fakeWithSeating(shape, seats, false)()
			f.projector = chair.ProjectorView{Meeting: "m", Title: f.meeting.Title, Phase: meeting.Open, Mode: meeting.ProjectorSeats, Seats: f.seats, Speaker: seatedNames[5], Now: monday}
			return f
		}
	}
	wall := viOptions(1)
	wall.Projector = true
	upright := fyne.NewSize(800, 1280)
	return []screenCase{
		{"projector-seats-vi", onWall(seating.U, 19), wall, projectorSize, nil},
		{"projector-seats-hall-vi", onWall(seating.Hall, 600), wall, projectorSize, nil},
		{"seats-none-vi", none, viOptions(1), tablet, open},
		{"seats-vi", fakeWithSeating(seating.U, 19, true), viOptions(1), tablet, open},
		{"seats-chosen-vi", fakeWithSeating(seating.U, 19, true), viOptions(1), tablet, chosen},
		{"seats-chair-en-dark", fakeWithSeating(seating.Round, 19, false), enOptions(theme.Dark), tablet, open},
		{"seats-rows-vi-upright", fakeWithSeating(seating.Rows, 45, true), viOptions(1), upright, open},
		{"seats-vi-phone", fakeWithSeating(seating.U, 19, true), viOptions(1), phone, open},
		{"seats-near-vi-phone", fakeWithSeating(seating.U, 19, true), viOptions(1), phone, near},
		{"seats-vi-200", fakeWithSeating(seating.U, 19, true), viOptions(2), tablet, open},
		{"seats-hall-vi", fakeWithSeating(seating.Hall, 2000, true), viOptions(1), tablet, open},
		{"seats-hall-near-vi", fakeWithSeating(seating.Hall, 2000, true), viOptions(1), tablet, near},
	}
}

// tapSeat taps a seat on the seating plan.
func (s *harness) tapSeat(number int) {
	s.t.Helper()
	for _, o := range test.LaidOutObjects(s.window.Canvas().Content()) {
		if m, ok := o.(*chart.SeatMap); ok {
			for n, seat := range m.Seats() {
				if seat.Number == number {
					m.Press(n)
					return
				}
			}
		}
	}
	s.t.Fatalf("there is no seat %d on the screen", number)
}

// One tap seats everybody. Two taps seat one person: the person, then the seat.
func TestAssignSeats(t *testing.T) { synctest.Test(t, testAssignSeats) }

func testAssignSeats(t *testing.T) {
	f := fakeWithAttendance(true)
	f.seats = rollcall.SeatsView{Exists: true, CanAssignSeats: true}
	s := newHarness(t, f, viOptions(1), tablet)
	var kept string
	s.options.Consoles.Save = func(_ fyne.Window, name string, data []byte, _ func(string)) { kept = name + " " + string(data) }
	s.openAttendance("m")
	s.tap(i18n.T("seats.title"))
	f.commands = nil
	s.tap(i18n.T("seats.u"))
	s.expectCommands("seats of m u 0 true")
	f.seats = fakeWithSeating(seating.U, 19, true)().seats
	s.Update()
	s.tap("Tạ Bích Vân")
	s.tapSeat(18)
	s.expectCommands("seat 18 of m to late for ")
	s.tapSeat(2)
	s.tapSeat(1)
	s.expectCommands("seat 1 of m to p2 for p1")
	s.tapSeat(2)
	s.tap(i18n.T("seats.take_away"))
	s.expectCommands("seat 0 of m to p2 for ")
	s.tapSeat(2)
	s.pressKey(fyne.KeyEscape)
	s.tapSeat(2)
	s.tapSeat(2) // cancel the selection
	s.expectCommands()
	s.tap(i18n.T("seats.more"))
	s.tap(i18n.T("seats.by_precedence"))
	time.Sleep(2 * widget.PressGuardDelay) // synctest's fake clock
	s.tap(i18n.T("seats.by_precedence"))   // asks for confirmation first
	s.expectCommands("seats of m u 20 false", "seats of m u 0 true")
	s.tap(i18n.T("seats.cards"))
	for s.runPending(0) {
	}
	if s.expectCommands("seat cards of m"); kept != "ma-qr-bao-co-mat.pdf cards" {
		t.Errorf("kept: %q", kept)
	}
	s.tap(i18n.T("seats.other"))
	s.tap(i18n.T("seats.hall"))
	s.expectCommands("seats of m hall 0 false")
}

// In a large hall the seats are too small to tap, so the first tap zooms in. A read-only user sees who sits there.
func TestLargeHallZoomsOnTap(t *testing.T) {
	f := fakeWithSeating(seating.Hall, 2000, false)()
	s := newHarness(t, f, viOptions(1), tablet)
	s.openSeats("m")
	if s.shows("Minh") {
		t.Error("a seat of a large hall bears a name")
	}
	s.tapSeat(1)
	if !s.shows("Nguyễn Văn Minh") {
		t.Error("the part of the hall has no names")
	}
	f.commands = nil
	s.tapSeat(1)
	s.expectCommands()
	if s.window.Canvas().Overlays().Top() == nil {
		t.Error("who sits there is not told")
	}
}

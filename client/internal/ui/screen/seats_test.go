package screen

import (
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/attending"
	"phonghop/client/internal/device"
	"phonghop/client/internal/running"
	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/attendance"
	"phonghop/shared/meeting"
	"phonghop/shared/seating"
)

var seated = []string{"Nguyễn Văn Minh", "Trần Thị Phương An", "Lê Quốc Bình", "Phạm Thị Chi", "Hoàng Tiến Dũng", "Đặng Thị Hòa", "Vũ Đức Giang",
	"Bùi Thị Thu Hà", "Đỗ Minh Khôi", "Ngô Thanh Lâm", "Hồ Xuân Nam", "Dương Thị Oanh", "Lý Hồng Phúc", "Phan Nhật Quang", "Trịnh Thị Sen", "Mai Văn Tú", "Cao Thị Uyên"}

// seatedIn is a room of so many seats, all but the last two somebody's.
func seatedIn(shape seating.Shape, seats int, canSeat bool) func() *fake {
	return func() *fake {
		f := rolled(canSeat)
		room := seating.NewLayout(shape, seats)
		f.seats = attending.SeatsView{Exists: true, Shape: shape, Width: room.Width, Height: room.Height, CanAssignSeats: canSeat,
			Unseated: []device.PersonRow{{ID: "late", Name: "Tạ Bích Vân", Position: "Phó Giám đốc Sở Xây dựng"}}}
		for i, at := range room.Seats {
			row := attending.SeatRow{Number: i + 1, At: at}
			if i < seats-2 {
				row.Person = device.PersonRow{ID: meeting.PersonID(fmt.Sprint("p", i+1)), Name: seated[i%len(seated)], Position: "Ủy viên Ủy ban nhân dân"}
				row.Presence = []attendance.Presence{attendance.Present, attendance.Present, attendance.Present, "", attendance.Absent}[i%5]
				row.IsSpeaking = i == 5
			}
			f.seats.Seats = append(f.seats.Seats, row)
		}
		return f
	}
}

func seatStates() []state {
	open := func(s *stand) {
		s.options.Consoles.Save = func(fyne.Window, string, []byte, func(string)) {}
		s.openSeats("m")
	}
	chosen := func(s *stand) {
		open(s)
		s.tapSeat(3)
	}
	near := func(s *stand) {
		open(s)
		s.tapSeat(12)
	}
	none := func() *fake {
		f := rolled(true)
		f.seats = attending.SeatsView{Exists: true, CanAssignSeats: true}
		return f
	}
	onWall := func(shape seating.Shape, seats int) func() *fake {
		return func() *fake {
			f := seatedIn(shape, seats, false)()
			f.projector = running.ProjectorView{Meeting: "m", Title: f.meeting.Title, Phase: meeting.Open, Mode: meeting.ProjectorSeats, Seats: f.seats, Speaker: seated[5], Now: monday}
			return f
		}
	}
	wall := vi(1)
	wall.Projector = true
	upright := fyne.NewSize(800, 1280)
	return []state{
		{"projector-seats-vi", onWall(seating.U, 19), wall, hall, nil},
		{"projector-seats-hall-vi", onWall(seating.Hall, 600), wall, hall, nil},
		{"seats-none-vi", none, vi(1), tablet, open},
		{"seats-vi", seatedIn(seating.U, 19, true), vi(1), tablet, open},
		{"seats-chosen-vi", seatedIn(seating.U, 19, true), vi(1), tablet, chosen},
		{"seats-chair-en-dark", seatedIn(seating.Round, 19, false), en(theme.Dark), tablet, open},
		{"seats-rows-vi-upright", seatedIn(seating.Rows, 45, true), vi(1), upright, open},
		{"seats-vi-phone", seatedIn(seating.U, 19, true), vi(1), phone, open},
		{"seats-near-vi-phone", seatedIn(seating.U, 19, true), vi(1), phone, near},
		{"seats-vi-200", seatedIn(seating.U, 19, true), vi(2), tablet, open},
		{"seats-hall-vi", seatedIn(seating.Hall, 2000, true), vi(1), tablet, open},
		{"seats-hall-near-vi", seatedIn(seating.Hall, 2000, true), vi(1), tablet, near},
	}
}

// tapSeat presses a seat of the map on the screen.
func (s *stand) tapSeat(number int) {
	s.t.Helper()
	for _, o := range test.LaidOutObjects(s.window.Canvas().Content()) {
		if m, ok := o.(*widget.SeatMap); ok {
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

// One tap seats everybody; two taps seat one: the person, then the seat.
func TestSeatingInTaps(t *testing.T) { synctest.Test(t, seatingInTaps) }

func seatingInTaps(t *testing.T) {
	f := rolled(true)
	f.seats = attending.SeatsView{Exists: true, CanAssignSeats: true}
	s := newStand(t, f, vi(1), tablet)
	var kept string
	s.options.Consoles.Save = func(_ fyne.Window, name string, data []byte, _ func(string)) { kept = name + " " + string(data) }
	s.openAttendance("m")
	s.press(words.T("seats.title"))
	f.did = nil
	s.press(words.T("seats.u"))
	s.wants("seats of m u 0 true")
	f.seats = seatedIn(seating.U, 19, true)().seats
	s.Update()
	s.press("Tạ Bích Vân")
	s.tapSeat(18)
	s.wants("seat 18 of m to late for ")
	s.tapSeat(2)
	s.tapSeat(1)
	s.wants("seat 1 of m to p2 for p1")
	s.tapSeat(2)
	s.press(words.T("seats.take_away"))
	s.wants("seat 0 of m to p2 for ")
	s.tapSeat(2)
	s.key(fyne.KeyEscape)
	s.tapSeat(2)
	s.tapSeat(2) // not him after all
	s.wants()
	s.press(words.T("seats.more"))
	s.press(words.T("seats.by_precedence"))
	time.Sleep(2 * widget.PressGuardDelay)  // of the bubble's own clock
	s.press(words.T("seats.by_precedence")) // it asks first
	s.wants("seats of m u 20 false", "seats of m u 0 true")
	s.press(words.T("seats.cards"))
	for s.run(0) {
	}
	if s.wants("seat cards of m"); kept != "ma-qr-bao-co-mat.pdf cards" {
		t.Errorf("kept: %q", kept)
	}
	s.press(words.T("seats.other"))
	s.press(words.T("seats.hall"))
	s.wants("seats of m hall 0 false")
}

// In a large hall a seat is too small for a finger: the first tap shows its part of the room. Who may not seat anybody reads who sits there.
func TestALargeHallIsSeenInParts(t *testing.T) {
	f := seatedIn(seating.Hall, 2000, false)()
	s := newStand(t, f, vi(1), tablet)
	s.openSeats("m")
	if s.shows("Minh") {
		t.Error("a seat of a large hall bears a name")
	}
	s.tapSeat(1)
	if !s.shows("Nguyễn Văn Minh") {
		t.Error("the part of the hall has no names")
	}
	f.did = nil
	s.tapSeat(1)
	s.wants()
	if s.window.Canvas().Overlays().Top() == nil {
		t.Error("who sits there is not told")
	}
}

package attendancescreen

import (
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/sitting/chair"
	"phonghop/client/internal/feature/sitting/rollcall"
	"phonghop/client/internal/ui/kit/chart"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/seating"
)

var sampleAttendeeNames = []string{
	"Nguyễn Văn Minh", "Trần Thị Phương An", "Lê Quốc Bình", "Phạm Thị Chi", "Hoàng Tiến Dũng", "Đặng Thị Hòa",
	"Vũ Đức Giang",
	"Bùi Thị Thu Hà", "Đỗ Minh Khôi", "Ngô Thanh Lâm", "Hồ Xuân Nam", "Dương Thị Oanh", "Lý Hồng Phúc",
	"Phan Nhật Quang", "Trịnh Thị Sen", "Mai Văn Tú", "Cao Thị Uyên",
}

// fakeWithSeating returns a function that creates a Fake with a seating plan. The plan has the given number of seats,
// and only the last two are free.
func fakeWithSeating(shape seating.Shape, seats int, canSeat bool) func() *screentest.Fake {
	return func() *screentest.Fake {
		f := screentest.FakeWithAttendance(canSeat)
		room := seating.NewLayout(shape, seats)
		f.SeatsView = rollcall.SeatsView{
			MeetingExists:  true,
			Shape:          shape,
			Width:          room.Width,
			Height:         room.Height,
			CanAssignSeats: canSeat,
			PeopleWithoutSeat: []rollcall.SeatRow{
				{
					Person:   device.PersonRow{ID: "late", Name: "Tạ Bích Vân", Position: "Phó Giám đốc Sở Xây dựng"},
					Presence: attendance.Present,
				},
			},
		}

		for i, at := range room.Seats {
			row := rollcall.SeatRow{Number: i + 1, Location: at}
			if i < seats-2 {
				row.Person = device.PersonRow{
					ID:       meeting.PersonID(fmt.Sprint("p", i+1)),
					Name:     sampleAttendeeNames[i%len(sampleAttendeeNames)],
					Position: "Ủy viên Ủy ban nhân dân",
				}
				row.Presence = []attendance.Presence{attendance.Present, attendance.Present, attendance.Present, "", attendance.Absent}[i%5]
				row.IsSpeaking = i == 5
			}

			f.SeatsView.Seats = append(f.SeatsView.Seats, row)
		}

		return f
	}
}

func seatingCases() []screentest.Case {
	open := func(s *screentest.Harness) {
		s.Options.SaveFile = func(fyne.Window, string, []byte, func(error)) {}
		areaUnderTest(s).openSeatingPlan("m")
	}
	chosen := func(s *screentest.Harness) {
		open(s)
		tapSeat(s, 3)
	}
	near := func(s *screentest.Harness) {
		open(s)
		tapSeat(s, 12)
	}
	none := func() *screentest.Fake {
		f := screentest.FakeWithAttendance(true)
		f.SeatsView = rollcall.SeatsView{MeetingExists: true, CanAssignSeats: true}
		return f
	}

	onWall := func(shape seating.Shape, seats int) func() *screentest.Fake {
		return func() *screentest.Fake {
			f := fakeWithSeating(shape, seats, false)()
			f.ProjectorView = chair.ProjectorView{
				Meeting:     "m",
				Title:       f.MeetingView.Title,
				Phase:       meeting.Open,
				Mode:        meeting.ProjectorSeats,
				Seats:       f.SeatsView,
				SpeakerName: sampleAttendeeNames[5],
				Now:         screentest.SampleMeetingTime,
			}

			return f
		}
	}

	wall := screentest.VietnameseOptions(1)
	wall.ShowProjectorView = true
	upright := fyne.NewSize(800, 1280)

	return []screentest.Case{
		{"projector-seats-vi", onWall(seating.UShape, 19), wall, screentest.ProjectorSize, nil},
		{"projector-seats-hall-vi", onWall(seating.Hall, 600), wall, screentest.ProjectorSize, nil},
		{"seats-none-vi", none, screentest.VietnameseOptions(1), screentest.TabletSize, open},
		{"seats-vi", fakeWithSeating(seating.UShape, 19, true), screentest.VietnameseOptions(1), screentest.TabletSize, open},
		{"seats-chosen-vi", fakeWithSeating(seating.UShape, 19, true), screentest.VietnameseOptions(1), screentest.TabletSize, chosen},
		{
			"seats-chair-en-dark",
			fakeWithSeating(seating.Round, 19, false),
			screentest.EnglishOptions(theme.Dark),
			screentest.TabletSize,
			open,
		},
		{"seats-rows-vi-upright", fakeWithSeating(seating.Rows, 45, true), screentest.VietnameseOptions(1), upright, open},
		{"seats-vi-phone", fakeWithSeating(seating.UShape, 19, true), screentest.VietnameseOptions(1), screentest.PhoneSize, open},
		{"seats-near-vi-phone", fakeWithSeating(seating.UShape, 19, true), screentest.VietnameseOptions(1), screentest.PhoneSize, near},
		{"seats-vi-phone-200", fakeWithSeating(seating.UShape, 19, true), screentest.VietnameseOptions(2), screentest.PhoneSize, open},
		{"seats-vi-200", fakeWithSeating(seating.UShape, 19, true), screentest.VietnameseOptions(2), screentest.TabletSize, open},
		{"seats-hall-vi", fakeWithSeating(seating.Hall, 2000, true), screentest.VietnameseOptions(1), screentest.TabletSize, open},
		{"seats-hall-near-vi", fakeWithSeating(seating.Hall, 2000, true), screentest.VietnameseOptions(1), screentest.TabletSize, near},
	}
}

// tapSeat taps a seat on the seating plan.
func tapSeat(s *screentest.Harness, number int) {
	s.T.Helper()
	for _, o := range test.LaidOutObjects(s.Window.Canvas().Content()) {
		if m, ok := o.(*chart.SeatMap); ok {
			for n, seat := range m.Seats() {
				if seat.Number == number {
					m.PressSeat(n)
					return
				}
			}
		}
	}

	s.T.Fatalf("there is no seat %d on the screen", number)
}

// One tap seats everybody. Two taps seat one person: the person, then the seat.
func TestAssignSeats(t *testing.T) { synctest.Test(t, testAssignSeats) }

func testAssignSeats(t *testing.T) {
	f := screentest.FakeWithAttendance(true)
	f.SeatsView = rollcall.SeatsView{MeetingExists: true, CanAssignSeats: true}
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	var saved string
	s.Options.SaveFile = func(_ fyne.Window, name string, data []byte, _ func(error)) { saved = name + " " + string(data) }
	areaUnderTest(s).Open("m")
	s.Tap(i18n.T("seats.title"))
	f.RecordedCommands = nil
	s.Choose("", i18n.T("seats.u"))
	s.ExpectCommands(meeting.ArrangeSeats{Shape: seating.UShape, ByPrecedence: true})
	f.SeatsView = fakeWithSeating(seating.UShape, 19, true)().SeatsView
	s.Update()
	s.Tap("Tạ Bích Vân")
	tapSeat(s, 18)
	s.ExpectCommands(meeting.AssignSeat{Person: "late", Seat: 18})
	tapSeat(s, 2)
	tapSeat(s, 1)
	s.ExpectCommands(meeting.AssignSeat{Person: "p2", Seat: 1, ExpectedOccupant: "p1"})
	tapSeat(s, 2)
	s.Tap(i18n.T("seats.take_away"))
	s.ExpectCommands(meeting.AssignSeat{Person: "p2"})
	tapSeat(s, 2)
	s.PressKey(fyne.KeyEscape)
	tapSeat(s, 2)
	tapSeat(s, 2) // cancel the selection
	s.ExpectCommands()
	s.Tap(i18n.T("seats.more"))
	s.TapInMenu(i18n.T("seats.by_precedence"))
	time.Sleep(2 * widget.DoubleTapGuardDelay) // advances synctest's fake clock
	s.Tap(i18n.T("seats.by_precedence"))       // asks for confirmation first
	s.ExpectCommands(meeting.ArrangeSeats{Shape: seating.UShape, Seats: 20}, meeting.ArrangeSeats{Shape: "u", ByPrecedence: true})
	s.Tap(i18n.T("seats.cards"))
	s.RunQueuedWork()
	s.ExpectCommands("GET /v1/meetings/m/seat-cards")
	if saved != "ma-qr-bao-co-mat.pdf /v1/meetings/m/seat-cards" {
		t.Errorf("saved file: %q", saved)
	}

	s.Choose("", i18n.T("seats.hall"))
	s.ExpectCommands(meeting.ArrangeSeats{Shape: seating.Hall})
}

// In a large hall the seats are too small to tap, so the first tap zooms in. A user who may not edit the plan can tap a
// seat to see who sits in it.
func TestLargeHallZoomsOnTap(t *testing.T) {
	f := fakeWithSeating(seating.Hall, 2000, false)()
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	areaUnderTest(s).openSeatingPlan("m")
	if s.ShowsText("Minh") {
		t.Error("a large hall shows names before zooming in")
	}

	tapSeat(s, 1)
	if !s.ShowsText("Nguyễn Văn Minh") {
		t.Error("the zoomed plan shows no names")
	}

	f.RecordedCommands = nil
	tapSeat(s, 1)
	s.ExpectCommands()
	if s.Window.Canvas().Overlays().Top() == nil {
		t.Error("the occupant is not shown")
	}
}

func TestLegendCountsSpeakerAndUnseatedAsPresent(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		// Of the 17 seated people, 11 are present, including the speaker. One more is present without a seat.
		s := screentest.New(t, fakeWithSeating(seating.UShape, 19, true)(), screentest.VietnameseOptions(1), screentest.TabletSize)
		areaUnderTest(s).openSeatingPlan("m")

		var labels []string
		for _, o := range test.LaidOutObjects(s.Window.Canvas().Content()) {
			if text, ok := o.(*canvas.Text); ok && strings.HasPrefix(text.Text, "Có mặt") {
				labels = append(labels, text.Text)
			}
		}

		if len(labels) != 1 || labels[0] != "Có mặt: 12" {
			t.Errorf("the legend shows %q, want 12 present", labels)
		}
	})
}

func TestSaveTheSeatMapOfTheHall(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := fakeWithSeating(seating.UShape, 19, true)()
		f.SeatsView.Hall.ID = "h"
		f.SeatsView.Hall.Name = "Hội trường"
		f.SeatsView.Hall.Plan.Seats = 19
		s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
		areaUnderTest(s).openSeatingPlan("m")
		f.RecordedCommands = nil
		s.TapInMenu(i18n.T("seats.hall_save"))
		time.Sleep(2 * widget.DoubleTapGuardDelay)
		s.Tap(i18n.T("common.yes"))
		s.ExpectCommands("PUT /v1/halls {ID:h Name:Hội trường Plan:&{ 19 []}}")
	})
}

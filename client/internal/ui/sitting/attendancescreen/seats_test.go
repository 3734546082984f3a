package attendancescreen_test

import (
	"slices"
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/chart"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/seating"
)

var sampleNames = []string{
	"Nguyễn Văn Minh", "Trần Thị Phương An", "Lê Quốc Bình", "Phạm Thị Chi", "Hoàng Tiến Dũng", "Đặng Thị Hòa",
	"Vũ Đức Giang", "Bùi Thị Thu Hà", "Đỗ Minh Khôi", "Ngô Thanh Lâm", "Hồ Xuân Nam",
}

// seatSitting seats 17 people, of whom 11 are present and the Reporter speaks. One more is present without a seat.
func seatSitting(r *apptest.Room, shape seating.Shape, seats int) {
	r.T.Helper()
	r.OpenSitting()
	members := r.AddMembers(sampleNames...)
	r.Do(apptest.Secretary,
		meeting.RecordPresence{People: members[:5], As: attendance.Present},
		meeting.RecordPresence{People: members[5:8], As: attendance.Absent},
		meeting.ArrangeSeats{Shape: shape, Seats: seats, ByPrecedence: true},
	)
	r.Do(apptest.Chair, meeting.GiveFloor{Item: apptest.BudgetItem, To: apptest.Reporter})

	unseated := r.AddMembers("Tạ Bích Vân")[0]
	r.Do(apptest.Secretary, meeting.RecordPresence{People: []meeting.PersonID{unseated}, As: attendance.Present})
	r.Do(apptest.Secretary, meeting.AssignSeat{Person: unseated})
}

func openSeats(w *apptest.Window) {
	w.T.Helper()
	w.Go(rollCall)
	tap(w, "seats.title")
}

func tapSeat(w *apptest.Window, number int) {
	w.T.Helper()
	plan := apptest.FindAll[*chart.SeatMap](w)[0]
	at := slices.IndexFunc(plan.Seats(), func(seat chart.Seat) bool { return seat.Number == number })
	if at < 0 {
		w.T.Fatalf("there is no seat %d on the screen", number)
	}
	w.Act(func() { plan.PressSeat(at) })
}

func expectSeat(r *apptest.Room, person meeting.PersonID, want int) {
	r.T.Helper()
	if got := r.State().Seating.SeatOf(person); got != want {
		r.T.Errorf("%s has seat %d, want %d", person, got, want)
	}
}

// One tap seats everybody. Two taps seat one person: the person, then the seat.
func TestAssignSeats(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.PublishMeeting()
		w := r.Open(apptest.Secretary)
		openSeats(w)
		w.ExpectText(i18n.T("seats.none_yet"))
		w.CheckCurrentLayout("seats-none")

		w.Choose("", i18n.T("seats.u"))
		expectSeat(r, apptest.Chair, 1)
		expectSeat(r, apptest.ViceChair, 2)

		tapSeat(w, 2)
		w.ExpectText(i18n.T("seats.where", "Lưu Thị Hoài Ngân"))
		tapSeat(w, 1)
		expectSeat(r, apptest.ViceChair, 1)

		tapSeat(w, 1)
		tap(w, "seats.take_away")
		expectSeat(r, apptest.ViceChair, 0)

		seats := r.State().Seating.Seats
		tap(w, "seats.more")
		w.Tap("Lưu Thị Hoài Ngân")
		tapSeat(w, seats+1)
		expectSeat(r, apptest.ViceChair, seats+1)

		r.TakeEvents()
		tapSeat(w, 3)
		w.PressKey(fyne.KeyEscape)
		tapSeat(w, 4)
		tapSeat(w, 4) // cancels the selection
		w.TapInMenu(i18n.T("seats.by_precedence"))
		if events := r.TakeEvents(); len(events) != 0 {
			r.T.Errorf("the seats have changed: %+v", events)
		}

		tap(w, "seats.by_precedence")
		expectSeat(r, apptest.ViceChair, 2)

		w.Choose("", i18n.T("seats.hall"))
		w.TapInMenu(i18n.T("seats.hall_save"))
		tap(w, "common.yes")
		if got := r.Roster().HallNamed("Phòng họp A").Plan; got.Shape != seating.Hall || !got.Equal(r.State().Seating) {
			r.T.Errorf("the hall has the plan %+v", got)
		}

		tap(w, "seats.cards")
		if saved := w.Desktop.TakeSaved(); len(saved) != 1 || saved[0].Name != "ma-qr-bao-co-mat.pdf" {
			r.T.Errorf("%d files were saved: %q", len(saved), w.Texts())
		}
	})
}

// In a large hall the seats are too small to tap, so the first tap zooms in. A user who may not edit the plan can tap a seat to see who
// sits in it.
func TestLargeHallZoomsOnTap(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		r.PublishWithoutDocuments()
		r.AddAttendees(apptest.NumberedNames("Vũ Thị Mai", 600)...)
		r.Do(apptest.Secretary, meeting.ArrangeSeats{Shape: seating.Hall, Seats: 2000, ByPrecedence: true})
		w := r.Open(apptest.Chair)
		openSeats(w)
		w.ExpectNoText("Ngân")
		w.CheckCurrentLayout("seats-hall")

		tapSeat(w, 1)
		w.ExpectText("Đỗ Khắc Tường", i18n.T("seats.whole"))
		w.CheckCurrentLayout("seats-hall-near")

		tapSeat(w, 1)
		if w.Canvas.Overlays().Top() == nil || !w.Shows("Chủ tịch") {
			r.T.Errorf("the occupant is not shown: %q", w.Texts())
		}
	})
}

func TestSeatingPlanCountsSpeakerAndUnseatedAsPresentAndIsNotClipped(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		seatSitting(r, seating.UShape, 19)
		w := r.Open(apptest.Secretary)
		openSeats(w)
		w.ExpectText("Có mặt: 12", i18n.T("seats.speaks", "Lê Thu Hà"))
		w.ExpectSnapshot("seats-vi")

		w.CheckLayouts("seats", func() { openSeats(w) })
		tapSeat(w, 3)
		w.CheckCurrentLayout("seats-chosen")

		for shape, seats := range map[seating.Shape]int{seating.Round: 19, seating.Rows: 45} {
			r.Do(apptest.Secretary, meeting.ArrangeSeats{Shape: shape, Seats: seats})
			w.CheckCurrentLayout("seats-" + string(shape))
		}

		w = r.Open(apptest.Chair)
		openSeats(w)
		w.CheckCurrentLayout("seats-read-only")
	})
}

func TestProjectorShowsTheSeats(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		seatSitting(r, seating.UShape, 19)
		r.Do(apptest.Chair, meeting.SetProjectorView{Show: meeting.ProjectorSeats})
		w := r.Open(apptest.Projector, apptest.Size(1280, 720))
		w.ExpectText("Tường", "Lê Thu Hà")

		r.Do(apptest.Secretary, meeting.ArrangeSeats{Shape: seating.Hall, Seats: 600})
		w.ExpectSnapshot("projector-seats-hall-vi")
	})
}

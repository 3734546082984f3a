package chairscreen

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/device/devicetest"
	"phonghop/client/internal/feature/sitting/chair"
	"phonghop/client/internal/feature/sitting/rollcall"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
)

func guestRow(personID, name, position string, presence attendance.Presence) rollcall.GuestRow {
	return rollcall.GuestRow{
		PersonRow: device.PersonRow{ID: meeting.PersonID(personID), Name: name, Position: position},
		Presence:  presence,
	}
}

// viewWithGuests returns a sitting with two guests outside, one called and one in the room.
func viewWithGuests() chair.ConsoleView {
	v := viewOfMeetingInProgress()
	v.Guests = rollcall.GuestsView{Item: "i2", ItemNumber: "2", CanCallIn: true, Rows: []rollcall.GuestRow{
		guestRow("moi", "Vũ Thị Mời", "Chủ tịch Ủy ban nhân dân phường Lam Sơn", ""),
		guestRow("cho", "Đỗ Văn Chờ", "Phó Giám đốc Công ty Cấp nước", attendance.Left),
		guestRow("den", "Nguyễn Hoàng Phương Thảo", "Trưởng phòng Tài chính", attendance.CalledIntoRoom),
		guestRow("trong", "Lê Văn Trọng", "Giám đốc Kho bạc", attendance.Present),
	}}
	return v
}

func TestGuestsAreCalledInAndDismissedByOneTap(t *testing.T) {
	runWithConsole(t, viewWithGuests(), func(t *testing.T, r *fakeConsoleServices, s *Screen, c fyne.Canvas) {
		pressButton(t, c, i18n.T("guests.title", 2))
		for _, label := range []string{"Mời vào", "Đã vào", "Mời ra"} {
			pressButton(t, c, label)
		}

		want := devicetest.Calls(
			meeting.SetGuestPresence{Item: "i2", People: []meeting.PersonID{"moi", "cho"}, As: attendance.CalledIntoRoom},
			meeting.SetGuestPresence{Item: "i2", People: []meeting.PersonID{"den"}, As: attendance.Present},
			meeting.SetGuestPresence{Item: "i2", People: []meeting.PersonID{"trong"}, As: attendance.Left},
		)
		if !slices.Equal(r.recordedCommands, want) {
			t.Errorf("asked for %q, want %q", r.recordedCommands, want)
		}

		says := func(text string) bool {
			return slices.ContainsFunc(uitest.VisibleElements(c), func(x uitest.Element) bool { return strings.Contains(x.Text, text) })
		}
		r.view.Guests.CanCallIn = false
		s.shell.Update()
		if says("Mời vào") || !says("Vũ Thị Mời") {
			t.Error("who may not call guests in is offered to, or sees none")
		}

		for n := range 300 {
			r.view.Guests.Rows = append(r.view.Guests.Rows, guestRow(fmt.Sprint(n), "Trần Thị Bích", "", ""))
		}

		s.shell.Update()
		if !says("và 294 đại biểu khác") {
			t.Error("hundreds of names fill the console")
		}
	})
}

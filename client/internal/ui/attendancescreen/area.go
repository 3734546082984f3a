// Package attendancescreen implements the attendance list, the seating plan, and the prompt that calls a guest into
// the room.
package attendancescreen

import (
	"phonghop/client/internal/feature/rollcall"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
)

// Area opens the screens of this package and holds what they depend on. Each screen embeds it.
type Area struct {
	Shell *shell.Shell
	Services
}

// Services holds the feature services that this package uses. No method blocks on the network or the disk.
type Services struct {
	RollCall RollCallService
}

// RollCallService is the part of rollcall.Service that this package uses.
type RollCallService interface {
	PendingGuestCall() rollcall.GuestCall
	AcceptGuestCall(to rollcall.GuestCall) error
	Attendance(id string) rollcall.AttendanceView
	AttendanceReport(id, form string, done func(data []byte, err error))
	RecordPresence(id string, who meeting.PersonID, as attendance.Presence) error
	MarkAllPresent(id string) error
	Seats(id string) rollcall.SeatsView
	SeatCards(id string, done func(data []byte, err error))
	ArrangeSeats(id string, a meeting.ArrangeSeats) error
	AssignSeat(id string, g meeting.AssignSeat) error
}

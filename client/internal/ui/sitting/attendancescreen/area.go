// Package attendancescreen implements the attendance list, the seating plan, and the prompt that calls a guest into
// the room.
package attendancescreen

import (
	"phonghop/client/internal/ui/display"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/sitting/rollcall"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// Area opens the screens of this package and holds their dependencies. Each screen embeds the Area.
type Area struct {
	Shell *shell.Shell
	Services
	// ServiceCallSection returns the pending assistance requests. Package app sets it.
	ServiceCallSection func(meetingID string) display.Section
}

// Services holds the feature services that this package uses. No method blocks on the network or the disk.
type Services struct {
	Commands device.Submitter
	RollCall RollCallService
}

// RollCallService is the part of rollcall.Service that this package uses.
type RollCallService interface {
	PendingGuestCall() rollcall.RequestForGuestToEnter
	AcceptGuestCall(call rollcall.RequestForGuestToEnter) error
	Attendance(meetingID string) rollcall.AttendanceView
	Recusals(meetingID string) []rollcall.RecusalItem
	RecordPresence(meetingID string, people []meeting.PersonID, presence attendance.Presence) error
	MarkAllPresent(meetingID string) error
	Seats(meetingID string) rollcall.SeatsView
	SeatCards(meetingID string) protocol.Request[protocol.File]
}

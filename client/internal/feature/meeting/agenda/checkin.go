package agenda

import (
	"slices"
	"time"

	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
)

// CheckInStatus is the user's own attendance status.
type CheckInStatus struct {
	// CanCheckIn means that the user can check in now.
	CanCheckIn bool
	// Presence is the recorded status, or "" if there is none. Since is when it was recorded, if known.
	Presence attendance.Presence
	Since    time.Time
	// IsUnsent means that the check-in is delayed on this device.
	IsUnsent bool
	// IsEntered means that a secretary recorded Presence.
	IsEntered bool
}

// NeedsCheckIn reports whether the user can check in and has not done so.
func (c CheckInStatus) NeedsCheckIn() bool { return c.CanCheckIn && c.Presence != attendance.Present }

// checkInDelayAfterSitting is how long check-in stays disabled after a sitting (one session of a meeting) ends. The
// delay prevents people who are leaving from checking in to the next sitting by mistake.
const checkInDelayAfterSitting = 30 * time.Minute

// SittingJustEnded reports whether a sitting ended within checkInDelayAfterSitting, and the next roll call has not begun.
func SittingJustEnded(s meeting.State, now time.Time) bool {
	n := len(s.Sittings)
	return s.Phase == meeting.Adjourned && n > 0 && len(s.Attendance) == 0 && now.Sub(s.Sittings[n-1].Ended) <= checkInDelayAfterSitting
}

func (c MeetingContext) checkIn() CheckInStatus {
	last := c.State.Attendance.LatestEntry(c.Me)
	asks := c.State.MayCheckIn(c.Me, c.CalendarTime())
	return CheckInStatus{
		CanCheckIn: asks && !SittingJustEnded(c.State, c.Now),
		Presence:   last.As,
		Since:      last.At,
		IsEntered:  last.By != c.Me && c.State.People[last.By].HasRole(meeting.Secretary),
		IsUnsent:   HasDelayed(c, func(r meeting.RecordPresence) bool { return len(r.People) == 0 || slices.Contains(r.People, c.Me) }),
	}
}

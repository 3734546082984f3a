package agenda

import (
	"time"

	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
)

// CheckIn is the user's own attendance status.
type CheckIn struct {
	// CanCheckIn means that the user can check in now.
	CanCheckIn bool
	// Presence is the recorded status, or "" if there is none. Since is when it was recorded, if known.
	Presence attendance.Presence
	Since    time.Time
}

// IsPending reports whether the user can check in and has not done so.
func (c CheckIn) IsPending() bool { return c.CanCheckIn && c.Presence != attendance.Present }

// checkInCooldown is how long check-in for the next sitting stays off after a sitting ends, while people leave.
const checkInCooldown = 30 * time.Minute

// SittingJustEnded reports whether a sitting ended within checkInCooldown.
func SittingJustEnded(s meeting.State, now time.Time) bool {
	n := len(s.Sittings)
	return s.Phase == meeting.Adjourned && n > 0 && now.Sub(s.Sittings[n-1].Ended) <= checkInCooldown
}

func (c MeetingContext) checkIn() CheckIn {
	last := c.State.Attendance.LatestEntry(c.Me)
	if last.As != attendance.Present {
		last = c.State.EffectiveAttendance(0).LatestEntry(c.Me) // voting counts as checking in
	}
	asks := c.State.MayCheckIn(c.Me, c.Now)
	return CheckIn{CanCheckIn: asks && !SittingJustEnded(c.State, c.Now), Presence: last.As, Since: last.At}
}

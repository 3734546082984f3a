package agenda

import (
	"time"

	"phonghop/shared/attendance"
	"phonghop/shared/meeting"
)

// CheckIn is what a person can say of being there himself.
type CheckIn struct {
	// Asks: he can say now that he is there.
	Asks bool
	// As is where he stands, Since since when, if that is known; "" while nobody has said.
	As    attendance.Presence
	Since time.Time
}

// Waits reports whether the person is asked and has not said that he is there.
func (c CheckIn) Waits() bool { return c.Asks && c.As != attendance.Present }

// goneHome is how long after a sitting nobody is asked whether he is there for
// the next one: the room is still leaving.
const goneHome = 30 * time.Minute

// Leaving reports whether a sitting has just ended.
func Leaving(s meeting.State, now time.Time) bool {
	n := len(s.Sittings)
	return s.Phase == meeting.Adjourned && n > 0 && now.Sub(s.Sittings[n-1].Ended) <= goneHome
}

func (c Scene) checkIn() CheckIn {
	last := c.State.Attendance.Latest(c.Me)
	if last.As != attendance.Present {
		last = c.State.EffectiveAttendance(0).Latest(c.Me) // who has voted is not asked
	}
	asks := c.State.MayCheckIn(c.Me, c.Now)
	return CheckIn{Asks: asks && !Leaving(c.State, c.Now), As: last.As, Since: last.At}
}

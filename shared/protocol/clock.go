package protocol

import "time"

// SetClock confirms or corrects the room's time. It is for administrators (SPEC [E16]).
const SetClock Endpoint[SetClockRequest, None] = "PUT /v1/clock"

// SetClockRequest is the body of SetClock.
type SetClockRequest struct {
	// Now is the true time, in the years 2000 to 2199. If it is zero, the room's time is confirmed.
	Now time.Time `json:"now,omitzero"`
}

// ClockProblem is a problem with the room's time. The zero value means no problem.
type ClockProblem string

// While the clock has one of these problems, the time is in doubt (SPEC [E13]).
const (
	ClockUnverified ClockProblem = "unverified" // the server was off, and nothing has supported its time since
	ClockDisputed   ClockProblem = "disputed"   // the time is unverified, and most devices have another
	ClockBehind     ClockProblem = "behind"     // the server started with a time before its last good one
	ClockJumped     ClockProblem = "jumped"     // the system clock was set, or the host slept
)

// These problems are only warnings.
const (
	ClockDevicesDiffer ClockProblem = "devices_differ" // most devices agree on another time than the verified one
	ClockSystemDiffers ClockProblem = "system_differs" // the room's time is trusted, and the system clock has another
)

// IsDoubt reports whether the time is in doubt.
func (p ClockProblem) IsDoubt() bool {
	return p != "" && p != ClockDevicesDiffer && p != ClockSystemDiffers
}

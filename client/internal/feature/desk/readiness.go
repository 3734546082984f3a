package desk

import (
	"phonghop/shared/protocol"
)

// Readiness summarises the downloads on the connected devices of a meeting's participants.
type Readiness struct {
	Ready, Connected int
	// MinutesLeft is the estimate of the slowest device, rounded up; 0 if no device has one.
	MinutesLeft int
	StorageFull int // devices that cannot finish
}

// CountReadyDevices counts the connected devices of the participants. A device that has not reported yet is not ready.
func CountReadyDevices(devices []protocol.DeviceState, people []ParticipantRow) (c Readiness) {
	takesPart := make(map[string]bool, len(people))
	for _, p := range people {
		takesPart[string(p.Person)] = true
	}

	for _, d := range devices {
		if !d.Online || !takesPart[d.Person] {
			continue
		}

		c.Connected++
		switch {
		case d.Documents > 0 && d.Ready == d.Documents:
			c.Ready++
		case d.Full:
			c.StorageFull++
		default:
			c.MinutesLeft = max(c.MinutesLeft, (d.SecondsLeft+59)/60)
		}
	}

	return c
}

package protocol_test

import (
	"testing"
	"time"

	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

func TestBookingConflicts(t *testing.T) { // [H14b]
	at := func(hour int) time.Time { return time.Date(2026, 11, 24, hour, 0, 0, 0, time.UTC) }
	an := []roster.PersonID{"an"}
	booked := protocol.Booking{Meeting: "a", Place: "Hội trường A", Starts: at(8), Chairs: an}
	for name, c := range map[string]struct {
		booking protocol.Booking
		place   bool
		chairs  int
	}{
		"same venue, typed differently": {protocol.Booking{Place: "hoi truong  a.", Starts: at(10)}, true, 0},
		"same chair":                    {protocol.Booking{Place: "Hội trường B", Starts: at(7), Ends: at(9), Chairs: an}, false, 1},
		"starts at the default end":     {protocol.Booking{Place: "Hội trường A", Starts: at(11), Chairs: an}, false, 0},
		"ends at the start":             {protocol.Booking{Place: "Hội trường A", Starts: at(7), Ends: at(8)}, false, 0},
		"no time":                       {protocol.Booking{Place: "Hội trường A", Chairs: an}, false, 0},
		"the same meeting":              {booked, false, 0},
	} {
		if place, chairs := c.booking.ConflictWith(booked); place != c.place || len(chairs) != c.chairs {
			t.Errorf("%s: same place = %t, chairs = %v", name, place, chairs)
		}
	}
}

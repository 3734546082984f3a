package screentest

import "phonghop/shared/domain/roster"

// SetHall records the call.
func (f *Fake) SetHall(hall roster.SetHall, done func(error)) {
	done(f.recordCommand("seat map of %s %d", hall.Place, hall.Plan.Seats))
}

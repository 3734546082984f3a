package uitest

import (
	"testing"
	"time"

	"phonghop/client/internal/ui/kit/clock"
)

// Tests use a fixed time, so that timer labels are deterministic. The client of the window tests also links this package,
// and keeps the real time.
func init() { //nolint:gochecknoinits // every package with screen tests needs it before it builds a model
	if testing.Testing() {
		clock.Now = func() time.Time { return time.Unix(1_800_000_000, 0) }
	}
}

// In returns the time at which a countdown that shows d ends.
func In(d time.Duration) time.Time { return clock.Now().Add(d) }

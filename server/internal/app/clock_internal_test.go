package app

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"
)

func TestDatabaseClockKeepsItsLastGoodReading(t *testing.T) { // [H40b]
	synctest.Test(t, func(t *testing.T) {
		const offset = 1000 * time.Hour // of the database's clock from the node's
		var clock databaseClock
		check := func(name string, delay time.Duration, readErr error) {
			t.Helper()
			err := clock.synchronize(t.Context(), func(context.Context) (time.Time, error) {
				now := time.Now().Add(offset)
				time.Sleep(delay)
				return now, readErr
			})

			time.Sleep(time.Minute)
			got := time.Until(clock.now())
			if !errors.Is(err, readErr) || got != offset {
				t.Errorf("after %s: offset %v, error %v", name, got, err)
			}
		}

		check("a reading", 0, nil)
		check("a late reply", time.Hour, nil)
		check("a failure", maxClockReadingDelay, errors.New("the database is down"))
	})
}

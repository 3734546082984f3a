package roomclock_test

import (
	"context"
	"errors"
	"log/slog"
	"strconv"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"phonghop/server/internal/roomclock"
	"phonghop/server/internal/store/kvstore"
	"phonghop/shared/protocol"
)

const day = 24 * time.Hour

// host is a server whose true time is time.Now.
type host struct {
	*roomclock.Clock
	kvstore.Store // nil: the clock calls only Open and Put

	t                   *testing.T
	systemError, slept  atomic.Int64 // nanoseconds
	isSynced, isCrashed atomic.Bool
	mu                  sync.Mutex
	file                kvstore.File
	personCount         int
}

func (h *host) Open(context.Context, string) (kvstore.File, bool, error) {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.file, h.file.Name != "", nil
}

func (h *host) Put(_ context.Context, f kvstore.File) error {
	h.mu.Lock()
	defer h.mu.Unlock()
	if !h.isCrashed.Load() {
		h.file = f
	}
	return nil
}

// withHost runs a test on a host that has run for an hour with a verified time.
func withHost(t *testing.T, test func(*host)) {
	synctest.Test(t, func(t *testing.T) {
		time.Sleep(26 * 365 * day)
		h := &host{t: t}
		h.restart(0, 0)
		defer func() { h.Close() }()
		h.connect(1, 0)
		time.Sleep(time.Hour)
		test(h)
	})
}

func (h *host) restart(downtime, systemError time.Duration) {
	if h.Clock != nil {
		h.Close()
	}

	time.Sleep(downtime)
	h.isCrashed.Store(false)
	h.systemError.Store(int64(systemError))
	start := time.Now()
	var err error

	h.Clock, err = roomclock.Open(h.t.Context(), roomclock.Source{
		System:    func() time.Time { return time.Now().Add(time.Duration(h.systemError.Load())) },
		Monotonic: func() time.Duration { return time.Since(start) - time.Duration(h.slept.Load()) },
		IsSynced:  h.isSynced.Load,
	}, h, slog.New(slog.DiscardHandler))
	if err != nil {
		h.t.Fatal(err)
	}
}

// connect reports n more people, whose devices are ahead by deviceError.
func (h *host) connect(n int, deviceError time.Duration) {
	for range n {
		h.personCount++
		h.Report(strconv.Itoa(h.personCount), time.Now().Add(deviceError))
	}
}

func (h *host) want(problem protocol.ClockProblem, roomError time.Duration) {
	h.t.Helper()
	if got, off := h.Problem(), time.Until(h.Now()); got != problem || off != roomError || h.IsInDoubt() != problem.IsDoubt() {
		h.t.Fatalf("problem %q and an error of %v, want %q and %v", got, off, problem, roomError)
	}
	if h.IsInDoubt() && (h.AllowsDeletion() || h.Earliest().After(time.Now())) {
		h.t.Fatalf("in doubt, deletions are allowed or the earliest time %v is in the future", h.Earliest())
	}
}

func TestOrdinaryStartsNeedNoAdministrator(t *testing.T) { // [E13] [E14]
	withHost(t, func(h *host) {
		h.isCrashed.Store(true)
		time.Sleep(4 * time.Minute)
		h.restart(3*time.Minute, 0)
		h.want("", 0)

		h.restart(14*time.Hour, 0)
		h.want(protocol.ClockUnverified, 0)
		h.connect(1, 2*time.Minute)
		h.want("", 0)

		h.restart(9*day, 0) // Tết
		h.connect(1, 0)
		h.Report(strconv.Itoa(h.personCount), time.Now()) // the same person again
		h.want(protocol.ClockUnverified, 0)
		h.connect(1, 0)
		h.want("", 0)

		h.restart(2*day, 0)
		h.isSynced.Store(true)
		time.Sleep(time.Minute)
		h.want("", 0)
	})
}

func TestFewWrongDevicesNeitherMoveNorStopTheRoom(t *testing.T) { // [E14]
	withHost(t, func(h *host) {
		h.restart(14*time.Hour, 0)
		h.connect(4, -7*time.Hour)
		h.connect(1, 365*day)
		h.want(protocol.ClockDisputed, 0)
		h.connect(5, 0)
		h.want("", 0)
	})
}

func TestFirstSupporterCanBeOverruled(t *testing.T) { // [E14]
	for _, isTimeServer := range []bool{false, true} {
		withHost(t, func(h *host) {
			h.isSynced.Store(isTimeServer)
			h.restart(14*time.Hour, 7*time.Hour)
			if !isTimeServer {
				h.connect(1, 7*time.Hour)
			}
			h.want("", 7*time.Hour)
			h.connect(2, 0)
			h.want(protocol.ClockDisputed, 7*time.Hour)
			h.connect(3, 0)
			h.want(protocol.ClockSystemDiffers, 0)
		})
	}
}

func TestTimeServerAloneCannotMoveTheRoomByAYear(t *testing.T) { // [E14]
	withHost(t, func(h *host) {
		h.isSynced.Store(true)
		h.systemError.Store(int64(365 * day))
		time.Sleep(time.Minute)
		h.want(protocol.ClockJumped, 0)
		h.restart(time.Hour, 365*day)
		h.want(protocol.ClockUnverified, 365*day)
	})
}

func TestSleepInDoubtDoesNotChangeEarlierTimes(t *testing.T) { // [E15]
	withHost(t, func(h *host) {
		h.restart(14*time.Hour, 0)
		morning := h.Read().Period
		time.Sleep(5 * time.Hour)
		synctest.Wait()
		h.slept.Store(int64(2 * time.Hour))
		afternoon := h.Read().Period
		h.connect(1, 0)
		h.want("", 0)

		first, _ := h.Correction(morning)
		if second, _ := h.Correction(afternoon); first != 0 || second != 2*time.Hour {
			t.Errorf("corrections %v and %v, want 0 and 2h", first, second)
		}
	})
}

func TestDevicesMoveOnlyADoubtfulTime(t *testing.T) { // [E14]
	for name, c := range map[string]struct {
		systemError, deviceError time.Duration
		problem                  protocol.ClockProblem
		roomError                time.Duration
	}{
		"back to the true time":         {7 * time.Hour, 0, protocol.ClockSystemDiffers, 0},
		"forward from a reset clock":    {-20 * 365 * day, 0, protocol.ClockSystemDiffers, 0},
		"not ahead of the system clock": {0, 30 * day, protocol.ClockDisputed, 0},
		"not before the last good time": {0, -2 * day, protocol.ClockDisputed, 0},
	} {
		t.Run(name, func(t *testing.T) {
			withHost(t, func(h *host) {
				h.restart(14*time.Hour, c.systemError)
				h.connect(5, c.deviceError)
				h.want(c.problem, c.roomError)
			})
		})
	}

	withHost(t, func(h *host) {
		time.Sleep(12 * time.Hour)
		h.connect(50, -time.Hour)
		h.want(protocol.ClockDevicesDiffer, 0)
	})
}

func TestJumpAndSleepAreToldApartByTheDevices(t *testing.T) { // [E13] [E14]
	withHost(t, func(h *host) {
		reconnects := 0
		h.OnChange(func(c roomclock.Change) {
			if c.DevicesMustReconnect {
				reconnects++
			}
		})

		h.systemError.Store(int64(46 * day))
		h.want(protocol.ClockJumped, 0)
		synctest.Wait()
		h.connect(1, 0)
		h.want(protocol.ClockSystemDiffers, 0)
		h.systemError.Store(0)
		h.want("", 0)
		synctest.Wait()

		time.Sleep(time.Hour)
		h.slept.Store(int64(time.Hour))
		h.want(protocol.ClockJumped, -time.Hour)
		period := h.Read().Period
		synctest.Wait()
		h.connect(1, 0)
		h.want("", 0)
		if by, ok := h.Correction(period); by != time.Hour || !ok || reconnects != 3 {
			t.Errorf("correction %v, %t, after %d reconnects; want one after each jump and after the step", by, ok, reconnects)
		}
	})
}

func TestCorrectionOutlastsARestart(t *testing.T) { // [E16]
	withHost(t, func(h *host) {
		h.restart(14*time.Hour, 7*time.Hour)
		if by, err := h.Set(time.Now()); by != -7*time.Hour || err != nil {
			t.Fatal(by, err)
		}
		h.restart(14*time.Hour, 7*time.Hour)
		h.connect(1, 0)
		h.want(protocol.ClockSystemDiffers, 0)
		h.restart(14*time.Hour, 0) // the system clock was set meanwhile
		h.connect(1, 0)
		h.want("", 0)
	})
}

func TestPeriodOfAnEarlierRunIsCorrected(t *testing.T) { // [E15]
	for name, c := range map[string]struct {
		systemError, nextSystemError, downtime time.Duration
		deviceErrors                           []time.Duration
		want                                   time.Duration
	}{
		"by the devices":                  {7 * time.Hour, 0, 10 * time.Minute, []time.Duration{0}, -7 * time.Hour},
		"as if the restart took no time":  {7 * time.Hour, 0, 10 * time.Minute, nil, -7*time.Hour + 10*time.Minute},
		"like the next run":               {7 * time.Hour, 7 * time.Hour, time.Hour, nil, -7 * time.Hour},
		"after a reset clock":             {-20 * 365 * day, 0, time.Hour, []time.Duration{0}, 14 * time.Hour},
		"by two devices, a day later":     {7 * time.Hour, 0, day, []time.Duration{0, 0}, -7 * time.Hour},
		"not by the next day's error":     {0, 7 * time.Hour, day, nil, 0},
		"not if its time was right":       {0, 0, time.Hour, nil, 0},
		"not by one device that is wrong": {0, 0, day, []time.Duration{-7 * time.Hour}, 0},
	} {
		t.Run(name, func(t *testing.T) {
			withHost(t, func(h *host) {
				h.restart(14*time.Hour, c.systemError)
				period := h.Read().Period
				for _, e := range c.deviceErrors {
					h.connect(1, e)
				}

				time.Sleep(time.Hour)
				h.restart(c.downtime, c.nextSystemError)
				if _, ok := h.Correction(period); ok {
					t.Fatal("the period is resolved before the time is known")
				}
				if _, err := h.Set(time.Now()); err != nil {
					t.Fatal(err)
				}

				h.restart(0, c.nextSystemError)
				if by, ok := h.Correction(period); by != c.want || !ok {
					t.Errorf("correction %v, %t, want %v", by, ok, c.want)
				}
			})
		})
	}
}

func TestTimeAheadOfTheSystemClockAllowsNoDeletion(t *testing.T) { // [E16]
	withHost(t, func(h *host) {
		if !h.AllowsDeletion() {
			t.Error("a verified time allows no deletion")
		}
		if _, err := h.Set(time.Now().Add(400 * day)); err != nil || h.AllowsDeletion() {
			t.Errorf("deletions are allowed, or %v", err)
		}

		h.Hold(true)
		if _, err := h.Set(time.Now()); !errors.Is(err, roomclock.ErrCountdownRunning) {
			t.Errorf("during a countdown: %v", err)
		}

		h.Hold(false)
		if _, err := h.Set(time.Unix(0, 0)); !errors.Is(err, roomclock.ErrImplausibleTime) {
			t.Errorf("1970: %v", err)
		}
		if _, err := h.Set(time.Now()); err != nil {
			t.Fatal(err)
		}

		h.restart(time.Minute, 0)
		h.want("", 0)
	})
}

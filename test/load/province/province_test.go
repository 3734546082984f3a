package province_test

import (
	"testing"
	"time"

	"phonghop/test/load/province"
)

// forEachScenario calls check with light and overloaded scenarios.
func forEachScenario(t *testing.T, check func(t *testing.T, seed uint64, l province.RoomActivity, c province.CPUCosts, m province.Machines)) {
	t.Helper()
	for seed := range uint64(5) {
		for _, arrive := range []time.Duration{10 * time.Second, 2 * time.Minute} {
			for _, dies := range []time.Duration{0, 30 * time.Second} {
				l := province.DefaultLoad
				l.ArrivalWindow, l.Rooms, l.Duration = arrive, 64, 3*time.Minute
				check(t, seed, l, province.DefaultCosts, province.Machines{Count: 2, Cores: 2, FailAt: dies, FailoverTime: 3 * time.Second})
			}
		}
	}
}

func assertNotBetter(t *testing.T, what string, lighter, heavier province.Result) {
	t.Helper()
	if heavier.LatePageTurns < lighter.LatePageTurns || heavier.PeakCPU < lighter.PeakCPU || heavier.ArrivalP99 < lighter.ArrivalP99 {
		t.Errorf("%s improves the result: %+v, was %+v", what, heavier, lighter)
	}
}

func TestMoreMachinesAreNeverWorse(t *testing.T) {
	forEachScenario(t, func(t *testing.T, seed uint64, l province.RoomActivity, c province.CPUCosts, m province.Machines) {
		few := province.Simulate(seed, l, c, m)
		for range 2 {
			m.Count *= 2
			more := province.Simulate(seed, l, c, m)
			assertNotBetter(t, "half of the machines", more, few)
			few = more
		}
	})
}

func TestTwiceTheLoadIsNeverBetter(t *testing.T) {
	forEachScenario(t, func(t *testing.T, seed uint64, l province.RoomActivity, c province.CPUCosts, m province.Machines) {
		once := province.Simulate(seed, l, c, m)
		slow := c
		slow.PerBroadcast, slow.PerRecipient, slow.PerArrival, slow.PerPINCheck = 2*c.PerBroadcast, 2*c.PerRecipient, 2*c.PerArrival, 2*c.PerPINCheck
		assertNotBetter(t, "twice the CPU cost", once, province.Simulate(seed, l, slow, m))
		l.Rooms *= 2
		assertNotBetter(t, "twice as many rooms", once, province.Simulate(seed, l, c, m))
	})
}

func TestSimulateIsDeterministic(t *testing.T) {
	m := province.Machines{Count: 2, Cores: 2, FailAt: time.Minute, FailoverTime: 3 * time.Second}
	run := func(seed uint64) province.Result {
		return province.Simulate(seed, province.DefaultLoad, province.DefaultCosts, m)
	}
	if run(1) != run(1) {
		t.Error("the same seed gives different results")
	}
	if run(1) == run(2) {
		t.Error("different seeds give the same result")
	}
}

// With a single room, the expected results can be computed by hand.
func TestSimulateOneRoom(t *testing.T) {
	l := province.RoomActivity{Rooms: 1, DevicesPerRoom: 10, ArrivalWindow: time.Second, PageTurnInterval: 10 * time.Second, VoteInterval: time.Hour * 1e4, VoteDuration: time.Second, Duration: time.Hour}
	c := province.CPUCosts{PerBroadcast: 150 * time.Millisecond, PerRecipient: 4 * time.Millisecond, PerArrival: time.Millisecond}
	got := province.Simulate(3, l, c, province.Machines{Count: 1, Cores: 64})
	if got.PageTurns < 300 || got.PageTurns > 420 || got.LatePageTurns != 0 || got.ArrivalP99 != time.Millisecond {
		t.Errorf("%+v", got)
	}
	c.PerRecipient *= 2 // 230 ms
	if got := province.Simulate(3, l, c, province.Machines{Count: 1, Cores: 64}); got.LatePageTurns != got.PageTurns {
		t.Errorf("%+v", got)
	}
}

func TestParseCosts(t *testing.T) {
	want := province.DefaultCosts
	want.PerPINCheck, want.PerRecipient = 25*time.Millisecond, 20*time.Microsecond
	if got, err := province.ParseCosts("pin=25ms,device=0.02ms"); got != want || err != nil {
		t.Error(got, err)
	}
	for _, wrong := range []string{"pin", "pin=25", "pins=25ms", "turn=-1ms"} {
		if _, err := province.ParseCosts(wrong); err == nil {
			t.Errorf("%q was accepted", wrong)
		}
	}
}

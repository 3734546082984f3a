package main

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"time"
)

// faultSchedule decides which fault is injected when. The seed determines the sequence.
type faultSchedule struct {
	room                 *testRoom
	random               *rand.Rand
	countByFaultKind     map[string]int
	faultInjectors       []func() error // one round of faults; repeated entries occur more often
	injectorsLeftInRound []func() error
	// backupTime is when the backup began. The backup contains every command that was answered before this time.
	backupTime time.Time
}

func newFaultSchedule(room *testRoom, random *rand.Rand) faultSchedule {
	return faultSchedule{room: room, random: random, countByFaultKind: map[string]int{}}
}

// injectUntil injects faults until the deadline, and calls beforeEach before each fault.
func (sched *faultSchedule) injectUntil(ctx context.Context, deadline time.Time, beforeEach func() error) error {
	for time.Now().Before(deadline) {
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(time.Duration(100+sched.random.IntN(900)) * time.Millisecond):
		}

		if err := errors.Join(sched.room.backend.checkExited(), beforeEach()); err != nil {
			return err
		}
		if err := sched.injectNext(); err != nil {
			return err
		}
	}

	return nil
}

// String lists how often each kind of fault was injected.
func (sched *faultSchedule) String() string {
	var out []string
	for _, kind := range slices.Sorted(maps.Keys(sched.countByFaultKind)) {
		out = append(out, fmt.Sprintf("%s %d", kind, sched.countByFaultKind[kind]))
	}
	return strings.Join(out, ", ")
}

func (sched *faultSchedule) recordFault(kind, format string, args ...any) {
	sched.countByFaultKind[kind]++
	sched.room.ledger.AddTimelineNote(format, args...)
}

// injectNext injects the next fault. Each round contains every fault, in shuffled order.
func (sched *faultSchedule) injectNext() error {
	if len(sched.injectorsLeftInRound) == 0 {
		sched.injectorsLeftInRound = slices.Clone(sched.faultInjectors)
		sched.random.Shuffle(len(sched.injectorsLeftInRound), func(i, j int) {
			sched.injectorsLeftInRound[i], sched.injectorsLeftInRound[j] = sched.injectorsLeftInRound[j], sched.injectorsLeftInRound[i]
		})
	}

	next := sched.injectorsLeftInRound[0]
	sched.injectorsLeftInRound = sched.injectorsLeftInRound[1:]
	return next()
}

// skewClock shifts a server's clock by up to an hour. It does nothing if the server was not built with the adjustable
// test clock.
func (sched *faultSchedule) skewClock(s *server) error {
	by := time.Duration(sched.random.IntN(2*3600)-3600) * time.Second
	if s.clock == nil {
		return nil
	}
	sched.recordFault("clock jumps", "the clock of %s is now off by %s", s.name, by)
	return s.clock.setOffset(by)
}

func (sched *faultSchedule) resetConnections() error {
	sched.countByFaultKind["connection resets"] += sched.room.proxy.scheduleConnectionResets(sched.random, 0.5)
	sched.room.ledger.AddTimelineNote("connections are reset")
	return nil
}

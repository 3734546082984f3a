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
	room   *testRoom
	random *rand.Rand
	counts map[string]int
	kinds  []func() error // one round of faults; repeated entries occur more often
	queue  []func() error
	// backupTime is when the backup began. It contains everything answered before then.
	backupTime time.Time
}

func newFaultSchedule(h *testRoom, random *rand.Rand) faultSchedule {
	return faultSchedule{room: h, random: random, counts: map[string]int{}}
}

// injectUntil injects faults until the deadline, and calls before ahead of each.
func (w *faultSchedule) injectUntil(ctx context.Context, until time.Time, before func() error) error {
	for time.Now().Before(until) {
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(time.Duration(100+w.random.IntN(900)) * time.Millisecond):
		}
		if err := errors.Join(w.room.backend.checkExited(), before()); err != nil {
			return err
		}
		if err := w.injectNext(); err != nil {
			return err
		}
	}
	return nil
}

// String lists how often each kind of fault was injected.
func (w *faultSchedule) String() string {
	var out []string
	for _, kind := range slices.Sorted(maps.Keys(w.counts)) {
		out = append(out, fmt.Sprintf("%s %d", kind, w.counts[kind]))
	}
	return strings.Join(out, ", ")
}

func (w *faultSchedule) record(kind, format string, a ...any) {
	w.counts[kind]++
	w.room.ledger.Note(format, a...)
}

// injectNext injects the next fault. Each round contains every fault, in shuffled order.
func (w *faultSchedule) injectNext() error {
	if len(w.queue) == 0 {
		w.queue = slices.Clone(w.kinds)
		w.random.Shuffle(len(w.queue), func(i, j int) { w.queue[i], w.queue[j] = w.queue[j], w.queue[i] })
	}
	next := w.queue[0]
	w.queue = w.queue[1:]
	return next()
}

// skewClock shifts a server's clock by up to an hour, if it has a skewed clock.
func (w *faultSchedule) skewClock(s *server) error {
	by := time.Duration(w.random.IntN(2*3600)-3600) * time.Second
	if s.clock == nil {
		return nil
	}
	w.record("clock jumps", "the clock of %s is now off by %s", s.name, by)
	return s.clock.setOffset(by)
}

func (w *faultSchedule) resetConnections() error {
	w.counts["connection resets"] += w.room.proxy.scheduleResets(w.random, 0.5)
	w.room.ledger.Note("connections are reset")
	return nil
}

package main

import (
	"bytes"
	"fmt"
	"slices"
	"sync/atomic"
	"time"
)

// deliveryCounter measures the time until an expected number of messages has arrived.
type deliveryCounter struct{ current atomic.Pointer[countdown] }

// countdown is one measurement of a deliveryCounter.
type countdown struct {
	startedAt time.Time
	remaining atomic.Int64
	done      chan time.Duration
}

// startCountdown starts a countdown of n deliveries.
func (g *deliveryCounter) startCountdown(n int) *countdown {
	r := &countdown{startedAt: time.Now(), done: make(chan time.Duration, 1)}
	r.remaining.Store(int64(n))
	g.current.Store(r)
	return r
}

func (g *deliveryCounter) add(n int) {
	r := g.current.Load()
	if r == nil || n == 0 {
		return
	}
	if left := r.remaining.Add(int64(-n)); left <= 0 && left+int64(n) > 0 {
		r.done <- time.Since(r.startedAt)
	}
}

// countingHandler returns a message handler that counts one delivery for each occurrence of a marker string in a
// message. A message may contain several events, and so several markers.
func (g *deliveryCounter) countingHandler(markers ...string) func([]byte) {
	return func(data []byte) {
		n := 0
		for _, m := range markers {
			n += bytes.Count(data, []byte(m))
		}
		g.add(n)
	}
}

// wait returns the time until the last delivery.
func (r *countdown) wait(timeout time.Duration) (time.Duration, error) {
	select {
	case d := <-r.done:
		return d, nil
	case <-time.After(timeout):
		return 0, fmt.Errorf("%d deliveries still missing after %v", r.remaining.Load(), timeout)
	}
}

// latencies are repeated measurements of one operation.
type latencies []time.Duration

// quantile returns the q-quantile (0 to 1) of the latencies, or 0 if there are none.
func (t latencies) quantile(q float64) time.Duration {
	if len(t) == 0 {
		return 0
	}
	sorted := slices.Sorted(slices.Values(t))
	return sorted[min(int(q*float64(len(sorted))), len(sorted)-1)]
}

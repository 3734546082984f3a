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
	since time.Time
	left  atomic.Int64
	done  chan time.Duration
}

// expect starts a countdown of n deliveries.
func (g *deliveryCounter) expect(n int) *countdown {
	r := &countdown{since: time.Now(), done: make(chan time.Duration, 1)}
	r.left.Store(int64(n))
	g.current.Store(r)
	return r
}

func (g *deliveryCounter) add(n int) {
	r := g.current.Load()
	if r == nil || n == 0 {
		return
	}
	if left := r.left.Add(int64(-n)); left <= 0 && left+int64(n) > 0 {
		r.done <- time.Since(r.since)
	}
}

// counting returns a message handler that counts occurrences of the marks. One message may hold several events.
func (g *deliveryCounter) counting(marks ...string) func([]byte) {
	return func(data []byte) {
		n := 0
		for _, m := range marks {
			n += bytes.Count(data, []byte(m))
		}
		g.add(n)
	}
}

// wait returns the time until the last delivery.
func (r *countdown) wait(limit time.Duration) (time.Duration, error) {
	select {
	case d := <-r.done:
		return d, nil
	case <-time.After(limit):
		return 0, fmt.Errorf("%d deliveries still missing after %v", r.left.Load(), limit)
	}
}

// latencies are repeated measurements of one operation.
type latencies []time.Duration

// quantile returns the latency at a share from 0 to 1, or 0 if there are none.
func (t latencies) quantile(share float64) time.Duration {
	if len(t) == 0 {
		return 0
	}
	sorted := slices.Sorted(slices.Values(t))
	return sorted[min(int(share*float64(len(sorted))), len(sorted)-1)]
}

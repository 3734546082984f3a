package engine

import (
	"context"
	"maps"
	"slices"
	"time"
)

// SummaryOf exposes the function that builds a meeting's list entry.
var SummaryOf = summaryOf

// IdleCheckInterval exposes idleCheckInterval to tests.
const IdleCheckInterval = idleCheckInterval

// MaxResidentMeetings exposes maxResidentMeetings to tests.
const MaxResidentMeetings = maxResidentMeetings

// Running lists the meetings that are in memory.
func (h *Registry) Running() []string {
	h.mu.Lock()
	defer h.mu.Unlock()
	return slices.Sorted(maps.Keys(h.meetings))
}

// EvictIdle evicts every meeting that can be evicted, as if it had long been idle.
func (h *Registry) EvictIdle() {
	for _, id := range h.Running() {
		for l := h.runningActor(id); l.evictNow(); {
		}
	}
}

// evictNow evicts the meeting if possible. It returns true if a concurrent request interfered and it must be called
// again.
func (l *MeetingActor) evictNow() (again bool) {
	rests := false
	err := l.call(context.Background(), func() {
		l.idle.used.Store(false)
		rests = l.canEvict()
	})
	if err != nil || !rests {
		return false
	}
	l.idle.timer.Reset(0) // now that nobody is asking
	select {
	case <-l.done:
		return false
	case <-time.After(10 * time.Millisecond):
		return true
	}
}

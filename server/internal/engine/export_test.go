package engine

import (
	"context"
	"time"
)

// SummaryOf exposes the function that builds a meeting's list entry.
var SummaryOf = summaryOf

// IdleCheckInterval exposes idleCheckInterval to tests.
const IdleCheckInterval = idleCheckInterval

// MaxMeetingsInMemory exposes maxMeetingsInMemory to tests.
const MaxMeetingsInMemory = maxMeetingsInMemory

// LoadedMeetingIDs lists the meetings that are in memory.
func (reg *Registry) LoadedMeetingIDs() []string { return reg.actors.loadedIDs() }

// EvictIdle evicts every meeting that can be evicted, as if it had long been idle.
func (reg *Registry) EvictIdle() {
	for _, id := range reg.LoadedMeetingIDs() {
		for actor := reg.actors.runningActor(id); actor.evictNow(); {
		}
	}
}

// evictNow removes the meeting from memory if possible. It returns true if a concurrent request prevented the eviction;
// the caller must then call evictNow again.
func (a *MeetingActor) evictNow() (retry bool) {
	evictable := false
	err := a.runOnActorGoroutine(context.Background(), func() {
		a.idleTracker.usedSinceCheck.Store(false)
		evictable = a.canEvict()
	})
	if err != nil || !evictable {
		return false
	}

	a.checkIdleNow() // no request is pending now
	select {
	case <-a.done:
		return false
	case <-time.After(10 * time.Millisecond):
		return true
	}
}

// AfterSummaryChange calls f on a meeting's goroutine right after its new summary is visible. Call it before the meeting
// is loaded.
func (reg *Registry) AfterSummaryChange(f func()) {
	reg.actors.options.onSummary = func(s StoredMeetingSummary) {
		reg.onSummary(s)
		f()
	}
}

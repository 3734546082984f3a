package room

import (
	"context"
	"maps"
	"slices"
	"time"
)

// SummaryOf is what the list of meetings keeps of one.
var SummaryOf = summaryOf

// RestLook is how often a meeting looks whether anybody needs it.
const RestLook = restLook

// MeetingsHeld is from how many on meetings are let go sooner.
const MeetingsHeld = meetingsHeld

// Running lists the meetings that are in memory.
func (h *Hall) Running() []string {
	h.mu.Lock()
	defer h.mu.Unlock()
	return slices.Sorted(maps.Keys(h.meetings))
}

// LetGo lets all meetings go that may rest, as if nobody had asked them anything
// for long.
func (h *Hall) LetGo() {
	for _, id := range h.Running() {
		for l := h.running(id); l.letGoNow(); {
		}
	}
}

// letGoNow lets a meeting go if it may rest. It is to be called again where
// somebody asked something meanwhile, such as the hall after it has opened.
func (l *Live) letGoNow() (again bool) {
	rests := false
	err := l.ask(context.Background(), func() {
		l.rest.asked.Store(false)
		rests = l.mayRest()
	})
	if err != nil || !rests {
		return false
	}
	l.rest.timer.Reset(0) // now that nobody is asking
	select {
	case <-l.done:
		return false
	case <-time.After(10 * time.Millisecond):
		return true
	}
}

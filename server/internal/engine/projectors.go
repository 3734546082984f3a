package engine

import (
	"context"
	"slices"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// closedOnProjectorFor is how long a closed meeting stays in the projectors' list, so that they can show that it has
// ended.
const closedOnProjectorFor = 12 * time.Hour

// refreshProjectors updates the list of projectors and unsubscribes accounts that no longer are one.
func (l *MeetingActor) refreshProjectors() {
	now := l.opt.projectors()
	if slices.Equal(now, l.state.RoomProjectors) {
		return
	}
	l.state.RoomProjectors, l.summaryStale = now, true
	l.dropExcluded()
}

// refreshProjectors asynchronously refreshes the projectors of all running meetings.
func (h *Registry) refreshProjectors() {
	h.mu.Lock()
	all := make([]*actorSlot, 0, len(h.meetings))
	for _, e := range h.meetings {
		all = append(all, e)
	}
	h.mu.Unlock()
	if len(all) == 0 {
		return
	}
	go func() {
		for _, e := range all {
			<-e.ready
			if e.actor != nil {
				_ = e.actor.send(context.Background(), funcRequest(e.actor.refreshProjectors)) // a stopping actor needs no refresh
			}
		}
	}()
}

// forProjector returns the list entry for a projector that is not a participant of the meeting.
func (b summaryBody) forProjector(changed Summary, now time.Time) (protocol.MeetingSummary, bool) {
	out := b.MeetingSummary
	out.Changed = changed.Changed
	switch meeting.Phase(out.Phase) {
	case meeting.Draft:
		return protocol.MeetingSummary{}, false
	case meeting.Closed:
		return out, now.Sub(changed.Changed) < closedOnProjectorFor
	}
	return out, true
}

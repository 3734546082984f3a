package engine

import (
	"context"
	"slices"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// projectorListRetention is how long a closed meeting stays in the projectors' list, so that they can show that it has
// ended.
const projectorListRetention = 12 * time.Hour

// refreshProjectors updates the list of projectors and unsubscribes accounts that no longer are one.
func (a *MeetingActor) refreshProjectors() {
	projectors := a.options.projectors()
	if slices.Equal(projectors, a.state.RoomProjectors) {
		return
	}
	a.state.RoomProjectors, a.summaryStale = projectors, true
	a.dropExcluded()
}

// refreshProjectors asynchronously refreshes the projectors of all running meetings.
func (reg *Registry) refreshProjectors() {
	reg.mu.Lock()
	slots := make([]*actorSlot, 0, len(reg.meetings))
	for _, slot := range reg.meetings {
		slots = append(slots, slot)
	}
	reg.mu.Unlock()
	if len(slots) == 0 {
		return
	}
	go func() {
		for _, slot := range slots {
			<-slot.ready
			if slot.actor != nil {
				_ = slot.actor.send(context.Background(), funcRequest(slot.actor.refreshProjectors)) // a stopping actor needs no refresh
			}
		}
	}()
}

// forProjector returns the list entry for a projector that is not a participant of the meeting.
func (b summaryBody) forProjector(stored Summary, now time.Time) (protocol.MeetingSummary, bool) {
	out := b.MeetingSummary
	out.Changed = stored.ChangedAt
	switch meeting.Phase(out.Phase) {
	case meeting.Draft:
		return protocol.MeetingSummary{}, false
	case meeting.Closed:
		return out, now.Sub(stored.ChangedAt) < projectorListRetention
	}
	return out, true
}

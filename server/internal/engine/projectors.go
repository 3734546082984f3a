package engine

import (
	"context"
	"slices"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// closedMeetingProjectorListDuration is how long a closed meeting stays in the meeting list of projector accounts.
// During this time, a projector can show that the meeting has ended.
const closedMeetingProjectorListDuration = 12 * time.Hour

// refreshProjectors updates the meeting's list of projector accounts. It unsubscribes accounts that are no longer
// projectors.
func (a *MeetingActor) refreshProjectors() {
	projectors := a.options.projectors()
	if slices.Equal(projectors, a.state.RoomProjectors) {
		return
	}
	a.state.RoomProjectors, a.isSummaryStale = projectors, true
	a.unsubscribeThoseWithoutAccess()
}

// refreshProjectors asynchronously refreshes the projectors of all running meetings.
func (reg *Registry) refreshProjectors() {
	reg.mu.Lock()
	slots := make([]*loadingActor, 0, len(reg.actorByMeeting))
	for _, slot := range reg.actorByMeeting {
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
				_ = slot.actor.enqueueRequest(context.Background(), runFunctionRequest(slot.actor.refreshProjectors)) // a stopping actor needs no refresh
			}
		}
	}()
}

// summaryForProjector returns the list entry for a projector that is not a participant of the meeting.
func (b meetingSummaryBody) summaryForProjector(stored StoredMeetingSummary, now time.Time) (protocol.MeetingSummary, bool) {
	out := b.MeetingSummary
	out.Changed = stored.ChangedAt
	switch meeting.Phase(out.Phase) {
	case meeting.Draft:
		return protocol.MeetingSummary{}, false
	case meeting.Closed:
		return out, now.Sub(stored.ChangedAt) < closedMeetingProjectorListDuration
	}
	return out, true
}

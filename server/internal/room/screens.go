package room

import (
	"context"
	"slices"
	"time"

	"phonghop/shared/meeting"
	"phonghop/shared/protocol"
)

// thanked is how long the room's big screens are told of a meeting that is over:
// that it has ended is the last thing they show of it.
const thanked = 12 * time.Hour

// lookAtScreens takes over which big screens the room has. One that is none any
// more gets nothing further.
func (l *Live) lookAtScreens() {
	now := l.opt.screens()
	if slices.Equal(now, l.state.RoomProjectors) {
		return
	}
	l.state.RoomProjectors, l.relist = now, true
	l.dropExcluded()
}

// lookAtScreens has the running meetings do so, soon.
func (h *Hall) lookAtScreens() {
	h.mu.Lock()
	all := make([]*entry, 0, len(h.meetings))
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
			if e.live != nil {
				_ = e.live.send(context.Background(), question(e.live.lookAtScreens)) // one that is ending has no readers soon
			}
		}
	}()
}

// onScreen is the line of the list that a big screen of the room gets of a
// meeting in which it takes no part.
func (b summaryBody) onScreen(changed Summary, now time.Time) (protocol.MeetingSummary, bool) {
	out := b.MeetingSummary
	out.Changed = changed.Changed
	switch meeting.Phase(out.Phase) {
	case meeting.Draft:
		return protocol.MeetingSummary{}, false
	case meeting.Closed:
		return out, now.Sub(changed.Changed) < thanked
	}
	return out, true
}

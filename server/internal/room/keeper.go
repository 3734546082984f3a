package room

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"time"

	"phonghop/shared/meeting"
	"phonghop/shared/protocol"
	"phonghop/shared/roster"
)

// A meeting is never without somebody who can go on with it: the room tells
// when everybody who may run it is cut off, and gives one whose secretaries
// have left the room to another.

const (
	// chairLook is how often the room looks who is there while a meeting is in sitting.
	chairLook = 5 * time.Second
	// chairPatience is how long a device may be away before that is news: one
	// that changes the access point or starts anew is back by then.
	chairPatience = 20 * time.Second
)

// watchChair tells the meeting when nobody who may give the chair's commands is
// there any more, while somebody is who can take over, and when one is back. It
// reports whether it has to look again, and whether it gave a command.
func (l *Live) watchChair() (again, told bool) {
	s := l.state
	if s.Phase != meeting.Open && s.Phase != meeting.Paused {
		l.teller.alone = time.Time{}
		return false, false
	}
	runs, helps := false, false
	if f, ok := l.feeds[protocol.MeetingStream(l.id)]; ok {
		for r := range f.readers.all() {
			who := meeting.PersonID(r.Person())
			runs = runs || s.MayChair(who)
			helps = helps || s.People[who].Has(meeting.Secretary) || s.People[who].Has(meeting.Chair)
		}
	}
	away := !s.ChairAway.IsZero()
	switch {
	case runs || !helps:
		l.teller.alone = time.Time{}
	case l.teller.alone.IsZero():
		l.teller.alone = time.Now()
	}
	late := !l.teller.alone.IsZero() && time.Since(l.teller.alone) >= chairPatience
	if away && runs || !away && late {
		l.order(fmt.Sprintf("chair-%d", l.time().UnixMilli()), meeting.Actor{Server: true}, meeting.ReportChairConnection{Away: !away})
		return true, true
	}
	return true, false
}

// Inherit finds somebody for what people who left the room have left behind in
// its meetings: one without a secretary gets the heir, and a restricted item
// without a reader one of its meeting. Repeating it does no harm.
func (h *Hall) Inherit(ctx context.Context, heir roster.Person) error {
	return h.inherit(ctx, heir, func(summaryBody) bool { return true })
}

// inherit does so in the meetings that fit.
func (h *Hall) inherit(ctx context.Context, heir roster.Person, fits func(summaryBody) bool) error {
	people := h.lobby.State().People
	left := map[string][]meeting.PersonID{}
	h.mu.Lock()
	for id, s := range h.summaries {
		var gone []meeting.PersonID
		kept := false
		for who, functions := range s.body.People {
			if _, here := people[roster.PersonID(who)]; !here {
				gone = append(gone, meeting.PersonID(who))
			} else {
				kept = kept || slices.Contains(functions, string(meeting.Secretary))
			}
		}
		if !kept || len(gone) > 0 && fits(s.body) {
			left[id] = gone
		}
	}
	h.mu.Unlock()
	for id, gone := range left {
		err := h.with(ctx, id, false, func(l *Live) error {
			return l.ask(ctx, func() {
				l.order(fmt.Sprintf("inherit-%d", l.time().UnixMilli()), meeting.Actor{Person: heir.ID, Server: true},
					meeting.Reassign{Successor: named(meeting.Participant{}, heir), Removed: gone})
				l.commit()
			})
		})
		if err != nil {
			return fmt.Errorf("what was left behind in a meeting: %w", err)
		}
	}
	return nil
}

// adopt does what was not done any more when the server went down: the first
// person who keeps the room inherits. Of meetings that are over only those
// without a secretary are looked at.
func (h *Hall) adopt(ctx context.Context) {
	for _, p := range h.lobby.State().Sorted() {
		if !p.Admin {
			continue
		}
		if err := h.inherit(ctx, p, func(b summaryBody) bool { return b.Phase != string(meeting.Closed) }); err != nil {
			slog.Error("what was left behind in meetings", "err", err)
		}
		return
	}
}

package engine

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// A meeting must always have someone who can run it. The engine reports when everyone who may chair is disconnected,
// and reassigns meetings whose secretaries were removed from the roster.

const (
	// chairCheckInterval is how often the chair's connection is checked during a sitting.
	chairCheckInterval = 5 * time.Second
	// chairAbsenceTimeout is how long the chair may be offline before it is reported. It allows for Wi-Fi roaming and
	// app restarts.
	chairAbsenceTimeout = 20 * time.Second
)

// checkChairPresence records when nobody who may chair is connected while someone who could take over is, and when the
// chair returns. It reports whether to check again and whether it issued a command.
func (l *MeetingActor) checkChairPresence() (again, told bool) {
	s := l.state
	if s.Phase != meeting.Open && s.Phase != meeting.Paused {
		l.votes.chairAbsentSince = time.Time{}
		return false, false
	}
	runs, helps := false, false
	if f, ok := l.feeds[protocol.MeetingStream(l.id)]; ok {
		for r := range f.subscribers.all() {
			who := meeting.PersonID(r.Person())
			runs = runs || s.MayChair(who)
			helps = helps || s.People[who].Has(meeting.Secretary) || s.People[who].Has(meeting.Chair)
		}
	}
	away := !s.ChairAway.IsZero()
	switch {
	case runs || !helps:
		l.votes.chairAbsentSince = time.Time{}
	case l.votes.chairAbsentSince.IsZero():
		l.votes.chairAbsentSince = time.Now()
	}
	late := !l.votes.chairAbsentSince.IsZero() && time.Since(l.votes.chairAbsentSince) >= chairAbsenceTimeout
	if away && runs || !away && late {
		l.issueServerCommand(fmt.Sprintf("chair-%d", l.eventTime().UnixMilli()), meeting.Actor{Server: true}, meeting.ReportChairConnection{Away: !away})
		return true, true
	}
	return true, false
}

// ReassignOrphans repairs meetings after people were removed from the roster. A meeting without a secretary goes to
// successor, and a restricted item without a reader goes to someone in its meeting. It is idempotent.
func (h *Registry) ReassignOrphans(ctx context.Context, successor roster.Person) error {
	return h.reassignOrphans(ctx, successor, func(summaryBody) bool { return true })
}

// reassignOrphans implements ReassignOrphans. Meetings that still have a secretary are handled only if fits returns
// true.
func (h *Registry) reassignOrphans(ctx context.Context, successor roster.Person, fits func(summaryBody) bool) error {
	people := h.rosterActor.State().People
	left := map[string][]meeting.PersonID{}
	h.mu.Lock()
	for id, s := range h.summaries {
		var gone []meeting.PersonID
		kept := false
		for who, roles := range s.body.People {
			if _, here := people[roster.PersonID(who)]; !here {
				gone = append(gone, meeting.PersonID(who))
			} else {
				kept = kept || slices.Contains(roles, string(meeting.Secretary))
			}
		}
		if !kept || len(gone) > 0 && fits(s.body) {
			left[id] = gone
		}
	}
	h.mu.Unlock()
	for id, gone := range left {
		err := h.withActor(ctx, id, false, func(l *MeetingActor) error {
			return l.call(ctx, func() {
				l.issueServerCommand(fmt.Sprintf("inherit-%d", l.eventTime().UnixMilli()), meeting.Actor{Person: successor.ID, Server: true},
					meeting.Reassign{Successor: withRosterDetails(meeting.Participant{}, successor), Removed: gone})
				l.commit()
			})
		})
		if err != nil {
			return fmt.Errorf("reassign orphaned meeting: %w", err)
		}
	}
	return nil
}

// reassignOrphansAtStart finishes reassignments that a shutdown interrupted, with the first administrator as
// successor. Closed meetings are handled only if they have no secretary.
func (h *Registry) reassignOrphansAtStart(ctx context.Context) {
	for _, p := range h.rosterActor.State().Sorted() {
		if !p.Admin {
			continue
		}
		if err := h.reassignOrphans(ctx, p, func(b summaryBody) bool { return b.Phase != string(meeting.Closed) }); err != nil {
			slog.Error("cannot reassign orphaned meetings", "err", err)
		}
		return
	}
}

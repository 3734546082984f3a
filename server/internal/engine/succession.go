package engine

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// A meeting must always have someone who can run it. The engine reports when everyone who may chair a meeting is
// disconnected. It also gives a meeting a new secretary if all its secretaries were removed from the roster.

const (
	// chairCheckInterval is how often the chair's connection is checked during a sitting.
	chairCheckInterval = 5 * time.Second
	// chairAbsenceTimeout is how long the chair may be offline before the server reports the chair as absent. The delay
	// avoids false reports when a device changes Wi-Fi access points or the app restarts.
	chairAbsenceTimeout = 20 * time.Second
)

// checkChairPresence records the chair as absent if nobody who may chair is connected but a possible substitute is
// connected. It also records the chair's return. It reports whether another check is needed and whether it issued a
// command.
func (a *MeetingActor) checkChairPresence() (checkAgain, issued bool) {
	s := a.state
	if s.Phase != meeting.Open && s.Phase != meeting.Paused {
		a.voteScheduler.chairAbsentSince = time.Time{}
		return false, false
	}

	chairConnected := false
	substituteConnected := false
	if f, ok := a.feedByStream[protocol.MeetingStream(a.id)]; ok {
		for sub := range f.subscribers.all() {
			who := meeting.PersonID(sub.Person())
			chairConnected = chairConnected || s.MayChair(who)
			substituteConnected = substituteConnected || s.People[who].HasRole(meeting.Secretary) || s.People[who].HasRole(meeting.Chair)
		}
	}

	reportedAway := !s.ChairAwaySince.IsZero()
	switch {
	case chairConnected || !substituteConnected:
		a.voteScheduler.chairAbsentSince = time.Time{}
	case a.voteScheduler.chairAbsentSince.IsZero():
		a.voteScheduler.chairAbsentSince = time.Now()
	}

	timedOut := !a.voteScheduler.chairAbsentSince.IsZero() && time.Since(a.voteScheduler.chairAbsentSince) >= chairAbsenceTimeout
	hasReturned := reportedAway && chairConnected
	hasLeft := !reportedAway && timedOut
	if hasReturned || hasLeft {
		a.issueServerCommand(
			fmt.Sprintf("chair-%d", a.eventTime().UnixMilli()),
			meeting.Actor{IsServer: true},
			meeting.ReportChairConnection{Away: !reportedAway},
		)
		return true, true
	}

	return true, false
}

// ReassignOrphanedMeetings repairs meetings after people were removed from the roster. It makes a room secretary the
// secretary of each meeting that has none: remover, if they hold that role, or else the first by precedence. If nobody
// can read a restricted item, it gives a participant of that meeting access. It is idempotent.
func (reg *Registry) ReassignOrphanedMeetings(ctx context.Context, remover roster.Person) error {
	return reg.reassignOrphanedMeetings(ctx, remover, func(meetingSummaryBody) bool { return true })
}

// reassignOrphanedMeetings implements ReassignOrphanedMeetings. It repairs every meeting that has no secretary. A
// meeting that still has a secretary is repaired only if one of its participants was removed from the roster and the
// include callback returns true for it.
func (reg *Registry) reassignOrphanedMeetings(ctx context.Context, remover roster.Person, include func(meetingSummaryBody) bool) error {
	room := reg.rosterActor.State()
	candidates := append([]roster.Person{room.People[remover.ID]}, room.SortedPeople()...)
	i := slices.IndexFunc(candidates, func(p roster.Person) bool {
		return p.IsSecretary() && room.StandingOn(p.ID, org.DateOf(reg.Now())).IsInOffice()
	})
	if i < 0 {
		return nil // the next room secretary can take the meetings over
	}

	successor := candidates[i]
	people := room.People
	removedByMeeting := map[string][]meeting.PersonID{}

	for id, s := range reg.catalog.all() {
		if s.body.Purpose == string(meeting.ForPrivateLibrary) {
			continue
		}

		var removed []meeting.PersonID // with those who never had an account, because they cannot read an item either
		hasSecretary := false
		for who, roles := range s.body.RolesByPerson {
			if _, inRoster := people[roster.PersonID(who)]; !inRoster {
				removed = append(removed, meeting.PersonID(who))
			} else {
				hasSecretary = hasSecretary || slices.Contains(roles, string(meeting.Secretary))
			}
		}

		if s.body.hasSubject() { // its next secretary must see the agenda item
			if !hasSecretary {
				reg.changedAudiences.add(id)
			}
		} else if !hasSecretary || (len(removed) > 0 && include(s.body)) {
			removedByMeeting[id] = removed
		}
	}

	for id, removed := range removedByMeeting {
		err := reg.actors.withActor(ctx, id, false, func(actor *MeetingActor) error {
			return actor.runOnActorGoroutine(ctx, func() {
				actor.issueServerCommand(
					fmt.Sprintf("inherit-%d", actor.eventTime().UnixMilli()),
					meeting.Actor{Person: successor.ID, IsServer: true, Roster: room},
					meeting.Reassign{Successor: meeting.Participant{}.WithDetailsOf(successor), Removed: removed},
				)
				actor.commit()
			})
		})
		if err != nil {
			return fmt.Errorf("reassign orphaned meeting: %w", err)
		}
	}

	return nil
}

// reassignOrphanedMeetingsAtStart repairs meetings that lost their secretaries or readers, in case a shutdown
// interrupted the repair. The first room secretary becomes the secretary of each meeting that has none. A closed meeting
// is repaired only if it has no secretary.
func (reg *Registry) reassignOrphanedMeetingsAtStart(ctx context.Context) {
	err := reg.reassignOrphanedMeetings(ctx, roster.Person{}, func(b meetingSummaryBody) bool { return b.Phase != string(meeting.Closed) })
	if err != nil {
		slog.Error("cannot reassign orphaned meetings", "err", err)
	}
}

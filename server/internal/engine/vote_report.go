package engine

import (
	"context"
	"maps"
	"time"

	"phonghop/shared/domain/meeting"
)

// VoteReport is the data for a vote's generated documents, limited to what one person may see.
type VoteReport struct {
	VoteView
	// Record holds the facts as of the count, or the current facts before that.
	meeting.VoteRecord
	// People holds all participants, with the details from Record where it has them.
	People map[meeting.PersonID]meeting.Participant
	// Times holds when each ballot visible to the person was cast.
	Times map[meeting.PersonID]time.Time
}

// VoteReport returns the data for a vote's documents. ok is false if the vote does not exist or is hidden from person.
func (h *Registry) VoteReport(ctx context.Context, person, id, item, vote string) (s VoteReport, ok bool, err error) {
	var out VoteReport
	var found bool
	room := h.rosterActor.State().Name
	err = h.query(ctx, id, func(l *MeetingActor) {
		at := meeting.ItemID(item)
		out.VoteView, found = voteViewFor(l.state, meeting.PersonID(person), at, meeting.VoteID(vote))
		if !found {
			return
		}
		record := l.state.RecordOf(at, out.Voting)
		if kept := l.state.Sealed[at].Votes[out.Voting.ID].Record; kept.Title != "" && out.Voting.HasResult() {
			record = kept
		}
		if record.Room == "" {
			record.Room = room
		}
		out.VoteRecord, out.People = record, map[meeting.PersonID]meeting.Participant{}
		maps.Copy(out.People, l.state.Former)
		maps.Copy(out.People, l.state.People) // people who may still be admitted get a form too
		for _, p := range record.People {
			out.People[p.Person] = p
		}
		out.Times = visibleBallotTimes(l.state.Sealed[at].Votes[out.Voting.ID].Times, meeting.PersonID(person), out.VoteView)
	})
	if err != nil {
		return s, false, err // the actor may still be writing to out
	}
	return out, found, nil
}

// visibleBallotTimes returns the times of person's own ballot and of the ballots whose choices they may see.
func visibleBallotTimes(all meeting.PersonMap[time.Time], person meeting.PersonID, s VoteView) map[meeting.PersonID]time.Time {
	out := map[meeting.PersonID]time.Time{}
	for who, at := range all.All() {
		if _, known := s.Voting.Choices.Get(who); known || who == person {
			out[who] = at
		}
	}
	return out
}

package engine

import (
	"context"
	"time"

	"phonghop/shared/domain/meeting"
)

// VoteOutcome is the part of a vote that one person may see in its generated documents.
type VoteOutcome struct {
	VoteView
	// BallotTimes maps each voter to the time at which the voter cast a ballot. It includes only the ballots that the
	// reader of the report may see.
	BallotTimes map[meeting.PersonID]time.Time
}

// VoteOutcome returns the data for a vote's documents. ok is false if the vote does not exist or is hidden from person.
func (r *MeetingReader) VoteOutcome(ctx context.Context, person, id, item, vote string) (report VoteOutcome, ok bool, err error) {
	var out VoteOutcome
	var found bool

	err = r.actors.queryActor(ctx, id, func(actor *MeetingActor) {
		itemID := meeting.ItemID(item)
		out.VoteView, found = voteViewFor(actor.state, meeting.PersonID(person), itemID, meeting.VoteID(vote))
		if !found {
			return
		}
		out.BallotTimes = visibleBallotTimes(
			actor.state.Sealed[itemID].Votes[out.Voting.ID].CastTimes,
			meeting.PersonID(person),
			out.VoteView,
		)
	})
	if err != nil {
		return report, false, err // the actor may still be writing to out
	}

	return out, found, nil
}

// visibleBallotTimes returns the times of person's own ballot and of the ballots whose choices they may see.
func visibleBallotTimes(times meeting.PersonMap[time.Time], person meeting.PersonID, s VoteView) map[meeting.PersonID]time.Time {
	out := map[meeting.PersonID]time.Time{}
	for who, at := range times.All() {
		if _, known := s.Voting.Choices.Get(who); known || who == person {
			out[who] = at
		}
	}
	return out
}

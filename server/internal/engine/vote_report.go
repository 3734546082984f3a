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
	// VoteRecord holds the vote's details at the time of counting. Before counting, it holds the current details.
	meeting.VoteRecord
	// People contains all participants, keyed by person ID. For a person who appears in VoteRecord, it uses the details
	// stored there.
	People map[meeting.PersonID]meeting.Participant
	// BallotTimes maps each voter to the time at which the voter cast a ballot. It includes only the ballots that the
	// reader of the report may see.
	BallotTimes map[meeting.PersonID]time.Time
}

// VoteReport returns the data for a vote's documents. ok is false if the vote does not exist or is hidden from person.
func (reg *Registry) VoteReport(ctx context.Context, person, id, item, vote string) (report VoteReport, ok bool, err error) {
	var out VoteReport
	var found bool
	room := reg.rosterActor.State().Name
	err = reg.queryActor(ctx, id, func(actor *MeetingActor) {
		itemID := meeting.ItemID(item)
		out.VoteView, found = voteViewFor(actor.state, meeting.PersonID(person), itemID, meeting.VoteID(vote))
		if !found {
			return
		}
		record := actor.state.BuildVoteRecord(itemID, out.Voting)
		if sealedRecord := actor.state.Sealed[itemID].Votes[out.Voting.ID].Record; sealedRecord.Title != "" && out.Voting.HasResult() {
			record = sealedRecord
		}
		if record.Room == "" {
			record.Room = room
		}
		out.VoteRecord, out.People = record, map[meeting.PersonID]meeting.Participant{}
		maps.Copy(out.People, actor.state.FormerParticipants)
		maps.Copy(out.People, actor.state.People) // people who may still be admitted get a form too
		for _, submission := range record.People {
			out.People[submission.Person] = submission
		}
		out.BallotTimes = visibleBallotTimes(actor.state.Sealed[itemID].Votes[out.Voting.ID].CastTimes, meeting.PersonID(person), out.VoteView)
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

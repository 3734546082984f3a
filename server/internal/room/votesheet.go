package room

import (
	"context"
	"maps"
	"time"

	"phonghop/shared/meeting"
)

// VoteSheet is what the paper of a vote is written from: as much of it as a
// person may know.
type VoteSheet struct {
	Sight
	// Record is what was so when the vote was counted; before that, what is so
	// now.
	meeting.VoteRecord
	// People has those of the record as it has them, and the others.
	People map[meeting.PersonID]meeting.Participant
	// Times is when each opinion was given that this person may know of.
	Times map[meeting.PersonID]time.Time
}

// VoteSheet tells what a person may know of a vote, for its paper; ok is false
// where there is none for him.
func (h *Hall) VoteSheet(ctx context.Context, person, id, item, vote string) (s VoteSheet, ok bool, err error) {
	var out VoteSheet
	var found bool
	room := h.lobby.State().Name
	err = h.read(ctx, id, func(l *Live) {
		at := meeting.ItemID(item)
		out.Sight, found = sight(l.state, meeting.PersonID(person), at, meeting.VoteID(vote))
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
		maps.Copy(out.People, l.state.People) // who may still be let in has a form, too
		for _, p := range record.People {
			out.People[p.Person] = p
		}
		out.Times = timesFor(l.state.Sealed[at].Votes[out.Voting.ID].Times, meeting.PersonID(person), out.Sight)
	})
	if err != nil {
		return s, false, err // what the meeting still writes is not to be looked at
	}
	return out, found, nil
}

// timesFor are the times of the ballots that a person may know: his own, and
// all of them together with the choices.
func timesFor(all meeting.PersonMap[time.Time], person meeting.PersonID, s Sight) map[meeting.PersonID]time.Time {
	out := map[meeting.PersonID]time.Time{}
	for who, at := range all.All() {
		if _, known := s.Voting.Choices.Get(who); known || who == person {
			out[who] = at
		}
	}
	return out
}

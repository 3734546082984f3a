package voting

import (
	"phonghop/client/internal/agenda"
	"phonghop/shared/meeting"
	"phonghop/shared/poll"
	"phonghop/shared/protocol"
)

// votesFor reports whether this person may enter what others say aloud, or
// hand in on paper.
func (c scene) votesFor(v meeting.Voting) bool {
	one := v.Plan.Poll.Method == poll.Approve || v.Plan.Poll.Method == poll.ChooseOne
	return one && v.Plan.Poll.Mode != poll.Secret && v.State == meeting.Polling && c.State.People[c.Me].Has(meeting.Secretary)
}

// CastFor enters the open ballot of somebody who says it aloud, or hands it in
// on paper; the log names both. One that he sent himself stays.
func (c *Voting) CastFor(at agenda.VoteAt, who meeting.PersonID, b poll.Ballot) (code string) {
	sc := sceneOf(c.device.Seen(), at.Meeting, c.device.Now())
	v, ok := sc.vote(at)
	switch {
	case !ok:
		return protocol.CodeNotFound
	case !sc.votesFor(v):
		return string(meeting.NotAllowed)
	}
	if v.Voted.Has(who) {
		return string(meeting.Exists)
	}
	return c.device.Submit(at.Meeting, at.Item, meeting.CastVote{Item: at.Item, Vote: at.Vote, Person: who, Ballot: b})
}

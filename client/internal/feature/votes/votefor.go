package votes

import (
	"phonghop/client/internal/feature/agenda"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/protocol"
)

// canVoteForOthers reports whether the user may enter ballots that others give orally or on paper.
func (c meetingContext) canVoteForOthers(v meeting.Voting) bool {
	one := v.Plan.Poll.Method == poll.Approve || v.Plan.Poll.Method == poll.ChooseOne
	return one && v.Plan.Poll.Mode != poll.Secret && v.State == meeting.Polling && c.State.People[c.Me].Has(meeting.Secretary)
}

// CastBallotFor enters a non-secret ballot that a person gave orally or on paper. The event log names both people. It
// does not replace a ballot that the person already cast.
func (c *VoteService) CastBallotFor(at agenda.VoteRef, who meeting.PersonID, b poll.Ballot) (code string) {
	mc := newMeetingContext(c.device.SessionView(), at.Meeting, c.device.Now())
	v, ok := mc.vote(at)
	switch {
	case !ok:
		return protocol.CodeNotFound
	case !mc.canVoteForOthers(v):
		return string(meeting.NotAllowed)
	}
	if v.Voted.Has(who) {
		return string(meeting.Exists)
	}
	return c.device.Submit(at.Meeting, at.Item, meeting.CastVote{Item: at.Item, Vote: at.Vote, Person: who, Ballot: b})
}

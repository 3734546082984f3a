package votes

import (
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/agenda"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/protocol"
)

// codeAlreadyVoted is the error code for a ballot entered for a person who has already voted.
const codeAlreadyVoted = "already_voted"

// canVoteForOthers reports whether the user may enter ballots that others give orally or on paper.
func (c meetingContext) canVoteForOthers(v meeting.Voting) bool {
	one := v.Plan.Poll.Method == poll.Approve || v.Plan.Poll.Method == poll.ChooseOne
	return one && v.Plan.Poll.Mode != poll.Secret && v.State == meeting.AcceptingBallots && c.State.People[c.Me].HasRole(meeting.Secretary)
}

// CastBallotFor enters a non-secret ballot that a person gave orally or on paper. The event log names both the voter
// and the user who entered the ballot. It does not replace a ballot that the person already cast.
func (svc *Service) CastBallotFor(ref agenda.VoteRef, who meeting.PersonID, b poll.Ballot) error {
	mc := newMeetingContext(svc.device.SessionView(), ref.Meeting, svc.device.Now())
	v, ok := mc.findVote(ref)
	switch {
	case !ok:
		return device.NewError(protocol.CodeNotFound)
	case !mc.canVoteForOthers(v):
		return device.NewError(meeting.NotAllowed)
	}
	if v.Voted.Has(who) {
		return device.NewError(codeAlreadyVoted)
	}
	return svc.device.Submit(ref.Meeting, meeting.CastVote{Item: ref.Item, Vote: ref.Vote, Person: who, Ballot: b})
}

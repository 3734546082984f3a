package votes

import (
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/meeting/agenda"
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
// and the user who entered the ballot. It replaces an earlier entry, but not the person's own ballot.
func (svc *Service) CastBallotFor(ref agenda.VoteRef, who meeting.PersonID, b poll.Ballot) error {
	mc := svc.currentContext(ref.Meeting)
	v, ok := mc.findVote(ref)
	switch {
	case !ok:
		return device.NewError(protocol.CodeNotFound)
	case !v.Closed.IsZero():
		return device.NewError(CodeBallotLate)
	case !mc.canVoteForOthers(v):
		return device.NewError(meeting.NotAllowed)
	}

	if v.Voted.Has(who) && !v.Entered.Has(who) {
		return device.NewError(codeAlreadyVoted)
	}

	return svc.device.Submit(ref.Meeting, meeting.CastVote{Item: ref.Item, Vote: ref.Vote, Person: who, Ballot: b})
}

// enteredBallots returns the electors whose ballot a secretary has entered.
func enteredBallots(v meeting.Voting, row VoteRow) (out []EnteredBallot) {
	for _, voter := range row.Electors {
		if voter.Voted && v.Entered.Has(voter.ID) {
			out = append(out, EnteredBallot{VoterRow: voter})
			if b, _ := v.Choices.Get(voter.ID); len(b.Marks) == 1 {
				out[len(out)-1].Choice = row.Choices[b.Marks[0]].Label
			}
		}
	}

	return out
}

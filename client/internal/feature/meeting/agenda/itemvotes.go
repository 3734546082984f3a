package agenda

import (
	"slices"
	"time"

	"phonghop/client/internal/core/session"
	"phonghop/client/replica"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

// ItemVote is a vote as the agenda shows it: a question for the sitting, an announced result, or a request for a written
// opinion before the meeting.
type ItemVote struct {
	VoteRef
	Question string
	// IsUndecided marks a vote of the sitting that has no announced result yet. Only its question is known.
	IsUndecided bool
	// ResultAnnounced means that Verdict and ResultText hold the result.
	ResultAnnounced bool
	Verdict         poll.Verdict
	ResultText      poll.Phrase
	// NeedsOpinion means that the user has yet to give an opinion. UserGaveOpinion means that it was given, and
	// IsUnsent that it is still queued on this device.
	NeedsOpinion, UserGaveOpinion, IsUnsent bool
	Deadline                                time.Time // zero if the vote is closed manually
}

// itemVotes lists an item's undecided votes, its results that still count, and the requests for a written opinion
// that the user may answer.
func (c MeetingContext) itemVotes(item meeting.ItemID) (out []ItemVote) {
	if !c.State.MaySeeItem(c.Me, item) {
		return nil
	}

	for _, v := range c.State.Contents[item].Votes {
		row := ItemVote{VoteRef: c.VoteRef(item, v), Question: v.Plan.Question}
		switch {
		case v.State == meeting.Announced && len(v.Result.Options) > 0 && c.State.Contents[item].MatterOf(v).Counts(v.ID):
			row.ResultAnnounced = true
			row.Verdict = v.Result.Verdict
			row.ResultText = c.InTerms(v.VerdictSentence(v.Result))
		case v.State == meeting.AcceptingBallots && v.Plan.InAdvance && c.State.MayVote(c.Me, item, v):
			row.IsUnsent = c.HasPendingBallot(item, v.ID)
			row.UserGaveOpinion = v.Voted.Has(c.Me) || row.IsUnsent
			row.NeedsOpinion = !row.UserGaveOpinion && (v.Deadline.IsZero() || c.Now.Before(v.Deadline))
			row.Deadline = v.Deadline
		case !v.Plan.InAdvance && !v.WasAnnounced() && !v.State.IsVoid() && c.State.Phase != meeting.Closed:
			row.IsUndecided = true
		default:
			continue
		}

		out = append(out, row)
	}

	return out
}

// VoteRef identifies a vote within a meeting and agenda item.
type VoteRef = session.VoteRef

// VoteRef returns the reference to a vote of this meeting.
func (c MeetingContext) VoteRef(item meeting.ItemID, v meeting.Voting) VoteRef {
	return VoteRef{Meeting: c.ID, Item: item, Vote: v.ID}
}

// HasPendingBallot reports whether the user's non-secret ballot is waiting to be sent.
func (c MeetingContext) HasPendingBallot(item meeting.ItemID, vote meeting.VoteID) bool {
	return HasUnsent(c, func(cast meeting.CastVote) bool { return cast.Item == item && cast.Vote == vote && c.IsMe(cast.Person) })
}

// Voted returns who has voted, without the ballots that have not yet left this device. It needs the whole context, not the input
// of a memo.
func (c MeetingContext) Voted(item meeting.ItemID, v meeting.Voting) meeting.PersonSet {
	if voted, ok := c.View.ConfirmedVoters[session.VoteKey{Meeting: c.ID, Item: item, Vote: v.ID}]; ok {
		return voted
	}
	return v.Voted
}

// HasPendingVoteCommand reports whether a command that changes the vote's state is waiting for the server's answer.
// Unlike other commands, such a command has no visible effect on the device until the server confirms it.
func (c MeetingContext) HasPendingVoteCommand(item meeting.ItemID, vote meeting.VoteID) bool {
	at := struct {
		item meeting.ItemID
		vote meeting.VoteID
	}{item, vote}

	return slices.ContainsFunc(c.View.Outbox, func(p replica.OutboxCommand) bool {
		of := at
		switch cmd := p.Command.(type) {
		case meeting.PoseVote:
			of.item = cmd.Item
			of.vote = cmd.Vote
		case meeting.OpenVote:
			of.item = cmd.Item
			of.vote = cmd.Vote
		case meeting.CloseVote:
			of.item = cmd.Item
			of.vote = cmd.Vote
		case meeting.AnnulVote:
			of.item = cmd.Item
			of.vote = cmd.Vote
		case meeting.AnnounceVote:
			of.item = cmd.Item
			of.vote = cmd.Vote
		case meeting.EnterManualTally:
			of.item = cmd.Item
			of.vote = cmd.Vote
		case meeting.RecordCount:
			of.item = cmd.Item
			of.vote = cmd.Vote
		case meeting.CorrectManualTally:
			of.item = cmd.Item
			of.vote = cmd.Vote
		default:
			return false
		}

		return of == at
	})
}

package agenda

import (
	"slices"
	"time"

	"phonghop/client/internal/session"
	"phonghop/shared/meeting"
	"phonghop/shared/poll"
	"phonghop/shared/replica"
)

// ItemVote is a vote as the agenda tells of it: an announced result, or an
// opinion in writing that is asked for ahead of the meeting.
type ItemVote struct {
	VoteAt
	Question string
	// Announced: Verdict and Sentence are the result.
	Announced bool
	Verdict   poll.Verdict
	Sentence  poll.Phrase
	// Asks: this person is asked for an opinion and has given none yet.
	// Answered: it was given, or waits on this device.
	Asks, Answered bool
	Until          time.Time // of an opinion; zero: closed by hand
}

// itemVotes lists the results that everybody may see, and the opinions that
// are open for this person.
func (c Scene) itemVotes(item meeting.ItemID) (out []ItemVote) {
	if !c.State.MaySee(c.Me, item) {
		return nil
	}
	for _, v := range c.State.Contents[item].Votes {
		row := ItemVote{VoteAt: c.At(item, v), Question: v.Plan.Question}
		switch {
		case v.State == meeting.Announced && len(v.Result.Options) > 0:
			row.Announced, row.Verdict, row.Sentence = true, v.Result.Verdict, v.Result.Sentence(v.Plan.Poll)
		case v.State == meeting.Polling && v.Plan.InAdvance && c.State.MayVote(c.Me, item, v):
			row.Answered = v.Voted.Has(c.Me) || c.Outgoing(item, v.ID)
			row.Asks, row.Until = !row.Answered && (v.Deadline.IsZero() || c.Now.Before(v.Deadline)), v.Deadline
		default:
			continue
		}
		out = append(out, row)
	}
	return out
}

// asked counts the opinions that this person has still to give in a meeting.
func (c Scene) asked() (n int) {
	for _, item := range c.State.Agenda {
		for _, v := range c.itemVotes(item) {
			if v.Asks {
				n++
			}
		}
	}
	return n
}

// VoteAt says which vote of which item of which meeting.
type VoteAt = session.VoteAt

// At names a vote of this scene.
func (c Scene) At(item meeting.ItemID, v meeting.Voting) VoteAt {
	return VoteAt{Meeting: c.ID, Item: item, Vote: v.ID}
}

// Outgoing reports whether an open ballot of this person waits to be sent.
func (c Scene) Outgoing(item meeting.ItemID, vote meeting.VoteID) bool {
	return slices.ContainsFunc(c.View.Outbox, func(p replica.Pending) bool {
		cast, ok := p.Command.(meeting.CastVote)
		return ok && !p.Acknowledged && cast.Item == item && cast.Vote == vote && (cast.Person == "" || cast.Person == c.Me)
	})
}

// UnderWay reports whether a wish about how a vote goes on waits for the
// server's answer. What comes of it is not foreseen here.
func (c Scene) UnderWay(item meeting.ItemID, vote meeting.VoteID) bool {
	at := struct {
		item meeting.ItemID
		vote meeting.VoteID
	}{item, vote}
	return slices.ContainsFunc(c.View.Outbox, func(p replica.Pending) bool {
		of := at
		switch cmd := p.Command.(type) {
		case meeting.PoseVote:
			of.item, of.vote = cmd.Item, cmd.Vote
		case meeting.OpenVote:
			of.item, of.vote = cmd.Item, cmd.Vote
		case meeting.CloseVote:
			of.item, of.vote = cmd.Item, cmd.Vote
		case meeting.AnnounceVote:
			of.item, of.vote = cmd.Item, cmd.Vote
		case meeting.EnterManualTally:
			of.item, of.vote = cmd.Item, cmd.Vote
		case meeting.CorrectManualTally:
			of.item, of.vote = cmd.Item, cmd.Vote
		default:
			return false
		}
		return of == at
	})
}

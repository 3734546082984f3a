package voteview

import (
	"strconv"
	"time"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/sitting/votes"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/meeting"
)

// Status is one vote as the chair's console shows it.
type Status struct {
	Vote agenda.VoteRef // zero if the running item has no vote
	// Text is the count while the vote is open, then the result, and otherwise the question.
	Text string
	// HasObstacle means that the vote cannot be opened. Text then says why.
	HasObstacle bool
	// HasVacantSeats means that an election can go to a further round.
	HasVacantSeats bool
	HasResult      bool // Text is the result
	// Figures has a line for each option of a result that waits to be announced.
	Figures string
	// ClosesAt is zero unless the vote is open and has a time limit. It is on the device's clock.
	ClosesAt time.Time
	// Turnout is the share of the voters who have voted. It is 0 unless a vote of the sitting is open.
	Turnout float32
	// Announced is the item's latest vote and AnnouncedText its result, if that is public and Vote is still to be opened.
	Announced     agenda.VoteRef
	AnnouncedText string
}

// Status describes the given vote of the running item, or else the one that was opened last.
func (c *ChairPanel) Status(id meeting.VoteID) Status {
	var vote, latest votes.VoteRow
	for _, v := range c.view.Votes {
		if v.Vote == id {
			vote = v
		}
		if v.Order >= latest.Order {
			latest = v
		}
	}

	if vote.Vote == "" {
		vote = latest
	}

	s := Status{Vote: vote.VoteRef, Text: vote.Question, HasVacantSeats: hasVacantSeats(vote)}
	if vote.State == meeting.Prepared && latest.State == meeting.Announced && latest.Result != nil {
		s.Announced = latest.VoteRef
		s.AnnouncedText = translatePhrase(latest.Result.Sentence)
		s.HasVacantSeats = hasVacantSeats(latest)
	}

	switch {
	case vote.State.IsVoid():
		s.Text = i18n.Join(": ", i18n.T("vote.state."+string(vote.State)), vote.Question)
	case vote.State == meeting.AcceptingBallots:
		if !vote.IsInAdvance {
			s.Turnout = float32(vote.VotedCount) / float32(max(vote.VoterCount, 1))
		}

		s.Text = i18n.T("vote.turnout", vote.VotedCount, vote.VoterCount)
		s.ClosesAt = vote.ClosesAt
		if len(vote.NotYetVoted) == 0 && vote.VotedCount > 0 && vote.VotedCount < vote.VoterCount {
			s.Text = i18n.JoinWithDots(s.Text, i18n.T("vote.chair.rest_absent", vote.VoterCount-vote.VotedCount))
		}
		if vote.LoadingCount > 0 {
			s.Text = i18n.JoinWithDots(s.Text, i18n.N("vote.chair.loading_count", vote.LoadingCount))
		}
	case vote.Obstacle != "":
		s.Text = obstacleText(vote)
		s.HasObstacle = true
	case vote.Result != nil:
		s.Text = translatePhrase(vote.Result.Sentence)
		s.HasResult = true
		if vote.State == meeting.Tallied {
			s.Figures = figuresText(*vote.Result)
		}
	}

	return s
}

// figuresText is empty for a result that is too long for the console, whose row opens the vote's page.
func figuresText(r votes.VoteResult) string {
	const maxOptions = 5
	if len(r.Grades) > 0 || len(r.OptionResults) > maxOptions {
		return ""
	}

	var lines []string
	for _, o := range r.OptionResults {
		lines = append(lines, i18n.Join(": ", translatePhrase(o.Label), strconv.Itoa(o.VoteCount)))
	}

	lines = append(lines, uncountedBallots(r)...)
	return i18n.Join("\n", lines...)
}

// VoteCount returns the number of votes in the meeting.
func (c *ChairPanel) VoteCount() int { return c.view.Total }

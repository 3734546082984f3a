package votescreen

import (
	"phonghop/client/internal/feature/votes"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
)

func openQuestion(r votes.VoteRow) widget.Confirmation {
	return widget.Confirmation{Title: i18n.T("vote.chair.open_anyway"), Help: i18n.T("vote.chair.hopeless", phraseText(r.Shortfall)), Yes: i18n.T("vote.chair.open"), No: i18n.T("common.cancel")}
}

func closeQuestion(r votes.VoteRow) widget.Confirmation {
	help, key := "", "vote.chair.close"
	if r.IsWrittenOpinion {
		key = "vote.ahead.close"
	}
	if n := len(r.Waiting); n > 0 {
		help = i18n.T("vote.chair.close_help", n)
	}
	return widget.Confirmation{Title: i18n.T(key) + "?", Help: help, Yes: i18n.T(key), No: i18n.T("common.cancel")}
}

// Question returns the confirmation to show before a vote's next step, such as how many have not voted or the result
// to be announced. ok is false if none is needed.
func (c *Chair) Question(id meeting.VoteID) (q widget.Confirmation, ok bool) {
	c.view = c.actions.List(c.meetingID)
	for _, r := range c.view.Votes {
		switch {
		case r.Vote != id:
			continue
		case r.State == meeting.Posed && !r.Shortfall.Empty():
			return openQuestion(r), true
		case r.State == meeting.Polling:
			return closeQuestion(r), true
		case r.State == meeting.Tallied && r.Result != nil:
			yes := i18n.T("vote.chair.announce")
			return widget.Confirmation{Title: yes + "?", Help: phraseText(r.Result.Sentence), Yes: yes, No: i18n.T("common.cancel")}, true
		}
	}
	return widget.Confirmation{}, false
}

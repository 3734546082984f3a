package votescreen

import (
	"strings"
	"testing"

	"phonghop/client/internal/feature/votes"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

// The console's main button asks the same questions as the vote's own page.
func TestChairConfirmationsShowNumbers(t *testing.T) {
	lacks := poll.Phrase{Key: "vote.chair.hopeless"}
	posed := voteRow(func(r *votes.VoteRow) { r.State, r.CanOpen, r.Shortfall = meeting.Posed, true, lacks })
	sure := voteRow(func(r *votes.VoteRow) { r.State, r.CanOpen = meeting.Posed, true })
	for name, p := range map[string]struct {
		row  votes.VoteRow
		help string
	}{
		"hopeless":       {posed, i18n.T("vote.chair.hopeless", phraseText(lacks))},
		"some are late":  {pollingRow(), i18n.T("vote.chair.close_help", 3)},
		"to be told":     {talliedRow(), phraseText(talliedRow().Result.Sentence)},
		"nothing to ask": {sure, ""},
	} {
		o := &fakeDeskActions{view: votesView(p.row)}
		c, _ := showChair(t, o, lightTheme, tablet, nil)
		q, ok := c.StepConfirmation(p.row.Vote)
		if q.HelpText != p.help || ok != (p.help != "") {
			t.Errorf("%s: asked %v, %+v; want %q", name, ok, q, p.help)
		}
		if ok && (q.YesLabel == "" || !strings.HasSuffix(q.Title, "?")) {
			t.Errorf("%s: no question: %+v", name, q)
		}
	}
}

package votescreen

import (
	"strings"
	"testing"

	"phonghop/client/internal/ui/words"
	"phonghop/client/internal/voting"
	"phonghop/shared/meeting"
	"phonghop/shared/poll"
)

// The console's main button asks the same questions as the vote's own page.
func TestChairConfirmationsShowNumbers(t *testing.T) {
	lacks := poll.Phrase{Key: "vote.chair.hopeless"}
	posed := voteRow(func(r *voting.VoteRow) { r.State, r.CanOpen, r.Shortfall = meeting.Posed, true, lacks })
	sure := voteRow(func(r *voting.VoteRow) { r.State, r.CanOpen = meeting.Posed, true })
	for name, p := range map[string]struct {
		row  voting.VoteRow
		help string
	}{
		"hopeless":       {posed, words.T("vote.chair.hopeless", phraseText(lacks))},
		"some are late":  {pollingRow(), words.T("vote.chair.close_help", 3)},
		"to be told":     {talliedRow(), phraseText(talliedRow().Result.Sentence)},
		"nothing to ask": {sure, ""},
	} {
		o := &fakeDeskActions{view: votesView(p.row)}
		c, _ := showChair(t, o, light, tablet, nil)
		q, ok := c.Question(p.row.Vote)
		if q.Help != p.help || ok != (p.help != "") {
			t.Errorf("%s: asked %v, %+v; want %q", name, ok, q, p.help)
		}
		if ok && (q.Yes == "" || !strings.HasSuffix(q.Title, "?")) {
			t.Errorf("%s: no question: %+v", name, q)
		}
	}
}

package votescreen

import (
	"strings"
	"testing"

	"phonghop/client/internal/ui/words"
	"phonghop/client/internal/voting"
	"phonghop/shared/meeting"
	"phonghop/shared/poll"
)

// Before each step the chair reads in figures what it does: the console's big button asks the same as the vote's own page.
func TestTheChairIsAskedWithFigures(t *testing.T) {
	lacks := poll.Phrase{Key: "vote.chair.hopeless"}
	posed := row(func(r *voting.VoteRow) { r.State, r.CanOpen, r.Shortfall = meeting.Posed, true, lacks })
	sure := row(func(r *voting.VoteRow) { r.State, r.CanOpen = meeting.Posed, true })
	for name, p := range map[string]struct {
		row  voting.VoteRow
		help string
	}{
		"hopeless":       {posed, words.T("vote.chair.hopeless", say(lacks))},
		"some are late":  {polling(), words.T("vote.chair.close_help", 3)},
		"to be told":     {tallied(), say(tallied().Result.Sentence)},
		"nothing to ask": {sure, ""},
	} {
		o := &office{view: votes(p.row)}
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

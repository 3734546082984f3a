//go:build !js

package votes

import (
	"testing"

	"phonghop/shared/domain/poll"
)

func TestChairmanChoiceIsDerivedFromResult(t *testing.T) {
	rule, _ := poll.BuiltinRule(poll.RuleSetCommittee)
	p := poll.Poll{Method: poll.Approve, Mode: poll.NamesShownLive, Options: poll.StandardAnswers(poll.AnswerSetLaw, false), Rule: rule}
	roll := poll.VoterRoll{Members: []poll.PersonID{"a", "b", "c", "d"}, Voters: []poll.PersonID{"a", "b", "c", "d"}, Chairman: "a"}
	for _, c := range []struct {
		counts   []int
		chairman int
		want     int
	}{{[]int{2, 1, 1}, 0, 0}, {[]int{2, 1, 1}, 1, 1}, {[]int{2, 1, 1}, 2, 2}, {[]int{2, 1, 1}, -1, -1}, {[]int{3, 1, 0}, -1, -1}} {
		r := poll.Tally(p, roll, poll.Votes{Manual: &poll.ManualTally{Counts: c.counts, Cast: 4, Chairman: c.chairman}})
		if got := tallyFromResult(p, r); got.Chairman != c.want {
			t.Errorf("%v with the Chairman's %d (%s): read %d", c.counts, c.chairman, r.Reason, got.Chairman)
		}
	}
}

package ledger

import (
	"fmt"
	"testing"
	"testing/synctest"
	"time"
)

func TestSplitBrain(t *testing.T) {
	for name, c := range map[string]struct {
		stream     string
		seq        int
		concurrent bool
		want       int
	}{
		"next position":                     {"item/m/i", 6, false, 0},
		"lower position, sent concurrently": {"item/m/i", 4, true, 0},
		"another stream":                    {"item/m/j", 5, false, 0},
		"same position":                     {"item/m/i", 5, true, 1},
		"lower position, sent afterwards":   {"item/m/i", 4, false, 1},
	} {
		synctest.Test(t, func(t *testing.T) {
			const done = `{"type":"done","command":"%s","positions_after_command":[{"stream":"%s","seq":%d}]}`
			l := New()
			l.RecordSent("c1", "p1", fmt.Appendf(nil, voteCommand, "a", 0))
			if c.concurrent {
				l.RecordSent("c2", "p2", fmt.Appendf(nil, voteCommand, "b", 0))
			}

			time.Sleep(time.Second)
			l.RecordReceived("p1", fmt.Appendf(nil, done, "a", "item/m/i", 5))
			time.Sleep(time.Second)
			l.RecordSent("c2", "p2", fmt.Appendf(nil, voteCommand, "b", 0))
			l.RecordReceived("p2", fmt.Appendf(nil, done, "b", c.stream, c.seq))
			if got := FindSplitBrain(l.Acks()); len(got) != c.want {
				t.Errorf("%s: found %q, want %d conflicts", name, got, c.want)
			}
		})
	}
}

func TestRestartAllowsNewAnswerOnlyForNoOpCommands(t *testing.T) {
	l := sampleLedger(t)
	l.ExpectRestarts()
	if got := fmt.Sprint(l.CommandIDsWithFinalAnswer("c", time.Time{})); got != "[k0 k2]" {
		t.Errorf("the durable answers are %s, want [k0 k2]", got)
	}
}

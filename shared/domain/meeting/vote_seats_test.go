package meeting_test

import (
	"fmt"
	"strings"
	"testing"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

func TestOnlyAnElectionStatesItsSeats(t *testing.T) {
	for template, want := range map[string]bool{meeting.TemplateElection: true, meeting.TemplateResolution: false} {
		p, _ := meeting.VoteTemplate(template)
		p.Poll.Rule.Seats = 2
		p.Poll.Options = make([]poll.Option, 3)
		got := p.DescribeRequiredVotes(poll.VoterRoll{}).Render(func(key string, args ...any) string { return fmt.Sprint(key, args) })
		if strings.Contains(got, "vote.seats.count[2 3]") != want {
			t.Errorf("%s: %s", template, got)
		}
	}
}

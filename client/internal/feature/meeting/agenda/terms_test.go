package agenda

import (
	"fmt"
	"testing"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

func TestACouncilsResultSpeaksOfDeputies(t *testing.T) {
	result := poll.Phrase{Key: "result", Args: []any{3, poll.Phrase{Key: "vote.unit.members"}}}
	var committee, council MeetingContext
	council.State.Address = meeting.Deputy
	got := fmt.Sprint(council.InTerms(result), committee.InTerms(result))
	if got != "{result [3 {vote.council.unit []}]} {result [3 {vote.unit.members []}]}" {
		t.Error(got)
	}
}

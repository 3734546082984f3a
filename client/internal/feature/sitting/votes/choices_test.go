package votes

import (
	"testing"

	"phonghop/shared/domain/meeting"
)

func TestMembersOfDraftAreEligibleVoters(t *testing.T) {
	var c meetingContext
	c.State = meeting.State{
		Phase:  meeting.Draft,
		Items:  map[meeting.ItemID]meeting.AgendaItem{"i": {ID: "i"}},
		People: map[meeting.PersonID]meeting.Participant{"an": {Person: "an", Member: true}},
	}

	if n := c.eligibleVoters("i").CountAllowedBy(VoteSettings{Electors: meeting.Members}); n != 1 {
		t.Errorf("%d members may vote, want 1", n)
	}
}

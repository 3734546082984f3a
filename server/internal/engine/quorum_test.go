package engine_test

import (
	"testing"

	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/protocol"
)

// The rule that a sitting is opened by is the committee's, whatever a client says.
func TestClientQuorumRuleIsIgnored(t *testing.T) {
	withFixture(t, func(t *testing.T, p *fixture) {
		p.createDraft()
		p.must("desk", "m1", meeting.Publish{})
		p.must("member", "m1", meeting.RecordPresence{As: attendance.Present})
		p.must("head", "m1", meeting.OpenSitting{Rule: poll.Rule{Set: poll.SetStraw}})
		s, err := meeting.State{}.RestoreMeeting(p.view("head", "m1")[protocol.MeetingStream("m1")].Snapshot)
		if err != nil {
			t.Fatal(err)
		}
		got := s.Sittings[0]
		if got.Quorum != (attendance.Quorum{Members: 3, Present: 1, Needed: 2}) || got.Rule.Set != poll.SetCommittee {
			t.Errorf("%+v by %+v", got.Quorum, got.Rule)
		}
	})
}

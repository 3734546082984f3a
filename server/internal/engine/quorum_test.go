package engine_test

import (
	"testing"

	"phonghop/shared/domain/attendance"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/protocol"
)

// The server ignores a quorum rule that the client sends. A sitting always opens with the rule that is configured for
// the committee.
func TestClientQuorumRuleIsIgnored(t *testing.T) {
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.createDraft()
		fx.mustSubmit("desk", "m1", meeting.Publish{})
		fx.mustSubmit("member", "m1", meeting.RecordPresence{As: attendance.Present})
		fx.mustSubmit("head", "m1", meeting.OpenSitting{Rule: poll.Rule{Set: poll.RuleSetStrawPoll}})

		s, err := meeting.State{}.Restore(meeting.MeetingStream(), fx.view("head", "m1")[protocol.MeetingStream("m1")].Snapshot)
		if err != nil {
			t.Fatal(err)
		}

		got := s.Sittings[0]
		if got.Quorum != (attendance.Quorum{Members: 3, Present: 2, Needed: 2}) || got.Rule.Set != poll.RuleSetCommittee {
			t.Errorf("quorum = %+v by rule %+v, want the member and the chair by the committee's rule", got.Quorum, got.Rule)
		}
	})
}

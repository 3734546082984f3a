package engine_test

import (
	"strings"
	"testing"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

// Nobody, not even the chair, can read a ballot before the result is announced. If a ballot cannot be written to the
// server-only stream, it is not stored at all.
func TestSealedBallotsAreUnreadable(t *testing.T) {
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.openSitting()
		r := fx.newSubscriberTo("head", "meeting/m1", "item/m1/i1")
		plan := meeting.VotePlan{Question: "Thông qua?", Electors: meeting.Members, Poll: poll.Poll{
			Method:       poll.Approve,
			Mode:         poll.NamesShownAfterResult,
			Rule:         poll.Rule{Set: poll.RuleSetCustom, Base: poll.OfMembers, Need: poll.RequiredFraction{Num: 1, Den: 2, More: true}},
			Options:      []poll.Option{{Key: "agree", Side: poll.For}, {Key: "disagree", Side: poll.Against}},
			AllowRemarks: true,
		}}

		fx.mustSubmit("desk", "m1", meeting.PrepareVote{Item: "i1", Vote: "v1", Plan: plan})
		fx.mustSubmit("head", "m1", meeting.OpenVote{Item: "i1", Vote: "v1"})
		fx.submitAndWait("member", "m1", meeting.CastVote{
			Item:   "i1",
			Vote:   "v1",
			Ballot: poll.Ballot{Marks: []int{1}, Remark: "chưa đồng tình"},
		})

		fx.submitAndWait("head", "m1", meeting.CloseVote{Item: "i1", Vote: "v1"})
		for _, m := range r.takeMessages(t) {
			s := string(m.Body) + string(m.Snapshot)
			if strings.Contains(s, "chưa đồng tình") || strings.Contains(s, "vote.ballot_sealed") || strings.Contains(s, "vote.counted") {
				t.Errorf("%s %s %s", m.Type, m.Stream, s)
			}
		}

		fx.checkSameAfterRestart(fx.crash)
		for stream, v := range fx.view("head", "m1") {
			if strings.Contains(string(v.Snapshot), "chưa đồng tình") {
				t.Errorf("%s: %s", stream, v.Snapshot)
			}
		}

		fx.mustSubmit("head", "m1", showPageCommand(2)) // and the meeting goes on
	})
}

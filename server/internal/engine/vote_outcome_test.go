package engine_test

import (
	"context"
	"maps"
	"slices"
	"testing"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
)

// The time of a ballot is revealed to others only when the voters' choices are revealed. Before that, only the voter
// sees it, because the order in which ballots arrived could reveal who cast which ballot.
func TestBallotTimesAreRevealedWithChoices(t *testing.T) {
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.openSitting()
		fx.openVote(poll.NamesShownAfterResult, nil)
		fx.castBallot("member", 0)
		fx.castBallot("deputy", 1)

		checkTimes := func(when string, want map[string][]meeting.PersonID) {
			t.Helper()
			for who, people := range want {
				s, ok, err := fx.registry.Meetings().VoteOutcome(context.Background(), who, "m1", "i1", "v1")
				if err != nil || !ok {
					t.Fatalf("%s, %s: %t, %v", when, who, ok, err)
				}
				if got := slices.Sorted(maps.Keys(s.BallotTimes)); !slices.Equal(got, people) {
					t.Errorf("%s, %s sees ballot times of %q, want %q", when, who, got, people)
				}
			}
		}

		hidden := map[string][]meeting.PersonID{"head": nil, "member": {"member"}, "deputy": {"deputy"}, "guest": nil}
		checkTimes("while the vote runs", hidden)
		fx.mustSubmit("head", "m1", meeting.CloseVote{Item: "i1", Vote: "v1"})
		checkTimes("before the announcement", hidden)
		fx.mustSubmit("head", "m1", meeting.AnnounceVote{Item: "i1", Vote: "v1"})
		all := []meeting.PersonID{"deputy", "member"}
		checkTimes("after it", map[string][]meeting.PersonID{"head": all, "member": all, "guest": all})
	})
}

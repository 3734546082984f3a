package engine_test

import (
	"context"
	"maps"
	"reflect"
	"slices"
	"testing"

	"phonghop/server/internal/engine"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/domain/roster"
)

// Ballot times are revealed together with the choices, and earlier only to the voter, because the order of arrival
// could identify voters.
func TestBallotTimesAreRevealedWithChoices(t *testing.T) {
	withFixture(t, func(t *testing.T, p *fixture) {
		p.openSitting()
		p.openVote(poll.NamedAfterResult, nil)
		p.cast("member", 0)
		p.cast("deputy", 1)
		told := func(when string, want map[string][]meeting.PersonID) {
			t.Helper()
			for who, people := range want {
				s, ok, err := p.registry.VoteReport(context.Background(), who, "m1", "i1", "v1")
				if err != nil || !ok {
					t.Fatalf("%s, %s: %t, %v", when, who, ok, err)
				}
				if got := slices.Sorted(maps.Keys(s.Times)); !slices.Equal(got, people) {
					t.Errorf("%s, %s is told when %q voted, want %q", when, who, got, people)
				}
			}
		}
		hidden := map[string][]meeting.PersonID{"head": nil, "member": {"member"}, "deputy": {"deputy"}, "guest": nil}
		told("while the vote runs", hidden)
		p.mustDo("head", "m1", meeting.CloseVote{Item: "i1", Vote: "v1"})
		told("before the announcement", hidden)
		p.mustDo("head", "m1", meeting.AnnounceVote{Item: "i1", Vote: "v1"})
		all := []meeting.PersonID{"deputy", "member"}
		told("after it", map[string][]meeting.PersonID{"head": all, "member": all, "guest": all})
	})
}

// A voter who leaves later stays on the report, and a later chair does not sign it.
func TestReportOfCountedVoteIsFinal(t *testing.T) {
	withFixture(t, func(t *testing.T, p *fixture) {
		p.openSitting()
		name := func(to string) {
			t.Helper()
			if err := p.registry.Roster().Do(context.Background(), roster.Actor{Owner: true}, roster.SetRoomName{Name: to}); err != nil {
				t.Fatal(err)
			}
		}
		const before = "Ủy ban nhân dân thành phố Hải Lam"
		name(before)
		p.openVote(poll.NamedAfterResult, nil)
		p.cast("member", 0)
		p.mustDo("head", "m1", meeting.CloseVote{Item: "i1", Vote: "v1"})
		p.mustDo("head", "m1", meeting.AnnounceVote{Item: "i1", Vote: "v1"})
		sheet := func() (s engine.VoteReport) {
			t.Helper()
			s, ok, err := p.registry.VoteReport(context.Background(), "head", "m1", "i1", "v1")
			if err != nil || !ok {
				t.Fatal(ok, err)
			}
			return s
		}
		was := sheet()
		if was.Room != before || was.People["member"].Name == "" || was.Secretary == "" || was.Presiding != "head" {
			t.Fatalf("%+v", was.VoteRecord)
		}
		p.mustDo(string(was.Secretary), "m1", meeting.RemoveParticipant{Person: "member"})
		name("Ủy ban nhân dân phường Hải Lam")
		if now := sheet(); !reflect.DeepEqual(now.VoteRecord, was.VoteRecord) || now.People["member"].Name != was.People["member"].Name {
			t.Errorf("was %+v\nnow %+v", was.VoteRecord, now.VoteRecord)
		}
	})
}

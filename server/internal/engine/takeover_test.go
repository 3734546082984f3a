package engine_test

import (
	"context"
	"strings"
	"testing"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// A room administrator can list other secretaries' meetings and take one over.
func TestAdminTakesOverMeeting(t *testing.T) { // [C35] [H14]
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.createDraft()
		err := fx.registry.Roster().Do(context.Background(), roster.Actor{IsOwner: true}, roster.SetPerson{
			Person: roster.Person{ID: "outsider", Name: "Văn thư", Admin: true},
		})
		if err != nil {
			t.Fatal(err)
		}

		assertEqual(t, "takeover candidates", fx.registry.Catalog().TakeoverCandidates("outsider"), []protocol.TakeoverCandidate{
			{ID: "m1", Title: "Phiên họp thường kỳ", Phase: "draft", Secretaries: []string{"clerk", "desk"}},
		})
		if r := fx.submitAndWait("member", "m1", meeting.TakeOver{}); r.Code != protocol.CodeNotFound {
			t.Errorf("a member takes over a draft: %+v", r)
		}

		fx.mustSubmit("outsider", "m1", meeting.TakeOver{By: meeting.Participant{Name: "Người khác"}})
		if len(fx.registry.Catalog().TakeoverCandidates("outsider")) != 0 || len(fx.registry.Catalog().Meetings("outsider")) != 1 {
			t.Error("meeting was not taken over")
		}

		s := string(fx.view("outsider", "m1")["meeting/m1"].Snapshot)
		if !strings.Contains(s, "Văn thư") || strings.Contains(s, "Người khác") {
			t.Errorf("client-supplied name was used: %s", s)
		}

		fx.mustSubmit("outsider", "m1", meeting.Publish{})
		for who, want := range map[string]string{"desk": "outsider", "clerk": "outsider", "outsider": "outsider", "member": ""} {
			if got := fx.registry.Catalog().Meetings(who)[0].TakenOver; got.By != want || got.At.IsZero() != (want == "") {
				t.Errorf("%s: unexpected TakenOver %+v", who, got)
			}
		}

		assertEqual(
			t,
			"takeover candidates of the meeting's secretary",
			fx.registry.Catalog().TakeoverCandidates("desk"),
			[]protocol.TakeoverCandidate(nil),
		)
	})
}

// For a limited time after a meeting has finished, another user can still become its secretary. In the list of meetings
// to take over, finished meetings come after upcoming ones.
func TestFinishedMeetingCanBeTakenOver(t *testing.T) { // [C35] [H14]
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.openSitting()
		fx.mustSubmit("head", "m1", meeting.EndSitting{})
		fx.mustSubmit("head", "m1", meeting.Close{})

		fx.mustSubmit("desk", "m2", meeting.Create{
			Description: meeting.Description{
				Title:  "Giao ban",
				Starts: fx.registry.Now().Add(time.Hour),
				Ends:   fx.registry.Now().Add(2 * time.Hour),
			},
		})

		offered := func() (ids []string) {
			for _, m := range fx.registry.Catalog().TakeoverCandidates("outsider") {
				ids = append(ids, m.ID+" "+m.Phase)
			}
			return ids
		}

		assertEqual(t, "just closed", offered(), []string{"m2 draft", "m1 closed"})
		fx.clockOffset.Store(int64(91 * 24 * time.Hour))
		assertEqual(t, "long closed", offered(), []string{"m2 draft"})
	})
}

package engine_test

import (
	"context"
	"encoding/json"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
)

// eventSummaries returns the meeting stream's new events. Each string has the event kind, the actor, and the person on
// whose behalf the actor acted.
func eventSummaries(t *testing.T, subscriber *fakeSubscriber) (out []string) {
	t.Helper()
	for _, m := range subscriber.takeMessages(t) {
		var body struct {
			Kind string `json:"kind"`
		}
		if m.Type == "event" && json.Unmarshal(m.Body, &body) == nil {
			out = append(out, strings.TrimSpace(body.Kind+" "+m.By+" "+m.For))
		}
	}

	return out
}

func (fx *fixture) disconnect(subscriber *fakeSubscriber) {
	fx.registry.UnsubscribeAll(subscriber)
	fx.waitIdle("m1")
}

// When the chair's device disconnects, the participants are notified. A secretary can then chair the meeting until the
// chair returns and takes control back. The secretary's actions are recorded under the secretary's name.
func TestChairDisconnects(t *testing.T) {
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.openSitting()
		head := fx.newSubscriberTo("head", "meeting/m1")

		clerk := fx.newSubscriberTo("clerk", "meeting/m1")
		if r := fx.submitAndWait("clerk", "m1", meeting.AllowActing{Person: "clerk", On: true}); r.Code != "not_allowed" {
			t.Errorf("a secretary took over from a chair who is there: %+v", r)
		}

		eventSummaries(t, clerk)
		fx.disconnect(head)
		time.Sleep(10 * time.Second)
		head = fx.newSubscriberTo("head", "meeting/m1") // reconnects after Wi-Fi roaming
		time.Sleep(time.Minute)
		synctest.Wait()
		if all := eventSummaries(t, clerk); len(all) > 0 {
			t.Fatalf("events after a short disconnect = %q, want none", all)
		}

		fx.disconnect(head)
		time.Sleep(time.Minute)
		synctest.Wait()
		if all := eventSummaries(t, clerk); len(all) != 1 || all[0] != "chair.disconnected" {
			t.Fatalf("events = %q, want chair.disconnected", all)
		}

		fx.mustSubmit("clerk", "m1", meeting.AllowActing{Person: "clerk", On: true})
		fx.mustSubmit("clerk", "m1", meeting.SetItemState{Item: "i1", To: meeting.Done})
		if all := eventSummaries(t, clerk); len(all) != 2 || all[0] != "acting.taken clerk" || all[1] != "item.state_set clerk" {
			t.Errorf("events = %q, want both in the secretary's own name", all)
		}

		fx.newSubscriberTo("head", "meeting/m1")
		fx.mustSubmit("head", "m1", meeting.AllowActing{Person: "clerk"})
		if r := fx.submitAndWait("clerk", "m1", meeting.PauseSitting{}); r.Code != "not_allowed" {
			t.Errorf("after the chair stopped it: %+v", r)
		}

		fx.checkSameAfterRestart(fx.crash)
	})
}

// When the chair reconnects, the notice that the chair is absent is cleared. When control is handed to a deputy, the
// event does not say that it was done on behalf of another person.
func TestChairReconnects(t *testing.T) {
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.openSitting()
		clerk := fx.newSubscriberTo("clerk", "meeting/m1")
		time.Sleep(time.Minute)
		fx.newSubscriberTo("head", "meeting/m1")
		time.Sleep(10 * time.Second)
		synctest.Wait()
		if all := eventSummaries(t, clerk); len(all) != 2 || all[0] != "chair.disconnected" || all[1] != "chair.reconnected" {
			t.Errorf("events = %q, want chair.disconnected and chair.reconnected", all)
		}

		fx.mustSubmit("clerk", "m1", meeting.PassChair{To: "deputy"})
		if all := eventSummaries(t, clerk); len(all) != 1 || all[0] != "chair.passed clerk" {
			t.Errorf("handed over: %q", all)
		}
	})
}

// When the last secretary of a draft meeting is removed from the room, the meeting gets a new secretary.
func TestAMeetingIsNeverWithoutSecretary(t *testing.T) {
	withFixture(t, func(t *testing.T, fx *fixture) {
		ctx := context.Background()
		fx.createDraft()

		owner := roster.Actor{IsOwner: true}
		successor := roster.Person{ID: "heir", Name: "Thư ký mới", Admin: true, Order: 20}
		for _, c := range []roster.Command{roster.SetPerson{Person: successor}, roster.RemovePerson{Person: "desk"}} {
			if err := fx.registry.Roster().Do(ctx, owner, c); err != nil {
				t.Fatal(err)
			}
		}

		if err := fx.registry.ReassignOrphanedMeetings(ctx, successor); err != nil || len(fx.registry.Catalog().Meetings("heir")) != 0 {
			t.Fatalf("meeting was reassigned although it has a secretary (error %v)", err)
		}
		if err := fx.registry.Roster().Do(ctx, owner, roster.RemovePerson{Person: "clerk"}); err != nil {
			t.Fatal(err)
		}

		fx.reopen() // the server stopped before the reassignment
		if all := fx.registry.Catalog().Meetings("heir"); len(all) != 1 || all[0].ID != "m1" {
			t.Fatalf("successor's meetings = %+v, want m1", all)
		}

		fx.mustSubmit("heir", "m1", meeting.Publish{})
	})
}

// When the last person who may read a restricted agenda item is removed, the meeting's secretary gets access to the
// item. The secretary gets no access while another reader remains.
func TestARestrictedItemIsNeverWithoutAReader(t *testing.T) {
	withFixture(t, func(t *testing.T, fx *fixture) {
		ctx := context.Background()
		fx.createDraft()
		fx.mustSubmit("desk", "m1", meeting.AddItem{
			ID:         "i4",
			Parent:     "i2",
			Type:       meeting.ItemDecide,
			Details:    meeting.ItemDetails{Title: "Kín, phần hai"},
			Restricted: true,
		})

		owner := roster.Actor{IsOwner: true}
		successor := roster.Person{ID: "heir", Name: "Thư ký mới", Admin: true, Order: 20}
		if err := fx.registry.Roster().Do(ctx, owner, roster.SetPerson{Person: successor}); err != nil {
			t.Fatal(err)
		}

		reads := func(who string, item meeting.ItemID) bool {
			return fx.submitAndWait(who, "m1", meeting.ChangeItem{
				ID:      item,
				Type:    meeting.ItemDecide,
				Details: meeting.ItemDetails{Title: "Thư ký đọc"},
			}).Code != "not_found"
		}

		removeFromRoster := func(who roster.PersonID) {
			if err := fx.registry.Roster().Do(ctx, owner, roster.RemovePerson{Person: who}); err != nil {
				t.Fatal(err)
			}
		}

		removeFromRoster("desk")
		if err := fx.registry.ReassignOrphanedMeetings(ctx, successor); err != nil || reads("clerk", "i2") || reads("clerk", "i4") {
			t.Fatalf("an item that the deputy reads is given to somebody else: %v", err)
		}

		time.Sleep(time.Minute)
		removeFromRoster("deputy")
		fx.reopen() // the server stopped before the reassignment
		if !reads("clerk", "i2") || !reads("clerk", "i4") {
			t.Error("nobody can read the item any more")
		}
		if len(fx.registry.Catalog().Meetings("heir")) != 0 {
			t.Error("meeting was reassigned although it has a secretary")
		}
	})
}

// A person without an account stays in the meeting, and does not count as a reader of a restricted item.
func TestPersonWithoutAccountIsNoReader(t *testing.T) { // [C57]
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.createDraft()
		citizen := meeting.Participant{Person: "citizen", Name: "Lê Văn Bảy", HasNoAccount: true}
		fx.mustSubmit("desk", "m1", meeting.SetParticipant{Participant: citizen})
		fx.mustSubmit("desk", "m1", meeting.SetAudience{ID: "i2", Restricted: true, Audience: []meeting.PersonID{"citizen", "desk"}})
		change := meeting.ChangeItem{ID: "i2", Type: meeting.ItemDecide, Details: meeting.ItemDetails{Title: "Kín", Reporter: "citizen"}}

		fx.reopen()
		if r := fx.submitAndWait("clerk", "m1", change); r.Code != "not_found" {
			t.Fatalf("a restart has given the item to another secretary: %+v", r)
		}

		successor := roster.Person{ID: "heir", Name: "Thư ký mới", Admin: true}
		for _, c := range []roster.Command{roster.SetPerson{Person: successor}, roster.RemovePerson{Person: "desk"}} {
			if err := fx.registry.Roster().Do(t.Context(), roster.Actor{IsOwner: true}, c); err != nil {
				t.Fatal(err)
			}
		}

		time.Sleep(time.Minute)
		fx.reopen()
		fx.mustSubmit("clerk", "m1", change)
	})
}

package engine_test

import (
	"context"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// addAccount adds an account of the given kind that is not in any meeting.
func (fx *fixture) addAccount(who string, kind roster.Kind) {
	fx.t.Helper()
	person := roster.Person{ID: roster.PersonID(who), Kind: kind, Name: "Màn hình " + who}
	if err := fx.registry.Roster().Do(context.Background(), roster.Actor{IsOwner: true}, roster.SetPerson{Person: person}); err != nil {
		fx.t.Fatal(err)
	}
}

// listedMeetings returns the IDs in a person's meeting list.
func (fx *fixture) listedMeetings(person string) (ids []string) {
	for _, m := range fx.registry.Catalog().Meetings(person) {
		ids = append(ids, m.ID)
	}
	return ids
}

func TestProjectorReceivesPublicStreams(t *testing.T) { // [A1a]
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.addAccount("left", roster.KindProjector)
		fx.addAccount("right", roster.KindProjector)
		fx.createDraft()

		for _, projector := range []string{"left", "right"} {
			assertEqual(t, "drafts on "+projector, fx.listedMeetings(projector), []string(nil))
			assertEqual(t, "a draft's streams for "+projector, len(fx.view(projector, "m1")), 0)
		}

		fx.mustSubmit("desk", "m1", meeting.Publish{})
		assertEqual(t, "published", fx.listedMeetings("left"), []string{"m1"})
		assertEqual(t, "streams before the sitting", len(fx.view("left", "m1")), 1)
		fx.mustSubmit("head", "m1", meeting.OpenSitting{})
		fx.mustSubmit("head", "m1", meeting.SetItemState{Item: "i1", To: meeting.Running})

		both := []*fakeSubscriber{
			fx.newSubscriberTo("left", "meeting/m1", "item/m1/i1"),
			fx.newSubscriberTo("right", "meeting/m1", "item/m1/i1", "item/m1/i2"),
		}
		for _, r := range both {
			r.takeMessages(t)
		}

		fx.mustSubmit("head", "m1", showPageCommand(2))
		for _, r := range both {
			expectMessages(t, r.personID, withoutPresence(r.takeMessages(t)), "event item/m1/i1 page.shown")
		}

		if _, ok, err := fx.registry.FileAccess().MayReadFile(context.Background(), "left", "m1", "i1", fakeHash("a")); !ok || err != nil {
			t.Errorf("the presented document: %v, %v", ok, err)
		}

		fx.mustSubmit("head", "m1", meeting.EndSitting{})
		assertEqual(t, "streams after the sitting", len(fx.view("left", "m1")), 1)
		fx.mustSubmit("head", "m1", meeting.Close{})
		assertEqual(t, "just closed", fx.listedMeetings("left"), []string{"m1"})
		time.Sleep(24 * time.Hour)
		assertEqual(t, "the day after", fx.listedMeetings("left"), []string(nil))
		assertEqual(t, "the member's", fx.listedMeetings("member"), []string{"m1"})
	})
}

func TestProjectorReceivesNoRestrictedItem(t *testing.T) { // [A1a] [A4]
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.addAccount("left", roster.KindProjector)
		fx.openSitting()
		r := fx.newSubscriberTo("left", "meeting/m1", "item/m1/i1", "item/m1/i2", "item/m1/i3")
		all := r.takeMessages(t)
		fx.mustSubmit("desk", "m1", meeting.PassChair{To: "deputy"})
		fx.mustSubmit("deputy", "m1", meeting.SetItemState{Item: "i2", To: meeting.Running})
		fx.mustSubmit("deputy", "m1", meeting.ShowPage{Item: "i2", PageRef: meeting.PageRef{Document: "d1", Page: 3}})

		all = append(all, r.takeMessages(t)...)
		for _, m := range all {
			if m.Stream == "item/m1/i2" && m.Code != protocol.CodeNotFound {
				t.Errorf("of the restricted item: %+v", m)
			}
			text := string(m.Snapshot) + string(m.Body)
			if strings.Contains(text, "Kín") || strings.Contains(text, "kin.pdf") || strings.Contains(text, fakeHash("b")) {
				t.Errorf("message leaks restricted content: %s", text)
			}
		}

		if _, ok, err := fx.registry.FileAccess().MayReadFile(context.Background(), "left", "m1", "i2", fakeHash("b")); ok || err != nil {
			t.Errorf("the restricted document: %v, %v", ok, err)
		}

		// An item becomes restricted while it is on the projector.
		fx.mustSubmit("deputy", "m1", meeting.SetItemState{Item: "i3", To: meeting.Running})
		r.takeMessages(t)
		fx.mustSubmit("desk", "m1", meeting.SetAudience{ID: "i3", Restricted: true})
		fx.mustSubmit("desk", "m1", meeting.ChangeItem{ID: "i3", Type: meeting.ItemOther, Details: meeting.ItemDetails{Title: "Kín rồi"}})
		got := withoutPresence(r.takeMessages(t))
		expectMessages(t, "the wall", got[:1], "stream_access_lost item/m1/i3 "+protocol.CodeNotFound)

		for _, m := range got {
			if strings.Contains(string(m.Body), "Kín") {
				t.Errorf("message leaks restricted content: %s", m.Body)
			}
		}
	})
}

func TestFormerProjectorIsUnsubscribed(t *testing.T) {
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.openSitting()
		fx.addAccount("left", roster.KindPerson)
		r := fx.newSubscriberTo("left", "meeting/m1")
		expectMessages(t, "a person", r.takeMessages(t), "stream meeting/m1 "+protocol.CodeNotFound)
		fx.addAccount("left", roster.KindProjector)
		synctest.Wait()
		r = fx.newSubscriberTo("left", "meeting/m1", "item/m1/i1")
		r.takeMessages(t)
		fx.addAccount("left", roster.KindPerson)
		synctest.Wait()
		assertEqual(t, "dropped", len(withoutPresence(r.takeMessages(t))), 2)
		fx.mustSubmit("head", "m1", showPageCommand(2))
		expectMessages(t, "afterwards", withoutPresence(r.takeMessages(t)))
		assertEqual(t, "the list", fx.listedMeetings("left"), []string(nil))
	})
}

func TestProjectorIsNotCountedAsFollower(t *testing.T) { // [N5]
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.addAccount("left", roster.KindProjector)
		fx.openSitting()
		head := fx.newSubscriberTo("head", "item/m1/i1")

		for _, who := range []string{"left", "wall", "member"} {
			fx.sendPresence(fx.newSubscriberTo(who, "item/m1/i1"), "item/m1/i1", protocol.Presence{
				Kind:      protocol.PresenceKindFollowingStatus,
				Following: true,
			})
		}

		time.Sleep(time.Second)
		var last string
		for _, m := range head.takeMessages(t) {
			if m.Type == protocol.TypePresence {
				last = string(m.Body)
			}
		}

		assertEqual(t, "followers", last, `{"kind":"follower_count","follower_count":1}`)
	})
}

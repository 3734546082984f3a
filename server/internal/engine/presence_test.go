package engine_test

import (
	"context"
	"math"
	"testing"
	"testing/synctest"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// takePresence returns the received presence messages of one kind.
func takePresence(t testingT, subscriber *fakeSubscriber, kind string) (out []protocol.Presence) {
	t.Helper()
	for _, m := range subscriber.takeMessages(t) {
		if m.Type != protocol.TypePresence {
			continue
		}
		var p protocol.Presence
		decode(t, m.Body, &p)
		if p.Kind == kind {
			out = append(out, p)
		}
	}

	return out
}

func (fx *fixture) sendPresence(subscriber *fakeSubscriber, stream string, presence protocol.Presence) {
	fx.t.Helper()
	must(fx.t, fx.registry.SendPresence(context.Background(), subscriber, stream, presence))
}

func followingStatusPresence(following bool) protocol.Presence {
	return protocol.Presence{Kind: protocol.PresenceKindFollowingStatus, Following: following}
}

func TestFollowerCounts(t *testing.T) { // [N5] [N6]
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.openSitting()
		head := fx.newSubscriberTo("head", "item/m1/i1")
		member := fx.newSubscriberTo("member", "item/m1/i1")
		phone := fx.newSubscriberTo("member", "item/m1/i1")
		deputy := fx.newSubscriberTo("deputy", "item/m1/i1")
		wall := fx.newSubscriberTo("wall", "item/m1/i1")
		time.Sleep(time.Second)

		for _, r := range []*fakeSubscriber{head, member, phone, deputy, wall} {
			r.takeMessages(t)
		}

		fx.sendPresence(head, "item/m1/i1", followingStatusPresence(true)) // the presenter follows nobody
		fx.sendPresence(wall, "item/m1/i1", followingStatusPresence(true)) // projectors are not counted
		fx.sendPresence(member, "item/m1/i1", followingStatusPresence(false))
		fx.sendPresence(phone, "item/m1/i1", followingStatusPresence(true)) // one person with two devices
		fx.sendPresence(deputy, "item/m1/i1", followingStatusPresence(false))
		time.Sleep(time.Second)
		assertEqual(t, "the presenter", takePresence(t, head, protocol.PresenceKindFollowerCount), []protocol.Presence{
			{Kind: protocol.PresenceKindFollowerCount, FollowerCount: 1, IndependentReaderCount: 1},
		})

		for name, r := range map[string]*fakeSubscriber{"member": member, "deputy": deputy, "wall": wall} {
			assertEqual(t, name, takePresence(t, r, protocol.PresenceKindFollowerCount), []protocol.Presence(nil))
		}

		fx.registry.UnsubscribeAll(phone)
		time.Sleep(time.Second)
		assertEqual(
			t,
			"without the phone",
			takePresence(t, head, protocol.PresenceKindFollowerCount),
			[]protocol.Presence{{Kind: protocol.PresenceKindFollowerCount, IndependentReaderCount: 2}},
		)

		fx.sendPresence(deputy, "item/m1/i1", followingStatusPresence(false)) // nothing new
		time.Sleep(time.Second)
		assertEqual(t, "nothing new", takePresence(t, head, protocol.PresenceKindFollowerCount), []protocol.Presence(nil))
	})
}

func TestOnlyPresenterSetsViewport(t *testing.T) { // [N7]
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.openSitting()
		head := fx.newSubscriberTo("head", "item/m1/i1")
		member := fx.newSubscriberTo("member", "item/m1/i1")
		time.Sleep(time.Second)
		member.takeMessages(t)

		view := protocol.Presence{
			Kind:           protocol.PresenceKindPresenterViewport,
			Document:       "d1",
			Version:        1,
			Page:           1,
			ViewportTop:    0.25,
			ViewportHeight: 0.5,
		}

		with := func(change func(*protocol.Presence)) protocol.Presence {
			v := view
			change(&v)
			return v
		}

		fx.sendPresence(member, "item/m1/i1", view)
		for _, bad := range []protocol.Presence{
			with(func(v *protocol.Presence) { v.Page = 2 }), with(func(v *protocol.Presence) { v.Document = "d2" }),
			with(func(v *protocol.Presence) { v.ViewportTop = -0.1 }), with(func(v *protocol.Presence) { v.ViewportHeight = 1.1 }),
			with(func(v *protocol.Presence) { v.ViewportTop = math.NaN() }), {Kind: "other"}, {},
		} {
			fx.sendPresence(head, "item/m1/i1", bad)
		}

		fx.sendPresence(head, "room", view)
		fx.sendPresence(head, "meeting/m1", view)
		fx.sendPresence(head, "item/m1/i3", view)                              // not subscribed
		fx.sendPresence(&fakeSubscriber{personID: "head"}, "item/m1/i1", view) // this connection is not subscribed
		fx.sendPresence(head, "item/m9/i1", view)                              // no such meeting
		time.Sleep(time.Second)
		assertEqual(t, "invalid viewports", takePresence(t, member, protocol.PresenceKindPresenterViewport), []protocol.Presence(nil))

		for i := range 100 { // fast scrolling
			fx.sendPresence(head, "item/m1/i1", with(func(v *protocol.Presence) {
				v.ViewportTop = float64(i) / 100
				v.FollowerCount = 99
			}))
		}

		time.Sleep(time.Second)
		last := with(func(v *protocol.Presence) { v.ViewportTop = 0.99 })
		assertEqual(t, "only the newest counts", takePresence(t, member, protocol.PresenceKindPresenterViewport), []protocol.Presence{last})
		late := fx.newSubscriberTo("deputy", "item/m1/i1")
		time.Sleep(time.Second)
		assertEqual(t, "late subscriber", takePresence(t, late, protocol.PresenceKindPresenterViewport), []protocol.Presence{last})

		assertEqual(
			t,
			"existing subscriber after another joins",
			takePresence(t, member, protocol.PresenceKindPresenterViewport),
			[]protocol.Presence(nil),
		)

		fx.mustSubmit("head", "m1", showPageCommand(2))
		later := fx.newSubscriberTo("clerk", "item/m1/i1")
		time.Sleep(time.Second)

		assertEqual(
			t,
			"of a page that was turned",
			takePresence(t, later, protocol.PresenceKindPresenterViewport),
			[]protocol.Presence(nil),
		)
	})
}

func TestPresenceIsSentOnlyToItemAudience(t *testing.T) { // [N2]
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.openSitting()
		head := fx.newSubscriberTo("head", "item/m1/i1")
		guest := fx.newSubscriberTo("guest", "item/m1/i1")
		fx.sendPresence(guest, "item/m1/i1", followingStatusPresence(true))
		time.Sleep(time.Second)
		assertEqual(t, "with the guest", takePresence(t, head, protocol.PresenceKindFollowerCount), []protocol.Presence{
			{Kind: protocol.PresenceKindFollowerCount, FollowerCount: 1},
		})
		fx.mustSubmit("desk", "m1", meeting.SetAudience{ID: "i1"})
		time.Sleep(time.Second)
		guest.takeMessages(t)

		assertEqual(
			t,
			"without the guest",
			takePresence(t, head, protocol.PresenceKindFollowerCount),
			[]protocol.Presence{{Kind: protocol.PresenceKindFollowerCount}},
		)

		fx.sendPresence(guest, "item/m1/i1", followingStatusPresence(true))
		fx.sendPresence(head, "item/m1/i1", protocol.Presence{
			Kind:           protocol.PresenceKindPresenterViewport,
			Document:       "d1",
			Version:        1,
			Page:           1,
			ViewportHeight: 1,
		})

		time.Sleep(time.Second)
		expectMessages(t, "the guest", guest.takeMessages(t))
		assertEqual(
			t,
			"counts after a removed guest's update",
			takePresence(t, head, protocol.PresenceKindFollowerCount),
			[]protocol.Presence(nil),
		)
	})
}

// A device sends its viewport right after turning the page, so a busy server takes both in one batch.
func TestPresenceFollowsAPageTurnOfTheSameBatch(t *testing.T) { // [N7]
	for _, kind := range []string{protocol.PresenceKindPresenterViewport, protocol.PresenceKindLaserPointer} {
		withFixture(t, func(t *testing.T, fx *fixture) {
			fx.openSitting()
			head := fx.newSubscriberTo("head", "item/m1/i1")
			member := fx.newSubscriberTo("member", "item/m1/i1")

			release := fx.log.blockAppends()
			fx.send(fx.nextCommandKey("head"), "m1", showPageCommand(2))
			synctest.Wait()
			fx.send(fx.nextCommandKey("head"), "m1", showPageCommand(3))
			fx.sendPresence(head, "item/m1/i1", protocol.Presence{Kind: kind, Document: "d1", Version: 1, Page: 3})
			release()
			time.Sleep(time.Second)

			assertEqual(t, kind, takePresence(t, member, kind), []protocol.Presence{{Kind: kind, Document: "d1", Version: 1, Page: 3}})
		})
	}
}

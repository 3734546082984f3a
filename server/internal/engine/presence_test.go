package engine_test

import (
	"context"
	"math"
	"testing"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// presences returns the received presence messages of one kind.
func presences(t tester, r *fakeSubscriber, kind string) (out []protocol.Presence) {
	t.Helper()
	for _, m := range r.take(t) {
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

func (p *fixture) sendPresence(r *fakeSubscriber, stream string, what protocol.Presence) {
	p.t.Helper()
	must(p.t, p.registry.SendPresence(context.Background(), r, stream, what))
}

func reading(following bool) protocol.Presence {
	return protocol.Presence{Kind: protocol.PresenceReading, Following: following}
}

func TestFollowerCounts(t *testing.T) { // [N5] [N6]
	withFixture(t, func(t *testing.T, p *fixture) {
		p.openSitting()
		head, member, phone := p.join("head", "item/m1/i1"), p.join("member", "item/m1/i1"), p.join("member", "item/m1/i1")
		deputy, wall := p.join("deputy", "item/m1/i1"), p.join("wall", "item/m1/i1")
		time.Sleep(time.Second)
		for _, r := range []*fakeSubscriber{head, member, phone, deputy, wall} {
			r.take(t)
		}
		p.sendPresence(head, "item/m1/i1", reading(true)) // the presenter follows nobody
		p.sendPresence(wall, "item/m1/i1", reading(true)) // and a screen is nobody
		p.sendPresence(member, "item/m1/i1", reading(false))
		p.sendPresence(phone, "item/m1/i1", reading(true)) // one person with two devices
		p.sendPresence(deputy, "item/m1/i1", reading(false))
		time.Sleep(time.Second)
		assertEqual(t, "the presenter", presences(t, head, protocol.PresenceFollowers), []protocol.Presence{{Kind: protocol.PresenceFollowers, Followers: 1, Independent: 1}})
		for name, r := range map[string]*fakeSubscriber{"member": member, "deputy": deputy, "wall": wall} {
			assertEqual(t, name, presences(t, r, protocol.PresenceFollowers), []protocol.Presence(nil))
		}
		p.registry.UnsubscribeAll(phone)
		time.Sleep(time.Second)
		assertEqual(t, "without the phone", presences(t, head, protocol.PresenceFollowers), []protocol.Presence{{Kind: protocol.PresenceFollowers, Independent: 2}})
		p.sendPresence(deputy, "item/m1/i1", reading(false)) // nothing new
		time.Sleep(time.Second)
		assertEqual(t, "nothing new", presences(t, head, protocol.PresenceFollowers), []protocol.Presence(nil))
	})
}

func TestOnlyPresenterSetsViewport(t *testing.T) { // [N7]
	withFixture(t, func(t *testing.T, p *fixture) {
		p.openSitting()
		head, member := p.join("head", "item/m1/i1"), p.join("member", "item/m1/i1")
		time.Sleep(time.Second)
		member.take(t)
		view := protocol.Presence{Kind: protocol.PresenceView, Document: "d1", Version: 1, Page: 1, Top: 0.25, Height: 0.5}
		with := func(change func(*protocol.Presence)) protocol.Presence { v := view; change(&v); return v }
		p.sendPresence(member, "item/m1/i1", view)
		for _, bad := range []protocol.Presence{
			with(func(v *protocol.Presence) { v.Page = 2 }), with(func(v *protocol.Presence) { v.Document = "d2" }),
			with(func(v *protocol.Presence) { v.Top = -0.1 }), with(func(v *protocol.Presence) { v.Height = 1.1 }),
			with(func(v *protocol.Presence) { v.Top = math.NaN() }), {Kind: "other"}, {},
		} {
			p.sendPresence(head, "item/m1/i1", bad)
		}
		p.sendPresence(head, "room", view)
		p.sendPresence(head, "meeting/m1", view)
		p.sendPresence(head, "item/m1/i3", view)                         // not followed
		p.sendPresence(&fakeSubscriber{who: "head"}, "item/m1/i1", view) // nor here
		p.sendPresence(head, "item/m9/i1", view)                         // no such meeting
		time.Sleep(time.Second)
		assertEqual(t, "what is not to be believed", presences(t, member, protocol.PresenceView), []protocol.Presence(nil))
		for i := range 100 { // a finger on the page
			p.sendPresence(head, "item/m1/i1", with(func(v *protocol.Presence) { v.Top = float64(i) / 100; v.Followers = 99 }))
		}
		time.Sleep(time.Second)
		last := with(func(v *protocol.Presence) { v.Top = 0.99 })
		assertEqual(t, "only the newest counts", presences(t, member, protocol.PresenceView), []protocol.Presence{last})
		late := p.join("deputy", "item/m1/i1")
		time.Sleep(time.Second)
		assertEqual(t, "who comes late", presences(t, late, protocol.PresenceView), []protocol.Presence{last})
		assertEqual(t, "who was there is not told again for each who comes", presences(t, member, protocol.PresenceView), []protocol.Presence(nil))
		p.mustDo("head", "m1", show(2))
		later := p.join("clerk", "item/m1/i1")
		time.Sleep(time.Second)
		assertEqual(t, "of a page that was turned", presences(t, later, protocol.PresenceView), []protocol.Presence(nil))
	})
}

func TestPresenceStaysInTheAudience(t *testing.T) { // [N2]
	withFixture(t, func(t *testing.T, p *fixture) {
		p.openSitting()
		head, guest := p.join("head", "item/m1/i1"), p.join("guest", "item/m1/i1")
		p.sendPresence(guest, "item/m1/i1", reading(true))
		time.Sleep(time.Second)
		assertEqual(t, "with the guest", presences(t, head, protocol.PresenceFollowers), []protocol.Presence{{Kind: protocol.PresenceFollowers, Followers: 1}})
		p.mustDo("desk", "m1", meeting.SetAudience{ID: "i1"})
		time.Sleep(time.Second)
		guest.take(t)
		assertEqual(t, "without the guest", presences(t, head, protocol.PresenceFollowers), []protocol.Presence{{Kind: protocol.PresenceFollowers}})
		p.sendPresence(guest, "item/m1/i1", reading(true))
		p.sendPresence(head, "item/m1/i1", protocol.Presence{Kind: protocol.PresenceView, Document: "d1", Version: 1, Page: 1, Height: 1})
		time.Sleep(time.Second)
		expect(t, "the guest", guest.take(t))
		assertEqual(t, "the guest's word", presences(t, head, protocol.PresenceFollowers), []protocol.Presence(nil))
	})
}

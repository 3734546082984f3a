package engine_test

import (
	"slices"
	"testing"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/protocol"
)

// Ballots are batched for other devices. A voter receives their own ballot before its result, and other events are not
// delayed.
func TestBallotsAreBatched(t *testing.T) { // [S3a] [C5]
	for _, mode := range []poll.Mode{poll.NamedLive, poll.NamedAfterResult} {
		t.Run(string(mode), func(t *testing.T) {
			withFixture(t, func(t *testing.T, p *fixture) {
				people := p.openWithVoters(100)
				p.openVote(mode, nil)
				const stream = "item/m1/i1"
				joins := func(who string, revision int) *fakeSubscriber {
					r := &fakeSubscriber{who: who, revision: revision}
					p.subscribe(r, protocol.Position{Stream: stream})
					return r
				}
				now, older := joins("member", protocol.Revision), joins("member", 0)
				var voters []*fakeSubscriber
				for _, who := range people {
					voters = append(voters, joins(who, protocol.Revision))
				}
				begun := p.view("member", "m1")[stream].Seq
				for i, who := range people {
					p.cast(who, i%2)
					heard := events(voters[i].take(t))
					if len(heard) == 0 || heard[len(heard)-1].By != who {
						t.Fatalf("%s has his answer, and of his ballot he has not heard", who)
					}
					time.Sleep(10 * time.Millisecond)
				}
				p.mustDo("head", "m1", show(2)) // at once, and after the ballots

				got := withoutPresence(now.take(t))
				if n := len(got) - 1; n > 25 {
					t.Errorf("%d messages for %d ballots in a second", n, len(people))
				}
				all := events(got)
				if n := len(events(older.take(t))); n != len(all) || n != len(people)+1 {
					t.Errorf("%d events, and %d for an older program", len(all), n)
				}
				s, err := meeting.State{}.RestoreItem("i1", got[0].Snapshot)
				must(t, err)
				for i, e := range all {
					if e.Seq != begun+uint64(i)+1 {
						t.Fatalf("event %d comes as number %d", e.Seq, i)
					}
					s = meeting.Apply(s, event(t, protocol.Message{Stream: stream, Seq: e.Seq, Command: e.Command, At: e.At, By: e.By, For: e.For, Body: e.Body}))
				}
				held, err := s.ItemSnapshot("i1")
				must(t, err)
				if want := p.view("member", "m1")[stream].Snapshot; string(held) != string(want) {
					t.Errorf("folded %s\nserver %s", held, want)
				}
			})
		})
	}
}

func TestBallotIntervalGrowsWithAudience(t *testing.T) { // [S3a]
	withFixture(t, func(t *testing.T, p *fixture) {
		people := p.openWithVoters(100)
		p.openVote(poll.NamedLive, nil)
		var r *fakeSubscriber
		for range 1000 {
			r = &fakeSubscriber{who: "member", revision: protocol.Revision}
			p.subscribe(r, protocol.Position{Stream: "item/m1/i1"})
		}
		r.take(t)
		for _, who := range people {
			p.cast(who, 0)
			time.Sleep(10 * time.Millisecond)
		}
		time.Sleep(201 * time.Millisecond)
		if got := withoutPresence(r.take(t)); len(got) > 7 || len(events(got)) != len(people) {
			t.Errorf("%d ballots of a second came in %d messages", len(events(got)), len(got))
		}
	})
}

func TestLateSubscriberMissesNoBallot(t *testing.T) { // [S3] [R3]
	withFixture(t, func(t *testing.T, p *fixture) {
		people := p.openWithVoters(3)
		p.openVote(poll.NamedLive, nil)
		first := p.join("member", "item/m1/i1")
		p.cast(people[0], 0)
		p.cast(people[1], 0)
		late := p.join("member", "item/m1/i1")
		p.cast(people[2], 0)
		time.Sleep(time.Second)
		if n := len(events(first.take(t))); n != 3 {
			t.Errorf("who was there heard of %d ballots", n)
		}
		got := withoutPresence(late.take(t))
		all := slices.DeleteFunc(events(got), func(e protocol.Event) bool { return e.Seq <= got[0].Seq })
		if len(all) != 1 || all[0].Seq != got[0].Seq+1 {
			t.Errorf("who came later has %d and got %+v", got[0].Seq, all)
		}
	})
}

// Old clients take one event per message and have a bounded queue, so their ballots are not buffered.
func TestOldClientGetsBallotsUnbuffered(t *testing.T) { // [S3a]
	withFixture(t, func(t *testing.T, p *fixture) {
		people := p.openWithVoters(20)
		p.openVote(poll.NamedLive, nil)
		voter, other := p.join(people[3], "item/m1/i1"), p.join("member", "item/m1/i1")
		for _, r := range []*fakeSubscriber{voter, other} {
			r.take(t)
		}
		for _, who := range people { // within a moment
			p.cast(who, 0)
			expect(t, "the voter", voter.take(t), "event item/m1/i1 vote.cast")
			expect(t, "who has not voted", other.take(t), "event item/m1/i1 vote.cast")
		}
		time.Sleep(time.Second)
		expect(t, "the voter, later", withoutPresence(voter.take(t)))
		expect(t, "who has not voted, later", withoutPresence(other.take(t)))
	})
}

// events extracts the events from messages, in order.
func events(all []protocol.Message) (out []protocol.Event) {
	for _, m := range all {
		switch m.Type {
		case protocol.TypeEvent:
			out = append(out, protocol.Event{Seq: m.Seq, Command: m.Command, At: m.At, By: m.By, For: m.For, Body: m.Body})
		case protocol.TypeEvents:
			out = append(out, m.Events...)
		}
	}
	return out
}

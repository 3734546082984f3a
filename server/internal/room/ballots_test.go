package room_test

import (
	"slices"
	"testing"
	"time"

	"phonghop/shared/meeting"
	"phonghop/shared/poll"
	"phonghop/shared/protocol"
)

// Where many vote one after the other, each device gets a few messages and not
// one for each ballot. The voter hears of his own before its answer, and nothing
// else waits for ballots.
func TestManyBallotsAreFewMessages(t *testing.T) { // [S3a] [C5]
	for _, mode := range []poll.Mode{poll.NamedLive, poll.NamedAfterResult} {
		t.Run(string(mode), func(t *testing.T) {
			inRoom(t, func(t *testing.T, p *place) {
				people := p.crowded(100)
				p.ask(mode, nil)
				const stream = "item/m1/i1"
				joins := func(who string, revision int) *reader {
					r := &reader{who: who, revision: revision}
					p.subscribe(r, protocol.Position{Stream: stream})
					return r
				}
				now, older := joins("member", protocol.Revision), joins("member", 0)
				var voters []*reader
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
				p.must("head", "m1", show(2)) // at once, and after the ballots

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

// The larger the hall, the less often it hears of ballots, and none of them late by more than a moment.
func TestALargeHallHearsOfBallotsLessOften(t *testing.T) { // [S3a]
	inRoom(t, func(t *testing.T, p *place) {
		people := p.crowded(100)
		p.ask(poll.NamedLive, nil)
		var r *reader
		for range 1000 {
			r = &reader{who: "member", revision: protocol.Revision}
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

// Who comes while ballots are still to be told misses none.
func TestWhoComesBetweenBallots(t *testing.T) { // [S3] [R3]
	inRoom(t, func(t *testing.T, p *place) {
		people := p.crowded(3)
		p.ask(poll.NamedLive, nil)
		first := p.joins("member", "item/m1/i1")
		p.cast(people[0], 0)
		p.cast(people[1], 0)
		late := p.joins("member", "item/m1/i1")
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

// An older program gets one event in a message, and only so many find room in
// what waits for a device: it hears of each ballot at once.
func TestAnOlderProgramHearsOfEachBallotAtOnce(t *testing.T) { // [S3a]
	inRoom(t, func(t *testing.T, p *place) {
		people := p.crowded(20)
		p.ask(poll.NamedLive, nil)
		voter, other := p.joins(people[3], "item/m1/i1"), p.joins("member", "item/m1/i1")
		for _, r := range []*reader{voter, other} {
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

// events are those of messages, in their order.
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

package engine_test

import (
	"slices"
	"testing"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/protocol"
)

// Ballots are sent to other devices in batches. A voter receives their own ballot event before the result of their
// command. Other events are not delayed.
func TestBallotsAreBatched(t *testing.T) { // [S3a] [C5]
	for _, mode := range []poll.Mode{poll.NamesShownLive, poll.NamesShownAfterResult} {
		t.Run(string(mode), func(t *testing.T) {
			withFixture(t, func(t *testing.T, fx *fixture) {
				people := fx.openMeetingWithVoters(100)
				fx.openVote(mode, nil)
				const stream = "item/m1/i1"
				observer := fx.newSubscriberTo("member", stream)

				var voters []*fakeSubscriber
				for _, who := range people {
					voters = append(voters, fx.newSubscriberTo(who, stream))
				}

				startSeq := fx.view("member", "m1")[stream].Seq
				for i, who := range people {
					fx.castBallot(who, i%2)
					received := eventsOf(voters[i].takeMessages(t))
					if len(received) == 0 || received[len(received)-1].By != who {
						t.Fatalf("%s got the result before their own ballot event", who)
					}
					time.Sleep(10 * time.Millisecond)
				}

				fx.mustSubmit("head", "m1", showPageCommand(2)) // sent at once, after the buffered ballots

				got := withoutPresence(observer.takeFrames(t))
				if n := len(got) - 1; n > 25 {
					t.Errorf("%d messages for %d ballots in a second", n, len(people))
				}

				all := eventsOf(got)
				if len(all) != len(people)+1 {
					t.Errorf("got %d events, want one per command", len(all))
				}

				s, err := meeting.State{}.Restore(meeting.ItemStream("i1"), got[0].Snapshot)
				must(t, err)
				for i, e := range all {
					if e.Seq != startSeq+uint64(i)+1 {
						t.Fatalf("event with seq %d is out of order at index %d", e.Seq, i)
					}

					s = meeting.Apply(s, decodeEvent(t, protocol.Message{
						Stream:  stream,
						Seq:     e.Seq,
						Command: e.Command,
						At:      e.At,
						By:      e.By,
						For:     e.For,
						Body:    e.Body,
					}))
				}

				snapshot, err := s.Snapshot(meeting.ItemStream("i1"))
				must(t, err)
				if want := fx.view("member", "m1")[stream].Snapshot; string(snapshot) != string(want) {
					t.Errorf("folded %s\nserver %s", snapshot, want)
				}
			})
		})
	}
}

func TestBallotIntervalGrowsWithAudience(t *testing.T) { // [S3a]
	withFixture(t, func(t *testing.T, fx *fixture) {
		people := fx.openMeetingWithVoters(100)
		fx.openVote(poll.NamesShownLive, nil)

		var r *fakeSubscriber
		for range 1000 {
			r = &fakeSubscriber{personID: "member"}
			fx.subscribe(r, protocol.Position{Stream: "item/m1/i1"})
		}

		r.takeMessages(t)
		for _, who := range people {
			fx.castBallot(who, 0)
			time.Sleep(10 * time.Millisecond)
		}

		time.Sleep(201 * time.Millisecond)
		if got := withoutPresence(r.takeFrames(t)); len(got) > 7 || len(eventsOf(got)) != len(people) {
			t.Errorf("%d ballots of a second came in %d messages", len(eventsOf(got)), len(got))
		}
	})
}

func TestLateSubscriberMissesNoBallot(t *testing.T) { // [S3] [R3]
	withFixture(t, func(t *testing.T, fx *fixture) {
		people := fx.openMeetingWithVoters(3)
		fx.openVote(poll.NamesShownLive, nil)
		first := fx.newSubscriberTo("member", "item/m1/i1")
		fx.castBallot(people[0], 0)
		fx.castBallot(people[1], 0)
		late := fx.newSubscriberTo("member", "item/m1/i1")
		fx.castBallot(people[2], 0)
		time.Sleep(time.Second)
		if n := len(eventsOf(first.takeMessages(t))); n != 3 {
			t.Errorf("early subscriber got %d ballots, want 3", n)
		}

		got := withoutPresence(late.takeMessages(t))
		all := slices.DeleteFunc(eventsOf(got), func(e protocol.Event) bool { return e.Seq <= got[0].Seq })
		if len(all) != 1 || all[0].Seq != got[0].Seq+1 {
			t.Errorf("late subscriber at seq %d got %+v, want only the next event", got[0].Seq, all)
		}
	})
}

// eventsOf extracts the events from messages, in order.
func eventsOf(messages []protocol.Message) (out []protocol.Event) {
	for _, m := range messages {
		switch m.Type {
		case protocol.TypeEvent:
			out = append(out, protocol.Event{Seq: m.Seq, Command: m.Command, At: m.At, By: m.By, For: m.For, Body: m.Body})
		case protocol.TypeEvents:
			out = append(out, m.Events...)
		}
	}

	return out
}

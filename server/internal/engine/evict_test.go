package engine_test

import (
	"context"
	"fmt"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/roomclock"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/protocol"
)

func TestIdleMeetingIsEvicted(t *testing.T) {
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.openSitting()
		r := fx.newSubscriberTo("member", "item/m1/i1")
		time.Sleep(10 * engine.IdleCheckInterval)
		if got := fx.registry.LoadedMeetingIDs(); !slices.Equal(got, []string{"m1"}) {
			t.Fatalf("Running() = %q, want m1, which has a subscriber", got)
		}

		fx.registry.UnsubscribeAll(r)
		key := fx.nextCommandKey("head")
		first := <-fx.send(key, "m1", showPageCommand(3))
		before := fx.view("desk", "m1")
		list := fx.registry.Catalog().Meetings("desk")
		time.Sleep(3 * engine.IdleCheckInterval)
		if got := fx.registry.LoadedMeetingIDs(); len(got) > 0 {
			t.Fatalf("still in memory: %q", got)
		}

		assertEqual(t, "the list", fx.registry.Catalog().Meetings("desk"), list)
		assertEqual(t, "view", fx.view("desk", "m1"), before)
		assertEqual(t, "the same command again", <-fx.send(key, "m1", showPageCommand(3)), first)
		assertEqual(t, "view after the retry", fx.view("desk", "m1"), before)
		r = fx.newSubscriberTo("member", "item/m1/i1")
		r.takeMessages(t)
		fx.mustSubmit("head", "m1", showPageCommand(4))
		expectMessages(t, "the next page", withoutPresence(r.takeMessages(t)), "event item/m1/i1 page.shown")
	})
}

// Clients disconnect all the time in a busy room. A disconnect resets the idle time only of the meetings that the
// client was subscribed to. Other idle meetings are still evicted from memory on time.
func TestDisconnectDoesNotDelayOtherEvictions(t *testing.T) {
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.openSitting()
		r := fx.newSubscriberTo("member", "item/m1/i1")
		time.Sleep(3*engine.IdleCheckInterval - time.Second)
		fx.registry.UnsubscribeAll(r)
		time.Sleep(time.Minute)
		assertEqual(t, "running right after the disconnect", fx.registry.LoadedMeetingIDs(), []string{"m1"})

		for range 10 {
			fx.registry.UnsubscribeAll(&fakeSubscriber{personID: "head"})
			time.Sleep(engine.IdleCheckInterval / 4)
		}

		if got := fx.registry.LoadedMeetingIDs(); len(got) > 0 {
			t.Errorf("still in memory: %q", got)
		}
	})
}

func TestEvictionIsFasterAboveLimit(t *testing.T) {
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.openSitting()
		r := fx.newSubscriberTo("member", "item/m1/i1")

		const many = 10 * engine.MaxMeetingsInMemory
		for i := range many {
			fx.mustSubmit("desk", fmt.Sprint("old", i), meeting.Create{Description: meeting.Description{Title: "Phiên họp cũ"}})
			synctest.Wait()
			if got := fx.registry.LoadedMeetingIDs(); len(got) > 3*engine.MaxMeetingsInMemory || !slices.Contains(got, "m1") {
				t.Fatalf("after %d: %q", i, got)
			}
		}

		for i := range many {
			if v := fx.view("desk", fmt.Sprint("old", i)); len(v) == 0 {
				t.Fatalf("meeting %d is empty after eviction", i)
			}
		}

		r.takeMessages(t)
		fx.mustSubmit("head", "m1", showPageCommand(4))
		expectMessages(t, "subscriber", withoutPresence(r.takeMessages(t)), "event item/m1/i1 page.shown")
	})
}

func TestTimedVotePreventsEviction(t *testing.T) {
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.openSitting()
		long := namedVotePlan(true, false)
		long.Seconds = int((4 * engine.IdleCheckInterval).Seconds())
		fx.mustSubmit("desk", "m1", meeting.PrepareVote{Item: "i1", Vote: "v1", Plan: long})
		fx.mustSubmit("head", "m1", meeting.OpenVote{Item: "i1", Vote: "v1"})
		time.Sleep(3 * engine.IdleCheckInterval)
		if got := fx.registry.LoadedMeetingIDs(); len(got) != 1 {
			t.Fatalf("running: %q", got)
		}

		time.Sleep(4 * engine.IdleCheckInterval)
		if got := fx.registry.LoadedMeetingIDs(); len(got) > 0 {
			t.Errorf("after the vote still in memory: %q", got)
		}
		if s := fx.voteView("head"); s.Voting.State != meeting.Tallied {
			t.Errorf("the vote is %s", s.Voting.State)
		}
	})
}

func TestRequestDuringEvictionIsNotLost(t *testing.T) { // [C5] [S3]
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.openSitting()
		start := fx.view("head", "m1")["item/m1/i1"].Seq
		const rounds, perRound = 50, 3
		for i := range rounds {
			fx.registry.EvictIdle()
			fx.view("head", "m1") // loads the actor; the second idle check is the first to find it idle

			r := &fakeSubscriber{personID: "member"}
			done := make(chan engine.CommandResult, perRound)
			for n := range perRound {
				go func() {
					time.Sleep(2 * engine.IdleCheckInterval)
					if n == 0 {
						if err := fx.registry.Subscribe(context.Background(), r, protocol.Position{Stream: "item/m1/i1"}); err != nil {
							t.Error(err)
						}
					}

					err := fx.registry.Submit(context.Background(), "m1", engine.Command{
						Key: engine.CommandKey{
							PersonID:  "head",
							ClientID:  "c",
							CommandID: string(rune('a'+n)) + time.Now().Format("150405"),
						},
						Actor:    meeting.Actor{Person: "head"},
						Payload:  meeting.RecallFollowers{Item: "i1"},
						OnResult: func(r engine.CommandResult) { done <- r },
					})
					if err != nil {
						t.Error(err)
					}
				}()
			}

			for range perRound {
				if a := <-done; a.Code != "" {
					t.Fatalf("%+v", a)
				}
			}

			now := fx.view("head", "m1")["item/m1/i1"].Seq
			if want := start + uint64((i+1)*perRound); now != want {
				t.Fatalf("the stream is at %d, want %d", now, want)
			}

			all := withoutPresence(r.takeMessages(t))
			if len(all) == 0 || all[0].Type != protocol.TypeStream || all[0].Seq+uint64(len(all)-1) != now {
				t.Fatalf("the reader has %q up to %d, want all to %d", describeMessages(all), all[0].Seq, now)
			}

			fx.registry.UnsubscribeAll(r)
		}
	})
}

// evictingFileStore evicts meetings during a file lookup.
type evictingFileStore struct {
	fakeFiles
	evict func()
}

func (a evictingFileStore) File(ctx context.Context, hash string) (engine.FileInfo, bool, error) {
	a.evict()
	return a.fakeFiles.File(ctx, hash)
}

func TestInFlightCommandReloadsEvictedMeeting(t *testing.T) { // [C5]
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.openSitting()
		fx.registry.Close()
		times := 0
		var err error

		fx.registry, err = engine.Open(
			context.Background(),
			engine.Options{Log: fx.log, Clock: roomclock.Simulated(time.Now), Files: evictingFileStore{fx.files, func() {
				times++
				if times == 1 {
					fx.registry.EvictIdle()
					if got := fx.registry.LoadedMeetingIDs(); len(got) > 0 {
						t.Errorf("running: %q", got)
					}
				}
			}}},
		)

		must(t, err)
		before := fx.view("desk", "m1")["item/m1/i1"].Seq
		fx.mustSubmit("desk", "m1", meeting.AttachDocument{Item: "i1", Document: "d7", Hash: fakeHash("b"), Name: "b.pdf"})
		if now := fx.view("desk", "m1")["item/m1/i1"].Seq; now != before+1 || times < 2 {
			t.Errorf("seq went from %d to %d with %d file lookups, want one event and at least 2 lookups", before, now, times)
		}
	})
}

func TestCancelledVoteAllowsEviction(t *testing.T) {
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.openSitting()
		fx.openVote(poll.Secret, nil)
		fx.mustSubmit("member", "m1", meeting.TakeBallot{Item: "i1", Vote: "v1"})
		fx.mustSubmit("head", "m1", meeting.CloseVote{Item: "i1", Vote: "v1"})
		fx.mustSubmit("head", "m1", meeting.CancelVote{Item: "i1", Vote: "v1", Reason: "Mở nhầm"})
		time.Sleep(4 * engine.IdleCheckInterval)
		if got := fx.registry.LoadedMeetingIDs(); len(got) > 0 {
			t.Errorf("still in memory: %q", got)
		}
	})
}

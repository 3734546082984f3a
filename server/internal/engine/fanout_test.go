package engine_test

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"testing/synctest"

	"phonghop/server/internal/engine"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// takeEncodedFrameCount returns how many shared frames were encoded since the last call.
func (fx *fixture) takeEncodedFrameCount() (n int) {
	fx.mu.Lock()
	defer fx.mu.Unlock()
	for _, times := range fx.encodeCountByMessage {
		n += times
	}
	clear(fx.encodeCountByMessage)
	return n
}

// Clients that subscribe from one stream position share one response, which is encoded only once. The encoding runs
// outside the meeting's goroutine.
func TestSubscribeResponseIsEncodedOnce(t *testing.T) { // [S3] [R2]
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.openSitting()
		fx.mustSubmit("head", "m1", showPageCommand(2))
		streams := []string{"room", "meeting/m1", "item/m1/i1"}

		subscribeMany := func(positions ...protocol.Position) (all []*fakeSubscriber) {
			fx.takeEncodedFrameCount()
			for range 200 {
				r := &fakeSubscriber{personID: "member"}
				for _, at := range positions {
					must(t, fx.registry.Subscribe(context.Background(), r, at))
				}
				all = append(all, r)
			}

			fx.waitIdle("m1")
			if n := fx.takeEncodedFrameCount(); n != 0 {
				t.Errorf("%d messages were encoded before anybody sent one", n)
			}

			for _, r := range all {
				if got := withoutPresence(r.takeMessages(t)); len(got) != len(positions) {
					t.Fatalf("got %q", describeMessages(got))
				}
			}

			if n := fx.takeEncodedFrameCount(); n != len(positions) {
				t.Errorf("%d encodings of %d streams for %d devices", n, len(positions), len(all))
			}

			return all
		}

		var fresh, resuming, old []protocol.Position
		for _, name := range streams {
			at := protocol.Position{Stream: name}
			fresh = append(fresh, at)
			at.Epoch = "epoch-0"
			at.Seq = 3
			old = append(old, at)
		}

		seq := fx.view("member", "m1")["item/m1/i1"].Seq
		resuming = append(resuming, protocol.Position{Stream: "item/m1/i1", Epoch: fx.firstEpoch, Seq: seq - 1})
		subscribeMany(fresh...)
		subscribeMany(resuming...)
		subscribeMany(old...)

		// An event invalidates the cached response.
		fx.mustSubmit("head", "m1", showPageCommand(3))
		r := fx.newSubscriberTo("member", "item/m1/i1")
		if m := takeStreamMessage(t, r); m.Seq != seq+1 {
			t.Errorf("seq = %d, want %d", m.Seq, seq+1)
		}
	})
}

// A subscribe request that is queued between two commands does not force an early commit. The commands are still
// committed in one batch.
func TestSubscribeDoesNotSplitBatch(t *testing.T) { // [S3] [C5]
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.openSitting()
		release := fx.log.blockAppends()
		first := fx.send(fx.nextCommandKey("head"), "m1", showPageCommand(2))
		synctest.Wait() // the first batch is being written; later commands form the next batch
		before := fx.log.AppendCount()

		var results []<-chan engine.CommandResult
		var all []*fakeSubscriber
		for i := range 50 {
			r := &fakeSubscriber{personID: "member"}
			must(t, fx.registry.Subscribe(context.Background(), r, protocol.Position{Stream: "item/m1/i1"}))
			all = append(all, r)
			results = append(results, fx.send(fx.nextCommandKey("head"), "m1", showPageCommand(3+i%2)))
		}

		release()
		for _, a := range append(results, first) {
			if r := <-a; r.Code != "" {
				t.Errorf("%+v", r)
			}
		}

		if n := fx.log.AppendCount() - before; n != 2 {
			t.Errorf("got %d writes for the queued commands, want 2", n)
		}

		last := fx.view("member", "m1")["item/m1/i1"]
		for _, r := range all { // no subscriber misses an event
			got := withoutPresence(r.takeMessages(t))
			s, err := meeting.State{}.Restore(meeting.ItemStream("i1"), got[0].Snapshot)
			must(t, err)

			for i, e := range got[1:] {
				if e.Seq != got[0].Seq+uint64(i)+1 {
					t.Fatal(fmt.Sprint(e.Seq, " after ", got[0].Seq, " and ", i, " events"))
				}
				s = meeting.Apply(s, decodeEvent(t, e))
			}

			snapshot, err := s.Snapshot(meeting.ItemStream("i1"))
			must(t, err)
			if string(snapshot) != string(last.Snapshot) {
				t.Fatalf("folded %s\nserver %s", snapshot, last.Snapshot)
			}
		}
	})
}

// Events committed together are sent in one message.
func TestBatchIsSentAsOneMessage(t *testing.T) { // [S3a] [M5]
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.openSitting()
		subscriber := fx.newSubscriberTo("member", "item/m1/i1")
		subscriber.takeMessages(t)
		fx.takeEncodedFrameCount()
		release := fx.log.blockAppends()
		results := []<-chan engine.CommandResult{fx.send(fx.nextCommandKey("head"), "m1", showPageCommand(2))}
		synctest.Wait() // the first batch is being written; later commands form the next batch

		const pages = 50
		for i := range pages {
			results = append(results, fx.send(fx.nextCommandKey("head"), "m1", showPageCommand(3+i%2)))
		}

		release()
		for _, a := range results {
			<-a
		}

		if n := fx.takeEncodedFrameCount(); n != 2 {
			t.Errorf("%d encodings", n)
		}

		all := withoutPresence(subscriber.takeFrames(t))
		if len(all) != 2 || all[1].Type != protocol.TypeEvents || len(all[1].Events) != pages {
			t.Fatalf("messages %q", describeMessages(all))
		}

		for i, e := range all[1].Events {
			if e.Seq != all[0].Seq+1+uint64(i) ||
				e.Command == "" ||
				e.At.IsZero() ||
				!strings.Contains(string(e.Body), fmt.Sprintf(`"page":%d`, 3+i%2)) {
				t.Errorf("event %d is %+v", i, e)
			}
		}
	})
}

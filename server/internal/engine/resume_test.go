package engine_test

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"testing/synctest"

	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// takeStreamMessage returns the single stream message that answers a subscription.
func takeStreamMessage(t testingT, subscriber *fakeSubscriber) protocol.Message {
	t.Helper()
	all := withoutPresence(subscriber.takeMessages(t))
	if len(all) != 1 || all[0].Type != protocol.TypeStream {
		t.Fatalf("got %q", describeMessages(all))
	}
	return all[0]
}

func TestSubscriberGetsSnapshotThenEvents(t *testing.T) { // [S3] [R3]
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.openSitting()
		r := fx.newSubscriberTo("member", "item/m1/i1")

		m := takeStreamMessage(t, r)
		if m.Epoch != fx.firstEpoch || m.Seq == 0 || len(m.Events) != 0 {
			t.Fatalf("%+v", m)
		}

		s, err := meeting.State{}.Restore(meeting.ItemStream("i1"), m.Snapshot)
		must(t, err)
		for page := 2; page < 6; page++ {
			fx.mustSubmit("head", "m1", showPageCommand(page))
		}

		for i, e := range withoutPresence(r.takeMessages(t)) {
			if e.Seq != m.Seq+uint64(i)+1 || e.By != "head" || e.Command == "" || e.At.IsZero() {
				t.Errorf("event %d: %+v", i, e)
			}
			s = meeting.Apply(s, decodeEvent(t, e))
		}

		snapshot, err := s.Snapshot(meeting.ItemStream("i1"))
		must(t, err)
		if now := fx.view("member", "m1")["item/m1/i1"].Snapshot; string(snapshot) != string(now) {
			t.Errorf("folded %s\nserver %s", snapshot, now)
		}
	})
}

func decodeEvent(t testingT, m protocol.Message) meeting.Event {
	t.Helper()
	name, _ := protocol.ParseStream(m.Stream)
	body, err := meeting.DecodeBody(m.Body)
	must(t, err)
	return meeting.Event{Stream: name.Stream, By: meeting.PersonID(m.By), For: meeting.PersonID(m.For), At: m.At, Body: body}
}

func TestResume(t *testing.T) { // [R2]
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.openSitting()
		start := fx.view("member", "m1")["item/m1/i1"].Seq
		for i := range uint64(protocol.MaxResume) {
			fx.mustSubmit("head", "m1", showPageCommand(2+int(i%2)))
		}

		last := start + protocol.MaxResume
		check := func(when string, cases map[string]resumeCase) {
			for name, c := range cases {
				r := &fakeSubscriber{personID: "member"}
				c.position.Stream = "item/m1/i1"
				fx.subscribe(r, c.position)
				m := takeStreamMessage(t, r)
				if m.Seq != last || m.Epoch != fx.firstEpoch || len(m.Events) != c.wantEvents || (m.Snapshot != nil) != c.wantSnapshot {
					t.Errorf("%s, %s: at %s %d, %d events, snapshot %v", when, name, m.Epoch, m.Seq, len(m.Events), m.Snapshot != nil)
				}
				if n := len(m.Events); n > 0 && (m.Events[0].Seq != c.position.Seq+1 || m.Events[n-1].Seq != last) {
					t.Errorf("%s, %s: events %d to %d", when, name, m.Events[0].Seq, m.Events[n-1].Seq)
				}
			}
		}

		at := func(epoch string, seq uint64) protocol.Position { return protocol.Position{Epoch: epoch, Seq: seq} }
		all := map[string]resumeCase{
			"new":             {at("", 0), 0, true},
			"from the start":  {at(fx.firstEpoch, 0), 0, true},
			"up to date":      {at(fx.firstEpoch, last), 0, false},
			"one behind":      {at(fx.firstEpoch, last-1), 1, false},
			"far behind":      {at(fx.firstEpoch, start), protocol.MaxResume, false},
			"too far behind":  {at(fx.firstEpoch, start-1), 0, true},
			"another history": {at("epoch-0", last), 0, true},
		}

		check("live", all)
		// After a restart, the server does not reload events that are older than its last snapshot. A killed server has
		// only a snapshot from partway through the log. A server that shut down cleanly has a snapshot of the final
		// state.
		fx.crash()
		all["far behind"] = resumeCase{all["far behind"].position, 0, true}
		check("after a crash", all)
		fx.reopen()
		all["one behind"] = resumeCase{all["one behind"].position, 0, true}
		check("after a restart", all)
	})
}

// After the log is rolled back, new events reuse the sequence numbers of the lost events. A client that received the
// lost events must therefore not resume from its old position.
func TestClientAheadOfLogRenewsEpoch(t *testing.T) { // [R1]
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.openSitting()
		const item = "item/m1/i1"
		seq := fx.view("member", "m1")[item].Seq
		renewals := 0
		fx.registry.Epoch().OnNewEpoch(func() { renewals++ })
		subscribe := func(who, name, epoch string, seq uint64) protocol.Message {
			r := &fakeSubscriber{personID: who}
			fx.subscribe(r, protocol.Position{Stream: name, Epoch: epoch, Seq: seq})
			return takeStreamMessage(t, r)
		}

		for _, m := range []protocol.Message{
			subscribe("member", item, "epoch-0", seq+1),
			subscribe("outsider", item, fx.firstEpoch, seq+1),
			subscribe("member", item, fx.firstEpoch, seq),
		} {
			if (m.Epoch == "" && m.Code == "") || renewals > 0 || fx.registry.Epoch().Name() != fx.firstEpoch {
				t.Errorf("epoch was renewed by %+v, want no renewal", m)
			}
		}

		m := subscribe("member", item, fx.firstEpoch, seq+1)
		if m.Snapshot == nil || m.Epoch == fx.firstEpoch || renewals != 1 {
			t.Errorf("got %d renewals, want 1; message %+v", renewals, m)
		}
		if other := subscribe("head", item, fx.firstEpoch, seq); other.Snapshot == nil || other.Epoch != m.Epoch {
			t.Errorf("got %+v, want a snapshot in the new epoch", other)
		}
		if fx.mustSubmit("head", "m1", showPageCommand(3)).Positions[0].Epoch != m.Epoch {
			t.Error("a command was answered in the old epoch")
		}

		// Repeating the request does not start another epoch (history of the log).
		for range 3 {
			if again := subscribe("member", item, m.Epoch, seq+99); again.Epoch != m.Epoch || renewals != 1 {
				t.Errorf("got %d renewals, want 1; message %+v", renewals, again)
			}
		}

		fx.reopen()
		if is := fx.registry.Epoch().Name(); is != m.Epoch {
			t.Errorf("after a restart the epoch is %s, not %s", is, m.Epoch)
		}

		subscribe("member", "meeting/m2", m.Epoch, 7)
		if fx.registry.Epoch().Name() == m.Epoch {
			t.Error("epoch was not renewed for a position in a missing meeting")
		}
	})
}

type resumeCase struct {
	position     protocol.Position
	wantEvents   int
	wantSnapshot bool
}

func TestNoResumeAcrossPublicTitleChange(t *testing.T) { // [R4]
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.createDraft()
		fx.mustSubmit("desk", "m1", meeting.Publish{})
		fx.mustSubmit("desk", "m1", meeting.AddItem{
			ID:      "i9",
			Type:    meeting.ItemOther,
			Details: meeting.ItemDetails{Title: "Nhân sự chủ chốt"},
		})

		before := fx.view("member", "m1")["meeting/m1"]
		fx.mustSubmit("desk", "m1", meeting.ChangeItem{
			ID:      "i9",
			Type:    meeting.ItemOther,
			Details: meeting.ItemDetails{Title: "Nhân sự chủ chốt"},
			Minutes: 5,
		})

		fx.mustSubmit("desk", "m1", meeting.SetAudience{ID: "i9", Restricted: true})
		fx.mustSubmit("desk", "m1", meeting.MoveItem{ID: "i1"})
		for _, when := range []string{"live", "after a crash"} {
			r := &fakeSubscriber{personID: "member"}
			fx.subscribe(r, protocol.Position{Stream: "meeting/m1", Epoch: before.Epoch, Seq: before.Seq})
			m := takeStreamMessage(t, r)
			if data, _ := json.Marshal(m); m.Snapshot == nil || strings.Contains(string(data), "chủ chốt") {
				t.Errorf("%s: %s", when, data)
			}
			fx.crash()
		}
	})
}

func TestSlowSubscriberDoesNotBlockOthers(t *testing.T) { // [R7]
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.openSitting()
		slow := fx.newSubscriberTo("member", "item/m1/i1")
		quick := fx.newSubscriberTo("deputy", "item/m1/i1")
		at := takeStreamMessage(t, slow)
		quick.takeMessages(t)
		fx.mustSubmit("head", "m1", showPageCommand(2))
		withoutPresence(slow.takeMessages(t))
		slow.mu.Lock()
		slow.closed = true // its queue is full, so it is disconnected and will reconnect
		slow.mu.Unlock()

		for page := 3; page < 9; page++ {
			fx.mustSubmit("head", "m1", showPageCommand(page))
		}

		if n := len(withoutPresence(quick.takeMessages(t))); n != 7 {
			t.Errorf("the other one got %d events", n)
		}

		fx.registry.UnsubscribeAll(slow)
		again := &fakeSubscriber{personID: "member"}
		fx.subscribe(again, protocol.Position{Stream: at.Stream, Epoch: at.Epoch, Seq: at.Seq + 1})
		if m := takeStreamMessage(t, again); len(m.Events) != 6 || m.Snapshot != nil {
			t.Errorf("resumed with %d events", len(m.Events))
		}
	})
}

func TestEventIsEncodedOnceForAllSubscribers(t *testing.T) {
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.openSitting()
		var all []*fakeSubscriber
		for range 50 {
			all = append(all, fx.newSubscriberTo("member", "item/m1/i1"))
		}

		for _, r := range all {
			r.takeMessages(t)
		}

		fx.mustSubmit("head", "m1", showPageCommand(2))
		synctest.Wait()

		first := all[0].frames
		if len(first) == 0 {
			t.Fatal("no event")
		}

		for _, r := range all {
			if r.frames[0] != first[0] {
				t.Fatal("two readers got two encodings of one event")
			}
		}

		data, prepared := first[0].Content()
		if n := fx.encodeCountByMessage[string(data)]; n != 1 || prepared != len(data) {
			t.Errorf("prepared %d times, as %v", n, prepared)
		}
	})
}

func TestUnsubscribeAndLeave(t *testing.T) { // [S4]
	withFixture(t, func(t *testing.T, fx *fixture) {
		ctx := context.Background()
		fx.openSitting()
		r := fx.newSubscriberTo("member", "room", "meeting/m1", "item/m1/i1")
		r.takeMessages(t)
		must(t, fx.registry.Unsubscribe(ctx, r, "item/m1/i1"))
		must(t, fx.registry.Unsubscribe(ctx, r, "item/m9/i1"))
		must(t, fx.registry.Unsubscribe(ctx, r, "no such stream"))
		fx.mustSubmit("head", "m1", showPageCommand(2))
		fx.mustSubmit("head", "m1", meeting.PauseSitting{})
		expectMessages(t, "after unsubscribe", withoutPresence(r.takeMessages(t)), "event meeting/m1 sitting.paused")
		fx.registry.UnsubscribeAll(r)
		fx.mustSubmit("head", "m1", meeting.ResumeSitting{})
		must(t, fx.registry.Roster().Do(ctx, ownerActor, setPersonByIDCommand("new", false)))
		expectMessages(t, "after leaving", r.takeMessages(t))
		must(t, fx.registry.Unsubscribe(ctx, r, "room"))
	})
}

// Even a few missed events can together exceed the message size limit. The server must not send them in one message,
// because the client would be disconnected on every attempt to resume.
func TestMissedEventsFitIntoAMessage(t *testing.T) { // [R2]
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.openSitting()
		fx.mustSubmit("head", "m1", addStrokeCommand(t, "first"))

		var points []ink.Point
		for i := range ink.MaxStrokePoints {
			points = append(points, ink.Point{X: 100 + float64(i*7919%397), Y: 100 + float64(i*7907%397), Millis: i * 100})
		}

		long := packPoints(t, points...)
		for size := 0; size < protocol.MaxResumeSize; {
			var ids []string
			for i := range 100 {
				s := addStrokeCommand(t, fmt.Sprint(size, "-", i))
				s.Stroke.Ink = long
				fx.mustSubmit("head", "m1", s)
				ids = append(ids, s.Stroke.ID)
				size += len(long)
			}
			fx.mustSubmit("head", "m1", meeting.EraseStrokes{Item: "i1", Document: "d1", IDs: ids})
		}

		r := &fakeSubscriber{personID: "member"}
		fx.subscribe(r, protocol.Position{Stream: layerStream, Epoch: fx.firstEpoch, Seq: 1})
		if m := takeStreamMessage(t, r); m.Snapshot == nil || len(m.Events) > 0 {
			t.Errorf("%d events", len(m.Events))
		}
	})
}

func TestResumeFrameSizeMatchesEvents(t *testing.T) {
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.openSitting()
		seq := fx.view("member", "m1")["item/m1/i1"].Seq
		fx.mustSubmit("head", "m1", showPageCommand(2))
		fx.newSubscriberTo("member", "item/m1/i1").takeMessages(t) // the snapshot is encoded, and its size known
		r := &fakeSubscriber{personID: "member"}
		fx.subscribe(r, protocol.Position{Stream: "item/m1/i1", Epoch: fx.firstEpoch, Seq: seq + 1})
		if n := r.frames[0].QueuedSizeBytes(); n != 0 {
			t.Errorf("QueuedSizeBytes() = %d for an up-to-date subscriber, want 0", n)
		}
	})
}

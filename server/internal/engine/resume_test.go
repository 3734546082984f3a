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

// stream returns the single stream message that answers a subscription.
func stream(t tester, r *fakeSubscriber) protocol.Message {
	t.Helper()
	all := withoutPresence(r.take(t))
	if len(all) != 1 || all[0].Type != protocol.TypeStream {
		t.Fatalf("got %q", describe(all))
	}
	return all[0]
}

func TestSubscriberGetsSnapshotThenEvents(t *testing.T) { // [S3] [R3]
	withFixture(t, func(t *testing.T, p *fixture) {
		p.openSitting()
		r := p.join("member", "item/m1/i1")
		m := stream(t, r)
		if m.Epoch != "epoch-1" || m.Seq == 0 || len(m.Events) != 0 {
			t.Fatalf("%+v", m)
		}
		s, err := meeting.State{}.RestoreItem("i1", m.Snapshot)
		must(t, err)
		for page := 2; page < 6; page++ {
			p.mustDo("head", "m1", show(page))
		}
		for i, e := range withoutPresence(r.take(t)) {
			if e.Seq != m.Seq+uint64(i)+1 || e.By != "head" || e.Command == "" || e.At.IsZero() {
				t.Errorf("event %d: %+v", i, e)
			}
			s = meeting.Apply(s, event(t, e))
		}
		held, err := s.ItemSnapshot("i1")
		must(t, err)
		if now := p.view("member", "m1")["item/m1/i1"].Snapshot; string(held) != string(now) {
			t.Errorf("folded %s\nserver %s", held, now)
		}
	})
}

func event(t tester, m protocol.Message) meeting.Event {
	t.Helper()
	name, _ := protocol.ParseStream(m.Stream)
	body, err := meeting.DecodeBody(m.Body)
	must(t, err)
	return meeting.Event{Item: meeting.ItemID(name.Item), Secretariat: name.Desk, Absence: name.Absence, To: meeting.PersonID(name.Person), By: meeting.PersonID(m.By), For: meeting.PersonID(m.For), At: m.At, Body: body}
}

func TestResume(t *testing.T) { // [R2]
	withFixture(t, func(t *testing.T, p *fixture) {
		p.openSitting()
		start := p.view("member", "m1")["item/m1/i1"].Seq
		for i := range uint64(protocol.MaxResume) {
			p.mustDo("head", "m1", show(2+int(i%2)))
		}
		last := start + protocol.MaxResume
		check := func(when string, cases map[string]resumed) {
			for name, c := range cases {
				r := &fakeSubscriber{who: "member"}
				c.at.Stream = "item/m1/i1"
				p.subscribe(r, c.at)
				m := stream(t, r)
				if m.Seq != last || m.Epoch != "epoch-1" || len(m.Events) != c.events || (m.Snapshot != nil) != c.snapshot {
					t.Errorf("%s, %s: at %s %d, %d events, snapshot %v", when, name, m.Epoch, m.Seq, len(m.Events), m.Snapshot != nil)
				}
				if n := len(m.Events); n > 0 && (m.Events[0].Seq != c.at.Seq+1 || m.Events[n-1].Seq != last) {
					t.Errorf("%s, %s: events %d to %d", when, name, m.Events[0].Seq, m.Events[n-1].Seq)
				}
			}
		}
		at := func(epoch string, seq uint64) protocol.Position { return protocol.Position{Epoch: epoch, Seq: seq} }
		all := map[string]resumed{
			"new":             {at("", 0), 0, true},
			"from the start":  {at("epoch-1", 0), 0, true},
			"up to date":      {at("epoch-1", last), 0, false},
			"one behind":      {at("epoch-1", last-1), 1, false},
			"far behind":      {at("epoch-1", start), protocol.MaxResume, false},
			"too far behind":  {at("epoch-1", start-1), 0, true},
			"another history": {at("epoch-0", last), 0, true},
		}
		check("live", all)
		// Events covered by a snapshot are not reloaded. A killed server has an intermediate snapshot; one that shut
		// down cleanly has a final one.
		p.crash()
		all["far behind"] = resumed{all["far behind"].at, 0, true}
		check("after a crash", all)
		p.reopen()
		all["one behind"] = resumed{all["one behind"].at, 0, true}
		check("after a restart", all)
	})
}

// A rolled-back log reuses sequence numbers, so clients holding the old ones must not resume.
func TestClientAheadOfLogRenewsEpoch(t *testing.T) { // [R1]
	withFixture(t, func(t *testing.T, p *fixture) {
		p.openSitting()
		const item = "item/m1/i1"
		seq := p.view("member", "m1")[item].Seq
		told := 0
		p.registry.Epoch().OnRenew(func() { told++ })
		ask := func(who, name, epoch string, seq uint64) protocol.Message {
			r := &fakeSubscriber{who: who}
			p.subscribe(r, protocol.Position{Stream: name, Epoch: epoch, Seq: seq})
			return stream(t, r)
		}
		for _, m := range []protocol.Message{
			ask("member", item, "epoch-0", seq+1), ask("outsider", item, "epoch-1", seq+1), ask("member", item, "epoch-1", seq),
		} {
			if m.Epoch == "" && m.Code == "" || told > 0 || p.registry.Epoch().Name() != "epoch-1" {
				t.Errorf("%+v proves nothing", m)
			}
		}
		m := ask("member", item, "epoch-1", seq+1)
		if m.Snapshot == nil || m.Epoch == "epoch-1" || told != 1 {
			t.Errorf("told %d times, %+v", told, m)
		}
		if other := ask("head", item, "epoch-1", seq); other.Snapshot == nil || other.Epoch != m.Epoch {
			t.Errorf("went on with numbers of the old epoch: %+v", other)
		}
		if p.mustDo("head", "m1", show(3)).Positions[0].Epoch != m.Epoch {
			t.Error("a command was answered in the old epoch")
		}
		// Repeating the request does not renew the epoch again.
		for range 3 {
			if again := ask("member", item, m.Epoch, seq+99); again.Epoch != m.Epoch || told != 1 {
				t.Errorf("told %d times, %+v", told, again)
			}
		}
		p.reopen()
		if is := p.registry.Epoch().Name(); is != m.Epoch {
			t.Errorf("after a restart the epoch is %s, not %s", is, m.Epoch)
		}
		ask("member", "meeting/m2", m.Epoch, 7)
		if p.registry.Epoch().Name() == m.Epoch {
			t.Error("a meeting is missing, and nothing was noticed")
		}
	})
}

type resumed struct {
	at       protocol.Position
	events   int
	snapshot bool
}

func TestNoResumeAcrossPublicTitleChange(t *testing.T) { // [R4]
	withFixture(t, func(t *testing.T, p *fixture) {
		p.createDraft()
		p.mustDo("desk", "m1", meeting.Publish{})
		p.mustDo("desk", "m1", meeting.AddItem{ID: "i9", Type: meeting.ItemOther, Details: meeting.ItemDetails{Title: "Nhân sự chủ chốt"}})
		before := p.view("member", "m1")["meeting/m1"]
		p.mustDo("desk", "m1", meeting.ChangeItem{ID: "i9", Type: meeting.ItemOther, Details: meeting.ItemDetails{Title: "Nhân sự chủ chốt"}, Minutes: 5})
		p.mustDo("desk", "m1", meeting.SetAudience{ID: "i9", Restricted: true})
		p.mustDo("desk", "m1", meeting.MoveItem{ID: "i1"})
		for _, when := range []string{"live", "after a crash"} {
			r := &fakeSubscriber{who: "member"}
			p.subscribe(r, protocol.Position{Stream: "meeting/m1", Epoch: before.Epoch, Seq: before.Seq})
			m := stream(t, r)
			if data, _ := json.Marshal(m); m.Snapshot == nil || strings.Contains(string(data), "chủ chốt") {
				t.Errorf("%s: %s", when, data)
			}
			p.crash()
		}
	})
}

func TestSlowSubscriberDoesNotBlockOthers(t *testing.T) { // [R7]
	withFixture(t, func(t *testing.T, p *fixture) {
		p.openSitting()
		slow, quick := p.join("member", "item/m1/i1"), p.join("deputy", "item/m1/i1")
		at := stream(t, slow)
		quick.take(t)
		p.mustDo("head", "m1", show(2))
		withoutPresence(slow.take(t))
		slow.mu.Lock()
		slow.closed = true // its queue is full, so it is disconnected and will reconnect
		slow.mu.Unlock()
		for page := 3; page < 9; page++ {
			p.mustDo("head", "m1", show(page))
		}
		if n := len(withoutPresence(quick.take(t))); n != 7 {
			t.Errorf("the other one got %d events", n)
		}
		p.registry.UnsubscribeAll(slow)
		again := &fakeSubscriber{who: "member"}
		p.subscribe(again, protocol.Position{Stream: at.Stream, Epoch: at.Epoch, Seq: at.Seq + 1})
		if m := stream(t, again); len(m.Events) != 6 || m.Snapshot != nil {
			t.Errorf("resumed with %d events", len(m.Events))
		}
	})
}

func TestOneEncodingForManyReaders(t *testing.T) {
	withFixture(t, func(t *testing.T, p *fixture) {
		p.openSitting()
		var all []*fakeSubscriber
		for range 50 {
			all = append(all, p.join("member", "item/m1/i1"))
		}
		for _, r := range all {
			r.take(t)
		}
		p.mustDo("head", "m1", show(2))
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
		if n := p.prepared[string(data)]; n != 1 || prepared != len(data) {
			t.Errorf("prepared %d times, as %v", n, prepared)
		}
	})
}

func TestUnsubscribeAndLeave(t *testing.T) { // [S4]
	withFixture(t, func(t *testing.T, p *fixture) {
		ctx := context.Background()
		p.openSitting()
		r := p.join("member", "room", "meeting/m1", "item/m1/i1")
		r.take(t)
		must(t, p.registry.Unsubscribe(ctx, r, "item/m1/i1"))
		must(t, p.registry.Unsubscribe(ctx, r, "item/m9/i1"))
		must(t, p.registry.Unsubscribe(ctx, r, "no such stream"))
		p.mustDo("head", "m1", show(2))
		p.mustDo("head", "m1", meeting.PauseSitting{})
		expect(t, "after unsubscribe", withoutPresence(r.take(t)), "event meeting/m1 sitting.paused")
		p.registry.UnsubscribeAll(r)
		p.mustDo("head", "m1", meeting.ResumeSitting{})
		must(t, p.registry.Roster().Do(ctx, owner, person("new", false)))
		expect(t, "after leaving", r.take(t))
		must(t, p.registry.Unsubscribe(ctx, r, "room"))
	})
}

// A few missed events can exceed the message size limit. Sending them would disconnect the client on every retry.
func TestMissedEventsFitIntoAMessage(t *testing.T) { // [R2]
	withFixture(t, func(t *testing.T, p *fixture) {
		p.openSitting()
		p.mustDo("head", "m1", addStroke(t, "first"))
		var points []ink.Point
		for i := range ink.MaxPoints {
			points = append(points, ink.Point{X: 100 + float64(i*7919%397), Y: 100 + float64(i*7907%397), Millis: i * 100})
		}
		long := packed(t, points...)
		for size := 0; size < protocol.MaxResumeSize; {
			var ids []string
			for i := range 100 {
				s := addStroke(t, fmt.Sprint(size, "-", i))
				s.Stroke.Ink = long
				p.mustDo("head", "m1", s)
				ids, size = append(ids, s.Stroke.ID), size+len(long)
			}
			p.mustDo("head", "m1", meeting.EraseStrokes{Item: "i1", Document: "d1", IDs: ids})
		}
		r := &fakeSubscriber{who: "member"}
		p.subscribe(r, protocol.Position{Stream: layer, Epoch: "epoch-1", Seq: 1})
		if m := stream(t, r); m.Snapshot == nil || len(m.Events) > 0 {
			t.Errorf("%d events", len(m.Events))
		}
	})
}

func TestResumeFrameWeightMatchesEvents(t *testing.T) {
	withFixture(t, func(t *testing.T, p *fixture) {
		p.openSitting()
		seq := p.view("member", "m1")["item/m1/i1"].Seq
		p.mustDo("head", "m1", show(2))
		p.join("member", "item/m1/i1").take(t) // the snapshot is encoded, and its size known
		r := &fakeSubscriber{who: "member"}
		p.subscribe(r, protocol.Position{Stream: "item/m1/i1", Epoch: "epoch-1", Seq: seq + 1})
		if n := r.frames[0].Weight(); n != 0 {
			t.Errorf("%d bytes for who has missed nothing", n)
		}
	})
}

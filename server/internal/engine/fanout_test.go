package engine_test

import (
	"context"
	"fmt"
	"testing"
	"testing/synctest"

	"phonghop/server/internal/engine"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// encodings returns how many shared frames were encoded since the last call.
func (p *fixture) encodings() (n int) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, times := range p.prepared {
		n += times
	}
	clear(p.prepared)
	return n
}

// A subscribe response is encoded once for all clients at the same position, outside the actor's goroutine.
func TestSubscribeResponseIsEncodedOnce(t *testing.T) { // [S3] [R2]
	withFixture(t, func(t *testing.T, p *fixture) {
		p.openSitting()
		p.mustDo("head", "m1", show(2))
		streams := []string{"room", "meeting/m1", "item/m1/i1"}
		crowd := func(positions ...protocol.Position) (all []*fakeSubscriber) {
			p.encodings()
			for range 200 {
				r := &fakeSubscriber{who: "member"}
				for _, at := range positions {
					must(t, p.registry.Subscribe(context.Background(), r, at))
				}
				all = append(all, r)
			}
			p.waitIdle("m1")
			if n := p.encodings(); n != 0 {
				t.Errorf("%d messages were encoded before anybody sent one", n)
			}
			for _, r := range all {
				if got := withoutPresence(r.take(t)); len(got) != len(positions) {
					t.Fatalf("got %q", describe(got))
				}
			}
			if n := p.encodings(); n != len(positions) {
				t.Errorf("%d encodings of %d streams for %d devices", n, len(positions), len(all))
			}
			return all
		}
		var fresh, back, old []protocol.Position
		for _, name := range streams {
			at := protocol.Position{Stream: name}
			fresh = append(fresh, at)
			at.Epoch, at.Seq = "epoch-0", 3
			old = append(old, at)
		}
		seq := p.view("member", "m1")["item/m1/i1"].Seq
		back = append(back, protocol.Position{Stream: "item/m1/i1", Epoch: "epoch-1", Seq: seq - 1})
		crowd(fresh...)
		crowd(back...)
		crowd(old...)

		// An event invalidates the cached response.
		p.mustDo("head", "m1", show(3))
		r := p.join("member", "item/m1/i1")
		if m := stream(t, r); m.Seq != seq+1 {
			t.Errorf("the stream stands at %d, want %d", m.Seq, seq+1)
		}
	})
}

// A subscription between commands does not force a commit: queued commands are still committed together.
func TestSubscribeDoesNotSplitBatch(t *testing.T) { // [S3] [C5]
	withFixture(t, func(t *testing.T, p *fixture) {
		p.openSitting()
		release := p.log.hold()
		first := p.send(p.key("head"), "m1", show(2))
		synctest.Wait() // the first batch is being written; later commands form the next batch
		before := p.log.Appends()
		var answers []<-chan engine.Result
		var all []*fakeSubscriber
		for i := range 50 {
			r := &fakeSubscriber{who: "member"}
			must(t, p.registry.Subscribe(context.Background(), r, protocol.Position{Stream: "item/m1/i1"}))
			all = append(all, r)
			answers = append(answers, p.send(p.key("head"), "m1", show(3+i%2)))
		}
		release()
		for _, a := range append(answers, first) {
			if r := <-a; r.Code != "" {
				t.Errorf("%+v", r)
			}
		}
		if n := p.log.Appends() - before; n != 2 {
			t.Errorf("%d writes for what waited together, want 2", n)
		}
		last := p.view("member", "m1")["item/m1/i1"]
		for _, r := range all { // and nobody misses anything
			got := withoutPresence(r.take(t))
			s, err := meeting.State{}.RestoreItem("i1", got[0].Snapshot)
			must(t, err)
			for i, e := range got[1:] {
				if e.Seq != got[0].Seq+uint64(i)+1 {
					t.Fatal(fmt.Sprint(e.Seq, " after ", got[0].Seq, " and ", i, " events"))
				}
				s = meeting.Apply(s, event(t, e))
			}
			held, err := s.ItemSnapshot("i1")
			if must(t, err); string(held) != string(last.Snapshot) {
				t.Fatalf("folded %s\nserver %s", held, last.Snapshot)
			}
		}
	})
}

// Events committed together are sent in one message, or one by one to older clients.
func TestBatchIsSentAsOneMessage(t *testing.T) { // [S3a] [M5]
	withFixture(t, func(t *testing.T, p *fixture) {
		p.openSitting()
		now, older := &fakeSubscriber{who: "member", revision: protocol.Revision}, &fakeSubscriber{who: "member"}
		for _, r := range []*fakeSubscriber{now, older} {
			p.subscribe(r, protocol.Position{Stream: "item/m1/i1"})
			p.waitIdle("m1")
			r.take(t)
		}
		p.encodings()
		release := p.log.hold()
		answers := []<-chan engine.Result{p.send(p.key("head"), "m1", show(2))}
		synctest.Wait() // the first batch is being written; later commands form the next batch
		const pages = 50
		for i := range pages {
			answers = append(answers, p.send(p.key("head"), "m1", show(3+i%2)))
		}
		release()
		for _, a := range answers {
			<-a
		}
		if n := p.encodings(); n != 1+1+pages {
			t.Errorf("%d encodings", n)
		}
		one, all := withoutPresence(older.take(t)), withoutPresence(now.take(t))
		if len(one) != 1+pages || len(all) != 2 || all[1].Type != protocol.TypeEvents {
			t.Fatalf("one by one %d messages, together %q", len(one), describe(all))
		}
		for i, e := range all[1].Events {
			m := one[1+i]
			if e.Seq != m.Seq || e.Command != m.Command || !e.At.Equal(m.At) || string(e.Body) != string(m.Body) {
				t.Errorf("together %+v, alone %+v", e, m)
			}
		}
	})
}

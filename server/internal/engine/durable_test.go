package engine_test

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"phonghop/server/internal/engine"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// answered returns the result if it has already arrived, without blocking.
func answered(c <-chan engine.Result) (engine.Result, bool) {
	select {
	case r := <-c:
		return r, true
	default:
		return engine.Result{}, false
	}
}

func TestNothingIsSeenBeforeItIsDurable(t *testing.T) { // [C5]
	withFixture(t, func(t *testing.T, p *fixture) {
		p.openSitting()
		r := p.join("member", "item/m1/i1")
		synctest.Wait()
		r.take(t)
		release := p.log.hold()
		answer := p.send(p.key("head"), "m1", show(2))
		synctest.Wait()
		if _, ok := answered(answer); ok {
			t.Error("answered while the disk is still writing")
		}
		expect(t, "while the disk is writing", r.take(t))
		release()
		got := <-answer
		synctest.Wait()
		expect(t, "afterwards", withoutPresence(r.take(t)), "event item/m1/i1 page.shown")
		want := []protocol.Position{{Stream: "item/m1/i1", Epoch: "epoch-1", Seq: p.view("head", "m1")["item/m1/i1"].Seq}}
		assertEqual(t, "positions", got, engine.Result{Positions: want})
	})
}

// While a commit is pending, reads use the committed permissions. New permissions apply once the command is
// acknowledged.
func TestReadsDoNotWaitForCommit(t *testing.T) { // [C5] [A1]
	withFixture(t, func(t *testing.T, p *fixture) {
		p.openSitting()
		reads := func() [4]bool {
			ctx, cancel := context.WithTimeout(context.Background(), time.Millisecond)
			defer cancel()
			_, page, err := p.registry.MayRead(ctx, "member", "m1", "i1", hash("a"))
			must(t, err)
			_, search, err := p.registry.ReadableFiles(ctx, "member", "m1", "i1", "")
			must(t, err)
			_, home, err := p.registry.SharedAnnotations(ctx, "member", "m1", "i1", hash("a"))
			must(t, err)
			seen, _, err := p.registry.VisibleState(ctx, "member", "m1")
			must(t, err)
			return [4]bool{page, search, home, len(seen.Contents["i1"].Documents) > 0}
		}
		release := p.log.hold()
		answer := p.send(p.key("desk"), "m1", meeting.SetAudience{ID: "i1", Restricted: true, Audience: []meeting.PersonID{"head"}})
		synctest.Wait()
		assertEqual(t, "while it is written", reads(), [4]bool{true, true, true, true})
		release()
		assertEqual(t, "refusal", (<-answer).Code, "")
		assertEqual(t, "once it is answered", reads(), [4]bool{})
	})
}

func TestFailedCommitHasNoEffect(t *testing.T) { // [C6]
	for name, c := range map[string]struct {
		fail func(p *fixture)
		code string
	}{
		"the log fails":    {func(p *fixture) { p.log.FailNext(errors.New("broken")) }, protocol.CodeUnavailable},
		"the disk is full": {func(p *fixture) { p.log.FailNext(engine.ErrStorageFull) }, protocol.CodeStorageFull},
		"the disk hangs": {func(p *fixture) {
			release := p.log.hold()
			go func() { time.Sleep(15 * time.Second); release() }()
		}, protocol.CodeUnavailable},
	} {
		t.Run(name, func(t *testing.T) {
			withFixture(t, func(t *testing.T, p *fixture) {
				p.openSitting()
				r := p.join("member", "meeting/m1", "item/m1/i1")
				before, list := p.view("desk", "m1"), p.registry.Meetings("desk")
				r.take(t)
				c.fail(p)
				key := p.key("head")
				assertEqual(t, "answer", <-p.send(key, "m1", show(2)), engine.Result{Code: c.code})
				expect(t, "the reader", withoutPresence(r.take(t)))
				assertEqual(t, "state", p.view("desk", "m1"), before)
				assertEqual(t, "list", p.registry.Meetings("desk"), list)
				time.Sleep(20 * time.Second)
				// The command can be retried with the same ID.
				if again := <-p.send(key, "m1", show(2)); again.Code != "" {
					t.Errorf("again: %+v", again)
				}
			})
		})
	}
}

func TestBatchFailsAtomically(t *testing.T) { // [C6]
	withFixture(t, func(t *testing.T, p *fixture) {
		p.openSitting()
		release := p.log.hold()
		first := p.send(p.key("head"), "m1", show(2))
		synctest.Wait() // the first batch is being written; later commands form the next batch
		var answers []<-chan engine.Result
		for _, c := range []meeting.Command{show(3), meeting.Close{}, show(4)} {
			answers = append(answers, p.send(p.key("head"), "m1", c))
		}
		before := p.log.Appends()
		p.log.FailNext(errors.New("broken"))
		p.log.FailNext(errors.New("broken"))
		release()
		for _, a := range append(answers, first) {
			// Nobody gets a "meeting closed" error, because the close was not committed.
			assertEqual(t, "answer", <-a, engine.Result{Code: protocol.CodeUnavailable})
		}
		if n := p.log.Appends() - before; n != 0 {
			t.Errorf("%d batches were written", n)
		}
		p.mustDo("head", "m1", show(4))
	})
}

func TestAddItemAfterFailedCommit(t *testing.T) { // [C6]
	withFixture(t, func(t *testing.T, p *fixture) {
		p.createDraft()
		add := meeting.AddItem{ID: "i9", Type: meeting.ItemOther, Details: meeting.ItemDetails{Title: "Chín"}}
		p.log.FailNext(errors.New("broken"))
		if r := p.do("desk", "m1", add); r.Code != protocol.CodeUnavailable {
			t.Fatalf("%+v", r)
		}
		p.reopen()
		p.mustDo("desk", "m1", add)
	})
}

func TestCommandKeyIsIdempotent(t *testing.T) { // [C4]
	withFixture(t, func(t *testing.T, p *fixture) {
		p.openSitting()
		key := p.key("head")
		first := <-p.send(key, "m1", meeting.RecallFollowers{Item: "i1"})
		if len(first.Positions) != 1 {
			t.Fatalf("%+v", first)
		}
		r := p.join("member", "item/m1/i1")
		r.take(t)
		assertEqual(t, "again", <-p.send(key, "m1", meeting.RecallFollowers{Item: "i1"}), first)
		p.reopen()
		assertEqual(t, "after a restart", <-p.send(key, "m1", meeting.RecallFollowers{Item: "i1"}), first)
		expect(t, "the reader", withoutPresence(r.take(t)))
		for _, other := range []engine.CommandKey{
			{Person: "head", Client: "c-other", Command: key.Command},
			{Person: "head", Client: key.Client, Command: "k-other"},
		} {
			if got := <-p.send(other, "m1", meeting.RecallFollowers{Item: "i1"}); got.Code != "" || got.Positions[0].Seq == first.Positions[0].Seq {
				t.Errorf("%+v is another wish: %+v", other, got)
			}
		}
	})
}

// A command from a client's old connection may arrive after its retry was rejected.
func TestARefusedCommandStaysRefused(t *testing.T) { // [C4]
	withFixture(t, func(t *testing.T, p *fixture) {
		p.openSitting()
		turn, add := p.key("member"), p.key("desk")
		refused := <-p.send(turn, "m1", show(2))
		if refused.Code != protocol.CodeNotAllowed {
			t.Fatalf("%+v", refused)
		}
		unknown := <-p.send(add, "m1", meeting.AttachDocument{Item: "i1", Document: "d9", Hash: hash("c"), Name: "c.pdf"})
		p.mustDo("head", "m1", meeting.GivePresenter{Item: "i1", To: "member"})
		p.files[hash("c")] = engine.FileInfo{Pages: 1, Bytes: 1}
		assertEqual(t, "again", <-p.send(turn, "m1", show(2)), refused)
		assertEqual(t, "again", <-p.send(add, "m1", meeting.AttachDocument{Item: "i1", Document: "d9", Hash: hash("c"), Name: "c.pdf"}), unknown)
		p.mustDo("member", "m1", show(2)) // as another command

		release := p.log.hold() // and in one batch
		p.send(p.key("member"), "m1", show(3))
		synctest.Wait()
		turn = p.key("head")
		first := p.send(turn, "m1", show(4))
		p.send(p.key("member"), "m1", meeting.GivePresenter{Item: "i1", To: "head"})
		second := p.send(turn, "m1", show(4))
		release()
		assertEqual(t, "the second", <-second, <-first)
	})
}

func TestTheSameKeyTwiceInOneBatch(t *testing.T) { // [C4]
	withFixture(t, func(t *testing.T, p *fixture) {
		p.openSitting()
		release := p.log.hold()
		p.send(p.key("head"), "m1", show(2))
		synctest.Wait()
		key := p.key("head")
		one, two := p.send(key, "m1", meeting.RecallFollowers{Item: "i1"}), p.send(key, "m1", meeting.RecallFollowers{Item: "i1"})
		before := p.log.Appends()
		release()
		assertEqual(t, "the second", <-two, <-one)
		if n := p.log.Appends() - before; n != 2 {
			t.Errorf("%d batches were written", n)
		}
	})
}

func TestExecutedCommandIsNeverRefusedOnRetry(t *testing.T) { // [C4]
	withFixture(t, func(t *testing.T, p *fixture) {
		ctx := context.Background()
		p.createDraft()
		create, set, attach := p.key("desk"), p.key("desk"), p.key("desk")
		cmds := map[engine.CommandKey]meeting.Command{
			create: meeting.Create{Description: meeting.Description{Title: "Họp"}},
			set:    meeting.SetParticipant{Participant: meeting.Participant{Person: "outsider"}},
			attach: meeting.AttachDocument{Item: "i1", Document: "d9", Hash: hash("b"), Name: "x.pdf"},
		}
		meetings := map[engine.CommandKey]string{create: "m2", set: "m1", attach: "m1"}
		first := map[engine.CommandKey]engine.Result{}
		for key, c := range cmds {
			if first[key] = <-p.send(key, meetings[key], c); first[key].Code != "" {
				t.Fatalf("%s: %+v", c.Kind(), first[key])
			}
		}
		must(t, p.registry.Roster().Do(ctx, owner, person("second", true)))
		must(t, p.registry.Roster().Do(ctx, owner, person("desk", false)))
		must(t, p.registry.Roster().Do(ctx, owner, removed("outsider")))
		delete(p.files, hash("b"))
		for key, c := range cmds {
			assertEqual(t, c.Kind(), <-p.send(key, meetings[key], c), first[key])
		}
		// Nor is it rejected when the write fails for another command in its batch.
		release := p.log.hold()
		p.send(p.key("desk"), "m1", meeting.MoveItem{ID: "i1"})
		synctest.Wait()
		other := p.send(p.key("desk"), "m1", meeting.MoveItem{ID: "i2"})
		again := p.send(set, "m1", cmds[set])
		p.log.FailNext(errors.New("broken"))
		p.log.FailNext(errors.New("broken"))
		release()
		if r := <-other; r.Code != protocol.CodeUnavailable {
			t.Errorf("the other one: %+v", r)
		}
		assertEqual(t, "with a failing batch", <-again, first[set])
	})
}

func TestServerOverridesClientFacts(t *testing.T) { // [C7]
	withFixture(t, func(t *testing.T, p *fixture) {
		p.createDraft()
		p.mustDo("desk", "m1", meeting.AttachDocument{Item: "i3", Document: "d1", Hash: hash("a"), Name: "của-tôi.pdf", Pages: 1, Bytes: 1})
		p.mustDo("desk", "m1", meeting.ReplaceDocument{Item: "i3", Document: "d1", Hash: hash("b"), Name: "hai.pdf", Pages: 1, Bytes: 1})
		p.mustDo("desk", "m1", meeting.SetParticipant{Participant: meeting.Participant{Person: "outsider", Name: "Ai đó", Position: "Bí thư", Order: 77}})
		var c meeting.Content
		decode(t, p.view("desk", "m1")["item/m1/i3"].Snapshot, &c)
		for i, want := range []meeting.Version{{Number: 1, Name: "của-tôi.pdf", Pages: 9, Bytes: 900}, {Number: 2, Name: "hai.pdf", Pages: 4, Bytes: 400}} {
			got := c.Documents[0].Versions[i]
			if got.Name != want.Name || got.Pages != want.Pages || got.Bytes != want.Bytes {
				t.Errorf("version %d: %+v", i+1, got)
			}
		}
		var s meeting.State
		decode(t, p.view("desk", "m1")["meeting/m1"].Snapshot, &s)
		if got := s.People["outsider"]; got.Name != "Người ngoài" || got.Position != "" || got.Order != 8 {
			t.Errorf("participant %+v", got)
		}
		for _, c := range []meeting.Command{
			meeting.AttachDocument{Item: "i3", Document: "d2", Hash: hash("c"), Name: "x.pdf", Pages: 1, Bytes: 1},
			meeting.ReplaceDocument{Item: "i3", Document: "d1", Hash: hash("c"), Name: "x.pdf", Pages: 1, Bytes: 1},
			meeting.SetParticipant{Participant: meeting.Participant{Person: "nobody", Name: "x"}},
		} {
			if r := p.do("desk", "m1", c); r.Code != protocol.CodeNotFound {
				t.Errorf("%s: %+v", c.Kind(), r)
			}
		}
	})
}

func TestTimeNeverRunsBackwards(t *testing.T) { // [E4]
	now := time.Date(2026, 11, 24, 1, 0, 0, 123_456_789, time.UTC)
	p := newFixture(t)
	p.registry.Close()
	var err error
	p.registry, err = engine.Open(context.Background(), engine.Options{Log: p.log, Files: p.files, Now: func() time.Time { return now }})
	must(t, err)
	defer p.registry.Close()
	p.openSitting()
	r := p.join("head", "item/m1/i1")
	now = now.Add(-time.Hour)
	p.mustDo("head", "m1", show(3))
	all := withoutPresence(r.take(t))
	last := all[len(all)-1]
	if want := time.Date(2026, 11, 24, 1, 0, 0, 123_000_000, time.UTC); !last.At.Equal(want) {
		t.Errorf("at %v, want %v", last.At, want)
	}
}

package engine_test

import (
	"errors"
	"testing"
	"testing/synctest"

	"phonghop/server/internal/engine"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/protocol"
)

// After a lost connection the device resends its commands in order. One that changed nothing the first time must not
// overwrite later changes.
func TestRetriedNoOpIsNotExecutedLater(t *testing.T) { // [C4]
	open, closed := meeting.SetAudience{ID: "i3"}, meeting.SetAudience{ID: "i3", Restricted: true}
	vote := func(mark int) meeting.Command {
		return meeting.CastVote{Item: "i1", Vote: "v1", Ballot: poll.Ballot{Marks: []int{mark}}}
	}
	for name, cmds := range map[string][]meeting.Command{
		"a ballot is cast as it was, then changed":        {vote(0), vote(1)},
		"an item that is open is opened, then restricted": {open, closed},
		"a page is turned to where it is, then on":        {show(1), show(5)},
		"what is refused, then what allows it":            {meeting.RemoveDocument{Item: "i1", Document: "d1"}, show(3)},
	} {
		for how, restart := range map[string]func(*fixture){
			"": func(*fixture) {}, ", after a restart": (*fixture).reopen, ", after a power cut": (*fixture).crash,
		} {
			t.Run(name+how, func(t *testing.T) {
				withFixture(t, func(t *testing.T, p *fixture) {
					p.openSitting()
					p.mustDo("head", "m1", show(1))
					p.openVote(poll.NamedLive, func(plan *meeting.VotePlan) { plan.Poll.AllowChanges = true })
					p.cast("head", 0)
					keys, answers := []engine.CommandKey{}, []engine.Result{}
					for _, w := range cmds {
						who := "desk"
						switch w.(type) {
						case meeting.ShowPage, meeting.CastVote:
							who = "head"
						}
						keys = append(keys, p.key(who))
						answers = append(answers, <-p.send(keys[len(keys)-1], "m1", w))
					}
					before := p.observe()
					restart(p)
					for i, w := range cmds {
						assertEqual(t, "given again: "+w.Kind(), <-p.send(keys[i], "m1", w), answers[i])
					}
					assertEqual(t, "the meeting", p.observe(), before)
				})
			})
		}
	}
}

// Receipts of no-op commands are not written until many accumulate or the meeting ends.
func TestNoOpCommandsCauseNoWrite(t *testing.T) {
	withFixture(t, func(t *testing.T, p *fixture) {
		p.openSitting()
		p.mustDo("head", "m1", show(1))
		before := p.log.Appends()
		for range 50 {
			p.mustDo("head", "m1", show(1))
		}
		if n := p.log.Appends() - before; n != 0 {
			t.Errorf("%d writes for idle taps", n)
		}
		p.mustDo("head", "m1", show(2))
		if n := p.log.Appends() - before; n != 1 {
			t.Errorf("%d writes for one change", n)
		}
		for range 2000 {
			p.mustDo("head", "m1", show(2))
		}
		if n := p.log.Appends() - before; n < 2 || n > 5 {
			t.Errorf("%d writes for 2,000 idle taps", n)
		}
	})
}

// A write fails while the next command is in flight. That command is deferred, so the order is preserved when both are
// retried.
func TestOrderIsPreservedAfterRetryableFailure(t *testing.T) { // [C6]
	withFixture(t, func(t *testing.T, p *fixture) {
		p.openSitting()
		first, second := p.key("head"), p.key("head")
		p.log.FailNext(errors.New("broken"))
		assertEqual(t, "the first", <-p.send(first, "m1", show(2)), engine.Result{Code: protocol.CodeUnavailable})
		next := func() engine.Result { return <-p.sendAfter(first.Command, second, "m1", show(5)) }
		if r := next(); r.Code != protocol.CodeUnavailable {
			t.Fatalf("it overtook the first: %+v", r)
		}
		if r := <-p.send(first, "m1", show(2)); r.Code != "" {
			t.Fatalf("the first, again: %+v", r)
		}
		if r := next(); r.Code != "" {
			t.Fatalf("the second, again: %+v", r)
		}
		p.crash()
		if r := next(); r.Code != "" {
			t.Errorf("the second after a power cut: %+v", r)
		}
	})
}

// A new state-changing command needs no receipt lookup. A duplicate gets its original result in any batch and is not
// executed twice.
func TestFastPathIsIdempotent(t *testing.T) { // [C4]
	withFixture(t, func(t *testing.T, p *fixture) {
		p.openSitting()
		recall := meeting.RecallFollowers{Item: "i1"} // produces an event every time
		old := p.key("head")
		first := <-p.send(old, "m1", recall)
		for range 3000 { // evicts the receipt from the cache, so that only the log has it
			p.mustDo("head", "m1", recall)
		}
		before := p.log.receiptLookupCount()
		for i := range 100 {
			p.mustDo("head", "m1", show(2+i%2))
		}
		if n := p.log.receiptLookupCount() - before; n != 0 {
			t.Errorf("the log was asked %d times for 100 new commands", n)
		}
		at := p.view("head", "m1")["item/m1/i1"].Seq
		release := p.log.hold()
		busy := p.send(p.key("head"), "m1", recall)
		synctest.Wait() // the write is in progress; the following commands form one batch
		answers := []<-chan engine.Result{busy, p.send(p.key("head"), "m1", recall), p.send(p.key("member"), "m1", meeting.Close{}),
			p.send(old, "m1", recall), p.send(p.key("head"), "m1", recall)}
		release()
		for i, want := range []uint64{at + 1, at + 2, 0, first.Positions[0].Seq, at + 3} {
			r := <-answers[i]
			if want == 0 && r.Code == "" || want > 0 && (len(r.Positions) != 1 || r.Positions[0].Seq != want) {
				t.Errorf("answer %d: %+v, want %d", i, r, want)
			}
		}
		synctest.Wait()
		for i, a := range answers {
			if r, twice := answered(a); twice {
				t.Errorf("answer %d came twice: %+v", i, r)
			}
		}
	})
}

// A retry of an acknowledged command still succeeds when the disk is full.
func TestRetrySucceedsWhenDiskIsFull(t *testing.T) { // [C4] [C6]
	withFixture(t, func(t *testing.T, p *fixture) {
		p.openSitting()
		old := p.key("head")
		first := <-p.send(old, "m1", meeting.RecallFollowers{Item: "i1"})
		p.reopen() // only the log has the receipt
		p.log.FailNext(engine.ErrStorageFull)
		assertEqual(t, "given again", <-p.send(old, "m1", meeting.RecallFollowers{Item: "i1"}), first)
		p.log.FailNext(engine.ErrStorageFull)
		if r := p.do("head", "m1", meeting.RecallFollowers{Item: "i1"}); r.Code != protocol.CodeStorageFull {
			t.Errorf("a new one: %+v", r)
		}
	})
}

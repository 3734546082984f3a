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

// After a lost connection, the device resends its commands in order. A command that changed nothing the first time must
// not be executed again, because it could then overwrite later changes.
func TestRetriedNoOpIsNotExecutedLater(t *testing.T) { // [C4]
	open := meeting.SetAudience{ID: "i3"}
	closed := meeting.SetAudience{ID: "i3", Restricted: true}
	vote := func(mark int) meeting.Command {
		return meeting.CastVote{Item: "i1", Vote: "v1", Ballot: poll.Ballot{Marks: []int{mark}}}
	}
	for name, cmds := range map[string][]meeting.Command{
		"a ballot is cast as it was, then changed":        {vote(0), vote(1)},
		"an item that is open is opened, then restricted": {open, closed},
		"the current page is shown again, then another":   {showPageCommand(1), showPageCommand(5)},
		"a refused command, then a successful one":        {meeting.RemoveDocument{Item: "i1", Document: "d1"}, showPageCommand(3)},
	} {
		for how, restart := range map[string]func(*fixture){
			"": func(*fixture) {}, ", after a restart": (*fixture).reopen, ", after a power cut": (*fixture).crash,
		} {
			t.Run(name+how, func(t *testing.T) {
				withFixture(t, func(t *testing.T, fx *fixture) {
					fx.openSitting()
					fx.mustSubmit("head", "m1", showPageCommand(1))
					fx.openVote(poll.NamesShownLive, func(plan *meeting.VotePlan) { plan.Poll.AllowChanges = true })
					fx.castBallot("head", 0)

					keys := []engine.CommandKey{}
					results := []engine.CommandResult{}
					for _, w := range cmds {
						who := "desk"
						switch w.(type) {
						case meeting.ShowPage, meeting.CastVote:
							who = "head"
						}
						keys = append(keys, fx.nextCommandKey(who))
						results = append(results, <-fx.send(keys[len(keys)-1], "m1", w))
					}

					before := fx.captureObservedState()
					restart(fx)
					for i, w := range cmds {
						assertEqual(t, "retry of "+w.Kind(), <-fx.send(keys[i], "m1", w), results[i])
					}

					assertEqual(t, "the meeting", fx.captureObservedState(), before)
				})
			})
		}
	}
}

// The stored results (receipts) of no-op commands are not written until many accumulate or the meeting ends.
func TestNoOpCommandsCauseNoWrite(t *testing.T) {
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.openSitting()
		fx.mustSubmit("head", "m1", showPageCommand(1))
		before := fx.log.AppendCount()

		for range 50 {
			fx.mustSubmit("head", "m1", showPageCommand(1))
		}

		if n := fx.log.AppendCount() - before; n != 0 {
			t.Errorf("got %d writes for no-op commands, want 0", n)
		}

		fx.mustSubmit("head", "m1", showPageCommand(2))
		if n := fx.log.AppendCount() - before; n != 1 {
			t.Errorf("%d writes for one change", n)
		}

		for range 2000 {
			fx.mustSubmit("head", "m1", showPageCommand(2))
		}

		if n := fx.log.AppendCount() - before; n < 2 || n > 5 {
			t.Errorf("got %d writes for 2,000 no-op commands, want 2 to 5", n)
		}
	})
}

// The log write for one command fails while the client's next command is already on its way. The server does not
// execute the next command yet, so the two commands still run in order when the client retries both.
func TestOrderIsPreservedAfterRetryableFailure(t *testing.T) { // [C6]
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.openSitting()
		first := fx.nextCommandKey("head")
		second := fx.nextCommandKey("head")
		fx.log.FailNext(errors.New("broken"))
		assertEqual(t, "the first", <-fx.send(first, "m1", showPageCommand(2)), engine.CommandResult{Code: protocol.CodeUnavailable})

		next := func() engine.CommandResult { return <-fx.sendAfter(first.CommandID, second, "m1", showPageCommand(5)) }
		if r := next(); r.Code != protocol.CodeUnavailable {
			t.Fatalf("second command ran before the first: %+v", r)
		}
		if r := <-fx.send(first, "m1", showPageCommand(2)); r.Code != "" {
			t.Fatalf("the first, again: %+v", r)
		}
		if r := next(); r.Code != "" {
			t.Fatalf("the second, again: %+v", r)
		}

		fx.crash()
		if r := next(); r.Code != "" {
			t.Errorf("the second after a power cut: %+v", r)
		}
	})
}

// The server executes a new state-changing command without searching the log for an earlier result (receipt). A
// duplicate command still gets its original result and is not executed twice, whichever batch it arrives in.
func TestCommandWithoutReceiptLookupIsIdempotent(t *testing.T) { // [C4]
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.openSitting()
		recall := meeting.RecallFollowers{Item: "i1"} // produces an event every time
		old := fx.nextCommandKey("head")
		first := <-fx.send(old, "m1", recall)

		for range 3000 { // evicts the receipt from the cache, so that only the log has it
			fx.mustSubmit("head", "m1", recall)
		}

		before := fx.log.receiptLookupCount()
		for i := range 100 {
			fx.mustSubmit("head", "m1", showPageCommand(2+i%2))
		}

		if n := fx.log.receiptLookupCount() - before; n != 0 {
			t.Errorf("got %d receipt lookups for 100 new commands, want 0", n)
		}

		at := fx.view("head", "m1")["item/m1/i1"].Seq
		release := fx.log.blockAppends()
		busy := fx.send(fx.nextCommandKey("head"), "m1", recall)
		synctest.Wait() // the write is in progress; the following commands form one batch

		results := []<-chan engine.CommandResult{
			busy,
			fx.send(fx.nextCommandKey("head"), "m1", recall),
			fx.send(fx.nextCommandKey("member"), "m1", meeting.Close{}),
			fx.send(old, "m1", recall),
			fx.send(fx.nextCommandKey("head"), "m1", recall),
		}

		release()
		for i, want := range []uint64{at + 1, at + 2, 0, first.Positions[0].Seq, at + 3} {
			r := <-results[i]
			if (want == 0 && r.Code == "") || (want > 0 && (len(r.Positions) != 1 || r.Positions[0].Seq != want)) {
				t.Errorf("answer %d: %+v, want %d", i, r, want)
			}
		}

		synctest.Wait()
		for i, a := range results {
			if r, twice := resultIfReady(a); twice {
				t.Errorf("answer %d came twice: %+v", i, r)
			}
		}
	})
}

// A retry of an acknowledged command still succeeds when the disk is full.
func TestRetrySucceedsWhenDiskIsFull(t *testing.T) { // [C4] [C6]
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.openSitting()
		old := fx.nextCommandKey("head")
		first := <-fx.send(old, "m1", meeting.RecallFollowers{Item: "i1"})
		fx.reopen() // only the log has the receipt
		fx.log.FailNext(engine.ErrStorageFull)
		assertEqual(t, "retry", <-fx.send(old, "m1", meeting.RecallFollowers{Item: "i1"}), first)
		fx.log.FailNext(engine.ErrStorageFull)
		if r := fx.submitAndWait("head", "m1", meeting.RecallFollowers{Item: "i1"}); r.Code != protocol.CodeStorageFull {
			t.Errorf("a new one: %+v", r)
		}
	})
}

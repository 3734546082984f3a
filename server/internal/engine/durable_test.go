package engine_test

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"phonghop/server/internal/engine"
	"phonghop/server/internal/roomclock"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// resultIfReady returns the result if it has already arrived, without blocking.
func resultIfReady(c <-chan engine.CommandResult) (engine.CommandResult, bool) {
	select {
	case r := <-c:
		return r, true
	default:
		return engine.CommandResult{}, false
	}
}

func TestChangesAreNotVisibleUntilSaved(t *testing.T) { // [C5]
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.openSitting()
		r := fx.newSubscriberTo("member", "item/m1/i1")
		synctest.Wait()
		r.takeMessages(t)
		release := fx.log.blockAppends()
		result := fx.send(fx.nextCommandKey("head"), "m1", showPageCommand(2))
		synctest.Wait()
		if _, ok := resultIfReady(result); ok {
			t.Error("answered while the disk is still writing")
		}

		expectMessages(t, "while the disk is writing", r.takeMessages(t))
		release()
		got := <-result
		synctest.Wait()
		expectMessages(t, "afterwards", withoutPresence(r.takeMessages(t)), "event item/m1/i1 page.shown")
		want := []protocol.Position{{Stream: "item/m1/i1", Epoch: fx.firstEpoch, Seq: fx.view("head", "m1")["item/m1/i1"].Seq}}
		assertEqual(t, "positions", got, engine.CommandResult{Positions: want})
	})
}

// While a command waits to be written to the log, read requests do not block and use the old permissions. The command's
// permission changes apply once the command is acknowledged.
func TestReadsDoNotWaitForCommit(t *testing.T) { // [C5] [A1]
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.openSitting()
		reads := func() [4]bool {
			ctx, cancel := context.WithTimeout(context.Background(), time.Millisecond)
			defer cancel()

			_, page, err := fx.registry.FileAccess().MayReadFile(ctx, "member", "m1", "i1", fakeHash("a"))
			must(t, err)
			_, search, err := fx.registry.FileAccess().ReadableFiles(ctx, "member", "m1", "i1", "")
			must(t, err)
			_, annotations, err := fx.registry.Meetings().SharedAnnotations(ctx, "member", "m1", "i1", fakeHash("a"))
			must(t, err)
			seen, _, err := fx.registry.Meetings().VisibleState(ctx, "member", "m1")
			must(t, err)

			return [4]bool{page, search, annotations, len(seen.Contents["i1"].Documents) > 0}
		}

		release := fx.log.blockAppends()
		result := fx.send(fx.nextCommandKey("desk"), "m1", meeting.SetAudience{
			ID:         "i1",
			Restricted: true,
			Audience:   []meeting.PersonID{"head"},
		})

		synctest.Wait()
		assertEqual(t, "while it is written", reads(), [4]bool{true, true, true, true})
		release()
		assertEqual(t, "refusal", (<-result).Code, "")
		assertEqual(t, "once it is answered", reads(), [4]bool{})
	})
}

func TestFailedCommitHasNoEffect(t *testing.T) { // [C6]
	for name, c := range map[string]struct {
		fail func(fx *fixture)
		code string
	}{
		"the log fails":    {func(fx *fixture) { fx.log.FailNext(errors.New("broken")) }, protocol.CodeUnavailable},
		"the disk is full": {func(fx *fixture) { fx.log.FailNext(engine.ErrStorageFull) }, protocol.CodeStorageFull},
		"the disk hangs": {func(fx *fixture) {
			release := fx.log.blockAppends()
			go func() {
				time.Sleep(15 * time.Second)
				release()
			}()
		}, protocol.CodeUnavailable},
	} {
		t.Run(name, func(t *testing.T) {
			withFixture(t, func(t *testing.T, fx *fixture) {
				fx.openSitting()
				r := fx.newSubscriberTo("member", "meeting/m1", "item/m1/i1")
				before := fx.view("desk", "m1")
				list := fx.registry.Catalog().Meetings("desk")
				r.takeMessages(t)
				c.fail(fx)
				key := fx.nextCommandKey("head")
				assertEqual(t, "answer", <-fx.send(key, "m1", showPageCommand(2)), engine.CommandResult{Code: c.code})
				expectMessages(t, "the reader", withoutPresence(r.takeMessages(t)))
				assertEqual(t, "state", fx.view("desk", "m1"), before)
				assertEqual(t, "list", fx.registry.Catalog().Meetings("desk"), list)
				time.Sleep(20 * time.Second)

				// The write failed, so the client can retry the command with its original command ID.
				if again := <-fx.send(key, "m1", showPageCommand(2)); again.Code != "" {
					t.Errorf("again: %+v", again)
				}
			})
		})
	}
}

func TestBatchFailsAtomically(t *testing.T) { // [C6]
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.openSitting()
		release := fx.log.blockAppends()
		first := fx.send(fx.nextCommandKey("head"), "m1", showPageCommand(2))
		synctest.Wait() // the first batch is being written; later commands form the next batch

		var results []<-chan engine.CommandResult
		for _, c := range []meeting.Command{showPageCommand(3), meeting.Close{}, showPageCommand(4)} {
			results = append(results, fx.send(fx.nextCommandKey("head"), "m1", c))
		}

		before := fx.log.AppendCount()
		fx.log.FailNext(errors.New("broken"))
		fx.log.FailNext(errors.New("broken"))
		release()

		for _, a := range append(results, first) {
			// Nobody gets a "meeting closed" error, because the close was not committed.
			assertEqual(t, "answer", <-a, engine.CommandResult{Code: protocol.CodeUnavailable})
		}

		if n := fx.log.AppendCount() - before; n != 0 {
			t.Errorf("%d batches were written", n)
		}

		fx.mustSubmit("head", "m1", showPageCommand(4))
	})
}

func TestAddItemAfterFailedCommit(t *testing.T) { // [C6]
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.createDraft()
		add := meeting.AddItem{ID: "i9", Type: meeting.ItemOther, Details: meeting.ItemDetails{Title: "Chín"}}
		fx.log.FailNext(errors.New("broken"))
		if r := fx.submitAndWait("desk", "m1", add); r.Code != protocol.CodeUnavailable {
			t.Fatalf("%+v", r)
		}
		fx.reopen()
		fx.mustSubmit("desk", "m1", add)
	})
}

func TestCommandKeyIsIdempotent(t *testing.T) { // [C4]
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.openSitting()
		key := fx.nextCommandKey("head")

		first := <-fx.send(key, "m1", meeting.RecallFollowers{Item: "i1"})
		if len(first.Positions) != 1 {
			t.Fatalf("%+v", first)
		}

		subscriber := fx.newSubscriberTo("member", "item/m1/i1")
		subscriber.takeMessages(t)
		assertEqual(t, "again", <-fx.send(key, "m1", meeting.RecallFollowers{Item: "i1"}), first)
		fx.reopen()
		assertEqual(t, "after a restart", <-fx.send(key, "m1", meeting.RecallFollowers{Item: "i1"}), first)
		expectMessages(t, "the reader", withoutPresence(subscriber.takeMessages(t)))

		for _, other := range []engine.CommandKey{
			{PersonID: "head", ClientID: "c-other", CommandID: key.CommandID},
			{PersonID: "head", ClientID: key.ClientID, CommandID: "k-other"},
		} {
			got := <-fx.send(other, "m1", meeting.RecallFollowers{Item: "i1"})
			if got.Code != "" || got.Positions[0].Seq == first.Positions[0].Seq {
				t.Errorf("key %+v: result = %+v, want a new execution", other, got)
			}
		}
	})
}

// A client resends a command on a new connection, and the server refuses it. The first copy may still arrive later on
// the old connection, and must be refused too.
func TestARefusedCommandStaysRefused(t *testing.T) { // [C4]
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.openSitting()
		turn := fx.nextCommandKey("member")
		add := fx.nextCommandKey("desk")

		refused := <-fx.send(turn, "m1", showPageCommand(2))
		if refused.Code != protocol.CodeNotAllowed {
			t.Fatalf("%+v", refused)
		}

		unknown := <-fx.send(add, "m1", meeting.AttachDocument{Item: "i1", Document: "d9", Hash: fakeHash("c"), Name: "c.pdf"})
		fx.mustSubmit("head", "m1", meeting.GivePresenter{Item: "i1", To: "member"})
		fx.files[fakeHash("c")] = engine.FileInfo{PageCount: 1, SizeBytes: 1}
		assertEqual(t, "again", <-fx.send(turn, "m1", showPageCommand(2)), refused)

		assertEqual(
			t,
			"again",
			<-fx.send(add, "m1", meeting.AttachDocument{Item: "i1", Document: "d9", Hash: fakeHash("c"), Name: "c.pdf"}),
			unknown,
		)

		fx.mustSubmit("member", "m1", showPageCommand(2)) // with a new key it succeeds

		release := fx.log.blockAppends() // the same within one batch
		fx.send(fx.nextCommandKey("member"), "m1", showPageCommand(3))
		synctest.Wait()
		turn = fx.nextCommandKey("head")
		first := fx.send(turn, "m1", showPageCommand(4))
		fx.send(fx.nextCommandKey("member"), "m1", meeting.GivePresenter{Item: "i1", To: "head"})
		second := fx.send(turn, "m1", showPageCommand(4))
		release()
		assertEqual(t, "the second", <-second, <-first)
	})
}

func TestTheSameKeyTwiceInOneBatch(t *testing.T) { // [C4]
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.openSitting()
		release := fx.log.blockAppends()
		fx.send(fx.nextCommandKey("head"), "m1", showPageCommand(2))
		synctest.Wait()
		key := fx.nextCommandKey("head")
		one := fx.send(key, "m1", meeting.RecallFollowers{Item: "i1"})
		two := fx.send(key, "m1", meeting.RecallFollowers{Item: "i1"})
		before := fx.log.AppendCount()
		release()
		assertEqual(t, "the second", <-two, <-one)
		if n := fx.log.AppendCount() - before; n != 2 {
			t.Errorf("%d batches were written", n)
		}
	})
}

func TestExecutedCommandIsNeverRefusedOnRetry(t *testing.T) { // [C4]
	withFixture(t, func(t *testing.T, fx *fixture) {
		ctx := context.Background()
		fx.createDraft()
		create := fx.nextCommandKey("desk")
		set := fx.nextCommandKey("desk")
		attach := fx.nextCommandKey("desk")
		cmds := map[engine.CommandKey]meeting.Command{
			create: meeting.Create{Description: meeting.Description{Title: "Họp"}},
			set:    meeting.SetParticipant{Participant: meeting.Participant{Person: "outsider"}},
			attach: meeting.AttachDocument{Item: "i1", Document: "d9", Hash: fakeHash("b"), Name: "x.pdf"},
		}

		meetings := map[engine.CommandKey]string{create: "m2", set: "m1", attach: "m1"}
		first := map[engine.CommandKey]engine.CommandResult{}
		for key, c := range cmds {
			first[key] = <-fx.send(key, meetings[key], c)
			if first[key].Code != "" {
				t.Fatalf("%s: %+v", c.Kind(), first[key])
			}
		}

		must(t, fx.registry.Roster().Do(ctx, ownerActor, setPersonByIDCommand("second", true)))
		must(t, fx.registry.Roster().Do(ctx, ownerActor, setPersonByIDCommand("desk", false)))
		must(t, fx.registry.Roster().Do(ctx, ownerActor, removePersonCommand("outsider")))
		delete(fx.files, fakeHash("b"))

		for key, c := range cmds {
			assertEqual(t, c.Kind(), <-fx.send(key, meetings[key], c), first[key])
		}

		// The retried command is not rejected even if the write of another command in the same batch fails.
		release := fx.log.blockAppends()
		fx.send(fx.nextCommandKey("desk"), "m1", meeting.MoveItem{ID: "i1"})
		synctest.Wait()
		other := fx.send(fx.nextCommandKey("desk"), "m1", meeting.MoveItem{ID: "i2"})
		again := fx.send(set, "m1", cmds[set])
		fx.log.FailNext(errors.New("broken"))
		fx.log.FailNext(errors.New("broken"))
		release()
		if r := <-other; r.Code != protocol.CodeUnavailable {
			t.Errorf("the other one: %+v", r)
		}

		assertEqual(t, "with a failing batch", <-again, first[set])
	})
}

func TestServerOverwritesUntrustedCommandFields(t *testing.T) { // [C7]
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.createDraft()
		fx.mustSubmit("desk", "m1", meeting.AttachDocument{
			Item:     "i3",
			Document: "d1",
			Hash:     fakeHash("a"),
			Name:     "của-tôi.pdf",
			Pages:    1,
			Bytes:    1,
		})

		fx.mustSubmit("desk", "m1", meeting.ReplaceDocument{
			Item:     "i3",
			Document: "d1",
			Hash:     fakeHash("b"),
			Name:     "hai.pdf",
			Pages:    1,
			Bytes:    1,
		})

		fx.mustSubmit("desk", "m1", meeting.SetParticipant{
			Participant: meeting.Participant{Person: "outsider", Name: "Ai đó", Position: "Bí thư", Order: 77},
		})
		var c meeting.Content
		decode(t, fx.view("desk", "m1")["item/m1/i3"].Snapshot, &c)

		for i, want := range []meeting.Version{
			{Number: 1, Name: "của-tôi.pdf", Pages: 9, Bytes: 900},
			{Number: 2, Name: "hai.pdf", Pages: 4, Bytes: 400},
		} {
			got := c.Documents[0].Versions[i]
			if got.Name != want.Name || got.Pages != want.Pages || got.Bytes != want.Bytes {
				t.Errorf("version %d: %+v", i+1, got)
			}
		}

		var s meeting.State
		decode(t, fx.view("desk", "m1")["meeting/m1"].Snapshot, &s)
		if got := s.People["outsider"]; got.Name != "Người ngoài" || got.Position != "" || got.Order != 8 {
			t.Errorf("participant %+v", got)
		}

		for _, c := range []meeting.Command{
			meeting.AttachDocument{Item: "i3", Document: "d2", Hash: fakeHash("c"), Name: "x.pdf", Pages: 1, Bytes: 1},
			meeting.ReplaceDocument{Item: "i3", Document: "d1", Hash: fakeHash("c"), Name: "x.pdf", Pages: 1, Bytes: 1},
			meeting.SetParticipant{Participant: meeting.Participant{Person: "nobody", Name: "x"}},
		} {
			if r := fx.submitAndWait("desk", "m1", c); r.Code != protocol.CodeNotFound {
				t.Errorf("%s: %+v", c.Kind(), r)
			}
		}
	})
}

func TestSmallStepBackKeepsTimesInOrder(t *testing.T) { // [E4]
	now := time.Date(2026, 11, 24, 1, 0, 0, 123_456_789, time.UTC)
	fx := newFixture(t)
	fx.registry.Close()
	var err error
	fx.registry, err = engine.Open(context.Background(), engine.Options{
		Log:   fx.log,
		Files: fx.files,
		Clock: roomclock.Simulated(func() time.Time { return now }),
	})

	must(t, err)
	defer fx.registry.Close()

	fx.openSitting()
	r := fx.newSubscriberTo("head", "item/m1/i1")
	now = now.Add(-time.Minute)
	fx.mustSubmit("head", "m1", showPageCommand(3))
	all := withoutPresence(r.takeMessages(t))

	last := all[len(all)-1]
	if want := time.Date(2026, 11, 24, 1, 0, 0, 123_000_000, time.UTC); !last.At.Equal(want) {
		t.Errorf("at %v, want %v", last.At, want)
	}
}

// Background jobs wake up when a summary changes, and read the state once. An older state would make them skip the change.
func TestStateIsVisibleBeforeItsSummary(t *testing.T) {
	withFixture(t, func(t *testing.T, fx *fixture) {
		var titles []string
		fx.registry.AfterSummaryChange(func() {
			state, err := fx.registry.Meetings().UnfilteredState(t.Context(), "m1")
			if err != nil {
				t.Error(err)
			}
			titles = append(titles, state.Title)
		})

		fx.mustSubmit("desk", "m1", meeting.Create{Description: meeting.Description{Title: "first"}})
		fx.mustSubmit("desk", "m1", meeting.Describe{Description: meeting.Description{Title: "second"}})
		assertEqual(t, "titles", titles, []string{"first", "second"})
	})
}

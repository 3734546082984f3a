package engine_test

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"phonghop/server/internal/engine"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

func TestCloseAnswersQueuedCommands(t *testing.T) { // [C10]
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.openSitting()
		release := fx.log.blockAppends()

		var results []<-chan engine.CommandResult
		for page := 2; page < 9; page++ {
			results = append(results, fx.send(fx.nextCommandKey("head"), "m1", showPageCommand(page)))
		}

		closed := make(chan struct{})
		go func() {
			fx.registry.Close()
			close(closed)
		}()
		synctest.Wait()
		release()
		<-closed

		for i, a := range results {
			if r, ok := resultIfReady(a); !ok || r.Code != "" {
				t.Errorf("command %d: %+v, answered %v", i, r, ok)
			}
		}

		fx.open()
		var c meeting.Content
		decode(t, fx.view("head", "m1")["item/m1/i1"].Snapshot, &c)
		if c.Shown.Page != 8 {
			t.Errorf("page %d after a restart", c.Shown.Page)
		}
	})
}

func TestNoDeliveryAfterUnsubscribeDuringClose(t *testing.T) {
	withFixture(t, func(t *testing.T, fx *fixture) {
		fx.openSitting()
		r := fx.newSubscriberTo("member", "item/m1/i1")
		r.takeMessages(t)
		release := fx.log.blockAppends()
		result := fx.send(fx.nextCommandKey("head"), "m1", showPageCommand(2))
		registry := fx.registry
		closed := make(chan struct{})
		left := make(chan []protocol.Message, 1)
		go func() {
			registry.Close()
			close(closed)
		}()
		synctest.Wait()
		go func() {
			registry.UnsubscribeAll(r)
			left <- r.takeMessages(t)
		}()
		synctest.Wait()
		release()
		<-result
		<-closed
		<-left
		synctest.Wait()
		expectMessages(t, "after leaving", r.takeMessages(t))
		fx.open()
	})
}

func TestRequestsAfterClose(t *testing.T) { // [C10]
	withFixture(t, func(t *testing.T, fx *fixture) {
		ctx := context.Background()
		fx.openSitting()
		r := fx.newSubscriberTo("head", "room", "meeting/m1", "item/m1/i1")
		closed := fx.registry
		closed.Close()
		closed.Close()
		r.takeMessages(t)

		result := func(engine.CommandResult) { t.Error("answered after the close") }
		_, view := closed.Meetings().View(ctx, "head", "m1")
		_, _, read := closed.FileAccess().MayReadFile(ctx, "head", "m1", "i1", fakeHash("a"))
		for name, err := range map[string]error{
			"submit": closed.Submit(ctx, "m1", engine.Command{
				Key:      fx.nextCommandKey("head"),
				Actor:    meeting.Actor{Person: "head"},
				Payload:  showPageCommand(2),
				OnResult: result,
			}),
			"subscribe": closed.Subscribe(ctx, r, protocol.Position{Stream: "meeting/m1"}),
			"the room":  closed.Subscribe(ctx, r, protocol.Position{Stream: "room"}),
			"tell":      closed.SendPresence(ctx, r, "item/m1/i1", followingStatusPresence(true)),
			"roster":    closed.Roster().Do(ctx, ownerActor, roster.SetRoomName{Name: "x"}),
			"view":      view,
			"read":      read,
		} {
			if !errors.Is(err, engine.ErrClosed) {
				t.Errorf("%s: %v", name, err)
			}
		}

		closed.UnsubscribeAll(r)
		expectMessages(t, "the reader", r.takeMessages(t))
		fx.open()
	})
}

// A command submitted during shutdown is either rejected or answered exactly once, and answered commands are durable.
func TestCloseUnderLoad(t *testing.T) { // [C10]
	for range 20 {
		fx := newFixture(t)
		fx.openSitting()

		var results, taken atomic.Int64
		var done sync.WaitGroup
		for i := range 8 {
			done.Go(func() {
				for n := 0; ; n++ {
					err := fx.registry.Submit(context.Background(), "m1", engine.Command{
						Key:     engine.CommandKey{PersonID: "head", ClientID: fmt.Sprint("c", i), CommandID: fmt.Sprint("k", n)},
						Actor:   meeting.Actor{Person: "head"},
						Payload: meeting.RecallFollowers{Item: "i1"},
						OnResult: func(r engine.CommandResult) {
							if r.Code != "" {
								t.Errorf("%+v", r)
							}
							results.Add(1)
						},
					})
					if err != nil {
						if !errors.Is(err, engine.ErrClosed) {
							t.Error(err)
						}
						return
					}

					taken.Add(1)
				}
			})
		}

		for taken.Load() < 500 {
			time.Sleep(time.Microsecond)
		}

		fx.registry.Close()
		if n := results.Load(); n < 500 {
			t.Errorf("%d answers", n)
		}

		done.Wait()
		if a, n := results.Load(), taken.Load(); a != n {
			t.Fatalf("%d commands were accepted, but %d answered", n, a)
		}

		fx.open()
		var c meeting.Content
		decode(t, fx.view("head", "m1")["item/m1/i1"].Snapshot, &c)
		if int64(c.RecallCount) != results.Load() {
			t.Fatalf("%d commands were acknowledged, but %d are stored", results.Load(), c.RecallCount)
		}

		fx.registry.Close()
	}
}

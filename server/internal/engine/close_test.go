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
	withFixture(t, func(t *testing.T, p *fixture) {
		p.openSitting()
		release := p.log.hold()
		var answers []<-chan engine.Result
		for page := 2; page < 9; page++ {
			answers = append(answers, p.send(p.key("head"), "m1", show(page)))
		}
		closed := make(chan struct{})
		go func() { p.registry.Close(); close(closed) }()
		synctest.Wait()
		release()
		<-closed
		for i, a := range answers {
			if r, ok := answered(a); !ok || r.Code != "" {
				t.Errorf("command %d: %+v, answered %v", i, r, ok)
			}
		}
		p.open()
		var c meeting.Content
		decode(t, p.view("head", "m1")["item/m1/i1"].Snapshot, &c)
		if c.Shown.Page != 8 {
			t.Errorf("page %d after a restart", c.Shown.Page)
		}
	})
}

func TestNoDeliveryAfterUnsubscribeDuringClose(t *testing.T) {
	withFixture(t, func(t *testing.T, p *fixture) {
		p.openSitting()
		r := p.join("member", "item/m1/i1")
		r.take(t)
		release := p.log.hold()
		answer := p.send(p.key("head"), "m1", show(2))
		hall, closed, left := p.registry, make(chan struct{}), make(chan []protocol.Message, 1)
		go func() { hall.Close(); close(closed) }()
		synctest.Wait()
		go func() {
			hall.UnsubscribeAll(r)
			left <- r.take(t)
		}()
		synctest.Wait()
		release()
		<-answer
		<-closed
		<-left
		synctest.Wait()
		expect(t, "after leaving", r.take(t))
		p.open()
	})
}

func TestAfterClose(t *testing.T) { // [C10]
	withFixture(t, func(t *testing.T, p *fixture) {
		ctx := context.Background()
		p.openSitting()
		r := p.join("head", "room", "meeting/m1", "item/m1/i1")
		closed := p.registry
		closed.Close()
		closed.Close()
		r.take(t)
		answer := func(engine.Result) { t.Error("answered after the close") }
		_, view := closed.View(ctx, "head", "m1")
		_, _, read := closed.MayRead(ctx, "head", "m1", "i1", hash("a"))
		for name, err := range map[string]error{
			"submit":    closed.Submit(ctx, "m1", engine.Command{Key: p.key("head"), Actor: meeting.Actor{Person: "head"}, Payload: show(2), OnResult: answer}),
			"subscribe": closed.Subscribe(ctx, r, protocol.Position{Stream: "meeting/m1"}),
			"the room":  closed.Subscribe(ctx, r, protocol.Position{Stream: "room"}),
			"tell":      closed.SendPresence(ctx, r, "item/m1/i1", reading(true)),
			"roster":    closed.Roster().Do(ctx, owner, roster.SetRoomName{Name: "x"}),
			"view":      view,
			"read":      read,
		} {
			if !errors.Is(err, engine.ErrClosed) {
				t.Errorf("%s: %v", name, err)
			}
		}
		closed.UnsubscribeAll(r)
		expect(t, "the reader", r.take(t))
		p.open()
	})
}

// A command submitted during shutdown is either rejected or answered exactly once, and answered commands are durable.
func TestCloseUnderLoad(t *testing.T) { // [C10]
	for range 20 {
		p := newFixture(t)
		p.openSitting()
		var answers, taken atomic.Int64
		var done sync.WaitGroup
		for i := range 8 {
			done.Go(func() {
				for n := 0; ; n++ {
					err := p.registry.Submit(context.Background(), "m1", engine.Command{
						Key:   engine.CommandKey{Person: "head", Client: fmt.Sprint("c", i), Command: fmt.Sprint("k", n)},
						Actor: meeting.Actor{Person: "head"}, Payload: meeting.RecallFollowers{Item: "i1"},
						OnResult: func(r engine.Result) {
							if r.Code != "" {
								t.Errorf("%+v", r)
							}
							answers.Add(1)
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
		p.registry.Close()
		if n := answers.Load(); n < 500 {
			t.Errorf("%d answers", n)
		}
		done.Wait()
		if a, n := answers.Load(), taken.Load(); a != n {
			t.Fatalf("%d commands were taken, %d answered", n, a)
		}
		p.open()
		var c meeting.Content
		decode(t, p.view("head", "m1")["item/m1/i1"].Snapshot, &c)
		if int64(c.Recalls) != answers.Load() {
			t.Fatalf("%d were carried out, %d are there", answers.Load(), c.Recalls)
		}
		p.registry.Close()
	}
}

package main

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"phonghop/shared/meeting"
	"phonghop/shared/protocol"
)

// fan is a server with many devices: whatever is said, all of them hear.
type fan struct {
	name  string
	count int // messages that come of one saying, over all devices
	ears  *gate
	say   func(i int) error
	took  times
	each  float64 // bytes of the server's memory for one device
	end   func()
}

// inTurn lets several servers do the same, one after the other in each round,
// so that all of them meet the same machine.
func inTurn(fans []*fan, rounds int) error {
	for i := range rounds {
		for _, f := range fans {
			r := f.ears.expect(f.count)
			if err := f.say(i); err != nil {
				return fmt.Errorf("%s: %w", f.name, err)
			}
			took, err := r.wait(within)
			if err != nil {
				return fmt.Errorf("%s: %w", f.name, err)
			}
			if i >= rounds/10 { // the first ones wake everything up
				f.took = append(f.took, took)
			}
		}
	}
	return nil
}

// fill connects so many devices to a peer. What its devices hear counts when
// the mark is in it.
func (t *theirs) fill(ctx context.Context, p *peer, n int, mark string, payload []byte, times int) (*fan, error) {
	if err := t.serve(ctx, p); err != nil {
		return nil, err
	}
	f := &fan{name: p.name, count: n * times, ears: &gate{}}
	before := p.memory()
	hear := f.ears.hears(mark)
	for range n {
		ws, err := t.dial(ctx, p)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", p.name, err)
		}
		go func() {
			for {
				_, data, err := ws.ReadMessage()
				if err != nil {
					return
				}
				hear(data)
			}
		}()
	}
	f.each = (p.memory() - before) / float64(n)
	speaker, err := t.dial(ctx, p)
	if err != nil {
		return nil, err
	}
	go func() { // what it hears itself is read, and does not count
		for {
			if _, _, err := speaker.ReadMessage(); err != nil {
				return
			}
		}
	}()
	f.say = func(int) error {
		for range times {
			kind, data := 1, []byte(nil)
			switch m := p.say(payload).(type) {
			case string:
				data = []byte(m)
			case []byte:
				kind, data = 2, m
			}
			if err := speaker.WriteMessage(kind, data); err != nil {
				return err
			}
		}
		return nil
	}
	f.end = p.process.Kill
	return f, nil
}

// follow connects the first n people to the streams of a meeting.
func (r *run) follow(ctx context.Context, n int, hear func([]byte), streams ...string) ([]*device, error) {
	all := make([]*device, n)
	err := together(n, func(i int) (err error) {
		if all[i], err = r.crowd.connect(ctx, r.crowd.people[i], hear, streams...); err != nil {
			return err
		}
		return all[i].current()
	})
	return all, err
}

func closeAll(all []*device) {
	for _, d := range all {
		if d != nil {
			d.close()
		}
	}
}

func page(i int) meeting.ShowPage {
	return meeting.ShowPage{Item: theItem, PageRef: meeting.PageRef{Document: theDocument, Version: 1, Page: i%pages + 1}}
}

// ours is the room with so many devices, and a presenter who turns pages.
func (r *run) ours(ctx context.Context, id string, n int) (*fan, error) {
	f := &fan{name: "phonghop", count: n, ears: &gate{}}
	all, err := r.follow(ctx, n, f.ears.hears(`"page.shown"`, `"vote.opened"`, `"floor.asked"`), protocol.MeetingStream(id), protocol.ItemStream(id, theItem))
	if err != nil {
		return nil, err
	}
	presenter, err := r.crowd.connect(ctx, r.crowd.people[0], nil)
	if err != nil {
		return nil, err
	}
	turned := 0 // never to the page that is there
	f.say = func(int) error {
		turned++
		_, err := presenter.do(protocol.MeetingStream(id), page(turned))
		return err
	}
	f.end = func() { closeAll(append(all, presenter)) }
	return f, nil
}

// weighed is the same, with what the devices take of the server's memory.
func (r *run) weighed(ctx context.Context, id string, n int) (*fan, error) {
	before, err := r.crowd.figures(ctx)
	if err != nil {
		return nil, err
	}
	f, err := r.ours(ctx, id, n)
	if err != nil {
		return nil, err
	}
	after, err := r.crowd.figures(ctx)
	f.each = (after[memory] - before[memory]) / float64(n)
	return f, err
}

// beside are the programs that a work is compared with, as far as they are there.
func (r *run) beside(name string) []*peer {
	out := []*peer{bare(r.theirs.dir)}
	switch {
	case name == "turns":
		if r.have["centrifuge"] {
			out = append(out, r.theirs.centrifugal())
		}
		if r.have["node"] {
			out = append(out, r.theirs.socketsIO())
		}
	case r.have["node"]:
		out = append(out, r.theirs.shared())
	}
	return out
}

// spread does something so many times, evenly over a time, each beginning when
// it is due, whatever became of those before.
func spread(n int, over time.Duration, do func(i int) (time.Duration, error)) (times, error) {
	took, failed := make(times, n), make([]error, n)
	var all sync.WaitGroup
	begin := time.Now()
	for i := range n {
		time.Sleep(time.Until(begin.Add(over * time.Duration(i) / time.Duration(n))))
		all.Go(func() { took[i], failed[i] = do(i) })
	}
	all.Wait()
	return took, errors.Join(failed...)
}

// told is how long it takes until the last device knows of something else that
// somebody does; after undoes it, and is not counted.
func (f *fan) told(rounds int, do, after func(i int) error) (took times, err error) {
	for i := range rounds {
		r := f.ears.expect(f.count)
		if err := do(i); err != nil {
			return nil, err
		}
		t, err := r.wait(within)
		if err != nil {
			return nil, err
		}
		took = append(took, t)
		if err := after(i); err != nil {
			return nil, err
		}
	}
	return took, nil
}

package main

import (
	"context"
	"errors"
	"fmt"
	"time"

	"phonghop/shared/ink"
	"phonghop/shared/meeting"
	"phonghop/shared/protocol"
)

// Of a storm.
const (
	stormOver = 3 * time.Second
	storms    = 5                      // so that the slowest page turn is not the 99th of 100
	leafing   = 100 * time.Millisecond // between two pages: no finger is quicker
)

// weather is what storms took.
type weather struct{ arrival, least, rest, meanwhile times }

// storm has everybody come new within three seconds, while pages turn before
// those who are there.
func (r *run) storm(ctx context.Context) ([]Row, error) {
	var w weather
	for range min(storms, max(1, r.rounds/40)) {
		if err := r.oneStorm(ctx, &w); err != nil {
			return nil, err
		}
	}
	work, took := fmt.Sprintf("%d new devices arrive within 3 s, until the last has the meeting: median of %d times", r.devices, len(w.arrival)), millis(w.arrival.at(0.5))
	return []Row{
		row(work, took, "their arrival", millis(stormOver), 1.2),
		row(work, took, "their connections to a bare server", millis(w.least.at(0.5)), 0),
		row("ten page turns a second while they arrive: median", millis(w.meanwhile.at(0.5)), "at rest", millis(w.rest.at(0.5)), 0),
		row("ten page turns a second while they arrive: 99 of 100", millis(w.meanwhile.at(0.99)), "at rest", millis(w.rest.at(0.99)), 5),
	}, nil
}

// oneStorm is at a meeting of its own, of which the server has nothing ready.
func (r *run) oneStorm(ctx context.Context, w *weather) error {
	id, err := r.crowd.meet(ctx, r.devices)
	if err != nil {
		return err
	}
	least, err := r.leastArrival(ctx, stormOver)
	if err != nil {
		return err
	}
	early, err := r.ours(ctx, id, min(50, r.devices))
	if err != nil {
		return err
	}
	defer early.end()
	if err := inTurn([]*fan{early}, pages); err != nil { // wakes everything up
		return err
	}
	calm := make(chan arrived, 1)
	time.AfterFunc(stormOver, func() { calm <- arrived{} })
	rest, _, err := early.leaf(calm)
	if err != nil {
		return err
	}
	r.say("%d devices arrive within %v", r.devices, stormOver)
	done, leave, err := r.arrivals(ctx, arrivals{At: r.crowd.office.At.URL(), Meeting: id, Over: stormOver})
	if err != nil {
		return err
	}
	defer leave()
	meanwhile, took, err := early.leaf(done)
	w.arrival, w.least = append(w.arrival, took), append(w.least, least)
	w.rest, w.meanwhile = append(w.rest, rest...), append(w.meanwhile, meanwhile...)
	return err
}

// leaf turns pages until people have arrived, and tells how long both took.
func (f *fan) leaf(until <-chan arrived) (turns times, arrival time.Duration, err error) {
	f.took = nil
	next := time.NewTicker(leafing)
	defer next.Stop()
	for {
		select {
		case all := <-until:
			arrival, err = all.result()
			return f.took, arrival, err
		case <-next.C:
			if err := inTurn([]*fan{f}, 1); err != nil {
				return nil, 0, err
			}
		}
	}
}

// word is a written word of about 60 points.
func word(i int) (meeting.AddStroke, error) {
	var points []ink.Point
	for p := range 60 {
		points = append(points, ink.Point{X: 100 + float64(p)*0.8, Y: 200 + float64(p%9)*0.7, Millis: p * 16})
	}
	packed, err := ink.Pack(points, false)
	return meeting.AddStroke{Item: theItem, Document: theDocument, Stroke: ink.Stroke{
		ID: fmt.Sprint("s-", i), Page: i%pages + 1, Version: 1, Tool: ink.Pen, Ink: packed,
	}}, err
}

// pens is ten people who write a word each at the same moment, until the last
// of a hundred devices has all ten.
func (r *run) pens(ctx context.Context) ([]Row, error) {
	viewers, writers := min(100, r.devices), min(10, r.devices)
	id, err := r.crowd.meet(ctx, viewers)
	if err != nil {
		return nil, err
	}
	layer := protocol.InkStream(id, theItem, theDocument)
	ours := &fan{name: "phonghop", count: viewers * writers, ears: &gate{}}
	all, err := r.follow(ctx, viewers, ours.ears.hears(`"stroke.added"`), layer)
	defer closeAll(all)
	if err != nil {
		return nil, err
	}
	written := 0
	ours.say = func(int) error {
		for _, d := range all[:writers] {
			written++
			w, err := word(written)
			if err = errors.Join(err, d.send(layer, w)); err != nil {
				return err
			}
		}
		for _, d := range all[:writers] {
			if err := d.answered(); err != nil {
				return err
			}
		}
		return nil
	}
	sample, err := word(0)
	if err != nil {
		return nil, err
	}
	payload := []byte(`{"kind":"stroke.added","v":1,"data":{"stroke":{"id":"s-1000","page":4,"version":1,"tool":"pen","ink":"` + sample.Stroke.Ink + `"}}}`)
	fans := []*fan{ours}
	for _, p := range r.beside("pens") {
		f, err := r.theirs.fill(ctx, p, viewers, `"stroke.added"`, payload, writers)
		if err != nil {
			return nil, err
		}
		defer f.end()
		fans = append(fans, f)
	}
	r.say("%d people write before %d devices", writers, viewers)
	if err := inTurn(fans, r.rounds); err != nil {
		return nil, err
	}
	var rows []Row
	for _, f := range fans[1:] {
		rows = append(rows, row(fmt.Sprintf("%d people write a word at once, until the last of %d devices has all: median", writers, viewers), millis(ours.took.at(0.5)), f.name, millis(f.took.at(0.5)), 0))
	}
	return rows, nil
}

// write lets people write so many strokes on a document, as fast as the room
// takes them.
func write(all []*device, layer string, strokes int) error {
	_, err := spread(len(all), 0, func(i int) (time.Duration, error) {
		for s := i; s < strokes; s += len(all) {
			w, err := word(s)
			if err != nil {
				return 0, err
			}
			if _, err := all[i].do(layer, w); err != nil {
				return 0, err
			}
		}
		return 0, nil
	})
	return err
}

// long is a meeting that has gone on for days.
func (r *run) long(ctx context.Context) ([]Row, error) {
	took, err := r.strokes(ctx)
	if err != nil {
		return nil, err
	}
	work := fmt.Sprintf("a command in a meeting with %d strokes: 999 of 1,000", 20*r.devices)
	rows := []Row{row(work, millis(took.at(0.999)), "median", millis(took.at(0.5)), 3)}
	least, err := r.leastTimes(ctx, len(took))
	if err != nil {
		return rows, err
	}
	return append(rows, row(work, millis(took.at(0.999)), "one durable write and its answer: 999 of 1,000", millis(least.at(0.999)), 0)), nil
}

// strokes are added where there are 20,000 on two documents, one after the other and
// by each person in turn.
func (r *run) strokes(ctx context.Context) (times, error) {
	half, commands, writers := 10*r.devices, 10*r.rounds, min(100, r.devices)
	id, err := r.crowd.meet(ctx, writers)
	if err != nil {
		return nil, err
	}
	all, err := r.follow(ctx, writers, nil)
	defer closeAll(all)
	if err != nil {
		return nil, err
	}
	r.say("%d strokes, and %d commands after them", 2*half, commands)
	first, second := protocol.InkStream(id, theItem, theDocument), protocol.InkStream(id, theItem, otherDocument)
	if err := errors.Join(write(all, first, half), write(all, second, half)); err != nil {
		return nil, err
	}
	settled()
	var took times
	for i := range commands {
		w, err := word(half + i)
		if err != nil {
			return nil, err
		}
		t, err := all[i%writers].do(first, w)
		if err != nil {
			return nil, err
		}
		took = append(took, t)
	}
	return took, nil
}

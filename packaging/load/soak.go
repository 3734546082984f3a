package main

import (
	"context"
	"encoding/csv"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"time"

	"phonghop/shared/meeting"
	"phonghop/shared/protocol"
)

// soak lets a meeting go on: pages turn, people write and vote, devices go and
// come back. What is written is cleared away again, so that what is to be kept
// stays small, and only what is forgotten can grow.
func soak(ctx context.Context, c *crowd, o *options) error {
	r := &run{crowd: c, devices: o.devices, say: say}
	id, err := c.meet(ctx, o.devices)
	if err != nil {
		return err
	}
	f, err := r.ours(ctx, id, o.devices)
	if err != nil {
		return err
	}
	defer f.end()
	ctx, cancel := context.WithTimeout(ctx, o.soak)
	defer cancel()
	life := &life{run: r, id: id}
	lived := make(chan error, 1)
	go func() {
		err := life.live(ctx)
		cancel() // nothing goes on without it
		lived <- err
	}()
	say("%d devices for %v", o.devices, o.soak)
	all, err := watch(ctx, c, f, max(time.Second, o.soak/360))
	if err = errors.Join(err, <-lived); err != nil {
		return err
	}
	folder := o.out
	if folder == "" {
		folder = "."
	}
	if err := errors.Join(os.MkdirAll(folder, 0o750), keepCSV(filepath.Join(folder, "soak.csv"), all), os.WriteFile(filepath.Join(folder, "soak.svg"), []byte(drawChart(all)), 0o600)); err != nil {
		return err
	}
	say("soak.csv and soak.svg are in %s", folder)
	text, good := verdict(all)
	fmt.Println(text)
	if !good {
		return errors.New("the server grows")
	}
	return nil
}

// watch turns a page twice a second, and notes now and then how the server is.
func watch(ctx context.Context, c *crowd, f *fan, every time.Duration) (all []Sample, err error) {
	begin := time.Now()
	next := begin.Add(every)
	for ctx.Err() == nil {
		if err := inTurn([]*fan{f}, 1); err != nil {
			return all, err
		}
		time.Sleep(500 * time.Millisecond)
		if time.Now().Before(next) {
			continue
		}
		next = next.Add(every)
		is, err := c.figures(context.WithoutCancel(ctx))
		if err != nil {
			return all, err
		}
		all = append(all, Sample{
			At: time.Since(begin), Memory: is[memory] / 1e6, Heap: is[heap] / 1e6, Goroutines: is[goroutines], Files: is[files],
			Median: millis(f.took.at(0.5)).Value, Slow: millis(f.took.at(0.99)).Value,
		})
		f.took = nil
	}
	return all, nil
}

// life is what goes on beside the turning of pages.
type life struct {
	run   *run
	id    string
	votes int
}

// live does something each second until the context ends.
func (l *life) live(ctx context.Context) error {
	for i := 1; ; i++ {
		select {
		case <-ctx.Done():
			return nil
		case <-time.After(time.Second):
		}
		if err := l.second(context.WithoutCancel(ctx), i); err != nil {
			return err
		}
	}
}

func (l *life) second(ctx context.Context, i int) error {
	c := l.run.crowd
	d, err := c.arrive(ctx, c.people[i%len(c.people)], l.id, nil)
	if err != nil {
		return err
	}
	defer d.close()
	w, err := word(i)
	if err != nil {
		return err
	}
	for _, stream := range []string{protocol.InkStream(l.id, theItem, theDocument), protocol.PrivateStream(l.id)} {
		if _, err := d.do(stream, w); err != nil {
			return err
		}
	}
	if _, err := d.do(protocol.PrivateStream(l.id), meeting.ClearLayer{Item: theItem, Document: theDocument}); err != nil {
		return err
	}
	if i%30 == 0 {
		if err := c.chair(ctx, l.id, meeting.ClearLayer{Item: theItem, Document: theDocument}); err != nil {
			return err
		}
	}
	if i%120 == 0 && l.votes < meeting.MaxVotes {
		return l.vote(ctx)
	}
	return nil
}

// vote has everybody vote once.
func (l *life) vote(ctx context.Context) error {
	l.votes++
	vote := meeting.VoteID(fmt.Sprint("v-", l.votes))
	c := l.run.crowd
	if err := c.chair(ctx, l.id, meeting.PrepareVote{Item: theItem, Vote: vote, Plan: plan(false)}, meeting.OpenVote{Item: theItem, Vote: vote}); err != nil {
		return err
	}
	err := together(len(c.people), func(i int) error {
		d, err := c.connect(ctx, c.people[i], nil)
		if err != nil {
			return err
		}
		defer d.close()
		_, err = d.do(protocol.ItemStream(l.id, theItem), ballot(theItem, vote))
		return err
	})
	if err != nil {
		return err
	}
	return c.chair(ctx, l.id, meeting.CloseVote{Item: theItem, Vote: vote})
}

func keepCSV(name string, all []Sample) error {
	f, err := os.Create(name) //nolint:gosec // where it was asked for
	if err != nil {
		return err
	}
	w := csv.NewWriter(f)
	var names []string
	for _, c := range columns {
		names = append(names, c.name)
	}
	err = w.Write(names)
	for _, s := range all {
		var line []string
		for _, c := range columns {
			line = append(line, strconv.FormatFloat(c.of(s), 'f', 1, 64))
		}
		err = errors.Join(err, w.Write(line))
	}
	w.Flush()
	return errors.Join(err, w.Error(), f.Close())
}

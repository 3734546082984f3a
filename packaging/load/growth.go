package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"phonghop/shared/protocol"
)

// errNotOurs is told of a server that somebody else has started.
var errNotOurs = errors.New("a server at an address is not killed")

// growth is a room that has kept much: how long it takes after a power cut until
// somebody has his meeting again, with nothing in the system's memory, and what
// old meetings take that are opened once.
func (r *run) growth(ctx context.Context) ([]Row, error) {
	if r.crowd.house == nil {
		return nil, errNotOurs
	}
	var old []string
	for range max(1, r.old) {
		id, err := r.crowd.meet(ctx, 10)
		if err != nil {
			return nil, err
		}
		if err := r.fill(ctx, id); err != nil {
			return nil, err
		}
		old = append(old, id)
	}
	start, err := r.powerCut(ctx, old[0])
	if err != nil {
		return nil, err
	}
	rows, err := r.openOnce(ctx, old)
	return append([]Row{start}, rows...), err
}

// fill lets ten people write on a meeting's document.
func (r *run) fill(ctx context.Context, id string) error {
	writers, err := r.follow(ctx, 10, nil)
	defer closeAll(writers)
	if err != nil {
		return err
	}
	return write(writers, protocol.InkStream(id, theItem, theDocument), r.devices)
}

// visit opens streams until it has them, and leaves.
func (c *crowd) visit(ctx context.Context, streams ...string) error {
	d, err := c.connect(ctx, c.people[0], nil, streams...)
	if err != nil {
		return err
	}
	defer d.close()
	return d.current()
}

// powerCut kills the server and starts it again, while a device tries to get its meeting.
func (r *run) powerCut(ctx context.Context, id string) (Row, error) {
	c := r.crowd
	c.house.Server.Kill()
	size, err := forgetAll(c.house.Data())
	if err != nil {
		return Row{}, err
	}
	r.say("a start with %.0f MB kept", size)
	begin, back := time.Now(), make(chan error, 1)
	var took time.Duration
	go func() {
		streams := []string{protocol.MeetingStream(id), protocol.ItemStream(id, theItem)}
		err := c.visit(ctx, streams...)
		for ; err != nil && time.Since(begin) < within; err = c.visit(ctx, streams...) {
			time.Sleep(2 * time.Millisecond)
		}
		took = time.Since(begin)
		back <- err
	}()
	if err := errors.Join(c.house.ServeAgain(ctx), <-back); err != nil {
		return Row{}, err
	}
	return row(fmt.Sprintf("start after a power cut with %.0f MB kept, until a device has its meeting", size), millis(took), "goal", Figure{1000, "ms"}, 1), nil
}

// openOnce is the server's memory after old meetings were looked at, and again after a rest.
func (r *run) openOnce(ctx context.Context, old []string) (rows []Row, err error) {
	settled()
	before, err := r.crowd.figures(ctx)
	if err != nil {
		return nil, err
	}
	weigh := func(work string) error {
		now, err := r.crowd.figures(ctx)
		if err == nil {
			rows = append(rows, row(work, Figure{now[memory] / 1e6, "MB"}, "before", Figure{before[memory] / 1e6, "MB"}, 0))
		}
		return err
	}
	for _, id := range old {
		if err := r.crowd.visit(ctx, protocol.MeetingStream(id), protocol.InkStream(id, theItem, theDocument)); err != nil {
			return nil, err
		}
	}
	work := fmt.Sprintf("memory after %d old meetings were opened once", len(old))
	if err := weigh(work); err != nil || r.rest <= 0 {
		return rows, err
	}
	r.say("a rest of %v", r.rest)
	select {
	case <-ctx.Done():
	case <-time.After(r.rest):
	}
	err = weigh(fmt.Sprintf("%s, %.0f minutes later", work, r.rest.Minutes()))
	return rows, err
}

// forgetAll lets the system's memory lose a folder's files, and gives their
// size in MB.
func forgetAll(folder string) (size float64, err error) {
	err = filepath.WalkDir(folder, func(path string, e os.DirEntry, err error) error {
		if err != nil || !e.Type().IsRegular() || strings.HasSuffix(path, "-shm") {
			return err
		}
		f, err := os.OpenFile(path, os.O_RDWR, 0) //nolint:gosec // below a folder of its own
		if err != nil {
			return err
		}
		if info, err := f.Stat(); err == nil {
			size += float64(info.Size()) / 1e6
		}
		return errors.Join(forget(f), f.Close())
	})
	return size, err
}

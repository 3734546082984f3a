package pdf

import (
	"context"
	"slices"
	"time"
)

// maxWaiterSkips limits how many times later calls may overtake a call that waits for a worker. A later call goes first
// if the free worker already has that call's file open.
const maxWaiterSkips = 8

// acquire reserves a worker slot for a call on file, and waits if all slots are busy. It also adds the call to p.calls.
func (p *Pool) acquire(ctx context.Context, file string) (*workerSlot, error) {
	p.mu.Lock()
	if p.closed {
		p.mu.Unlock()
		return nil, ErrClosed
	}

	if s := p.bestIdleSlot(file); s != nil {
		s.busy = true
		p.activeCalls.Add(1)
		p.mu.Unlock()
		return s, nil
	}

	w := &slotWaiter{file: file, grantedSlot: make(chan *workerSlot, 1)}
	p.waiters = append(p.waiters, w)
	p.mu.Unlock()

	var err error
	select {
	case s := <-w.grantedSlot:
		return s, nil
	case <-ctx.Done():
		err = context.Cause(ctx)
	case <-p.stopped:
		err = ErrClosed
	}

	p.mu.Lock()
	p.waiters = slices.DeleteFunc(p.waiters, func(o *slotWaiter) bool { return o == w })
	p.mu.Unlock()

	select {
	case s := <-w.grantedSlot: // granted concurrently with the cancellation
		p.release(s)
		p.activeCalls.Done()
	default:
	}

	return nil, err
}

// bestIdleSlot returns the best idle worker slot for file. It prefers, in this order: a worker that has the file open,
// a worker with no open file, a slot without a process, and the least recently used worker. The caller must hold p.mu.
func (p *Pool) bestIdleSlot(file string) *workerSlot {
	var best *workerSlot
	rank := func(s *workerSlot) int {
		switch {
		case s.file == file:
			return 3
		case s.process != nil && s.file == "":
			return 2
		case s.process == nil:
			return 1
		}
		return 0
	}

	isBetter := func(a, b *workerSlot) bool {
		if rank(a) != rank(b) {
			return rank(a) > rank(b)
		}
		return a.lastUsed.Before(b.lastUsed)
	}

	for _, s := range p.slots {
		if s.busy {
			continue
		}
		if best == nil || isBetter(s, best) {
			best = s
		}
	}

	return best
}

// release gives the worker slot to a waiting call, or marks it idle. It prefers a call for the file that the worker has
// open.
func (p *Pool) release(s *workerSlot) {
	p.mu.Lock()
	defer p.mu.Unlock()

	s.lastUsed = time.Now()
	if len(p.waiters) == 0 || p.closed {
		s.busy = false
		return
	}

	next := 0
	if p.waiters[0].timesSkipped < maxWaiterSkips {
		if same := slices.IndexFunc(p.waiters, func(w *slotWaiter) bool { return w.file == s.file }); same > 0 {
			next = same
			for _, w := range p.waiters[:same] {
				w.timesSkipped++
			}
		}
	}

	w := p.waiters[next]
	p.waiters = slices.Delete(p.waiters, next, next+1)
	p.activeCalls.Add(1)
	w.grantedSlot <- s
}

// stopIdleWorkers stops the worker processes that are idle. Even an idle worker keeps a document in memory and keeps
// the document's file open.
func (p *Pool) stopIdleWorkers() {
	tick := time.NewTicker(max(p.config.IdleTimeout/2, time.Millisecond))
	defer tick.Stop()

	for {
		select {
		case <-p.stopped:
			return
		case now := <-tick.C:
			for _, s := range p.acquireExpiredSlots(now) {
				s.process.stop()
				p.setProcess(s, nil)
				p.release(s)
			}
		}
	}
}

// acquireExpiredSlots acquires the slots that have been idle for IdleTimeout.
func (p *Pool) acquireExpiredSlots(now time.Time) []*workerSlot {
	p.mu.Lock()
	defer p.mu.Unlock()

	var out []*workerSlot
	for _, s := range p.slots {
		if !s.busy && s.process != nil && now.Sub(s.lastUsed) >= p.config.IdleTimeout {
			s.busy = true
			out = append(out, s)
		}
	}

	return out
}

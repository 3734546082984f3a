package pdf

import (
	"context"
	"slices"
	"time"
)

// maxSkips limits how often a waiting call is passed over for calls on a file that is already open.
const maxSkips = 8

// acquire returns a slot for file, waiting if all are busy, and adds the call to p.calls.
func (p *Pool) acquire(ctx context.Context, file string) (*slot, error) {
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
	w := &waiter{file: file, granted: make(chan *slot, 1)}
	p.waiting = append(p.waiting, w)
	p.mu.Unlock()

	var err error
	select {
	case s := <-w.granted:
		return s, nil
	case <-ctx.Done():
		err = context.Cause(ctx)
	case <-p.stopped:
		err = ErrClosed
	}
	p.mu.Lock()
	p.waiting = slices.DeleteFunc(p.waiting, func(o *waiter) bool { return o == w })
	p.mu.Unlock()
	select {
	case s := <-w.granted: // granted concurrently with the cancellation
		p.release(s)
		p.activeCalls.Done()
	default:
	}
	return nil, err
}

// bestIdleSlot prefers a slot that has the file open, then one with no file, then one not running, then the least
// recently used. The caller holds p.mu.
func (p *Pool) bestIdleSlot(file string) *slot {
	var best *slot
	rank := func(s *slot) int {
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
	for _, s := range p.slots {
		if s.busy {
			continue
		}
		if best == nil || rank(s) > rank(best) || rank(s) == rank(best) && s.lastUsed.Before(best.lastUsed) {
			best = s
		}
	}
	return best
}

// release passes the slot to a waiting call, preferably one for its open file, or marks it idle.
func (p *Pool) release(s *slot) {
	p.mu.Lock()
	defer p.mu.Unlock()
	s.lastUsed = time.Now()
	if len(p.waiting) == 0 || p.closed {
		s.busy = false
		return
	}
	next := 0
	if p.waiting[0].timesSkipped < maxSkips {
		if same := slices.IndexFunc(p.waiting, func(w *waiter) bool { return w.file == s.file }); same > 0 {
			next = same
			for _, w := range p.waiting[:same] {
				w.timesSkipped++
			}
		}
	}
	w := p.waiting[next]
	p.waiting = slices.Delete(p.waiting, next, next+1)
	p.activeCalls.Add(1)
	w.granted <- s
}

// reap stops idle workers, because each holds a document in memory and its file open.
func (p *Pool) reap() {
	tick := time.NewTicker(max(p.config.IdleTimeout/2, time.Millisecond))
	defer tick.Stop()
	for {
		select {
		case <-p.stopped:
			return
		case now := <-tick.C:
			for _, s := range p.acquireExpired(now) {
				s.process.stop()
				p.setProcess(s, nil)
				p.release(s)
			}
		}
	}
}

// acquireExpired acquires the slots that have been idle for IdleTimeout.
func (p *Pool) acquireExpired(now time.Time) []*slot {
	p.mu.Lock()
	defer p.mu.Unlock()
	var out []*slot
	for _, s := range p.slots {
		if !s.busy && s.process != nil && now.Sub(s.lastUsed) >= p.config.IdleTimeout {
			s.busy = true
			out = append(out, s)
		}
	}
	return out
}

package web

import "sync"

// senders write to the sockets for which something waits. A few goroutines do that for
// a thousand: one for each would take its memory, and have to be woken. Yet no socket
// waits for another, whose line may be full: as long as one is left, a goroutine is
// on its way that has none.
type senders struct {
	mu      sync.Mutex
	urgent  fifo[func()] // go before the others
	waiting fifo[func()]
	coming  bool // a goroutine was started, and has taken nothing yet
}

// add has send called soon, and never waits.
func (s *senders) add(send func(), urgent bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if urgent {
		s.urgent.push(send)
	} else {
		s.waiting.push(send)
	}
	s.call()
}

// next is the queue whose turn it is; nil where nothing waits. The caller holds the lock.
func (s *senders) next() *fifo[func()] {
	switch {
	case s.urgent.len() > 0:
		return &s.urgent
	case s.waiting.len() > 0:
		return &s.waiting
	}
	return nil
}

// call starts a goroutine, if one is needed. The caller holds the lock.
func (s *senders) call() {
	if !s.coming && s.next() != nil {
		s.coming = true
		go s.run()
	}
}

func (s *senders) run() {
	s.mu.Lock()
	s.coming = false
	for q := s.next(); q != nil; q = s.next() {
		send := q.pop()
		s.call()
		s.mu.Unlock()
		send()
		s.mu.Lock()
	}
	s.mu.Unlock()
}

// fifo is a queue that grows as needed. The zero value is empty.
type fifo[T any] struct{ all []T }

func (q *fifo[T]) len() int { return len(q.all) }

func (q *fifo[T]) push(v T) { q.all = append(q.all, v) }

// pop takes the oldest out; there must be one.
func (q *fifo[T]) pop() (v T) {
	v, q.all[0] = q.all[0], v
	if len(q.all) == 1 {
		q.all = q.all[:0:1] // the next one finds its place made
	} else {
		q.all = q.all[1:]
	}
	return v
}

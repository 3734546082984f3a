package ws

import "sync"

// senderPool writes to the connections that have queued frames. A few goroutines serve a thousand connections, which
// saves memory and wake-ups. A blocked connection delays no other: while work is queued, a spare goroutine is always
// starting.
type senderPool struct {
	mu             sync.Mutex
	urgentQueue    fifo[func()] // served first
	normalQueue    fifo[func()]
	senderStarting bool // a goroutine was started and has not taken work yet
}

// add schedules send. It never blocks.
func (s *senderPool) add(send func(), urgent bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if urgent {
		s.urgentQueue.push(send)
	} else {
		s.normalQueue.push(send)
	}
	s.spawnIfNeeded()
}

// next returns the queue to serve next, or nil if both are empty. The caller must hold s.mu.
func (s *senderPool) next() *fifo[func()] {
	switch {
	case s.urgentQueue.len() > 0:
		return &s.urgentQueue
	case s.normalQueue.len() > 0:
		return &s.normalQueue
	}
	return nil
}

// spawnIfNeeded starts a goroutine if work is queued and none is starting. The caller must hold s.mu.
func (s *senderPool) spawnIfNeeded() {
	if !s.senderStarting && s.next() != nil {
		s.senderStarting = true
		go s.run()
	}
}

func (s *senderPool) run() {
	s.mu.Lock()
	s.senderStarting = false
	for q := s.next(); q != nil; q = s.next() {
		send := q.pop()
		s.spawnIfNeeded()
		s.mu.Unlock()
		send()
		s.mu.Lock()
	}
	s.mu.Unlock()
}

// fifo is a queue that grows as needed. The zero value is empty.
type fifo[T any] struct{ items []T }

func (q *fifo[T]) len() int { return len(q.items) }

func (q *fifo[T]) push(v T) { q.items = append(q.items, v) }

// pop removes and returns the oldest element. The queue must not be empty.
func (q *fifo[T]) pop() (v T) {
	v, q.items[0] = q.items[0], v
	if len(q.items) == 1 {
		q.items = q.items[:0:1] // keep the capacity for the next push
	} else {
		q.items = q.items[1:]
	}
	return v
}

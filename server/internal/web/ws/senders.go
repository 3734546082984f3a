package ws

import "sync"

// senderPool writes to the connections that have queued frames. A few goroutines serve a thousand connections, which
// saves memory and wake-ups. A blocked connection does not delay the others, because the pool starts another goroutine
// whenever work is waiting.
type senderPool struct {
	mu               sync.Mutex
	urgentQueue      fifo[func()] // served first
	normalQueue      fifo[func()]
	isSenderStarting bool // a goroutine was started and has not taken work yet
}

// add queues the function send, which a goroutine of the pool will call. add never blocks.
func (s *senderPool) add(send func(), urgent bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if urgent {
		s.urgentQueue.push(send)
	} else {
		s.normalQueue.push(send)
	}
	s.startSenderIfNeeded()
}

// nextQueue returns the queue to serve next, or nil if both are empty. The caller must hold s.mu.
func (s *senderPool) nextQueue() *fifo[func()] {
	switch {
	case s.urgentQueue.len() > 0:
		return &s.urgentQueue
	case s.normalQueue.len() > 0:
		return &s.normalQueue
	}
	return nil
}

// startSenderIfNeeded starts a sender goroutine if work is queued, unless another sender goroutine is already starting.
// The caller must hold s.mu.
func (s *senderPool) startSenderIfNeeded() {
	if !s.isSenderStarting && s.nextQueue() != nil {
		s.isSenderStarting = true
		go s.run()
	}
}

func (s *senderPool) run() {
	s.mu.Lock()
	s.isSenderStarting = false
	for q := s.nextQueue(); q != nil; q = s.nextQueue() {
		send := q.pop()
		s.startSenderIfNeeded()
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

package document

import (
	"context"
	"errors"
	"slices"
	"sync"
)

// ErrClosed is returned by a Service after Close.
var ErrClosed = errors.New("document service is closed")

// jobQueue runs jobs on a fixed number of goroutines. Foreground jobs run first, and background jobs leave one
// goroutine free if there are several. Jobs with the same key run once and share the result. A queued job is dropped
// when its last waiter leaves.
type jobQueue struct {
	ctx    context.Context
	cancel context.CancelFunc
	wg     sync.WaitGroup

	mu                sync.Mutex
	changed           *sync.Cond
	closed            bool
	byKey             map[string]*job
	queue             [2][]*job // foreground, background
	runningBackground int
	maxBackground     int
}

type job struct {
	key          string
	isBackground bool
	running      bool
	waiterCount  int
	run          func(context.Context) (any, error)
	done         chan struct{} // closed when value and err are set
	result       any
	err          error
}

func newJobQueue(workers int) *jobQueue {
	q := &jobQueue{byKey: map[string]*job{}, maxBackground: max(1, workers-1)}
	q.changed = sync.NewCond(&q.mu)
	q.ctx, q.cancel = context.WithCancel(context.Background())
	for range workers {
		q.wg.Go(q.work)
	}
	return q
}

// runJob queues run, or joins the job with the same key, and returns the result. If ctx is done first, a job that has
// started keeps running.
func runJob[T any](ctx context.Context, q *jobQueue, key string, background bool, run func(context.Context) (T, error)) (T, error) {
	var zero T
	j, err := q.join(key, background, func(ctx context.Context) (any, error) { return run(ctx) })
	if err != nil {
		return zero, err
	}
	select {
	case <-j.done:
	case <-ctx.Done():
		q.leave(j)
		return zero, context.Cause(ctx)
	}
	if j.err != nil {
		return zero, j.err
	}
	return j.result.(T), nil
}

func (q *jobQueue) join(key string, background bool, run func(context.Context) (any, error)) (*job, error) {
	q.mu.Lock()
	defer q.mu.Unlock()
	if q.closed {
		return nil, ErrClosed
	}
	j := q.byKey[key]
	switch {
	case j == nil:
		j = &job{key: key, isBackground: background, run: run, done: make(chan struct{})}
		q.byKey[key] = j
		q.push(j)
	case j.isBackground && !background && !j.running:
		q.remove(j)
		j.isBackground = false
		q.push(j)
	}
	j.waiterCount++
	return j, nil
}

// leave removes a waiter, and drops the job if it has no waiters and has not started.
func (q *jobQueue) leave(j *job) {
	q.mu.Lock()
	defer q.mu.Unlock()
	if j.waiterCount--; j.waiterCount == 0 && !j.running {
		q.remove(j)
		delete(q.byKey, j.key)
	}
}

func (j *job) queueIndex() int {
	if j.isBackground {
		return 1
	}
	return 0
}

// push appends a job to its queue. The caller must hold q.mu.
func (q *jobQueue) push(j *job) {
	q.queue[j.queueIndex()] = append(q.queue[j.queueIndex()], j)
	q.changed.Broadcast()
}

func (q *jobQueue) remove(j *job) {
	queue := &q.queue[j.queueIndex()]
	*queue = slices.DeleteFunc(*queue, func(o *job) bool { return o == j })
}

func (q *jobQueue) work() {
	for {
		j := q.next()
		if j == nil {
			return
		}
		value, err := j.run(q.ctx)
		q.finish(j, value, err)
	}
}

// next waits for a job and marks it as running. It returns nil after close.
func (q *jobQueue) next() *job {
	q.mu.Lock()
	defer q.mu.Unlock()
	for {
		var j *job
		switch {
		case q.closed:
			return nil
		case len(q.queue[0]) > 0:
			j = q.queue[0][0]
		case len(q.queue[1]) > 0 && q.runningBackground < q.maxBackground:
			j = q.queue[1][0]
			q.runningBackground++
		default:
			q.changed.Wait()
			continue
		}
		q.remove(j)
		j.running = true
		return j
	}
}

func (q *jobQueue) finish(j *job, value any, err error) {
	q.mu.Lock()
	defer q.mu.Unlock()
	if j.isBackground {
		q.runningBackground--
		q.changed.Broadcast()
	}
	delete(q.byKey, j.key)
	if err != nil && q.closed && q.ctx.Err() != nil {
		var refusal *Refusal
		if !errors.As(err, &refusal) {
			err = ErrClosed
		}
	}
	j.result, j.err = value, err
	close(j.done)
}

// close cancels running jobs, fails queued ones with ErrClosed and waits for the workers.
func (q *jobQueue) close() {
	q.mu.Lock()
	q.closed = true
	q.cancel()
	for class, waiting := range q.queue {
		for _, j := range waiting {
			j.err = ErrClosed
			delete(q.byKey, j.key)
			close(j.done)
		}
		q.queue[class] = nil
	}
	q.changed.Broadcast()
	q.mu.Unlock()
	q.wg.Wait()
}

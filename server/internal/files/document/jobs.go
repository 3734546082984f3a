package document

import (
	"context"
	"errors"
	"slices"
	"sync"
)

// ErrClosed is returned by a Service after Close.
var ErrClosed = errors.New("document service is closed")

// jobQueue runs jobs on a fixed number of goroutines. Foreground jobs run before background jobs. If there are several
// goroutines, at least one is kept free of background jobs. Callers that submit the same key share one job and its
// result. A queued job is dropped when no caller waits for it any more.
type jobQueue struct {
	ctx    context.Context
	cancel context.CancelFunc
	wg     sync.WaitGroup

	mu                    sync.Mutex
	changed               *sync.Cond
	closed                bool
	jobsByKey             map[string]*job
	queuesByPriority      [2][]*job // foreground, background
	runningBackgroundJobs int
	maxBackgroundJobs     int
}

type job struct {
	key          string
	isBackground bool
	isRunning    bool
	waiterCount  int
	run          func(context.Context) (any, error)
	done         chan struct{} // closed when value and err are set
	result       any
	err          error
}

func newJobQueue(workers int) *jobQueue {
	q := &jobQueue{jobsByKey: map[string]*job{}, maxBackgroundJobs: max(1, workers-1)}
	q.changed = sync.NewCond(&q.mu)
	q.ctx, q.cancel = context.WithCancel(context.Background())
	for range workers {
		q.wg.Go(q.runWorker)
	}
	return q
}

// runJob queues a function as a job and returns the function's result. If a job with the given key is already queued or
// running, runJob waits for that job instead. If ctx is done first, runJob returns, but a job that has started keeps
// running.
func runJob[T any](ctx context.Context, q *jobQueue, key string, background bool, run func(context.Context) (T, error)) (T, error) {
	var zero T
	j, err := q.joinOrEnqueue(key, background, func(ctx context.Context) (any, error) { return run(ctx) })
	if err != nil {
		return zero, err
	}

	select {
	case <-j.done:
	case <-ctx.Done():
		q.removeWaiter(j)
		return zero, context.Cause(ctx)
	}

	if j.err != nil {
		return zero, j.err
	}

	return j.result.(T), nil
}

func (q *jobQueue) joinOrEnqueue(key string, background bool, run func(context.Context) (any, error)) (*job, error) {
	q.mu.Lock()
	defer q.mu.Unlock()

	if q.closed {
		return nil, ErrClosed
	}

	j := q.jobsByKey[key]
	switch {
	case j == nil:
		j = &job{key: key, isBackground: background, run: run, done: make(chan struct{})}
		q.jobsByKey[key] = j
		q.push(j)
	case j.isBackground && !background && !j.isRunning:
		q.remove(j)
		j.isBackground = false
		q.push(j)
	}

	j.waiterCount++
	return j, nil
}

// removeWaiter records that one caller no longer waits for job j. It drops the job if no other caller is waiting and
// the job has not started.
func (q *jobQueue) removeWaiter(j *job) {
	q.mu.Lock()
	defer q.mu.Unlock()
	j.waiterCount--
	if j.waiterCount == 0 && !j.isRunning {
		q.remove(j)
		delete(q.jobsByKey, j.key)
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
	q.queuesByPriority[j.queueIndex()] = append(q.queuesByPriority[j.queueIndex()], j)
	q.changed.Broadcast()
}

func (q *jobQueue) remove(j *job) {
	queue := &q.queuesByPriority[j.queueIndex()]
	*queue = slices.DeleteFunc(*queue, func(o *job) bool { return o == j })
}

func (q *jobQueue) runWorker() {
	for {
		j := q.waitForNextJob()
		if j == nil {
			return
		}
		value, err := j.run(q.ctx)
		q.finish(j, value, err)
	}
}

// waitForNextJob waits for a job and marks it as running. It returns nil after close.
func (q *jobQueue) waitForNextJob() *job {
	q.mu.Lock()
	defer q.mu.Unlock()

	for {
		var j *job
		switch {
		case q.closed:
			return nil
		case len(q.queuesByPriority[0]) > 0:
			j = q.queuesByPriority[0][0]
		case len(q.queuesByPriority[1]) > 0 && q.runningBackgroundJobs < q.maxBackgroundJobs:
			j = q.queuesByPriority[1][0]
			q.runningBackgroundJobs++
		default:
			q.changed.Wait()
			continue
		}

		q.remove(j)
		j.isRunning = true
		return j
	}
}

func (q *jobQueue) finish(j *job, value any, err error) {
	q.mu.Lock()
	defer q.mu.Unlock()

	if j.isBackground {
		q.runningBackgroundJobs--
		q.changed.Broadcast()
	}

	delete(q.jobsByKey, j.key)
	if err != nil && q.closed && q.ctx.Err() != nil {
		var refusal *Refusal
		if !errors.As(err, &refusal) {
			err = ErrClosed
		}
	}

	j.result = value
	j.err = err
	close(j.done)
}

// close cancels running jobs, fails queued ones with ErrClosed and waits for the workers.
func (q *jobQueue) close() {
	q.mu.Lock()
	q.closed = true
	q.cancel()

	for class, waiting := range q.queuesByPriority {
		for _, j := range waiting {
			j.err = ErrClosed
			delete(q.jobsByKey, j.key)
			close(j.done)
		}
		q.queuesByPriority[class] = nil
	}

	q.changed.Broadcast()
	q.mu.Unlock()
	q.wg.Wait()
}

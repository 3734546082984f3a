package document

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"
)

// stage is a step in the background processing of a document. Earlier stages of all documents run before any later
// stage, so that new uploads can be opened at once.
type stage int

const (
	stageFirstPages stage = iota // render the first pages
	stageText                    // extract the text of all pages
	stageOtherPages              // render the remaining pages
	stageDone
	stageReextract // extract again text stored by an older renderer version
)

const (
	firstPageCount = 10
	// After a failure that is not caused by the document, work is retried after retryDelay. After maxAttempts failures
	// in a row, the document waits for the next server start.
	retryDelay  = 10 * time.Second
	maxAttempts = 5
	// reextractInterval is the pause between pages when text is extracted again. That work is not urgent.
	reextractInterval = 100 * time.Millisecond
)

type prefetchTask struct {
	hash     string
	stage    stage
	page     int // next page to process
	failures int // consecutive
}

// prefetcher renders pages at WidthSmall and extracts their text in the background, one page at a time.
type prefetcher struct {
	service *Service
	ctx     context.Context
	stop    context.CancelFunc
	wg      sync.WaitGroup

	mu    sync.Mutex
	tasks []*prefetchTask
	added chan struct{} // signalled when tasks are added
	idle  chan struct{} // closed while there are no tasks
}

func newPrefetcher(s *Service) *prefetcher {
	a := &prefetcher{service: s, added: make(chan struct{}, 1), idle: make(chan struct{})}
	a.ctx, a.stop = context.WithCancel(context.Background())
	a.wg.Go(a.run)
	return a
}

// add queues a document unless it is already queued.
func (a *prefetcher) add(hash string) { a.push(&prefetchTask{hash: hash, page: 1}) }

func (a *prefetcher) push(t *prefetchTask) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if slices.ContainsFunc(a.tasks, func(o *prefetchTask) bool { return o.hash == t.hash }) {
		return
	}
	a.tasks = append(a.tasks, t)
	select {
	case <-a.idle:
		a.idle = make(chan struct{})
	default:
	}
	select {
	case a.added <- struct{}{}:
	default:
	}
}

func (a *prefetcher) remove(hash string) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.tasks = slices.DeleteFunc(a.tasks, func(t *prefetchTask) bool { return t.hash == hash })
}

// next returns the task with the earliest stage, or nil.
func (a *prefetcher) next() *prefetchTask {
	a.mu.Lock()
	defer a.mu.Unlock()
	var best *prefetchTask
	for _, t := range a.tasks {
		if best == nil || t.stage < best.stage {
			best = t
		}
	}
	if best == nil {
		select {
		case <-a.idle:
		default:
			close(a.idle)
		}
	}
	return best
}

// WaitIdle blocks until background rendering and text extraction have finished or failed for all uploads, ctx is done,
// or the service is closed.
func (s *Service) WaitIdle(ctx context.Context) error {
	s.prefetcher.mu.Lock()
	idle := s.prefetcher.idle
	s.prefetcher.mu.Unlock()
	select {
	case <-idle:
		return nil
	case <-s.prefetcher.ctx.Done():
		return ErrClosed
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}

func (a *prefetcher) run() {
	a.resume()
	for a.ctx.Err() == nil {
		t := a.next()
		if t == nil {
			select {
			case <-a.added:
			case <-a.ctx.Done():
			}
			continue
		}
		a.step(t)
	}
}

// resume queues the text extraction that an earlier run did not finish, then the text stored by older renderer
// versions.
func (a *prefetcher) resume() {
	unread, err := a.service.config.Store.ListPendingText(a.ctx)
	if err != nil && a.ctx.Err() == nil {
		a.service.config.Log.Error("cannot list documents with pending text extraction", "error", err)
	}
	for _, u := range unread {
		a.push(&prefetchTask{hash: u.Hash, stage: stageText, page: u.NextPage})
	}
	outdated, err := a.service.config.Store.ListOutdatedText(a.ctx, RendererVersion)
	if err != nil && a.ctx.Err() == nil {
		a.service.config.Log.Error("cannot list documents with outdated text", "error", err)
	}
	for _, u := range outdated {
		a.push(&prefetchTask{hash: u.Hash, stage: stageReextract, page: u.NextPage})
	}
}

// step processes one page and handles errors.
func (a *prefetcher) step(t *prefetchTask) {
	err := a.processNextPage(t)
	var refusal *Refusal
	switch {
	case err == nil:
		t.failures = 0
	case a.ctx.Err() != nil || errors.Is(err, ErrClosed):
		a.stop()
	case errors.Is(err, &Refusal{Code: CodeNotFound}):
		a.remove(t.hash) // the document was deleted
	case errors.As(err, &refusal): // skip; a client that requests the page gets the same error
		t.page++
	default:
		t.failures++
		a.service.config.Log.Warn("background document processing failed", "stage", int(t.stage), "page", t.page, "try", t.failures, "error", err)
		if t.failures == maxAttempts {
			a.remove(t.hash)
			return
		}
		a.sleep(retryDelay)
	}
}

func (a *prefetcher) sleep(d time.Duration) {
	select {
	case <-time.After(d):
	case <-a.ctx.Done():
	}
}

// processNextPage processes the task's next page, or starts its next stage.
func (a *prefetcher) processNextPage(t *prefetchTask) error {
	s := a.service
	record, err := s.record(a.ctx, t.hash)
	if err != nil {
		return err
	}
	pages := record.Info.Pages()
	drawn := min(pages, s.config.PrerenderPages)
	switch {
	case t.stage == stageFirstPages && t.page <= min(firstPageCount, drawn), t.stage == stageOtherPages && t.page <= drawn:
		err = a.render(imageRequest{hash: t.hash, page: t.page, width: WidthSmall})
	case t.stage == stageText && t.page <= pages:
		_, err = s.text(a.ctx, t.hash, t.page, true)
	case t.stage == stageReextract && t.page <= pages:
		if _, err = s.text(a.ctx, t.hash, t.page, true); err == nil {
			a.sleep(reextractInterval)
		}
	default:
		a.nextStage(t)
		return nil
	}
	if err == nil {
		t.page++
	}
	return err
}

func (a *prefetcher) nextStage(t *prefetchTask) {
	a.mu.Lock()
	t.stage++
	t.page = 1
	a.mu.Unlock()
	if t.stage >= stageDone {
		a.remove(t.hash)
	}
}

func (a *prefetcher) render(v imageRequest) error {
	if a.service.images.has(v.key()) {
		return nil
	}
	_, err := a.service.getOrRender(a.ctx, v, true)
	return err
}

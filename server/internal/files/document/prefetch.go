package document

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"
)

// prefetchStage is a step in the background processing of a document. A later stage starts only when no document has an
// earlier stage left. Text comes first, because a search cannot wait for it, while a page is rendered when it is opened.
type prefetchStage int

const (
	stageExtractText prefetchStage = iota // extract the text of all pages
	stageFirstPages                       // render the first pages
	stageOtherPages                       // render the remaining pages
	stageDone
	stageRefreshOutdatedText // extract again text stored by an older renderer version
)

const (
	priorityPageCount = 10
	textPagesPerStep  = 32 // also limits the pages that wait to be saved
	// If background work fails and the document is not the cause, the work is retried after retryDelay. After
	// maxAttempts failures in a row, the document is not processed again until the server restarts.
	retryDelay  = 10 * time.Second
	maxAttempts = 5
	// textRefreshInterval is the pause between pages while text from an older renderer version is extracted again. This
	// refresh is not urgent, so it may run slowly.
	textRefreshInterval = 100 * time.Millisecond
)

type prefetchTask struct {
	hash     string
	stage    prefetchStage
	nextPage int // next page to process
	failures int // number of failures in a row
}

// prefetcher renders pages at WidthSmall and extracts their text in the background, one page at a time.
type prefetcher struct {
	service *Service
	ctx     context.Context
	stop    context.CancelFunc
	wg      sync.WaitGroup

	mu        sync.Mutex
	tasks     []*prefetchTask
	taskAdded chan struct{} // signalled when tasks are added
	idle      chan struct{} // closed while there are no tasks
}

func newPrefetcher(s *Service) *prefetcher {
	p := &prefetcher{service: s, taskAdded: make(chan struct{}, 1), idle: make(chan struct{})}
	p.ctx, p.stop = context.WithCancel(context.Background())
	p.wg.Go(p.run)
	return p
}

// add queues a document unless it is already queued.
func (p *prefetcher) add(hash string) { p.push(&prefetchTask{hash: hash, nextPage: 1}) }

func (p *prefetcher) push(t *prefetchTask) {
	p.mu.Lock()
	defer p.mu.Unlock()

	if slices.ContainsFunc(p.tasks, func(o *prefetchTask) bool { return o.hash == t.hash }) {
		return
	}

	p.tasks = append(p.tasks, t)
	select {
	case <-p.idle:
		p.idle = make(chan struct{})
	default:
	}

	select {
	case p.taskAdded <- struct{}{}:
	default:
	}
}

func (p *prefetcher) remove(hash string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.tasks = slices.DeleteFunc(p.tasks, func(t *prefetchTask) bool { return t.hash == hash })
}

// isExtracting reports whether some text of a document is still to be extracted.
func (p *prefetcher) isExtracting(hash string) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return slices.ContainsFunc(p.tasks, func(t *prefetchTask) bool {
		return t.hash == hash && (t.stage == stageExtractText || t.stage == stageRefreshOutdatedText)
	})
}

// nextTask returns the task with the earliest stage, or nil.
func (p *prefetcher) nextTask() *prefetchTask {
	p.mu.Lock()
	defer p.mu.Unlock()

	var best *prefetchTask
	for _, t := range p.tasks {
		if best == nil || t.stage < best.stage {
			best = t
		}
	}

	if best == nil {
		select {
		case <-p.idle:
		default:
			close(p.idle)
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

func (p *prefetcher) run() {
	p.queueUnfinishedDocuments()
	for p.ctx.Err() == nil {
		t := p.nextTask()
		if t == nil {
			select {
			case <-p.taskAdded:
			case <-p.ctx.Done():
			}
			continue
		}
		p.runTaskStep(t)
	}
}

// queueUnfinishedDocuments first queues the documents whose text extraction the previous server run did not finish. It
// then queues the documents whose text came from an older renderer version and must be extracted again.
func (p *prefetcher) queueUnfinishedDocuments() {
	pending, err := p.service.config.Store.ListPendingText(p.ctx)
	if err != nil && p.ctx.Err() == nil {
		p.service.config.Log.Error("cannot list documents with pending text extraction", "error", err)
	}

	for _, u := range pending {
		p.push(&prefetchTask{hash: u.Hash, stage: stageExtractText, nextPage: u.NextPage})
	}

	outdated, err := p.service.config.Store.ListOutdatedText(p.ctx, RendererVersion)
	if err != nil && p.ctx.Err() == nil {
		p.service.config.Log.Error("cannot list documents with outdated text", "error", err)
	}

	for _, u := range outdated {
		p.push(&prefetchTask{hash: u.Hash, stage: stageRefreshOutdatedText, nextPage: u.NextPage})
	}
}

// runTaskStep processes the next page or pages, and handles errors.
func (p *prefetcher) runTaskStep(t *prefetchTask) {
	err := p.processNextPage(t)
	var refusal *Refusal
	switch {
	case err == nil:
		t.failures = 0
	case p.ctx.Err() != nil || errors.Is(err, ErrClosed):
		p.stop()
	case errors.Is(err, &Refusal{Code: CodeNotFound}):
		p.remove(t.hash) // the document was deleted
	case errors.As(err, &refusal): // skip; a client that requests the page gets the same error
		t.nextPage++
	default:
		t.failures++
		p.service.config.Log.Warn("background document processing failed",
			"stage", int(t.stage),
			"page", t.nextPage,
			"try", t.failures,
			"error", err,
		)

		if t.failures == maxAttempts {
			p.remove(t.hash)
			return
		}

		p.sleep(retryDelay)
	}
}

func (p *prefetcher) sleep(d time.Duration) {
	select {
	case <-time.After(d):
	case <-p.ctx.Done():
	}
}

// processNextPage processes the task's next page or pages, or starts its next stage.
func (p *prefetcher) processNextPage(t *prefetchTask) error {
	s := p.service
	record, err := s.loadRecord(p.ctx, t.hash)
	if err != nil {
		return err
	}

	pages := record.Info.PageCount()
	prerendered := min(pages, s.config.PrerenderPages)
	switch {
	case t.stage == stageFirstPages && t.nextPage <= min(priorityPageCount, prerendered),
		t.stage == stageOtherPages && t.nextPage <= prerendered:
		err = p.render(imageRequest{hash: t.hash, page: t.nextPage, width: WidthSmall})
	case t.stage == stageExtractText && t.nextPage <= pages:
		last := min(t.nextPage+textPagesPerStep-1, pages)
		if err = s.extractTexts(p.ctx, t.hash, t.nextPage, last); err == nil {
			t.nextPage = last
		}
	case t.stage == stageRefreshOutdatedText && t.nextPage <= pages:
		if _, err = s.getOrExtractText(p.ctx, t.hash, t.nextPage, true); err == nil {
			p.sleep(textRefreshInterval)
		}
	default:
		p.advanceStage(t)
		return nil
	}

	if err == nil {
		t.nextPage++
	}

	return err
}

func (p *prefetcher) advanceStage(t *prefetchTask) {
	p.mu.Lock()
	t.stage++
	t.nextPage = 1
	p.mu.Unlock()
	if t.stage >= stageDone {
		p.remove(t.hash)
	}
}

func (p *prefetcher) render(req imageRequest) error {
	if p.service.imageCache.has(req.key()) {
		return nil
	}
	_, err := p.service.getOrRender(p.ctx, req, true)
	return err
}

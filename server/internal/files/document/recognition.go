package document

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"phonghop/server/internal/jobs"
)

// recognitionAttempts is how often a page is tried before it is skipped until the next start.
const recognitionAttempts = 2

// recognitionTask is a document with pages that may wait for recognition.
type recognitionTask struct {
	hash     string
	hasNews  bool        // a page became pending since the task last listed its pages; guarded by recognitionQueue.mu
	attempts map[int]int // by page
}

// recognitionQueue lists the documents to recognise, the next one first. The store holds the state of their pages, so
// the queue can be rebuilt after a restart.
type recognitionQueue struct {
	mu        sync.Mutex
	tasks     []*recognitionTask
	isLoaded  bool          // tasks includes the documents from before the start
	taskAdded chan struct{} // signalled when tasks are added
}

// add queues a document before those that are already queued.
func (q *recognitionQueue) add(hash string) {
	q.mu.Lock()
	defer q.mu.Unlock()

	if q.indexOf(hash) < 0 {
		q.tasks = slices.Insert(q.tasks, 0, &recognitionTask{hash: hash, attempts: map[int]int{}})
	}

	q.tasks[q.indexOf(hash)].hasNews = true
	select {
	case q.taskAdded <- struct{}{}:
	default:
	}
}

// indexOf returns the position of a document, or -1. The caller must hold q.mu.
func (q *recognitionQueue) indexOf(hash string) int {
	return slices.IndexFunc(q.tasks, func(t *recognitionTask) bool { return t.hash == hash })
}

// next returns the task of the first urgent document that has one, or else the first task. It returns nil if the queue
// is empty.
func (q *recognitionQueue) next(urgent func() []string) *recognitionTask {
	q.mu.Lock()
	hasChoice := len(q.tasks) > 1
	q.mu.Unlock()

	var hashes []string
	if hasChoice {
		hashes = urgent()
	}

	q.mu.Lock()
	defer q.mu.Unlock()

	if len(q.tasks) == 0 {
		return nil
	}

	select {
	case <-q.taskAdded: // this call sees those tasks, and they must not cut short the pause after a failure
	default:
	}

	task := q.tasks[0]
	if i := slices.IndexFunc(hashes, func(hash string) bool { return q.indexOf(hash) >= 0 }); i >= 0 {
		task = q.tasks[q.indexOf(hashes[i])]
	}

	task.hasNews = false
	return task
}

// finish removes a task, unless another of its pages became pending meanwhile.
func (q *recognitionQueue) finish(task *recognitionTask) {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.tasks = slices.DeleteFunc(q.tasks, func(t *recognitionTask) bool { return t == task && !t.hasNews })
}

// RecognitionJob returns the job that recognises the text of scanned pages, one page in each run. It continues where the server
// stopped. Before each page it may call urgent for the hashes of the documents that come first, in order; the others follow,
// newest first. Without a Recognizer it does nothing. End it before Close.
func (s *Service) RecognitionJob(urgent func(context.Context) []string) jobs.Job {
	return jobs.Job{
		Name:  "text-recognition",
		Retry: retryDelay,
		Wake:  []<-chan struct{}{s.recognitions.taskAdded},
		RunDue: func(ctx context.Context) (time.Duration, error) {
			if s.config.Recognizer == nil {
				return jobs.Forever, nil
			}
			if err := s.queueStoredScans(ctx); err != nil {
				return retryDelay, err
			}

			task := s.recognitions.next(func() []string { return urgent(ctx) })
			if task == nil {
				return jobs.Forever, nil
			}
			if err := s.recognizeNextPage(ctx, task); err != nil {
				return retryDelay, err
			}

			return 0, nil
		},
	}
}

func (s *Service) queueRecognition(hash string) {
	if s.config.Recognizer != nil {
		s.recognitions.add(hash)
	}
}

// queueStoredScans queues the documents from before the start, unless it has done so.
func (s *Service) queueStoredScans(ctx context.Context) error {
	q := &s.recognitions
	q.mu.Lock()
	isLoaded := q.isLoaded
	q.mu.Unlock()
	if isLoaded {
		return nil
	}

	hashes, err := s.config.Store.ListPendingScans(ctx)
	if err != nil {
		return err
	}
	for _, hash := range hashes {
		q.add(hash)
	}

	q.mu.Lock()
	defer q.mu.Unlock()
	q.isLoaded = true
	return nil
}

// recognizeNextPage recognises a document's first pending page, or ends its task if there is none.
func (s *Service) recognizeNextPage(ctx context.Context, task *recognitionTask) error {
	scans, err := s.config.Store.ScannedPages(ctx, task.hash)
	if err != nil {
		return err
	}

	pending := scans.PendingPages
	at := slices.IndexFunc(pending, func(page int) bool { return task.attempts[page] < recognitionAttempts })
	if at < 0 {
		s.recognitions.finish(task)
		return nil
	}

	task.attempts[pending[at]]++ // also if it succeeds, in case the store still lists the page
	err = s.recognizePage(ctx, task.hash, pending[at])
	if errors.Is(err, &Refusal{Code: CodeDamaged}) { // no other page can be read either
		s.recognitions.finish(task)
	}
	if err != nil {
		return fmt.Errorf("page %d of document %s: %w", pending[at], task.hash, err)
	}

	return nil
}

// recognizePage saves the final text of a pending page. A page that cannot be rendered keeps the text that it has.
func (s *Service) recognizePage(ctx context.Context, hash string, page int) error {
	record, err := s.loadRecord(ctx, hash)
	if err != nil {
		return err
	}

	path, err := s.blobPath(hash)
	if err != nil {
		return err
	}

	text, err := s.getOrExtractText(ctx, hash, page, true)
	if err != nil || text.Scan != ScanPending {
		return err
	}

	lines, err := s.config.Recognizer.Recognize(ctx, record.Info.PageSizes[page-1], func(width int) (Image, error) {
		return runJob(ctx, s.jobs, fmt.Sprintf("%s/p%d-scan", hash, page), true, func(ctx context.Context) (Image, error) {
			return s.config.Renderer.Draw(ctx, path, page, width, Rect{})
		})
	})
	if errors.Is(err, ErrIllegible) {
		text = withRecognizedLines(text, lines)
		text.Scan = ScanUnreadable
		return s.config.Store.PutText(ctx, hash, page, text)
	}

	var refusal *Refusal
	if errors.As(err, &refusal) && refusal.Code != CodeTimeout { // the machine may only be busy
		s.config.Log.Info("cannot render a page for text recognition", "document", hash, "page", page, "code", refusal.Code)
	} else if err != nil {
		return err
	}

	return s.config.Store.PutText(ctx, hash, page, withRecognizedLines(text, lines))
}

// IsRecognizing reports whether a document's pending pages are going to be recognised. They are not if there is no
// Recognizer, or if it failed on them since the start.
func (s *Service) IsRecognizing(hash string) bool {
	s.recognitions.mu.Lock()
	defer s.recognitions.mu.Unlock()
	return s.config.Recognizer != nil && (!s.recognitions.isLoaded || s.recognitions.indexOf(hash) >= 0)
}

// Scans describes the scanned pages of a document. Page numbers are 1-based and ascending.
type Scans struct {
	PendingPages, UnreadablePages []int
	RecognizedCount               int
}

// Count returns the number of scanned pages.
func (s Scans) Count() int { return len(s.PendingPages) + len(s.UnreadablePages) + s.RecognizedCount }

// RecognitionProgress is how far the recognition of a document is.
type RecognitionProgress struct {
	Scans
	// IsRunning means that the other fields will still change. It includes the search for scans among new pages.
	IsRunning bool
}

// RecognitionProgress returns how far the recognition of a document is. An unknown document has no scanned pages.
func (s *Service) RecognitionProgress(ctx context.Context, hash string) (p RecognitionProgress, err error) {
	// In the order in which a page passes the stages, so that no page is missed between two of them.
	isExtracting := s.prefetcher.isExtracting(hash)
	isRecognizing := s.IsRecognizing(hash)
	p.Scans, err = s.config.Store.ScannedPages(ctx, hash)
	p.IsRunning = isExtracting || (len(p.PendingPages) > 0 && isRecognizing)
	return p, err
}

package session

import (
	"context"
	"sync"
	"time"

	"phonghop/shared/domain/meeting"
)

const (
	// prefetchRetryDelay is the delay before prefetching resumes after a temporary failure.
	prefetchRetryDelay = 3 * time.Second
	// progressInterval is how often a running download shows its progress, which makes the client redraw its window.
	progressInterval = 3 * time.Second
	// prefetchBatchSize is the number of parts that one iteration over the plan selects.
	prefetchBatchSize = 256
)

// prefetchItem identifies one part to prefetch.
type prefetchItem struct {
	ref                DocumentRef
	page               int             // 0 means the document info
	width              int             // of a page image, or pdfChunks, pdfCheck or textRuns
	earlierVersionHash string          // hash of an earlier version, to fetch its anchor map
	version            meeting.Version // set for the pieces and the check of a PDF
}

func (w prefetchItem) toDocumentPart() documentPart {
	if w.earlierVersionHash != "" {
		return anchorMapPart(w.ref, w.earlierVersionHash)
	}
	if w.page == 0 {
		return documentInfoPart(w.ref)
	}

	switch w.width {
	case textRuns:
		return textRunPart(w.ref, w.page)
	case pdfChunks:
		return pdfChunkPart(w.ref, w.version.Bytes, w.page)
	case pdfCheck:
		return pdfCheckPart(w.ref)
	}

	return pageImagePart(w.ref, w.page, w.width)
}

// prefetchKey identifies a prefetchItem, whichever meeting has its file.
type prefetchKey struct {
	hash, earlierVersionHash string
	page, width              int
}

func (w prefetchItem) key() prefetchKey {
	return prefetchKey{hash: w.ref.Hash, earlierVersionHash: w.earlierVersionHash, page: w.page, width: w.width}
}

// prefetcher downloads the documents of the subscribed meetings in advance.
type prefetcher struct {
	mu          *sync.Mutex // the session lock
	background  *background
	replica     *localReplica
	states      *fileStateTable
	parts       *partCache
	provisional *provisionalParts
	downloader  *partDownloader
	pdfs        *DevicePDFs
	planner     *prefetchPlanner
	attempts    *prefetchAttempts
	progress    *progressTracker
	wake        signal
}

// run downloads documents in the background while the server is reachable and no foreground download is
// running. It also loads the PDF engine, which a device does not need before the sign-in.
func (pf *prefetcher) run(ctx context.Context) {
	var again <-chan time.Time
	if loaded := pf.pdfs.loadEngine(); loaded != nil {
		pf.background.Go(func(ctx context.Context) {
			select {
			case <-loaded:
				pf.wake.send()
			case <-ctx.Done():
			}
		})
	}

	for {
		select {
		case <-ctx.Done():
			return
		case <-pf.wake:
		case <-again:
		}

		again = nil
		pf.pdfs.deleteRestricted()
		pf.progress.update()

		if !pf.prefetchUntilChange(ctx) {
			again = time.After(prefetchRetryDelay)
		}
	}
}

// prefetchUntilChange follows the plan until it ends or may have changed. It returns false after a temporary failure.
func (pf *prefetcher) prefetchUntilChange(ctx context.Context) bool {
	isProgressStale := false
	shownAt := time.Now()
	var postponed []prefetchItem // checks that wait for a font, and must not hold up the downloads
	defer func() {
		pf.mu.Lock()
		for _, item := range postponed {
			pf.attempts.unmark(item)
		}
		pf.mu.Unlock()
		if isProgressStale {
			pf.progress.update()
		}
	}()

	for batch := pf.nextBatch(ctx); len(batch) > 0; batch = pf.nextBatch(ctx) {
		for _, item := range batch {
			if !pf.claim(ctx, item) {
				continue
			}

			isProgressStale = true
			if item.width == pdfCheck {
				if len(postponed) > 0 || isTemporary(pf.prefetch(ctx, item)) {
					postponed = append(postponed, item)
				}
			} else if err := pf.prefetch(ctx, item); err != nil && !pf.shouldSkipFailed(item, err) {
				return false
			}

			if time.Since(shownAt) >= progressInterval {
				pf.progress.update()
				isProgressStale = false
				shownAt = time.Now()
			}
		}
	}

	return len(postponed) == 0
}

// prefetch downloads one part, or checks a downloaded PDF.
func (pf *prefetcher) prefetch(ctx context.Context, item prefetchItem) (err error) {
	if item.width == pdfCheck {
		err = pf.pdfs.check(item.ref, item.version)
	} else {
		_, err = pf.downloader.download(ctx, item.toDocumentPart())
	}

	if item.width == pdfChunks || item.width == pdfCheck {
		pf.pdfs.recordError(item.ref, err)
	}

	return err
}

// shouldSkipFailed reports whether a prefetch failure is permanent. After a temporary network or server error
// it marks the part for a retry.
func (pf *prefetcher) shouldSkipFailed(item prefetchItem, err error) bool {
	pf.mu.Lock()
	defer pf.mu.Unlock()
	if isTemporary(err) {
		pf.attempts.unmark(item)
		return false
	}
	return true
}

// mayPrefetch reports whether prefetching may continue with the current plan. The caller holds the session lock.
func (pf *prefetcher) mayPrefetch(ctx context.Context) bool {
	return ctx.Err() == nil && pf.replica.IsReady() && !pf.downloader.isUserWaiting() && !pf.wake.isPending()
}

// nextBatch returns the next parts that have not been tried, or none if prefetching must stop.
func (pf *prefetcher) nextBatch(ctx context.Context) (batch []prefetchItem) {
	pf.mu.Lock()
	defer pf.mu.Unlock()

	if !pf.mayPrefetch(ctx) {
		return nil
	}

	for w := range pf.planner.plan() {
		if !pf.mayStore(w) {
			continue
		}

		if pf.attempts.has(w) {
			pf.attempts.mark(w) // so that the next iteration starts after it
		} else {
			batch = append(batch, w)
			if len(batch) == prefetchBatchSize {
				break
			}
		}
	}

	return batch
}

// claim reports whether an item of a batch is still to be downloaded, and records the attempt.
func (pf *prefetcher) claim(ctx context.Context, w prefetchItem) bool {
	pf.mu.Lock()
	defer pf.mu.Unlock()
	return pf.mayPrefetch(ctx) && pf.replica.isSubscribed(w.ref.Meeting) && pf.mayStore(w) && pf.attempts.mark(w) && !pf.hasItem(w)
}

// mayStore reports whether the state of an item's file lets the device store it. An item that it may not store must not count as an
// attempt, because another place may allow the same file.
func (pf *prefetcher) mayStore(w prefetchItem) bool {
	key := pf.states.cacheKey(w.ref)
	return key == w.ref.Hash || (key != "" && w.width != textRuns)
}

// hasItem reports whether the item is cached. A wider image of a page replaces a narrower one. A
// provisional copy counts, and is left to the recognitionPoller. The caller holds the session lock.
func (pf *prefetcher) hasItem(w prefetchItem) bool {
	if w.width > 0 {
		return pf.parts.CachedImageWidth(w.ref, w.page) >= w.width
	}

	p := w.toDocumentPart()
	if p.mayBeProvisional && pf.parts.hasPart(p.provisionalCopy()) {
		pf.provisional.track(p)
		return true
	}

	return pf.parts.hasPart(p)
}

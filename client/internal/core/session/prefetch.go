package session

import (
	"fmt"
	"maps"
	"sync/atomic"
	"time"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// documentDownloadState tracks running downloads and how much of each document is cached.
type documentDownloadState struct {
	runningFetchByKey    map[string]*inflightFetch
	foregroundFetchCount int // number of downloads that the user is waiting for
	cachedPagesByHash    map[string]map[int]bool
	progressByHash       map[string]DownloadProgress
	lastEvictionCount    uint64
	// prefetchAttemptedParts is the set of document parts that this session has already tried to prefetch. It prevents
	// a second attempt for a part that was evicted from the cache or is unavailable.
	prefetchAttemptedParts map[prefetchKey]bool
	// nextPageToPrefetch maps a document and image width to the first page that the session has not tried to prefetch
	// yet. The search for the next page starts there instead of at page 1.
	nextPageToPrefetch map[documentAndImageWidth]int
	// needsWidthXL is set once the window has been too large for images of protocol.WidthLarge.
	needsWidthXL bool
	// failedPDFs is the set of hashes of the documents that could not be downloaded or rendered as a PDF.
	failedPDFs map[string]bool
	// provisionalDocuments holds the parts that wait for text recognition. replacedParts is the set of the keys of those
	// that have become final.
	provisionalDocuments map[DocumentRef]*provisionalDocument
	replacedParts        map[string]bool
	lastTextRun          *atomic.Pointer[openTextRun] // needs no lock
}

// documentAndImageWidth identifies the series of all page images of a document at one width in pixels. For other series,
// see prefetchItem.width.
type documentAndImageWidth struct {
	hash  string
	width int
}

func newDocumentDownloadState() documentDownloadState {
	return documentDownloadState{
		provisionalDocuments:   map[DocumentRef]*provisionalDocument{},
		replacedParts:          map[string]bool{},
		lastTextRun:            new(atomic.Pointer[openTextRun]),
		failedPDFs:             map[string]bool{},
		runningFetchByKey:      map[string]*inflightFetch{},
		cachedPagesByHash:      map[string]map[int]bool{},
		prefetchAttemptedParts: map[prefetchKey]bool{},
		nextPageToPrefetch:     map[documentAndImageWidth]int{},
	}
}

func (f *documentDownloadState) firstUntriedPage(ref DocumentRef, width int) int {
	return max(f.nextPageToPrefetch[documentAndImageWidth{ref.Hash, width}], 1)
}

// markPrefetchAttempted records an attempt to prefetch a document part, and reports whether this is the first attempt.
func (f *documentDownloadState) markPrefetchAttempted(item prefetchItem) bool {
	if at := (documentAndImageWidth{item.ref.Hash, item.width}); item.page > 0 && item.page == f.firstUntriedPage(item.ref, item.width) {
		f.nextPageToPrefetch[at] = item.page + 1
	}

	key := item.key()
	if f.prefetchAttemptedParts[key] {
		return false
	}

	f.prefetchAttemptedParts[key] = true
	return true
}

// unmarkPrefetchAttempted makes a part eligible for prefetching again.
func (f *documentDownloadState) unmarkPrefetchAttempted(item prefetchItem) {
	delete(f.prefetchAttemptedParts, item.key())
	if item.page < f.firstUntriedPage(item.ref, item.width) {
		f.nextPageToPrefetch[documentAndImageWidth{item.ref.Hash, item.width}] = item.page
	}
}

// resetPrefetchAttempts makes all parts eligible for prefetching again.
func (f *documentDownloadState) resetPrefetchAttempts() {
	clear(f.prefetchAttemptedParts)
	clear(f.nextPageToPrefetch)
}

// recordCachedPage counts a newly cached part, if it is a page image that is large enough to read.
func (f *documentDownloadState) recordCachedPage(hash, name string) {
	var page, width int
	_, err := fmt.Sscanf(name, pageImageNameFormat, &page, &width)
	if have := f.cachedPagesByHash[hash]; have != nil && err == nil && width >= protocol.WidthSmall { // nil: a recount is pending
		have[page] = true
	}
}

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

// prefetchLoop downloads documents in the background while the server is reachable and no foreground download is
// running. It also loads the PDF engine, which a device does not need before the sign-in.
func (s *Session) prefetchLoop() {
	var again <-chan time.Time
	if engine := s.opt.PDFEngine; engine != nil {
		loaded := engine.Load()
		s.wg.Go(func() {
			select {
			case <-loaded:
				trySignal(s.wakePrefetchLoop)
			case <-s.ctx.Done():
			}
		})
	}

	for {
		select {
		case <-s.ctx.Done():
			return
		case <-s.wakePrefetchLoop:
		case <-again:
		}

		again = nil
		s.deleteRestrictedPDFs()
		s.updateDownloadProgress()

		if !s.prefetchUntilChange() {
			again = time.After(prefetchRetryDelay)
		}
	}
}

// prefetchUntilChange follows the plan until it ends or may have changed. It returns false after a temporary failure.
func (s *Session) prefetchUntilChange() bool {
	isProgressStale := false
	shownAt := time.Now()
	var postponed []prefetchItem // checks that wait for a font, and must not hold up the downloads
	defer func() {
		s.mu.Lock()
		for _, item := range postponed {
			s.documentDownloads.unmarkPrefetchAttempted(item)
		}
		s.mu.Unlock()
		if isProgressStale {
			s.updateDownloadProgress()
		}
	}()

	for batch := s.nextPrefetchBatch(); len(batch) > 0; batch = s.nextPrefetchBatch() {
		for _, item := range batch {
			if !s.claimPrefetch(item) {
				continue
			}

			isProgressStale = true
			if item.width == pdfCheck {
				if len(postponed) > 0 || isTemporary(s.prefetch(item)) {
					postponed = append(postponed, item)
				}
			} else if err := s.prefetch(item); err != nil && !s.shouldSkipFailedPrefetch(item, err) {
				return false
			}

			if time.Since(shownAt) >= progressInterval {
				s.updateDownloadProgress()
				isProgressStale = false
				shownAt = time.Now()
			}
		}
	}

	return len(postponed) == 0
}

// prefetch downloads one part, or checks a downloaded PDF.
func (s *Session) prefetch(item prefetchItem) (err error) {
	if item.width == pdfCheck {
		err = s.checkPDF(item.ref, item.version)
	} else {
		_, err = s.downloadDocumentPart(s.ctx, item.toDocumentPart())
	}

	if item.width == pdfChunks || item.width == pdfCheck {
		s.recordPDFError(item.ref, err)
	}

	return err
}

// isTemporary reports whether a download that failed with err may succeed later.
func isTemporary(err error) bool {
	switch CodeOf(err) {
	case CodeNetwork, protocol.CodeUnavailable, protocol.CodeTooManyAttempts, protocol.CodeSignInRequired, "canceled":
		return true
	}
	return false
}

// shouldSkipFailedPrefetch reports whether a prefetch failure is permanent. After a temporary network or server error
// it marks the part for a retry.
func (s *Session) shouldSkipFailedPrefetch(item prefetchItem, err error) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if isTemporary(err) {
		s.documentDownloads.unmarkPrefetchAttempted(item)
		return false
	}
	return true
}

// prefetchKey identifies a prefetchItem, whichever meeting has its file.
type prefetchKey struct {
	hash, earlierVersionHash string
	page, width              int
}

func (w prefetchItem) key() prefetchKey {
	return prefetchKey{w.ref.Hash, w.earlierVersionHash, w.page, w.width}
}

// mayPrefetch reports whether prefetching may continue with the current plan. The caller holds s.mu.
func (s *Session) mayPrefetch() bool {
	return s.ctx.Err() == nil && s.replica.IsReady() && s.documentDownloads.foregroundFetchCount == 0 && len(s.wakePrefetchLoop) == 0
}

// nextPrefetchBatch returns the next parts that have not been tried, or none if prefetching must stop.
func (s *Session) nextPrefetchBatch() (batch []prefetchItem) {
	s.mu.Lock()
	defer s.mu.Unlock()

	if !s.mayPrefetch() {
		return nil
	}

	for w := range s.prefetchPlan() {
		if s.documentDownloads.prefetchAttemptedParts[w.key()] {
			s.documentDownloads.markPrefetchAttempted(w) // so that the next iteration starts after it
		} else {
			batch = append(batch, w)
			if len(batch) == prefetchBatchSize {
				break
			}
		}
	}

	return batch
}

// claimPrefetch reports whether an item of a batch is still to be downloaded, and records the attempt.
func (s *Session) claimPrefetch(w prefetchItem) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.mayPrefetch() && s.subscribedMeetingIDs[w.ref.Meeting] && s.documentDownloads.markPrefetchAttempted(w) && !s.hasPrefetchItem(w)
}

// hasPrefetchItem reports whether the item is cached. A wider image of a page replaces a narrower one. A
// provisional copy counts, and is left to recognitionLoop. So does a part that the rules of a confidential document
// exclude. The caller holds s.mu.
func (s *Session) hasPrefetchItem(w prefetchItem) bool {
	if rules := s.rulesOf(w.ref.Hash); rules.mustNotStore || rules.isConfidential && w.width == textRuns {
		return true
	}
	if w.width > 0 {
		return s.CachedImageWidth(w.ref, w.page) >= w.width
	}

	p := w.toDocumentPart()
	if p.mayBeProvisional && s.isDocumentPartCached(p.provisionalCopy()) {
		s.trackProvisionalPart(p)
		return true
	}

	return s.isDocumentPartCached(p)
}

// prefetchImageWidth returns the only width in which page images are prefetched. The caller holds s.mu.
func (s *Session) prefetchImageWidth() int {
	f := &s.documentDownloads
	if s.opt.WindowSize != nil {
		// The reader makes a page as wide as the window, but at most 1.6 times the height between its bars. The device
		// may be turned either way. Enlarging an image by 5 % is not noticeable.
		w, h := s.opt.WindowSize()
		f.needsWidthXL = f.needsWidthXL || min(max(w, h), min(w, h)*7/5) > protocol.WidthLarge*21/20
	}

	if f.needsWidthXL {
		return protocol.WidthXL
	}

	return protocol.WidthLarge
}

// updateDownloadProgress counts the cached pages of each document.
func (s *Session) updateDownloadProgress() {
	s.mu.Lock()
	fresh := map[string]DownloadProgress{}

	evictions := s.opt.UserCache.EvictedPageCount()
	if evictions != s.documentDownloads.lastEvictionCount {
		clear(s.documentDownloads.cachedPagesByHash)
		s.documentDownloads.lastEvictionCount = evictions
	}

	for w := range documentsByPriority(s.prefetchLookup(), s.opt.Me.ID, s.subscribedMeetingIDs) {
		hash := w.ref.Hash
		pages := w.page
		if s.isErased(hash) || s.rulesOf(hash).mustNotStore || s.withheldDocuments[w.ref] {
			continue
		}

		have, counted := s.documentDownloads.cachedPagesByHash[hash]
		if !counted {
			have = map[int]bool{}
			for page := 1; page <= pages; page++ {
				if s.CachedImageWidth(w.ref, page) > 0 {
					have[page] = true
				}
			}
			s.documentDownloads.cachedPagesByHash[hash] = have
		}

		wasComplete := counted && s.documentDownloads.progressByHash[hash].IsComplete()
		fresh[hash] = DownloadProgress{CachedPages: max(min(len(have), pages), s.pdfProgress(w.ref, wasComplete)), TotalPages: pages}
	}

	for hash := range s.documentDownloads.cachedPagesByHash {
		if _, ok := fresh[hash]; !ok {
			s.documentDownloads.removeDocument(hash)
			s.closePDFs()
		}
	}

	changed := !maps.Equal(fresh, s.documentDownloads.progressByHash)
	if changed {
		s.documentDownloads.progressByHash = fresh
		s.rebuildView()
	}
	s.mu.Unlock()

	if changed {
		s.notifyChanged()
	}
}

// removeDocument discards the download counters of a document that no longer belongs to a subscribed meeting.
func (f *documentDownloadState) removeDocument(hash string) {
	delete(f.cachedPagesByHash, hash)
	maps.DeleteFunc(f.provisionalDocuments, func(ref DocumentRef, _ *provisionalDocument) bool { return ref.Hash == hash })
	maps.DeleteFunc(f.nextPageToPrefetch, func(at documentAndImageWidth, _ int) bool { return at.hash == hash })
	maps.DeleteFunc(f.prefetchAttemptedParts, func(key prefetchKey, _ bool) bool { return key.hash == hash })
	f.lastTextRun.Store(nil)
}

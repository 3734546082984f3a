package session

import (
	"cmp"
	"fmt"
	"iter"
	"maps"
	"slices"
	"strings"
	"time"

	"phonghop/client/internal/platform/pdfrender"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/official"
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
	prefetchAttemptedParts map[string]bool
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
}

// documentAndImageWidth identifies the series of all page images of a document at one width in pixels. Width 0 stands
// for the page texts instead of images.
type documentAndImageWidth struct {
	hash  string
	width int
}

func newDocumentDownloadState() documentDownloadState {
	return documentDownloadState{provisionalDocuments: map[DocumentRef]*provisionalDocument{}, replacedParts: map[string]bool{},
		failedPDFs: map[string]bool{}, runningFetchByKey: map[string]*inflightFetch{}, cachedPagesByHash: map[string]map[int]bool{}, prefetchAttemptedParts: map[string]bool{}, nextPageToPrefetch: map[documentAndImageWidth]int{}}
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

// recordCachedPage records a newly cached page and reports whether the progress changed.
func (f *documentDownloadState) recordCachedPage(hash, name string) bool {
	l, ok := f.progressByHash[hash]
	if !ok || f.cachedPagesByHash[hash] == nil { // a recount is pending and will include this page
		return false
	}
	var page, width int
	if _, err := fmt.Sscanf(name, pageImageNameFormat, &page, &width); err != nil || width < protocol.WidthSmall || page > l.TotalPages || f.cachedPagesByHash[hash][page] {
		return false
	}
	f.cachedPagesByHash[hash][page] = true
	l.CachedPages = max(l.CachedPages, len(f.cachedPagesByHash[hash]))
	f.progressByHash = copyMapWithEntry(f.progressByHash, hash, l)
	return true
}

// prefetchRetryDelay is the delay before prefetching resumes after a temporary failure.
const prefetchRetryDelay = 3 * time.Second

// prefetchItem identifies one part to prefetch.
type prefetchItem struct {
	ref                DocumentRef
	page               int             // 0 means the document info
	width              int             // 0 means the page text; see also pdfChunks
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
	case 0:
		return pageTextPart(w.ref, w.page)
	case pdfChunks:
		return pdfChunkPart(w.ref, w.version.Bytes, w.page)
	case pdfCheck:
		return pdfCheckPart(w.ref)
	}
	return pageImagePart(w.ref, w.page, w.width)
}

// prefetchLoop downloads documents in the background while the server is reachable and no foreground download is
// running.
func (s *Session) prefetchLoop() {
	var again <-chan time.Time
	var engineLoaded <-chan struct{}
	if s.opt.PDFEngine != nil {
		engineLoaded = s.opt.PDFEngine.Loaded()
	}
	for {
		select {
		case <-s.ctx.Done():
			return
		case <-s.wakePrefetchLoop:
		case <-again:
		case <-engineLoaded:
			engineLoaded = nil
		}
		again = nil
		s.deleteRestrictedPDFs()
		s.updateDownloadProgress()
		for {
			w, ok := s.nextPrefetch()
			if !ok {
				break
			}
			if err := s.prefetch(w); err != nil && !s.shouldSkipFailedPrefetch(w, err) {
				again = time.After(prefetchRetryDelay)
				break
			}
		}
	}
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
		s.updateDownloadProgress()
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

func (w prefetchItem) key() string { return w.toDocumentPart().key() }

// nextPrefetch returns the next part to prefetch, or false if there is none or prefetching is paused.
func (s *Session) nextPrefetch() (prefetchItem, bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.ctx.Err() != nil || !s.replica.IsReady() || s.documentDownloads.foregroundFetchCount > 0 {
		return prefetchItem{}, false
	}
	for w := range s.prefetchPlan() {
		if s.documentDownloads.markPrefetchAttempted(w) && !s.hasPrefetchItem(w) {
			return w, true
		}
	}
	return prefetchItem{}, false
}

// hasPrefetchItem reports whether the item is cached. A wider image of a page replaces a narrower one. A
// provisional copy counts, and is left to recognitionLoop. So does a part that the rules of a confidential document
// exclude. The caller holds s.mu.
func (s *Session) hasPrefetchItem(w prefetchItem) bool {
	if rules := s.rulesOf(w.ref.Hash); rules.mustNotStore || rules.isConfidential && w.page > 0 && w.width == 0 {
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
		hash, pages := w.ref.Hash, w.page
		if s.isErased(hash) || s.rulesOf(hash).mustNotStore {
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
		fresh[hash] = DownloadProgress{CachedPages: max(len(have), s.pdfProgress(w.ref)), TotalPages: pages}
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
	maps.DeleteFunc(f.prefetchAttemptedParts, func(key string, _ bool) bool { return strings.HasPrefix(key, hash+"/") })
}

// meetingLookup returns a meeting's state as confirmed by the server, without the device's pending commands. A pending
// command may add a document, and the server cannot serve that document until it has executed the command.
type meetingLookup func(id string) (meeting.State, bool)

// meetingsByPriority lists the subscribed meetings: those in progress first, then by start time, then the shelves.
func meetingsByPriority(lookup meetingLookup, subscribed map[string]bool) []string {
	rank := func(id string) int {
		m, _ := lookup(id)
		if m.Phase == meeting.Open || m.Phase == meeting.Paused {
			return 0
		}
		if m.Purpose.IsShelf() {
			return 2
		}
		return 1
	}
	ids := make([]string, 0, len(subscribed))
	for id := range subscribed {
		ids = append(ids, id)
	}
	slices.SortFunc(ids, func(a, b string) int {
		x, _ := lookup(a)
		y, _ := lookup(b)
		return cmp.Or(cmp.Compare(rank(a), rank(b)), x.Starts.Compare(y.Starts), cmp.Compare(a, b))
	})
	return ids
}

// itemsByPriority lists a meeting's agenda items in download order: first the current item and the items after it, then
// the items before it.
func itemsByPriority(m meeting.State) []meeting.ItemID {
	at := max(slices.Index(m.Agenda, m.Current), 0)
	return slices.Concat(m.Agenda[at:], m.Agenda[:at])
}

// documentsByPriority yields the document version that is being presented and the latest version of every document. The
// documents come in the order in which the user will need them. In each result, the page field holds the document's
// page count, not a page number.
func documentsByPriority(lookup meetingLookup, me meeting.PersonID, subscribed map[string]bool) iter.Seq[prefetchItem] {
	return func(yield func(prefetchItem) bool) {
		for _, id := range meetingsByPriority(lookup, subscribed) {
			m, ok := lookup(id)
			if !ok {
				continue
			}
			if ref, _, pages, ok := presentedPage(id, m); ok && !yield(prefetchItem{ref: ref, page: pages}) {
				return
			}
			for _, item := range itemsByPriority(m) {
				for _, d := range m.Contents[item].Documents {
					v := d.LatestVersion()
					if v.Pages > 0 && !yield(prefetchItem{ref: DocumentRef{Meeting: id, Item: item, Hash: v.Hash}, page: v.Pages}) {
						return
					}
				}
			}
			if !yieldOfficialDocuments(id, m, me, yield) {
				return
			}
		}
	}
}

// yieldOfficialDocuments yields the official documents that wait for approval or are in force, as documentsByPriority
// does.
func yieldOfficialDocuments(meetingID string, m meeting.State, me meeting.PersonID, yield func(prefetchItem) bool) bool {
	for _, v := range m.ReadableOfficialVersions(me) {
		f := v.LatestFile()
		if (v.State == official.Submitted || v.State == official.Issued) && !yield(prefetchItem{ref: DocumentRef{Meeting: meetingID, Item: v.Ref.RouteItem(), Hash: f.Hash}, page: f.Pages}) {
			return false
		}
	}
	return true
}

// presentedPage returns the document and page being presented in a meeting.
func presentedPage(meetingID string, m meeting.State) (ref DocumentRef, page, pages int, ok bool) {
	content := m.Contents[m.Current]
	d, exists := content.Document(content.Shown.Document)
	v, known := d.Version(content.Shown.Version)
	if m.Current == "" || !exists || !known || v.Pages < 1 {
		return ref, 0, 0, false
	}
	return DocumentRef{Meeting: meetingID, Item: m.Current, Hash: v.Hash}, min(max(content.Shown.Page, 1), v.Pages), v.Pages, true
}

// prefetchPlan yields the parts to prefetch, in this order:
//   - a small image of the presented page, then its PDF, or else that page and its neighbours
//   - all documents, each as its PDF if the device renders it, and otherwise as page images
//   - anchor maps, for annotations on earlier versions
//   - page texts, for offline search
//
// The caller holds s.mu.
func (s *Session) prefetchPlan() iter.Seq[prefetchItem] {
	lookup, subscribed, imageWidth := s.prefetchLookup(), s.subscribedMeetingIDs, s.prefetchImageWidth()
	return func(yield func(prefetchItem) bool) {
		for _, id := range meetingsByPriority(lookup, subscribed) {
			m, _ := lookup(id)
			if !s.yieldPresentedPages(id, m, imageWidth, yield) {
				return
			}
		}
		for _, width := range []int{imageWidth, 0} {
			if width == 0 && !yieldAnchorMaps(lookup, subscribed, yield) {
				return
			}
			for d := range documentsByPriority(lookup, s.opt.Me.ID, subscribed) {
				if v, ok := s.prefetchedPDF(d.ref); ok && width > 0 {
					if !s.yieldPDF(d.ref, v, yield) {
						return
					}
				} else if !yieldDocumentPages(d.ref, s.documentDownloads.firstUntriedPage(d.ref, width), d.page, width, yield) {
					return
				}
			}
		}
	}
}

// maxPrefetchedAnchorMaps is the number of earlier versions of a document for which the page mapping to the latest
// version is prefetched. Mappings for older versions are fetched on demand.
const maxPrefetchedAnchorMaps = 5

func yieldAnchorMaps(lookup meetingLookup, subscribed map[string]bool, yield func(prefetchItem) bool) bool {
	for _, id := range meetingsByPriority(lookup, subscribed) {
		m, _ := lookup(id)
		for _, item := range itemsByPriority(m) {
			for _, d := range m.Contents[item].Documents {
				now := d.LatestVersion()
				for _, v := range d.Versions[max(len(d.Versions)-1-maxPrefetchedAnchorMaps, 0):] {
					if v.Hash != now.Hash && v.Pages > 0 && now.Pages > 0 && !yield(prefetchItem{ref: DocumentRef{Meeting: id, Item: item, Hash: now.Hash}, earlierVersionHash: v.Hash}) {
						return false
					}
				}
			}
		}
	}
	return true
}

func (s *Session) yieldPresentedPages(meetingID string, m meeting.State, width int, yield func(prefetchItem) bool) bool {
	ref, page, pages, ok := presentedPage(meetingID, m)
	if !ok {
		return true
	}
	v, asPDF := s.prefetchedPDF(ref)
	needsImage := !asPDF || s.opt.PDFEngine.State() != pdfrender.Ready || pdfChunkCount(v.Bytes) > maxForegroundChunks && s.missingChunkCount(ref, v) > maxForegroundChunks
	if !yield(prefetchItem{ref: ref}) || needsImage && !yield(prefetchItem{ref: ref, page: page, width: protocol.WidthSmall}) {
		return false
	}
	if asPDF {
		return s.yieldPDF(ref, v, yield)
	}
	for _, near := range []int{page, page + 1, page - 1, page + 2} {
		if near >= 1 && near <= pages && !yield(prefetchItem{ref: ref, page: near, width: width}) {
			return false
		}
	}
	return true
}

func yieldDocumentPages(ref DocumentRef, firstPage, pages, width int, yield func(prefetchItem) bool) bool {
	if firstPage > pages {
		return true
	}
	if !yield(prefetchItem{ref: ref}) {
		return false
	}
	for page := firstPage; page <= pages; page++ {
		if !yield(prefetchItem{ref: ref, page: page, width: width}) {
			return false
		}
	}
	return true
}

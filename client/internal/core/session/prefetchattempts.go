package session

import "maps"

// prefetchAttempts records which document parts this session has tried to prefetch. That prevents a second attempt for
// a part that was evicted from the cache or is unavailable. Callers hold the session lock.
type prefetchAttempts struct {
	attempted map[prefetchKey]bool
	// nextPage maps a document and image width to the first page that the session has not tried to prefetch yet. The
	// search for the next page starts there instead of at page 1.
	nextPage map[documentAndImageWidth]int
}

// documentAndImageWidth identifies the series of all page images of a document at one width in pixels. For other series,
// see prefetchItem.width.
type documentAndImageWidth struct {
	hash  string
	width int
}

func newPrefetchAttempts() *prefetchAttempts {
	return &prefetchAttempts{attempted: map[prefetchKey]bool{}, nextPage: map[documentAndImageWidth]int{}}
}

func (a *prefetchAttempts) has(item prefetchItem) bool { return a.attempted[item.key()] }

func (a *prefetchAttempts) firstUntriedPage(ref DocumentRef, width int) int {
	return max(a.nextPage[documentAndImageWidth{ref.Hash, width}], 1)
}

// mark records an attempt to prefetch a document part, and reports whether this is the first attempt.
func (a *prefetchAttempts) mark(item prefetchItem) bool {
	if at := (documentAndImageWidth{item.ref.Hash, item.width}); item.page > 0 && item.page == a.firstUntriedPage(item.ref, item.width) {
		a.nextPage[at] = item.page + 1
	}

	key := item.key()
	if a.attempted[key] {
		return false
	}

	a.attempted[key] = true
	return true
}

// unmark makes a part eligible for prefetching again.
func (a *prefetchAttempts) unmark(item prefetchItem) {
	delete(a.attempted, item.key())
	if item.page < a.firstUntriedPage(item.ref, item.width) {
		a.nextPage[documentAndImageWidth{item.ref.Hash, item.width}] = item.page
	}
}

// reset makes all parts eligible for prefetching again.
func (a *prefetchAttempts) reset() {
	clear(a.attempted)
	clear(a.nextPage)
}

// forgetFile makes the parts of a file eligible for prefetching again.
func (a *prefetchAttempts) forgetFile(hash string) {
	maps.DeleteFunc(a.nextPage, func(at documentAndImageWidth, _ int) bool { return at.hash == hash })
	maps.DeleteFunc(a.attempted, func(key prefetchKey, _ bool) bool { return key.hash == hash })
}

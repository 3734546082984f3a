package session

import (
	"maps"
	"sync"
)

// progressTracker publishes how much of each document can be read offline.
type progressTracker struct {
	states    *fileStateTable
	parts     *partCache
	pdfs      *DevicePDFs
	planner   *prefetchPlanner
	downloads *downloadCoordinator

	rebuildView   func() // called with the session lock held
	notifyChanged func()

	mu             *sync.Mutex                 // the session lock
	progressByHash map[string]DownloadProgress // replaced, not modified
}

// byHash returns the result of the last update. The caller holds the session lock, and must not modify the map.
func (t *progressTracker) byHash() map[string]DownloadProgress { return t.progressByHash }

// update counts the cached pages of each document.
func (t *progressTracker) update() {
	t.mu.Lock()
	fresh := t.count()

	for hash := range t.parts.countedHashes() {
		if _, ok := fresh[hash]; !ok {
			t.downloads.forgetFile(hash)
			t.pdfs.closeAll()
		}
	}

	changed := !maps.Equal(fresh, t.progressByHash)
	if changed {
		t.progressByHash = fresh
		t.rebuildView()
	}
	t.mu.Unlock()

	if changed {
		t.notifyChanged()
	}
}

// count returns the progress of the documents that are prefetched. The caller holds the session lock.
func (t *progressTracker) count() map[string]DownloadProgress {
	t.parts.discardPageCountsAfterEviction()

	fresh := map[string]DownloadProgress{}
	for w := range t.planner.documents() {
		hash := w.ref.Hash
		pages := w.page
		if t.states.cacheKey(w.ref) == "" {
			continue
		}

		images, wasCounted := t.parts.countCachedPages(w.ref, pages)
		wasComplete := wasCounted && t.progressByHash[hash].IsComplete()
		fresh[hash] = DownloadProgress{CachedPages: max(images, t.pdfs.progress(w.ref, wasComplete)), TotalPages: pages}
	}

	return fresh
}

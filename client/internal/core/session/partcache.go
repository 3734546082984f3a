package session

import (
	"errors"
	"fmt"
	"iter"
	"maps"
	"sync"
	"sync/atomic"

	"phonghop/client/internal/core/cache"
	"phonghop/shared/protocol"
	"phonghop/shared/textrun"
)

// partCache stores document parts under names that depend on the file's state and on the server's renderer version. It has nothing
// under the empty name, which a file has where it may not be stored.
type partCache struct {
	area        *cache.Area
	states      *fileStateTable
	retention   *documentRetention
	failures    *saveFailures
	versions    rendererVersions
	lastTextRun atomic.Pointer[openTextRun]

	mu *sync.Mutex // the session lock
	// cachedPagesByHash holds the pages that have a readable image, for the files that countCachedPages has counted.
	cachedPagesByHash map[string]map[int]bool
	lastEvictionCount uint64
}

// loadRendererVersions loads the versions that the previous session saved.
func (c *partCache) loadRendererVersions() {
	if data, ok := c.area.LoadRecord(rendererVersionRecordName); ok {
		c.versions.restore(data)
	}
}

// rendererVersion returns the current version of the server's page renderer.
func (c *partCache) rendererVersion() int64 { return c.versions.latest() }

// saveRendererVersion switches to the version that the server announced. The switch holds even if saving it fails.
func (c *partCache) saveRendererVersion(version int) (changed bool, err error) {
	if !c.versions.update(version) {
		return false, nil
	}
	return true, c.area.SaveRecord(rendererVersionRecordName, c.versions.encode())
}

// hasPart reports whether the cache has the document part from the current renderer version.
func (c *partCache) hasPart(p documentPart) bool {
	return c.area.HasDocumentPart(c.states.cacheKey(p.ref), p.cacheName(c.rendererVersion()))
}

// CachedImageWidth returns the width in pixels of the largest cached image of a page, or 0 if there is none that is
// large enough to read. It ignores images from the previous renderer version, and does not block.
func (c *partCache) CachedImageWidth(r DocumentRef, page int) int {
	for _, width := range []int{protocol.WidthXL, protocol.WidthLarge, protocol.WidthSmall} {
		if c.hasPart(documentPart{ref: r, cacheBaseName: pageImageCacheName(page, width)}) {
			return width
		}
	}
	return 0
}

// readCurrentPart reads a document part from the cache, if the current renderer version produced it.
func (c *partCache) readCurrentPart(p documentPart) ([]byte, bool) {
	return c.area.GetDocumentPart(c.states.cacheKey(p.ref), p.cacheName(c.rendererVersion()))
}

// readPart reads a document part from the cache. If the part is not cached for the current version of
// the server's page renderer, it reads the provisional copy or the copy from the previous renderer version.
func (c *partCache) readPart(p documentPart) ([]byte, bool) {
	if data, ok := c.readCurrentPart(p); ok {
		return data, true
	}

	if p.mayBeProvisional {
		if data, ok := c.readCurrentPart(p.provisionalCopy()); ok {
			return data, true
		}
	}

	return c.area.GetDocumentPart(c.states.cacheKey(p.ref), p.cacheName(c.versions.beforeLatest()))
}

// CachedPageText is like PageText but reads only the cache, and returns the raw JSON of a protocol.PageText.
func (c *partCache) CachedPageText(r DocumentRef, page int) ([]byte, bool) {
	data, isFinal := c.textInCachedRun(r, page, c.rendererVersion())
	if isFinal {
		return data, true
	}
	if own, ok := c.readPart(pageTextPart(r, page)); ok {
		return own, true
	}
	if data == nil {
		data, _ = c.textInCachedRun(r, page, c.versions.beforeLatest())
	}

	return data, data != nil
}

// textInCachedRun returns the JSON of a page from a run of the given renderer version, or nil.
func (c *partCache) textInCachedRun(r DocumentRef, page int, renderVersion int64) (data []byte, isFinal bool) {
	part := textRunPart(r, textRunNumber(page))
	run := c.cachedTextRun(part, renderVersion)

	at := page - part.page
	if at < 0 || at >= len(run) {
		return nil, false
	}

	data, err := run[at].JSON()
	if err != nil {
		return nil, false
	}

	return data, !run[at].Pending
}

// openTextRun is the run that was read last. A reader or a search usually needs the same one next, and reading it from the
// cache means to verify or decrypt all of its pages.
type openTextRun struct {
	document, name string // in the cache
	pages          textrun.Run
}

// cachedTextRun returns a run or its provisional copy, or nil if neither is cached.
func (c *partCache) cachedTextRun(p documentPart, renderVersion int64) textrun.Run {
	document := c.states.cacheKey(p.ref)
	for _, name := range []string{p.cacheName(renderVersion), p.provisionalCopy().cacheName(renderVersion)} {
		if !c.area.HasDocumentPart(document, name) {
			continue
		}
		if last := c.lastTextRun.Load(); last != nil && last.document == document && last.name == name {
			return last.pages
		}

		data, _ := c.area.GetDocumentPart(document, name)
		if pages, err := textrun.Parse(data); err == nil {
			c.lastTextRun.Store(&openTextRun{document: document, name: name, pages: pages})
			return pages
		}
	}

	return nil
}

// putPart caches a part, and records whether that succeeded. The prefetcher publishes the progress.
func (c *partCache) putPart(p documentPart, renderVersion int64, data []byte) error {
	if p.cacheKey == "" || p.cacheKey != c.states.cacheKey(p.ref) {
		return nil // it may not be stored, or its state has changed during the download
	}

	err := c.writePart(p, renderVersion, data)

	c.mu.Lock()
	defer c.mu.Unlock()

	c.failures.record(dataKindDocumentParts, err)
	if err == nil {
		c.recordCachedPage(p.ref.Hash, p.cacheBaseName)
	}

	return err
}

// writePart writes a part to the cache. If the cache rejects the document as unknown, it updates
// the cache's list of allowed documents and retries.
func (c *partCache) writePart(p documentPart, renderVersion int64, data []byte) error {
	err := c.area.PutDocumentPart(p.cacheKey, p.cacheName(renderVersion), data)
	if errors.Is(err, cache.ErrNotRetained) {
		c.retention.prune()
		err = c.area.PutDocumentPart(p.cacheKey, p.cacheName(renderVersion), data)
	}

	if before := c.versions.beforeLatest(); err == nil && p.cacheName(before) != p.cacheName(renderVersion) {
		// the part from the new renderer version replaces this one
		_ = c.area.DeleteDocumentPart(p.cacheKey, p.cacheName(before))
	}

	return err
}

// evictPart removes a corrupt part from the cache.
func (c *partCache) evictPart(p documentPart) {
	for _, e := range []int64{c.rendererVersion(), c.versions.beforeLatest()} {
		_ = c.area.DeleteDocumentPart(c.states.cacheKey(p.ref), p.cacheName(e))
	}
}

// deleteFile deletes the clean and the watermarked parts of a file.
func (c *partCache) deleteFile(hash string) error {
	return c.area.DeleteDocuments(hash, watermarkedKey(hash))
}

// countCachedPages returns how many pages of a document have a readable image. It searches the cache only if the file
// was not counted before. The caller holds the session lock.
func (c *partCache) countCachedPages(r DocumentRef, pageCount int) (count int, wasCounted bool) {
	have, wasCounted := c.cachedPagesByHash[r.Hash]
	if !wasCounted {
		have = map[int]bool{}
		for page := 1; page <= pageCount; page++ {
			if c.CachedImageWidth(r, page) > 0 {
				have[page] = true
			}
		}
		c.cachedPagesByHash[r.Hash] = have
	}

	return min(len(have), pageCount), wasCounted
}

// recordCachedPage counts a newly cached part, if it is a page image that is large enough to read. The caller holds the
// session lock.
func (c *partCache) recordCachedPage(hash, name string) {
	var page, width int
	_, err := fmt.Sscanf(name, pageImageNameFormat, &page, &width)
	if have := c.cachedPagesByHash[hash]; have != nil && err == nil && width >= protocol.WidthSmall { // nil: a recount is pending
		have[page] = true
	}
}

// countedHashes yields the files that have been counted. The caller holds the session lock.
func (c *partCache) countedHashes() iter.Seq[string] { return maps.Keys(c.cachedPagesByHash) }

// discardPageCounts forces a recount of all files. The caller holds the session lock.
func (c *partCache) discardPageCounts() { clear(c.cachedPagesByHash) }

// discardPageCountsAfterEviction forces a recount if the cache has evicted pages since the last call. The caller holds
// the session lock.
func (c *partCache) discardPageCountsAfterEviction() {
	if evictions := c.area.EvictedPageCount(); evictions != c.lastEvictionCount {
		c.discardPageCounts()
		c.lastEvictionCount = evictions
	}
}

// forgetFile discards what is held in memory about a file. The caller holds the session lock.
func (c *partCache) forgetFile(hash string) {
	delete(c.cachedPagesByHash, hash)
	c.lastTextRun.Store(nil)
}

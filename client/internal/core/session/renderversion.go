package session

import (
	"fmt"
	"strconv"
	"sync/atomic"

	"phonghop/shared/protocol"
)

// rendererVersions holds the current and previous version of the server's page renderer. The protocol calls this
// version `render_version`; it increases when rendering or text extraction improves. Devices and proxies cache page images
// and texts forever, so the URLs and cache names include the version. Files from the previous version are used until
// their replacements are downloaded.
type rendererVersions struct{ current, previous atomic.Int64 }

const rendererVersionRecordName = "renderer-versions"

// restore loads the renderer versions that the previous session saved.
func (e *rendererVersions) restore(data []byte) {
	var now, before int64
	if n, err := fmt.Sscan(string(data), &now, &before); n == 2 && err == nil {
		e.current.Store(now)
		e.previous.Store(before)
	}
}

// update records the server's renderer version and reports whether it changed.
func (e *rendererVersions) update(renderVersion int) bool {
	before := e.current.Load()
	if before == int64(renderVersion) {
		return false
	}
	e.previous.Store(before)
	e.current.Store(int64(renderVersion))
	return true
}

// updateRendererVersion saves the renderer version that the server announced in its welcome message.
func (s *Session) updateRendererVersion(m protocol.Message) {
	if m.Type != protocol.TypeWelcome || !s.rendererVersions.update(m.RenderVersion) {
		return
	}

	err := s.opt.UserCache.SaveRecord(
		rendererVersionRecordName,
		fmt.Appendln(nil, s.rendererVersions.current.Load(), s.rendererVersions.previous.Load()),
	)
	s.mu.Lock()
	s.recordSaveResult(rendererVersionRecordName, err)
	clear(s.documentDownloads.cachedPagesByHash) // forces a recount

	// Since the welcome message, prefetching may have found the parts of the previous version and skipped them.
	s.documentDownloads.resetPrefetchAttempts()
	s.mu.Unlock()
	trySignal(s.wakePrefetchLoop)
}

// cacheName returns the name under which the part is cached for a renderer version. Version 0 means that no welcome
// message has arrived yet.
func (p documentPart) cacheName(renderVersion int64) string {
	if renderVersion == 0 || p.byteRange != "" {
		return p.cacheBaseName
	}
	return fmt.Sprintf("%s.%d", p.cacheBaseName, renderVersion)
}

// callFor returns the request for the part under a renderer version, which keeps a browser's HTTP cache apart.
func (p documentPart) callFor(renderVersion int64) protocol.Call {
	call := p.call
	if p.rules.isConfidential {
		call = withHandlingParam(call)
	}
	if renderVersion == 0 || p.byteRange != "" {
		return call
	}
	return call.WithQuery("render_version", strconv.FormatInt(renderVersion, 10))
}

// isDocumentPartCached reports whether the cache has the document part from the current renderer version.
func (s *Session) isDocumentPartCached(p documentPart) bool {
	return s.opt.UserCache.HasDocumentPart(s.cacheKey(p.ref.Hash), p.cacheName(s.rendererVersions.current.Load()))
}

// readDocumentPartOfCurrentRenderer reads a document part from the cache, if the current renderer version produced it.
func (s *Session) readDocumentPartOfCurrentRenderer(p documentPart) ([]byte, bool) {
	return s.opt.UserCache.GetDocumentPart(s.cacheKey(p.ref.Hash), p.cacheName(s.rendererVersions.current.Load()))
}

// readCachedDocumentPart reads a document part from the cache. If the part is not cached for the current version of
// the server's page renderer, it reads the provisional copy or the copy from the previous renderer version.
func (s *Session) readCachedDocumentPart(p documentPart) ([]byte, bool) {
	if data, ok := s.readDocumentPartOfCurrentRenderer(p); ok {
		return data, true
	}

	if p.mayBeProvisional {
		if data, ok := s.readDocumentPartOfCurrentRenderer(p.provisionalCopy()); ok {
			return data, true
		}
	}

	return s.opt.UserCache.GetDocumentPart(s.cacheKey(p.ref.Hash), p.cacheName(s.rendererVersions.previous.Load()))
}

// evictDocumentPart removes a corrupt part from the cache.
func (s *Session) evictDocumentPart(p documentPart) {
	for _, e := range []int64{s.rendererVersions.current.Load(), s.rendererVersions.previous.Load()} {
		_ = s.opt.UserCache.DeleteDocumentPart(s.cacheKey(p.ref.Hash), p.cacheName(e))
	}
}

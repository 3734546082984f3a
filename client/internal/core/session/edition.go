package session

import (
	"fmt"
	"strings"
	"sync/atomic"

	"phonghop/shared/protocol"
)

// renderEditions tracks the server's page-rendering edition, which increases when rendering or text extraction
// improves. Document parts are cached forever, here and in proxies, so each edition uses its own names. Parts of the
// previous edition are used until their replacements arrive.
type renderEditions struct{ current, previous atomic.Int64 }

const recordEdition = "edition"

// restore loads the editions saved by the previous session.
func (e *renderEditions) restore(data []byte) {
	var now, before int64
	if n, err := fmt.Sscan(string(data), &now, &before); n == 2 && err == nil {
		e.current.Store(now)
		e.previous.Store(before)
	}
}

// update records the server's edition and reports whether it changed.
func (e *renderEditions) update(edition int) bool {
	before := e.current.Load()
	if before == int64(edition) {
		return false
	}
	e.previous.Store(before)
	e.current.Store(int64(edition))
	return true
}

// updateEdition saves the rendering edition announced in a welcome message.
func (s *Session) updateEdition(m protocol.Message) {
	if m.Type != protocol.TypeWelcome || !s.editions.update(m.RenderVersion) {
		return
	}
	err := s.opt.Area.Save(recordEdition, fmt.Appendln(nil, s.editions.current.Load(), s.editions.previous.Load()))
	s.mu.Lock()
	s.recordSaveResult(recordEdition, err)
	clear(s.fetches.cachedPages) // forces a recount
	s.mu.Unlock()
	trySignal(s.wakeFetch)
}

// cacheName returns the part's cache name for an edition. Edition 0 is a server that predates editions.
func (p docPart) cacheName(edition int64) string {
	if edition == 0 {
		return p.name
	}
	return fmt.Sprintf("%s.%d", p.name, edition)
}

// urlPath returns the part's request path for an edition.
func (p docPart) urlPath(edition int64) string {
	if edition == 0 {
		return p.path
	}
	mark := "?"
	if strings.Contains(p.path, "?") {
		mark = "&"
	}
	return fmt.Sprintf("%s%sedition=%d", p.path, mark, edition)
}

// isCached reports whether the current edition of a part is cached.
func (s *Session) isCached(p docPart) bool {
	return s.opt.Area.Has(p.ref.Hash, p.cacheName(s.editions.current.Load()))
}

// readCurrent reads the current edition of a part from the cache.
func (s *Session) readCurrent(p docPart) ([]byte, bool) {
	return s.opt.Area.Get(p.ref.Hash, p.cacheName(s.editions.current.Load()))
}

// readCached reads a part from the cache, falling back to the previous edition.
func (s *Session) readCached(p docPart) ([]byte, bool) {
	if data, ok := s.readCurrent(p); ok {
		return data, true
	}
	return s.opt.Area.Get(p.ref.Hash, p.cacheName(s.editions.previous.Load()))
}

// evictPart removes a corrupt part from the cache.
func (s *Session) evictPart(p docPart) {
	for _, e := range []int64{s.editions.current.Load(), s.editions.previous.Load()} {
		_ = s.opt.Area.DeletePart(p.ref.Hash, p.cacheName(e))
	}
}

package session

import (
	"fmt"
	"strings"
	"sync/atomic"

	"phonghop/shared/protocol"
)

// editions are how the server draws and reads pages: it counts up when it does
// so better. Parts of documents are kept for good, here and in caches on the
// way, so that those of a new edition have other names. What was kept of the
// one before serves until the new one is here.
type editions struct{ now, before atomic.Int64 }

const recordEdition = "edition"

// restore takes over what the last session knew.
func (e *editions) restore(data []byte) {
	var now, before int64
	if n, err := fmt.Sscan(string(data), &now, &before); n == 2 && err == nil {
		e.now.Store(now)
		e.before.Store(before)
	}
}

// heard notes a server's edition and reports whether it is another one.
func (e *editions) heard(edition int) bool {
	before := e.now.Load()
	if before == int64(edition) {
		return false
	}
	e.before.Store(before)
	e.now.Store(int64(edition))
	return true
}

// edition notes how the server that took this device draws and reads pages.
func (s *Session) edition(m protocol.Message) {
	if m.Type != protocol.TypeWelcome || !s.editions.heard(m.RenderVersion) {
		return
	}
	err := s.opt.Area.Keep(recordEdition, fmt.Appendln(nil, s.editions.now.Load(), s.editions.before.Load()))
	s.mu.Lock()
	s.setKept(recordEdition, err)
	clear(s.fetching.pages) // they are counted anew
	s.mu.Unlock()
	poke(s.wakeFetch)
}

// of gives the part's name on the device in an edition; 0 is the server's from
// before there were any.
func (p part) of(edition int64) string {
	if edition == 0 {
		return p.name
	}
	return fmt.Sprintf("%s.%d", p.name, edition)
}

// address is where the server has the part in an edition.
func (p part) address(edition int64) string {
	if edition == 0 {
		return p.path
	}
	mark := "?"
	if strings.Contains(p.path, "?") {
		mark = "&"
	}
	return fmt.Sprintf("%s%sedition=%d", p.path, mark, edition)
}

// has reports whether the device has a part as the server would give it now.
func (s *Session) has(p part) bool { return s.opt.Area.Has(p.ref.Hash, p.of(s.editions.now.Load())) }

// fresh reads a part from the device as the server would give it now.
func (s *Session) fresh(p part) ([]byte, bool) {
	return s.opt.Area.Get(p.ref.Hash, p.of(s.editions.now.Load()))
}

// stock reads a part from the device, at worst as it was before.
func (s *Session) stock(p part) ([]byte, bool) {
	if data, ok := s.fresh(p); ok {
		return data, true
	}
	return s.opt.Area.Get(p.ref.Hash, p.of(s.editions.before.Load()))
}

// drop takes a part off the device that proved to be damaged.
func (s *Session) drop(p part) {
	for _, e := range []int64{s.editions.now.Load(), s.editions.before.Load()} {
		_ = s.opt.Area.DropPart(p.ref.Hash, p.of(e))
	}
}

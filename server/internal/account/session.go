package account

import (
	"context"
	"crypto/sha256"
	"encoding/base64"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"

	"phonghop/shared/roster"
)

// Check returns the session of a token. The error is ErrNoSession, and an
// *EndedError where the device is to wipe. It is quick: the store is asked only for tokens not seen lately.
func (s *Service) Check(ctx context.Context, token string) (Session, error) {
	if len(token) != base64.RawURLEncoding.EncodedLen(tokenBytes) {
		return Session{}, ErrNoSession
	}
	h := Hash(sha256.Sum256([]byte(token)))
	session, ok, asOf := s.cache.get(h)
	if !ok {
		r, err := s.store.Session(ctx, h)
		if errors.Is(err, ErrNoSession) {
			return Session{}, ErrNoSession
		}
		if err != nil {
			return Session{}, fmt.Errorf("look for a session: %w", err)
		}
		if r.Wipe != "" {
			return Session{}, &EndedError{r.Session}
		}
		session = r.Session
		s.cache.put(r, asOf)
	}
	if !s.now().Before(session.Expires) {
		s.cache.drop(h)
		return Session{}, ErrNoSession
	}
	return session, nil
}

// SignOut ends the session of a token. One whose device was to wipe is
// forgotten: it has. The error is ErrNoSession.
func (s *Service) SignOut(ctx context.Context, token string) error {
	r, err := s.store.EndSession(ctx, sha256.Sum256([]byte(token)))
	if errors.Is(err, ErrNoSession) {
		return ErrNoSession
	}
	if err != nil {
		return fmt.Errorf("sign out: %w", err)
	}
	s.end(r)
	return nil
}

// Sessions lists a person's sessions, the newest first: those that go on, and
// those whose devices are to wipe and have not said yet that they did.
func (s *Service) Sessions(ctx context.Context, person roster.PersonID) (out []Session, err error) {
	all, err := s.store.Sessions(ctx, person)
	if err != nil {
		return nil, fmt.Errorf("list sessions: %w", err)
	}
	for _, r := range all {
		out = append(out, r.Session)
	}
	return out, nil
}

// End ends a person's session by its id. What its device has stays there, as
// when the session's time has run out. It returns the session as it was. The
// error is ErrNoSession, also where the device is to wipe: that stays.
func (s *Service) End(ctx context.Context, person roster.PersonID, id string) (Session, error) {
	all, err := s.store.Sessions(ctx, person)
	if err != nil {
		return Session{}, fmt.Errorf("look for a session: %w", err)
	}
	at := slices.IndexFunc(all, func(r Record) bool { return r.ID == id && r.Wipe == "" })
	if at < 0 {
		return Session{}, ErrNoSession
	}
	r, err := s.store.EndSession(ctx, all[at].Hash)
	if errors.Is(err, ErrNoSession) {
		return Session{}, ErrNoSession
	}
	if err != nil {
		return Session{}, fmt.Errorf("end a session: %w", err)
	}
	s.end(r)
	return r.Session, nil
}

// Lose ends a person's session by its id: its device is lost, and is to drop
// everything as soon as it is heard of. It returns the session as it was. The
// error is ErrNoSession.
func (s *Service) Lose(ctx context.Context, person roster.PersonID, id string) (Session, error) {
	r, err := s.store.LoseSession(ctx, person, id)
	if errors.Is(err, ErrNoSession) {
		return Session{}, ErrNoSession
	}
	if err != nil {
		return Session{}, fmt.Errorf("end a session: %w", err)
	}
	s.end(r)
	err = s.update(ctx, person, func(st *state) error { st.forget(r.Device.ID); return nil })
	if errors.Is(err, ErrNoSecret) {
		err = nil
	}
	return r.Session, err
}

// Recheck looks for sessions that others have ended in a Shared store, among those
// that were asked for and the open ones, by their ids: they are over here, too.
func (s *Service) Recheck(ctx context.Context, open []string) error {
	store, ok := s.store.(Shared)
	ids := append(s.cache.ids(), open...)
	if !ok || len(ids) == 0 {
		return nil
	}
	slices.Sort(ids)
	over, err := store.Over(ctx, slices.Compact(ids))
	if err != nil {
		return fmt.Errorf("look for sessions that others have ended: %w", err)
	}
	if len(over) == 0 {
		return nil
	}
	s.cache.dropIDs(over)
	s.tell(over)
	return nil
}

// end makes known that sessions are gone from the store.
func (s *Service) end(ended ...Record) {
	for _, r := range ended {
		s.cache.drop(r.Hash)
	}
	ids := make([]string, len(ended))
	for i, r := range ended {
		ids[i] = r.ID
	}
	s.tell(ids)
}

func (s *Service) tell(ended []string) {
	s.mu.RLock()
	told := s.revoked
	s.mu.RUnlock()
	for _, id := range ended {
		for _, f := range told {
			f(id)
		}
	}
}

// maxCached bounds the sessions in memory: about 5 MB of them.
const maxCached = 20_000

// cache holds sessions that were asked for.
type cache struct {
	mu       sync.RWMutex
	sessions map[Hash]Session
	drops    uint64
}

func newCache() *cache { return &cache{sessions: map[Hash]Session{}} }

// get returns a session; asOf is for put.
func (c *cache) get(h Hash) (s Session, ok bool, asOf uint64) {
	c.mu.RLock()
	defer c.mu.RUnlock()
	s, ok = c.sessions[h]
	return s, ok, c.drops
}

// put keeps a session that was read from the store, or put there, after get. It is not kept
// if any was dropped meanwhile: it may have been this one.
func (c *cache) put(r Record, asOf uint64) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.drops != asOf {
		return
	}
	if len(c.sessions) >= maxCached {
		for h := range c.sessions { // any
			delete(c.sessions, h)
			break
		}
	}
	c.sessions[r.Hash] = r.Session
}

func (c *cache) drop(h Hash) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.drops++
	delete(c.sessions, h)
}

// ids are those of the sessions that it holds.
func (c *cache) ids() []string {
	c.mu.RLock()
	defer c.mu.RUnlock()
	out := make([]string, 0, len(c.sessions))
	for _, s := range c.sessions {
		out = append(out, s.ID)
	}
	return out
}

func (c *cache) dropIDs(ids []string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.drops++
	maps.DeleteFunc(c.sessions, func(_ Hash, s Session) bool { return slices.Contains(ids, s.ID) })
}

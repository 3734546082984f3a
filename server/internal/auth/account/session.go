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
	"time"

	"phonghop/shared/domain/roster"
)

// Authenticate returns the session of a token. The error is ErrNoSession, or a *SessionRevokedError if the device must
// wipe its data. Recently used tokens are served from a cache.
func (s *Service) Authenticate(ctx context.Context, token string) (Session, error) {
	if len(token) != base64.RawURLEncoding.EncodedLen(tokenBytes) {
		return Session{}, ErrNoSession
	}

	h := TokenHash(sha256.Sum256([]byte(token)))
	session, ok, evictions := s.cache.get(h)
	if !ok {
		r, err := s.store.Session(ctx, h)
		if errors.Is(err, ErrNoSession) {
			return Session{}, ErrNoSession
		}
		if err != nil {
			return Session{}, fmt.Errorf("look up session: %w", err)
		}
		if r.PendingWipe != "" {
			return Session{}, &SessionRevokedError{r.Session}
		}

		session = r.Session
		s.cache.put(r, evictions)
	}

	if s.IsExpired(session) {
		s.cache.evict(h)
		return Session{}, ErrNoSession
	}

	return session, nil
}

// IsExpired reports whether a session's time has certainly run out.
func (s *Service) IsExpired(session Session) bool {
	return !s.earliestFor(session.StartedAt).Before(session.ExpiresAt)
}

// ShiftSessions adds by to the times of the sessions that started from from to to, inclusive. Call it when the clock has
// been corrected, so that those sessions keep their lifetime. The sessions of a SharedStore stay as they are.
func (s *Service) ShiftSessions(ctx context.Context, from, to time.Time, by time.Duration) error {
	err := s.store.ShiftSessions(ctx, from, to, by)
	s.cache.evictIDs(s.cache.sessionIDs())
	return err
}

// SignOut ends the session of a token. For a revoked session, the call confirms that the device has erased its data,
// and the session is deleted. The error is ErrNoSession if the token has no session.
func (s *Service) SignOut(ctx context.Context, token string) error {
	r, err := s.store.EndSession(ctx, sha256.Sum256([]byte(token)))
	if errors.Is(err, ErrNoSession) {
		return ErrNoSession
	}
	if err != nil {
		return fmt.Errorf("sign out: %w", err)
	}

	s.evictSessionsAndNotifyRevoked(r)
	return nil
}

// Sessions lists a person's sessions, newest first. The list includes revoked sessions whose devices have not yet
// confirmed that they erased their data.
func (s *Service) Sessions(ctx context.Context, person roster.PersonID) (out []Session, err error) {
	records, err := s.store.Sessions(ctx, person)
	if err != nil {
		return nil, fmt.Errorf("list sessions: %w", err)
	}
	for _, r := range records {
		out = append(out, r.Session)
	}
	return out, nil
}

// EndSession ends a person's session by ID and returns its previous state. The device keeps its data, as after normal
// expiry. It returns ErrNoSession if there is no such session or it has a pending wipe.
func (s *Service) EndSession(ctx context.Context, person roster.PersonID, id string) (Session, error) {
	if err := s.RequireHomeRoom(ctx, person); err != nil {
		return Session{}, err
	}

	records, err := s.store.Sessions(ctx, person)
	if err != nil {
		return Session{}, fmt.Errorf("look up session: %w", err)
	}

	i := slices.IndexFunc(records, func(r StoredSession) bool { return r.ID == id && r.PendingWipe == "" })
	if i < 0 {
		return Session{}, ErrNoSession
	}

	r, err := s.store.EndSession(ctx, records[i].TokenHash)
	if errors.Is(err, ErrNoSession) {
		return Session{}, ErrNoSession
	}
	if err != nil {
		return Session{}, fmt.Errorf("end a session: %w", err)
	}

	s.evictSessionsAndNotifyRevoked(r)
	return r.Session, nil
}

// EndSessionAndRequestDeviceWipe ends the session of a lost device, which must erase all its data when it next
// connects. It returns the previous state of the session, or ErrNoSession.
func (s *Service) EndSessionAndRequestDeviceWipe(ctx context.Context, person roster.PersonID, id string) (Session, error) {
	if err := s.RequireHomeRoom(ctx, person); err != nil {
		return Session{}, err
	}

	r, err := s.store.WipeSession(ctx, person, id)
	if errors.Is(err, ErrNoSession) {
		return Session{}, ErrNoSession
	}
	if err != nil {
		return Session{}, fmt.Errorf("end a session: %w", err)
	}

	s.evictSessionsAndNotifyRevoked(r)
	err = s.updateState(ctx, person, func(st *accountSignInState) error {
		st.forgetDevice(r.Device.ID)
		st.deleteCacheKey(r.Device.ID)
		return nil
	})
	if errors.Is(err, ErrNoPINOrPassword) {
		err = nil
	}

	return r.Session, err
}

// RevokeSessionsEndedElsewhere finds sessions that another room or node has ended in a SharedStore, and revokes them
// in this Service too. It checks the cached sessions and the sessions whose IDs are in openIDs.
func (s *Service) RevokeSessionsEndedElsewhere(ctx context.Context, openIDs []string) error {
	store, ok := s.store.(SharedStore)
	ids := append(s.cache.sessionIDs(), openIDs...)
	if !ok || len(ids) == 0 {
		return nil
	}

	slices.Sort(ids)
	ended, err := store.EndedSessions(ctx, slices.Compact(ids))
	if err != nil {
		return fmt.Errorf("check for revoked sessions: %w", err)
	}
	if len(ended) == 0 {
		return nil
	}

	s.cache.evictIDs(ended)
	s.notifyRevoked(ended)
	return nil
}

// evictSessionsAndNotifyRevoked removes ended sessions from the cache and calls the OnRevoked callbacks.
func (s *Service) evictSessionsAndNotifyRevoked(ended ...StoredSession) {
	for _, r := range ended {
		s.cache.evict(r.TokenHash)
	}
	ids := make([]string, len(ended))
	for i, r := range ended {
		ids[i] = r.ID
	}
	s.notifyRevoked(ids)
}

func (s *Service) notifyRevoked(ended []string) {
	s.mu.RLock()
	callbacks := s.onRevoked
	s.mu.RUnlock()
	for _, id := range ended {
		for _, f := range callbacks {
			f(id)
		}
	}
}

// maxCachedSessions limits the session cache to about 5 MB.
const maxCachedSessions = 20_000

// sessionCache holds recently used sessions.
type sessionCache struct {
	mu            sync.RWMutex
	sessions      map[TokenHash]Session
	evictionCount uint64
}

func newSessionCache() *sessionCache { return &sessionCache{sessions: map[TokenHash]Session{}} }

// get returns a cached session. It also returns the number of evictions so far. The caller passes that number to put,
// which uses it to detect an eviction between the two calls.
func (c *sessionCache) get(h TokenHash) (s Session, ok bool, evictions uint64) {
	c.mu.RLock()
	defer c.mu.RUnlock()
	s, ok = c.sessions[h]
	return s, ok, c.evictionCount
}

// put caches a session that was read or written after a call to get. It does nothing if any session was evicted after
// that call, because the evicted session may be this one.
func (c *sessionCache) put(r StoredSession, evictions uint64) {
	c.mu.Lock()
	defer c.mu.Unlock()

	if c.evictionCount != evictions {
		return
	}

	if len(c.sessions) >= maxCachedSessions {
		for h := range c.sessions { // evict an arbitrary entry
			delete(c.sessions, h)
			break
		}
	}

	c.sessions[r.TokenHash] = r.Session
}

func (c *sessionCache) evict(h TokenHash) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.evictionCount++
	delete(c.sessions, h)
}

// sessionIDs returns the IDs of the cached sessions.
func (c *sessionCache) sessionIDs() []string {
	c.mu.RLock()
	defer c.mu.RUnlock()
	out := make([]string, 0, len(c.sessions))
	for _, s := range c.sessions {
		out = append(out, s.ID)
	}
	return out
}

func (c *sessionCache) evictIDs(ids []string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.evictionCount++
	maps.DeleteFunc(c.sessions, func(_ TokenHash, s Session) bool { return slices.Contains(ids, s.ID) })
}

package account

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"

	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// errDuplicateToken means that two sessions have the same token.
var errDuplicateToken = errors.New("a session with this token already exists")

// MemoryStore is an in-memory Store for tests.
type MemoryStore struct {
	mu       sync.Mutex
	secrets  map[roster.PersonID]string
	accounts map[roster.PersonID]Account
	sessions []Record // the oldest first
	fail     error    // returned by the next RemoveSecret
}

// NewMemoryStore returns an empty store.
func NewMemoryStore() *MemoryStore {
	return &MemoryStore{secrets: map[roster.PersonID]string{}, accounts: map[roster.PersonID]Account{}}
}

// FailNext makes the next RemoveSecret return an error, wrapped, and change
// nothing.
func (m *MemoryStore) FailNext(err error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.fail = err
}

// Secret implements Store.
func (m *MemoryStore) Secret(_ context.Context, person roster.PersonID) (string, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	s, ok := m.secrets[person]
	if !ok {
		return "", ErrNoSecret
	}
	return s, nil
}

// SetSecret implements Store.
func (m *MemoryStore) SetSecret(_ context.Context, person roster.PersonID, secret string) ([]Record, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.replace(person, secret)
	return m.revokeSessions(person, Hash{}), nil
}

func (m *MemoryStore) replace(person roster.PersonID, secret string) {
	a, exists := m.accounts[person]
	if exists {
		a.Generation++
	}
	m.secrets[person], m.accounts[person] = secret, a
}

// Account implements Store.
func (m *MemoryStore) Account(_ context.Context, person roster.PersonID) (Account, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	a, ok := m.accounts[person]
	if !ok {
		return a, ErrNoSecret
	}
	return a, nil
}

// SwapState implements Store.
func (m *MemoryStore) SwapState(_ context.Context, person roster.PersonID, old, state string) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	a, ok := m.accounts[person]
	if !ok || a.State != old {
		return ErrConflict
	}
	m.accounts[person] = Account{a.Generation, state}
	return nil
}

// ChangeSecret implements Store.
func (m *MemoryStore) ChangeSecret(_ context.Context, person roster.PersonID, old, secret string, keep Hash) ([]Record, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if !m.secretEquals(person, old) {
		return nil, ErrConflict
	}
	m.replace(person, secret)
	return m.revokeSessions(person, keep), nil
}

// RehashSecret implements Store.
func (m *MemoryStore) RehashSecret(_ context.Context, person roster.PersonID, old, secret string) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	if !m.secretEquals(person, old) {
		return ErrConflict
	}
	m.secrets[person] = secret
	return nil
}

// RemoveSecret implements Store.
func (m *MemoryStore) RemoveSecret(_ context.Context, person roster.PersonID) ([]Record, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if err := m.fail; err != nil {
		m.fail = nil
		return nil, fmt.Errorf("remove: %w", err)
	}
	delete(m.secrets, person)
	delete(m.accounts, person)
	return m.revokeSessions(person, Hash{}), nil
}

// AddSession implements Store.
func (m *MemoryStore) AddSession(_ context.Context, r Record, secret string, limit int) ([]Record, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if !m.secretEquals(r.Person, secret) {
		return nil, ErrConflict
	}
	if slices.ContainsFunc(m.sessions, func(s Record) bool { return s.Hash == r.Hash }) {
		return nil, errDuplicateToken
	}
	m.sessions = slices.DeleteFunc(m.sessions, func(s Record) bool {
		return !s.Expires.After(r.Started) && (s.Wipe == "" || !s.Expires.Add(WipeRetention).After(r.Started))
	})
	m.sessions = append(m.sessions, r)
	ended := -limit
	for _, s := range m.sessions {
		if s.Person == r.Person && s.Wipe == "" {
			ended++
		}
	}
	return m.deleteSessions(func(s Record) bool {
		if s.Person != r.Person || s.Wipe != "" || ended <= 0 {
			return false
		}
		ended--
		return true
	}), nil
}

// Session implements Store.
func (m *MemoryStore) Session(_ context.Context, token Hash) (Record, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, s := range m.sessions {
		if s.Hash == token {
			return s, nil
		}
	}
	return Record{}, ErrNoSession
}

// Sessions implements Store.
func (m *MemoryStore) Sessions(_ context.Context, person roster.PersonID) (out []Record, err error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, s := range slices.Backward(m.sessions) {
		if s.Person == person {
			out = append(out, s)
		}
	}
	return out, nil
}

// EndSession implements Store.
func (m *MemoryStore) EndSession(_ context.Context, token Hash) (Record, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	ended := m.deleteSessions(func(s Record) bool { return s.Hash == token })
	if len(ended) == 0 {
		return Record{}, ErrNoSession
	}
	return ended[0], nil
}

// WipeSession implements Store.
func (m *MemoryStore) WipeSession(_ context.Context, person roster.PersonID, id string) (Record, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for i, s := range m.sessions {
		if s.Person == person && s.ID == id {
			m.sessions[i].Wipe = protocol.WipeAll
			return s, nil
		}
	}
	return Record{}, ErrNoSession
}

func (m *MemoryStore) secretEquals(person roster.PersonID, secret string) bool {
	have, ok := m.secrets[person]
	return ok && have == secret
}

// revokeSessions marks all of a person's sessions except keep with WipeSent.
func (m *MemoryStore) revokeSessions(person roster.PersonID, keep Hash) (ended []Record) {
	for i, s := range m.sessions {
		if s.Person == person && s.Hash != keep && s.Wipe == "" {
			ended = append(ended, s)
			m.sessions[i].Wipe = protocol.WipeSynced
		}
	}
	return ended
}

// deleteSessions removes and returns the sessions for which f is true.
func (m *MemoryStore) deleteSessions(f func(Record) bool) (dropped []Record) {
	m.sessions = slices.DeleteFunc(m.sessions, func(s Record) bool {
		if !f(s) {
			return false
		}
		dropped = append(dropped, s)
		return true
	})
	return dropped
}

package memstore

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"

	"phonghop/server/internal/auth/account"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// errDuplicateToken means that two sessions have the same token.
var errDuplicateToken = errors.New("a session with this token already exists")

// Accounts is an in-memory account.Store.
type Accounts struct {
	mu          sync.Mutex
	secrets     map[roster.PersonID]string
	accounts    map[roster.PersonID]account.Account
	sessions    []account.StoredSession // the oldest first
	injectedErr error                   // returned by the next RemoveSecret
}

// NewAccounts returns an empty store.
func NewAccounts() *Accounts {
	return &Accounts{secrets: map[roster.PersonID]string{}, accounts: map[roster.PersonID]account.Account{}}
}

// FailNext makes the next call of RemoveSecret change nothing and return an error that wraps err.
func (m *Accounts) FailNext(err error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.injectedErr = err
}

// Secret implements account.Store.
func (m *Accounts) Secret(_ context.Context, person roster.PersonID) (string, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	s, ok := m.secrets[person]
	if !ok {
		return "", account.ErrNoPINOrPassword
	}
	return s, nil
}

// SetSecret implements account.Store.
func (m *Accounts) SetSecret(_ context.Context, person roster.PersonID, secret string) ([]account.StoredSession, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.replaceSecret(person, secret)
	return m.revokeSessions(person, account.TokenHash{}), nil
}

func (m *Accounts) replaceSecret(person roster.PersonID, secret string) {
	a, exists := m.accounts[person]
	if exists {
		a.SecretGeneration++
	}
	m.secrets[person], m.accounts[person] = secret, a
}

// Account implements account.Store.
func (m *Accounts) Account(_ context.Context, person roster.PersonID) (account.Account, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	a, ok := m.accounts[person]
	if !ok {
		return a, account.ErrNoPINOrPassword
	}
	return a, nil
}

// SwapState implements account.Store.
func (m *Accounts) SwapState(_ context.Context, person roster.PersonID, old, state string) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	a, ok := m.accounts[person]
	if !ok || a.State != old {
		return account.ErrConcurrentChange
	}
	m.accounts[person] = account.Account{SecretGeneration: a.SecretGeneration, State: state}
	return nil
}

// ChangeSecret implements account.Store.
func (m *Accounts) ChangeSecret(_ context.Context, person roster.PersonID, old, secret string, keepToken account.TokenHash) ([]account.StoredSession, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if !m.secretEquals(person, old) {
		return nil, account.ErrConcurrentChange
	}
	m.replaceSecret(person, secret)
	return m.revokeSessions(person, keepToken), nil
}

// RehashSecret implements account.Store.
func (m *Accounts) RehashSecret(_ context.Context, person roster.PersonID, old, secret string) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	if !m.secretEquals(person, old) {
		return account.ErrConcurrentChange
	}
	m.secrets[person] = secret
	return nil
}

// RemoveSecret implements account.Store.
func (m *Accounts) RemoveSecret(_ context.Context, person roster.PersonID) ([]account.StoredSession, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if err := m.injectedErr; err != nil {
		m.injectedErr = nil
		return nil, fmt.Errorf("remove: %w", err)
	}
	delete(m.secrets, person)
	delete(m.accounts, person)
	return m.revokeSessions(person, account.TokenHash{}), nil
}

// AddSession implements account.Store.
func (m *Accounts) AddSession(_ context.Context, r account.StoredSession, secret string, limit int) ([]account.StoredSession, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if !m.secretEquals(r.Person, secret) {
		return nil, account.ErrConcurrentChange
	}
	if slices.ContainsFunc(m.sessions, func(s account.StoredSession) bool { return s.TokenHash == r.TokenHash }) {
		return nil, errDuplicateToken
	}
	m.sessions = slices.DeleteFunc(m.sessions, func(s account.StoredSession) bool {
		return !s.ExpiresAt.After(r.StartedAt) && (s.PendingWipe == "" || !s.ExpiresAt.Add(account.RetentionOfSessionsAwaitingWipe).After(r.StartedAt))
	})
	m.sessions = append(m.sessions, r)
	ended := -limit
	for _, s := range m.sessions {
		if s.Person == r.Person && s.PendingWipe == "" {
			ended++
		}
	}
	return m.deleteSessions(func(s account.StoredSession) bool {
		if s.Person != r.Person || s.PendingWipe != "" || ended <= 0 {
			return false
		}
		ended--
		return true
	}), nil
}

// Session implements account.Store.
func (m *Accounts) Session(_ context.Context, token account.TokenHash) (account.StoredSession, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, s := range m.sessions {
		if s.TokenHash == token {
			return s, nil
		}
	}
	return account.StoredSession{}, account.ErrNoSession
}

// Sessions implements account.Store.
func (m *Accounts) Sessions(_ context.Context, person roster.PersonID) (out []account.StoredSession, err error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, s := range slices.Backward(m.sessions) {
		if s.Person == person {
			out = append(out, s)
		}
	}
	return out, nil
}

// EndSession implements account.Store.
func (m *Accounts) EndSession(_ context.Context, token account.TokenHash) (account.StoredSession, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	ended := m.deleteSessions(func(s account.StoredSession) bool { return s.TokenHash == token })
	if len(ended) == 0 {
		return account.StoredSession{}, account.ErrNoSession
	}
	return ended[0], nil
}

// WipeSession implements account.Store.
func (m *Accounts) WipeSession(_ context.Context, person roster.PersonID, id string) (account.StoredSession, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for i, s := range m.sessions {
		if s.Person == person && s.ID == id {
			m.sessions[i].PendingWipe = protocol.WipeModeDeleteEverything
			return s, nil
		}
	}
	return account.StoredSession{}, account.ErrNoSession
}

func (m *Accounts) secretEquals(person roster.PersonID, secret string) bool {
	current, ok := m.secrets[person]
	return ok && current == secret
}

// revokeSessions ends all of a person's sessions except the one with keepToken. It marks them with
// protocol.WipeModeKeepUnsentCommands, which tells their devices to erase synced data.
func (m *Accounts) revokeSessions(person roster.PersonID, keepToken account.TokenHash) (ended []account.StoredSession) {
	for i, s := range m.sessions {
		if s.Person == person && s.TokenHash != keepToken && s.PendingWipe == "" {
			ended = append(ended, s)
			m.sessions[i].PendingWipe = protocol.WipeModeKeepUnsentCommands
		}
	}
	return ended
}

// deleteSessions removes and returns the sessions for which f is true.
func (m *Accounts) deleteSessions(f func(account.StoredSession) bool) (deleted []account.StoredSession) {
	m.sessions = slices.DeleteFunc(m.sessions, func(s account.StoredSession) bool {
		if !f(s) {
			return false
		}
		deleted = append(deleted, s)
		return true
	})
	return deleted
}

package audit

import (
	"context"
	"slices"
	"strconv"
	"sync"

	"phonghop/shared/protocol"
)

// MemoryStore is an in-memory Store for tests.
type MemoryStore struct {
	mu      sync.Mutex
	entries []protocol.SignInRecord
	last    int64
}

// NewMemoryStore returns an empty store.
func NewMemoryStore() *MemoryStore { return &MemoryStore{} }

// Add implements Store.
func (m *MemoryStore) Add(_ context.Context, entries ...protocol.SignInRecord) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, l := range entries {
		m.last++
		l.ID = m.last
		m.entries = append(m.entries, l)
	}
	newest := m.entries[len(m.entries)-1].At
	for m.entries[0].At.Before(newest.Add(-Retention)) {
		m.entries = m.entries[1:]
	}
	return nil
}

// Find implements Store.
func (m *MemoryStore) Find(_ context.Context, q Query) ([]protocol.SignInRecord, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	var out []protocol.SignInRecord
	for _, l := range slices.Backward(m.entries) {
		if len(out) < q.Limit && (q.Before == 0 || l.ID < q.Before) && q.matches(l) {
			out = append(out, l)
		}
	}
	return out, nil
}

func (q Query) matches(l protocol.SignInRecord) bool {
	return (q.Person == "" || l.Person == q.Person) && (!q.Refused || l.What == protocol.SignInRefused) &&
		(q.From.IsZero() || !l.At.Before(q.From)) && (q.Until.IsZero() || l.At.Before(q.Until))
}

// Head implements Store.
func (m *MemoryStore) Head(context.Context) (string, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.last == 0 {
		return "", nil
	}
	return strconv.FormatInt(m.last, 10), nil
}

package signin

import (
	"context"
	"slices"
	"strconv"
	"sync"

	"phonghop/shared/protocol"
)

// MemoryStore is a Store without a disk, for tests.
type MemoryStore struct {
	mu    sync.Mutex
	lines []protocol.SignInRecord
	last  int64
}

// NewMemoryStore returns an empty store.
func NewMemoryStore() *MemoryStore { return &MemoryStore{} }

// Add implements Store.
func (m *MemoryStore) Add(_ context.Context, lines ...protocol.SignInRecord) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, l := range lines {
		m.last++
		l.ID = m.last
		m.lines = append(m.lines, l)
	}
	newest := m.lines[len(m.lines)-1].At
	for m.lines[0].At.Before(newest.Add(-KeptFor)) {
		m.lines = m.lines[1:]
	}
	return nil
}

// Find implements Store.
func (m *MemoryStore) Find(_ context.Context, q Query) ([]protocol.SignInRecord, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	var out []protocol.SignInRecord
	for _, l := range slices.Backward(m.lines) {
		if len(out) < q.Most && (q.Before == 0 || l.ID < q.Before) && q.asksFor(l) {
			out = append(out, l)
		}
	}
	return out, nil
}

func (q Query) asksFor(l protocol.SignInRecord) bool {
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

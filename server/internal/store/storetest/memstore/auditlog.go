package memstore

import (
	"context"
	"slices"
	"strconv"
	"sync"

	"phonghop/server/internal/auth/audit"
	"phonghop/shared/protocol"
)

// AuditLog is an in-memory audit.Store.
type AuditLog struct {
	mu      sync.Mutex
	entries []protocol.SignInRecord
	last    int64
}

// NewAuditLog returns an empty store.
func NewAuditLog() *AuditLog { return &AuditLog{} }

// Add implements audit.Store.
func (m *AuditLog) Add(_ context.Context, entries ...protocol.SignInRecord) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, l := range entries {
		m.last++
		l.ID = m.last
		m.entries = append(m.entries, l)
	}
	newest := m.entries[len(m.entries)-1].At
	for m.entries[0].At.Before(newest.Add(-audit.Retention)) {
		m.entries = m.entries[1:]
	}
	return nil
}

// Find implements audit.Store.
func (m *AuditLog) Find(_ context.Context, q audit.Query) ([]protocol.SignInRecord, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	var out []protocol.SignInRecord
	for _, l := range slices.Backward(m.entries) {
		if len(out) < q.Limit && (q.Before == 0 || l.ID < q.Before) && matchesQuery(q, l) {
			out = append(out, l)
		}
	}
	return out, nil
}

func matchesQuery(q audit.Query, l protocol.SignInRecord) bool {
	return (q.Person == "" || l.Person == q.Person) && (!q.Refused || l.What == protocol.SignInRefused) &&
		(q.From.IsZero() || !l.At.Before(q.From)) && (q.Until.IsZero() || l.At.Before(q.Until))
}

// Head implements audit.Store.
func (m *AuditLog) Head(context.Context) (string, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.last == 0 {
		return "", nil
	}
	return strconv.FormatInt(m.last, 10), nil
}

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
	lastID  int64
}

// NewAuditLog returns an empty store.
func NewAuditLog() *AuditLog { return &AuditLog{} }

// Add implements audit.Store.
func (m *AuditLog) Add(_ context.Context, entries ...protocol.SignInRecord) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, entry := range entries {
		m.lastID++
		entry.ID = m.lastID
		m.entries = append(m.entries, entry)
	}
	newest := m.entries[len(m.entries)-1].At
	for m.entries[0].At.Before(newest.Add(-audit.EntryRetention)) {
		m.entries = m.entries[1:]
	}
	return nil
}

// Find implements audit.Store.
func (m *AuditLog) Find(_ context.Context, q audit.Query) ([]protocol.SignInRecord, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	var out []protocol.SignInRecord
	for _, entry := range slices.Backward(m.entries) {
		if len(out) < q.Limit && (q.BeforeID == 0 || entry.ID < q.BeforeID) && matchesQuery(q, entry) {
			out = append(out, entry)
		}
	}
	return out, nil
}

func matchesQuery(q audit.Query, entry protocol.SignInRecord) bool {
	return (q.PersonID == "" || entry.Person == q.PersonID) && (!q.OnlyRefused || entry.What == protocol.SignInRefused) &&
		(q.From.IsZero() || !entry.At.Before(q.From)) && (q.Until.IsZero() || entry.At.Before(q.Until))
}

// Head implements audit.Store.
func (m *AuditLog) Head(context.Context) (string, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.lastID == 0 {
		return "", nil
	}
	return strconv.FormatInt(m.lastID, 10), nil
}

package memstore

import (
	"context"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"phonghop/server/internal/auth/audit"
	"phonghop/shared/protocol"
)

// AuditLog is an in-memory audit.Store.
type AuditLog struct {
	mu      sync.Mutex
	entries []protocol.AuditRecord
	lastID  int64
}

// NewAuditLog returns an empty store.
func NewAuditLog() *AuditLog { return &AuditLog{} }

// Add implements audit.Store.
func (m *AuditLog) Add(_ context.Context, entries ...protocol.AuditRecord) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, entry := range entries {
		isSameReport := func(r protocol.AuditRecord) bool { return r.Person == entry.Person && r.ReportID == entry.ReportID }
		if entry.ReportID != "" && slices.ContainsFunc(m.entries, isSameReport) {
			continue
		}
		m.lastID++
		entry.ID, entry.Hash = m.lastID, strconv.FormatInt(m.lastID, 10)
		m.entries = append(m.entries, entry)
	}
	return nil
}

// Prune implements audit.Store.
func (m *AuditLog) Prune(_ context.Context, before time.Time) (expired int, err error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for len(m.entries) > 1 && m.entries[0].At.Before(before) {
		m.entries = m.entries[1:]
		expired++
	}
	return expired, nil
}

// Find implements audit.Store.
func (m *AuditLog) Find(_ context.Context, q audit.Query) ([]protocol.AuditRecord, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	var out []protocol.AuditRecord
	for _, entry := range m.entries {
		if (q.BeforeID == 0 || entry.ID < q.BeforeID) && entry.ID > q.AfterID && matchesQuery(q, entry) {
			out = append(out, entry)
		}
	}
	if !q.OldestFirst {
		slices.Reverse(out)
	}
	return out[:min(len(out), q.Limit)], nil
}

func matchesQuery(q audit.Query, entry protocol.AuditRecord) bool {
	for _, word := range q.SearchWords() {
		if !strings.Contains(audit.SearchText(entry), word) {
			return false
		}
	}
	return (len(q.Categories) == 0 || slices.Contains(q.Categories, entry.Category)) && (q.PersonID == "" || entry.Person == q.PersonID) && (!q.OnlyRefused || entry.What == protocol.SignInRefused) &&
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

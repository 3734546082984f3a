package privatenotes

import (
	"context"
	"fmt"
	"slices"
	"sync"
)

// MemoryStore is an in-memory Store for tests.
type MemoryStore struct {
	mu    sync.Mutex
	books map[BookID]*memoryBook
	fail  []error
}

type memoryBook struct {
	entries  []Entry
	results  []Result
	snapshot *Snapshot
	reducer  int
}

// NewMemoryStore returns an empty store.
func NewMemoryStore() *MemoryStore { return &MemoryStore{books: map[BookID]*memoryBook{}} }

// FailNext makes the next Append fail with an error that wraps err, storing nothing.
func (m *MemoryStore) FailNext(err error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.fail = append(m.fail, err)
}

// Load implements Store.
func (m *MemoryStore) Load(ctx context.Context, b BookID, reducer int) (Saved, error) {
	if err := ctx.Err(); err != nil {
		return Saved{}, err
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	k, ok := m.books[b]
	if !ok {
		return Saved{}, nil
	}
	if k.snapshot == nil || k.reducer != reducer {
		return Saved{Entries: slices.Clone(k.entries)}, nil
	}
	s := *k.snapshot
	after := slices.IndexFunc(k.entries, func(e Entry) bool { return e.Seq > s.Seq })
	if after < 0 {
		return Saved{Snapshot: &s}, nil
	}
	return Saved{Snapshot: &s, Entries: slices.Clone(k.entries[after:])}, nil
}

// Append implements Store.
func (m *MemoryStore) Append(ctx context.Context, b BookID, e Entry, noOps ...Result) error {
	if err := ctx.Err(); err != nil {
		return err
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	if len(m.fail) > 0 {
		err := m.fail[0]
		m.fail = m.fail[1:]
		return fmt.Errorf("append: %w", err)
	}
	k := m.books[b]
	if k == nil {
		k = &memoryBook{}
	}
	same := func(o Entry) bool { return o.Client == e.Client && o.Command == e.Command }
	if e.Seq != k.lastSeq()+1 || slices.ContainsFunc(k.entries, same) {
		return ErrConflict
	}
	e.At, e.Body = e.At.UTC(), slices.Clone(e.Body)
	if !k.addResults(noOps) {
		return ErrConflict
	}
	k.entries = append(k.entries, e)
	m.books[b] = k
	return nil
}

// SaveResults implements Store.
func (m *MemoryStore) SaveResults(ctx context.Context, b BookID, noOps ...Result) error {
	if err := ctx.Err(); err != nil {
		return err
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	k := m.books[b]
	if k == nil {
		k = &memoryBook{}
	}
	if !k.addResults(noOps) {
		return ErrConflict
	}
	m.books[b] = k
	return nil
}

// addResults adds all results, or none if a command already has one.
func (k *memoryBook) addResults(noOps []Result) bool {
	for _, a := range noOps {
		if slices.ContainsFunc(k.results, func(o Result) bool { return o.Client == a.Client && o.Command == a.Command }) {
			return false
		}
	}
	k.results = append(k.results, noOps...)
	return true
}

// Find implements Store.
func (m *MemoryStore) Find(ctx context.Context, b BookID, client, command string) (Result, bool, error) {
	if err := ctx.Err(); err != nil {
		return Result{}, false, err
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	if k, ok := m.books[b]; ok {
		for _, e := range k.entries {
			if e.Client == client && e.Command == command {
				return Result{Client: client, Command: command, Seq: e.Seq}, true, nil
			}
		}
		for _, a := range k.results {
			if a.Client == client && a.Command == command {
				return a, true, nil
			}
		}
	}
	return Result{}, false, nil
}

// SaveSnapshot implements Store.
func (m *MemoryStore) SaveSnapshot(ctx context.Context, b BookID, reducer int, s Snapshot) error {
	if err := ctx.Err(); err != nil {
		return err
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	k, ok := m.books[b]
	if !ok || s.Seq > k.lastSeq() {
		return fmt.Errorf("snapshot is ahead of the log")
	}
	s.State = slices.Clone(s.State)
	k.snapshot, k.reducer = &s, reducer
	return nil
}

// lastSeq returns the sequence number of the newest entry, or 0.
func (k *memoryBook) lastSeq() uint64 {
	if len(k.entries) == 0 {
		return 0
	}
	return k.entries[len(k.entries)-1].Seq
}

// Compact implements Store.
func (m *MemoryStore) Compact(ctx context.Context, b BookID, seqs []uint64) error {
	if err := ctx.Err(); err != nil {
		return err
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	if k, ok := m.books[b]; ok {
		last := k.lastSeq()
		k.entries = slices.DeleteFunc(k.entries, func(e Entry) bool {
			if e.Seq == last || !slices.Contains(seqs, e.Seq) {
				return false
			}
			k.results = append(k.results, Result{Client: e.Client, Command: e.Command, Seq: e.Seq})
			return true
		})
	}
	return nil
}

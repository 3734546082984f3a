package memstore

import (
	"context"
	"fmt"
	"slices"
	"sync"

	"phonghop/server/internal/privatenotes"
)

// Notes is an in-memory privatenotes.Store.
type Notes struct {
	mu    sync.Mutex
	books map[privatenotes.BookID]*memoryBook
	fail  []error
}

type memoryBook struct {
	entries  []privatenotes.Entry
	results  []privatenotes.Result
	snapshot *privatenotes.Snapshot
	reducer  int
}

// NewNotes returns an empty store.
func NewNotes() *Notes { return &Notes{books: map[privatenotes.BookID]*memoryBook{}} }

// FailNext makes the next Append fail with an error that wraps err, storing nothing.
func (m *Notes) FailNext(err error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.fail = append(m.fail, err)
}

// Load implements privatenotes.Store.
func (m *Notes) Load(ctx context.Context, b privatenotes.BookID, reducer int) (privatenotes.Saved, error) {
	if err := ctx.Err(); err != nil {
		return privatenotes.Saved{}, err
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	k, ok := m.books[b]
	if !ok {
		return privatenotes.Saved{}, nil
	}
	if k.snapshot == nil || k.reducer != reducer {
		return privatenotes.Saved{Entries: slices.Clone(k.entries)}, nil
	}
	s := *k.snapshot
	after := slices.IndexFunc(k.entries, func(e privatenotes.Entry) bool { return e.Seq > s.Seq })
	if after < 0 {
		return privatenotes.Saved{Snapshot: &s}, nil
	}
	return privatenotes.Saved{Snapshot: &s, Entries: slices.Clone(k.entries[after:])}, nil
}

// Append implements privatenotes.Store.
func (m *Notes) Append(ctx context.Context, b privatenotes.BookID, e privatenotes.Entry, noOps ...privatenotes.Result) error {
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
	same := func(o privatenotes.Entry) bool { return o.Client == e.Client && o.Command == e.Command }
	if e.Seq != k.lastSeq()+1 || slices.ContainsFunc(k.entries, same) {
		return privatenotes.ErrConflict
	}
	e.At, e.Body = e.At.UTC(), slices.Clone(e.Body)
	if !k.addResults(noOps) {
		return privatenotes.ErrConflict
	}
	k.entries = append(k.entries, e)
	m.books[b] = k
	return nil
}

// SaveResults implements privatenotes.Store.
func (m *Notes) SaveResults(ctx context.Context, b privatenotes.BookID, noOps ...privatenotes.Result) error {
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
		return privatenotes.ErrConflict
	}
	m.books[b] = k
	return nil
}

// addResults adds all results, or none if a command already has one.
func (k *memoryBook) addResults(noOps []privatenotes.Result) bool {
	for _, a := range noOps {
		if slices.ContainsFunc(k.results, func(o privatenotes.Result) bool { return o.Client == a.Client && o.Command == a.Command }) {
			return false
		}
	}
	k.results = append(k.results, noOps...)
	return true
}

// Find implements privatenotes.Store.
func (m *Notes) Find(ctx context.Context, b privatenotes.BookID, client, command string) (privatenotes.Result, bool, error) {
	if err := ctx.Err(); err != nil {
		return privatenotes.Result{}, false, err
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	if k, ok := m.books[b]; ok {
		for _, e := range k.entries {
			if e.Client == client && e.Command == command {
				return privatenotes.Result{Client: client, Command: command, Seq: e.Seq}, true, nil
			}
		}
		for _, a := range k.results {
			if a.Client == client && a.Command == command {
				return a, true, nil
			}
		}
	}
	return privatenotes.Result{}, false, nil
}

// SaveSnapshot implements privatenotes.Store.
func (m *Notes) SaveSnapshot(ctx context.Context, b privatenotes.BookID, reducer int, s privatenotes.Snapshot) error {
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

// Compact implements privatenotes.Store.
func (m *Notes) Compact(ctx context.Context, b privatenotes.BookID, seqs []uint64) error {
	if err := ctx.Err(); err != nil {
		return err
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	if k, ok := m.books[b]; ok {
		last := k.lastSeq()
		k.entries = slices.DeleteFunc(k.entries, func(e privatenotes.Entry) bool {
			if e.Seq == last || !slices.Contains(seqs, e.Seq) {
				return false
			}
			k.results = append(k.results, privatenotes.Result{Client: e.Client, Command: e.Command, Seq: e.Seq})
			return true
		})
	}
	return nil
}

package memstore

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"sync"

	"phonghop/server/internal/privatenotes"
)

// Notes is an in-memory privatenotes.Store.
type Notes struct {
	mu             sync.Mutex
	notebooks      map[privatenotes.NotebookID]*notebook
	injectedErrors []error
}

type notebook struct {
	entries        []privatenotes.StoredEvent
	results        []privatenotes.CommandResult
	snapshot       *privatenotes.Snapshot
	reducerVersion int
}

// NewNotes returns an empty store.
func NewNotes() *Notes { return &Notes{notebooks: map[privatenotes.NotebookID]*notebook{}} }

// FailNext makes the next Append fail with an error that wraps err, storing nothing.
func (m *Notes) FailNext(err error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.injectedErrors = append(m.injectedErrors, err)
}

// Load implements privatenotes.Store.
func (m *Notes) Load(ctx context.Context, id privatenotes.NotebookID, reducerVersion int) (privatenotes.StoredNotebook, error) {
	if err := ctx.Err(); err != nil {
		return privatenotes.StoredNotebook{}, err
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	book, ok := m.notebooks[id]
	if !ok {
		return privatenotes.StoredNotebook{}, nil
	}
	if book.snapshot == nil || book.reducerVersion != reducerVersion {
		return privatenotes.StoredNotebook{Entries: slices.Clone(book.entries)}, nil
	}
	s := *book.snapshot
	after := slices.IndexFunc(book.entries, func(e privatenotes.StoredEvent) bool { return e.Seq > s.Seq })
	if after < 0 {
		return privatenotes.StoredNotebook{Snapshot: &s}, nil
	}
	return privatenotes.StoredNotebook{Snapshot: &s, Entries: slices.Clone(book.entries[after:])}, nil
}

// Append implements privatenotes.Store.
func (m *Notes) Append(ctx context.Context, id privatenotes.NotebookID, e privatenotes.StoredEvent, results ...privatenotes.CommandResult) error {
	if err := ctx.Err(); err != nil {
		return err
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	if len(m.injectedErrors) > 0 {
		err := m.injectedErrors[0]
		m.injectedErrors = m.injectedErrors[1:]
		return fmt.Errorf("append: %w", err)
	}
	book := m.notebooks[id]
	if book == nil {
		book = &notebook{}
	}
	same := func(o privatenotes.StoredEvent) bool { return o.Client == e.Client && o.Command == e.Command }
	if e.Seq != book.lastSeq()+1 || slices.ContainsFunc(book.entries, same) {
		return privatenotes.ErrConflict
	}
	e.At, e.Body = e.At.UTC(), slices.Clone(e.Body)
	if !book.addResults(results) {
		return privatenotes.ErrConflict
	}
	book.entries = append(book.entries, e)
	m.notebooks[id] = book
	return nil
}

// SaveResults implements privatenotes.Store.
func (m *Notes) SaveResults(ctx context.Context, id privatenotes.NotebookID, results ...privatenotes.CommandResult) error {
	if err := ctx.Err(); err != nil {
		return err
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	book := m.notebooks[id]
	if book == nil {
		book = &notebook{}
	}
	if !book.addResults(results) {
		return privatenotes.ErrConflict
	}
	m.notebooks[id] = book
	return nil
}

// addResults stores the results of several commands. If one of the commands already has a stored result, it stores
// nothing and returns false.
func (book *notebook) addResults(results []privatenotes.CommandResult) bool {
	for _, result := range results {
		if slices.ContainsFunc(book.results, func(o privatenotes.CommandResult) bool {
			return o.Client == result.Client && o.Command == result.Command
		}) {
			return false
		}
	}
	book.results = append(book.results, results...)
	return true
}

// Find implements privatenotes.Store.
func (m *Notes) Find(ctx context.Context, id privatenotes.NotebookID, client, command string) (privatenotes.CommandResult, bool, error) {
	if err := ctx.Err(); err != nil {
		return privatenotes.CommandResult{}, false, err
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	if book, ok := m.notebooks[id]; ok {
		for _, e := range book.entries {
			if e.Client == client && e.Command == command {
				return privatenotes.CommandResult{Client: client, Command: command, Seq: e.Seq}, true, nil
			}
		}
		for _, result := range book.results {
			if result.Client == client && result.Command == command {
				return result, true, nil
			}
		}
	}
	return privatenotes.CommandResult{}, false, nil
}

// SaveSnapshot implements privatenotes.Store.
func (m *Notes) SaveSnapshot(ctx context.Context, id privatenotes.NotebookID, reducerVersion int, s privatenotes.Snapshot) error {
	if err := ctx.Err(); err != nil {
		return err
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	book, ok := m.notebooks[id]
	if !ok || s.Seq > book.lastSeq() {
		return fmt.Errorf("snapshot is ahead of the log")
	}
	s.State = slices.Clone(s.State)
	book.snapshot, book.reducerVersion = &s, reducerVersion
	return nil
}

// lastSeq returns the sequence number of the newest entry, or 0.
func (book *notebook) lastSeq() uint64 {
	if len(book.entries) == 0 {
		return 0
	}
	return book.entries[len(book.entries)-1].Seq
}

// Compact implements privatenotes.Store.
func (m *Notes) Compact(ctx context.Context, id privatenotes.NotebookID, seqs []uint64) error {
	if err := ctx.Err(); err != nil {
		return err
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	if book, ok := m.notebooks[id]; ok {
		last := book.lastSeq()
		book.entries = slices.DeleteFunc(book.entries, func(e privatenotes.StoredEvent) bool {
			if e.Seq == last || !slices.Contains(seqs, e.Seq) {
				return false
			}
			book.results = append(book.results, privatenotes.CommandResult{Client: e.Client, Command: e.Command, Seq: e.Seq})
			return true
		})
	}
	return nil
}

// DeletePerson implements privatenotes.Store.
func (m *Notes) DeletePerson(_ context.Context, person string) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	maps.DeleteFunc(m.notebooks, func(id privatenotes.NotebookID, _ *notebook) bool { return id.Person == person })
	return nil
}

// Package drawer is what a room's office keeps beside the logs of its meetings:
// a few files by their names, each replaced as a whole.
package drawer

import (
	"context"
	"slices"
	"strings"
	"sync"
	"time"
)

// Name prefixes of the files that shape official documents. The event log's hash chain
// covers these, and no others.
const (
	Forms    = "form/" // the office's templates
	Passages = "text/" // passages edited by hand
)

// File is one of them.
type File struct {
	Name string
	// Title is what people call it, By the id of who put it there, At when.
	Title, By string
	At        time.Time
	Data      []byte
}

// Store keeps files. What Keep and Drop did is durable when they return.
type Store interface {
	// List gives the files whose names begin so, by name and without their data.
	List(ctx context.Context, prefix string) ([]File, error)
	// Open gives a file; ok says whether it is there.
	Open(ctx context.Context, name string) (f File, ok bool, err error)
	// Keep puts a file in the place of the one with its name.
	Keep(ctx context.Context, f File) error
	// Drop takes one away; one that is not there is no error.
	Drop(ctx context.Context, name string) error
}

// MemoryStore is a Store without a disk, for tests.
type MemoryStore struct {
	mu    sync.Mutex
	files map[string]File
}

// NewMemoryStore returns an empty store.
func NewMemoryStore() *MemoryStore { return &MemoryStore{files: map[string]File{}} }

// List implements Store.
func (m *MemoryStore) List(_ context.Context, prefix string) (out []File, err error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for name, f := range m.files {
		if strings.HasPrefix(name, prefix) {
			f.Data = nil
			out = append(out, f)
		}
	}
	slices.SortFunc(out, func(a, b File) int { return strings.Compare(a.Name, b.Name) })
	return out, nil
}

// Open implements Store.
func (m *MemoryStore) Open(_ context.Context, name string) (File, bool, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	f, ok := m.files[name]
	return f, ok, nil
}

// Keep implements Store.
func (m *MemoryStore) Keep(_ context.Context, f File) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	f.Data = slices.Clone(f.Data)
	m.files[f.Name] = f
	return nil
}

// Drop implements Store.
func (m *MemoryStore) Drop(_ context.Context, name string) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	delete(m.files, name)
	return nil
}

// Package kvstore stores a tenant's small named files, such as templates and edited text, outside the meeting logs.
// Each file is replaced as a whole.
package kvstore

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
	TemplatePrefix = "form/" // custom DOCX templates
	PassagePrefix  = "text/" // passages edited by hand
)

// File is a stored file with its metadata.
type File struct {
	Name string
	// Title is the display name, By is the ID of the person who stored it, and At is when.
	Title, By string
	At        time.Time
	Data      []byte
}

// Store persists files. Put and Delete are durable when they return.
type Store interface {
	// List returns the files whose names start with prefix, sorted by name and without data.
	List(ctx context.Context, prefix string) ([]File, error)
	// Open returns a file. ok reports whether it exists.
	Open(ctx context.Context, name string) (f File, ok bool, err error)
	// Put creates or replaces a file.
	Put(ctx context.Context, f File) error
	// Delete removes a file. A missing file is not an error.
	Delete(ctx context.Context, name string) error
}

// MemoryStore is an in-memory Store for tests.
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

// Put implements Store.
func (m *MemoryStore) Put(_ context.Context, f File) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	f.Data = slices.Clone(f.Data)
	m.files[f.Name] = f
	return nil
}

// Delete implements Store.
func (m *MemoryStore) Delete(_ context.Context, name string) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	delete(m.files, name)
	return nil
}

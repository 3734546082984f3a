package memstore

import (
	"context"
	"slices"
	"strings"
	"sync"

	"phonghop/server/internal/store/kvstore"
)

// KVStore is an in-memory kvstore.Store.
type KVStore struct {
	mu    sync.Mutex
	files map[string]kvstore.File
}

// NewKVStore returns an empty store.
func NewKVStore() *KVStore { return &KVStore{files: map[string]kvstore.File{}} }

// List implements kvstore.Store.
func (m *KVStore) List(_ context.Context, prefix string) (out []kvstore.File, err error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for name, f := range m.files {
		if strings.HasPrefix(name, prefix) {
			f.Data = nil
			out = append(out, f)
		}
	}
	slices.SortFunc(out, func(a, b kvstore.File) int { return strings.Compare(a.Name, b.Name) })
	return out, nil
}

// Open implements kvstore.Store.
func (m *KVStore) Open(_ context.Context, name string) (kvstore.File, bool, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	f, ok := m.files[name]
	return f, ok, nil
}

// Put implements kvstore.Store.
func (m *KVStore) Put(_ context.Context, f kvstore.File) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	f.Data = slices.Clone(f.Data)
	m.files[f.Name] = f
	return nil
}

// Delete implements kvstore.Store.
func (m *KVStore) Delete(_ context.Context, name string) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	delete(m.files, name)
	return nil
}

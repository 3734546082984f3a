package cache

import (
	"io/fs"
	"slices"
	"sync"
	"time"
)

// memory is an in-memory backend.
type memory struct {
	mu    sync.Mutex
	files map[string][]byte
}

// NewMemory creates an in-memory store that holds up to limit bytes of pages.
func NewMemory(limit int64) *Store {
	return newStore(&memory{files: map[string][]byte{}}, limit, time.Now)
}

func (m *memory) list() ([]entry, error) { return nil, nil }

func (m *memory) read(name string) ([]byte, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	data, ok := m.files[name]
	if !ok {
		return nil, fs.ErrNotExist
	}
	return data, nil
}

func (m *memory) write(name string, data []byte, _ bool) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.files[name] = slices.Clip(data)
	return nil
}

func (m *memory) create(name string, data []byte) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	if _, exists := m.files[name]; exists {
		return fs.ErrExist
	}
	m.files[name] = slices.Clip(data)
	return nil
}

func (m *memory) touch(string, time.Time) {}

func (m *memory) remove(name string) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	delete(m.files, name)
	return nil
}

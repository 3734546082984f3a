package cache

import (
	"io/fs"
	"slices"
	"sync"
	"time"
)

// memoryBackend is an in-memory backend.
type memoryBackend struct {
	mu    sync.Mutex
	files map[string][]byte
}

// NewMemory creates an in-memory store that holds up to maxBytes of pages.
func NewMemory(maxBytes int64) *Store {
	return newStore(&memoryBackend{files: map[string][]byte{}}, maxBytes, time.Now)
}

func (m *memoryBackend) list() ([]fileInfo, error) { return nil, nil }

func (m *memoryBackend) read(name string) ([]byte, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	data, ok := m.files[name]
	if !ok {
		return nil, fs.ErrNotExist
	}
	return data, nil
}

func (m *memoryBackend) write(name string, data []byte, _ bool) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.files[name] = slices.Clip(data)
	return nil
}

func (m *memoryBackend) create(name string, data []byte) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	if _, exists := m.files[name]; exists {
		return fs.ErrExist
	}
	m.files[name] = slices.Clip(data)
	return nil
}

func (m *memoryBackend) touch(string, time.Time) {}

func (m *memoryBackend) remove(name string) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	delete(m.files, name)
	return nil
}

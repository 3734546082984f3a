package cache

import (
	"container/list"
	"sync"
)

// lruCache is a size-limited in-memory LRU cache. It is safe for concurrent use. Callers must not modify the slices
// that they pass or receive.
type lruCache struct {
	maxBytes int

	mu               sync.Mutex
	entriesByRecency list.List // of *lruEntry, most recent first
	files            map[string]*list.Element
	totalBytes       int
}

type lruEntry struct {
	name string
	data []byte
}

func newLRUCache(maxBytes int) *lruCache {
	return &lruCache{maxBytes: maxBytes, files: map[string]*list.Element{}}
}

func (r *lruCache) get(name string) ([]byte, bool) {
	r.mu.Lock()
	defer r.mu.Unlock()

	e, ok := r.files[name]
	if !ok {
		return nil, false
	}

	r.entriesByRecency.MoveToFront(e)
	f, _ := e.Value.(*lruEntry)
	return f.data, true
}

// put adds a file unless it is larger than the whole cache.
func (r *lruCache) put(name string, data []byte) {
	r.mu.Lock()
	defer r.mu.Unlock()

	r.removeLocked(name)
	if len(data) > r.maxBytes {
		return
	}

	r.files[name] = r.entriesByRecency.PushFront(&lruEntry{name, data})
	r.totalBytes += len(data)
	for r.totalBytes > r.maxBytes {
		if f, ok := r.entriesByRecency.Back().Value.(*lruEntry); ok {
			r.removeLocked(f.name)
		}
	}
}

func (r *lruCache) remove(name string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.removeLocked(name)
}

func (r *lruCache) removeLocked(name string) {
	e, ok := r.files[name]
	if !ok {
		return
	}
	if f, ok := e.Value.(*lruEntry); ok {
		r.totalBytes -= len(f.data)
	}

	r.entriesByRecency.Remove(e)
	delete(r.files, name)
}

package cache

import (
	"sync"

	"phonghop/shared/sizedlru"
)

// lruCache is a size-limited in-memory LRU cache. It is safe for concurrent use. Callers must not modify the slices
// that they pass or receive.
type lruCache struct {
	maxBytes int

	mu    sync.Mutex
	files sizedlru.Cache[string, []byte]
}

func newLRUCache(maxBytes int) *lruCache { return &lruCache{maxBytes: maxBytes} }

func (r *lruCache) get(name string) ([]byte, bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.files.Get(name)
}

// put adds a file unless it is larger than the whole cache.
func (r *lruCache) put(name string, data []byte) {
	r.mu.Lock()
	defer r.mu.Unlock()

	if len(data) > r.maxBytes {
		r.files.Remove(name)
		return
	}

	r.files.Add(name, data, int64(len(data)))
	r.files.Trim(int64(r.maxBytes), 0)
}

func (r *lruCache) remove(name string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.files.Remove(name)
}

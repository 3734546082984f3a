package cache

import (
	"cmp"
	"syscall/js"
	"time"
)

// Cache limits in a browser, in bytes.
const (
	// DefaultMemoryBytes limits the cached pages when the browser has no persistent storage.
	DefaultMemoryBytes = 64 << 20
	// MaxBrowserBytes limits the pages in IndexedDB.
	MaxBrowserBytes = 500 << 20
	// memoryCacheBytes limits the in-memory page cache in front of IndexedDB.
	memoryCacheBytes = 24 << 20
	// browserQuotaDivisor limits the cache to a fraction of the browser's quota, leaving space for other data and the
	// app's own files.
	browserQuotaDivisor = 4
)

// openTimeout is how long to wait for the browser's storage before treating it as unavailable.
const openTimeout = 5 * time.Second

// Open opens the store in IndexedDB. maxBytes caps the cached pages in bytes; 0 means a share of the browser's quota,
// at most MaxBrowserBytes. If IndexedDB is unavailable, as in some private windows, the store is in memory and
// IsPersistent returns false.
func Open(_ string, maxBytes int64) *Store { return openBrowser(storeName, maxBytes) }

func openBrowser(name string, maxBytes int64) *Store {
	d, err := openDatabase(name)
	if err != nil {
		s := NewMemory(cmp.Or(maxBytes, DefaultMemoryBytes))
		s.memoryOnly = true
		return s
	}

	if maxBytes == 0 {
		maxBytes = defaultPageLimitBytes()
	}

	s := newStore(d, maxBytes, time.Now)
	d.onWriteFailed = s.removeFromIndex
	go d.run()
	return s
}

// storageManager returns navigator.storage, or false if it is missing, e.g. on an insecure origin.
func storageManager() (js.Value, bool) {
	m := js.Global().Get("navigator").Get("storage")
	return m, m.Truthy()
}

// defaultPageLimitBytes returns the default limit on the total size of cached document pages, in bytes.
func defaultPageLimitBytes() int64 {
	m, ok := storageManager()
	if !ok || !m.Get("estimate").Truthy() {
		return DefaultMemoryBytes
	}

	var estimate js.Value
	var err error
	if thrown := catchJS(func() { estimate, err = awaitPromise(m.Call("estimate"), openTimeout) }); thrown != nil || err != nil {
		return DefaultMemoryBytes
	}

	quota := estimate.Get("quota")
	if quota.Type() != js.TypeNumber {
		return DefaultMemoryBytes
	}

	return min(int64(quota.Float())/browserQuotaDivisor, MaxBrowserBytes)
}

// RequestPersistence asks the browser not to evict the store when space is low. Some browsers prompt the user, so call
// it only on personal devices. The result is ignored.
func (s *Store) RequestPersistence() {
	m, ok := storageManager()
	if !ok || s.memoryOnly || !m.Get("persist").Truthy() {
		return
	}
	_ = catchJS(func() { _, _ = awaitPromise(m.Call("persist"), 0) })
}

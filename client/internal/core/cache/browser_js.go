package cache

import (
	"cmp"
	"syscall/js"
	"time"
)

// Cache limits in a browser, in bytes.
const (
	// MemoryBytes limits the cached pages when the browser has no persistent storage.
	MemoryBytes = 64 << 20
	// BrowserBytes limits the pages in IndexedDB.
	BrowserBytes = 500 << 20
	// hotBytes limits the in-memory page cache in front of IndexedDB.
	hotBytes = 24 << 20
	// quotaDivisor limits the cache to a fraction of the browser's quota, leaving space for other data and the app's
	// own files.
	quotaDivisor = 4
)

// openTimeout is how long to wait for the browser's storage before treating it as unavailable.
const openTimeout = 5 * time.Second

const databaseName = "phonghop"

// Open opens the store in IndexedDB. limit caps the cached pages in bytes; 0 means a share of the browser's quota, at
// most BrowserBytes. If IndexedDB is unavailable, as in some private windows, the store is in memory and IsPersistent
// returns false.
func Open(_ string, limit int64) *Store { return openBrowser(databaseName, limit) }

func openBrowser(name string, limit int64) *Store {
	d, err := openDatabase(name)
	if err != nil {
		s := NewMemory(cmp.Or(limit, MemoryBytes))
		s.volatile = true
		return s
	}
	if limit == 0 {
		limit = pageQuota()
	}
	s := newStore(d, limit, time.Now)
	d.onWriteFailed = s.removeFromIndex
	go d.run()
	return s
}

// storageManager returns navigator.storage, or false if it is missing, e.g. on an insecure origin.
func storageManager() (js.Value, bool) {
	m := js.Global().Get("navigator").Get("storage")
	return m, m.Truthy()
}

// pageQuota returns the default page limit in bytes.
func pageQuota() int64 {
	m, ok := storageManager()
	if !ok || !m.Get("estimate").Truthy() {
		return MemoryBytes
	}
	var estimate js.Value
	var err error
	if thrown := catchJS(func() { estimate, err = awaitPromise(m.Call("estimate"), openTimeout) }); thrown != nil || err != nil {
		return MemoryBytes
	}
	quota := estimate.Get("quota")
	if quota.Type() != js.TypeNumber {
		return MemoryBytes
	}
	return min(int64(quota.Float())/quotaDivisor, BrowserBytes)
}

// RequestPersistence asks the browser not to evict the store when space is low. Some browsers prompt the user, so call
// it only on personal devices. The result is ignored.
func (s *Store) RequestPersistence() {
	m, ok := storageManager()
	if !ok || s.volatile || !m.Get("persist").Truthy() {
		return
	}
	_ = catchJS(func() { _, _ = awaitPromise(m.Call("persist"), 0) })
}

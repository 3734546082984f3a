package cache

import (
	"errors"
	"fmt"
	"syscall/js"
	"testing"
	"time"
)

// forEachPersistentBackend runs a test on every backend that survives a page reload.
func forEachPersistentBackend(t *testing.T, test func(t *testing.T, newOpener func() storeOpener)) {
	t.Helper()
	t.Run("database", func(t *testing.T) { test(t, freshDatabase) })
}

var databaseCount int

// freshDatabase returns an opener for a new, empty database.
func freshDatabase() storeOpener {
	databaseCount++
	name := fmt.Sprint("test-", databaseCount)
	return func(limit int64) *Store { return openBrowser(name, limit) }
}

// Another tab's records are visible after ReloadRecords, and Wipe deletes them too.
func TestTabsShareTheDatabase(t *testing.T) {
	open := freshDatabase()
	one, two := open(1<<20), open(1<<20)
	a, b := one.Area("x"), two.Area("x")
	other := two.Area("y")

	err := errors.Join(
		a.SaveRecord("outbox/1", []byte("1")),
		b.PutDocumentPart("doc", "p1", []byte("page")),
		other.PutDocumentPart("doc", "p1", []byte("page")),
		b.SaveRecord("outbox/2", []byte("2")),
		other.SaveRecord("r", nil),
	)
	if err != nil {
		t.Fatal(err)
	}

	a.ReloadRecords()
	if got := a.RecordNames("outbox/"); len(got) != 2 {
		t.Errorf("one tab knows %v", got)
	}
	if got, ok := a.LoadRecord("outbox/2"); !ok || string(got) != "2" {
		t.Errorf("it reads %q %v", got, ok)
	}
	if err := a.DeleteAllExcept("outbox/2"); err != nil {
		t.Fatal(err)
	}

	late := open(1 << 20)
	if got := late.Area("x").RecordNames(""); len(got) != 1 || got[0] != "outbox/2" || late.Area("x").HasDocumentPart("doc", "p1") {
		t.Errorf("left behind: %v, the page %v", got, late.Area("x").HasDocumentPart("doc", "p1"))
	}
	if !late.Area("y").HasDocumentPart("doc", "p1") || len(late.Area("y").RecordNames("")) != 1 {
		t.Error("another person's data was deleted too")
	}
}

// Without IndexedDB, the store still works in memory.
func TestStoreFallsBackToMemoryWithoutDatabase(t *testing.T) {
	factory := js.Global().Get("IDBFactory").Get("prototype")
	was := factory.Get("open")
	t.Cleanup(func() { factory.Set("open", was) })
	refuse := js.Global().Get("Function").New("throw new DOMException('no', 'SecurityError')")
	factory.Set("open", refuse)

	s := Open("", 0)
	if s.IsPersistent() {
		t.Error("the store claims to be persistent")
	}

	a := s.Area("x")
	if err := errors.Join(a.SaveRecord("r", []byte("record")), a.PutDocumentPart("doc", "p1", []byte("page"))); err != nil {
		t.Fatal(err)
	}
	if _, ok := a.LoadRecord("r"); !ok || !a.HasDocumentPart("doc", "p1") {
		t.Error("it is not even in memory")
	}

	s.RequestPersistence()
}

// A page that does not fit is not reported as cached, and a record that fits is still saved.
func TestFullDatabase(t *testing.T) {
	s := freshDatabase()(1 << 30)
	prototype := js.Global().Get("IDBObjectStore").Get("prototype")
	was := prototype.Get("put")
	t.Cleanup(func() { prototype.Set("put", was) })
	prototype.Set("put", js.Global().Get("Function").New("was", `return function (value, key) {
		if (value.length > 100000) throw new DOMException("full", "QuotaExceededError");
		return was.call(this, value, key);
	}`).Invoke(was))

	a := s.Area("x")
	if err := a.PutDocumentPart("doc", "p1", make([]byte, 200_000)); err != nil {
		t.Fatalf("the call blocked: %v", err)
	}
	if err := a.SaveRecord("r", []byte("record")); err != nil {
		t.Errorf("a record: %v", err)
	}

	for deadline := time.Now().Add(time.Minute); a.HasDocumentPart("doc", "p1"); time.Sleep(time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatal("it is reported as cached")
		}
	}

	if err := a.PutDocumentPart("doc", "p2", make([]byte, 200_000)); err == nil {
		t.Error("the next one is reported as cached")
	}
	if err := a.PutDocumentPart("doc", "p3", make([]byte, 1000)); err != nil || !a.HasDocumentPart("doc", "p3") {
		t.Errorf("one that fits: %v", err)
	}
	if s.CachedPageBytes() > 2000 {
		t.Errorf("%d bytes are counted", s.CachedPageBytes())
	}
}

func TestCacheLimitIsFractionOfBrowserQuota(t *testing.T) {
	m, ok := storageManager()
	if !ok {
		t.Skip("there is no storage manager")
	}

	estimate := func(quota any) {
		m.Set("estimate", js.Global().Get("Function").New("quota", "return () => Promise.resolve({quota})").Invoke(quota))
	}
	t.Cleanup(func() { m.Delete("estimate") })

	for quota, want := range map[any]int64{4e9: 500 << 20, 4e6: 1e6, 0: 0, "much": DefaultMemoryBytes} {
		estimate(quota)
		if got := defaultPageLimitBytes(); got != want {
			t.Errorf("of %v: %d, want %d", quota, got, want)
		}
	}

	m.Set("estimate", js.Global().Get("Function").New("return Promise.reject(new TypeError('no'))"))
	if got := defaultPageLimitBytes(); got != DefaultMemoryBytes {
		t.Errorf("refused: %d", got)
	}
}

func TestLRUKeepsRecentFiles(t *testing.T) {
	r := newLRUCache(300)
	for n := range 5 {
		r.put(fmt.Sprint(n), make([]byte, 100))
		r.get("0")
	}

	r.put("huge", make([]byte, 301))
	r.remove("3")
	r.remove("never")

	for name, want := range map[string]bool{"0": true, "1": false, "2": false, "3": false, "4": true, "huge": false} {
		if _, ok := r.get(name); ok != want {
			t.Errorf("%s: %v", name, ok)
		}
	}

	if r.files.Bytes() != 200 || r.files.Len() != 2 {
		t.Errorf("%d bytes, %d files", r.files.Bytes(), r.files.Len())
	}
}

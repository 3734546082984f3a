package cache

import (
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"pgregory.net/rapid"
)

// storeOpener opens a store at a fixed location, so that a second call sees the saved data.
type storeOpener func(limit int64) *Store

// forEachBackend runs a test on every backend of this platform.
func forEachBackend(t *testing.T, maxBytes int64, test func(t *testing.T, s *Store)) {
	t.Helper()
	forEachPersistentBackend(t, func(t *testing.T, fresh func() storeOpener) { test(t, fresh()(maxBytes)) })
	t.Run("memory", func(t *testing.T) { test(t, NewMemory(maxBytes)) })
}

func TestSaveAndLoad(t *testing.T) {
	forEachBackend(t, 1<<20, func(t *testing.T, s *Store) {
		a := s.Area("room", "ngan")
		b := s.Area("room", "van")
		for _, name := range []string{"outbox", "meeting/1", "meeting/2"} {
			if err := a.SaveRecord(name, []byte("of "+name)); err != nil {
				t.Fatal(err)
			}
		}

		if got, ok := a.LoadRecord("outbox"); !ok || string(got) != "of outbox" {
			t.Errorf("outbox: %q %v", got, ok)
		}
		if got := a.RecordNames("meeting/"); !slices.Equal(got, []string{"meeting/1", "meeting/2"}) {
			t.Errorf("records: %v", got)
		}
		if _, ok := b.LoadRecord("outbox"); ok {
			t.Error("one area sees the other")
		}
		if err := a.DeleteRecord("outbox"); err != nil {
			t.Fatal(err)
		}
		if _, ok := a.LoadRecord("outbox"); ok {
			t.Error("dropped, and there")
		}

		if err := errors.Join(a.DeleteRecord("outbox"), a.DeleteRecord("never")); err != nil {
			t.Errorf("deleting a missing record: %v", err)
		}
	})
}

func TestEvictsLeastRecentlyUsedFirstAndProtectedLast(t *testing.T) {
	clock := time.Unix(1_000_000, 0)
	s := newStore(&memoryBackend{files: map[string][]byte{}}, 50_000, func() time.Time {
		clock = clock.Add(time.Second)
		return clock
	})
	a := s.Area("x")
	a.ProtectFromEviction([]string{"open"})
	page := make([]byte, 1000)
	put := func(doc string, n int) {
		if err := a.PutDocumentPart(doc, fmt.Sprint(n), page); err != nil {
			t.Fatal(err)
		}
	}

	for n := range 20 {
		put("open", n)
	}

	for n := range 20 {
		put("other", n)
	}

	a.GetDocumentPart("other", "0")
	for n := range 20 {
		put("later", n)
	}

	if s.CachedPageBytes() > 50_000 {
		t.Errorf("%d bytes", s.CachedPageBytes())
	}

	for n := range 20 {
		if !a.HasDocumentPart("open", fmt.Sprint(n)) {
			t.Errorf("page %d of the protected document was evicted first", n)
		}
	}

	if !a.HasDocumentPart("other", "0") || a.HasDocumentPart("other", "1") {
		t.Error("the evicted page is not the least recently used")
	}
	if s.EvictedPageCount() == 0 {
		t.Error("no notice was posted")
	}

	for n := range 60 {
		put("open", 100+n)
	}

	if s.CachedPageBytes() > 50_000 {
		t.Errorf("%d bytes with protected documents only", s.CachedPageBytes())
	}
}

// Zooming into a large drawing caches many tiles (pieces of a zoomed page). These tiles must not cause the eviction of
// the drawing's page images or of pages that were read more recently.
func TestEvictsTilesOfProtectedDocument(t *testing.T) {
	s := NewMemory(50_000)
	a := s.Area("x")
	a.ProtectFromEviction([]string{"open"})
	page := make([]byte, 1000)
	put := func(doc, name string) {
		if err := a.PutDocumentPart(doc, name, page); err != nil {
			t.Fatal(err)
		}
	}

	put("open", "p1-800")
	for n := range 200 {
		put("open", fmt.Sprintf("%s1-25600-%d-0", TileNamePrefix, n))
	}

	if s.CachedPageBytes() > 50_000 ||
		!a.HasDocumentPart("open", "p1-800") ||
		!a.HasDocumentPart("open", TileNamePrefix+"1-25600-199-0") ||
		a.HasDocumentPart("open", TileNamePrefix+"1-25600-0-0") {
		t.Errorf("%d bytes; the page %v, the newest tile %v, the oldest %v", s.CachedPageBytes(), a.HasDocumentPart("open", "p1-800"),
			a.HasDocumentPart("open", TileNamePrefix+"1-25600-199-0"), a.HasDocumentPart("open", TileNamePrefix+"1-25600-0-0"))
	}

	for n := range 20 {
		put("later", fmt.Sprint("p", n))
	}

	for n := range 20 {
		if !a.HasDocumentPart("later", fmt.Sprint("p", n)) {
			t.Errorf("page %d of a more recent document was evicted before tiles", n)
		}
	}
}

func TestDocumentsNotRetainedAreDeletedAndRejected(t *testing.T) {
	forEachBackend(t, 1<<20, func(t *testing.T, s *Store) {
		a, other := s.Area("x"), s.Area("y")
		for _, doc := range []string{"kept", "secret"} {
			err := errors.Join(a.PutDocumentPart(doc, "p1", []byte("page")), other.PutDocumentPart(doc, "p1", []byte("page")))
			if err != nil {
				t.Fatal(err)
			}
		}

		if err := a.RetainOnlyDocuments([]string{"kept"}); err != nil {
			t.Fatal(err)
		}
		if _, ok := a.GetDocumentPart("secret", "p1"); ok || !a.HasDocumentPart("kept", "p1") {
			t.Error("the wrong one is gone")
		}
		if !other.HasDocumentPart("secret", "p1") {
			t.Error("another area lost its data")
		}
		if err := a.PutDocumentPart("secret", "p2", []byte("late")); !errors.Is(err, ErrNotRetained) || a.HasDocumentPart("secret", "p2") {
			t.Errorf("a late write was stored: %v", err)
		}
		if err := a.DeleteAllExcept(); err != nil {
			t.Fatal(err)
		}

		if a.HasDocumentPart("kept", "p1") {
			t.Error("wiped, and there")
		}
	})
}

// sizeLimitedBackend rejects writes beyond a total size.
type sizeLimitedBackend struct {
	memoryBackend
	maxBytes int
}

func (f *sizeLimitedBackend) write(name string, data []byte, durable bool) error {
	f.mu.Lock()
	used := len(data) - len(f.files[name])
	for _, d := range f.files {
		used += len(d)
	}
	f.mu.Unlock()
	if used > f.maxBytes {
		return errors.New("no space left on device")
	}

	return f.memoryBackend.write(name, data, durable)
}

func TestPagesAreEvictedToSaveRecordsOnFullDisk(t *testing.T) {
	s := newStore(&sizeLimitedBackend{memoryBackend{files: map[string][]byte{}}, 10_000}, 1<<20, time.Now)
	a := s.Area("x")
	for n := 0; ; n++ {
		if err := a.PutDocumentPart("doc", fmt.Sprint(n), make([]byte, 1000)); err != nil {
			t.Fatal(err)
		}
		if s.EvictedPageCount() > 0 {
			break
		}
	}

	if err := a.SaveRecord("outbox", make([]byte, 5000)); err != nil {
		t.Errorf("cannot save a record in a cache full of pages: %v", err)
	}

	a.ProtectFromEviction([]string{"doc"})
	if err := a.SaveRecord("outbox", make([]byte, 20_000)); err == nil {
		t.Error("the size limit is exceeded")
	}
	if got, ok := a.LoadRecord("outbox"); !ok || len(got) != 5000 {
		t.Errorf("the previous record is lost: %d bytes", len(got))
	}
}

// TestStoreMatchesMapModel compares the store with a map under random operations and restarts.
func TestStoreMatchesMapModel(t *testing.T) {
	forEachPersistentBackend(t, func(t *testing.T, fresh func() storeOpener) {
		rapid.Check(t, func(t *rapid.T) { checkAgainstMap(t, fresh()) })
	})
}

func checkAgainstMap(t *rapid.T, open storeOpener) {
	a := open(1 << 30).Area("x")
	want := map[string]string{}
	docs := rapid.SampledFrom([]string{"d", "D", "e"})
	names := rapid.SampledFrom([]string{"p1", "p2", "info"})

	t.Repeat(map[string]func(*rapid.T){
		"put": func(t *rapid.T) {
			d := docs.Draw(t, "doc")
			n := names.Draw(t, "name")
			v := rapid.String().Draw(t, "value")
			if err := a.PutDocumentPart(d, n, []byte(v)); err != nil {
				t.Fatal(err)
			}
			want[d+"/"+n] = v
		},
		"drop": func(t *rapid.T) {
			d, n := docs.Draw(t, "doc"), names.Draw(t, "name")
			if err := a.DeleteDocumentPart(d, n); err != nil {
				t.Fatal(err)
			}
			delete(want, d+"/"+n)
		},
		"start": func(*rapid.T) {
			if err := a.SaveRecord("mark", nil); err != nil { // also flushes the earlier writes
				t.Fatal(err)
			}
			a = open(1 << 30).Area("x")
		},
		"": func(t *rapid.T) {
			for _, d := range []string{"d", "D", "e"} {
				for _, n := range []string{"p1", "p2", "info"} {
					got, ok := a.GetDocumentPart(d, n)
					v, exists := want[d+"/"+n]
					if ok != exists || string(got) != v || a.HasDocumentPart(d, n) != exists {
						t.Fatalf("%s/%s: %q %v, want %q %v", d, n, got, ok, v, exists)
					}
				}
			}
		},
	})
}

func TestConcurrentAccess(t *testing.T) {
	forEachBackend(t, 20_000, func(t *testing.T, s *Store) {
		var all sync.WaitGroup
		for g := range 8 {
			all.Go(func() {
				a := s.Area(fmt.Sprint(g % 2))
				for i := range 60 {
					name := fmt.Sprint("p", i%7)
					text := strings.Repeat(fmt.Sprint(i%7), 500)
					if err := a.PutDocumentPart(fmt.Sprint(i%3), name, []byte(text)); err != nil && !errors.Is(err, ErrNotRetained) {
						t.Error(err)
					}
					if got, ok := a.GetDocumentPart(fmt.Sprint(i%3), name); ok && string(got) != text {
						t.Errorf("another's text: %q", got[:1])
					}

					if i%20 == 19 {
						if err := a.RetainOnlyDocuments([]string{"0", fmt.Sprint(g % 3)}); err != nil {
							t.Error(err)
						}
					}
				}
			})
		}

		all.Wait()
		if s.CachedPageBytes() < 0 || s.CachedPageBytes() > 20_000 {
			t.Errorf("%d bytes", s.CachedPageBytes())
		}
	})
}

func TestDataSurvivesReopen(t *testing.T) {
	forEachPersistentBackend(t, func(t *testing.T, fresh func() storeOpener) {
		open := fresh()
		s := open(1 << 20)
		a := s.Area("x")
		if !s.IsPersistent() {
			t.Error("the store is not persistent")
		}

		err := errors.Join(
			a.PutDocumentPart("doc", "p1", []byte("page")),
			a.PutDocumentPart("doc", "info", []byte("about")),
			a.SaveRecordAsync("s", []byte("soon")),
			a.SaveRecord("r", []byte("record")),
		)
		if err != nil {
			t.Fatal(err)
		}

		s2 := open(1 << 20)
		b := s2.Area("x")
		for name, want := range map[string]string{"r": "record", "s": "soon"} {
			if got, ok := b.LoadRecord(name); !ok || string(got) != want {
				t.Errorf("record %s: %q %v", name, got, ok)
			}
		}

		for name, want := range map[string]string{"p1": "page", "info": "about"} {
			if got, ok := b.GetDocumentPart("doc", name); !ok || string(got) != want || !b.HasDocumentPart("doc", name) {
				t.Errorf("page %s: %q %v", name, got, ok)
			}
		}

		if s.CachedPageBytes() != s2.CachedPageBytes() || s.CachedPageBytes() == 0 {
			t.Errorf("%d bytes, then %d", s.CachedPageBytes(), s2.CachedPageBytes())
		}
		if err := errors.Join(b.DeleteAllExcept("r")); err != nil {
			t.Fatal(err)
		}

		c := open(1 << 20).Area("x")
		_, ok := c.LoadRecord("r")
		if !ok || c.HasDocumentPart("doc", "p1") || c.HasDocumentPart("doc", "info") || len(c.RecordNames("")) != 1 {
			t.Errorf("after a wipe: the record %v, records %v", ok, c.RecordNames(""))
		}
	})
}

func TestCreateDoesNotOverwrite(t *testing.T) {
	forEachPersistentBackend(t, func(t *testing.T, fresh func() storeOpener) {
		open := fresh()
		one := open(1 << 20).Area("x")
		two := open(1 << 20).Area("x")
		if err := one.CreateRecord("ballot", []byte("one")); err != nil {
			t.Fatal(err)
		}
		if err := two.CreateRecord("ballot", []byte("two")); !errors.Is(err, fs.ErrExist) {
			t.Errorf("the second one: %v", err)
		}

		two.ReloadRecords()
		if got, ok := two.LoadRecord("ballot"); !ok || string(got) != "one" {
			t.Errorf("the second one reads %q %v", got, ok)
		}
		if err := one.SaveRecord("ballot", []byte("more")); err != nil {
			t.Errorf("its owner writes it again: %v", err)
		}
	})

	m := NewMemory(1 << 20).Area("x")
	if err := errors.Join(m.CreateRecord("ballot", nil)); err != nil {
		t.Fatal(err)
	}
	if err := m.CreateRecord("ballot", nil); !errors.Is(err, fs.ErrExist) {
		t.Errorf("in memory: %v", err)
	}
}

// diskFullBackend is an encrypting backend that simulates a full disk: it cannot store a key as long as it contains
// any page.
type diskFullBackend struct{ memoryBackend }

func (c *diskFullBackend) seal(_, name string, data []byte) ([]byte, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for exists := range c.files {
		if isPageFileName(exists) && !isPageFileName(name) {
			return nil, errNoKey
		}
	}
	return addChecksum(data), nil
}
func (c *diskFullBackend) unseal(string, string, []byte) ([]byte, error) { return nil, errCorrupt }
func (c *diskFullBackend) rotateKey(string, func() error) error          { return nil }

func TestPagesAreEvictedToSaveEncryptionKey(t *testing.T) {
	s := newStore(&diskFullBackend{memoryBackend{files: map[string][]byte{}}}, 1<<20, time.Now)
	if err := errors.Join(s.Area("x").PutDocumentPart("doc", "p1", nil), s.Area("y").SaveRecord("outbox", nil)); err != nil {
		t.Error(err)
	}
}

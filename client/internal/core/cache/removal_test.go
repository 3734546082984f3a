package cache

import (
	"errors"
	"io/fs"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

// lockableBackend fails to remove files while isLocked is set.
type lockableBackend struct {
	memoryBackend
	isLocked atomic.Bool
}

func (b *lockableBackend) remove(name string) error {
	if b.isLocked.Load() {
		return fs.ErrPermission
	}
	return b.memoryBackend.remove(name)
}

func TestFailedRemovalIsRetriedUnlessThePartIsWrittenAgain(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := &lockableBackend{memoryBackend: memoryBackend{files: map[string][]byte{}}}
		a := newStore(b, 1<<20, time.Now).Area("a")

		put := func(doc string) error { return a.PutDocumentPart(doc, "p1", []byte("page")) }
		if err := errors.Join(put("gone"), put("back")); err != nil {
			t.Fatal(err)
		}

		b.isLocked.Store(true)
		if a.DeleteDocumentPart("gone", "p1") == nil || a.DeleteDocuments("gone") == nil || a.DeleteDocuments("back") == nil {
			t.Error("a deletion succeeded although the part remains")
		}

		time.Sleep(time.Minute)
		if _, ok := a.GetDocumentPart("gone", "p1"); ok {
			t.Error("the deleted part can be read")
		}
		if err := put("back"); err != nil {
			t.Fatal(err)
		}

		b.isLocked.Store(false)
		time.Sleep(time.Minute)
		if _, err := b.read(a.pagePath("gone", "p1")); err == nil {
			t.Error("the deleted part is still stored")
		}
		if _, ok := a.GetDocumentPart("back", "p1"); !ok {
			t.Error("the part that was written again is gone")
		}
	})
}

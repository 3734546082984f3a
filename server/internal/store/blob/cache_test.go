package blob

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

// folderBackedRemoteStore is a Remote that stores its files in a folder. It records the number of downloads.
type folderBackedRemoteStore struct {
	store     *Store
	downloads int
}

func (r *folderBackedRemoteStore) Put(ctx context.Context, f *os.File, info HashAndSize) error {
	_, err := r.store.Put(ctx, f, info.SizeBytes)
	return err
}

func (r *folderBackedRemoteStore) Get(_ context.Context, hash string) (io.ReadCloser, error) {
	r.downloads++
	return r.store.Open(hash)
}

func (r *folderBackedRemoteStore) Delete(_ context.Context, hash string) error {
	return r.store.Delete(hash)
}

// The cache stays within its limit, but keeps files that are in use.
func TestCacheIsBounded(t *testing.T) {
	store, err := Open(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}

	remote := &folderBackedRemoteStore{store: store}
	c, err := OpenCache(t.TempDir(), remote)
	if err != nil {
		t.Fatal(err)
	}

	c.maxBytes = 25
	var all []string
	for i := range 5 {
		info, err := c.Put(t.Context(), strings.NewReader(fmt.Sprintf("ten bytes%d", i)), 10)
		if err != nil {
			t.Fatal(err)
		}
		all = append(all, info.Hash)
	}

	for _, step := range []struct {
		after time.Duration
		want  int
	}{{0, 5}, {2 * minAgeBeforeEviction, 2}} {
		c.evict(time.Now().Add(step.after))
		cached := 0
		for _, hash := range all {
			if _, err := c.local.Path(hash); err == nil {
				cached++
			}
		}
		if cached != step.want {
			t.Errorf("after %v, %d files are cached, want %d", step.after, cached, step.want)
		}
	}

	for _, hash := range append(all, all...) {
		if _, err := c.Path(hash); err != nil {
			t.Error(err)
		}
	}

	if remote.downloads != 3 {
		t.Errorf("%d downloads, want 3", remote.downloads)
	}
}

// failOnceRemote is a Remote whose first download blocks until a channel is closed, and then fails.
type failOnceRemote struct {
	folderBackedRemoteStore
	failFirstDownload chan struct{}
}

func (r *failOnceRemote) Get(ctx context.Context, hash string) (io.ReadCloser, error) {
	if r.downloads > 0 {
		return r.folderBackedRemoteStore.Get(ctx, hash)
	}
	r.downloads++
	<-r.failFirstDownload
	return nil, errors.New("unreachable")
}

func TestReadersDoNotInheritAnEarlierFailedDownload(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		store, err := Open(t.TempDir())
		if err != nil {
			t.Fatal(err)
		}

		info, err := store.Put(t.Context(), strings.NewReader("report"), 10)
		if err != nil {
			t.Fatal(err)
		}

		remote := &failOnceRemote{folderBackedRemoteStore{store: store}, make(chan struct{})}
		c, err := OpenCache(t.TempDir(), remote)
		if err != nil {
			t.Fatal(err)
		}

		for i := range 4 {
			go func() {
				if _, err := c.Path(info.Hash); (err != nil) != (i == 0) {
					t.Errorf("reader %d: %v; only the first should fail", i, err)
				}
			}()
			synctest.Wait()
		}

		close(remote.failFirstDownload)
		synctest.Wait()
	})
}

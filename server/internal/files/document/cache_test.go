package document

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"
)

func testKey(i int) string { return fmt.Sprintf("%064x/p1-w%d", i%3, i) }

func testImage(size int) Image {
	return Image{ContentType: "image/jpeg", Width: 3, Height: 4, Data: []byte(strings.Repeat("x", size))}
}

// diskBytes returns the total size and number of files under dir.
func diskBytes(t testing.TB, dir string) (bytes int64, files int) {
	t.Helper()
	err := filepath.WalkDir(dir, func(_ string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		info, err := d.Info()
		bytes += info.Size()
		files++
		return err
	})
	if err != nil {
		t.Fatal(err)
	}

	return bytes, files
}

func TestCacheShrinksWhenDiskIsLow(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()

	c, err := openImageCache(dir, 1<<20)
	if err != nil {
		t.Fatal(err)
	}

	for i := range 10 {
		if err := c.put(testKey(i), testImage(1000)); err != nil {
			t.Fatal(err)
		}
	}

	c.hasFreeSpace = func() bool { return false }
	for i := range 4 {
		if err := c.put(testKey(100+i), testImage(1000)); err != nil {
			t.Fatal(err)
		}
		bytes, files := diskBytes(t, dir)
		if want := max(0, 10-(i+1)*evictionsPerPutOnLowDisk); files != want || bytes != c.index.Bytes() {
			t.Errorf("%d files, %d bytes, want %d files; counted %d", files, bytes, want, c.index.Bytes())
		}
	}

	c.hasFreeSpace = func() bool { return true }
	if err := c.put(testKey(1), testImage(1000)); err != nil {
		t.Fatal(err)
	}
	if _, ok := c.get(testKey(1)); !ok {
		t.Error("nothing is cached after disk space was freed")
	}
}

func TestCacheEvictsLeastRecentlyUsed(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()

	c, err := openImageCache(dir, 10*(1000+cacheHeaderSize))
	if err != nil {
		t.Fatal(err)
	}

	for i := range 15 {
		if err := c.put(testKey(i), testImage(1000)); err != nil {
			t.Fatal(err)
		}
		if _, ok := c.get(testKey(0)); !ok { // used all the time
			t.Fatalf("the most used image was evicted after %d puts", i)
		}
	}

	for i := range 15 {
		if _, ok := c.get(testKey(i)); ok != (i == 0 || i >= 6) {
			t.Errorf("image %d cached = %v", i, ok)
		}
	}

	if bytes, files := diskBytes(t, dir); files != 10 || bytes != c.index.Bytes() {
		t.Errorf("%d files, %d bytes; counted %d", files, bytes, c.index.Bytes())
	}
}

func TestCacheSurvivesARestart(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()

	c, err := openImageCache(dir, 1<<20)
	if err != nil {
		t.Fatal(err)
	}

	old := time.Now().Add(-48 * time.Hour)
	for i := range 10 {
		if err := c.put(testKey(i), testImage(1000)); err != nil {
			t.Fatal(err)
		}
		at := old.Add(time.Duration(i) * time.Minute)
		if err := os.Chtimes(c.path(testKey(i)), at, at); err != nil {
			t.Fatal(err)
		}
	}

	if c, err = openImageCache(dir, 1<<20); err != nil {
		t.Fatal(err)
	}
	if got, ok := c.get(testKey(0)); !ok || got.ContentType != "image/jpeg" || got.Width != 3 || got.Height != 4 || len(got.Data) != 1000 {
		t.Fatalf("get() = %+v, %v", got, ok)
	}
	if err := os.WriteFile(filepath.Join(filepath.Dir(c.path(testKey(1))), "1"+tempSuffix), []byte("half"), 0o600); err != nil {
		t.Fatal(err)
	}
	if c, err = openImageCache(dir, 3*(1000+cacheHeaderSize)); err != nil { // lower limit
		t.Fatal(err)
	}

	for i := range 10 {
		if ok := c.has(testKey(i)); ok != (i == 0 || i >= 8) {
			t.Errorf("image %d cached = %v", i, ok)
		}
	}

	if _, files := diskBytes(t, dir); files != 3 {
		t.Errorf("%d files", files)
	}
}

func TestCacheDetectsCorruption(t *testing.T) {
	t.Parallel()
	for name, damage := range map[string]func(string) error{
		"cut":      func(path string) error { return os.Truncate(path, 500) },
		"empty":    func(path string) error { return os.Truncate(path, 0) },
		"gone":     os.Remove,
		"zeros":    func(path string) error { return os.WriteFile(path, make([]byte, 1020), 0o600) },
		"extended": func(path string) error { return os.Truncate(path, 5000) },
	} {
		t.Run(name, func(t *testing.T) {
			c, err := openImageCache(t.TempDir(), 1<<20)
			if err != nil {
				t.Fatal(err)
			}
			if err := c.put(testKey(1), testImage(1000)); err != nil {
				t.Fatal(err)
			}
			if err := damage(c.path(testKey(1))); err != nil {
				t.Fatal(err)
			}
			if _, ok := c.get(testKey(1)); ok {
				t.Error("get returned a corrupt image")
			}

			if c.has(testKey(1)) || c.index.Bytes() != 0 {
				t.Error("the corrupt image is still in the index")
			}
		})
	}
}

func TestCacheSizeMatchesDiskAndLimit(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(rt *rapid.T) {
		dir, err := os.MkdirTemp(t.TempDir(), "")
		if err != nil {
			rt.Fatal(err)
		}

		c, err := openImageCache(dir, 5000)
		if err != nil {
			rt.Fatal(err)
		}

		for range rapid.IntRange(1, 40).Draw(rt, "steps") {
			key := testKey(rapid.IntRange(0, 8).Draw(rt, "key"))
			switch rapid.IntRange(0, 3).Draw(rt, "step") {
			case 0, 1:
				if err := c.put(key, testImage(rapid.IntRange(1, 3000).Draw(rt, "size"))); err != nil {
					rt.Fatal(err)
				}
			case 2:
				c.get(key)
			case 3:
				c.removeDocument(key[:64])
			}

			if bytes, files := diskBytes(t, dir); bytes != c.index.Bytes() || files != c.index.Len() || bytes > 5000 {
				rt.Fatalf("%d bytes in %d files, counted %d in %d", bytes, files, c.index.Bytes(), c.index.Len())
			}
		}
	})
}

func TestCacheRemovesOldRendererVersions(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()

	old := filepath.Join(dir, "v1", "00")
	if err := os.MkdirAll(old, 0o700); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(old, "p1-w800"), encodeCacheFile("", testImage(1000)), 0o600); err != nil {
		t.Fatal(err)
	}
	if _, err := openImageCache(dir, 1<<20); err != nil {
		t.Fatal(err)
	}
	if bytes, files := diskBytes(t, dir); files != 0 {
		t.Errorf("%d files, %d bytes are left", files, bytes)
	}
}

func TestCacheRejectsImageOfAnotherPage(t *testing.T) {
	t.Parallel()
	c, err := openImageCache(t.TempDir(), 1<<20)
	if err != nil {
		t.Fatal(err)
	}

	for i := range 2 {
		if err := c.put(testKey(i), testImage(100+i)); err != nil {
			t.Fatal(err)
		}
	}

	if err := os.Rename(c.path(testKey(0)), c.path(testKey(1))); err != nil {
		t.Fatal(err)
	}
	if _, ok := c.get(testKey(1)); ok {
		t.Error("it served another page's picture")
	}
}

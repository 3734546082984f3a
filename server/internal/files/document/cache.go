package document

import (
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"phonghop/server/internal/store/blob"
	"phonghop/shared/atomicfile"
	"phonghop/shared/sizedlru"
)

// RendererVersion must be incremented whenever rendering or text extraction improves. A new value invalidates the
// server's image cache. It also invalidates the clients' caches, through DeviceCacheVersion.
const RendererVersion = 7

// imageCache is a size-limited LRU disk cache of rendered images. Files are written atomically. A file corrupted by a
// power failure counts as a miss.
type imageCache struct {
	dir          string
	maxBytes     int64
	hasFreeSpace func() bool // reports whether the disk has enough free space

	mu    sync.Mutex
	index sizedlru.Cache[string, *cacheEntry]
}

type cacheEntry struct {
	key       string
	sizeBytes int64
	lastUsed  time.Time // the file's modification time
}

// modTimeRefreshInterval is how often the cache updates the modification time of a file that is being read. The cache
// uses modification times only to restore the LRU order after a restart, so they need not be exact.
const modTimeRefreshInterval = time.Hour

func openImageCache(dir string, limit int64) (*imageCache, error) {
	c := &imageCache{
		dir:      filepath.Join(dir, fmt.Sprintf("v%d", RendererVersion)),
		maxBytes: limit,
	}

	c.hasFreeSpace = func() bool { return blob.HasFreeSpace(c.dir) }
	if err := os.MkdirAll(c.dir, 0o700); err != nil {
		return nil, fmt.Errorf("image cache: %w", err)
	}
	if err := c.removeOldVersions(); err != nil {
		return nil, fmt.Errorf("image cache: %w", err)
	}

	found, err := c.scanCacheDir()
	if err != nil {
		return nil, fmt.Errorf("image cache: %w", err)
	}

	slices.SortFunc(found, func(a, b *cacheEntry) int { return cmp.Or(a.lastUsed.Compare(b.lastUsed), cmp.Compare(a.key, b.key)) })
	for _, e := range found {
		c.index.Add(e.key, e, e.sizeBytes)
	}

	c.deleteFiles(c.evictOverLimit())
	return c, nil
}

// removeOldVersions deletes the cache directories of other renderer versions.
func (c *imageCache) removeOldVersions() error {
	root := filepath.Dir(c.dir)
	all, err := os.ReadDir(root)
	for _, d := range all {
		if d.Name() != filepath.Base(c.dir) && strings.HasPrefix(d.Name(), "v") {
			oldDir := filepath.Join(root, d.Name())
			err = errors.Join(err, os.RemoveAll(oldDir))
		}
	}
	return err
}

// scanCacheDir lists the cached files and removes leftover temporary files.
func (c *imageCache) scanCacheDir() ([]*cacheEntry, error) {
	var found []*cacheEntry
	err := filepath.WalkDir(c.dir, func(path string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		if strings.HasSuffix(path, tempSuffix) {
			return os.Remove(path)
		}

		info, err := d.Info()
		if err != nil {
			return err
		}

		key := filepath.Base(filepath.Dir(path)) + "/" + d.Name()
		found = append(found, &cacheEntry{key: key, sizeBytes: info.Size(), lastUsed: info.ModTime()})
		return nil
	})

	return found, err
}

const tempSuffix = ".part"

// path returns the file path for a key of the form "HASH/NAME".
func (c *imageCache) path(key string) string {
	return filepath.Join(c.dir, key[:2], filepath.FromSlash(key))
}

// get returns a cached image, or false if it is missing or corrupt.
func (c *imageCache) get(key string) (Image, bool) {
	c.mu.Lock()
	e, ok := c.index.Get(key)
	var touch bool

	now := time.Now()
	if ok {
		touch = now.Sub(e.lastUsed) > modTimeRefreshInterval
		if touch {
			e.lastUsed = now
		}
	}
	c.mu.Unlock()

	if !ok {
		return Image{}, false
	}

	data, err := os.ReadFile(c.path(key))
	if err == nil {
		var img Image
		if img, err = decodeCacheFile(key, data); err == nil {
			if touch {
				_ = os.Chtimes(c.path(key), now, now) // affects only the LRU order after a restart
			}
			return img, true
		}
	}

	c.remove(key)
	return Image{}, false
}

// has reports whether an image is cached, without changing the LRU order.
func (c *imageCache) has(key string) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.index.Contains(key)
}

// evictionsPerPutOnLowDisk is the number of old images evicted per put while disk space is low.
const evictionsPerPutOnLowDisk = 4

// put stores an image in the cache. If disk space is low, put stores nothing and instead evicts old images to free
// space. Evicted images can be rendered again.
func (c *imageCache) put(key string, img Image) error {
	if !c.hasFreeSpace() {
		c.mu.Lock()
		keys := c.evictOldest(evictionsPerPutOnLowDisk)
		c.mu.Unlock()
		c.deleteFiles(keys)
		return nil
	}

	data := encodeCacheFile(key, img)
	path := c.path(key)
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		return err
	}
	if err := writeFileAtomic(path, data); err != nil {
		return err
	}

	c.mu.Lock()
	e := &cacheEntry{key: key, sizeBytes: int64(len(data)), lastUsed: time.Now()}
	c.index.Add(key, e, e.sizeBytes)
	evicted := c.evictOverLimit()
	c.mu.Unlock()
	c.deleteFiles(evicted)

	return nil
}

// writeFileAtomic writes a temporary file and renames it to path. It does not call fsync, because imageCache.get
// detects a file that a power failure has corrupted.
func writeFileAtomic(path string, data []byte) error {
	return atomicfile.Write(path, tempSuffix, func(f *os.File) error {
		_, err := f.Write(data)
		return err
	})
}

// evictOverLimit removes images from the index until the cache fits its limit, and returns their keys. It never removes
// the newest image. The caller must have exclusive access.
func (c *imageCache) evictOverLimit() []string {
	return c.index.Trim(c.maxBytes, 1)
}

// evictOldest removes the n least recently used images from the index and returns their keys. The caller must have
// exclusive access.
func (c *imageCache) evictOldest(n int) (keys []string) {
	for range min(n, c.index.Len()) {
		key, _ := c.index.RemoveOldest()
		keys = append(keys, key)
	}
	return keys
}

// deleteFiles deletes the cached files with the given keys. If a deletion fails, the file is indexed again at the next
// startup.
func (c *imageCache) deleteFiles(keys []string) {
	for _, key := range keys {
		_ = os.Remove(c.path(key))
		_ = os.Remove(filepath.Dir(c.path(key))) // fails unless the directory is empty
	}
}

func (c *imageCache) remove(key string) {
	c.mu.Lock()
	c.index.Remove(key)
	c.mu.Unlock()
	c.deleteFiles([]string{key})
}

// removeDocument removes all cached images of a document.
func (c *imageCache) removeDocument(hash string) error {
	c.mu.Lock()
	for _, key := range c.index.Keys() {
		if strings.HasPrefix(key, hash+"/") {
			c.index.Remove(key)
		}
	}
	c.mu.Unlock()
	return os.RemoveAll(c.path(hash))
}

// A cache file is a 20-byte header followed by the image. The header holds "php1", the CRC-32C of the key and all
// following bytes, the format (1 PNG, 2 JPEG), and width and height in px.
const cacheHeaderSize = 20

var crc32cTable = crc32.MakeTable(crc32.Castagnoli)

// checksum returns the CRC of a cache key and its data. Because the CRC covers the key, a file that was copied to
// another page's path fails the check, and the page is rendered again. The CRC does not protect against deliberate
// tampering.
func checksum(key string, data []byte) uint32 {
	return crc32.Update(crc32.Checksum([]byte(key), crc32cTable), crc32cTable, data)
}

func encodeCacheFile(key string, img Image) []byte {
	kind := uint32(1)
	if img.ContentType == "image/jpeg" {
		kind = 2
	}

	out := make([]byte, cacheHeaderSize, cacheHeaderSize+len(img.Data))
	copy(out, "php1")
	binary.BigEndian.PutUint32(out[8:], kind)
	binary.BigEndian.PutUint32(out[12:], uint32(img.Width))
	binary.BigEndian.PutUint32(out[16:], uint32(img.Height))
	out = append(out, img.Data...)
	binary.BigEndian.PutUint32(out[4:], checksum(key, out[8:]))

	return out
}

func decodeCacheFile(key string, data []byte) (Image, error) {
	if len(data) <= cacheHeaderSize || string(data[:4]) != "php1" ||
		binary.BigEndian.Uint32(data[4:]) != checksum(key, data[8:]) {
		return Image{}, errors.New("corrupt image cache file")
	}

	img := Image{
		ContentType: "image/png",
		Data:        data[cacheHeaderSize:],
		Width:       int(binary.BigEndian.Uint32(data[12:])),
		Height:      int(binary.BigEndian.Uint32(data[16:])),
	}
	if binary.BigEndian.Uint32(data[8:]) == 2 {
		img.ContentType = "image/jpeg"
	}

	return img, nil
}

package pageview

import (
	"cmp"
	"image"
	"maps"
	"slices"

	"phonghop/client/internal/feature/reader/resample"
)

type imageKey struct {
	page, width int
	x, y        int // tile column and row
}

// imageCache is a size-limited LRU cache of page images and tiles. The zero value is ready to use.
type imageCache struct {
	entries     map[imageKey]*cacheEntry
	usedBytes   int
	maxBytes    int // 0 means the default limit
	accessCount int
}

type cacheEntry struct {
	img                      *image.RGBA
	tile                     *resample.Tile
	sizeBytes                int
	lastAccessSequenceNumber int
}

// defaultCacheLimitBytes holds three large page images, or one for a high-density screen.
const defaultCacheLimitBytes = 48 << 20

func (c *imageCache) has(k imageKey) bool {
	_, ok := c.entries[k]
	return ok
}

func (c *imageCache) get(k imageKey) (*image.RGBA, bool) {
	e, ok := c.entries[k]
	if !ok {
		return nil, false
	}
	c.accessCount++
	e.lastAccessSequenceNumber = c.accessCount
	return e.img, true
}

func (c *imageCache) getTile(k imageKey) (*resample.Tile, bool) {
	if _, ok := c.get(k); !ok {
		return nil, false
	}
	return c.entries[k].tile, true
}

func (c *imageCache) put(k imageKey, img *image.RGBA) {
	c.store(k, &cacheEntry{img: img, sizeBytes: len(img.Pix)})
}

func (c *imageCache) putTile(k imageKey, t *resample.Tile) {
	c.store(k, &cacheEntry{tile: t, sizeBytes: t.SizeBytes()})
}

func (c *imageCache) store(k imageKey, entry *cacheEntry) {
	if c.entries == nil {
		c.entries = map[imageKey]*cacheEntry{}
	}
	if old, ok := c.entries[k]; ok {
		c.usedBytes -= old.sizeBytes
	}

	c.accessCount++
	entry.lastAccessSequenceNumber = c.accessCount
	c.entries[k] = entry
	c.usedBytes += entry.sizeBytes
	c.evictOldest(0, 2) // a large page image and its preview must not evict each other
}

// evictFor makes room for an image of the given size in bytes. It keeps the newest entry, usually a preview.
func (c *imageCache) evictFor(bytes int) { c.evictOldest(bytes, 1) }

func (c *imageCache) evictOldest(freeBytes, minEntries int) {
	for c.usedBytes+freeBytes > cmp.Or(c.maxBytes, defaultCacheLimitBytes) && len(c.entries) > minEntries {
		oldest := slices.MinFunc(slices.Collect(maps.Keys(c.entries)), func(a, b imageKey) int {
			return cmp.Compare(c.entries[a].lastAccessSequenceNumber, c.entries[b].lastAccessSequenceNumber)
		})
		c.usedBytes -= c.entries[oldest].sizeBytes
		delete(c.entries, oldest)
	}
}

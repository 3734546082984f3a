package pageview

import (
	"cmp"
	"image"

	"phonghop/client/internal/feature/reader/resample"
	"phonghop/shared/sizedlru"
)

type imageKey struct {
	page, width int
	x, y        int // tile column and row
}

// imageCache is a size-limited LRU cache of page images and tiles. The zero value is ready to use.
type imageCache struct {
	entries  sizedlru.Cache[imageKey, cacheEntry]
	maxBytes int // 0 means the default limit
}

type cacheEntry struct {
	img  *image.RGBA
	tile *resample.Tile
}

// defaultCacheLimitBytes holds three large page images, or one for a high-density screen.
const defaultCacheLimitBytes = 48 << 20

func (c *imageCache) has(k imageKey) bool { return c.entries.Contains(k) }

func (c *imageCache) get(k imageKey) (*image.RGBA, bool) {
	e, ok := c.entries.Get(k)
	return e.img, ok
}

func (c *imageCache) getTile(k imageKey) (*resample.Tile, bool) {
	e, ok := c.entries.Get(k)
	return e.tile, ok
}

func (c *imageCache) put(k imageKey, img *image.RGBA) { c.store(k, cacheEntry{img: img}, len(img.Pix)) }

func (c *imageCache) putTile(k imageKey, t *resample.Tile) {
	c.store(k, cacheEntry{tile: t}, t.SizeBytes())
}

func (c *imageCache) store(k imageKey, entry cacheEntry, sizeBytes int) {
	c.entries.Add(k, entry, int64(sizeBytes))
	c.evictOldest(0, 2) // a large page image and its preview must not evict each other
}

// evictFor makes room for an image of the given size in bytes. It keeps the newest entry, usually a preview.
func (c *imageCache) evictFor(bytes int) { c.evictOldest(bytes, 1) }

func (c *imageCache) evictOldest(freeBytes, minEntries int) {
	c.entries.Trim(int64(cmp.Or(c.maxBytes, defaultCacheLimitBytes)-freeBytes), minEntries)
}

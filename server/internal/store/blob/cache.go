package blob

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"math"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"golang.org/x/sync/singleflight"
)

// RemoteStore is the durable store behind a Cache. It is only given valid hashes. Implementations must be safe for
// concurrent use.
type RemoteStore interface {
	// Put stores the content of f, whose hash and size are in info. It replaces a damaged stored copy. It returns nil
	// only once the content is durable, and ErrNoSpace if the store is full.
	Put(ctx context.Context, f *os.File, info HashAndSize) error
	// Get opens a file; the caller closes it. A missing file is fs.ErrNotExist.
	Get(ctx context.Context, hash string) (io.ReadCloser, error)
	// Delete removes a file. A missing file is not an error.
	Delete(ctx context.Context, hash string) error
}

const (
	maxCacheBytes        = 20 << 30
	minAgeBeforeEviction = time.Hour        // a caller of Path has opened the file by then
	fetchTimeout         = 10 * time.Minute // 500 MB at 7 Mbit/s
	deleteTimeout        = 30 * time.Second
)

// Cache stores files in a Remote and offers the same methods as Store. It keeps up to 20 GiB of uploaded and downloaded
// files in a local folder, so that these files stay readable while the Remote is unreachable. The folder may be emptied
// while no Cache uses it. A Cache is safe for concurrent use, but only one Cache may use a folder at a time.
type Cache struct {
	local    *Store
	remote   RemoteStore
	maxBytes int64 // bytes in the folder

	downloads singleflight.Group // by hash

	mu      sync.Mutex
	entries map[string]*cacheEntry // by hash
}

type cacheEntry struct {
	sizeBytes int64
	lastUsed  time.Time
}

// OpenCache opens or creates the cache folder. It does not contact remote.
func OpenCache(dir string, remote RemoteStore) (*Cache, error) {
	local, err := Open(dir)
	if err != nil {
		return nil, err
	}

	c := &Cache{
		local:    local,
		remote:   remote,
		maxBytes: maxCacheBytes,
		entries:  map[string]*cacheEntry{},
	}

	found, err := filepath.Glob(filepath.Join(dir, "[0-9a-f][0-9a-f]", "*"))
	if err != nil {
		return nil, fmt.Errorf("list cached documents: %w", err)
	}

	for _, path := range found {
		info, err := os.Stat(path)
		if err != nil {
			return nil, fmt.Errorf("list cached documents: %w", err)
		}
		c.entries[filepath.Base(path)] = &cacheEntry{info.Size(), info.ModTime()}
	}

	return c, nil
}

// Put is like Store.Put. The content is in the Remote when it returns.
func (c *Cache) Put(ctx context.Context, r io.Reader, limit int64) (HashAndSize, error) {
	c.evict(time.Now())
	info, err := c.local.Put(ctx, r, limit)
	if err != nil {
		return HashAndSize{}, err
	}
	return c.upload(ctx, info)
}

// ResumeUpload is like Store.ResumeUpload. An incomplete upload exists only on this machine.
func (c *Cache) ResumeUpload(
	ctx context.Context,
	key string,
	from, size int64,
	r io.Reader,
	limit int64,
	interrupt func(),
) (HashAndSize, error) {
	c.evict(time.Now())
	info, err := c.local.ResumeUpload(ctx, key, from, size, r, limit, interrupt)
	if err != nil {
		return HashAndSize{}, err
	}
	return c.upload(ctx, info)
}

// upload copies a local file to the Remote. It does so even for a cached file, because the Remote may have lost its
// copy. If the upload fails, a file that was not cached before is removed.
func (c *Cache) upload(ctx context.Context, info HashAndSize) (HashAndSize, error) {
	f, err := c.local.Open(info.Hash)
	if err != nil {
		return HashAndSize{}, err
	}
	defer func() { _ = f.Close() }() // nothing was written

	if err := c.remote.Put(ctx, f, info); err != nil {
		err = fmt.Errorf("store a document: %w", err)
		if !c.markUsed(info.Hash) {
			err = errors.Join(err, f.Close(), c.RemoveLocalCopy(info.Hash)) // Windows cannot remove an open file
		}
		return HashAndSize{}, err
	}

	c.add(info)
	return info, nil
}

func (c *Cache) add(info HashAndSize) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.entries[info.Hash] = &cacheEntry{info.SizeBytes, time.Now()}
}

// RemoveLocalCopy removes a file from the local cache folder. The file remains in the Remote.
func (c *Cache) RemoveLocalCopy(hash string) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	delete(c.entries, hash)
	return c.local.Delete(hash)
}

// markUsed marks a file as used, and reports whether it is cached.
func (c *Cache) markUsed(hash string) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	e := c.entries[hash]
	if e != nil {
		e.lastUsed = time.Now()
	}
	return e != nil
}

// UploadProgress is like Store.UploadProgress.
func (c *Cache) UploadProgress(ctx context.Context, key string) (HashAndSize, error) {
	return c.local.UploadProgress(ctx, key)
}

// AbortUpload is like Store.AbortUpload.
func (c *Cache) AbortUpload(ctx context.Context, key string) error {
	return c.local.AbortUpload(ctx, key)
}

// MarkUnverified is like Store.MarkUnverified.
func (c *Cache) MarkUnverified(hash string) { c.local.MarkUnverified(hash) }

// Path is like Store.Path, and downloads a file that is missing or damaged locally.
// The path stays valid for at least an hour.
func (c *Cache) Path(hash string) (string, error) {
	path, err := c.local.Path(hash)
	if errors.Is(err, fs.ErrNotExist) || errors.Is(err, ErrDamaged) {
		if err := c.fetch(hash); err != nil {
			return "", err
		}
		return c.local.Path(hash)
	}

	if err == nil {
		c.markUsed(hash)
	}

	return path, err
}

// Open is like Store.Open.
func (c *Cache) Open(hash string) (*os.File, error) {
	path, err := c.Path(hash)
	if err != nil {
		return nil, err
	}
	return os.Open(path) //nolint:gosec // a path in the cache folder
}

// Check returns nil if the Remote has the file, and fs.ErrNotExist if it does not. It ignores the local cache.
func (c *Cache) Check(ctx context.Context, hash string) error {
	if !ValidHash(hash) {
		return ErrBadHash
	}
	body, err := c.remote.Get(ctx, hash)
	if err != nil {
		return err
	}
	return body.Close()
}

// fetch downloads a file from the Remote. Concurrent calls for one hash share a single download.
func (c *Cache) fetch(hash string) error {
	joined, err := c.downloadOrWaitForRunningDownload(hash)
	if joined && err != nil { // that download began before this call, perhaps during an outage that is over
		_, err = c.downloadOrWaitForRunningDownload(hash)
	}
	return err
}

// downloadOrWaitForRunningDownload waits for the download of a file if one is already in progress. Otherwise it
// downloads the file.
func (c *Cache) downloadOrWaitForRunningDownload(hash string) (joined bool, err error) {
	joined = true
	_, err, _ = c.downloads.Do(hash, func() (any, error) {
		joined = false
		return nil, c.download(hash)
	})
	if err != nil {
		return joined, fmt.Errorf("fetch a document from the store: %w", err)
	}

	return joined, nil
}

func (c *Cache) download(hash string) error {
	ctx, cancel := context.WithTimeout(context.Background(), fetchTimeout)
	defer cancel()

	body, err := c.remote.Get(ctx, hash)
	if err != nil {
		return err
	}
	defer func() { _ = body.Close() }() // nothing was written

	c.evict(time.Now())
	info, err := c.local.Put(ctx, body, math.MaxInt64-1)
	if err != nil {
		return err
	}
	if info.Hash != hash {
		return errors.Join(ErrDamaged, c.RemoveLocalCopy(info.Hash))
	}

	c.add(info)
	return nil
}

// Delete removes a file from the Remote and the cache. A missing file is not an error.
func (c *Cache) Delete(hash string) error {
	if !ValidHash(hash) {
		return ErrBadHash
	}

	ctx, cancel := context.WithTimeout(context.Background(), deleteTimeout)
	defer cancel()

	if err := c.remote.Delete(ctx, hash); err != nil {
		return fmt.Errorf("remove a document from the store: %w", err)
	}

	return c.RemoveLocalCopy(hash)
}

// evict removes the least recently used files while the cache is over its limit or
// the disk is nearly full.
func (c *Cache) evict(now time.Time) {
	c.mu.Lock()
	defer c.mu.Unlock()

	total := int64(0)
	oldest := make([]string, 0, len(c.entries))
	for hash, e := range c.entries {
		total += e.sizeBytes
		oldest = append(oldest, hash)
	}

	slices.SortFunc(oldest, func(a, b string) int {
		return cmp.Or(c.entries[a].lastUsed.Compare(c.entries[b].lastUsed), cmp.Compare(a, b))
	})

	for _, hash := range oldest {
		if e := c.entries[hash]; (total <= c.maxBytes && c.local.hasFreeSpace()) || now.Sub(e.lastUsed) < minAgeBeforeEviction {
			return
		}
		total -= c.entries[hash].sizeBytes
		delete(c.entries, hash)
		_ = c.local.Delete(hash) // on failure, the file is found again at the next start
	}
}

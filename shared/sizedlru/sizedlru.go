// Package sizedlru is a least-recently-used cache that is limited by the total size of its values, and not by their number. It
// imports nothing else of this project.
package sizedlru

import (
	"math"

	"github.com/hashicorp/golang-lru/v2/simplelru"
)

// Cache maps keys to values of known sizes. Only Trim and RemoveOldest evict. The zero value is empty and ready to use. A Cache
// is not safe for concurrent use.
type Cache[K comparable, V any] struct {
	entries *simplelru.LRU[K, entry[V]]
	bytes   int64
}

type entry[V any] struct {
	value V
	bytes int64
}

func (c *Cache[K, V]) lru() *simplelru.LRU[K, entry[V]] {
	if c.entries == nil {
		c.entries, _ = simplelru.NewLRU[K, entry[V]](math.MaxInt, nil) // it fails only for a size below 1
	}
	return c.entries
}

// Len returns the number of entries.
func (c *Cache[K, V]) Len() int { return c.lru().Len() }

// Bytes returns the total size of the entries.
func (c *Cache[K, V]) Bytes() int64 { return c.bytes }

// Keys returns the keys, least recently used first.
func (c *Cache[K, V]) Keys() []K { return c.lru().Keys() }

// Contains reports whether there is an entry. That does not count as a use.
func (c *Cache[K, V]) Contains(key K) bool { return c.lru().Contains(key) }

// Get returns an entry's value, and makes it the most recently used.
func (c *Cache[K, V]) Get(key K) (value V, ok bool) {
	e, ok := c.lru().Get(key)
	return e.value, ok
}

// Add adds or replaces an entry, as the most recently used.
func (c *Cache[K, V]) Add(key K, value V, bytes int64) {
	c.Remove(key)
	c.lru().Add(key, entry[V]{value, bytes})
	c.bytes += bytes
}

// Remove removes an entry, if there is one.
func (c *Cache[K, V]) Remove(key K) {
	e, _ := c.lru().Peek(key)
	c.lru().Remove(key)
	c.bytes -= e.bytes
}

// RemoveOldest removes the least recently used entry and returns its key. ok is false if the cache is empty.
func (c *Cache[K, V]) RemoveOldest() (key K, ok bool) {
	key, e, ok := c.lru().RemoveOldest()
	c.bytes -= e.bytes
	return key, ok
}

// Trim removes the least recently used entries until the rest has at most maxBytes, or only minEntries are left. It returns the
// removed keys.
func (c *Cache[K, V]) Trim(maxBytes int64, minEntries int) (removed []K) {
	for c.bytes > maxBytes && c.Len() > minEntries {
		key, _ := c.RemoveOldest()
		removed = append(removed, key)
	}
	return removed
}

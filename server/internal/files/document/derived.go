package document

import (
	"context"
	"maps"
	"sync"
)

// derivedCache holds values that are computed from the text of one or two documents. When a document is added or
// replaced, all clients request the same value at once. The cache computes one value at a time, so that this value is
// computed only once.
type derivedCache[V any] struct {
	service *Service
	limit   int // entries
	sem     chan struct{}

	mu      sync.Mutex
	entries map[[2]string]derivedEntry[V] // by the documents' hashes
}

type derivedEntry[V any] struct {
	value         V
	isProvisional bool // valid until the recognition of both documents has ended
}

func newDerivedCache[V any](s *Service, limit int) *derivedCache[V] {
	return &derivedCache[V]{
		service: s,
		limit:   limit,
		sem:     make(chan struct{}, 1),
		entries: map[[2]string]derivedEntry[V]{},
	}
}

// load returns the cached value for two hashes, or computes it. It fails if either document was erased.
func (c *derivedCache[V]) load(ctx context.Context, a, b string, compute func() (v V, isProvisional bool, err error)) (V, error) {
	var zero V
	v, ok := c.get(a, b)
	if !ok {
		select {
		case c.sem <- struct{}{}:
			defer func() { <-c.sem }()
		case <-ctx.Done():
			return zero, context.Cause(ctx)
		}
		v, ok = c.get(a, b) // it may have been computed while this call waited
	}

	if !ok {
		computed, isProvisional, err := compute()
		if err != nil {
			return zero, err
		}
		v = computed
		c.put(a, b, derivedEntry[V]{v, isProvisional})
	}

	for _, hash := range []string{a, b} {
		if err := c.service.CheckNotErased(hash); err != nil {
			c.removeDocument(hash)
			return zero, err
		}
	}

	return v, nil
}

func (c *derivedCache[V]) get(a, b string) (V, bool) {
	c.mu.Lock()
	e, ok := c.entries[[2]string{a, b}]
	c.mu.Unlock()

	isStale := e.isProvisional && !c.service.IsRecognizing(a) && !c.service.IsRecognizing(b)
	return e.value, ok && !isStale
}

func (c *derivedCache[V]) put(a, b string, e derivedEntry[V]) {
	c.mu.Lock()
	defer c.mu.Unlock()

	for other := range c.entries {
		if len(c.entries) < c.limit {
			break
		}
		delete(c.entries, other)
	}

	c.entries[[2]string{a, b}] = e
}

func (c *derivedCache[V]) removeDocument(hash string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	maps.DeleteFunc(c.entries, func(key [2]string, _ derivedEntry[V]) bool { return key[0] == hash || key[1] == hash })
}

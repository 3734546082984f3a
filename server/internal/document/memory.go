package document

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"sync"

	"phonghop/shared/text"
)

// MemoryStore is an in-memory Store for tests.
type MemoryStore struct {
	mu        sync.Mutex
	records   map[string]Record
	texts     map[string]map[int]Text
	uploaders map[string]map[string]bool // by document hash
	originals map[string]Original        // by document hash
	order     map[string]int             // insertion order, from 1
	lastSeq   int
}

// NewMemoryStore returns an empty store.
func NewMemoryStore() *MemoryStore {
	return &MemoryStore{records: map[string]Record{}, texts: map[string]map[int]Text{}, uploaders: map[string]map[string]bool{}, originals: map[string]Original{}, order: map[string]int{}}
}

// PutDocument implements Store.
func (m *MemoryStore) PutDocument(_ context.Context, r Record) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.records[r.Hash] = r
	if m.texts[r.Hash] == nil {
		m.texts[r.Hash] = map[int]Text{}
		m.lastSeq++
		m.order[r.Hash] = m.lastSeq
	}
	return nil
}

// Document implements Store.
func (m *MemoryStore) Document(_ context.Context, hash string) (Record, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	r, ok := m.records[hash]
	if !ok {
		return Record{}, ErrNotFound
	}
	return r, nil
}

// PutUploader implements Store.
func (m *MemoryStore) PutUploader(_ context.Context, hash, person string) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	if _, ok := m.records[hash]; !ok {
		return ErrNotFound
	}
	if m.uploaders[hash] == nil {
		m.uploaders[hash] = map[string]bool{}
	}
	m.uploaders[hash][person] = true
	return nil
}

// UploadedBy implements Store.
func (m *MemoryStore) UploadedBy(_ context.Context, hash, person string) (bool, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.uploaders[hash][person], nil
}

// DeleteDocument implements Store.
func (m *MemoryStore) DeleteDocument(_ context.Context, hash string) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	delete(m.records, hash)
	delete(m.texts, hash)
	delete(m.uploaders, hash)
	delete(m.originals, hash)
	return nil
}

// PutOriginal implements Store.
func (m *MemoryStore) PutOriginal(_ context.Context, hash string, o Original) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	if _, ok := m.records[hash]; !ok {
		return ErrNotFound
	}
	m.originals[hash] = o
	return nil
}

// Original implements Store.
func (m *MemoryStore) Original(_ context.Context, hash string) (Original, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	o, ok := m.originals[hash]
	if !ok {
		return Original{}, ErrNotFound
	}
	return o, nil
}

// ConvertedFrom implements Store.
func (m *MemoryStore) ConvertedFrom(_ context.Context, original string) (hash string, err error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for made, o := range m.originals {
		if o.Hash == original && m.order[made] > m.order[hash] {
			hash = made
		}
	}
	if hash == "" {
		return "", ErrNotFound
	}
	return hash, nil
}

// PutText implements Store.
func (m *MemoryStore) PutText(_ context.Context, hash string, page int, text Text) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	if _, ok := m.records[hash]; !ok {
		return ErrNotFound
	}
	m.texts[hash][page] = text
	return nil
}

// Text implements Store.
func (m *MemoryStore) Text(_ context.Context, hash string, page int) (Text, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	text, ok := m.texts[hash][page]
	if !ok {
		return Text{}, ErrNotFound
	}
	return text, nil
}

// ListPendingText implements Store.
func (m *MemoryStore) ListPendingText(context.Context) ([]PendingText, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	var out []PendingText
	for hash, r := range m.records {
		for page := 1; page <= r.Info.Pages(); page++ {
			if _, ok := m.texts[hash][page]; !ok {
				out = append(out, PendingText{Hash: hash, NextPage: page})
				break
			}
		}
	}
	slices.SortFunc(out, func(a, b PendingText) int { return cmp.Compare(a.Hash, b.Hash) })
	return out, nil
}

// ListOutdatedText implements Store.
func (m *MemoryStore) ListOutdatedText(_ context.Context, edition int) ([]PendingText, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	var out []PendingText
	for hash, pages := range m.texts {
		for _, page := range slices.Sorted(maps.Keys(pages)) {
			if pages[page].RendererVersion < edition {
				out = append(out, PendingText{Hash: hash, NextPage: page})
				break
			}
		}
	}
	slices.SortFunc(out, func(a, b PendingText) int { return cmp.Compare(m.order[b.Hash], m.order[a.Hash]) })
	return out, nil
}

// Search implements Store.
func (m *MemoryStore) Search(_ context.Context, hashes []string, q text.Query, skip int, found func(hash string, page int, text Text) bool) error {
	for _, hash := range hashes {
		m.mu.Lock()
		pages := maps.Clone(m.texts[hash])
		m.mu.Unlock()
		for _, page := range slices.Sorted(maps.Keys(pages)) {
			if len(q.Find(pages[page].Strings(), 1)) == 0 {
				continue
			}
			if skip--; skip < 0 && !found(hash, page, pages[page]) {
				return nil
			}
		}
	}
	return nil
}

// SearchAll implements Store.
func (m *MemoryStore) SearchAll(_ context.Context, q text.Query) (map[string]int, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	out := map[string]int{}
	for hash, pages := range m.texts {
		for _, page := range pages {
			if len(q.Find(page.Strings(), 1)) > 0 {
				out[hash]++
			}
		}
	}
	return out, nil
}

// Coverage implements Store.
func (m *MemoryStore) Coverage(_ context.Context, hashes []string) (map[string]Coverage, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	out := map[string]Coverage{}
	for _, hash := range hashes {
		r, ok := m.records[hash]
		if !ok {
			continue
		}
		c := Coverage{Pages: r.Info.Pages(), Read: len(m.texts[hash])}
		for _, t := range m.texts[hash] {
			if len(t.Lines) == 0 {
				c.Blank++
			}
		}
		out[hash] = c
	}
	return out, nil
}

package memstore

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"sync"

	"phonghop/server/internal/document"
	"phonghop/shared/text"
)

// Documents is an in-memory document.Store.
type Documents struct {
	mu                   sync.Mutex
	records              map[string]document.Record
	pageTextsByHash      map[string]map[int]document.Text
	uploadersByHash      map[string]map[string]bool       // by document hash
	originals            map[string]document.OriginalFile // by document hash
	insertionOrderByHash map[string]int                   // insertion order, from 1
	lastSeq              int
}

// NewDocuments returns an empty store.
func NewDocuments() *Documents {
	return &Documents{records: map[string]document.Record{}, pageTextsByHash: map[string]map[int]document.Text{}, uploadersByHash: map[string]map[string]bool{}, originals: map[string]document.OriginalFile{}, insertionOrderByHash: map[string]int{}}
}

// PutDocument implements document.Store.
func (m *Documents) PutDocument(_ context.Context, r document.Record) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.records[r.Hash] = r
	if m.pageTextsByHash[r.Hash] == nil {
		m.pageTextsByHash[r.Hash] = map[int]document.Text{}
		m.lastSeq++
		m.insertionOrderByHash[r.Hash] = m.lastSeq
	}
	return nil
}

// Document implements document.Store.
func (m *Documents) Document(_ context.Context, hash string) (document.Record, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	r, ok := m.records[hash]
	if !ok {
		return document.Record{}, document.ErrNotFound
	}
	return r, nil
}

// PutUploader implements document.Store.
func (m *Documents) PutUploader(_ context.Context, hash, person string) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	if _, ok := m.records[hash]; !ok {
		return document.ErrNotFound
	}
	if m.uploadersByHash[hash] == nil {
		m.uploadersByHash[hash] = map[string]bool{}
	}
	m.uploadersByHash[hash][person] = true
	return nil
}

// UploadedBy implements document.Store.
func (m *Documents) UploadedBy(_ context.Context, hash, person string) (bool, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.uploadersByHash[hash][person], nil
}

// DeleteDocument implements document.Store.
func (m *Documents) DeleteDocument(_ context.Context, hash string) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	delete(m.records, hash)
	delete(m.pageTextsByHash, hash)
	delete(m.uploadersByHash, hash)
	delete(m.originals, hash)
	return nil
}

// ListHashes implements document.Store.
func (m *Documents) ListHashes(context.Context) ([]string, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	return slices.Sorted(maps.Keys(m.records)), nil
}

// Scrub implements document.Store.
func (*Documents) Scrub(context.Context) error { return nil }

// PutOriginal implements document.Store.
func (m *Documents) PutOriginal(_ context.Context, hash string, o document.OriginalFile) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	if _, ok := m.records[hash]; !ok {
		return document.ErrNotFound
	}
	m.originals[hash] = o
	return nil
}

// Original implements document.Store.
func (m *Documents) Original(_ context.Context, hash string) (document.OriginalFile, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	o, ok := m.originals[hash]
	if !ok {
		return document.OriginalFile{}, document.ErrNotFound
	}
	return o, nil
}

// ConvertedFrom implements document.Store.
func (m *Documents) ConvertedFrom(_ context.Context, original string) (hash string, err error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for converted, o := range m.originals {
		if o.Hash == original && m.insertionOrderByHash[converted] > m.insertionOrderByHash[hash] {
			hash = converted
		}
	}
	if hash == "" {
		return "", document.ErrNotFound
	}
	return hash, nil
}

// PutText implements document.Store.
func (m *Documents) PutText(_ context.Context, hash string, page int, text document.Text) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	if _, ok := m.records[hash]; !ok {
		return document.ErrNotFound
	}
	m.pageTextsByHash[hash][page] = text
	return nil
}

// Text implements document.Store.
func (m *Documents) Text(_ context.Context, hash string, page int) (document.Text, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	text, ok := m.pageTextsByHash[hash][page]
	if !ok {
		return document.Text{}, document.ErrNotFound
	}
	return text, nil
}

// ListPendingText implements document.Store.
func (m *Documents) ListPendingText(context.Context) ([]document.PendingText, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	var out []document.PendingText
	for hash, r := range m.records {
		for page := 1; page <= r.Info.PageCount(); page++ {
			if _, ok := m.pageTextsByHash[hash][page]; !ok {
				out = append(out, document.PendingText{Hash: hash, NextPage: page})
				break
			}
		}
	}
	slices.SortFunc(out, func(a, b document.PendingText) int { return cmp.Compare(a.Hash, b.Hash) })
	return out, nil
}

// ListOutdatedText implements document.Store.
func (m *Documents) ListOutdatedText(_ context.Context, rendererVersion int) ([]document.PendingText, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	var out []document.PendingText
	for hash, pages := range m.pageTextsByHash {
		for _, page := range slices.Sorted(maps.Keys(pages)) {
			if pages[page].RendererVersion < rendererVersion {
				out = append(out, document.PendingText{Hash: hash, NextPage: page})
				break
			}
		}
	}
	slices.SortFunc(out, func(a, b document.PendingText) int {
		return cmp.Compare(m.insertionOrderByHash[b.Hash], m.insertionOrderByHash[a.Hash])
	})
	return out, nil
}

// ListPendingScans implements document.Store.
func (m *Documents) ListPendingScans(context.Context) (hashes []string, err error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for hash, pages := range m.pageTextsByHash {
		if slices.ContainsFunc(slices.Collect(maps.Values(pages)), func(t document.Text) bool { return t.Scan == document.ScanPending }) {
			hashes = append(hashes, hash)
		}
	}
	slices.SortFunc(hashes, func(a, b string) int { return cmp.Compare(m.insertionOrderByHash[a], m.insertionOrderByHash[b]) })
	return hashes, nil
}

// ScannedPages implements document.Store.
func (m *Documents) ScannedPages(_ context.Context, hash string) (pending []int, recognized int, err error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for page, t := range m.pageTextsByHash[hash] {
		switch t.Scan {
		case document.ScanPending:
			pending = append(pending, page)
		case document.ScanRecognized:
			recognized++
		}
	}
	slices.Sort(pending)
	return pending, recognized, nil
}

// Search implements document.Store.
func (m *Documents) Search(_ context.Context, hashes []string, q text.Query, skip int, found func(hash string, page int, text document.Text) bool) error {
	for _, hash := range hashes {
		m.mu.Lock()
		pages := maps.Clone(m.pageTextsByHash[hash])
		m.mu.Unlock()
		for _, page := range slices.Sorted(maps.Keys(pages)) {
			if len(q.Find(pages[page].WordTexts(), 1)) == 0 {
				continue
			}
			if skip--; skip < 0 && !found(hash, page, pages[page]) {
				return nil
			}
		}
	}
	return nil
}

// SearchAll implements document.Store.
func (m *Documents) SearchAll(_ context.Context, q text.Query) (map[string]int, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	out := map[string]int{}
	for hash, pages := range m.pageTextsByHash {
		for _, page := range pages {
			if len(q.Find(page.WordTexts(), 1)) > 0 {
				out[hash]++
			}
		}
	}
	return out, nil
}

// Coverage implements document.Store.
func (m *Documents) Coverage(_ context.Context, hashes []string) (map[string]document.TextCoverage, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	out := map[string]document.TextCoverage{}
	for _, hash := range hashes {
		r, ok := m.records[hash]
		if !ok {
			continue
		}
		c := document.TextCoverage{TotalPages: r.Info.PageCount(), ExtractedPages: len(m.pageTextsByHash[hash])}
		for _, t := range m.pageTextsByHash[hash] {
			if t.Scan == document.ScanPending {
				c.PendingScans++
			} else if len(t.Lines) == 0 {
				c.BlankPages++
			}
		}
		out[hash] = c
	}
	return out, nil
}

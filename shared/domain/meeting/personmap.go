package meeting

import (
	"encoding/json"
	"hash/fnv"
	"iter"
	"maps"
	"slices"
	"sort"
)

// PersonMap is an immutable map from a person's ID to a value, such as a ballot. The With method returns an updated
// copy that shares nearly all memory with the original, so updates stay cheap even with a thousand voters. The zero
// value is empty. It is encoded as a JSON object keyed by person ID.
type PersonMap[V any] struct {
	// pages holds the entries in sorted chunks. The chunk boundaries depend only on the IDs, so equal maps have the
	// same layout regardless of insertion order.
	pages [][]mapEntry[V]
	count int
}

type mapEntry[V any] struct {
	who   PersonID
	value V
}

// averageEntriesPerMapChunk is the average number of entries in one page (chunk) of a PersonMap.
const averageEntriesPerMapChunk = 32

func isMapChunkBoundary(who PersonID) bool {
	h := fnv.New32a()
	_, _ = h.Write([]byte(who))
	return h.Sum32()%averageEntriesPerMapChunk == 0
}

// NewPersonMap creates a PersonMap from a map.
func NewPersonMap[V any](values map[PersonID]V) (m PersonMap[V]) {
	for _, who := range slices.Sorted(maps.Keys(values)) {
		if m.count == 0 || isMapChunkBoundary(who) {
			m.pages = append(m.pages, nil)
		}
		last := &m.pages[len(m.pages)-1]
		*last = append(*last, mapEntry[V]{who, values[who]})
		m.count++
	}

	return m
}

// find locates the person's entry in m.pages. It returns the index of the chunk and the index within that chunk. If ok
// is false, the indexes tell where to insert the entry.
func (m PersonMap[V]) find(who PersonID) (page, at int, ok bool) {
	page = max(0, sort.Search(len(m.pages), func(i int) bool { return m.pages[i][0].who > who })-1)
	if page < len(m.pages) {
		all := m.pages[page]
		at = sort.Search(len(all), func(i int) bool { return all[i].who >= who })
		ok = at < len(all) && all[at].who == who
	}
	return page, at, ok
}

// Get returns the person's value and whether there is one.
func (m PersonMap[V]) Get(who PersonID) (v V, ok bool) {
	page, at, ok := m.find(who)
	if ok {
		v = m.pages[page][at].value
	}
	return v, ok
}

// Len returns the number of entries.
func (m PersonMap[V]) Len() int { return m.count }

// IsZero reports whether the map is empty. It supports the omitzero JSON option.
func (m PersonMap[V]) IsZero() bool { return m.count == 0 }

// All iterates over the entries in order of person ID.
func (m PersonMap[V]) All() iter.Seq2[PersonID, V] {
	return func(yield func(PersonID, V) bool) {
		for _, page := range m.pages {
			for _, e := range page {
				if !yield(e.who, e.value) {
					return
				}
			}
		}
	}
}

// Map returns a copy as a Go map, or nil if it is empty.
func (m PersonMap[V]) Map() map[PersonID]V {
	if m.count == 0 {
		return nil
	}
	return maps.Collect(m.All())
}

// With returns a copy in which the person has the value v.
func (m PersonMap[V]) With(who PersonID, v V) PersonMap[V] {
	e := []mapEntry[V]{{who, v}}
	if m.count == 0 {
		return PersonMap[V]{[][]mapEntry[V]{e}, 1}
	}

	i, at, known := m.find(who)
	page := m.pages[i]

	cut := 0
	if known {
		page = slices.Concat(page[:at], e, page[at+1:])
	} else {
		m.count++
		page = slices.Concat(page[:at], e, page[at:])
		if at == 0 && isMapChunkBoundary(page[1].who) {
			cut = 1
		} else if isMapChunkBoundary(who) {
			cut = at
		}
	}

	pages := [][]mapEntry[V]{page}
	if cut > 0 {
		pages = [][]mapEntry[V]{slices.Clip(page[:cut]), page[cut:]}
	}

	m.pages = slices.Concat(m.pages[:i], pages, m.pages[i+1:])
	return m
}

// MarshalJSON implements json.Marshaler.
func (m PersonMap[V]) MarshalJSON() ([]byte, error) { return json.Marshal(m.Map()) }

// UnmarshalJSON implements json.Unmarshaler.
func (m *PersonMap[V]) UnmarshalJSON(data []byte) error {
	var all map[PersonID]V
	if err := json.Unmarshal(data, &all); err != nil {
		return err
	}
	*m = NewPersonMap(all)
	return nil
}

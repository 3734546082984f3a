package ink

import (
	"cmp"
	"encoding/json"
	"hash/fnv"
	"maps"
	"slices"
	"time"
)

// Layer is the ordered set of strokes on one document. It is immutable: Apply returns a new Layer that shares
// unchanged data with the old one. The zero Layer is empty.
type Layer struct {
	// Locked means that only the chair may annotate, and Hidden that the layer is not shown.
	Locked, Hidden bool

	strokeBuckets       *[bucketCount][]*storedStroke
	nextZOrder          uint64
	strokeCount         int
	sizeBytes           int
	strokeCountByPage   map[int]int    // stroke count per page
	strokeCountByAuthor map[string]int // stroke count per author
}

// bucketCount is the number of hash buckets in which a Layer stores its strokes. Layers are immutable, so adding a
// stroke requires a copy. With buckets, only one bucket and the bucket array are copied, which is a few kilobytes.
const bucketCount = 128

// storedStroke is a stroke with its z-order. It is immutable.
type storedStroke struct {
	Stroke
	zOrder    uint64
	sizeBytes int
}

// Body is the payload of a layer event. Kind has the form "noun.verb", in the past tense.
type Body interface{ Kind() string }

// Layer events.
type (
	// StrokeAdded adds a stroke. Author and At are taken from the event.
	StrokeAdded struct {
		Stroke Stroke `json:"stroke"`
	}
	// StrokesErased removes strokes.
	StrokesErased struct {
		IDs []string `json:"ids"`
	}
	// StrokesReplaced atomically replaces strokes with new ones, such as the pieces left by an eraser or strokes moved
	// by a lasso.
	StrokesReplaced struct {
		IDs     []string `json:"ids"`
		Strokes []Stroke `json:"strokes"`
	}
	// LayerCleared removes all strokes of a page, or of all pages if Page is 0.
	LayerCleared struct {
		Page int `json:"page,omitempty"`
	}
	// LayerLocked sets whether only the chair may annotate.
	LayerLocked struct {
		On bool `json:"on"`
	}
	// LayerHidden sets whether the layer is hidden from everyone.
	LayerHidden struct {
		On bool `json:"on"`
	}
)

// Kind implements Body. Event kinds are persisted and must never change.
func (StrokeAdded) Kind() string     { return "stroke.added" }
func (StrokesErased) Kind() string   { return "strokes.erased" }
func (StrokesReplaced) Kind() string { return "strokes.replaced" }
func (LayerCleared) Kind() string    { return "layer.cleared" }
func (LayerLocked) Kind() string     { return "layer.locked" }
func (LayerHidden) Kind() string     { return "layer.hidden" }

// EventBodies returns a zero value of each event kind, for codecs.
func EventBodies() []Body {
	return []Body{StrokeAdded{}, StrokesErased{}, StrokesReplaced{}, LayerCleared{}, LayerLocked{}, LayerHidden{}}
}

// Apply returns the layer after one event by the given author at the given time. It never fails: missing strokes and
// duplicate IDs are ignored.
func (l Layer) Apply(b Body, author string, at time.Time) Layer {
	switch b := b.(type) {
	case StrokeAdded:
		return l.withStroke(b.Stroke, author, at)
	case StrokesErased:
		return l.withoutStrokes(b.IDs)
	case StrokesReplaced:
		l = l.withoutStrokes(b.IDs)
		for _, s := range b.Strokes {
			l = l.withStroke(s, author, at)
		}
	case LayerCleared:
		return l.withPageCleared(b.Page)
	case LayerLocked:
		l.Locked = b.On
	case LayerHidden:
		l.Hidden = b.On
	}

	return l
}

func bucketIndex(id string) int {
	h := fnv.New32a()
	_, _ = h.Write([]byte(id)) // never fails
	return int(h.Sum32() % bucketCount)
}

func (l Layer) find(id string) *storedStroke {
	if l.strokeBuckets == nil {
		return nil
	}

	for _, k := range l.strokeBuckets[bucketIndex(id)] {
		if k.ID == id {
			return k
		}
	}

	return nil
}

// Stroke returns the stroke with the given ID.
func (l Layer) Stroke(id string) (Stroke, bool) {
	k := l.find(id)
	if k == nil {
		return Stroke{}, false
	}
	return k.Stroke, true
}

// estimateSize returns the approximate size of a stroke in a snapshot, in bytes.
func estimateSize(s Stroke) int { return len(s.Ink) + 6*len(s.Text) }

func (l Layer) withStroke(s Stroke, author string, at time.Time) Layer {
	if l.find(s.ID) != nil {
		return l
	}
	s.Author = author
	s.At = at.UnixMilli()
	return l.cloneForWrite().insertStroke(s)
}

// cloneForWrite returns a copy of the layer that insertStroke and removeEntry can modify without affecting l.
func (l Layer) cloneForWrite() Layer {
	var b [bucketCount][]*storedStroke
	if l.strokeBuckets != nil {
		b = *l.strokeBuckets
	}

	l.strokeBuckets = &b
	pages := make(map[int]int, len(l.strokeCountByPage)+1)
	people := make(map[string]int, len(l.strokeCountByAuthor)+1)
	maps.Copy(pages, l.strokeCountByPage)
	maps.Copy(people, l.strokeCountByAuthor)

	l.strokeCountByPage = pages
	l.strokeCountByAuthor = people
	return l
}

// insertStroke adds a stroke to a layer returned by cloneForWrite.
func (l Layer) insertStroke(s Stroke) Layer {
	l.nextZOrder++
	k := &storedStroke{Stroke: s, zOrder: l.nextZOrder, sizeBytes: estimateSize(s)}
	b := bucketIndex(s.ID)
	l.strokeBuckets[b] = append(slices.Clip(l.strokeBuckets[b]), k)
	l.strokeCount++
	l.sizeBytes += k.sizeBytes
	l.strokeCountByPage[s.Page]++
	l.strokeCountByAuthor[s.Author]++

	return l
}

func (l Layer) withoutStrokes(ids []string) Layer {
	owned := false
	for _, id := range ids {
		k := l.find(id)
		if k == nil {
			continue
		}
		if !owned {
			l = l.cloneForWrite()
			owned = true
		}
		l = l.removeEntry(k)
	}

	return l
}

// removeEntry removes a stroke from a layer returned by cloneForWrite.
func (l Layer) removeEntry(k *storedStroke) Layer {
	b := bucketIndex(k.ID)
	l.strokeBuckets[b] = slices.DeleteFunc(slices.Clone(l.strokeBuckets[b]), func(o *storedStroke) bool { return o == k })
	l.strokeCount--
	l.sizeBytes -= k.sizeBytes
	l.strokeCountByPage[k.Page]--

	if l.strokeCountByPage[k.Page] == 0 {
		delete(l.strokeCountByPage, k.Page)
	}

	l.strokeCountByAuthor[k.Author]--
	if l.strokeCountByAuthor[k.Author] == 0 {
		delete(l.strokeCountByAuthor, k.Author)
	}

	return l
}

func (l Layer) withPageCleared(page int) Layer {
	if page == 0 {
		return Layer{Locked: l.Locked, Hidden: l.Hidden, nextZOrder: l.nextZOrder}
	}
	if l.strokeCountByPage[page] == 0 {
		return l
	}

	l = l.cloneForWrite()
	for _, k := range l.sortedEntries(page) {
		l = l.removeEntry(k)
	}

	return l
}

// sortedEntries returns the strokes of a page in drawing order, bottom first. If page is 0, it returns the strokes of
// all pages.
func (l Layer) sortedEntries(page int) []*storedStroke {
	n := l.strokeCount
	if page != 0 {
		n = l.strokeCountByPage[page]
	}
	if n == 0 {
		return nil
	}

	out := make([]*storedStroke, 0, n)
	for _, b := range l.strokeBuckets {
		for _, k := range b {
			if page == 0 || k.Page == page {
				out = append(out, k)
			}
		}
	}

	slices.SortFunc(out, compareZOrder)
	return out
}

func compareZOrder(a, b *storedStroke) int { return cmp.Compare(a.zOrder, b.zOrder) }

// StrokesOnPage returns the strokes of a page, oldest first. If page is 0, it returns the strokes of all pages.
func (l Layer) StrokesOnPage(page int) []Stroke {
	return strokesOf(l.sortedEntries(page))
}

func strokesOf(entries []*storedStroke) []Stroke {
	out := make([]Stroke, len(entries))
	for i, k := range entries {
		out[i] = k.Stroke
	}
	return out
}

// PagesWithStrokes returns the sorted numbers of the pages that have strokes.
func (l Layer) PagesWithStrokes() []int {
	return slices.Sorted(maps.Keys(l.strokeCountByPage))
}

// CountOnPage returns the number of strokes on a page.
func (l Layer) CountOnPage(page int) int { return l.strokeCountByPage[page] }

// Len returns the number of strokes.
func (l Layer) Len() int { return l.strokeCount }

// Empty reports whether the layer has no strokes and is neither locked nor hidden.
func (l Layer) Empty() bool { return l.strokeCount == 0 && !l.Locked && !l.Hidden }

// exceededLimit returns the name of the limit that adding the strokes would exceed, or "".
func (l Layer) exceededLimit(newStrokes []Stroke, author string) string {
	weight := l.sizeBytes
	pages := map[int]int{}
	for _, s := range newStrokes {
		weight += estimateSize(s)
		pages[s.Page]++
	}

	for p, n := range pages {
		if l.strokeCountByPage[p]+n > MaxPageStrokes {
			return "strokes on the page"
		}
	}

	switch {
	case l.strokeCount+len(newStrokes) > MaxLayerStrokes:
		return "strokes"
	case l.strokeCountByAuthor[author]+len(newStrokes) > MaxPersonStrokes:
		return "strokes of the person"
	case weight > MaxLayerBytes:
		return "ink"
	}

	return ""
}

// snapshot is the JSON form of a Layer.
type snapshot struct {
	Locked  bool     `json:"locked,omitempty"`
	Hidden  bool     `json:"hidden,omitempty"`
	Strokes []Stroke `json:"strokes,omitempty"`
}

// MarshalJSON implements json.Marshaler.
func (l Layer) MarshalJSON() ([]byte, error) {
	return json.Marshal(snapshot{Locked: l.Locked, Hidden: l.Hidden, Strokes: l.StrokesOnPage(0)})
}

// UnmarshalJSON implements json.Unmarshaler. If several strokes in the data share an ID, only the first one is kept.
func (l *Layer) UnmarshalJSON(data []byte) error {
	var s snapshot
	if err := json.Unmarshal(data, &s); err != nil {
		return err
	}

	out := Layer{Locked: s.Locked, Hidden: s.Hidden}
	if len(s.Strokes) > 0 {
		out = out.cloneForWrite()
	}

	for _, stroke := range s.Strokes {
		if out.find(stroke.ID) == nil {
			out = out.insertStroke(stroke)
		}
	}

	*l = out
	return nil
}

// SizeBytes returns the approximate size of the strokes' ink and text in a snapshot, in bytes.
func (l Layer) SizeBytes() int { return l.sizeBytes }

// IsCopyOf reports whether l and o are copies of one Layer value. It runs in constant time because it does not compare
// strokes, so it may return false for layers with equal content.
func (l Layer) IsCopyOf(o Layer) bool {
	return l.strokeBuckets == o.strokeBuckets && l.Locked == o.Locked && l.Hidden == o.Hidden
}

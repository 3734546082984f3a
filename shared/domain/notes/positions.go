package notes

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
)

// Limits on a person's reading state in one meeting.
const (
	MaxReadingPositions = 1000 // reading positions; the least recently read are evicted
	MaxBookmarks        = 500  // bookmarks
)

// Reading events.
type (
	// PositionSaved records the last reading position in the document.
	PositionSaved struct {
		Version int `json:"version"`
		Page    int `json:"page"`
		// OtherVersions is as in Position. Each event repeats it, because earlier events are deleted from the log.
		OtherVersions [2]int `json:"other_versions,omitzero"`
	}
	// BookmarkSet sets or clears a bookmark on a page of the version being read.
	BookmarkSet struct {
		Version int  `json:"version"`
		Page    int  `json:"page"`
		On      bool `json:"on"`
	}
)

// Kind implements ink.Body. The value is persisted and must never change.
func (PositionSaved) Kind() string { return "position.saved" }

// Kind implements ink.Body. The value is persisted and must never change.
func (BookmarkSet) Kind() string { return "bookmark.set" }

// Position is a page of a document version, with the time at which the page was read. That time is not used to resolve
// conflicts: the position from the later event in the log always wins.
type Position struct {
	Version, Page int
	At            time.Time
	// OtherVersions has the two highest other versions that the person has read, descending, with 0 for none.
	// A bookmark has none.
	OtherVersions [2]int
}

// VersionReadBefore returns the highest version below the given one that the person is known to have read, or 0.
func (p Position) VersionReadBefore(version int) int {
	return p.highestVersions(func(v int) bool { return v < version })[0]
}

func (p Position) highestVersions(include func(int) bool) (out [2]int) {
	for _, v := range []int{p.Version, p.OtherVersions[0], p.OtherVersions[1]} {
		if include(v) {
			out = [2]int{max(out[0], v), max(out[1], min(out[0], v))}
		}
	}
	return out
}

// pageKey identifies a page in one version of a document. It includes the version because a page number can refer to
// different content in different versions.
type pageKey struct{ version, page int }

func (p Position) key() pageKey { return pageKey{p.Version, p.Page} }

// ReadingPosition returns the last reading position in a document.
func (s State) ReadingPosition(id meeting.LayerID) (p Position, ok bool) {
	p, ok = s.readingPositionByLayer[id]
	return p, ok
}

// Bookmarks returns the bookmarks in all versions of a document, sorted by page and then version.
func (s State) Bookmarks(id meeting.LayerID) []Position {
	return slices.SortedStableFunc(maps.Values(s.bookmarks[id]), func(a, b Position) int {
		return cmp.Or(cmp.Compare(a.Page, b.Page), cmp.Compare(a.Version, b.Version))
	})
}

// HasWriting reports whether there are annotations or points.
func (s State) HasWriting() bool { return len(s.LayerIDs()) > 0 || len(s.itemsWithPoints()) > 0 }

// HasWritingOrBookmarks reports whether there is anything besides reading positions.
func (s State) HasWritingOrBookmarks() bool { return s.HasWriting() || s.bookmarkCount() > 0 }

// IsBookmarked reports whether the page of that version is bookmarked.
func (s State) IsBookmarked(id meeting.LayerID, version, page int) bool {
	_, ok := s.bookmarks[id][pageKey{version, page}]
	return ok
}

func (s State) bookmarkCount() int {
	n := 0
	for _, m := range s.bookmarks {
		n += len(m)
	}
	return n
}

// savePosition validates a SaveReadingPosition command and returns the resulting event. It returns no event if the
// position has not changed.
func (s State) savePosition(c meeting.SaveReadingPosition, bounds ink.PageBounds) (ink.Body, error) {
	if err := checkPageRef(c.PageRef, bounds); err != nil {
		return nil, err
	}

	was := s.readingPositionByLayer[meeting.LayerID{Item: c.Item, Document: c.Document}]
	if was.Version == c.Version && was.Page == c.Page {
		return nil, nil //nolint:nilnil // already satisfied
	}

	others := was.highestVersions(func(v int) bool { return v != c.Version })
	return PositionSaved{Version: c.Version, Page: c.Page, OtherVersions: others}, nil
}

func (s State) setBookmark(c meeting.BookmarkPage, bounds ink.PageBounds) (ink.Body, error) {
	if !c.On {
		bounds = ink.PageBounds{} // a bookmark on a page that no longer exists can still be removed
	}
	if err := checkPageRef(c.PageRef, bounds); err != nil {
		return nil, err
	}
	if s.IsBookmarked(meeting.LayerID{Item: c.Item, Document: c.Document}, c.Version, c.Page) == c.On {
		return nil, nil //nolint:nilnil // already satisfied
	}
	if c.On && s.bookmarkCount() >= MaxBookmarks {
		return nil, &meeting.Refusal{Code: meeting.TooMany, What: "bookmarks"}
	}

	return BookmarkSet{Version: c.Version, Page: c.Page, On: c.On}, nil
}

// checkPageRef checks that a page reference is within the general limits. If bounds describes the document, it also
// checks that the page exists.
func checkPageRef(p meeting.PageRef, bounds ink.PageBounds) error {
	switch {
	case p.Version < 1 || p.Version > meeting.MaxVersions:
		return &meeting.Refusal{Code: meeting.Invalid, What: "version"}
	case p.Page < 1 || p.Page > meeting.MaxPages:
		return &meeting.Refusal{Code: meeting.Invalid, What: "page"}
	case bounds.Pages == nil:
		return nil
	}

	if pages, ok := bounds.Pages(p.Version); !ok || p.Page > pages {
		return &meeting.Refusal{Code: meeting.Invalid, What: "page"}
	}

	return nil
}

// applyReadingEvent applies a reading event and ignores out-of-range pages.
func (s State) applyReadingEvent(e Event) State {
	switch b := e.Body.(type) {
	case PositionSaved:
		if isValidPageNumber(b.Page) {
			return s.withPosition(e.Layer, Position{Version: b.Version, Page: b.Page, At: e.At, OtherVersions: b.OtherVersions})
		}
	case BookmarkSet:
		switch {
		case !isValidPageNumber(b.Page):
			return s
		case b.On:
			return s.withBookmark(e.Layer, Position{Version: b.Version, Page: b.Page, At: e.At})
		case len(s.bookmarks[e.Layer]) > 0:
			return s.withoutBookmark(e.Layer, pageKey{b.Version, b.Page})
		}
	}

	return s
}

func isValidPageNumber(n int) bool { return n >= 1 && n <= meeting.MaxPages }

func (s State) withPosition(id meeting.LayerID, p Position) State {
	s.readingPositionByLayer = cloneMap(s.readingPositionByLayer)
	s.readingPositionByLayer[id] = p
	if len(s.readingPositionByLayer) > MaxReadingPositions {
		oldest := slices.MinFunc(slices.Collect(maps.Keys(s.readingPositionByLayer)), func(a, b meeting.LayerID) int {
			return cmp.Or(s.readingPositionByLayer[a].At.Compare(s.readingPositionByLayer[b].At), compareLayerIDs(a, b))
		})
		delete(s.readingPositionByLayer, oldest)
	}

	return s
}

func (s State) withBookmark(id meeting.LayerID, p Position) State {
	s.bookmarks = cloneMap(s.bookmarks)
	s.bookmarks[id] = cloneMap(s.bookmarks[id])
	s.bookmarks[id][p.key()] = p
	return s
}

// withoutBookmark removes a bookmark.
func (s State) withoutBookmark(id meeting.LayerID, key pageKey) State {
	pages := maps.Clone(s.bookmarks[id])
	delete(pages, key)
	s.bookmarks = cloneMap(s.bookmarks)
	s.bookmarks[id] = pages
	if len(pages) == 0 {
		delete(s.bookmarks, id)
	}
	return s
}

// cloneMap returns a non-nil copy of m.
func cloneMap[K comparable, V any](m map[K]V) map[K]V {
	out := make(map[K]V, len(m)+1)
	maps.Copy(out, m)
	return out
}

// savedPosition is the JSON form of a reading position or a bookmark.
type savedPosition struct {
	Item     meeting.ItemID     `json:"item"`
	Document meeting.DocumentID `json:"document"`
	Version  int                `json:"version"`
	Page     int                `json:"page"`
	At       time.Time          `json:"at"`

	OtherVersions [2]int `json:"other_versions,omitzero"`
}

func (k savedPosition) layerID() meeting.LayerID {
	return meeting.LayerID{Item: k.Item, Document: k.Document}
}

func (s State) savedPositions() (positions, bookmarks []savedPosition) {
	for _, id := range slices.SortedStableFunc(maps.Keys(s.readingPositionByLayer), compareLayerIDs) {
		p := s.readingPositionByLayer[id]
		positions = append(positions, savedPosition{
			Item:          id.Item,
			Document:      id.Document,
			Version:       p.Version,
			Page:          p.Page,
			At:            p.At,
			OtherVersions: p.OtherVersions,
		})
	}

	for _, id := range slices.SortedStableFunc(maps.Keys(s.bookmarks), compareLayerIDs) {
		for _, p := range s.Bookmarks(id) {
			bookmarks = append(bookmarks, savedPosition{
				Item:          id.Item,
				Document:      id.Document,
				Version:       p.Version,
				Page:          p.Page,
				At:            p.At,
				OtherVersions: p.OtherVersions,
			})
		}
	}

	return positions, bookmarks
}

// restorePositions loads the saved positions and bookmarks that are within the limits.
func (s State) restorePositions(positions, bookmarks []savedPosition) State {
	s.readingPositionByLayer = make(map[meeting.LayerID]Position, len(positions))
	s.bookmarks = map[meeting.LayerID]map[pageKey]Position{}
	for _, k := range positions[:min(len(positions), MaxReadingPositions)] {
		if isValidPageNumber(k.Page) {
			s.readingPositionByLayer[k.layerID()] = Position{
				Version:       k.Version,
				Page:          k.Page,
				At:            k.At,
				OtherVersions: k.OtherVersions,
			}
		}
	}

	for _, k := range bookmarks[:min(len(bookmarks), MaxBookmarks)] {
		if !isValidPageNumber(k.Page) {
			continue
		}
		if s.bookmarks[k.layerID()] == nil {
			s.bookmarks[k.layerID()] = map[pageKey]Position{}
		}
		s.bookmarks[k.layerID()][pageKey{k.Version, k.Page}] = Position{
			Version:       k.Version,
			Page:          k.Page,
			At:            k.At,
			OtherVersions: k.OtherVersions,
		}
	}

	return s
}

func compareLayerIDs(a, b meeting.LayerID) int {
	return cmp.Or(cmp.Compare(a.Item, b.Item), cmp.Compare(a.Document, b.Document))
}

// Package notesummary derives the summary of a person's private notes, for screens and for its PDF. Collect finds the
// pages with notes, Entries describes one page, and Entry.Draw makes a picture. The package has no clock, randomness or
// I/O. Its results contain parts of documents, so callers must not store them.
package notesummary

import (
	"cmp"
	"maps"
	"slices"

	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/ink/reanchor"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/notes"
	"phonghop/shared/domain/official"
	"phonghop/shared/protocol"
)

// Item is an agenda item with the person's notes on it. The official documents of the whole meeting are in an Item with the
// ID official.RouteItem and no title.
type Item struct {
	ID            meeting.ItemID
	Number, Title string
	Points        []Point
	// Conclusion is the approved one, or "".
	Conclusion string
	Documents  []Document // those with notes
}

// IsEmpty reports whether the item has no notes.
func (i Item) IsEmpty() bool { return len(i.Points) == 0 && len(i.Documents) == 0 }

// Document is a document with notes.
type Document struct {
	ID    meeting.DocumentID
	Title string
	// IsConfidential means that nothing of its pages may be shown. A part of a page would lack the whole watermark.
	IsConfidential bool
	// IsFile means that it is not a document of the item, but a file such as the minutes or a submission.
	IsFile bool
	// IsReplaced means that State does not have the file, such as a draft that was submitted again. It has no title.
	IsReplaced bool
	Pages      []Page
}

// Page is a page with annotations or a bookmark.
type Page struct {
	meeting.PageRef
	Hash         string
	Strokes      []ink.Stroke // oldest first
	Warnings     []reanchor.Warning
	IsBookmarked bool
	// IsOnOldVersion means that the notes have not followed to the latest version. IsGone means that the comparison with it is known, so
	// their passage is gone or has no place for them.
	IsOnOldVersion, IsGone bool
	// IsWithheld means that this earlier version was recalled or erased, so nothing of the page may be shown.
	IsWithheld bool
}

// Source is one person's view of a meeting.
type Source struct {
	State  meeting.State
	Person meeting.PersonID
	Notes  notes.State
	Files  meeting.FileStates
}

// PagesOf returns the result of Source.Pages, which the caller may cache.
type PagesOf func(meeting.LayerID, meeting.Document) []Page

// Item returns an agenda item that the person may see, without its Number, recalled documents and erased files.
func (s Source) Item(id meeting.ItemID, pagesOf PagesOf) Item {
	item := Item{ID: id, Title: s.State.ItemDetails(id).Title}
	if c, _ := s.State.Contents[id].Conclusion(); !c.ApprovedAt.IsZero() {
		item.Conclusion = c.Text
	}

	for _, d := range s.State.Contents[id].Documents {
		pages := pagesOf(meeting.LayerID{Item: id, Document: d.ID}, d)
		if noted, ok := s.withPages(Document{ID: d.ID, Title: d.Title}, id, d.LatestVersion().Hash, pages); ok {
			item.Documents = append(item.Documents, noted)
		}
	}

	item.Points = s.pointsOf(id, item.Documents)
	item.Documents = append(item.Documents, s.files(id, pagesOf)...)
	return item
}

// Collect returns all items that the person may see, in agenda order.
func (s Source) Collect(pagesOf PagesOf) (out []Item) {
	numbers := s.State.ItemNumbers()
	for _, id := range s.State.Agenda {
		if s.State.MaySeeItem(s.Person, id) {
			item := s.Item(id, pagesOf)
			item.Number = numbers[id]
			out = append(out, item)
		}
	}

	if files := s.files(official.RouteItem, pagesOf); len(files) > 0 {
		out = append(out, Item{ID: official.RouteItem, Documents: files})
	}

	return out
}

// withPages adds the pages whose files were not recalled or erased. If the document has a latest version that was not, it keeps the
// person's own writing on the others. ok is false if there are no pages.
func (s Source) withPages(d Document, item meeting.ItemID, latestHash string, pages []Page) (_ Document, ok bool) {
	for _, p := range pages {
		if state := s.Files(item, p.Hash); state.Allows(meeting.FormEntry) {
			d.Pages = append(d.Pages, p)
			d.IsConfidential = d.IsConfidential || !state.Allows(meeting.FormExact)
		} else if s.Files(item, latestHash).Allows(meeting.FormEntry) {
			p.IsWithheld = true
			d.Pages = append(d.Pages, p)
		}
	}
	return d, len(d.Pages) > 0
}

// Pages returns a document's pages with notes: those of the latest version, and then those of earlier versions. toLatest
// returns the map from an earlier version, or the zero Map if it is unknown.
func (s Source) Pages(id meeting.LayerID, d meeting.Document, toLatest func(meeting.Version) reanchor.Map) []Page {
	latest := d.LatestVersion().Number
	pages := map[meeting.PageRef]Page{}
	mapByVersion := map[int]reanchor.Map{}

	mapFrom := func(version int) reanchor.Map {
		_, isKnown := mapByVersion[version]
		if v, ok := d.Version(version); ok && !isKnown && version < latest && s.Files(id.Item, v.Hash).Allows(meeting.FormEntry) {
			mapByVersion[version] = toLatest(v)
		}
		return mapByVersion[version]
	}

	add := func(version, page int, isBookmarked bool, strokes ...ink.Stroke) {
		if v, ok := d.Version(version); ok && page <= v.Pages {
			at := meeting.PageRef{Document: d.ID, Version: version, Page: page}
			pages[at] = Page{
				PageRef:        at,
				Hash:           v.Hash,
				Strokes:        append(pages[at].Strokes, strokes...),
				IsBookmarked:   isBookmarked,
				IsOnOldVersion: version != latest,
				IsGone:         len(mapByVersion[version].Pages) > 0 && !mapByVersion[version].Provisional,
			}
		}
	}

	strokes := ink.JoinVersions(s.Notes.LayersOf(id.Item, d)).StrokesOnPage(0)
	for _, stroke := range strokes {
		mapFrom(stroke.Version)
	}

	placed := reanchor.Place(strokes, latest, mapByVersion)
	for _, stroke := range strokes {
		parts := placed.Strokes[stroke.ID]
		if len(parts) == 0 {
			parts = []ink.Stroke{stroke}
		}
		for _, part := range parts {
			if part.Tool != ink.BlankPage {
				add(part.Version, part.Page, false, part)
			}
		}
	}

	for _, b := range s.bookmarksOf(id.Item, d) {
		if page := mapFrom(b.Version).MapPage(b.Page); page > 0 {
			b.Version = latest
			b.Page = page
		}
		add(b.Version, b.Page, true)
	}

	for _, w := range placed.Warnings {
		at := meeting.PageRef{Document: d.ID, Version: latest, Page: w.Page}
		if page, ok := pages[at]; ok {
			page.Warnings = append(page.Warnings, w)
			pages[at] = page
		}
	}

	return slices.SortedStableFunc(maps.Values(pages), func(a, b Page) int { return cmp.Or(b.Version-a.Version, a.Page-b.Page) })
}

// bookmarksOf numbers the versions of a file as ink.JoinVersions does.
func (s Source) bookmarksOf(item meeting.ItemID, d meeting.Document) (out []notes.Position) {
	for i, id := range d.LayerIDs(item) {
		for _, b := range s.Notes.Bookmarks(id) {
			if d.IsFile() {
				b.Version = i + 1
			}
			out = append(out, b)
		}
	}
	return out
}

// Overview describes the notes for a list of meetings. ok is false if there are none.
func (s Source) Overview(m protocol.MeetingSummary) (out protocol.MeetingNotes, ok bool) {
	out.Meeting = m
	for _, item := range s.Collect(func(id meeting.LayerID, d meeting.Document) []Page {
		return s.Pages(id, d, func(meeting.Version) reanchor.Map { return reanchor.Map{} })
	}) {
		out.AddText(s.Notes.TextOfPoints(item.ID))
		for _, d := range item.Documents {
			out.Pages += len(d.Pages)
			for _, p := range d.Pages {
				for _, stroke := range p.Strokes {
					out.AddText(stroke.Text)
				}
			}
		}
	}

	return out, out.Pages > 0 || out.Text != ""
}

package search

import (
	"cmp"
	"maps"
	"slices"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/notes"
	"phonghop/shared/protocol"
)

// NotedPages lists the pages on which a person has private annotations or a bookmark, in agenda and page order. It
// omits removed documents, and items that the person may no longer see.
func NotedPages(s meeting.State, who meeting.PersonID, own notes.State) (out []protocol.NotedPage) {
	for _, item := range s.Agenda {
		if !s.MaySeeItem(who, item) {
			continue
		}
		for _, d := range s.Contents[item].Documents {
			out = append(out, notedPagesOfDocument(item, d, own)...)
		}
	}
	return out
}

func notedPagesOfDocument(item meeting.ItemID, d meeting.Document, own notes.State) []protocol.NotedPage {
	layer, pages := meeting.LayerID{Item: item, Document: d.ID}, map[[2]int]protocol.NotedPage{}
	update := func(version, page int, change func(*protocol.NotedPage)) {
		p := pages[[2]int{version, page}]
		p.Item, p.Document, p.Title, p.Version, p.Page = string(item), string(d.ID), d.Title, version, page
		change(&p)
		pages[[2]int{version, page}] = p
	}
	for _, stroke := range own.Layer(layer).StrokesOnPage(0) {
		update(stroke.Version, stroke.Page, func(p *protocol.NotedPage) {
			if stroke.Text == "" {
				p.Strokes++
			} else {
				p.AddText(stroke.Text)
			}
		})
	}
	for _, b := range own.Bookmarks(layer) {
		update(b.Version, b.Page, func(p *protocol.NotedPage) { p.Bookmarked = true })
	}
	return slices.SortedFunc(maps.Values(pages), func(a, b protocol.NotedPage) int {
		return cmp.Or(cmp.Compare(a.Page, b.Page), cmp.Compare(a.Version, b.Version))
	})
}

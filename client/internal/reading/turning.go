package reading

import (
	"slices"

	"phonghop/client/internal/agenda"
	"phonghop/client/internal/session"
	"phonghop/shared/meeting"
)

// Reader is the screen where a page is read.
func (c *Reading) Reader(id string) ReaderView {
	c.mu.Lock()
	f := c.follow(id)
	c.mu.Unlock()
	v := c.device.Seen()
	out := readerView(v, id, f, c.device.Now())
	out.HadRole = c.agenda.HadRole(id, v.Meetings[id].Current)
	return c.withPlaces(id, out)
}

// TurnPage goes forward or back by delta pages within the document. Where the
// person presents and follows, it turns the page for everybody; else for
// himself alone.
func (c *Reading) TurnPage(id string, delta int) (code string) {
	v := c.Reader(id)
	return c.turn(id, v, v.Page+delta)
}

// ShowPage is TurnPage to a page by its number, from 1. Numbers out of bounds
// go to the first or last page.
func (c *Reading) ShowPage(id string, page int) (code string) {
	return c.turn(id, c.Reader(id), page)
}

func (c *Reading) turn(id string, v ReaderView, page int) string {
	page = min(max(page, 1), v.Pages)
	if v.Spot.IsZero() || page == v.Page {
		return ""
	}
	if v.Last > 0 && page > v.Last {
		return codeTogether
	}
	if v.CanTurnForAll {
		to := v.Spot
		to.Place.Page = page
		code := c.device.Submit(id, to.Item, meeting.ShowPage{Item: to.Item, PageRef: to.Place})
		if code == "" {
			c.mu.Lock()
			c.went(id, v.Spot, to)
			c.mu.Unlock()
		}
		return code
	}
	c.move(id, func(f Follow) Follow { return f.Turn(page) })
	return ""
}

// OpenDocument reads a document of an item from a page on, by oneself;
// version 0 means the newest. What is not there, or not for this person, is
// refused with not_found.
func (c *Reading) OpenDocument(id string, item meeting.ItemID, doc meeting.DocumentID, version, page int) (code string) {
	s := c.device.Seen().Meetings[id]
	to := agenda.Readable(s, agenda.Spot{Item: item, Place: meeting.PageRef{Document: doc, Version: version, Page: max(page, 1)}})
	if to.IsZero() {
		return string(meeting.NotFound)
	}
	c.move(id, func(f Follow) Follow { return f.Open(to) })
	return ""
}

// BackToPresenter follows the presenter again.
func (c *Reading) BackToPresenter(id string) { c.move(id, Follow.Return) }

// PresentThis puts the page being read up for everybody, and follows it.
func (c *Reading) PresentThis(id string) (code string) {
	at := c.Reader(id).Spot
	if at.IsZero() {
		return string(meeting.NotFound)
	}
	if code := c.device.Submit(id, at.Item, meeting.ShowPage{Item: at.Item, PageRef: at.Place}); code != "" {
		return code
	}
	c.move(id, Follow.Return)
	return ""
}

// PresentNewest puts the newest version of the presented document up for
// everybody, on the page that has what is on this one: whoever turns the pages.
func (c *Reading) PresentNewest(id string) (code string) {
	v := c.Reader(id)
	if !v.CanTurnForAll {
		return string(meeting.NotAllowed)
	}
	return c.PresentPlace(id, c.inNewest(id, v.Spot))
}

// PresentPlace puts any place of the running item up for everybody; version
// 0 means the newest.
func (c *Reading) PresentPlace(id string, at agenda.Spot) (code string) {
	return c.device.Submit(id, at.Item, meeting.ShowPage{Item: at.Item, PageRef: at.Place})
}

// ShowPart tells the others which part of the presented page the presenter
// looks at: upper edge and height as fractions of the page's height. It may be
// called as often as the view moves; it does nothing for others than the
// presenter.
func (c *Reading) ShowPart(id string, top, height float64) {
	v := c.Reader(id)
	if in := c.device.Stay(); in != nil && v.CanTurnForAll && top == top && height == height {
		in.Session.ShowPart(id, v.Spot.Item, session.Part{Place: v.Spot.Place, Top: min(max(top, 0), 1), Height: min(max(height, 0), 1)})
	}
}

// OnWall is how much of an upright page's height the room's big screen shows
// at a time: there the text is as wide as the wall, so that it is read from the
// last row. Lying pages it shows whole.
const OnWall = 0.35

// Upright reports whether the presented page is higher than it is wide. What
// is not known yet counts as one: office papers are.
func (c *Reading) Upright(id string) bool {
	at := c.Reader(id).Presenting.Spot
	d, ok := c.device.Seen().Meetings[id].Contents[at.Item].Document(at.Place.Document)
	i := slices.IndexFunc(d.Versions, func(v meeting.Version) bool { return v.Number == at.Place.Version })
	if !ok || i < 0 {
		return !at.IsZero()
	}
	doc, _ := c.Document(id, at.Item, d.Versions[i].Hash)
	if doc == nil {
		return true
	}
	w, h := doc.PageSize(at.Place.Page)
	return h > w
}

// ScrollWall has the big screen show the presented page from a height on, as a
// fraction of the page's: for who turns pages without having them before him.
func (c *Reading) ScrollWall(id string, top float64) {
	p := c.Reader(id).Presenting
	if in := c.device.Stay(); in != nil && p.IsMe && !p.Spot.IsZero() {
		in.Session.ShowPart(id, p.Spot.Item, session.Part{Place: p.Spot.Place, Top: min(max(top, 0), 1-OnWall), Height: OnWall})
	}
}

package reader

import (
	"slices"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/agenda"
	"phonghop/shared/domain/meeting"
)

// Reader returns the view model of the reader for a meeting.
func (c *ReaderService) Reader(id string) ReaderView {
	c.mu.Lock()
	f := c.updateFollowState(id)
	c.mu.Unlock()
	v := c.device.SessionView()
	out := readerView(v, id, f, c.device.Now())
	out.HasPresented = c.agenda.HasPresented(id, v.Meetings[id].Current)
	return c.withNavigation(id, out)
}

// TurnPage moves by delta pages within the document. If the user is presenting and following, the page turns for
// everyone.
func (c *ReaderService) TurnPage(id string, delta int) (code string) {
	v := c.Reader(id)
	return c.goToPage(id, v, v.Page+delta)
}

// ShowPage is like TurnPage with a 1-based page number, which is clamped to the document.
func (c *ReaderService) ShowPage(id string, page int) (code string) {
	return c.goToPage(id, c.Reader(id), page)
}

func (c *ReaderService) goToPage(id string, v ReaderView, page int) string {
	page = min(max(page, 1), v.Pages)
	if v.Position.IsZero() || page == v.Page {
		return ""
	}
	if v.MaxPage > 0 && page > v.MaxPage {
		return codeFollowersHeld
	}
	if v.CanTurnForAll {
		to := v.Position
		to.Place.Page = page
		code := c.device.Submit(id, to.Item, meeting.ShowPage{Item: to.Item, PageRef: to.Place})
		if code == "" {
			c.mu.Lock()
			c.recordNavigation(id, v.Position, to)
			c.mu.Unlock()
		}
		return code
	}
	c.navigate(id, func(f FollowState) FollowState { return f.TurnTo(page) })
	return ""
}

// OpenDocument opens a document at a page for this user only. Version 0 means the latest. It returns not_found if the
// document is missing or hidden.
func (c *ReaderService) OpenDocument(id string, item meeting.ItemID, doc meeting.DocumentID, version, page int) (code string) {
	s := c.device.SessionView().Meetings[id]
	to := agenda.ResolvePosition(s, agenda.Position{Item: item, Place: meeting.PageRef{Document: doc, Version: version, Page: max(page, 1)}})
	if to.IsZero() {
		return string(meeting.NotFound)
	}
	c.navigate(id, func(f FollowState) FollowState { return f.Open(to) })
	return ""
}

// BackToPresenter resumes following the presenter.
func (c *ReaderService) BackToPresenter(id string) { c.navigate(id, FollowState.Rejoin) }

// PresentThis presents the current page to everyone and resumes following.
func (c *ReaderService) PresentThis(id string) (code string) {
	at := c.Reader(id).Position
	if at.IsZero() {
		return string(meeting.NotFound)
	}
	if code := c.device.Submit(id, at.Item, meeting.ShowPage{Item: at.Item, PageRef: at.Place}); code != "" {
		return code
	}
	c.navigate(id, FollowState.Rejoin)
	return ""
}

// PresentNewest presents the latest version of the presented document at the corresponding page. The user must control
// the presentation.
func (c *ReaderService) PresentNewest(id string) (code string) {
	v := c.Reader(id)
	if !v.CanTurnForAll {
		return string(meeting.NotAllowed)
	}
	return c.PresentPosition(id, c.mapToLatest(id, v.Position))
}

// PresentPosition presents any page of the running item. Version 0 means the latest.
func (c *ReaderService) PresentPosition(id string, at agenda.Position) (code string) {
	return c.device.Submit(id, at.Item, meeting.ShowPage{Item: at.Item, PageRef: at.Place})
}

// ShareViewport broadcasts the presenter's viewport, given as fractions of the page height. It may be called on every
// scroll, and does nothing unless the user is presenting.
func (c *ReaderService) ShareViewport(id string, top, height float64) {
	v := c.Reader(id)
	if in := c.device.CurrentLogin(); in != nil && v.CanTurnForAll && top == top && height == height {
		in.Session.SendViewport(id, v.Position.Item, session.Viewport{Place: v.Position.Place, Top: min(max(top, 0), 1), Height: min(max(height, 0), 1)})
	}
}

// ProjectorViewportHeight is the fraction of a portrait page that the projector shows at once. The page fills the
// screen's width, so it is legible from the back row. Landscape pages are shown whole.
const ProjectorViewportHeight = 0.35

// IsPresentedPagePortrait reports whether the presented page is taller than it is wide. A page of unknown size counts
// as portrait.
func (c *ReaderService) IsPresentedPagePortrait(id string) bool {
	at := c.Reader(id).Presenting.Position
	d, ok := c.device.SessionView().Meetings[id].Contents[at.Item].Document(at.Place.Document)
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

// ScrollProjector scrolls the projector to top, a fraction of the page height. It is for presenters who do not have
// the page on their own screen.
func (c *ReaderService) ScrollProjector(id string, top float64) {
	p := c.Reader(id).Presenting
	if in := c.device.CurrentLogin(); in != nil && p.IsMe && !p.Position.IsZero() {
		in.Session.SendViewport(id, p.Position.Item, session.Viewport{Place: p.Position.Place, Top: min(max(top, 0), 1-ProjectorViewportHeight), Height: ProjectorViewportHeight})
	}
}

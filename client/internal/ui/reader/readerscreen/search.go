package readerscreen

import (
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/reader/docsearch"
	"phonghop/client/internal/ui/reader/pageview"
)

func newSearchScreen(a *Area, meetingID string) *docsearch.Screen {
	panel := docsearch.New(a.Shell, a.Search, meetingID, func() string { return "" }, func(index int, h reader.SearchHit) {
		at := h.Position.Place
		if h.Official.Type != "" {
			a.OpenOfficial(meetingID, h.Official, at.Page)
			return
		}

		if err := a.Reader.OpenDocument(meetingID, h.Position.Item, at.Document, at.Version, at.Page); err != nil {
			a.Shell.ShowCommandResult(err)
			return
		}

		r := newPage(a, meetingID)
		r.documentFinder.CurrentHitIndex = index
		a.Shell.Push(r)
	})

	panel.SearchAllDocuments = true
	panel.OpenItem = a.OpenItem
	return docsearch.NewScreen(a.Shell, panel, meetingID)
}

func (r *Page) newFinder() *docsearch.SearchPanel {
	if r.isIndependent() {
		shown := func() (display.Document, reader.View) { return r.doc, r.readerView }
		return docsearch.NewForDocument(r.annotator.ctx, r.Shell, shown, r.openSearchHit)
	}
	f := docsearch.New(r.Shell, r.Search, r.meetingID, func() string { return r.readerView.DocumentHash }, r.openSearchHit)
	f.OpenItem = r.OpenItem
	return f
}

// StartSearch opens the search panel and focuses its field.
func (r *Page) StartSearch() {
	if r.openSidePanel != searchPanel {
		r.togglePanel(searchPanel)
	}
	r.documentFinder.FocusQueryField()
}

// openSearchHit navigates to a search hit. In a narrow window it closes the panel to show the page.
func (r *Page) openSearchHit(_ int, h reader.SearchHit) {
	a := r.Area
	if h.Official.Type != "" {
		a.OpenOfficial(r.meetingID, h.Official, h.Position.Place.Page)
		return
	}

	if (r.openSidePanel == searchPanel || r.openSidePanel == commentsPanel) && r.panelCoversPage() {
		r.openSidePanel = noPanel
	}

	r.reflow.Enabled = false // hits are highlighted only on the page image
	at := h.Position.Place
	var err error
	switch {
	case h.Hash != r.readerView.DocumentHash:
		err = r.cursor.Open(h.Position)
	case at.Page != r.readerView.Page:
		err = r.cursor.ShowPage(at.Page)
	}

	a.Shell.ShowCommandResult(err)
	a.Shell.Redraw()
	r.scrollToHit(h)
}

// OpenAtHit is like Open, and scrolls to the first hit on that page once the running search has found it.
func (a *Area) OpenAtHit(meetingID string) {
	r := newPage(a, meetingID)
	r.hitPage = r.cursor.View().Position
	a.Shell.Push(r)
}

// selectFirstHit completes OpenAtHit, unless the user has left the page or begun to write.
func (r *Page) selectFirstHit() {
	if r.hitPage != r.readerView.Position || r.annotator.isHolding {
		r.hitPage = agenda.Position{}
		return
	}
	if h, ok := r.documentFinder.SelectFirstHitOn(r.documentHash, r.readerView.Page); ok {
		r.hitPage = agenda.Position{}
		r.scrollToHit(h)
	}
}

// updateHighlights highlights the search hits on the visible pages.
func (r *Page) updateHighlights() {
	r.pageView.SetHighlights(r.readerView.Page, r.highlightsOnPage(r.readerView.Page))
	for _, l := range r.pageView.AdjacentPageViews() {
		l.SetHighlights(l.Page(), r.highlightsOnPage(l.Page()))
	}
}

// highlightsOnPage returns the highlights for a page: changes, search hits, and the marker that shows the presenter which
// part of the page is on the projector.
func (r *Page) highlightsOnPage(page int) []pageview.Highlight {
	marks := append(r.projectedAreaHighlight(page), r.changes.Highlights(page)...)
	for i, h := range r.documentFinder.View.Hits() {
		if h.Hash != r.documentHash || h.Position.Place.Page != page {
			continue
		}
		for _, b := range h.LineRectangles {
			marks = append(marks, pageview.Highlight{Rect: display.PageRectOf(b), IsCurrent: i == r.documentFinder.CurrentHitIndex})
		}
	}

	return marks
}

// scrollToHit scrolls a hit into view if its page is shown.
func (r *Page) scrollToHit(h reader.SearchHit) {
	if h.Hash == r.documentHash && h.Position.Place.Page == r.pageView.Page() && len(h.LineRectangles) > 0 {
		r.pageView.ScrollIntoView(display.PageRectOf(h.LineRectangles[0]))
	}
}

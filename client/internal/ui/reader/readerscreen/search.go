package readerscreen

import (
	"context"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/reader/docsearch"
	"phonghop/client/internal/ui/reader/pageview"
	"phonghop/client/internal/ui/shell"
)

// searchHighlights shows the hits of a search on the page.
type searchHighlights struct {
	*readerCore
	env    shell.Env
	reflow *reflowView

	finder  *docsearch.SearchPanel
	hitPage agenda.Position // see OpenAtHit
}

// newSearchHighlights returns the search of a reader. ctx ends with the reader.
func newSearchHighlights(ctx context.Context, core *readerCore, env shell.Env, reflow *reflowView) *searchHighlights {
	s := &searchHighlights{readerCore: core, env: env, reflow: reflow}
	if s.position.isIndependent() {
		shown := func() (display.Document, reader.View) { return s.documents.current(), *s.position.current() }
		s.finder = docsearch.NewForDocument(ctx, s.shell, shown, s.openHit)
		return s
	}

	s.finder = docsearch.New(s.shell, env.Reader, s.meetingID, func() string { return s.position.current().DocumentHash }, s.openHit)
	return s
}

// searchPanel returns the panel with the query and the list of hits.
func (s *searchHighlights) searchPanel() *docsearch.SearchPanel { return s.finder }

// searchState is the visible state of the search.
type searchState struct {
	Results                        reader.SearchView
	CurrentHitIndex, MaxListedHits int
}

// loadHits loads the results so far, and returns the visible state.
func (s *searchHighlights) loadHits() searchState {
	results := s.finder.Model()
	return searchState{Results: results, CurrentHitIndex: s.finder.CurrentHitIndex, MaxListedHits: s.finder.MaxListedHits}
}

// resumeSearch opens the search panel and focuses its field.
func (s *searchHighlights) resumeSearch() {
	s.panels.open(searchPanel)
	s.finder.FocusQueryField()
}

// StartSearch is like resumeSearch, but does not return to the hits in other documents.
func (s *searchHighlights) StartSearch() {
	s.resumeSearch()
	s.finder.SearchAllDocuments = false
	s.finder.Search()
}

// searchAllDocuments opens the search panel and searches all documents of the meeting for phrase.
func (s *searchHighlights) searchAllDocuments(phrase string) {
	s.panels.open(searchPanel)
	s.finder.SearchAllDocuments = true
	s.finder.QueryField.SetText(phrase)
	s.finder.Search()
}

// openHit navigates to a search hit. In a narrow window it closes the panel to show the page.
func (s *searchHighlights) openHit(_ int, h reader.SearchHit) {
	if h.Official.Type != "" {
		s.env.Shell.Go(route.OfficialDocument{Meeting: s.meetingID, Ref: h.Official, Page: h.Position.Place.Page})
		return
	}

	if (s.panels.current() == searchPanel || s.panels.current() == commentsPanel) && s.panels.coversPage() {
		s.panels.dismiss()
	}

	s.reflow.disable() // hits are highlighted only on the page image
	at := h.Position.Place
	var err error
	switch {
	case h.Hash != s.position.current().DocumentHash:
		err = s.position.Open(h.Position)
	case at.Page != s.position.current().Page:
		err = s.position.ShowPage(at.Page)
	}

	s.shell.ShowCommandResult(err)
	s.shell.Redraw()
	s.scrollToHit(h)
}

// selectHit makes a hit the current one without going to its page.
func (s *searchHighlights) selectHit(index int) { s.finder.CurrentHitIndex = index }

// awaitHit makes selectFirstHit look for a hit on the cursor's page.
func (s *searchHighlights) awaitHit() { s.hitPage = s.position.View().Position }

// selectFirstHit completes OpenAtHit, unless the user has left the page or begun to write.
func (s *searchHighlights) selectFirstHit() {
	if s.hitPage != s.position.current().Position || s.position.isHeld() {
		s.hitPage = agenda.Position{}
		return
	}
	if h, ok := s.finder.SelectFirstHitOn(s.documents.hash(), s.position.current().Page); ok {
		s.hitPage = agenda.Position{}
		s.scrollToHit(h)
	}
}

// highlights returns the marks for the hits on a page.
func (s *searchHighlights) highlights(page int) (marks []pageview.Highlight) {
	for i, h := range s.finder.View.Hits() {
		if h.Hash != s.documents.hash() || h.Position.Place.Page != page {
			continue
		}
		for _, b := range h.LineRectangles {
			marks = append(marks, pageview.Highlight{Rect: display.PageRectOf(b), IsCurrent: i == s.finder.CurrentHitIndex})
		}
	}

	return marks
}

func (s *searchHighlights) scrollToCurrentHit() {
	hits := s.finder.View.Hits()
	if i := s.finder.CurrentHitIndex; i >= 0 && i < len(hits) {
		s.scrollToHit(hits[i])
	}
}

// scrollToHit scrolls a hit into view if its page is shown.
func (s *searchHighlights) scrollToHit(h reader.SearchHit) {
	if h.Hash == s.documents.hash() && h.Position.Place.Page == s.pageView.Page() && len(h.LineRectangles) > 0 {
		s.pageView.ScrollIntoView(display.PageRectOf(h.LineRectangles[0]))
	}
}

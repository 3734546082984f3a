package screen

import (
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/ui/kit/pageview"
	"phonghop/client/internal/ui/kit/theme"
)

// openSearch opens the search panel and focuses its field.
func (r *readerPage) openSearch() {
	if r.panel != searchPanel {
		r.togglePanel(searchPanel)
	}
	r.finder.focus()
}

// openHit navigates to a search hit. In a narrow window it closes the panel to show the page.
func (r *readerPage) openHit(_ int, h reader.SearchHit) {
	s := r.shell
	if r.panel == searchPanel && s.window.Canvas().Size().Width < theme.Scaled(minWideWidth) {
		r.panel = noPanel
	}
	r.reflow.on = false // hits are highlighted only on the page image
	at := h.Position.Place
	var code string
	switch {
	case h.Hash != r.data.Hash:
		code = s.actions.OpenDocument(r.id, h.Position.Item, at.Document, at.Version, at.Page)
	case at.Page != r.data.Page:
		code = s.actions.ShowPage(r.id, at.Page)
	}
	s.showResult(code)
	s.redraw()
	r.scrollToHit(h)
}

// updateHighlights highlights the search hits on the visible pages.
func (r *readerPage) updateHighlights() {
	r.page.SetHighlights(r.data.Page, r.highlightsOn(r.data.Page))
	for _, l := range r.page.Subviews() {
		l.SetHighlights(l.Page(), r.highlightsOn(l.Page()))
	}
}

// highlightsOn returns the search highlights and the projector marker of a page.
func (r *readerPage) highlightsOn(page int) []pageview.Highlight {
	marks := r.projectorMarker(page)
	for i, h := range r.finder.data.Hits() {
		if h.Hash != r.hash || h.Position.Place.Page != page {
			continue
		}
		for _, b := range h.Boxes {
			marks = append(marks, pageview.Highlight{Rect: boxToRect(b), Current: i == r.finder.current})
		}
	}
	return marks
}

// scrollToHit scrolls a hit into view if its page is shown.
func (r *readerPage) scrollToHit(h reader.SearchHit) {
	if h.Hash == r.hash && h.Position.Place.Page == r.page.Page() && len(h.Boxes) > 0 {
		r.page.Reveal(boxToRect(h.Boxes[0]))
	}
}

func boxToRect(box [4]float64) pageview.PageRect {
	return pageview.PageRect{X: float32(box[0]), Y: float32(box[1]), W: float32(box[2] - box[0]), H: float32(box[3] - box[1])}
}

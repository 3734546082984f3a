package readerscreen

import (
	"slices"

	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/reader/pageview"
	"phonghop/shared/domain/meeting"
)

// pageDisplay keeps the page view in step with the reading position.
type pageDisplay struct {
	*readerCore
	recent         *recentDocuments
	ink            *inkLayer
	navigator      *areaNavigator
	search         *searchHighlights
	paper          *writingSpace
	follower       *viewportFollower
	projector      *viewportSender
	text           *textLayer
	changes        *changePanel
	hostHighlights func(page int) []pageview.Highlight // see display.ReaderOptions; may be nil
	layout         *pageLayout

	shownPassage [][4]float64
	shownDoc     display.Document // current source of the page view
	shownLayer   meeting.LayerID  // the document in the page view
}

// update updates the page view to the current document and page.
func (d *pageDisplay) update() {
	doc := d.documents.current()
	if doc == nil {
		d.saveViewport()
		d.pageView.SetSource(nil, 1)
		d.shownDoc = nil
		return
	}

	d.layout.apply()
	switch {
	case d.shownDoc != doc:
		d.showDocument(doc)
	case d.pageView.Page() != d.position.current().Page:
		d.pageView.SetPage(d.position.current().Page)
		d.follower.resume()
		d.projector.moveToTop()
	}

	d.scrollToRequestedArea()
	d.scrollToNewPassage()
	d.search.selectFirstHit()
	d.projector.sendIfMoved()
	d.updateHighlights()
	d.text.show()
}

// showDocument replaces the document of the page view, and restores its zoom and scroll position.
func (d *pageDisplay) showDocument(doc display.Document) {
	d.saveViewport()
	d.shownDoc = doc
	d.layout.chooseInitialFitMode()
	d.pageView.SetSource(doc, d.position.current().Page)

	if !d.position.isIndependent() {
		d.shownLayer = agenda.LayerAt(d.position.current().Position)
	}

	saved, _ := d.recent.viewport(d.meetingID, d.shownLayer)
	d.pageView.RestoreViewport(saved)
	d.search.scrollToCurrentHit()
}

// saveViewport remembers the zoom and scroll position of the document in the page view.
func (d *pageDisplay) saveViewport() {
	if d.shownLayer.Document != "" {
		d.recent.save(d.meetingID, d.shownLayer, d.pageView.Viewport())
		d.shownLayer = meeting.LayerID{}
	}
}

// scrollToRequestedArea completes ShowArea.
func (d *pageDisplay) scrollToRequestedArea() {
	const maxHeight = 200 // points
	box, ok := d.navigator.takeRequest()
	if !ok {
		return
	}

	if w, _ := d.documents.current().PageSize(d.position.current().Page); box.MaxX > float64(w)+1 && !d.paper.showsMargin() {
		d.ink.unfoldMargin()
		d.layout.apply()
	}

	d.pageView.ScrollIntoView(display.PageRectOf([4]float64{box.MinX, box.MinY, box.MaxX, min(box.MaxY, box.MinY+maxHeight)}))
}

// scrollToNewPassage shows a passage that a speaker has just pointed out.
func (d *pageDisplay) scrollToNewPassage() {
	v := d.position.current()
	if len(v.Passage) > 0 && !slices.Equal(v.Passage, d.shownPassage) && !d.position.isHeld() {
		d.pageView.ScrollIntoView(display.PageRectOf(v.Passage[0]))
	}
	d.shownPassage = v.Passage
}

// updateHighlights sets the highlights of the visible pages.
func (d *pageDisplay) updateHighlights() {
	d.pageView.SetHighlights(d.position.current().Page, d.highlightsOnPage(d.position.current().Page))
	for _, l := range d.pageView.AdjacentPageViews() {
		l.SetHighlights(l.Page(), d.highlightsOnPage(l.Page()))
	}
}

// highlightsOnPage returns the highlights for a page: changes, search hits, and the marker that shows the presenter which
// part of the page is on the projector.
func (d *pageDisplay) highlightsOnPage(page int) []pageview.Highlight {
	marks := append(d.projector.highlights(page), d.changes.Highlights(page)...)
	if v := d.position.current(); page == v.Page {
		marks = append(marks, display.PassageHighlights(v.Passage)...)
		if v.Position == d.navigator.framedPage {
			marks = append(marks, display.PassageHighlights(d.navigator.frames)...)
		}
	}
	if d.hostHighlights != nil {
		marks = append(marks, d.hostHighlights(page)...)
	}
	return append(marks, d.search.highlights(page)...)
}

package readerscreen

import (
	"reflect"

	"fyne.io/fyne/v2"
)

// barCache stores the reader's top and bottom bars and the model they were built from. It lets a page turn reuse
// the bars and update only the page number. Rebuilding the bars would take longer than drawing the page, and Fyne would
// keep the old bars in memory for a minute.
type barCache struct {
	*readerCore
	turner  *pageTurner
	toolbar *toolbar
	topBar  *topBar

	model            readerModel
	pageNumberLength int // length of the page number text, which affects the row width
	top, bottom      fyne.CanvasObject
}

// reset makes the next draw build new bars.
func (c *barCache) reset() {
	c.top = nil
	c.bottom = nil
	c.toolbar.reset()
}

// draw returns the top and bottom bars for a model, either of which may be nil. It reuses the cached bars if only the page
// has changed.
func (c *barCache) draw(m *readerModel) (top, bottom fyne.CanvasObject) {
	if c.reuse(m) {
		return c.top, c.bottom
	}

	c.reset()
	c.model = modelForToolbars(*m)
	c.pageNumberLength = len(c.turner.pageNumberLabel())
	if !c.console.isOpen() && !c.window.isEmbedded() {
		c.top = c.topBar.build()
	}

	c.bottom = c.toolbar.build()
	return c.top, c.bottom
}

// reuse updates the cached bars and returns true if nothing but the page has changed since they were built.
func (c *barCache) reuse(m *readerModel) bool {
	if c.bottom == nil ||
		c.panels.isOpen() ||
		len(c.turner.pageNumberLabel()) != c.pageNumberLength ||
		!reflect.DeepEqual(modelForToolbars(*m), c.model) {
		return false
	}

	return c.toolbar.updatePage()
}

// modelForToolbars returns a copy of m with only the state that requires the toolbars to be rebuilt. The page number
// and the state of the page-turn buttons are left out.
func modelForToolbars(m readerModel) readerModel {
	v := &m.View
	v.Page = 0
	v.Position.Place.Page = min(v.Position.Place.Page, 1)
	v.HasPreviousPage = false
	v.HasNextPage = false
	v.CanGoBack = false
	v.CanGoForward = false

	if !v.IsAwayFromPresentedPage { // the back-to-presenter button is hidden
		v.Presenting.Position.Place.Page = min(v.Presenting.Position.Place.Page, 1)
	}

	m.TextLayer = textLayerState{HasComments: m.TextLayer.HasComments}
	return m
}

package readerscreen

import (
	"reflect"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/kit/widget"
)

// toolbarCache stores the reader's top and bottom bars and the model they were built from. It lets a page turn reuse
// the bars and update only the page number. Rebuilding the bars would take longer than drawing the page, and Fyne would
// keep the old bars in memory for a minute.
type toolbarCache struct {
	model            readerModel
	pageNumberLength int // length of the page number text, which affects the row width
	top, bottom      fyne.CanvasObject
	toolbar          *widget.Toolbar // part of bottom; built on first use
	pageTurnControls []pageTurnButtons
	surroundOnlyPage bool // the last Draw put nothing but the page view between the bars
}

// pageTurnButtons contains the page buttons of one toolbar variant. pageNumberButton shows the page number. It is nil
// if the variant has no space for it.
type pageTurnButtons struct {
	previous, next   *widget.IconButton
	pageNumberButton *widget.Button
}

func (t pageTurnButtons) update(r *Page) {
	t.previous.SetEnabled(r.readerView.HasPreviousPage)
	t.next.SetEnabled(r.readerView.HasNextPage || r.turnsToNextDocument())
	if t.pageNumberButton != nil {
		t.pageNumberButton.SetLabel(r.pageNumberLabel())
	}
}

// drawBars returns the top and bottom bars, either of which may be nil. It reuses the cached bars if only the page has
// changed.
func (r *Page) drawBars() (top, bottom fyne.CanvasObject) {
	if r.reuseBars() {
		return r.cachedToolbars.top, r.cachedToolbars.bottom
	}

	r.cachedToolbars = toolbarCache{model: modelForToolbars(r.lastModel), pageNumberLength: len(r.pageNumberLabel())}
	if !r.IsConsole() && !r.isEmbedded {
		r.cachedToolbars.top = r.topBar()
	}

	r.cachedToolbars.bottom = r.footer()
	return r.cachedToolbars.top, r.cachedToolbars.bottom
}

// reuseBars updates the cached bars and returns true if nothing but the page has changed since they were built.
func (r *Page) reuseBars() bool {
	c := &r.cachedToolbars
	if r.openSidePanel != noPanel ||
		len(r.pageNumberLabel()) != c.pageNumberLength ||
		len(c.pageTurnControls) == 0 ||
		!reflect.DeepEqual(modelForToolbars(r.lastModel), c.model) {
		return false
	}

	for _, t := range c.pageTurnControls {
		t.update(r)
	}

	return true
}

// UpdateInPlace implements shell.InPlaceUpdater for page turns.
func (r *Page) UpdateInPlace() bool {
	text := r.lastModel.TextLayer
	hasActionBar := text != textLayerState{Loaded: text.Loaded}
	if !r.cachedToolbars.surroundOnlyPage || hasActionBar || !r.reuseBars() {
		return false
	}
	r.showPage()
	return true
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

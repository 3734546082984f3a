package pageview

import (
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
)

// adjacentPages assigns a view to each page that is shown next to the current page. These views are not separate widgets.
// Their canvas objects are in a layer of the main view, so that it receives all input events.
type adjacentPages struct {
	// OnNewAdjacentView is called for each new view of a neighbouring page, before that view is first drawn.
	OnNewAdjacentView func(*PageView)
	// OnAdjacentViewsChanged is called when the set of neighbouring pages on display changes.
	OnAdjacentViewsChanged func()

	pages    *pageArrangement
	viewport *viewport
	newView  func() *PageView

	views             []*PageView // includes hidden views, which wait for reuse
	layer             *fyne.Container
	isRunningCallback bool
}

func newAdjacentPages(pages *pageArrangement, viewport *viewport, newView func() *PageView) adjacentPages {
	return adjacentPages{pages: pages, viewport: viewport, newView: newView}
}

// AdjacentPageViews returns the views that show the pages beside, above or below the current page. These views receive
// no input events.
func (a *adjacentPages) AdjacentPageViews() []*PageView {
	return slices.DeleteFunc(slices.Clone(a.views), (*PageView).isCanvasHidden)
}

// allViews is like AdjacentPageViews, but includes the hidden views. The result must not be modified.
func (a *adjacentPages) allViews() []*PageView { return a.views }

func (a *adjacentPages) buildLayer() fyne.CanvasObject {
	a.layer = container.NewWithoutLayout()
	return a.layer
}

// place gives a view to each page that is shown next to the current page, and positions these views.
func (a *adjacentPages) place() {
	pages := a.pages.adjacentPageNumbers(a.viewport.geometry())
	changed := false

	var free []*PageView
	at := map[int]*PageView{}
	for _, l := range a.views {
		if slices.Contains(pages, l.Page()) && !l.isCanvasHidden() {
			at[l.Page()] = l
		} else {
			free = append(free, l)
		}
	}

	for _, page := range pages {
		l := at[page]
		if l == nil {
			changed = true
			if len(free) == 0 {
				free = append(free, a.addView())
			}
			l = free[0]
			free = free[1:]
		}
		l.showAsAdjacent(page)
	}

	for _, l := range free {
		if !l.isCanvasHidden() {
			changed = true
			l.hideAsAdjacent()
		}
	}

	if changed && a.OnAdjacentViewsChanged != nil && !a.isRunningCallback {
		a.isRunningCallback = true
		a.OnAdjacentViewsChanged()
		a.isRunningCallback = false
	}
}

func (a *adjacentPages) addView() *PageView {
	l := a.newView()
	if a.OnNewAdjacentView != nil {
		a.OnNewAdjacentView(l)
	}

	objects := l.buildObjects()
	l.hideCanvas()
	a.views = append(a.views, l)
	a.layer.Add(objects)

	return l
}

// pageAt returns the number of the adjacent page that is shown at position pos of the view, or 0 if there is none.
func (a *adjacentPages) pageAt(pos fyne.Position) int {
	if !a.pages.hasSource() || a.viewport.contains(pos) {
		return 0
	}

	for _, l := range a.views {
		if !l.isCanvasHidden() && l.contains(pos) {
			return l.Page()
		}
	}

	return 0
}

// release stops the views' background work and frees their images. They can be reused.
func (a *adjacentPages) release() {
	for _, l := range a.views {
		l.releaseAsAdjacent()
	}
}

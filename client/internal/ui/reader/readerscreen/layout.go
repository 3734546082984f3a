package readerscreen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/reader/inkview"
	"phonghop/client/internal/ui/reader/pageview"
)

// minTwoPageWidth is the width at 100 % scale from which two pages side by side are readable.
const minTwoPageWidth = 900

// adjacentInkViews holds the read-only annotation layers of the pages next to the current one.
type adjacentInkViews map[*pageview.PageView]*inkview.View

// applyLayout applies the user's page layout, falling back to one page if the window is too small.
func (r *Page) applyLayout() {
	l := r.Shell.Preferences().Layout
	if l == pageview.TwoPages && r.Shell.Preferences().Cover {
		l = pageview.TwoPagesCover
	}
	if l != pageview.Continuous && !r.fitsTwoPages() || r.isPaired() {
		l = pageview.OnePage
	}

	r.pageView.SetLastPage(r.readerView.LastAllowedPage)
	r.pageView.SetRotation(r.Reader.DocumentRotation(r.documentHash))
	r.pageView.SetLayout(l)
	r.pageView.SetWritingSpace(r.annotator.writingSpace())
}

// fitsTwoPages reports whether the window is large enough for two readable pages side by side.
func (r *Page) fitsTwoPages() bool {
	size := r.Shell.Window.Canvas().Size()
	return size.Width >= theme.Scaled(minTwoPageWidth) && size.Width > size.Height && !r.isEmbedded
}

// initAdjacentPages sets up annotations and highlights for the pages next to the current one.
func (r *Page) initAdjacentPages() {
	r.adjacentInk = adjacentInkViews{}
	r.pageView.OnNewAdjacentView = func(l *pageview.PageView) { r.adjacentInk[l] = inkview.New(l, inkview.Callbacks{}) }
	r.pageView.OnAdjacentViewsChanged = func() {
		r.updateHighlights()
		r.showAdjacentInk()
	}
}

// showAdjacentInk shows the annotations of the pages next to the current one.
func (r *Page) showAdjacentInk() {
	for _, l := range r.pageView.AdjacentPageViews() {
		m := r.annotator.inkState
		m.Target.Page = l.Page()
		m.LiveStrokes = nil
		m.Laser = nil
		r.adjacentInk[l].Show(m)
	}
}

func (r *Page) closeAdjacentPages() {
	for _, v := range r.adjacentInk {
		v.Close()
	}
}

// layoutSelector builds the page layout choice.
func (r *Page) layoutSelector() fyne.CanvasObject {
	all := []pageview.PageLayout{pageview.OnePage, pageview.Continuous}
	names := []string{i18n.T("reader.layout_one"), i18n.T("reader.layout_rolling")}
	if r.fitsTwoPages() {
		all = append(all, pageview.TwoPages)
		names = append(names, i18n.T("reader.layout_two"))
	}

	at := 0
	for i, l := range all {
		if l == r.Shell.Preferences().Layout {
			at = i
		}
	}

	choice := input.NewChoice(names, at, func(i int) {
		p := r.Shell.Preferences()
		p.Layout = all[i]
		r.Shell.SetPreferences(p)
		r.applyLayout()
		if p.Layout == pageview.TwoPages {
			r.pageView.SetFitMode(pageview.FitPage)
		}
		r.Shell.Redraw()
	})

	parts := []fyne.CanvasObject{pane.WithLabelAbove("reader.layout", choice)}
	if r.Shell.Preferences().Layout == pageview.TwoPages && r.fitsTwoPages() {
		key := "reader.cover_alone"
		icon := icons.BookOpen
		if r.Shell.Preferences().Cover {
			key = "reader.cover_paired"
		}

		parts = append(parts, widget.NewButton(i18n.T(key), widget.ButtonTinted, func() {
			p := r.Shell.Preferences()
			p.Cover = !p.Cover
			r.Shell.SetPreferences(p)
			r.applyLayout()
			r.Shell.Redraw()
		}).WithIcon(icon))
	}

	return widget.Column(theme.Gap, parts...)
}

// pageNumberLabel returns the current page or page range, with the page count.
func (r *Page) pageNumberLabel() string {
	first, last := r.pageView.FacingPages()
	if first < last && r.doc != nil {
		return i18n.T("reader.pages_short", first, last, r.readerView.PageCount)
	}
	return i18n.T("reader.page_short", r.readerView.Page, r.readerView.PageCount)
}

// turnsToNextDocument reports whether the next page is in another document. One tap too many must not change the
// document of the whole room.
func (r *Page) turnsToNextDocument() bool {
	return r.nextDocument().ID != "" && !r.readerView.CanTurnPageForAll
}

// turnPages moves by delta pages. Pages shown side by side turn together.
func (r *Page) turnPages(delta int) {
	if delta > 0 && r.turnsToNextDocument() {
		r.openNextDocument()
		return
	}

	if first, last := r.pageView.FacingPages(); r.doc != nil && first < last {
		r.ShowPage(r.pageView.PageNumberAfterStep(delta))
		return
	}

	r.Shell.ShowCommandResult(r.cursor.TurnPage(delta))
}

// rotateButton returns the button that rotates the document by 90 degrees on this device only.
func (r *Page) rotateButton() fyne.CanvasObject {
	b := widget.NewButton(i18n.T("reader.rotate"), widget.ButtonTinted, func() {
		r.Reader.RotateDocument(r.documentHash)
		r.Shell.Redraw()
	}).WithIcon(icons.RotateCw)
	b.SetEnabled(r.doc != nil)
	return b
}

// isPresenterViewportVisible reports whether this user can see enough of the page area that the presenter is viewing.
func (r *Page) isPresenterViewportVisible() bool {
	p := r.readerView.Viewport
	if p == nil || r.doc == nil {
		return true
	}
	_, h := r.doc.PageSize(r.readerView.Page)
	seen := r.pageView.VisibleRect()
	top := float32(p.Top) * h
	return top >= seen.Y-0.05*h && top+min(float32(p.Height), 0.2)*h <= seen.Y+seen.H+0.05*h
}

// onUserScrolledOrZoomed handles a manual scroll or zoom. The reader then stops scrolling with the presenter and shows
// a button that jumps to the presenter's position.
func (r *Page) onUserScrolledOrZoomed() {
	r.noteTouch()
	r.sendViewport()
	if r.readerView.Presenting.UserIsPresenter || !r.readerView.IsFollowingPresenter {
		return
	}

	was := r.showsJumpToPresenterButton
	r.scrolledByUser = true

	r.showsJumpToPresenterButton = !r.isPresenterViewportVisible()
	if was != r.showsJumpToPresenterButton {
		r.Shell.Refresh()
	}
}

// jumpToPresenterViewport scrolls to the presenter's viewport at the current zoom and resumes following it.
func (r *Page) jumpToPresenterViewport() {
	r.scrolledByUser = false
	r.showsJumpToPresenterButton = false

	r.viewport = session.Viewport{}
	if p := r.readerView.Viewport; p != nil && r.doc != nil {
		_, h := r.doc.PageSize(r.readerView.Page)
		r.pageView.ScrollTo(float32(p.Top) * h)
		r.viewport = *p
	}

	r.Shell.Refresh()
}

// shareViewportButton returns the button with which the presenter shares or hides their viewport.
func (r *Page) shareViewportButton() fyne.CanvasObject {
	key := "presenter.hide_part"
	if r.isViewportPrivate {
		key = "presenter.show_part"
	}

	return widget.NewButton(i18n.T(key), widget.ButtonTinted, func() {
		if !r.isViewportPrivate {
			r.Reader.ShareViewport(r.meetingID, 0, 1) // the whole page
		}
		r.isViewportPrivate = !r.isViewportPrivate
		r.sendViewport()
		r.Shell.Redraw()
	}).WithIcon(icons.Eye)
}

// followPresenterViewport scrolls to the page area that the presenter is viewing, when the page is fitted to the
// window's width. If the user has scrolled or zoomed by hand, it does not scroll and instead shows a button that jumps
// to that area.
func (r *Page) followPresenterViewport() {
	p := r.readerView.Viewport
	if p == nil || *p == r.viewport || r.doc == nil || r.readerView.Presenting.UserIsPresenter {
		return
	}

	r.viewport = *p
	if r.scrolledByUser || r.pageView.FitMode() == pageview.FitFree {
		r.showsJumpToPresenterButton = !r.isPresenterViewportVisible()
		return
	}

	if r.pageView.FitMode() == pageview.FitWidth {
		_, h := r.doc.PageSize(r.readerView.Page)
		r.pageView.ScrollTo(float32(p.Top) * h)
	}
}

package pageview

import (
	"context"
	"errors"
	"image"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"
	fynewidget "fyne.io/fyne/v2/widget"

	"phonghop/client/internal/platform/pdfrender"
	"phonghop/client/internal/ui/kit/a11y"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// PageView displays a document page, sharp at any zoom, and handles gestures, keys and the mouse wheel. It never
// changes page itself: it calls OnPageTurn, and the owner responds with SetPage. Images are fetched and scaled in the
// background, while a stretched preview or a blank page is shown. During movement the existing image is stretched, and
// it is re-rendered when movement stops. Neighbouring pages are prefetched at the current zoom.
//
// Close stops the background work; a closed view stays blank.
type PageView struct {
	fynewidget.BaseWidget
	// OnPageTurn is called to request a turn to the given page. That page always exists and is never the current page.
	OnPageTurn func(page int)
	// OnTapped is called on a single tap.
	OnTapped func()
	// OnTappedAt receives a single tap before OnTapped, in page points. Returning true consumes the tap.
	OnTappedAt func(x, y float32) bool
	// OnViewportMoved is called when the user has changed the visible area. It is not called when the program changes
	// the area through a method.
	OnViewportMoved func(visible PageRect)
	// OnSelectionChanged is called when the text selection changes or is cleared.
	OnSelectionChanged func()
	// OnLoadFailed is called each time a page cannot be fetched and nothing is shown. The view itself displays an
	// error and a retry button.
	OnLoadFailed func(page int, err error)
	// PageText returns the text of the current page for screen readers. It may be nil.
	PageText func() []a11y.Description

	source   Source
	renderer *pageRenderer
	closed   bool
	page     int
	geometry pageGeometry

	fullResolutionRender    renderedPage         // rendering of the current page; empty until it is ready
	wholePageRender         renderedPage         // last bitmap of the whole current page, stretched while zooming
	bitmaps                 []pdfrender.Bitmap   // received by this view and its adjacent views, and not yet released
	prefetchedRendersByPage map[int]renderedPage // neighbouring pages, best quality only
	previewsByPage          map[int]*image.RGBA  // small images of the current page and its neighbours
	textRanges              textRangesByPageSize
	loadErr                 error

	space                WritingSpace
	colorMode            ColorMode
	rotation             rotation
	highlightPage        int
	highlights           []Highlight
	rectToScrollIntoView *PageRect // revealed as soon as the view has a size

	selection           textSelection
	links               pageLinks
	input               pageInput
	requestedScale      float32     // pixels per canvas unit of the last render request
	renderTimer         *time.Timer // delays re-rendering after a zoom
	lastWheelPageTurnAt time.Time   // when the wheel last turned the page
	wheelOverscroll     float32     // wheel distance past the page's edge
	drag                dragState
	isPinching          bool

	overlay Overlay
	objects pageObjects

	// OnNewAdjacentView is called for each new view of a neighbouring page, before that view is first drawn.
	// OnAdjacentViewsChanged is called when the set of neighbouring pages on display changes.
	OnNewAdjacentView      func(*PageView)
	OnAdjacentViewsChanged func()
	layout                 PageLayout
	maxPageNumberToShow    int         // last page to show, 0 for no limit
	parent                 *PageView   // set in adjacent views
	adjacentViews          []*PageView // views of the other pages
	reusableRendersByPage  map[int]renderedPage
	cachedPageOffsets      []float64
	lastScrolledToPage     int // page requested by scrolling
	isRunningCallback      bool
}

// pageObjects holds the view's canvas objects, from bottom to top: page background, loading text, stretched preview,
// sharp image, highlights and error panel.
type pageObjects struct {
	built               bool
	background          *canvas.Rectangle
	border              [4]*canvas.Rectangle
	loadingText         *widget.Text
	preview             *canvas.Image
	fullResolutionImage *canvas.Image
	writingSpace        *fyne.Container
	highlights          *fyne.Container
	selection           *fyne.Container
	links               *fyne.Container
	errorPanel          *fyne.Container
	container           *fyne.Container
	clip                *container.Clip
	adjacentViews       *fyne.Container // the adjacent views' clips
}

// NewPageView creates an empty view that fits whole pages with a margin of 12.
func NewPageView() *PageView {
	v := &PageView{page: 1, prefetchedRendersByPage: map[int]renderedPage{}, previewsByPage: map[int]*image.RGBA{}}
	v.geometry = pageGeometry{margin: theme.Scaled(theme.Gap), fitMode: FitPage}
	v.selection.clear()
	v.input.init(v)
	v.ExtendBaseWidget(v)
	return v
}

// SetSource shows a page of another document, or nothing if source is nil. The page number is clamped to the valid
// range.
func (v *PageView) SetSource(source Source, page int) {
	if v.closed {
		return
	}

	v.release()
	v.source = source
	v.loadErr = nil
	v.fullResolutionRender = renderedPage{}
	v.rectToScrollIntoView = nil
	v.cachedPageOffsets = nil
	v.reusableRendersByPage = nil
	v.lastScrolledToPage = 0
	v.textRanges = nil
	v.prefetchedRendersByPage = map[int]renderedPage{}
	v.previewsByPage = map[int]*image.RGBA{}
	v.releaseUnusedBitmaps()

	if source == nil {
		v.Refresh()
		return
	}

	v.startRenderer()
	v.page = v.clampPage(page)
	v.geometry = v.geometryFor(v.page)
	v.requestRender()
	v.Refresh()
}

// startRenderer starts a background renderer. The renderer's results are delivered on the main goroutine. They are
// ignored if the view has started a newer renderer in the meantime.
func (v *PageView) startRenderer() {
	var p *pageRenderer
	p = newPageRenderer(v.source, v.colorMode, v.rotation,
		func(done renderedPage) { mainthread.Do(func() { v.onRendered(p, done) }) },
		func(page int, err error) { mainthread.Do(func() { v.onRenderFailed(p, page, err) }) })
	if v.parent != nil {
		p.setCacheLimit(adjacentViewCacheBytes)
	}
	v.renderer = p
}

func (v *PageView) release() {
	if v.renderer != nil {
		v.renderer.close()
		v.renderer = nil
	}

	if v.renderTimer != nil {
		v.renderTimer.Stop()
	}

	v.wholePageRender = renderedPage{}
	v.input.release()
	v.closeAdjacentViews()
}

// Close cancels the background work and waits until all running calls to the Source have returned.
func (v *PageView) Close() {
	if v.closed {
		return
	}

	v.release()
	v.closed = true
	v.source = nil
	v.fullResolutionRender = renderedPage{}
	clear(v.prefetchedRendersByPage)
	v.releaseUnusedBitmaps()
	v.Refresh()
}

func (v *PageView) clampPage(page int) int { return min(max(page, 1), v.source.Pages()) }

// Page returns the current page number, starting at 1.
func (v *PageView) Page() int { return v.page }

// Pages returns the document's page count, or 0 if there is no document.
func (v *PageView) Pages() int {
	if v.source == nil {
		return 0
	}
	return v.source.Pages()
}

// Describe implements a11y.Describer.
func (v *PageView) Describe() (d a11y.Description) {
	if v.source == nil || v.parent != nil {
		return d
	}

	d = a11y.Description{Role: a11y.RolePage, Name: i18n.T("a11y.page", v.page, v.Pages())}
	if v.PageText != nil {
		d.Content = v.PageText()
	}

	d.Status = d.Name
	return d
}

// IsLoading implements a11y.Loader.
func (v *PageView) IsLoading() bool {
	return v.source != nil && v.loadErr == nil && v.fullResolutionRender.picture() == nil
}

// SetPage shows a page from its top, keeping the fit or zoom. The page number is clamped to the valid range.
func (v *PageView) SetPage(page int) {
	if v.source == nil {
		return
	}

	page = v.clampPage(page)
	if page == v.page {
		return
	}
	if v.fullResolutionRender.isBestQuality && v.fullResolutionRender.page == v.page {
		v.prefetchedRendersByPage[v.page] = v.fullResolutionRender
	}

	v.saveReusableRenders()
	g, stays := v.adjacentGeometry(page)
	if v.layout == Continuous && page != v.lastScrolledToPage || !stays {
		g = v.geometryFor(page)
	}

	v.page = page
	v.loadErr = nil
	v.wheelOverscroll = 0
	v.lastScrolledToPage = 0
	v.geometry = g
	v.geometry.clampZoomAndOffset()
	v.fullResolutionRender = v.cachedRender(page)
	v.evictDistantPages()
	v.requestRender()
	v.placeObjects()
	v.reusableRendersByPage = nil
	v.releaseUnusedBitmaps()
}

// evictDistantPages drops the images of pages that are not adjacent to the current one.
func (v *PageView) evictDistantPages() {
	for n := range v.prefetchedRendersByPage {
		if n < v.page-1 || n > v.page+1 {
			delete(v.prefetchedRendersByPage, n)
		}
	}

	for n := range v.previewsByPage {
		if n < v.page-1 || n > v.page+1 {
			delete(v.previewsByPage, n)
		}
	}
}

// Retry fetches the page again after a failure.
func (v *PageView) Retry() {
	v.loadErr = nil
	v.requestRender()
	v.placeObjects()
}

// FitMode returns the fit mode.
func (v *PageView) FitMode() FitMode { return v.geometry.fitMode }

// SetFitMode sets the fit mode; FitFree keeps the current zoom. Switching to FitWidth or FitText scrolls to the top.
func (v *PageView) SetFitMode(mode FitMode) {
	changed := v.geometry.fitMode != mode
	v.geometry.fitMode = mode
	if changed && (mode == FitWidth || mode == FitText) {
		v.geometry.offsetY = -v.geometry.margin
	}
	v.geometryChanged(true)
}

// SetMargin sets the margin around the page, at 100 % scale. The projector view uses 0.
func (v *PageView) SetMargin(margin float32) {
	v.geometry.margin = theme.Scaled(margin)
	v.geometryChanged(true)
}

// geometryChanged handles a change of the zoom or scroll position. It moves the existing image at once and requests a
// rendering of the missing area. If immediate is false, the request waits until the user pauses.
func (v *PageView) geometryChanged(immediate bool) {
	v.geometry.clampZoomAndOffset()
	if part := v.rectToScrollIntoView; part != nil && v.geometry.valid() {
		v.rectToScrollIntoView = nil
		v.ScrollIntoView(*part)
		return
	}

	v.placeObjects()
	if v.needsRender() {
		v.scheduleRender(immediate)
	}
}

func (v *PageView) requestRenderAsync() { mainthread.Do(v.requestRender) }

// requestRender asks the renderer for the current page and its neighbours.
func (v *PageView) requestRender() {
	if v.renderer == nil || !v.geometry.valid() {
		return
	}

	scale := v.scale()
	v.requestedScale = scale
	o := renderRequest{current: v.geometry.newRenderPlan(v.page, scale)}
	o.hasCurrentBitmap = v.fullResolutionRender.bitmap != nil && v.fullResolutionRender.covers(o.current, o.current.visible)
	o.hasCurrentImage = v.fullResolutionRender.img != nil &&
		v.fullResolutionRender.isBestQuality &&
		v.fullResolutionRender.covers(o.current, o.current.region)

	for _, n := range []int{v.page + 1, v.page - 1} {
		if n < 1 || n > v.source.Pages() || v.parent != nil || v.layout != OnePage {
			continue
		}
		g := v.geometryFor(n)
		plan := g.newRenderPlan(n, scale)
		if r, ok := v.prefetchedRendersByPage[n]; !ok || !r.covers(plan, g.visiblePixels(scale)) {
			o.prefetch = append(o.prefetch, plan)
		}
	}

	v.renderer.submit(o)
}

// scale returns pixels per canvas unit.
func (v *PageView) scale() float32 {
	if v.parent != nil {
		return v.parent.scale()
	}

	c := fyne.CurrentApp().Driver().CanvasForObject(v)
	if c == nil {
		return 1
	}

	const far = 1000
	x, _ := c.PixelCoordinateForPosition(fyne.NewPos(far, 0))
	return max(float32(x)/far, 0.1)
}

// onRendered receives a result from a renderer.
func (v *PageView) onRendered(renderer *pageRenderer, result renderedPage) {
	if result.bitmap != nil {
		v.root().bitmaps = append(v.root().bitmaps, result.bitmap)
		defer v.root().releaseUnusedBitmaps()
	}

	if renderer != v.renderer || v.closed || result.page < v.page-1 || result.page > v.page+1 {
		return
	}
	if result.bitmap != nil {
		result.bitmap.Upload() // now, so that turning to a prefetched page has nothing left to do
	}

	if result.preview != nil {
		v.previewsByPage[result.page] = result.preview
		v.updateTextSpan(result.page)
	}

	if result.page != v.page {
		if result.isBestQuality || result.sourceWidth >= ImageWidthLarge {
			v.prefetchedRendersByPage[result.page] = result
		}
		return
	}

	if result.picture() == nil {
		if v.objects.built && v.objects.preview.Hidden && !v.needsRender() {
			return // the preview would not be visible
		}
		v.loadErr = nil
		v.placeObjects()
		return
	}

	plan := v.geometry.newRenderPlan(v.page, v.scale())
	if result.pageWidth != plan.pageWidth || result.pageHeight != plan.pageHeight {
		v.placeObjects()
		return
	}

	v.fullResolutionRender = result
	v.loadErr = nil
	v.placeObjects()
}

// failedPageRetryDelay is the pause between attempts to load a page while its error is shown.
var failedPageRetryDelay = 3 * time.Second

func (v *PageView) onRenderFailed(renderer *pageRenderer, page int, err error) {
	if renderer != v.renderer || page != v.page || errors.Is(err, context.Canceled) {
		return
	}

	if v.fullResolutionRender.page != page && v.previewsByPage[page] == nil {
		v.loadErr = err
		v.placeObjects()
		v.requestRenderAfter(failedPageRetryDelay) // the network may return, or the PDF may arrive
		if v.OnLoadFailed != nil {
			v.OnLoadFailed(page, err)
		}
	}
}

// MinSize implements fyne.CanvasObject. The page adapts to any size.
func (v *PageView) MinSize() fyne.Size { return fyne.NewSize(120, 120) }

// CreateRenderer implements fyne.Widget.
func (v *PageView) CreateRenderer() fyne.WidgetRenderer {
	v.buildObjects()
	layout := func(size fyne.Size) {
		if (size.Width <= 0 || size.Height <= 0) && v.geometry.valid() {
			return // a new parent has no size yet; losing the page for that moment would end the stroke under the pen
		}

		render.Place(v.objects.clip, 0, 0, size.Width, size.Height)
		if v.geometry.viewWidth == size.Width && v.geometry.viewHeight == size.Height {
			v.placeObjects()
			return
		}

		v.geometry.viewWidth = size.Width
		v.geometry.viewHeight = size.Height
		v.geometryChanged(true)
	}

	return render.NewRenderer(v, layout, v.MinSize, v.placeObjects, v.objects.clip)
}

// placeObjects positions all canvas objects according to the geometry.
func (v *PageView) placeObjects() {
	if v.objects.built {
		render.WithoutLayout(v.root(), v.placePage)
		v.placeAdjacentViews()
	}
}

func (v *PageView) placePage() {
	p := &v.objects
	scale := v.scale()
	if v.requestedScale != 0 && v.requestedScale != scale {
		v.requestRender() // the window appeared, or moved to a screen with another scale
	}

	shown := v.source != nil && v.geometry.valid() && v.page > 0
	x := snapToPixel(-v.geometry.offsetX, scale)
	y := snapToPixel(-v.geometry.offsetY, scale)
	plan := v.geometry.newRenderPlan(v.page, scale)
	w := float32(plan.pageWidth) / scale
	h := float32(plan.pageHeight) / scale
	fits := shown && v.fullResolutionRender.matches(plan)

	if r := v.fullResolutionRender; r.bitmap != nil && r.region.Size() == r.size() {
		v.wholePageRender = r
	}
	if v.wholePageRender.page != v.page {
		v.wholePageRender = renderedPage{}
	}

	v.placeFullResolutionImage(fits, x, y, scale)
	v.placePreview(shown && !(fits && v.fullResolutionRender.covers(plan, v.geometry.visiblePixels(scale))), x, y, w, h)
	v.placeBackground(shown && v.loadErr == nil, x, y, w, h)
	v.placeWritingSpace(shown && v.loadErr == nil, x, y, w, h)
	v.placeHighlights(shown && v.loadErr == nil)
	v.placeSelection(shown && v.loadErr == nil)
	v.placeLinks(shown && v.loadErr == nil)
	v.placeLoadingOrErrorMessage(shown, x, y, w, h)

	if v.overlay != nil {
		v.overlay.SetPlacement(v.placement(shown && v.loadErr == nil, x, y, scale))
	}

	render.Repaint(p.background)
}

// placeLoadingOrErrorMessage shows the loading text or the error panel.
func (v *PageView) placeLoadingOrErrorMessage(pageShown bool, x, y, w, h float32) {
	p := &v.objects
	p.loadingText.Hidden = !pageShown || !p.preview.Hidden || !p.fullResolutionImage.Hidden || v.loadErr != nil
	if !p.loadingText.Hidden {
		p.loadingText.SetText(i18n.T("reader.loading"))
		ww := min(w, v.geometry.viewWidth)
		wh := p.loadingText.HeightFor(ww)
		render.Place(p.loadingText, max(x, 0), max(y, 0)+(min(h, v.geometry.viewHeight)-wh)/2, ww, wh)
	}

	p.errorPanel.Hidden = v.loadErr == nil || v.source == nil
	if !p.errorPanel.Hidden {
		fw := min(v.geometry.viewWidth-24, theme.Scaled(560))
		fh := widget.HeightFor(p.errorPanel.Objects[0], fw)
		render.Place(p.errorPanel, (v.geometry.viewWidth-fw)/2, max((v.geometry.viewHeight-fh)/2, 0), fw, fh)
	}
}

func snapToPixel(coordinate, scale float32) float32 { return float32(round(coordinate*scale)) / scale }

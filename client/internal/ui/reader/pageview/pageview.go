package pageview

import (
	"context"
	"errors"
	"image"
	"slices"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"
	fynewidget "fyne.io/fyne/v2/widget"

	"phonghop/client/internal/platform/pdfrender"
	"phonghop/client/internal/ui/kit/a11y"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
)

// PageView displays a document page, sharp at any zoom, and handles gestures, keys and the mouse wheel. It never
// changes page itself: it calls OnPageTurn, and the owner responds with SetPage. Images are fetched and scaled in the
// background, while a stretched preview or a blank page is shown. During movement the existing image is stretched, and
// it is re-rendered when movement stops. Neighbouring pages are prefetched at the current zoom.
//
// Close stops the background work; a closed view stays blank.
type PageView struct {
	fynewidget.BaseWidget
	// OnLoadFailed is called each time a page cannot be fetched and nothing is shown. The view itself displays an
	// error and a retry button.
	OnLoadFailed func(page int, err error)
	// PageText returns the text of the current page for screen readers. It may be nil.
	PageText func() []a11y.Description

	// The exported methods and callbacks of these parts belong to the view's API.
	pageArrangement
	viewport
	pageCanvas
	pageHighlights
	pageLinks
	textSelection // OnSelectionChanged
	pageNavigator // OnPageTurn, OnViewportMoved
	pageInput     // OnTapped, OnTappedAt
	adjacentPages // OnNewAdjacentView, OnAdjacentViewsChanged

	images    pageImages
	scheduler renderScheduler
	bitmaps   []pdfrender.Bitmap // received by this view and its adjacent views, and not yet released
	loadErr   error
	colorMode ColorMode
	overlay   Overlay
	parent    *PageView // set in adjacent views
	closed    bool
}

// Fyne finds these methods by type assertion, so it would silently ignore one that two embedded parts declare.
var (
	_ fyne.Focusable    = (*PageView)(nil)
	_ fyne.Scrollable   = (*PageView)(nil)
	_ fyne.Draggable    = (*PageView)(nil)
	_ desktop.Mouseable = (*PageView)(nil)
	_ desktop.Hoverable = (*PageView)(nil)
)

// NewPageView creates an empty view that fits whole pages with a margin of 12.
func NewPageView() *PageView {
	v := &PageView{pageArrangement: newPageArrangement(), images: newPageImages()}
	pages := &v.pageArrangement

	v.viewport = newViewport(pages, theme.Scaled(theme.Gap), v.onViewportChanged)
	v.scheduler = newRenderScheduler(pages, &v.viewport, &v.images, v.scale)
	v.adjacentPages = newAdjacentPages(pages, &v.viewport, v.newAdjacentView)
	v.pageHighlights = newPageHighlights(&v.viewport, v.placeObjects)
	v.pageLinks = newPageLinks(&v.viewport, v.placeObjects)
	v.textSelection = newTextSelection(&v.viewport, v.redrawSelection, v.takeFocus)
	v.pageNavigator = newPageNavigator(pages, &v.viewport, &v.images)
	v.pageInput = newPageInput(inputTargets{
		pages:          pages,
		viewport:       &v.viewport,
		selection:      &v.textSelection,
		navigator:      &v.pageNavigator,
		adjacentPageAt: v.adjacentPages.pageAt,
		focus:          v.takeFocus,
	})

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
	v.loadErr = nil
	v.pageArrangement.setSource(source)
	v.pageArrangement.clearMeasurements()
	v.viewport.cancelScrollIntoView()
	v.images.dropAll()
	v.releaseUnusedBitmaps()

	if source == nil {
		v.Refresh()
		return
	}

	v.startRenderer()
	v.pageArrangement.setPage(v.pageArrangement.clampPage(page))
	v.viewport.scrollToPageTop()
	v.scheduler.request()
	v.Refresh()
}

func (v *PageView) startRenderer() {
	v.scheduler.start(v.colorMode, v.parent != nil, v.onRendered, v.onRenderFailed)
}

// release stops all work on the current document.
func (v *PageView) release() {
	v.scheduler.stop()
	v.pageInput.release()
	v.pageNavigator.release()
	v.adjacentPages.release()
}

// Close cancels the background work and waits until all running calls to the Source have returned.
func (v *PageView) Close() {
	if v.closed {
		return
	}

	v.release()
	v.closed = true
	v.pageArrangement.setSource(nil)
	v.images.dropRenders()
	v.releaseUnusedBitmaps()
	v.Refresh()
}

// SetPage shows a page from its top, keeping the fit or zoom. The page number is clamped to the valid range.
func (v *PageView) SetPage(page int) {
	if !v.pageArrangement.hasSource() {
		return
	}

	page = v.pageArrangement.clampPage(page)
	if page == v.Page() {
		return
	}

	v.images.beginTurn(v.Page())
	for _, l := range append(v.AdjacentPageViews(), v) {
		v.images.saveForReuse(&l.images, l.Page())
	}

	v.loadErr = nil
	v.viewport.turnTo(page, v.pageNavigator.keepsPosition(page))
	v.pageNavigator.onPageTurned()
	v.images.turnTo(page)

	v.scheduler.request()
	v.placeObjects()

	v.images.endTurn()
	v.releaseUnusedBitmaps()
}

// Retry fetches the page again after a failure.
func (v *PageView) Retry() {
	v.loadErr = nil
	v.scheduler.request()
	v.placeObjects()
}

// SetLayout changes the page layout and keeps the current page.
func (v *PageView) SetLayout(l PageLayout) {
	if v.Layout() == l {
		return
	}

	v.pageArrangement.setLayout(l)
	v.adjacentPages.release() // the new layout needs different adjacent views, or none
	v.viewport.adaptToLayout()
	v.viewport.commit(true)
}

// SetRotation rotates all pages for display, in clockwise quarter turns. The document is not modified, and page
// coordinates in the API stay unrotated.
func (v *PageView) SetRotation(quarterTurns int) {
	q := rotation(quarterTurns).normalize()
	if v.pageArrangement.pageRotation() == q || v.closed {
		return
	}

	v.pageArrangement.setRotation(q)
	for _, l := range v.adjacentPages.allViews() {
		l.pageArrangement.setRotation(q)
	}

	if source := v.pageArrangement.currentSource(); source != nil {
		v.SetSource(source, v.Page())
	}
}

// SetColorMode changes the colour mode. The document is not modified.
func (v *PageView) SetColorMode(mode ColorMode) {
	if v.colorMode == mode || v.closed {
		return
	}

	v.colorMode = mode
	for _, l := range v.adjacentPages.allViews() {
		l.colorMode = mode
	}

	source := v.pageArrangement.currentSource()
	if source == nil {
		return
	}

	at := v.viewport.geometry()
	v.SetSource(source, v.Page())
	v.viewport.setGeometry(at)
	v.viewport.commit(true)
}

// ColorMode returns the colour mode.
func (v *PageView) ColorMode() ColorMode { return v.colorMode }

// SetOverlay sets the overlay. Call it before the view is first drawn.
func (v *PageView) SetOverlay(o Overlay) {
	v.overlay = o
	v.pageInput.setOverlay(o)
}

// Describe implements a11y.Describer.
func (v *PageView) Describe() (d a11y.Description) {
	if !v.pageArrangement.hasSource() || v.parent != nil {
		return d
	}

	d = a11y.Description{Role: a11y.RolePage, Name: i18n.T("a11y.page", v.Page(), v.Pages())}
	if v.PageText != nil {
		d.Content = v.PageText()
	}

	d.Status = d.Name
	return d
}

// IsLoading implements a11y.Loader.
func (v *PageView) IsLoading() bool {
	return v.pageArrangement.hasSource() && v.loadErr == nil && v.images.current().picture() == nil
}

// MouseDown implements desktop.Mouseable. Unlike the other mouse events it needs the widget, to find it in a browser's window.
func (v *PageView) MouseDown(e *desktop.MouseEvent) {
	if e.Button != desktop.MouseButtonPrimary || v.pageInput.captureBrowserPointer(v, e.AbsolutePosition) {
		return
	}
	v.pageInput.pressMouse(e.Position)
}

// takeFocus gives the keyboard focus to the view. It does nothing on tablets, because the focus would open the
// on-screen keyboard. On tablets, the enclosing screen forwards unhandled keys to the view instead.
func (v *PageView) takeFocus() {
	if render.IsMobileDriver() {
		return
	}
	if c := fyne.CurrentApp().Driver().CanvasForObject(v); c != nil && c.Focused() != fyne.Focusable(v) {
		c.Focus(v)
	}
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

// onViewportChanged handles a change of the zoom or scroll position. It moves the existing image at once and requests a
// rendering of the missing area.
func (v *PageView) onViewportChanged(immediate bool) {
	v.placeObjects()
	v.renderMissingArea(immediate)
}

// renderMissingArea requests a new rendering if one is needed. If immediate is false, the request waits until the user
// stops moving or zooming the page.
func (v *PageView) renderMissingArea(immediate bool) {
	if !v.scheduler.needsRender() {
		return
	}

	if immediate {
		v.scheduler.request()
		return
	}

	v.scheduler.requestAfter(v.pageNavigator.renderPause())
}

// onRendered receives a result from a renderer.
func (v *PageView) onRendered(result renderedPage, isStale bool) {
	if result.bitmap != nil {
		v.root().bitmaps = append(v.root().bitmaps, result.bitmap)
		defer v.root().releaseUnusedBitmaps()
	}

	if isStale || v.closed || !isNear(result.page, v.Page()) {
		return
	}
	if result.bitmap != nil {
		result.bitmap.Upload() // now, so that turning to a prefetched page has nothing left to do
	}

	if result.preview != nil {
		v.images.setPreview(result.page, result.preview)
		v.viewport.adaptToText(result.page, result.preview)
	}

	if result.page != v.Page() {
		v.images.addPrefetched(result)
		return
	}

	if result.picture() == nil {
		if v.pageCanvas.isPreviewHidden() && !v.scheduler.needsRender() {
			return // the preview would not be visible
		}
		v.loadErr = nil
		v.placeObjects()
		return
	}

	if result.size() != v.scheduler.currentPlan(v.scale()).size() {
		v.placeObjects()
		return
	}

	v.images.setCurrent(result)
	v.loadErr = nil
	v.placeObjects()
}

// failedPageRetryDelay is the pause between attempts to load a page while its error is shown.
var failedPageRetryDelay = 3 * time.Second

func (v *PageView) onRenderFailed(page int, err error) {
	if page != v.Page() || errors.Is(err, context.Canceled) {
		return
	}

	if !v.images.hasRenderOf(page) && v.images.preview(page) == nil {
		v.loadErr = err
		v.placeObjects()
		v.scheduler.requestAfter(failedPageRetryDelay) // the network may return, or the PDF may arrive
		if v.OnLoadFailed != nil {
			v.OnLoadFailed(page, err)
		}
	}
}

// root returns the view that owns the bitmaps of v, because views pass bitmaps to each other.
func (v *PageView) root() *PageView {
	if v.parent != nil {
		return v.parent
	}
	return v
}

// releaseUnusedBitmaps frees the bitmaps that neither v nor its adjacent views can show again. The garbage collector
// cannot do this, because it does not manage the GPU's memory.
func (v *PageView) releaseUnusedBitmaps() {
	if len(v.bitmaps) == 0 {
		return
	}

	used := map[image.Image]bool{}
	v.images.markBitmaps(used)
	for _, l := range v.adjacentPages.allViews() {
		l.images.markBitmaps(used)
	}

	v.bitmaps = slices.DeleteFunc(v.bitmaps, func(b pdfrender.Bitmap) bool {
		if !used[b] {
			b.Release()
		}
		return !used[b]
	})
}

// MinSize implements fyne.CanvasObject. The page adapts to any size.
func (v *PageView) MinSize() fyne.Size { return fyne.NewSize(120, 120) }

// CreateRenderer implements fyne.Widget.
func (v *PageView) CreateRenderer() fyne.WidgetRenderer {
	// Fyne calls this again after the view was hidden for a minute. The parts still use the first objects then.
	if !v.pageCanvas.isBuilt() {
		v.buildObjects()
	}

	layout := func(size fyne.Size) {
		if (size.Width <= 0 || size.Height <= 0) && v.viewport.valid() {
			return // a new parent has no size yet; losing the page for that moment would end the stroke under the pen
		}

		v.pageCanvas.setCanvasSize(size)
		if v.viewport.viewSize() == size {
			v.placeObjects()
			return
		}

		v.viewport.setViewSize(size)
		v.viewport.commit(true)
	}

	return render.NewRenderer(v, layout, v.MinSize, v.placeObjects, v.pageCanvas.rootObject())
}

// buildObjects creates all canvas objects and returns their root.
func (v *PageView) buildObjects() fyne.CanvasObject {
	above := []fyne.CanvasObject{v.pageLinks.buildLayer(), v.pageHighlights.buildLayer(), v.textSelection.buildLayer()}
	if v.overlay != nil {
		above = append(above, v.overlay.Object())
	}
	return v.pageCanvas.build(v.adjacentPages.buildLayer(), above, v.Retry)
}

// placeObjects positions all canvas objects according to the geometry.
func (v *PageView) placeObjects() {
	if !v.pageCanvas.isBuilt() {
		return
	}

	render.WithoutLayout(v.root(), v.placePage)
	if v.parent == nil {
		v.adjacentPages.place()
	}
}

func (v *PageView) placePage() {
	scale := v.scale()
	v.scheduler.requestIfScaleChanged(scale)
	v.images.updateWholePage(v.Page())

	frame := newPageFrame(v.viewport.geometry(), v.Page(), scale)
	frame.hasPage = v.pageArrangement.hasSource() && v.viewport.valid() && v.Page() > 0
	frame.hasFailed = v.pageArrangement.hasSource() && v.loadErr != nil
	frame.colorMode = v.colorMode
	shown := frame.showsPaper()

	v.pageCanvas.placePaper(&frame, &v.images)
	v.pageHighlights.place(shown)
	v.textSelection.place(shown)
	v.pageLinks.place(shown)
	v.pageCanvas.placeLoadingOrErrorMessage(&frame)

	if v.overlay != nil {
		v.overlay.SetPlacement(v.placement(shown, scale))
	}

	v.Repaint()
}

func (v *PageView) placement(pageShown bool, scale float32) Placement {
	if !pageShown {
		return Placement{ViewSize: v.viewport.viewSize(), PixelsPerUnit: scale}
	}

	p := v.viewport.pagePlacement(scale)
	p.ColorMode = v.colorMode
	p.RenderPause = v.pageNavigator.renderPause()

	if v.pageCanvas.showsSharpImage() {
		r := v.images.current()
		p.Pixels = PagePixels{img: r.img, bitmap: r.bitmap, plan: r.renderPlan, rotation: v.pageArrangement.pageRotation()}
	}

	return p
}

func (v *PageView) redrawSelection() {
	v.placeObjects()
	v.Repaint()
}

// newAdjacentView creates a view for a page next to the current page of v.
func (v *PageView) newAdjacentView() *PageView {
	l := NewPageView()
	l.parent = v
	l.colorMode = v.colorMode
	l.pageArrangement.setRotation(v.pageArrangement.pageRotation())
	l.pageArrangement.setSource(v.pageArrangement.currentSource())
	l.pageArrangement.setPage(0)

	return l
}

// showAsAdjacent makes the adjacent view v show a page, at the position that the page has in the parent's layout.
func (v *PageView) showAsAdjacent(page int) {
	parent := v.parent
	fresh := v.Page() != page || v.pageCanvas.isCanvasHidden()
	if !v.scheduler.isRunning() {
		v.pageArrangement.setSource(parent.pageArrangement.currentSource())
		v.startRenderer()
	}

	if fresh {
		v.loadErr = nil
		v.pageArrangement.setPage(page)
		v.images.copyPage(&parent.images, page)
	}

	g, _ := parent.pageArrangement.adjacentGeometry(parent.viewport.geometry(), page)
	v.viewport.setGeometry(g)
	v.pageCanvas.setCanvasSize(parent.viewport.viewSize())
	v.pageCanvas.showCanvas()

	v.placeObjects()
	v.renderMissingArea(fresh || !v.images.hasRenderOf(page))
}

// hideAsAdjacent hides the adjacent view v until it is needed for another page.
func (v *PageView) hideAsAdjacent() {
	v.pageCanvas.hideCanvas()
	v.pageArrangement.setPage(0)
	v.images.dropRenders()
	v.placeObjects()
}

// releaseAsAdjacent is like hideAsAdjacent, but also stops the background work and frees all images.
func (v *PageView) releaseAsAdjacent() {
	v.release()
	v.pageArrangement.setSource(nil)
	v.images.dropAll()
	v.hideAsAdjacent()
}

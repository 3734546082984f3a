package pageview

import (
	"time"

	"phonghop/client/internal/ui/kit/mainthread"
)

const adjacentViewCacheBytes = 24 << 20

// renderScheduler asks a background renderer for the images that the viewport lacks.
type renderScheduler struct {
	pages    *pageArrangement
	viewport *viewport
	images   *pageImages
	scale    func() float32 // returns pixels per canvas unit

	renderer       *pageRenderer // nil while stopped
	isAdjacent     bool          // the view shows a page next to the current one, and prefetches nothing
	requestedScale float32       // pixels per canvas unit of the last render request
	timer          *time.Timer   // delays re-rendering after a zoom
}

func newRenderScheduler(pages *pageArrangement, viewport *viewport, images *pageImages, scale func() float32) renderScheduler {
	return renderScheduler{pages: pages, viewport: viewport, images: images, scale: scale}
}

// start starts a background renderer. The renderer's results are delivered on the main goroutine. A result is stale if
// its renderer has been stopped in the meantime; it is still delivered, because its bitmap must be released.
func (s *renderScheduler) start(
	colorMode ColorMode,
	isAdjacent bool,
	onRendered func(result renderedPage, isStale bool),
	onFailed func(page int, err error),
) {
	var p *pageRenderer
	deliver := func(result renderedPage) {
		mainthread.Do(func() { onRendered(result, p != s.renderer) })
	}
	fail := func(page int, err error) {
		mainthread.Do(func() {
			if p == s.renderer {
				onFailed(page, err)
			}
		})
	}

	p = newPageRenderer(s.pages.currentSource(), colorMode, s.pages.pageRotation(), deliver, fail)
	if isAdjacent {
		p.setCacheLimit(adjacentViewCacheBytes)
	}

	s.renderer = p
	s.isAdjacent = isAdjacent
}

// stop stops the renderer and waits for it.
func (s *renderScheduler) stop() {
	if s.renderer != nil {
		s.renderer.close()
		s.renderer = nil
	}

	if s.timer != nil {
		s.timer.Stop()
	}
}

func (s *renderScheduler) isRunning() bool { return s.renderer != nil }

// currentPlan returns the plan for the current page at the present zoom and scroll position.
func (s *renderScheduler) currentPlan(scale float32) renderPlan {
	return s.viewport.newRenderPlan(s.pages.Page(), scale)
}

// needsRender reports whether part of the visible area is not yet rendered at full quality.
func (s *renderScheduler) needsRender() bool {
	if !s.pages.hasSource() {
		return false
	}

	scale := s.scale()
	current := s.images.current()
	return !current.covers(s.currentPlan(scale), s.viewport.visiblePixels(scale)) || !current.isBestQuality
}

// request asks the renderer for the current page and its neighbours.
func (s *renderScheduler) request() {
	if s.renderer == nil || !s.viewport.valid() {
		return
	}

	s.requestedScale = s.scale()
	s.renderer.submit(s.newRequest(s.requestedScale))
}

func (s *renderScheduler) newRequest(scale float32) renderRequest {
	current := s.images.current()
	o := renderRequest{current: s.currentPlan(scale)}
	o.hasCurrentBitmap = current.bitmap != nil && current.covers(o.current, o.current.visible)
	o.hasCurrentImage = current.img != nil && current.isBestQuality && current.covers(o.current, o.current.region)

	if s.isAdjacent || s.pages.Layout() != OnePage {
		return o
	}

	for _, n := range []int{s.pages.Page() + 1, s.pages.Page() - 1} {
		if !s.pages.hasPage(n) {
			continue
		}
		g := s.pages.geometryFor(s.viewport.geometry(), n)
		plan := g.newRenderPlan(n, scale)
		if !s.images.isPrefetched(n, plan, g.visiblePixels(scale)) {
			o.prefetch = append(o.prefetch, plan)
		}
	}

	return o
}

// requestAfter calls request after a pause. It replaces the previous call that is still waiting.
func (s *renderScheduler) requestAfter(pause time.Duration) {
	if s.timer != nil {
		s.timer.Stop()
	}
	s.timer = time.AfterFunc(pause, func() { mainthread.Do(s.request) })
}

// requestIfScaleChanged renders again when the window has appeared, or has moved to a screen with another scale.
func (s *renderScheduler) requestIfScaleChanged(scale float32) {
	if s.requestedScale != 0 && s.requestedScale != scale {
		s.request()
	}
}

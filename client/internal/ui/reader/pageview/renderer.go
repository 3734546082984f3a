package pageview

import (
	"context"
	"errors"
	"fmt"
	"image"
	imagedraw "image/draw"
	"math"
	"runtime"
	"runtime/debug"
	"sync"
	"time"

	"phonghop/client/internal/feature/reader/resample"
	"phonghop/client/internal/platform/jsyield"
	"phonghop/client/internal/platform/pdfrender"
)

// renderedPage is a page region rendered at exactly its screen resolution. Its image is immutable.
type renderedPage struct {
	renderPlan
	sourceWidth   int // width of the source image or tile grid
	isBestQuality bool
	img           *image.RGBA
	bitmap        pdfrender.Bitmap // set instead of img if the page was rendered on the device
	preview       *image.RGBA      // small whole-page image shown while moving; may be nil
}

// picture returns the rendered image or bitmap, or nil if there is none.
func (p renderedPage) picture() image.Image {
	if p.img != nil {
		return p.img
	}
	return p.bitmap
}

// covers reports whether the rendered image p contains all of region. p must also have the page number and the pixel
// size that plan specifies.
func (p renderedPage) covers(plan renderPlan, region image.Rectangle) bool {
	return p.matches(plan) && region.In(p.region)
}

// renderRequest lists what the view wants rendered: the current page, then its neighbours.
type renderRequest struct {
	current  renderPlan
	prefetch []renderPlan
	// hasCurrentBitmap means that the view already has the current page from a DeviceSource, and hasCurrentImage that it
	// has the final rendering from page images.
	hasCurrentBitmap, hasCurrentImage bool
}

// pageRenderer fetches and scales page images on its own goroutine until it is closed. The newest request takes
// priority.
type pageRenderer struct {
	source    Source
	colorMode ColorMode
	rotation  rotation
	deliver   func(renderedPage)      // receives rotated results, on the renderer's goroutine
	onFailed  func(page int, e error) // called on the renderer's goroutine

	ctx        context.Context
	stop       context.CancelFunc
	done       chan struct{}
	wakeSignal chan struct{}
	// The following fields are used only by the renderer's goroutine.
	images         imageCache
	devicePreviews imageCache             // rotated, unlike images
	paletted       *resample.PalettedRows // the most recently decoded paletted image
	palettedKey    imageKey
	lastRender     renderedPage // last unrotated tile rendering; the next one usually overlaps it

	mu                sync.Mutex
	pendingRequest    *renderRequest
	pageBeingRendered int // page of the request being served
	pageBeingFetched  int // page being fetched, 0 for none
	cancel            context.CancelFunc
}

func newPageRenderer(
	source Source,
	colorMode ColorMode,
	rotation rotation,
	onRendered func(renderedPage),
	onFailed func(int, error),
) *pageRenderer {
	ctx, stop := context.WithCancel(context.Background())
	p := &pageRenderer{
		source:         source,
		colorMode:      colorMode,
		rotation:       rotation,
		deliver:        onRendered,
		onFailed:       onFailed,
		ctx:            ctx,
		stop:           stop,
		done:           make(chan struct{}),
		wakeSignal:     make(chan struct{}, 1),
		devicePreviews: imageCache{maxBytes: devicePreviewCacheBytes},
	}

	go p.run()
	return p
}

// onRendered rotates and delivers a result that was made from page images.
func (p *pageRenderer) onRendered(result renderedPage) { p.deliver(p.rotation.rotateResult(result)) }

// setCacheLimit limits the image cache, in bytes. Call it before the first request.
func (p *pageRenderer) setCacheLimit(bytes int) { p.images.maxBytes = bytes }

// submit replaces the pending render request. If the renderer is fetching the image of a page other than the newly
// requested page, submit cancels that fetch.
func (p *pageRenderer) submit(request renderRequest) {
	p.mu.Lock()
	p.pendingRequest = &request
	if p.pageBeingFetched != 0 && p.pageBeingFetched != request.current.page {
		p.cancel()
	}
	p.mu.Unlock()

	select {
	case p.wakeSignal <- struct{}{}:
	default:
	}
}

// close stops the goroutine and waits for it.
func (p *pageRenderer) close() {
	p.stop()
	<-p.done
}

func (p *pageRenderer) run() {
	defer close(p.done)

	for {
		select {
		case <-p.ctx.Done():
			return
		case <-p.wakeSignal:
		}

		for {
			p.mu.Lock()
			o := p.pendingRequest
			p.pendingRequest = nil

			if o != nil {
				p.pageBeingRendered = o.current.page
			}
			p.mu.Unlock()

			if o == nil {
				break
			}

			p.handleRequest(*o)
		}

		if p.paletted != nil {
			debug.FreeOSMemory() // each page turn discards about 30 MB, which the runtime would keep for minutes
		}
	}
}

func (p *pageRenderer) isRequestSuperseded() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.pendingRequest != nil || p.ctx.Err() != nil
}

// maxBrowserThreadBlockTime is how long rendering may block the browser's thread: half a frame.
const maxBrowserThreadBlockTime = 8 * time.Millisecond

// newShouldContinueFunc returns a function that long-running work on page calls between steps. The function returns
// false once another page is requested. In a browser it also yields periodically, so that input and drawing continue.
func (p *pageRenderer) newShouldContinueFunc(page int) func() bool {
	var from time.Time // zero, so the first call yields: earlier work has already used the time slice
	return func() bool {
		if time.Since(from) < maxBrowserThreadBlockTime {
			return true
		}
		jsyield.Yield()
		from = time.Now()
		p.mu.Lock()
		defer p.mu.Unlock()
		if p.ctx.Err() != nil {
			return false
		}
		next := p.pendingRequest
		return next == nil || next.current.page == page || next.current.page == p.pageBeingRendered
	}
}

func (p *pageRenderer) handleRequest(request renderRequest) {
	if p.renderOnDevice(request) || request.current.region.Empty() || p.isRequestSuperseded() {
		return
	}

	request.current = p.rotation.unrotatePlan(request.current)
	for i := range request.prefetch {
		request.prefetch[i] = p.rotation.unrotatePlan(request.prefetch[i])
	}

	if !request.hasCurrentImage {
		if err := p.render(request.current); err != nil && !p.isRequestSuperseded() {
			p.onFailed(request.current.page, err)
			return
		}
	}

	for _, plan := range request.prefetch {
		if p.isRequestSuperseded() {
			return
		}

		if isHighZoom(plan) {
			if _, err := p.loadImage(imageKey{page: plan.page, width: ImageWidthSmall}); err == nil {
				p.onRendered(p.preview(plan))
			}
			continue
		}

		// Ignore a failed prefetch. When the user turns to that page, it is fetched again and any error is reported.
		if ready, err := p.renderFromImage(plan, p.bestImageWidth(plan)); err == nil {
			p.onRendered(ready)
		}
	}
}

// cachedImageWidth returns the width of the image of a page that the source has on the device, or 0.
func (p *pageRenderer) cachedImageWidth(page int) int {
	if s, ok := p.source.(CachingSource); ok {
		return s.CachedImageWidth(page)
	}
	return 0
}

// bestImageWidth returns the width of the whole-page image that suits plan best.
func (p *pageRenderer) bestImageWidth(plan renderPlan) int {
	if isWideEnough(plan.pageWidth, ImageWidthSmall) {
		return ImageWidthSmall
	}
	return max(ImageWidthLarge, p.cachedImageWidth(plan.page))
}

// isWideEnough reports whether an image of haveWidth pixels is sharp enough for wantWidth. Upscaling by 5 % is not
// noticeable.
func isWideEnough(wantWidth, haveWidth int) bool { return wantWidth <= haveWidth+haveWidth/20 }

// maxWidthWithoutTiles is the width in pixels of the widest tablet screens.
const maxWidthWithoutTiles = 2800

// needsTiles reports whether a whole-page image of imageWidth pixels is too coarse for plan. An image wider than
// ImageWidthLarge is used up to maxWidthWithoutTiles, so that turning pages downloads nothing on any tablet.
func needsTiles(plan renderPlan, imageWidth int) bool {
	return !isWideEnough(plan.pageWidth, imageWidth) && (imageWidth <= ImageWidthLarge || plan.pageWidth > maxWidthWithoutTiles)
}

// isHighZoom reports whether the zoom is so high that a whole-page image cannot give a sharp result. At such a zoom,
// the whole-page image is only stretched as a preview while the tiles load.
func isHighZoom(plan renderPlan) bool { return !isWideEnough(plan.pageWidth, TiledWidthLarge) }

// preview returns a result that holds only the cached small image, for the view to stretch.
func (p *pageRenderer) preview(plan renderPlan) renderedPage {
	out := renderedPage{renderPlan: plan, sourceWidth: ImageWidthSmall}
	out.preview, _ = p.images.get(imageKey{page: plan.page, width: ImageWidthSmall})
	return out
}

// renderAtHighZoom shows the preview and then renders from tiles.
func (p *pageRenderer) renderAtHighZoom(plan renderPlan) error {
	now := p.preview(plan)
	if now.preview == nil {
		if _, err := p.loadImage(imageKey{page: plan.page, width: ImageWidthSmall}); err != nil {
			return err
		}
		now = p.preview(plan)
	}

	p.onRendered(now)
	if p.isRequestSuperseded() {
		return nil
	}

	return p.renderFromTiles(plan)
}

// render renders plan and delivers each result to the view. If the most suitable page image is not cached yet, it first
// renders from the low-resolution image.
func (p *pageRenderer) render(plan renderPlan) error {
	best := p.bestImageWidth(plan)
	switch {
	case !needsTiles(plan, best):
		p.lastRender = renderedPage{}
	case p.lastRender.matches(plan):
		return p.renderFromTiles(plan)
	case isHighZoom(plan):
		return p.renderAtHighZoom(plan)
	}

	if best != ImageWidthSmall && !p.images.has(imageKey{page: plan.page, width: best}) && p.cachedImageWidth(plan.page) < best {
		small, err := p.renderFromImage(plan, ImageWidthSmall)
		if err != nil {
			return err
		}
		p.onRendered(small)
		if p.isRequestSuperseded() {
			return nil
		}
	}

	ready, err := p.renderFromImage(plan, best)
	if err != nil {
		return err
	}

	p.onRendered(ready)
	if !needsTiles(plan, best) || p.isRequestSuperseded() {
		return nil
	}

	return p.renderFromTiles(plan)
}

// renderFromImage renders plan from a whole-page image.
func (p *pageRenderer) renderFromImage(plan renderPlan, width int) (renderedPage, error) {
	if p.loadPaletted(imageKey{page: plan.page, width: width}) {
		return p.renderFromPaletted(plan, width)
	}

	img, err := p.loadImage(imageKey{page: plan.page, width: width})
	if err != nil {
		return renderedPage{}, err
	}

	scaled, ok := scaleRegion(img, plan, func() func() bool { return p.newShouldContinueFunc(plan.page) })
	if !ok {
		return renderedPage{}, context.Canceled
	}

	out := renderedPage{renderPlan: plan, sourceWidth: width, isBestQuality: !needsTiles(plan, width), img: scaled}
	small := imageKey{page: plan.page, width: ImageWidthSmall}
	if !p.images.has(small) && p.cachedImageWidth(plan.page) >= width {
		p.images.put(small, resample.ShrinkByFactor(img, width/ImageWidthSmall))
	}

	out.preview, _ = p.images.get(small)
	return out, nil
}

// loadPaletted loads a large page image into p.paletted, and reports whether the source has it in that form. Browsers
// decode images themselves, to RGBA.
func (p *pageRenderer) loadPaletted(k imageKey) bool {
	source, ok := p.source.(PalettedSource)
	if !ok || runtime.GOOS == "js" || k.width < ImageWidthLarge || p.images.has(k) {
		return false
	}

	if p.paletted == nil || p.palettedKey != k {
		p.paletted = nil
		p.palettedKey = k
		p.images.evictFor(bytesOfA4Image(k.width)) // the cache would otherwise fill up with previews
		if img := source.PalettedImage(k.page, k.width); img != nil {
			p.paletted = resample.NewPalettedRows(img, p.colorMode.MapColor)
		}
	}

	return p.paletted != nil
}

func bytesOfA4Image(width int) int { return 6 * width * width }

func (p *pageRenderer) renderFromPaletted(plan renderPlan, width int) (renderedPage, error) {
	dst := image.NewRGBA(image.Rectangle{Max: plan.region.Size()})
	if !resample.ScaleRegion(p.paletted, plan.size(), plan.region, dst, plan.region.Min, func() func() bool {
		return p.newShouldContinueFunc(plan.page)
	}) {
		return renderedPage{}, context.Canceled
	}

	small := imageKey{page: plan.page, width: ImageWidthSmall}
	preview, ok := p.images.get(small)
	if !ok {
		preview = p.paletted.Shrink(width / ImageWidthSmall)
		p.images.put(small, preview)
	}

	return renderedPage{
		renderPlan:    plan,
		sourceWidth:   width,
		isBestQuality: !needsTiles(plan, width),
		img:           dst,
		preview:       preview,
	}, nil
}

// errNoImage is used when a source returns neither an image nor an error.
var errNoImage = errors.New("no picture")

func (p *pageRenderer) loadImage(k imageKey) (*image.RGBA, error) {
	if img, ok := p.images.get(k); ok {
		return img, nil
	}

	ctx, cancel := context.WithCancel(p.ctx)
	defer cancel()

	if !p.beginFetch(k.page, cancel) {
		return nil, context.Canceled
	}
	defer p.endFetch()

	p.images.evictFor(bytesOfA4Image(k.width)) // first, so that two large images never coexist
	img, err := p.source.PageImage(ctx, k.page, k.width)
	if err == nil && (img == nil || img.Bounds().Empty()) {
		err = errNoImage
	}
	if err != nil {
		return nil, fmt.Errorf("page %d at %d: %w", k.page, k.width, err)
	}

	img, ok := p.colorMode.applyCancellable(img, p.newShouldContinueFunc(k.page))
	if !ok {
		return nil, context.Canceled
	}

	p.images.put(k, img)
	return img, nil
}

// scaleRegion renders the plan's region from a whole-page image. It returns false if cancelled (see
// resample.ScaleRegion).
func scaleRegion(src *image.RGBA, plan renderPlan, newContinueCheck func() func() bool) (*image.RGBA, bool) {
	region := plan.region
	origin := src.Rect.Min

	dst := image.NewRGBA(image.Rect(0, 0, region.Dx(), region.Dy()))
	kx := float64(src.Rect.Dx()) / float64(plan.pageWidth)
	ky := float64(src.Rect.Dy()) / float64(plan.pageHeight)
	switch {
	case kx == 1 && ky == 1:
		imagedraw.Draw(dst, dst.Bounds(), src, region.Min.Add(origin), imagedraw.Src)
		return dst, true
	case runtime.GOOS != "js":
		return dst, resample.ScaleRegion(resample.ImageRows{Image: src}, plan.size(), region, dst, region.Min, newContinueCheck)
	}

	// Map whole source pixels to whole pixels of dst. This stretches the region by at most half a pixel.
	from := image.Rect(int(float64(region.Min.X)*kx), int(float64(region.Min.Y)*ky),
		int(math.Ceil(float64(region.Max.X)*kx)), int(math.Ceil(float64(region.Max.Y)*ky))).Add(origin).Intersect(src.Bounds())
	local := from.Sub(origin)
	to := image.Rect(nearestInt(float64(local.Min.X)/kx), nearestInt(float64(local.Min.Y)/ky),
		nearestInt(float64(local.Max.X)/kx), nearestInt(float64(local.Max.Y)/ky)).Sub(region.Min)

	return dst, resample.ScaleLinear(dst, to, src, from, newContinueCheck())
}

func nearestInt(v float64) int { return int(math.Round(v)) }

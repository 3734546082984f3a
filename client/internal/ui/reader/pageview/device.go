package pageview

import (
	"image"
	"image/color"
	"slices"

	"phonghop/client/internal/platform/pdfrender"
)

const (
	// A page within these limits is rendered whole on the device, so that scrolling needs no further rendering. Every
	// GPU supports textures with sides of maxBitmapSide pixels.
	maxWholePagePixels = 9 << 20
	maxBitmapSide      = 4096
	// analysisImageWidth is the width in pixels of a preview that is needed only to find the text on the page.
	analysisImageWidth      = 400
	devicePreviewCacheBytes = 4 << 20
)

// renderOnDevice serves a request from a DeviceSource, at exactly the screen's resolution. It returns false if the
// current page must be made from page images instead.
func (p *pageRenderer) renderOnDevice(request renderRequest) bool {
	source, ok := p.source.(DeviceSource)
	if !ok {
		return false
	}
	if !request.hasCurrentBitmap && !p.renderBitmap(source, request.current) {
		return false
	}

	p.renderPreview(source, request.current)
	for _, plan := range request.prefetch {
		if p.isRequestSuperseded() || !p.renderBitmap(source, plan) {
			break
		}
		p.renderPreview(source, plan)
	}

	return true
}

func (p *pageRenderer) deviceRequest(page int, size image.Point, region image.Rectangle) pdfrender.Request {
	return pdfrender.Request{
		Page:         page,
		Size:         size,
		Region:       region,
		QuarterTurns: int(p.rotation),
		Colors:       p.colorMode.colorMap(),
	}
}

func (p renderPlan) fitsOneBitmap() bool {
	return p.pageWidth*p.pageHeight <= maxWholePagePixels && max(p.pageWidth, p.pageHeight) <= maxBitmapSide
}

// renderBitmap renders plan and delivers the result. It reports whether that succeeded or there was nothing to render.
func (p *pageRenderer) renderBitmap(source DeviceSource, plan renderPlan) bool {
	if plan.fitsOneBitmap() {
		plan.region = image.Rectangle{Max: plan.size()}
	} else if max(plan.region.Dx(), plan.region.Dy()) > maxBitmapSide {
		plan.region = plan.visible
	}

	if plan.region.Empty() {
		return true
	}

	bitmap, err := source.RenderPage(p.ctx, p.deviceRequest(plan.page, plan.size(), plan.region))
	if err != nil {
		return false
	}

	result := renderedPage{renderPlan: plan, isBestQuality: true, bitmap: bitmap}
	p.deliver(result)

	// A request that was made during the rendering may ask for the same pixels.
	isDone := func(other renderPlan) bool { return result.covers(other, other.visible) }
	p.mu.Lock()
	defer p.mu.Unlock()

	if next := p.pendingRequest; next != nil {
		next.hasCurrentBitmap = next.hasCurrentBitmap || isDone(next.current)
		next.prefetch = slices.DeleteFunc(next.prefetch, isDone)
	}

	return true
}

// renderPreview delivers a small image of the plan's page, unless other work is waiting.
func (p *pageRenderer) renderPreview(source DeviceSource, plan renderPlan) {
	key := imageKey{page: plan.page, width: ImageWidthSmall}
	if plan.fitsOneBitmap() {
		key.width = analysisImageWidth
	}

	img, ok := p.devicePreviews.get(key)
	if !ok {
		size := image.Pt(key.width, min(max(key.width*plan.pageHeight/plan.pageWidth, 1), maxBitmapSide))
		if p.isRequestSuperseded() {
			return
		}

		bitmap, err := source.RenderPage(p.ctx, p.deviceRequest(plan.page, size, image.Rectangle{Max: size}))
		if err != nil {
			return
		}

		img = bitmap.Read(bitmap.Bounds())
		bitmap.Release()
		p.devicePreviews.put(key, img)
	}

	p.deliver(renderedPage{renderPlan: plan, preview: img})
}

// colorMap returns the equivalent of MapColor for rendering on the device.
func (p ColorMode) colorMap() pdfrender.ColorMap {
	switch p {
	case ColorModeSepia:
		return pdfrender.ColorMap{White: sepiaBackground}
	case ColorModeNight:
		return pdfrender.ColorMap{InvertLightness: true, Black: nightBackground, White: color.NRGBA{
			R: nightWhiteLevel,
			G: nightWhiteLevel,
			B: nightWhiteLevel,
			A: 0xFF,
		}}
	}

	return pdfrender.ColorMap{}
}

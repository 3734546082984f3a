package pageview

import (
	"image"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/platform/pointer"
	"phonghop/client/internal/ui/kit/render"
)

// Placement is the position, zoom and rotation of a page in its view.
type Placement struct {
	Page int // 0 while nothing is shown
	// X and Y are the top-left corner of the displayed page in the view, in canvas units. Zoom is canvas units per
	// point.
	X, Y, Zoom float32
	// W and H are the unrotated page size in points. Rotation is in clockwise quarter turns; ToView and ToPage account
	// for it.
	W, H     float32
	Rotation int
	// HasMargin and BlankPages describe the page's WritingSpace.
	HasMargin  bool
	BlankPages int
	// ViewSize is the view's size in canvas units. PixelsPerUnit is pixels per canvas unit.
	ViewSize      fyne.Size
	PixelsPerUnit float32
	// Image is the rendered, unrotated page, with bounds in whole-page pixels. It is nil until rendered at this size
	// and must not be modified.
	Image *image.RGBA
	// ReadImage is set instead of Image while the pixels are only on the GPU. It fetches them, which is slow; later
	// placements then have Image. Call it on the main goroutine.
	ReadImage func() *image.RGBA
	// ColorMode is the page's colour mode.
	ColorMode ColorMode
}

// Overlay is a layer that is drawn over the page, moves with it and is clipped to the view.
type Overlay interface {
	// Object returns the overlay's canvas object. Every call must return the same object.
	Object() fyne.CanvasObject
	// SetPlacement is called whenever the page's placement changes.
	SetPlacement(placement Placement)
	// HandlePointer receives every pointer event before the PageView does. It returns the events that the PageView
	// should still handle.
	HandlePointer(e pointer.Event) []pointer.Event
}

// SetOverlay sets the overlay. Call it before the view is first drawn.
func (v *PageView) SetOverlay(o Overlay) { v.overlay = o }

// Repaint repaints the view so that changes to the overlay become visible. Refreshing a new overlay object is not
// enough, because Fyne cannot find the window of an object that it has not painted yet.
func (v *PageView) Repaint() {
	if v.objects.built {
		render.Repaint(v.objects.background)
	}
}

func (v *PageView) placement(pageShown bool, x, y, scale float32) Placement {
	if !pageShown {
		return Placement{ViewSize: fyne.NewSize(v.geometry.viewWidth, v.geometry.viewHeight), PixelsPerUnit: scale}
	}
	w, h := v.unrotatedSize()
	p := Placement{ColorMode: v.colorMode, Page: v.page, X: x, Y: y, Zoom: v.geometry.zoom, W: w, H: h, Rotation: int(v.rotation), ViewSize: fyne.NewSize(v.geometry.viewWidth, v.geometry.viewHeight), PixelsPerUnit: scale}
	p.HasMargin, p.BlankPages = v.geometry.noteMarginRatio > 0, int(v.geometry.blankPages)
	switch r := v.fullResolutionRender; {
	case v.objects.fullResolutionImage.Hidden:
	case r.unrotated != nil:
		p.Image = moveImage(r.unrotated, r.unrotatedRegion.Min)
	case r.img != nil:
		p.Image = moveImage(r.img, r.region.Min)
	case r.bitmap != nil:
		p.ReadImage = v.readBitmap
	}
	return p
}

// readBitmap copies the current bitmap from the GPU and returns it as Placement.Image describes.
func (v *PageView) readBitmap() *image.RGBA {
	r := &v.fullResolutionRender
	if r.bitmap == nil {
		return nil
	}
	r.unrotated, r.unrotatedRegion = (4 - v.rotation).normalize().rotateImage(r.bitmap.Pixels()), v.rotation.unrotatePlan(r.renderPlan).region
	return moveImage(r.unrotated, r.unrotatedRegion.Min)
}

// moveImage returns img with its top-left corner at origin. The result shares its pixels with img.
func moveImage(img *image.RGBA, origin image.Point) *image.RGBA {
	return &image.RGBA{Pix: img.Pix, Stride: img.Stride, Rect: img.Rect.Sub(img.Rect.Min).Add(origin)}
}

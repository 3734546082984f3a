package pageview

import (
	"image"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/platform/pdfrender"
	"phonghop/client/internal/platform/pointer"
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
	// Pixels is the rendered page. It is zero until the page is rendered at this size.
	Pixels PagePixels
	// RenderPause is how long the zoom must stay the same before the overlay is drawn again at it.
	RenderPause time.Duration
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

// drawingOverlay is an overlay that accepts drawing.
type drawingOverlay interface {
	// StartsStroke reports whether a pointer-down event starts a stroke.
	StartsStroke(e pointer.Event) bool
	InterruptGesture()
}

// PagePixels is a rendering of a page. Two values are equal if they are the same rendering.
type PagePixels struct {
	img      *image.RGBA
	bitmap   pdfrender.Bitmap
	plan     renderPlan
	rotation rotation
}

// Read returns the rendered part of an area, or nil if there is none. Both are in pixels of the whole unrotated page. The
// result must not be modified. Read may be called from any goroutine. In a browser it waits for the GPU, so keep areas small.
func (p PagePixels) Read(area image.Rectangle) *image.RGBA {
	back := (4 - p.rotation).normalize()
	unrotated := p.rotation.unrotatePlan(p.plan)

	area = area.Intersect(unrotated.region)
	if area.Empty() {
		return nil
	}

	part := back.unrotatePixels(area, unrotated.pageWidth, unrotated.pageHeight).Sub(p.plan.region.Min)
	var img *image.RGBA
	if p.img != nil {
		img, _ = p.img.SubImage(part.Add(p.img.Rect.Min)).(*image.RGBA)
	} else {
		img = p.bitmap.Read(part)
		if img == nil {
			return nil
		}
	}

	return moveImage(back.rotateImage(img), area.Min)
}

// moveImage returns img with its top-left corner at origin. The result shares its pixels with img.
func moveImage(img *image.RGBA, origin image.Point) *image.RGBA {
	return &image.RGBA{Pix: img.Pix, Stride: img.Stride, Rect: img.Rect.Sub(img.Rect.Min).Add(origin)}
}

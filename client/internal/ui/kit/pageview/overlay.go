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
	// ViewSize is the view's size in canvas units. PixelsPerUnit is pixels per canvas unit.
	ViewSize      fyne.Size
	PixelsPerUnit float32
	// Image is the rendered, unrotated page, with bounds in whole-page pixels. It is nil until rendered at this size
	// and must not be modified.
	Image *image.RGBA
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
	if !v.objects.fullResolutionImage.Hidden && v.fullResolutionRender.img != nil {
		img, region := v.fullResolutionRender.img, v.fullResolutionRender.region
		if v.fullResolutionRender.unrotated != nil {
			img, region = v.fullResolutionRender.unrotated, v.fullResolutionRender.unrotatedRegion
		}
		p.Image = &image.RGBA{Pix: img.Pix, Stride: img.Stride, Rect: img.Rect.Sub(img.Rect.Min).Add(region.Min)}
	}
	return p
}

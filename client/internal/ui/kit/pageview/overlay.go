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
	// View is the view's size in canvas units. Scale is pixels per canvas unit.
	View  fyne.Size
	Scale float32
	// Image is the rendered, unrotated page, with bounds in whole-page pixels. It is nil until rendered at this size
	// and must not be modified.
	Image *image.RGBA
	// ColorMode is the page's colour mode.
	ColorMode ColorMode
}

// Overlay is a layer that is drawn over the page, moves with it and is clipped to the view.
type Overlay interface {
	// Object returns the overlay's canvas object, always the same one.
	Object() fyne.CanvasObject
	// SetPlacement is called whenever the page's placement changes.
	SetPlacement(at Placement)
	// HandlePointer receives every pointer event first and returns the events left for the view.
	HandlePointer(e pointer.Event) []pointer.Event
}

// SetOverlay sets the overlay. Call it before the view is first drawn.
func (v *PageView) SetOverlay(o Overlay) { v.overlay = o }

// Repaint shows the overlay's changes. It is needed because Fyne cannot find the window of objects it has not painted
// yet.
func (v *PageView) Repaint() {
	if v.parts.built {
		render.Repaint(v.parts.background)
	}
}

func (v *PageView) placement(shown bool, x, y, scale float32) Placement {
	if !shown {
		return Placement{View: fyne.NewSize(v.geo.viewW, v.geo.viewH), Scale: scale}
	}
	w, h := v.unrotatedSize()
	p := Placement{ColorMode: v.colorMode, Page: v.page, X: x, Y: y, Zoom: v.geo.zoom, W: w, H: h, Rotation: int(v.rotation), View: fyne.NewSize(v.geo.viewW, v.geo.viewH), Scale: scale}
	if !v.parts.sharp.Hidden && v.sharp.img != nil {
		img, region := v.sharp.img, v.sharp.region
		if v.sharp.unrotated != nil {
			img, region = v.sharp.unrotated, v.sharp.unrotatedRegion
		}
		p.Image = &image.RGBA{Pix: img.Pix, Stride: img.Stride, Rect: img.Rect.Sub(img.Rect.Min).Add(region.Min)}
	}
	return p
}

package pageview

import (
	"image"
	"math"

	"fyne.io/fyne/v2"
)

// rotation is a page rotation in clockwise quarter turns, 0 to 3.
type rotation int

// swapsAxes reports whether the rotation swaps width and height.
func (rot rotation) swapsAxes() bool { return rot%2 == 1 }

// rotatePoint maps a point on a page of size w x h to the rotated page.
func (rot rotation) rotatePoint(x, y, w, h float32) (u, v float32) {
	switch rot {
	case 1:
		return h - y, x
	case 2:
		return w - x, h - y
	case 3:
		return y, w - x
	}

	return x, y
}

// unrotatePoint is the inverse of rotatePoint; w x h is the unrotated page size.
func (rot rotation) unrotatePoint(u, v, w, h float32) (x, y float32) {
	switch rot {
	case 1:
		return v, h - u
	case 2:
		return w - u, h - v
	case 3:
		return w - v, u
	}

	return u, v
}

// rotateRect is rotatePoint for a rectangle.
func (rot rotation) rotateRect(p PageRect, w, h float32) PageRect {
	x1, y1 := rot.rotatePoint(p.X, p.Y, w, h)
	x2, y2 := rot.rotatePoint(p.X+p.W, p.Y+p.H, w, h)
	return PageRect{min(x1, x2), min(y1, y2), max(x1, x2) - min(x1, x2), max(y1, y2) - min(y1, y2)}
}

// unrotateRect is the inverse of rotateRect.
func (rot rotation) unrotateRect(p PageRect, w, h float32) PageRect {
	x1, y1 := rot.unrotatePoint(p.X, p.Y, w, h)
	x2, y2 := rot.unrotatePoint(p.X+p.W, p.Y+p.H, w, h)
	return PageRect{min(x1, x2), min(y1, y2), max(x1, x2) - min(x1, x2), max(y1, y2) - min(y1, y2)}
}

// unrotatePlan converts a plan for the rotated page to the matching plan for the unrotated page.
func (rot rotation) unrotatePlan(p renderPlan) renderPlan {
	p.region = rot.unrotatePixels(p.region, p.pageWidth, p.pageHeight)
	p.visible = rot.unrotatePixels(p.visible, p.pageWidth, p.pageHeight)
	if rot.swapsAxes() {
		p.pageWidth, p.pageHeight = p.pageHeight, p.pageWidth
	}
	return p
}

// unrotatePixels maps a rectangle on a rotated page of w x h pixels to the unrotated page.
func (rot rotation) unrotatePixels(r image.Rectangle, w, h int) image.Rectangle {
	switch rot {
	case 1:
		return image.Rect(r.Min.Y, w-r.Max.X, r.Max.Y, w-r.Min.X)
	case 2:
		return image.Rect(w-r.Max.X, h-r.Max.Y, w-r.Min.X, h-r.Min.Y)
	case 3:
		return image.Rect(h-r.Max.Y, r.Min.X, h-r.Min.Y, r.Max.X)
	}

	return r
}

// rotatePlan is the inverse of unrotatePlan.
func (rot rotation) rotatePlan(p renderPlan) renderPlan { return (4 - rot).normalize().unrotatePlan(p) }

func (rot rotation) normalize() rotation { return ((rot % 4) + 4) % 4 }

// rotateImage returns a rotated copy of img with its origin at (0, 0), or img itself if there is no rotation.
func (rot rotation) rotateImage(img *image.RGBA) *image.RGBA {
	if rot == 0 || img == nil {
		return img
	}

	b := img.Bounds()
	w, h := b.Dx(), b.Dy()

	out := image.NewRGBA(image.Rect(0, 0, w, h))
	if rot.swapsAxes() {
		out = image.NewRGBA(image.Rect(0, 0, h, w))
	}

	for y := range h {
		row := img.Pix[y*img.Stride : y*img.Stride+4*w]
		for x := range w {
			u, v := x, y
			switch rot {
			case 1:
				u, v = h-1-y, x
			case 2:
				u, v = w-1-x, h-1-y
			case 3:
				u, v = y, w-1-x
			}
			copy(out.Pix[v*out.Stride+4*u:][:4], row[4*x:4*x+4])
		}
	}

	return out
}

// rotateResult rotates a rendering for display.
func (rot rotation) rotateResult(p renderedPage) renderedPage {
	if rot == 0 {
		return p
	}
	p.renderPlan = rot.rotatePlan(p.renderPlan)
	p.img = rot.rotateImage(p.img)
	p.preview = rot.rotateImage(p.preview)
	return p
}

// ToView converts page coordinates, in points, to a view position.
func (p Placement) ToView(x, y float64) fyne.Position {
	u, v := rotation(p.Rotation).rotatePoint(float32(x), float32(y), p.W, p.H)
	return fyne.NewPos(p.X+u*p.Zoom, p.Y+v*p.Zoom)
}

// ToPage converts a view position to page coordinates, in points.
func (p Placement) ToPage(pos fyne.Position) (x, y float64) {
	a, b := rotation(p.Rotation).unrotatePoint((pos.X-p.X)/p.Zoom, (pos.Y-p.Y)/p.Zoom, p.W, p.H)
	return float64(a), float64(b)
}

// ViewRect maps r, in page pixels at scale pixels per point, to the view. The size is reduced slightly because Fyne
// rounds up, which would stretch the image by one pixel and blur it.
func (p Placement) ViewRect(r image.Rectangle, scale float64) (fyne.Position, fyne.Size) {
	a := p.ToView(float64(r.Min.X)/scale, float64(r.Min.Y)/scale)
	b := p.ToView(float64(r.Max.X)/scale, float64(r.Max.Y)/scale)
	const hair = 1. / 64
	at := fyne.NewPos(min(a.X, b.X), min(a.Y, b.Y))
	return at.SubtractXY(hair, hair), fyne.NewSize(max(a.X, b.X)-at.X-hair, max(a.Y, b.Y)-at.Y-hair)
}

// VisiblePixels returns the visible area in pixels of the unrotated page.
func (p Placement) VisiblePixels() image.Rectangle {
	s := float64(p.Zoom * p.PixelsPerUnit)
	x1, y1 := p.ToPage(fyne.NewPos(0, 0))
	x2, y2 := p.ToPage(fyne.NewPos(p.ViewSize.Width, p.ViewSize.Height))

	return image.Rect(
		int(math.Floor(min(x1, x2)*s)),
		int(math.Floor(min(y1, y2)*s)),
		int(math.Ceil(max(x1, x2)*s)),
		int(math.Ceil(max(y1, y2)*s)),
	)
}

// Rotate returns img rotated like the page.
func (p Placement) Rotate(img *image.RGBA) *image.RGBA { return rotation(p.Rotation).rotateImage(img) }

package pageview

import "fyne.io/fyne/v2"

// Zoom returns the zoom factor; 1 is the printed size.
func (v *PageView) Zoom() float32 { return v.geo.zoom * 72 / 96 }

// ZoomBy multiplies the zoom by factor around the view's centre, up to 600 %.
func (v *PageView) ZoomBy(factor float32) {
	v.geo.zoomAt(factor, v.geo.viewW/2, v.geo.viewH/2)
	v.geometryChanged(false)
}

// VisibleRect returns the part of the page that can be seen now.
func (v *PageView) VisibleRect() PageRect { return v.unrotateRect(v.geo.visible()) }

// ShowRect zooms and scrolls so that part fills the view's width.
func (v *PageView) ShowRect(part PageRect) {
	v.geo.showRect(v.rotateRect(part))
	v.geometryChanged(true)
}

// ScrollTo scrolls to a vertical page offset in points, without zooming. On a rotated page it only makes that offset
// visible.
func (v *PageView) ScrollTo(top float32) {
	if v.rotation != 0 {
		v.Reveal(PageRect{Y: top, W: 1, H: 1})
		return
	}
	v.geo.y = top * v.geo.zoom
	v.geometryChanged(true)
}

// PagePoint converts a view position to page coordinates, in points.
func (v *PageView) PagePoint(at fyne.Position) (x, y float32) {
	if v.geo.zoom <= 0 {
		return 0, 0
	}
	w, h := v.unrotatedSize()
	return v.rotation.unrotatePoint((at.X+v.geo.x)/v.geo.zoom, (at.Y+v.geo.y)/v.geo.zoom, w, h)
}

// ViewPoint is the inverse of PagePoint.
func (v *PageView) ViewPoint(x, y float32) fyne.Position {
	w, h := v.unrotatedSize()
	x, y = v.rotation.rotatePoint(x, y, w, h)
	return fyne.NewPos(x*v.geo.zoom-v.geo.x, y*v.geo.zoom-v.geo.y)
}

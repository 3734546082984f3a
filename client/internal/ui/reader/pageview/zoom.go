package pageview

import "fyne.io/fyne/v2"

// Zoom returns the zoom factor; 1 is the printed size.
func (v *PageView) Zoom() float32 { return v.geometry.zoom * 72 / 96 }

// ZoomBy multiplies the zoom by factor around the view's centre, up to 600 %.
func (v *PageView) ZoomBy(factor float32) {
	v.geometry.zoomAt(factor, v.geometry.viewWidth/2, v.geometry.viewHeight/2)
	v.geometryChanged(false)
}

// VisibleRect returns the part of the page that can be seen now.
func (v *PageView) VisibleRect() PageRect { return v.unrotateRect(v.geometry.visiblePageRect()) }

// ShowRect zooms and scrolls so that area fills the view's width.
func (v *PageView) ShowRect(area PageRect) {
	v.geometry.showRect(v.rotateRect(area))
	v.geometryChanged(true)
}

// ScrollTo scrolls to a vertical page offset in points, without zooming. On a rotated page it only makes that offset
// visible.
func (v *PageView) ScrollTo(top float32) {
	if v.rotation != 0 {
		v.ScrollIntoView(PageRect{Y: top, W: 1, H: 1})
		return
	}
	v.geometry.offsetY = top * v.geometry.zoom
	v.geometryChanged(true)
}

// ToPageCoordinates converts a view position to page coordinates, in points.
func (v *PageView) ToPageCoordinates(pos fyne.Position) (x, y float32) {
	if v.geometry.zoom <= 0 {
		return 0, 0
	}
	w, h := v.unrotatedSize()
	return v.rotation.unrotatePoint((pos.X+v.geometry.offsetX)/v.geometry.zoom, (pos.Y+v.geometry.offsetY)/v.geometry.zoom, w, h)
}

// ToViewPosition is the inverse of ToPageCoordinates.
func (v *PageView) ToViewPosition(x, y float32) fyne.Position {
	w, h := v.unrotatedSize()
	x, y = v.rotation.rotatePoint(x, y, w, h)
	return fyne.NewPos(x*v.geometry.zoom-v.geometry.offsetX, y*v.geometry.zoom-v.geometry.offsetY)
}

package pageview

// ViewportState is a saved page, fit mode, zoom and scroll position. The zero value means none.
type ViewportState struct {
	page       int
	fit        FitMode
	zoom, x, y float32
}

// Viewport returns the current state, for use with RestoreViewport.
func (v *PageView) Viewport() ViewportState {
	if v.source == nil || !v.geo.valid() {
		return ViewportState{}
	}
	return ViewportState{v.page, v.geo.fit, v.geo.zoom, v.geo.x, v.geo.y}
}

// RestoreViewport restores a saved state. If the current page is a different one, it applies only the fit or zoom and
// scrolls to the top.
func (v *PageView) RestoreViewport(s ViewportState) {
	if s.page == 0 || v.source == nil {
		return
	}
	v.geo.fit, v.geo.zoom = s.fit, s.zoom
	if s.page == v.page {
		v.geo.x, v.geo.y = s.x, s.y
	} else {
		v.geo.scrollToTop()
	}
	v.geometryChanged(true)
}

package pageview

// ViewportState is a saved page, fit mode, zoom and scroll position. The zero value means none.
type ViewportState struct {
	Page int     `json:"page"`
	Fit  FitMode `json:"fit"`
	Zoom float32 `json:"zoom"` // canvas units per point; 0 keeps the view's fit mode and zoom
	X    float32 `json:"x"`    // canvas units from the page's left edge to the view's
	Y    float32 `json:"y"`    // likewise from the top edge
	// Width replaces Fit and Zoom unless it is 0. It is the page's width in canvas units, for a caller that does not know its size.
	Width float32 `json:"width,omitempty"`
}

// Viewport returns the current state, for use with RestoreViewport.
func (v *PageView) Viewport() ViewportState {
	if v.source == nil || !v.geometry.valid() {
		return ViewportState{}
	}

	return ViewportState{
		Page: v.page,
		Fit:  v.geometry.fitMode,
		Zoom: v.geometry.zoom,
		X:    v.geometry.offsetX,
		Y:    v.geometry.offsetY,
	}
}

// RestoreViewport restores a state that Viewport returned. If the state was saved for a page other than the current
// page, RestoreViewport applies only the fit mode or zoom and scrolls to the top.
func (v *PageView) RestoreViewport(s ViewportState) {
	if s.Page == 0 || v.source == nil {
		return
	}

	if s.Width > 0 && v.geometry.pageWidth > 0 {
		s.Fit = FitFree
		s.Zoom = min(s.Width/v.geometry.pageWidth, maxZoom)
	}

	if s.Zoom > 0 {
		v.geometry.fitMode = s.Fit
		v.geometry.zoom = s.Zoom
	}

	if s.Page == v.page {
		v.geometry.offsetX, v.geometry.offsetY = s.X, s.Y
	} else {
		v.geometry.scrollToTop()
	}

	v.geometryChanged(true)
}

// SetCoveredHeight tells the view how much of its lower end lies under other objects. The page does not move, but the
// user can scroll its last lines above them.
func (v *PageView) SetCoveredHeight(height float32) { v.geometry.coveredHeight = height }

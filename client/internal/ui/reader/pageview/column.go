package pageview

// zoomToColumn zooms so that the text column at a view position fills the width, keeping the vertical position. It
// returns false if there is no column or the zoom would barely change.
func (v *PageView) zoomToColumn(x, y float32) bool {
	const margin, minimum = 0.012, 1.15 // fraction of the page width; minimum zoom gain
	g := &v.geometry
	px := (x + g.offsetX) / g.zoom
	py := (y + g.offsetY) / g.zoom

	left, right, ok := textColumnAt(v.previewsByPage[v.page], px/g.pageWidth, py/g.pageHeight)
	if !ok {
		return false
	}

	left = max(left-margin, 0)
	right = min(right+margin, 1)

	zoom := min(g.viewWidth/((right-left)*g.pageWidth), maxZoom)
	if zoom < g.zoom*minimum {
		return false
	}

	g.fitMode = FitFree
	g.zoom = zoom
	g.offsetX = left*g.pageWidth*zoom - (g.viewWidth-(right-left)*g.pageWidth*zoom)/2
	g.offsetY = py*zoom - y

	return true
}

package pageview

import (
	"fyne.io/fyne/v2/canvas"

	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
)

// pageLinks holds the link areas of a page and their underlines.
type pageLinks struct {
	page       int
	rects      []PageRect
	underlines []*canvas.Rectangle
}

// SetLinks replaces the link areas of a page. OnTappedAt is responsible for handling taps on them.
func (v *PageView) SetLinks(page int, areas []PageRect) {
	l := &v.links
	if len(l.rects) == 0 && len(areas) == 0 {
		return
	}
	l.page = page
	l.rects = areas
	v.placeObjects()
}

// placeLinks positions the link underlines on the page.
func (v *PageView) placeLinks(pageShown bool) {
	l := &v.links
	layer := v.objects.links

	var parts []PageRect
	if pageShown && l.page == v.page {
		parts = l.rects
	}

	for len(l.underlines) < len(parts) {
		line := render.NewRect()
		l.underlines = append(l.underlines, line)
		layer.Objects = append(layer.Objects, line)
	}

	for i, line := range l.underlines {
		line.Hidden = i >= len(parts)
		if line.Hidden {
			continue
		}

		p := parts[i]
		thick := theme.Scaled(1.5)
		render.StyleRect(line, theme.AccentColor, "", 0, 0)
		high := thick / max(v.geometry.zoom, 1e-6)
		at, size := v.viewRect(PageRect{p.X, p.Y + p.H - high, p.W, high})
		line.Move(at)
		line.Resize(size)
		canvas.Refresh(line)
	}
}

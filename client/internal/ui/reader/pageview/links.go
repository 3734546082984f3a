package pageview

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"

	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/theme"
)

// pageLinks underlines the link areas of one page.
type pageLinks struct {
	viewport  *viewport
	onChanged func()

	page       int
	rects      []PageRect
	layer      *fyne.Container
	underlines []*canvas.Rectangle
}

func newPageLinks(viewport *viewport, onChanged func()) pageLinks {
	return pageLinks{viewport: viewport, onChanged: onChanged}
}

// SetLinks replaces the link areas of a page. OnTappedAt is responsible for handling taps on them.
func (l *pageLinks) SetLinks(page int, areas []PageRect) {
	if len(l.rects) == 0 && len(areas) == 0 {
		return
	}
	l.page = page
	l.rects = areas
	l.onChanged()
}

func (l *pageLinks) buildLayer() fyne.CanvasObject {
	l.layer = container.NewWithoutLayout()
	return l.layer
}

// place positions the link underlines on the page.
func (l *pageLinks) place(pageShown bool) {
	var parts []PageRect
	if pageShown && l.viewport.isOnPage(l.page) {
		parts = l.rects
	}

	for len(l.underlines) < len(parts) {
		line := render.NewRect()
		l.underlines = append(l.underlines, line)
		l.layer.Objects = append(l.layer.Objects, line)
	}

	for i, line := range l.underlines {
		line.Hidden = i >= len(parts)
		if line.Hidden {
			continue
		}

		p := parts[i]
		thick := theme.Scaled(1.5)
		render.StyleRect(line, theme.AccentColor, "", 0, 0)
		high := thick / max(l.viewport.unitsPerPoint(), 1e-6)
		at, size := l.viewport.viewRect(PageRect{p.X, p.Y + p.H - high, p.W, high}, 0)
		line.Move(at)
		line.Resize(size)
		canvas.Refresh(line)
	}
}

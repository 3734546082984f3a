package inkview

import (
	"image"
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"phonghop/client/internal/ui/reader/pageview"
	"phonghop/shared/domain/ink"
)

// liveTileSize is the side length in pixels of the images of a tileSurface. Each change uploads a whole image.
const liveTileSize = 256

// tileSurface is a surface in Fyne's window: one container with an image for each part of the view that the stroke has reached.
type tileSurface struct {
	view      *View
	container *fyne.Container
	stroke    ink.Stroke
	placement pageview.Placement
	brush     brush
	tiles     map[image.Point]*liveTile
}

type liveTile struct {
	tile
	background *image.RGBA // the page, under a highlighter
}

func newTileSurface(v *View) *tileSurface {
	s := &tileSurface{view: v, container: container.NewWithoutLayout(), tiles: map[image.Point]*liveTile{}}
	v.liveLayer.Objects = append(v.liveLayer.Objects, s.container)
	return s
}

func (s *tileSurface) reset(stroke ink.Stroke, placement pageview.Placement) {
	s.clear()
	s.stroke = stroke
	s.placement = placement
	s.brush.colorMode = placement.ColorMode
}

func (s *tileSurface) clear() {
	for _, tl := range s.tiles {
		tl.discard()
	}
	clear(s.tiles)
	s.container.Objects = nil
}

func (s *tileSurface) redraw(area image.Rectangle, outlinesIn func(image.Rectangle) []ink.Polygon) {
	scale := pixelsPerPoint(s.placement)
	for _, at := range tilesOverlapping(area, liveTileSize) {
		whole := tileArea(at, liveTileSize)
		outlines := outlinesIn(area.Intersect(whole))

		tl := s.tiles[at]
		if tl == nil && len(outlines) == 0 {
			continue
		}

		if tl == nil {
			tl = &liveTile{tile: tile{pixels: image.NewRGBA(whole)}, background: backgroundFor(s.placement.Pixels, whole, s.stroke)}
			s.tiles[at] = tl
		}

		part, _ := tl.pixels.SubImage(area).(*image.RGBA)
		for y := range part.Rect.Dy() {
			clear(part.Pix[y*part.Stride:][:4*part.Rect.Dx()])
		}

		s.brush.fill(part, scale, s.stroke, outlines, tl.background)
		tl.show(s.container, s.placement.Rotate)
		tl.place(s.placement, scale)
	}

	s.view.pageView.Repaint()
}

func (s *tileSurface) remove() {
	s.clear()
	layer := s.view.liveLayer
	layer.Objects = slices.DeleteFunc(slices.Clone(layer.Objects), func(o fyne.CanvasObject) bool {
		return o == fyne.CanvasObject(s.container)
	})
	s.view.pageView.Repaint()
}

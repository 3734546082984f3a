package inkview

import (
	"image"
	"math"

	"phonghop/client/internal/ui/reader/pageview"
	"phonghop/shared/domain/ink"
)

// surface shows one live stroke. Its coordinates are pixels of the unrotated page.
type surface interface {
	// reset clears the surface, and prepares it for a stroke's tool and colour at a placement.
	reset(s ink.Stroke, placement pageview.Placement)
	// redraw replaces the pixels in area with the filled outlines. outlinesIn returns those that reach into a part of area.
	redraw(area image.Rectangle, outlinesIn func(image.Rectangle) []ink.Polygon)
	// remove frees the surface, which must not be used afterwards.
	remove()
}

// liveStroke displays a stroke that this user or another participant is still drawing. It has the outline of the saved
// stroke. A new point redraws only the area around the stroke's end, so its cost does not grow with the stroke.
type liveStroke struct {
	stroke    ink.Stroke // every field except Ink is set
	points    []ink.Point
	surface   surface
	placement pageview.Placement

	finalPaths    []boundedPath // pieces of a curve that later points do not change
	finalSegments int           // the number of segments between points that finalPaths contains
	openPaths     []boundedPath // the end of a curve, or a whole shape
}

type boundedPath struct {
	ink.Path
	box ink.Box
}

// maxPieceVertices limits a piece of finalPaths, so that a redraw skips most of a long stroke by its bounding boxes.
const maxPieceVertices = 64

func newLiveStroke(s ink.Stroke, on surface, placement pageview.Placement) *liveStroke {
	w := &liveStroke{stroke: s, surface: on}
	w.setPlacement(placement)
	return w
}

// setPlacement redraws the stroke after the position or zoom of the page has changed.
func (w *liveStroke) setPlacement(placement pageview.Placement) {
	w.placement = placement
	w.finalPaths = nil
	w.finalSegments = 0
	w.openPaths = nil
	w.surface.reset(w.stroke, placement)
	w.draw()
}

func (w *liveStroke) addPoints(points ...ink.Point) {
	w.points = append(w.points, points...)
	w.draw()
}

// setPoints replaces all points.
func (w *liveStroke) setPoints(points []ink.Point) {
	w.points = points
	w.openPaths = append(w.openPaths, w.finalPaths...) // all of them are drawn again
	w.finalPaths = nil
	w.finalSegments = 0
	w.draw()
}

func (w *liveStroke) draw() {
	if w.placement.Page == 0 || len(w.points) == 0 {
		return
	}

	scale := pixelsPerPoint(w.placement)
	var changed image.Rectangle
	include := func(paths ...boundedPath) {
		for _, p := range paths {
			changed = changed.Union(pixelBounds(p.box, scale))
		}
	}

	include(w.openPaths...)
	if w.stroke.Tool.IsCurved() {
		include(w.extendCurve(curveTolerancePixels / scale))
	} else {
		w.openPaths = w.shapePaths(curveTolerancePixels / scale)
	}

	include(w.openPaths...)
	if area := changed.Intersect(w.placement.VisiblePixels()).Intersect(pageBoundsInPixels(w.placement)); !area.Empty() {
		w.surface.redraw(area, w.outlinesIn)
	}
}

// extendCurve adds the segments that have become final, and returns them. A segment is final once the point after it is known.
func (w *liveStroke) extendCurve(tolerance float64) (added boundedPath) {
	last := len(w.points) - 1
	added = newBoundedPath(w.stroke.CurveBetween(w.points, w.finalSegments, max(last-1, 0), tolerance))
	if n := len(w.finalPaths); last-1 > w.finalSegments {
		if n > 0 && len(w.finalPaths[n-1].Vertices) < maxPieceVertices {
			piece := &w.finalPaths[n-1]
			piece.Vertices = append(piece.Vertices, added.Vertices[1:]...)
			piece.box = piece.box.Union(added.box)
		} else {
			w.finalPaths = append(w.finalPaths, added)
		}
		w.finalSegments = last - 1
	}

	w.openPaths = []boundedPath{newBoundedPath(w.stroke.CurveBetween(w.points, w.finalSegments, last, tolerance))}
	return added
}

func (w *liveStroke) shapePaths(tolerance float64) (out []boundedPath) {
	s := w.stroke
	s.Ink, _ = ink.Pack(w.points, false) // points that cannot be packed give no paths
	for _, p := range s.Paths(tolerance) {
		out = append(out, newBoundedPath(p))
	}
	return out
}

func newBoundedPath(p ink.Path) boundedPath { return boundedPath{p, p.Bounds()} }

func (w *liveStroke) outlinesIn(area image.Rectangle) (out []ink.Polygon) {
	scale := pixelsPerPoint(w.placement)
	clip := boxOfPixels(area, scale)
	for _, paths := range [][]boundedPath{w.finalPaths, w.openPaths} {
		for _, p := range paths {
			if p.box.Overlaps(clip) {
				out = append(out, p.OutlineIn(clip, curveTolerancePixels/scale)...)
			}
		}
	}

	return out
}

func pixelsPerPoint(placement pageview.Placement) float64 {
	return float64(placement.Zoom * placement.PixelsPerUnit)
}

// pageBoundsInPixels returns the bounds of the page and its writing space in pixels.
func pageBoundsInPixels(placement pageview.Placement) image.Rectangle {
	s := pixelsPerPoint(placement)
	b := paperOf(placement).Bounds()
	return image.Rect(0, 0, int(math.Round(b.MaxX*s)), int(math.Round(b.MaxY*s)))
}

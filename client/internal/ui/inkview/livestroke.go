package inkview

import (
	"image"
	"image/color"
	"math"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"

	"phonghop/client/internal/ui/kit/pageview"
	"phonghop/shared/domain/ink"
)

// liveStroke displays a stroke that this user or another participant is still drawing. A pen stroke is shown as canvas
// lines, because an image would have to be uploaded to the GPU after every point. The older lines of a long stroke are
// periodically merged into one image.
type liveStroke struct {
	stroke                     ink.Stroke // every field except Ink is set
	points                     []ink.Point
	container                  *fyne.Container
	placement                  pageview.Placement
	finalizedPointCount        int // points whose lines are final
	finalizedCanvasObjectCount int // canvas objects of those points
	brush                      brush
	// repaint requests a screen update.
	repaint func()
}

func newLiveStroke(s ink.Stroke, placement pageview.Placement, repaint func()) *liveStroke {
	return &liveStroke{stroke: s, container: container.NewWithoutLayout(), placement: placement, brush: brush{colorMode: placement.ColorMode}, repaint: repaint}
}

// maxLiveStrokeCanvasObjects is how many canvas objects a live stroke may have before it is flattened into an image.
const maxLiveStrokeCanvasObjects = 400

// setPlacement redraws the stroke after the position or zoom of the page has changed.
func (w *liveStroke) setPlacement(placement pageview.Placement) {
	w.placement, w.finalizedPointCount, w.finalizedCanvasObjectCount = placement, 0, 0
	w.brush.colorMode = placement.ColorMode
	w.container.Objects = nil
	if len(w.points) > maxLiveStrokeCanvasObjects/2 {
		w.rasterizeToImage()
	}
	w.draw()
}

func (w *liveStroke) addPoints(points ...ink.Point) {
	w.points = append(w.points, points...)
	if len(w.container.Objects) > maxLiveStrokeCanvasObjects {
		w.setPlacement(w.placement)
		return
	}
	w.draw()
}

// setPoints replaces all points; it is used for shapes.
func (w *liveStroke) setPoints(points []ink.Point) {
	w.points = points
	w.finalizedPointCount, w.finalizedCanvasObjectCount = 0, 0
	w.container.Objects = nil
	w.draw()
}

func (w *liveStroke) draw() {
	if w.placement.Page == 0 || len(w.points) == 0 {
		return
	}
	switch {
	case w.stroke.Tool.UsesMultiplyBlend():
		w.finalizedPointCount, w.finalizedCanvasObjectCount = 0, 0
		w.container.Objects = nil
		w.drawPointsAsImage(w.points)
	case w.stroke.Tool.IsCurved():
		w.drawNewSegments()
	default:
		s := w.stroke
		var err error
		if s.Ink, err = ink.Pack(w.points, false); err == nil {
			w.addLines(s.Paths(w.curveToleranceInPoints()))
		}
	}
	w.repaint()
}

func (w *liveStroke) curveToleranceInPoints() float64 {
	return curveTolerancePixels / float64(w.placement.Zoom*w.placement.PixelsPerUnit)
}

// drawNewSegments draws the newly added points. The curve between two points is final once the next point is known.
func (w *liveStroke) drawNewSegments() {
	w.container.Objects = w.container.Objects[:w.finalizedCanvasObjectCount]
	n := len(w.points)
	for ; w.finalizedPointCount+2 < n; w.finalizedPointCount++ {
		i := w.finalizedPointCount
		part := ink.SmoothPolyline(w.points[max(i-1, 0):min(i+3, n)], w.curveToleranceInPoints())
		w.addLines([]ink.Path{{Vertices: w.vertices(lineBetweenPoints(part, w.points[i], w.points[i+1]))}})
	}
	w.finalizedCanvasObjectCount = len(w.container.Objects)
	w.addLines([]ink.Path{{Vertices: w.vertices(w.points[w.finalizedPointCount:])}})
}

// lineBetweenPoints returns the part of line from point a to point b.
func lineBetweenPoints(line []ink.Point, a, b ink.Point) []ink.Point {
	from, to := -1, -1
	for i, p := range line {
		if from < 0 && p.X == a.X && p.Y == a.Y {
			from = i
		} else if from >= 0 && p.X == b.X && p.Y == b.Y {
			to = i
			break
		}
	}
	if from < 0 || to < 0 {
		return []ink.Point{a, b}
	}
	return line[from : to+1]
}

func (w *liveStroke) vertices(line []ink.Point) []ink.Vertex {
	r := w.stroke.Thickness() / 2
	out := make([]ink.Vertex, len(line))
	for i, p := range line {
		out[i] = ink.Vertex{X: p.X, Y: p.Y, R: r}
		if p.Pressure > 0 {
			out[i].R = r * (0.4 + 1.2*p.Pressure)
		}
	}
	return out
}

// addLines adds paths as canvas lines, with round joins where they are wide enough to be visible.
func (w *liveStroke) addLines(paths []ink.Path) {
	c := w.brush.colour(w.stroke)
	paint := color.NRGBA{c.R, c.G, c.B, 255}
	const seen = 2.2 // in pixels
	for _, p := range paths {
		v := p.Vertices
		if p.Closed {
			v = append(v[:len(v):len(v)], v[0])
		}
		for i := range v {
			r := float32(v[i].R) * w.placement.Zoom
			if len(v) == 1 || r*2*w.placement.PixelsPerUnit > seen {
				w.addDot(v[i], r, paint)
			}
			if i == 0 {
				continue
			}
			l := canvas.NewLine(paint)
			l.StrokeWidth = float32(v[i-1].R+v[i].R) * w.placement.Zoom
			l.Position1, l.Position2 = w.toViewPosition(v[i-1]), w.toViewPosition(v[i])
			w.container.Objects = append(w.container.Objects, l)
		}
	}
}

func (w *liveStroke) addDot(v ink.Vertex, r float32, paint color.Color) {
	d := canvas.NewCircle(paint)
	at := w.toViewPosition(v)
	d.Position1, d.Position2 = at.SubtractXY(r, r), at.AddXY(r, r)
	w.container.Objects = append(w.container.Objects, d)
}

func (w *liveStroke) toViewPosition(v ink.Vertex) fyne.Position {
	return w.placement.ToView(v.X, v.Y)
}

// rasterizeToImage draws all points but the last into an image.
func (w *liveStroke) rasterizeToImage() {
	n := len(w.points) - 1
	w.drawPointsAsImage(w.points[:n])
	w.finalizedPointCount, w.finalizedCanvasObjectCount = n-1, len(w.container.Objects)
}

// drawPointsAsImage draws the visible part of the given points into an image and adds the image to the stroke's canvas
// objects.
func (w *liveStroke) drawPointsAsImage(points []ink.Point) {
	s := w.stroke
	var err error
	if s.Ink, err = ink.Pack(points, points[0].Pressure > 0); err != nil {
		return
	}
	scale := float64(w.placement.Zoom * w.placement.PixelsPerUnit)
	area := pixelBounds(s.Bounds(), scale).Intersect(w.placement.VisiblePixels())
	if area.Empty() {
		return
	}
	img := image.NewRGBA(area)
	w.brush.draw(img, scale, s, w.placement.Image)
	p := canvas.NewImageFromImage(w.placement.Rotate(&image.RGBA{Pix: img.Pix, Stride: img.Stride, Rect: image.Rect(0, 0, area.Dx(), area.Dy())}))
	p.ScaleMode = fastScaleMode()
	at, size := w.placement.ViewRect(area, scale)
	p.Move(at)
	p.Resize(size)
	w.container.Objects = append(w.container.Objects, p)
	p.Refresh()
}

// pageBoundsInPixels returns the bounds of the page and its writing space in pixels.
func pageBoundsInPixels(placement pageview.Placement) image.Rectangle {
	s := float64(placement.Zoom * placement.PixelsPerUnit)
	b := paperOf(placement).Bounds()
	return image.Rect(0, 0, int(math.Round(b.MaxX*s)), int(math.Round(b.MaxY*s)))
}

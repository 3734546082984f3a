package inkview

import (
	"math"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/annotations"
	"phonghop/client/internal/platform/pointer"
	"phonghop/client/internal/ui/kit/pageview"
	"phonghop/shared/domain/ink"
)

// gesture is one pointer interaction from Down to Up, bound to the tool and page it started with.
type gesture interface {
	move(p ink.Point)
	end(p ink.Point)
	cancel()
	reposition() // called when the page has moved
}

// HandlePointer implements pageview.Overlay.
func (v *View) HandlePointer(e pointer.Event) []pointer.Event {
	if v.closed {
		return nil
	}
	marks, page := v.writer.Feed(e)
	for _, m := range marks {
		v.handleToolEvent(m)
	}
	return page
}

func (v *View) handleToolEvent(e pointer.Event) {
	if v.page == 0 {
		return
	}
	switch e.Phase {
	case pointer.Hover:
		v.hover(e)
	case pointer.Down:
		v.cancelGesture()
		v.pointerKind = e.Kind
		v.gesture = v.beginGesture(e)
	case pointer.Move:
		if v.gesture != nil {
			v.gesture.move(v.pagePoint(e))
		}
	case pointer.Up:
		if d := v.gesture; d != nil {
			v.gesture = nil
			d.end(v.pagePoint(e))
		}
	case pointer.Cancel:
		v.cancelGesture()
	}
}

func (v *View) cancelGesture() {
	if d := v.gesture; d != nil {
		v.gesture = nil
		d.cancel()
	}
}

// maxOverhang is how far a stroke may extend beyond the page's edge, in points.
const maxOverhang = ink.EdgeMargin / 2

// pagePoint converts an event to page coordinates, clamped to just outside the page in case the hand slips.
func (v *View) pagePoint(e pointer.Event) ink.Point {
	x, y := v.placement.ToPage(fyne.NewPos(e.X, e.Y))
	p := ink.Point{X: clampToPage(x, float64(v.placement.W)), Y: clampToPage(y, float64(v.placement.H)), Millis: int(e.At / time.Millisecond)}
	if v.pointerKind == pointer.KindPen && v.state.Pen.Pressure {
		p.Pressure = math.Max(0.02, math.Min(float64(e.Pressure), 1))
	}
	return p
}

func clampToPage(x, limit float64) float64 {
	if math.IsNaN(x) {
		return 0
	}
	return min(max(x, -maxOverhang), limit+maxOverhang)
}

func (v *View) beginGesture(e pointer.Event) gesture {
	p := v.pagePoint(e)
	to := v.state.Target
	switch v.state.Pen.Tool {
	case annotations.ToolEraser, annotations.ToolPartialEraser:
		return newEraseGesture(v, to, p, v.state.Pen.Tool == annotations.ToolPartialEraser)
	case annotations.ToolLasso:
		return v.beginLasso(to, p)
	case annotations.ToolLaser:
		l := &laserGesture{view: v}
		l.move(p)
		return l
	case annotations.ToolNote:
		return &noteGesture{v, to, p}
	case annotations.ToolPen, annotations.ToolHighlighter:
		return newFreehandGesture(v, to, p)
	}
	return newShapeGesture(v, to, p)
}

// hover shows the eraser outline under a mouse, or moves the laser pointer, which needs no press.
func (v *View) hover(e pointer.Event) {
	switch v.state.Pen.Tool {
	case annotations.ToolEraser, annotations.ToolPartialEraser:
		v.showEraser(fyne.NewPos(e.X, e.Y))
	case annotations.ToolLaser:
		v.pointerKind = e.Kind
		p := v.pagePoint(e)
		if v.state.CanPoint {
			notifyLaser(v.callbacks.OnLaser, p.X, p.Y, false)
		}
	default:
		v.clearIndicator(eraserIndicator)
	}
}

func notifyLaser(f func(x, y float64, off bool), x, y float64, off bool) {
	if f != nil {
		f(x, y, off)
	}
}

// newStroke returns an empty stroke for the current tool.
func (v *View) newStroke() ink.Stroke {
	tool, _ := v.state.Pen.Tool.InkTool()
	s := ink.Stroke{ID: annotations.NewStrokeID(), Page: v.state.Target.Page, Version: v.state.Target.Version, Tool: tool}
	s.Colour, s.Width = v.state.Pen.Style()
	return s
}

// startLiveStroke starts displaying a new stroke.
func (v *View) startLiveStroke(s ink.Stroke) *liveStroke {
	w := newLiveStroke(s, v.placement, v.pageView.Repaint)
	v.liveLayer.Objects = append(v.liveLayer.Objects, w.holder)
	return w
}

// commitStroke passes a finished stroke to the owner. The live stroke stays visible until the tiles contain it.
func (v *View) commitStroke(to annotations.InkTarget, s ink.Stroke, w *liveStroke) {
	v.liveStrokes[s.ID] = w
	if v.callbacks.OnStroke != nil {
		v.callbacks.OnStroke(to, s)
	}
	if left := v.liveStrokes[s.ID]; left != nil && !v.hasStroke(s.ID) {
		// The stroke was rejected, or its page is no longer shown.
		delete(v.liveStrokes, s.ID)
		v.removeLiveStroke(left)
	}
}

// freehandGesture draws a stroke with the pen or highlighter.
type freehandGesture struct {
	view        *View
	to          annotations.InkTarget
	live        *liveStroke
	raw         []ink.Point
	filter      ink.OneEuro
	start       int // ms
	sent        int // points already sent to other participants
	hasPressure bool
}

func newFreehandGesture(v *View, to annotations.InkTarget, p ink.Point) *freehandGesture {
	w := &freehandGesture{view: v, to: to, live: v.startLiveStroke(v.newStroke()), start: p.Millis, hasPressure: p.Pressure > 0}
	w.addPoint(p)
	return w
}

// At these limits a stroke is ended and continued as a new one.
const (
	splitAfterPoints = ink.MaxPoints - 200
	splitAfterMillis = ink.MaxMillis - 5000
)

func (w *freehandGesture) addPoint(p ink.Point) {
	p.Millis = max(p.Millis-w.start, 0)
	if n := len(w.raw); n > 0 {
		last := w.raw[n-1]
		p.Millis = max(p.Millis, last.Millis)
		if p.X == last.X && p.Y == last.Y {
			return // the pointer did not move
		}
	}
	w.raw = append(w.raw, p)
	w.live.add(w.filter.Next(p))
	w.sendLive()
	if len(w.raw) >= splitAfterPoints || p.Millis >= splitAfterMillis {
		w.splitStroke()
	}
}

func (w *freehandGesture) sendLive() {
	if w.view.callbacks.OnLiveStroke != nil && w.to.Shared {
		w.view.callbacks.OnLiveStroke(w.to, w.live.stroke, w.sent, w.live.points[w.sent:])
		w.sent = len(w.live.points)
	}
}

// splitStroke finishes the stroke and starts a new one at its last point.
func (w *freehandGesture) splitStroke() {
	last := w.raw[len(w.raw)-1]
	s := w.live.stroke
	w.finish()
	s.ID = annotations.NewStrokeID()
	w.live, w.raw, w.filter, w.sent = w.view.startLiveStroke(s), nil, ink.OneEuro{}, 0
	w.start += last.Millis
	last.Millis = w.start
	w.addPoint(last)
}

func (w *freehandGesture) move(p ink.Point) { w.addPoint(p) }

func (w *freehandGesture) end(p ink.Point) {
	w.addPoint(p)
	w.finish()
}

func (w *freehandGesture) finish() {
	s := w.live.stroke
	packed, err := ink.Pack(ink.Simplify(ink.Smooth(w.raw), ink.SimplifyTolerance), w.hasPressure)
	if err != nil {
		w.cancel()
		return
	}
	s.Ink = packed
	w.view.commitStroke(w.to, s, w.live)
}

func (w *freehandGesture) cancel()     { w.view.removeLiveStroke(w.live) }
func (w *freehandGesture) reposition() { w.live.place(w.view.placement) }

// shapeGesture draws a line, arrow, rectangle, ellipse or text highlight.
type shapeGesture struct {
	view *View
	to   annotations.InkTarget
	live *liveStroke
	from ink.Point
}

func newShapeGesture(v *View, to annotations.InkTarget, p ink.Point) *shapeGesture {
	p.Millis, p.Pressure = 0, 0
	return &shapeGesture{v, to, v.startLiveStroke(v.newStroke()), p}
}

// points returns the points of the shape from its start to p.
func (s *shapeGesture) points(p ink.Point) []ink.Point {
	p.Millis, p.Pressure = 0, 0
	if s.live.stroke.Tool != ink.TextHighlight {
		return []ink.Point{s.from, p}
	}
	if s.view.callbacks.PageText != nil {
		if words, ok := s.view.callbacks.PageText(); ok {
			if marked := snapToWords(words, s.from, p); marked != nil {
				return marked
			}
		}
	}
	return highlightBar(s.from, p)
}

// highlightBar returns a highlight rectangle for a page without text to snap to, such as a scan.
func highlightBar(a, b ink.Point) []ink.Point {
	const half = 6.5 // points
	y := (a.Y + b.Y) / 2
	if math.Abs(a.Y-b.Y) > 2*half {
		return []ink.Point{{X: min(a.X, b.X), Y: min(a.Y, b.Y)}, {X: max(a.X, b.X), Y: max(a.Y, b.Y)}}
	}
	return []ink.Point{{X: min(a.X, b.X), Y: y - half}, {X: max(a.X, b.X), Y: y + half}}
}

func (s *shapeGesture) move(p ink.Point) {
	points := s.points(p)
	s.live.set(points)
	if s.view.callbacks.OnLiveStroke != nil && s.to.Shared {
		s.view.callbacks.OnLiveStroke(s.to, s.live.stroke, 0, points)
	}
}

// minShapeDistance is the drag distance, in canvas units, below which a gesture is a tap and not a shape.
const minShapeDistance = 4

func (s *shapeGesture) end(p ink.Point) {
	far := math.Hypot(p.X-s.from.X, p.Y-s.from.Y) * float64(s.view.placement.Zoom)
	stroke := s.live.stroke
	var err error
	if stroke.Ink, err = ink.Pack(s.points(p), false); err != nil || far < minShapeDistance {
		s.cancel()
		return
	}
	s.live.set(s.points(p))
	s.view.commitStroke(s.to, stroke, s.live)
}

func (s *shapeGesture) cancel()     { s.view.removeLiveStroke(s.live) }
func (s *shapeGesture) reposition() { s.live.place(s.view.placement) }

// noteGesture is a tap that places a text note.
type noteGesture struct {
	view *View
	to   annotations.InkTarget
	at   ink.Point
}

func (n *noteGesture) move(ink.Point) {}
func (n *noteGesture) cancel()        {}
func (n *noteGesture) reposition()    {}

func (n *noteGesture) end(ink.Point) {
	if n.view.callbacks.OnNote != nil {
		n.view.callbacks.OnNote(n.to, n.at.X, n.at.Y)
	}
}

// laserGesture moves the laser pointer.
type laserGesture struct{ view *View }

func (l *laserGesture) move(p ink.Point) { notifyLaser(l.view.callbacks.OnLaser, p.X, p.Y, false) }
func (l *laserGesture) end(p ink.Point)  { notifyLaser(l.view.callbacks.OnLaser, p.X, p.Y, true) }
func (l *laserGesture) cancel()          { notifyLaser(l.view.callbacks.OnLaser, 0, 0, true) }
func (l *laserGesture) reposition()      {}

// NewNote returns a text note at (x, y) with the given pen settings. ok is false if the text is empty or too long.
func NewNote(h annotations.PenSettings, to annotations.InkTarget, x, y float64, text string) (s ink.Stroke, ok bool) {
	s = ink.Stroke{ID: annotations.NewStrokeID(), Page: to.Page, Version: to.Version, Tool: ink.Note, Colour: h.Colour, Width: h.Width, Text: text}
	var err error
	if s.Ink, err = ink.Pack([]ink.Point{{X: x, Y: y}}, false); err != nil {
		return s, false
	}
	s, err = s.Normalize()
	return s, err == nil
}

var _ pageview.Overlay = (*View)(nil)

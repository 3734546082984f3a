package inkview

import (
	"cmp"
	"math"
	"slices"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/reader/annotations"
	"phonghop/client/internal/platform/pointer"
	"phonghop/client/internal/ui/reader/pageview"
	"phonghop/shared/domain/ink"
	"phonghop/shared/protocol"
)

// gesture is one pointer interaction, from the Down event to the Up event. It uses the tool and the page that were
// current at the Down event.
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
	if v.IsReadOnly {
		return []pointer.Event{e}
	}

	marks, page := v.inkRouter.RouteEvent(e)
	for _, m := range marks {
		if m.Phase == pointer.Down && v.callbacks.OnGesture != nil {
			v.callbacks.OnGesture(m)
		}
		v.handleToolEvent(m)
		if (m.Phase == pointer.Up || m.Phase == pointer.Cancel) && v.callbacks.OnGesture != nil {
			v.callbacks.OnGesture(m)
		}
	}

	return page
}

func (v *View) handleToolEvent(e pointer.Event) {
	if v.pageNumber == 0 {
		return
	}

	switch e.Phase {
	case pointer.Hover:
		v.handleHover(e)
	case pointer.Down:
		v.cancelGesture()
		v.pointerKind = e.Kind
		v.gesture = v.beginGesture(e)
	case pointer.Move:
		if v.gesture != nil {
			v.gesture.move(v.toPageCoordinates(e))
		}
	case pointer.Up:
		if d := v.gesture; d != nil {
			v.gesture = nil
			d.end(v.toPageCoordinates(e))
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

// maxDistanceOutsidePage is how far a stroke may extend beyond the page's edge, in points.
const maxDistanceOutsidePage = ink.AllowedPointsBeyondPageEdge / 2

// toPageCoordinates converts the position of an event to page coordinates. If the user's hand slips far off the page,
// the position is clamped to just outside the page's edge.
func (v *View) toPageCoordinates(e pointer.Event) ink.Point {
	x, y := v.placement.ToPage(fyne.NewPos(e.X, e.Y))
	p := ink.Point{X: clampToPage(x, v.gestureArea.MaxX), Y: clampToPage(y, v.gestureArea.MaxY), Millis: int(e.Time / time.Millisecond)}
	if v.pointerKind == pointer.KindPen && e.Pressure > 0 { // a pen without a sensor reports 0, or the neutral 0.5
		p.Pressure = min(max(float64(e.Pressure), minPressure), 1)
	}
	return p
}

// minPressure is above 0 also after ink.Pack has rounded it, because 0 means that a pen has no sensor.
const minPressure = 0.04

func clampToPage(x, limit float64) float64 {
	if math.IsNaN(x) {
		return 0
	}
	return min(max(x, -maxDistanceOutsidePage), limit+maxDistanceOutsidePage)
}

func (v *View) beginGesture(e pointer.Event) gesture {
	to := v.TargetAt(v.placement.ToPage(fyne.NewPos(e.X, e.Y)))
	v.gestureArea = v.PaperOf(to).Bounds()
	p := v.toPageCoordinates(e)
	p.X = min(p.X, v.gestureArea.MaxX)
	p.Y = min(p.Y, v.gestureArea.MaxY) // see ink.PaperFor

	switch v.inkState.Pen.Tool {
	case annotations.ToolEraser, annotations.ToolPartialEraser:
		return newEraseGesture(v, to, p, v.inkState.Pen.Tool == annotations.ToolPartialEraser)
	case annotations.ToolLasso:
		return v.beginLasso(to, p)
	case annotations.ToolLaser:
		l := &laserGesture{view: v}
		l.move(p)
		return l
	case annotations.ToolNote:
		return v.beginNoteGesture(p)
	case annotations.ToolHighlighter:
		if text, ok := v.textAt(p); ok {
			stroke := v.newStroke()
			stroke.Tool = ink.TextHighlight
			return &shapeGesture{
				view:       v,
				target:     to,
				liveStroke: v.startLiveStroke(stroke),
				startPoint: p,
				text:       text,
			}
		}
		return newFreehandGesture(v, to, p)
	case annotations.ToolPen:
		return newFreehandGesture(v, to, p)
	}

	return newShapeGesture(v, to, p)
}

// handleHover shows the eraser outline under a mouse, or moves the laser pointer, which needs no press.
func (v *View) handleHover(e pointer.Event) {
	switch v.inkState.Pen.Tool {
	case annotations.ToolEraser, annotations.ToolPartialEraser:
		v.showEraserIndicator(fyne.NewPos(e.X, e.Y))
	case annotations.ToolLaser:
		v.pointerKind = e.Kind
		v.gestureArea = v.Paper().Bounds()
		p := v.toPageCoordinates(e)
		if v.inkState.CanUseLaser {
			notifyLaser(v.callbacks.OnLaser, p.X, p.Y, false)
		}
	default:
		v.clearIndicator(eraserIndicator)
	}
}

func notifyLaser(f func(x, y float64, hidden bool), x, y float64, hidden bool) {
	if f != nil {
		f(x, y, hidden)
	}
}

// newStroke returns an empty stroke for the current tool.
func (v *View) newStroke() ink.Stroke {
	tool, _ := v.inkState.Pen.Tool.InkTool()
	s := ink.Stroke{
		ID:      annotations.NewStrokeID(),
		Page:    v.inkState.Target.Page,
		Version: v.inkState.Target.Version,
		Tool:    tool,
	}

	s.Colour, s.Width = v.inkState.Pen.Style()
	return s
}

// startLiveStroke starts displaying a new stroke.
func (v *View) startLiveStroke(s ink.Stroke) *liveStroke {
	return newLiveStroke(s, newOwnSurface(v), v.placement)
}

// commitStroke passes a finished stroke to the OnStroke callback. The stroke's temporary drawing stays visible until
// the image tiles contain it.
func (v *View) commitStroke(target annotations.StrokeDestination, s ink.Stroke, stroke *liveStroke) {
	v.liveStrokes[s.ID] = stroke
	v.lastStrokeAt = v.now()
	if v.callbacks.OnStroke != nil {
		v.callbacks.OnStroke(target, s)
	}

	if left := v.liveStrokes[s.ID]; left != nil && !v.hasStroke(s.ID) {
		// The stroke was rejected, or its page is no longer shown.
		delete(v.liveStrokes, s.ID)
		left.surface.remove()
	}
}

// freehandGesture draws a stroke with the pen or highlighter.
type freehandGesture struct {
	view            *View
	target          annotations.StrokeDestination
	liveStroke      *liveStroke
	lastRaw         ink.Point // the pen's last position, before smoothing
	smoothingFilter ink.OneEuroFilter
	startMillis     int // milliseconds
	sentPointCount  int // points already sent to other participants
	hasPressure     bool
}

func newFreehandGesture(v *View, target annotations.StrokeDestination, p ink.Point) *freehandGesture {
	w := &freehandGesture{view: v, target: target, liveStroke: v.startLiveStroke(v.newStroke()), startMillis: p.Millis}
	w.addPoint(p)
	return w
}

// A stroke that reaches one of these limits is ended, and drawing continues in a new stroke.
const (
	strokeSplitPointCount     = ink.MaxStrokePoints - 200
	strokeSplitDurationMillis = ink.MaxStrokeMillis - 5000
)

func (g *freehandGesture) addPoint(p ink.Point) {
	p.Millis = max(p.Millis-g.startMillis, 0)
	if last := g.lastRaw; len(g.liveStroke.points) > 0 {
		p.Millis = max(p.Millis, last.Millis)
		p.Pressure = cmp.Or(p.Pressure, last.Pressure) // a lifted pen reports none
		if p.X == last.X && p.Y == last.Y && p.Pressure <= last.Pressure {
			return // the pointer did not move, and a dot did not grow
		}
	}

	g.lastRaw = p
	g.hasPressure = g.hasPressure || p.Pressure > 0
	g.liveStroke.addPoints(g.smoothingFilter.Next(p))
	g.sendLivePoints()

	if len(g.liveStroke.points) >= strokeSplitPointCount || p.Millis >= strokeSplitDurationMillis {
		g.splitStroke()
	}
}

func (g *freehandGesture) sendLivePoints() {
	if g.view.callbacks.OnLiveStroke != nil && g.target.IsShared {
		g.view.callbacks.OnLiveStroke(g.target, g.liveStroke.stroke, g.sentPointCount, g.liveStroke.points[g.sentPointCount:])
		g.sentPointCount = len(g.liveStroke.points)
	}
}

// splitStroke finishes the stroke and starts a new one at its last point.
func (g *freehandGesture) splitStroke() {
	last := g.lastRaw
	s := g.liveStroke.stroke
	g.finish()
	s.ID = annotations.NewStrokeID()
	g.liveStroke = g.view.startLiveStroke(s)
	g.smoothingFilter = ink.OneEuroFilter{}
	g.sentPointCount = 0
	g.startMillis += last.Millis
	last.Millis = g.startMillis
	g.addPoint(last)
}

func (g *freehandGesture) move(p ink.Point) { g.addPoint(p) }

// minPauseBeforeTap keeps a dot or an accent, which follows other strokes closely, from counting as a tap on a mark.
const minPauseBeforeTap = 2 * time.Second

// tapsMark offers a gesture that has stayed at its first point as a tap on a highlight, on a typed note or on the line of handwriting.
func (v *View) tapsMark(target annotations.StrokeDestination, points ...ink.Point) bool {
	hasMoved := func(p ink.Point) bool {
		return math.Hypot(p.X-points[0].X, p.Y-points[0].Y)*float64(v.placement.Zoom) >= minShapeDistance
	}
	if v.callbacks.OnMarkTapped == nil || target.IsShared || slices.ContainsFunc(points, hasMoved) {
		return false
	}

	const reach = 4 // points
	x, y := points[0].X, points[0].Y
	isOnLine := len(ink.NewStrokeGridIndex(v.editableStrokes(target, false)).StrokesTouchedBy(x, y, x, y, reach)) > 0
	return isOnLine && v.callbacks.OnMarkTapped(x, y)
}

func (g *freehandGesture) end(p ink.Point) {
	isAfterPause := g.view.now().Sub(g.view.lastStrokeAt) >= minPauseBeforeTap || g.liveStroke.stroke.Tool == ink.Highlighter
	if isAfterPause && g.view.tapsMark(g.target, append(slices.Clip(g.liveStroke.points), p)...) {
		g.cancel()
		return
	}

	g.addPoint(p)
	if points := g.liveStroke.points; g.liveStroke.stroke.Tool == ink.Highlighter && len(points) > 1 {
		if text, ok := g.view.textAt(points[0]); ok { // the text was still loading when the stroke began
			g.liveStroke.stroke.Tool = ink.TextHighlight
			(&shapeGesture{
				view:       g.view,
				target:     g.target,
				liveStroke: g.liveStroke,
				startPoint: points[0],
				text:       text,
			}).end(p)
			return
		}
	}

	g.finish()
}

// maxSimplifyPixels is how far the line may move on the screen when the pen lifts.
const maxSimplifyPixels = 0.2

// finish saves the points that are shown, so that the stroke keeps its look. Only its tip advances, to where the pen is.
func (g *freehandGesture) finish() {
	s := g.liveStroke.stroke
	points := g.liveStroke.points
	if points[len(points)-1] != g.lastRaw {
		points = append(points, g.lastRaw)
	}

	tolerance := min(max(maxSimplifyPixels/pixelsPerPoint(g.liveStroke.placement), 0.5/ink.UnitsPerPoint), ink.SimplifyTolerance)
	packed, err := ink.Pack(ink.Simplify(points, tolerance), g.hasPressure)
	if err != nil {
		g.cancel()
		return
	}

	s.Ink = packed
	g.view.commitStroke(g.target, s, g.liveStroke)
}

func (g *freehandGesture) cancel()     { g.liveStroke.surface.remove() }
func (g *freehandGesture) reposition() { g.liveStroke.setPlacement(g.view.placement) }

// shapeGesture draws a line, arrow, rectangle, ellipse or text highlight.
type shapeGesture struct {
	view       *View
	target     annotations.StrokeDestination
	liveStroke *liveStroke
	startPoint ink.Point
	text       protocol.PageText // to which a text highlight snaps
}

func newShapeGesture(v *View, target annotations.StrokeDestination, p ink.Point) *shapeGesture {
	p.Millis = 0
	p.Pressure = 0
	return &shapeGesture{
		view:       v,
		target:     target,
		liveStroke: v.startLiveStroke(v.newStroke()),
		startPoint: p,
		text:       protocol.PageText{},
	}
}

// shapePointsEndingAt returns the points of the shape from its start to p.
func (s *shapeGesture) shapePointsEndingAt(p ink.Point) []ink.Point {
	p.Millis = 0
	p.Pressure = 0
	if s.liveStroke.stroke.Tool != ink.TextHighlight {
		return []ink.Point{s.startPoint, p}
	}
	return snapToWords(s.text, s.startPoint, p)
}

func (s *shapeGesture) move(p ink.Point) {
	points := s.shapePointsEndingAt(p)
	s.liveStroke.setPoints(points)
	if s.view.callbacks.OnLiveStroke != nil && s.target.IsShared {
		s.view.callbacks.OnLiveStroke(s.target, s.liveStroke.stroke, 0, points)
	}
}

// minShapeDistance is the drag distance, in canvas units, below which a gesture is a tap and not a shape.
const minShapeDistance = 4

func (s *shapeGesture) end(p ink.Point) {
	far := math.Hypot(p.X-s.startPoint.X, p.Y-s.startPoint.Y) * float64(s.view.placement.Zoom)
	stroke := s.liveStroke.stroke

	var err error
	if stroke.Ink, err = ink.Pack(s.shapePointsEndingAt(p), false); err != nil || far < minShapeDistance {
		s.cancel()
		s.view.tapsMark(s.target, s.startPoint, p)
		return
	}

	s.liveStroke.setPoints(s.shapePointsEndingAt(p))
	s.view.commitStroke(s.target, stroke, s.liveStroke)
}

func (s *shapeGesture) cancel()     { s.liveStroke.surface.remove() }
func (s *shapeGesture) reposition() { s.liveStroke.setPlacement(s.view.placement) }

// laserGesture moves the laser pointer.
type laserGesture struct{ view *View }

func (l *laserGesture) move(p ink.Point) { notifyLaser(l.view.callbacks.OnLaser, p.X, p.Y, false) }
func (l *laserGesture) end(p ink.Point)  { notifyLaser(l.view.callbacks.OnLaser, p.X, p.Y, true) }
func (l *laserGesture) cancel()          { notifyLaser(l.view.callbacks.OnLaser, 0, 0, true) }
func (l *laserGesture) reposition()      {}

var _ pageview.Overlay = (*View)(nil)

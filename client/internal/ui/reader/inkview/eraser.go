package inkview

import (
	"image/color"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/reader/annotations"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/shared/domain/ink"
)

// eraserRadii holds the eraser radius in canvas units for each pen width.
var eraserRadii = [ink.WidthCount]float32{8, 14, 26}

func (v *View) eraserRadius() float32 {
	_, width := v.inkState.Pen.Style()
	return theme.Scaled(eraserRadii[min(max(width, 0), ink.WidthCount-1)])
}

func (v *View) showEraserIndicator(pos fyne.Position) {
	v.clearIndicator(eraserIndicator)
	v.addCircle(eraserIndicator, pos, v.eraserRadius(), color.NRGBA{255, 255, 255, 90}, theme.Color(theme.SecondaryTextColor), 1.5)
}

// editableStrokes returns the strokes of the target layer that the user may erase. If wholeStrokes is set, the chair
// may erase anyone's strokes.
func (v *View) editableStrokes(target annotations.StrokeDestination, wholeStrokes bool) []ink.Stroke {
	if !target.IsShared {
		return v.inkState.Private.StrokesOnPage(target.Page)
	}

	all := v.inkState.Shared.StrokesOnPage(target.Page)
	if wholeStrokes && v.inkState.CanEraseOthersStrokes {
		return all
	}

	kept := all[:0]
	for _, s := range all {
		if s.Author == string(v.inkState.Me) {
			kept = append(kept, s)
		}
	}

	return kept
}

// eraseGesture is an eraser drag. Erased ink disappears from the screen at once, and from the layer when the pointer
// lifts.
type eraseGesture struct {
	view         *View
	target       annotations.StrokeDestination
	partialErase bool
	lastPoint    ink.Point
	strokeIndex  *ink.StrokeGridIndex
	// remainingStrokesByID contains the strokes and stroke fragments that are not erased yet. originalIDByFragmentID
	// maps the ID of a remaining stroke or fragment to the ID of the stroke that it came from.
	remainingStrokesByID   map[string]ink.Stroke
	originalIDByFragmentID map[string]string
	originalStrokesByID    map[string]ink.Stroke // strokes that were touched
}

func newEraseGesture(v *View, target annotations.StrokeDestination, p ink.Point, partialErase bool) *eraseGesture {
	r := &eraseGesture{
		view:                   v,
		target:                 target,
		partialErase:           partialErase,
		lastPoint:              p,
		remainingStrokesByID:   map[string]ink.Stroke{},
		originalIDByFragmentID: map[string]string{},
		originalStrokesByID:    map[string]ink.Stroke{},
	}

	all := v.editableStrokes(target, !partialErase)
	r.strokeIndex = ink.NewStrokeGridIndex(all)
	for _, s := range all {
		r.remainingStrokesByID[s.ID] = s
		r.originalIDByFragmentID[s.ID] = s.ID
	}

	r.move(p)
	return r
}

func (g *eraseGesture) move(p ink.Point) {
	v := g.view
	v.showEraserIndicator(v.placement.ToView(p.X, p.Y))

	radius := float64(v.eraserRadius() / v.placement.Zoom)
	hit := g.strokeIndex.StrokesTouchedBy(g.lastPoint.X, g.lastPoint.Y, p.X, p.Y, radius)
	changed := false
	for _, id := range hit {
		changed = g.erase(id, p, radius) || changed
	}

	g.lastPoint = p
	if changed {
		g.showPreview()
	}
}

// erase removes a stroke or fragment, or only its part on the eraser's path, and reports whether anything changed.
func (g *eraseGesture) erase(id string, p ink.Point, radius float64) bool {
	s := g.remainingStrokesByID[id]
	var left []ink.Stroke
	if g.partialErase {
		var touched bool
		left, touched = s.Erase(g.lastPoint.X, g.lastPoint.Y, p.X, p.Y, radius, func(int) string { return annotations.NewStrokeID() })
		if !touched {
			return false
		}
	}

	root := g.originalIDByFragmentID[id]
	if root == id {
		g.originalStrokesByID[id] = s
	}

	delete(g.remainingStrokesByID, id)
	delete(g.originalIDByFragmentID, id)
	g.strokeIndex.Remove(id)

	for _, piece := range left {
		g.remainingStrokesByID[piece.ID] = piece
		g.originalIDByFragmentID[piece.ID] = root
		g.strokeIndex.Add(piece)
	}

	return true
}

// showPreview shows the page without the erased strokes and with their remaining fragments.
func (g *eraseGesture) showPreview() {
	v := g.view
	v.erasedStrokeIDs = map[string]bool{}
	v.erasedStrokeFragments = nil

	for id := range g.originalStrokesByID {
		v.erasedStrokeIDs[id] = true
	}

	for _, all := range g.eraseResults() {
		v.erasedStrokeFragments = append(v.erasedStrokeFragments, all.RemainingPieces...)
	}

	v.mergeLayers(func() {})
	v.scheduleTileRequest()
}

// eraseResults returns one entry for each stroke that the eraser touched. The entry includes the fragments that remain
// of the stroke.
func (g *eraseGesture) eraseResults() []annotations.EraseResult {
	left := map[string][]ink.Stroke{}
	for id, root := range g.originalIDByFragmentID {
		if id != root {
			left[root] = append(left[root], g.remainingStrokesByID[id])
		}
	}

	out := make([]annotations.EraseResult, 0, len(g.originalStrokesByID))
	for id, s := range g.originalStrokesByID {
		out = append(out, annotations.EraseResult{Stroke: s, RemainingPieces: sortByID(left[id])})
	}

	return out
}

func (g *eraseGesture) end(p ink.Point) {
	g.move(p)
	g.view.clearIndicator(eraserIndicator)
	all := g.eraseResults()
	if len(all) > 0 && g.view.callbacks.OnErase != nil {
		g.view.callbacks.OnErase(g.target, all)
	}
	g.restoreErasedStrokes()
}

func (g *eraseGesture) cancel() {
	g.view.clearIndicator(eraserIndicator)
	g.restoreErasedStrokes()
}

// restoreErasedStrokes ends the eraser's preview. The page then shows the strokes that the annotation layers really
// contain.
func (g *eraseGesture) restoreErasedStrokes() {
	v := g.view
	v.erasedStrokeIDs = map[string]bool{}
	v.erasedStrokeFragments = nil
	v.layers = [2]ink.Layer{v.inkState.Shared, v.inkState.Private}
	v.mergeLayers(v.newLiveStrokeCleanup())
	v.scheduleTileRequest()
}

func (g *eraseGesture) reposition() {}

package inkview

import (
	"image/color"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/annotations"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/shared/domain/ink"
)

// eraserRadii holds the eraser radius in canvas units for each pen width.
var eraserRadii = [ink.Widths]float32{8, 14, 26}

func (v *View) eraserRadius() float32 {
	_, width := v.state.Pen.Style()
	return theme.Scaled(eraserRadii[min(max(width, 0), ink.Widths-1)])
}

func (v *View) showEraser(at fyne.Position) {
	v.clearIndicator(eraserIndicator)
	v.addCircle(eraserIndicator, at, v.eraserRadius(), color.NRGBA{255, 255, 255, 90}, theme.Color(theme.Secondary), 1.5)
}

// editableStrokes returns the strokes of the target layer that the user may erase. If whole is set, the chair may
// erase anyone's strokes.
func (v *View) editableStrokes(to annotations.InkTarget, whole bool) []ink.Stroke {
	if !to.Shared {
		return v.state.Private.Page(to.Page)
	}
	all := v.state.Shared.Page(to.Page)
	if whole && v.state.CanEraseAny {
		return all
	}
	kept := all[:0]
	for _, s := range all {
		if s.Author == string(v.state.Me) {
			kept = append(kept, s)
		}
	}
	return kept
}

// eraseGesture is an eraser drag. Erased ink disappears from the screen at once, and from the layer when the pointer
// lifts.
type eraseGesture struct {
	view    *View
	to      annotations.InkTarget
	partial bool
	last    ink.Point
	index   *ink.Index
	// current holds the remaining strokes and fragments; roots maps each to its original stroke.
	current   map[string]ink.Stroke
	roots     map[string]string
	originals map[string]ink.Stroke // strokes that were touched
}

func newEraseGesture(v *View, to annotations.InkTarget, p ink.Point, partly bool) *eraseGesture {
	r := &eraseGesture{view: v, to: to, partial: partly, last: p, current: map[string]ink.Stroke{}, roots: map[string]string{}, originals: map[string]ink.Stroke{}}
	all := v.editableStrokes(to, !partly)
	r.index = ink.NewIndex(all)
	for _, s := range all {
		r.current[s.ID], r.roots[s.ID] = s, s.ID
	}
	r.move(p)
	return r
}

func (r *eraseGesture) move(p ink.Point) {
	v := r.view
	v.showEraser(v.placement.ToView(p.X, p.Y))
	radius := float64(v.eraserRadius() / v.placement.Zoom)
	hit := r.index.Hit(r.last.X, r.last.Y, p.X, p.Y, radius)
	changed := false
	for _, id := range hit {
		changed = r.erase(id, p, radius) || changed
	}
	r.last = p
	if changed {
		r.showPreview()
	}
}

// erase removes a stroke or fragment, or only its part on the eraser's path, and reports whether anything changed.
func (r *eraseGesture) erase(id string, p ink.Point, radius float64) bool {
	s := r.current[id]
	var left []ink.Stroke
	if r.partial {
		var touched bool
		if left, touched = s.Erase(r.last.X, r.last.Y, p.X, p.Y, radius, func(int) string { return annotations.NewStrokeID() }); !touched {
			return false
		}
	}
	root := r.roots[id]
	if root == id {
		r.originals[id] = s
	}
	delete(r.current, id)
	delete(r.roots, id)
	r.index.Remove(id)
	for _, piece := range left {
		r.current[piece.ID], r.roots[piece.ID] = piece, root
		r.index.Add(piece)
	}
	return true
}

// showPreview shows the page without the erased strokes and with their remaining fragments.
func (r *eraseGesture) showPreview() {
	v := r.view
	v.erased, v.fragments = map[string]bool{}, nil
	for id := range r.originals {
		v.erased[id] = true
	}
	for _, all := range r.results() {
		v.fragments = append(v.fragments, all.Remainder...)
	}
	v.compose(func() {})
	v.scheduleTiles()
}

// results returns each touched stroke with its remaining fragments.
func (r *eraseGesture) results() []annotations.EraseResult {
	left := map[string][]ink.Stroke{}
	for id, root := range r.roots {
		if id != root {
			left[root] = append(left[root], r.current[id])
		}
	}
	out := make([]annotations.EraseResult, 0, len(r.originals))
	for id, s := range r.originals {
		out = append(out, annotations.EraseResult{Stroke: s, Remainder: sortByID(left[id])})
	}
	return out
}

func (r *eraseGesture) end(p ink.Point) {
	r.move(p)
	r.view.clearIndicator(eraserIndicator)
	all := r.results()
	if len(all) > 0 && r.view.callbacks.OnErase != nil {
		r.view.callbacks.OnErase(r.to, all)
	}
	r.restore()
}

func (r *eraseGesture) cancel() {
	r.view.clearIndicator(eraserIndicator)
	r.restore()
}

// restore ends the preview and shows the layers again.
func (r *eraseGesture) restore() {
	v := r.view
	v.erased, v.fragments = map[string]bool{}, nil
	v.layers = [2]ink.Layer{v.state.Shared, v.state.Private}
	v.compose(v.liveStrokeCleanup())
	v.scheduleTiles()
}

func (r *eraseGesture) reposition() {}

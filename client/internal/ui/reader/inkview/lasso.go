package inkview

import (
	"cmp"
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/reader/annotations"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/shared/domain/ink"
)

func sortByID(strokes []ink.Stroke) []ink.Stroke {
	slices.SortFunc(strokes, func(a, b ink.Stroke) int { return cmp.Compare(a.ID, b.ID) })
	return strokes
}

// lassoGesture draws the outline around the strokes to select.
type lassoGesture struct {
	view   *View
	target annotations.StrokeDestination
	path   [][2]float64
}

// moveSelectionGesture moves the selected strokes.
type moveSelectionGesture struct {
	view                     *View
	target                   annotations.StrokeDestination
	startPoint, currentPoint ink.Point
}

// beginLasso starts a new selection, or starts moving the existing one if p is inside it.
func (v *View) beginLasso(target annotations.StrokeDestination, p ink.Point) gesture {
	if b := v.selectionBox.Grow(8); len(v.selectedStrokes) > 0 && p.X >= b.MinX && p.X <= b.MaxX && p.Y >= b.MinY && p.Y <= b.MaxY {
		return &moveSelectionGesture{view: v, target: v.selectionTarget, startPoint: p, currentPoint: p}
	}
	v.ClearSelection()
	return &lassoGesture{view: v, target: target, path: [][2]float64{{p.X, p.Y}}}
}

func (l *lassoGesture) move(p ink.Point) {
	if len(l.path) >= ink.MaxStrokePoints {
		return
	}
	l.path = append(l.path, [2]float64{p.X, p.Y})
	n := len(l.path)
	v := l.view
	v.addLine(lassoIndicator, v.toViewPosition(l.path[n-2]), v.toViewPosition(l.path[n-1]), theme.Color(theme.AccentColor))
}

func (v *View) toViewPosition(p [2]float64) fyne.Position {
	return v.placement.ToView(p[0], p[1])
}

func (l *lassoGesture) end(p ink.Point) {
	l.move(p)
	v := l.view
	v.clearIndicator(lassoIndicator)
	all := v.editableStrokes(l.target, false)
	inside := ink.NewStrokeGridIndex(all).StrokesInsideLasso(l.path)
	v.selectionTarget = l.target
	v.selectStrokes(slices.DeleteFunc(all, func(s ink.Stroke) bool { return !slices.Contains(inside, s.ID) }))
}

func (l *lassoGesture) cancel() { l.view.clearIndicator(lassoIndicator) }

func (l *lassoGesture) reposition() {
	v := l.view
	v.clearIndicator(lassoIndicator)
	for i := 1; i < len(l.path); i++ {
		v.addLine(lassoIndicator, v.toViewPosition(l.path[i-1]), v.toViewPosition(l.path[i]), theme.Color(theme.AccentColor))
	}
}

func (v *View) selectStrokes(strokes []ink.Stroke) {
	v.selectedStrokes = strokes
	for i, s := range strokes {
		b := boundingBox(s)
		if i == 0 {
			v.selectionBox = b
		}
		v.selectionBox = v.selectionBox.Union(b)
	}

	v.drawSelectionBox()
	if v.callbacks.OnSelectionChanged != nil {
		v.callbacks.OnSelectionChanged()
	}
}

func (v *View) drawSelectionBox() {
	v.clearIndicator(lassoIndicator)
	if len(v.selectedStrokes) > 0 {
		v.drawSelectionBoxAt(0, 0)
	}
}

func (v *View) drawSelectionBoxAt(dx, dy float64) {
	b := v.selectionBox.Grow(4)
	v.addBox(lassoIndicator, ink.Box{MinX: b.MinX + dx, MinY: b.MinY + dy, MaxX: b.MaxX + dx, MaxY: b.MaxY + dy})
}

// isOnPaper reports whether a moved stroke is still wholly visible.
func (v *View) isOnPaper(s ink.Stroke) bool {
	area := v.PaperOf(v.selectionTarget).Bounds()
	return area.Union(s.Bounds()) == area
}

// SelectedStrokeCount returns the number of strokes selected with the lasso.
func (v *View) SelectedStrokeCount() int { return len(v.selectedStrokes) }

// ClearSelection deselects all strokes and hides the eraser outline.
func (v *View) ClearSelection() {
	v.clearIndicator(eraserIndicator)
	if len(v.selectedStrokes) == 0 {
		return
	}

	v.selectedStrokes = nil
	v.drawSelectionBox()
	if v.callbacks.OnSelectionChanged != nil {
		v.callbacks.OnSelectionChanged()
	}
}

// DeleteSelection erases the selected strokes.
func (v *View) DeleteSelection() {
	all := make([]annotations.EraseResult, len(v.selectedStrokes))
	for i, s := range v.selectedStrokes {
		all[i].Stroke = s
	}
	if len(all) > 0 && v.callbacks.OnErase != nil {
		v.callbacks.OnErase(v.selectionTarget, all)
	}
	v.ClearSelection()
}

func (g *moveSelectionGesture) move(p ink.Point) {
	g.currentPoint = p
	g.reposition()
}

func (g *moveSelectionGesture) reposition() {
	g.view.clearIndicator(lassoIndicator)
	g.view.drawSelectionBoxAt(g.currentPoint.X-g.startPoint.X, g.currentPoint.Y-g.startPoint.Y)
}

func (g *moveSelectionGesture) cancel() { g.view.drawSelectionBox() }

func (g *moveSelectionGesture) end(p ink.Point) {
	v := g.view
	dx, dy := p.X-g.startPoint.X, p.Y-g.startPoint.Y
	var all []annotations.EraseResult
	var moved []ink.Stroke
	for _, s := range v.selectedStrokes {
		m, err := s.Translate(annotations.NewStrokeID(), dx, dy)
		if err != nil || !v.isOnPaper(m) {
			v.drawSelectionBox() // do not move strokes off the page
			return
		}
		all = append(all, annotations.EraseResult{Stroke: s, RemainingPieces: []ink.Stroke{m}})
		moved = append(moved, m)
	}

	if v.callbacks.OnErase != nil {
		v.callbacks.OnErase(g.target, all)
	}

	v.selectStrokes(moved)
}

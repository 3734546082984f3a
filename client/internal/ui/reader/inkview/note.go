package inkview

import (
	"image/color"
	"math"
	"slices"

	"phonghop/client/internal/feature/reader/annotations"
	"phonghop/client/internal/platform/pointer"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/shared/domain/ink"
	"phonghop/shared/notetext"
)

// noteHandleReach is the distance from a note's bottom right corner within which a drag resizes it, in canvas units.
const noteHandleReach = 24

// StrokeAt returns the user's topmost stroke of a tool at a page position, in the layer of TargetAt.
func (v *View) StrokeAt(tool ink.Tool, x, y float64) (ink.Stroke, bool) {
	for _, s := range slices.Backward(v.editableStrokes(v.TargetAt(x, y), false)) {
		if s.Tool != tool {
			continue
		}
		if s.Bounds().Contains(x, y) || (tool == ink.Note && v.isOnHandle(s, x, y)) {
			return s, true
		}
	}
	return ink.Stroke{}, false
}

func (v *View) isOnHandle(note ink.Stroke, x, y float64) bool {
	b := note.Bounds()
	return math.Hypot(x-b.MaxX, y-b.MaxY)*float64(v.placement.Zoom) <= noteHandleReach
}

// drawNoteHandles marks the corner by which each note is resized, while the text tool is selected.
func (v *View) drawNoteHandles() {
	v.clearIndicator(noteHandleIndicator)
	if v.inkState.Pen.Tool != annotations.ToolNote || v.pageNumber == 0 || v.IsReadOnly {
		return
	}

	for _, s := range v.editableStrokes(v.inkState.Target, false) {
		if s.Tool != ink.Note {
			continue
		}
		if b := s.Bounds(); v.Paper().Bounds().Grow(1).Contains(b.MaxX, b.MaxY) {
			v.addCircle(noteHandleIndicator, v.placement.ToView(b.MaxX, b.MaxY), 7, theme.Color(theme.AccentColor), color.White, 2)
		}
	}
}

// noteGesture is a use of the text tool. A tap creates or edits a note, and a drag moves or resizes one.
type noteGesture struct {
	view          *View
	start         ink.Point
	note, changed ink.Stroke // without an ID if there is no note, and until it is dragged
}

func (v *View) beginNoteGesture(p ink.Point) gesture {
	note, _ := v.StrokeAt(ink.Note, p.X, p.Y)
	return &noteGesture{view: v, start: p, note: note}
}

func (g *noteGesture) move(p ink.Point) {
	v := g.view
	dx := p.X - g.start.X

	dy := p.Y - g.start.Y
	if g.note.ID == "" || (g.changed.ID == "" && math.Hypot(dx, dy)*float64(v.placement.Zoom) <= pointer.TapSlop) {
		return
	}

	b := g.note.Bounds()
	paper := v.PaperOf(v.TargetAt(g.start.X, g.start.Y))
	x := b.MinX + dx
	y := b.MinY + dy

	width := b.MaxX - b.MinX
	if v.isOnHandle(g.note, g.start.X, g.start.Y) {
		x = b.MinX
		y = b.MinY
		width += dx
	}

	if s, err := notetext.Fit(g.note, x, y, width, paper.Sheet(paper.SheetAt(y+ink.NotePadding))); err == nil {
		g.changed = s
		g.reposition()
	}
}

func (g *noteGesture) cancel() { g.view.clearIndicator(lassoIndicator) }

func (g *noteGesture) reposition() {
	g.cancel()
	if g.changed.ID != "" {
		g.view.addBox(lassoIndicator, g.changed.Bounds())
	}
}

func (g *noteGesture) end(p ink.Point) {
	g.move(p)
	g.cancel()
	switch call := g.view.callbacks; {
	case g.changed.ID == "" && call.OnNote != nil:
		call.OnNote(g.start.X, g.start.Y)
	case g.changed.ID != "" && call.OnErase != nil:
		g.changed.ID = annotations.NewStrokeID()
		call.OnErase(g.view.TargetAt(g.start.X, g.start.Y), []annotations.EraseResult{
			{Stroke: g.note, RemainingPieces: []ink.Stroke{g.changed}},
		})
	}
}

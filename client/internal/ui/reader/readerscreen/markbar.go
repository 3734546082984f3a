package readerscreen

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/reader/annotations"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/layer"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/ink/reanchor"
	"phonghop/shared/notesummary"
)

// Sizes at 100 % scale.
const (
	markButtonWidth = 100
	markReach       = 10 // how near a tap must be to handwriting
)

// markBar offers the actions for one of the user's private marks.
type markBar struct {
	*readerCore
	inkService *annotations.Service
	ink        *inkLayer
	notes      *noteEditor
}

// open shows the bar for the mark at a page position, and reports whether there is one.
func (b *markBar) open(x, y float64) bool {
	to := b.ink.privateTarget()
	reach := float64(theme.Scaled(markReach)) / float64(b.pageView.ToViewPosition(1, 1).Subtract(b.pageView.ToViewPosition(0, 0)).X)
	mark := notesummary.MarkAt(b.ink.current().Private.StrokesOnPage(to.Page), x, y, max(reach, -reach), b.page())
	if len(mark) == 0 || b.position.current().IsReadOnly {
		return false
	}

	var bar *widget.Popover
	var buttons []fyne.CanvasObject
	add := func(icon icons.Name, key string, run func()) *widget.IconButton {
		button := widget.NewIconButton(icon, i18n.T(key), func() {
			bar.Hide()
			run()
		})
		buttons = append(buttons, button)
		return button
	}

	add(icons.Type, "reader.add_note", func() { b.editNote(mark, x, y) })
	if !b.position.current().IsFile() {
		if b.inkService.Points(b.meetingID, to.Layer.Item).IsOffered {
			isPoint := b.inkService.IsPoint(b.meetingID, to.Layer, mark)
			add(icons.Mic, "mark.speak", func() { b.togglePoint(to, mark, isPoint) }).SetSelected(isPoint)
		}
		add(icons.Send, "mark.pass_on", func() {
			b.shell.Go(route.PassOn{Meeting: b.meetingID, At: b.position.current().Position, Strokes: mark})
		})
	}
	add(icons.Trash2, "ink.note_delete", func() { b.erase(to, mark, x, y) })

	content := widget.Column(0, append(b.warningsOf(mark), widget.NewToolGrid(markButtonWidth-8, buttons...))...)
	bar = widget.NewPopover(nil, content, markButtonWidth*float32(max(len(buttons), 2)))
	bar.OnClosed = b.position.release
	b.position.hold()

	at, size := b.anchorAt(mark, x, y)
	bar.ShowAt(b.shell.Window.Canvas(), at, size)
	return true
}

func (b *markBar) warningsOf(mark []ink.Stroke) (out []fyne.CanvasObject) {
	warnings := slices.DeleteFunc(slices.Clone(b.ink.current().Warnings), func(w annotations.MarkWarning) bool {
		isOfMark := func(s ink.Stroke) bool { return s.Page == w.Page && slices.Contains(w.IDs, reanchor.WholeID(s.ID)) }
		return !slices.ContainsFunc(mark, isOfMark)
	})
	for _, label := range display.MarkWarnings(warnings) {
		out = append(out, widget.WithPadding(8, 4, label))
	}
	return out
}

func (b *markBar) page() notesummary.Content {
	return notesummary.Content{Width: b.ink.Paper().Width, Height: b.ink.Paper().Height}
}

// tappedPart returns the stroke of a mark that is nearest to a point. For one of the pen, it returns all such strokes on the same side of
// the margin's edge.
func (b *markBar) tappedPart(mark []ink.Stroke, x, y float64) []ink.Stroke {
	distance := func(s ink.Stroke) float64 {
		box := s.Bounds()
		return max(box.MinX-x, x-box.MaxX, box.MinY-y, y-box.MaxY, 0)
	}

	nearest := mark[0]
	for _, s := range mark {
		if distance(s) <= distance(nearest) {
			nearest = s
		}
	}
	return slices.DeleteFunc(slices.Clone(mark), func(s ink.Stroke) bool {
		isOnSameSide := b.page().IsInMargin(s.Bounds()) == b.page().IsInMargin(nearest.Bounds())
		return s.ID != nearest.ID && !(s.Tool == ink.Pen && nearest.Tool == ink.Pen && isOnSameSide)
	})
}

// anchorAt returns the rows of the window that the tapped part of a mark takes, from its left edge or near the tap.
func (b *markBar) anchorAt(mark []ink.Stroke, x, y float64) (fyne.Position, fyne.Size) {
	box := ink.EmptyBox()
	for _, s := range b.tappedPart(mark, x, y) {
		box = box.Union(s.Bounds())
	}

	const maxDistance = 120 // points
	box = box.Grow(3)
	origin, _ := layer.Locate(b.shell.Window.Canvas(), b.pageView)
	from := b.pageView.ToViewPosition(float32(max(box.MinX, x-maxDistance)), float32(max(box.MinY, y-maxDistance)))
	to := b.pageView.ToViewPosition(float32(x), float32(min(box.MaxY, y+maxDistance)))
	return origin.AddXY(min(from.X, to.X), min(from.Y, to.Y)), fyne.NewSize(0, max(to.Y-from.Y, from.Y-to.Y))
}

// editNote opens the mark's typed note, or a new one in the margin.
func (b *markBar) editNote(mark []ink.Stroke, x, y float64) {
	tapped := b.tappedPart(mark, x, y)[0]
	highlight := slices.IndexFunc(mark, func(s ink.Stroke) bool { return s.Tool == ink.TextHighlight })
	switch {
	case tapped.Tool == ink.Note:
		b.notes.editNote(b.notes.newDraft(b.ink.privateTarget(), tapped, x, y))
	case highlight >= 0:
		b.notes.editNoteOf(mark[highlight])
	default:
		b.notes.editNoteOf(tapped)
	}
}

func (b *markBar) togglePoint(to annotations.StrokeDestination, mark []ink.Stroke, isPoint bool) {
	err := b.inkService.TogglePoint(b.meetingID, to, mark)
	b.shell.ShowCommandResult(err)
	switch {
	case err != nil:
	case isPoint:
		b.shell.ShowToast(i18n.T("mark.no_longer_point"))
	default:
		b.shell.ShowSuccess(i18n.T("mark.is_point", len(b.inkService.Points(b.meetingID, to.Layer.Item).Points)))
	}
}

// erase erases what was tapped, with the notes on it. Undo brings it back.
func (b *markBar) erase(to annotations.StrokeDestination, mark []ink.Stroke, x, y float64) {
	tapped := b.tappedPart(mark, x, y)
	var all []annotations.EraseResult
	for _, s := range mark {
		if slices.ContainsFunc(tapped, func(t ink.Stroke) bool { return t.ID == s.ID || t.ID == s.AttachedTo }) {
			all = append(all, annotations.EraseResult{Stroke: s})
		}
	}
	b.shell.ShowCommandResult(b.inkService.EraseStrokes(b.meetingID, to, all))
}

package readerscreen

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/reader/annotations"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/layer"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/notetext"
)

// noteFieldLineCount is the height of the text note field in lines.
const noteFieldLineCount = 4

// noteDraft is an unfinished text note as stored on the device.
type noteDraft struct {
	To annotations.StrokeDestination
	// Note has the text and the style. Its ID is that of the note that is being edited, or "".
	Note        ink.Stroke
	X, Y, Width float64
	Sheet       ink.Box
}

// noteEditor edits typed notes in a dialog.
type noteEditor struct {
	*readerCore
	inkService *annotations.Service
	ink        *inkLayer
	palette    *toolPalette
	ctx        context.Context // ends with the reader
	isOnTop    func() bool     // reports whether the reader is the top view

	editor                          *widget.Dialog // the last editor of a typed note
	lastDocumentHashCheckedForDraft string         // hash of the document last checked for a note draft
}

// noteDraftKey returns the storage key of the note draft. There is one draft per document.
func (e *noteEditor) noteDraftKey(to annotations.StrokeDestination) string {
	return "note/" + e.meetingID + "/" + string(to.Layer.Document)
}

// saveNoteDraft stores the note as a draft, or clears the draft if the note is blank.
func (e *noteEditor) saveNoteDraft(n noteDraft) {
	text := ""
	if strings.TrimSpace(n.Note.Text) != "" {
		data, _ := json.Marshal(n) // cannot fail for numbers and strings
		text = string(data)
	}
	e.shell.Env().Drafts.SaveDraft(e.noteDraftKey(n.To), text)
}

// restoreNoteDraft reopens an unfinished text note that was saved before the app last closed. It waits until the reader
// shows the document that the note belongs to.
func (e *noteEditor) restoreNoteDraft() {
	target := e.ink.current().Target
	if e.documents.current() == nil || e.documents.hash() == e.lastDocumentHashCheckedForDraft || target.Layer == (meeting.LayerID{}) {
		return
	}

	e.lastDocumentHashCheckedForDraft = e.documents.hash()
	saved := e.shell.Env().Drafts.LoadDraft(e.noteDraftKey(target))
	var n noteDraft
	err := json.Unmarshal([]byte(saved), &n)
	if err != nil || n.To.Layer != target.Layer {
		return
	}

	mainthread.Do(func() { // defer until the current draw has finished
		isShown := e.isOnTop()
		if !isShown && e.position.isIndependent() {
			isShown = e.ctx.Err() == nil && !e.position.current().IsReadOnly
		}
		if isShown && layer.Top(e.shell.Window.Canvas()) != layer.Dialog {
			e.editNote(n)
		}
	})
}

func (e *noteEditor) isTyping() bool { return e.editor != nil && e.editor.IsShown() }

// releaseIfClosed releases the reading position once the editor is gone. Back and a ballot close dialogs too.
func (e *noteEditor) releaseIfClosed() {
	if e.editor != nil && !e.isTyping() {
		e.editor = nil
		e.position.release()
	}
}

func (e *noteEditor) usesTextTool() bool {
	return e.palette.isToolActive() && e.ink.current().Pen.Tool == annotations.ToolNote
}

// handleTap opens the editor for a tap on a typed note, or anywhere while the text tool is selected.
func (e *noteEditor) handleTap(x, y float64) bool {
	_, isOnNote := e.ink.StrokeAt(ink.Note, x, y)
	if (!isOnNote && !e.usesTextTool()) || !e.ink.Paper().Bounds().Contains(x, y) {
		return false
	}
	e.startNote(x, y)
	return true
}

// startNote opens the editor for the note or the highlight at a page position, or else for a new note there.
func (e *noteEditor) startNote(x, y float64) {
	to := e.ink.TargetAt(x, y)
	note, isOnNote := e.ink.StrokeAt(ink.Note, x, y)
	if highlight, ok := e.ink.StrokeAt(ink.TextHighlight, x, y); ok && !isOnNote && !to.IsShared {
		e.editNoteOf(highlight)
		return
	}
	e.editNote(e.newDraft(to, note, x, y))
}

// editNoteOf opens the editor for the note that is attached to a private highlight or stroke. A new one goes in the margin.
func (e *noteEditor) editNoteOf(highlight ink.Stroke) {
	const usualHeight = 45 // points
	paper := e.ink.Paper()
	strokes := e.ink.current().Private.StrokesOnPage(highlight.Page)
	note := ink.Stroke{AttachedTo: highlight.ID}
	x := paper.Width + 2*marginInset
	y := highlight.Bounds().MinY - ink.NotePadding
	slices.SortStableFunc(strokes, func(a, b ink.Stroke) int { return cmp.Compare(a.Bounds().MinY, b.Bounds().MinY) })

	for _, s := range strokes {
		if b := s.Bounds(); s.AttachedTo == highlight.ID {
			note = s
		} else if b.MaxX > x && b.MinY < y+usualHeight && b.MaxY > y && b.MaxY+usualHeight < paper.Height {
			y = b.MaxY + 2 // a note would hide what is in the margin
		}
	}

	e.editNote(e.newDraft(e.ink.privateTarget(), note, x, y))
}

// marginInset is the space on each side of a new note in the margin, in points.
const marginInset = 8

// newDraft returns the draft for an existing note or, if it has no ID, for a new one at (x, y).
func (e *noteEditor) newDraft(to annotations.StrokeDestination, note ink.Stroke, x, y float64) noteDraft {
	paper := e.ink.PaperOf(to)
	n := noteDraft{To: to, Note: note, X: x, Y: y, Width: paper.Width*ink.MarginRatio - 2*marginInset}
	if b := note.Bounds(); note.ID != "" {
		n.X = b.MinX
		n.Y = b.MinY
		n.Width = b.MaxX - b.MinX
		paper.HasMargin = paper.HasMargin || b.MaxX > paper.Width+1
	} else {
		n.Note.Tool = ink.Note
		n.Note.Colour = e.ink.current().Pen.Colour
		n.Note.Width = e.ink.current().Pen.Width
		if x > paper.Width {
			n.X = paper.Width + marginInset
			paper.HasMargin = true
		}
	}

	n.Sheet = paper.Sheet(paper.SheetAt(n.Y + ink.NotePadding))
	return n
}

// saveNote adds, replaces or, if its text is blank, erases a note. It returns the message for a failure, or "".
func (e *noteEditor) saveNote(n noteDraft) string {
	s := n.Note
	var saved []ink.Stroke
	var err error
	s.ID = annotations.NewStrokeID()
	s.Page = n.To.Page
	s.Version = n.To.Version

	if strings.TrimSpace(s.Text) != "" {
		s.Ink, _ = n.Sheet.Pack() // Normalize needs a box, and Fit needs the normalized text
		s, err = s.Normalize()
		if err != nil {
			return i18n.T("ink.note_long", ink.MaxText)
		}
		s, err = notetext.Fit(s, n.X, n.Y, n.Width, n.Sheet)
		if err != nil {
			return i18n.T("ink.note_long", ink.MaxText)
		}
		saved = append(saved, s)
	}

	private, _ := e.ink.current().Private.Stroke(n.Note.ID)
	shared, _ := e.ink.current().Shared.Stroke(n.Note.ID)
	switch old := cmp.Or(private, shared); {
	case old.Text == strings.TrimSpace(s.Text): // unchanged
	case old.ID == "":
		err = e.inkService.AddStroke(e.meetingID, n.To, s)
	default:
		err = e.inkService.EraseStrokes(e.meetingID, n.To, []annotations.EraseResult{{Stroke: old, RemainingPieces: saved}})
	}

	if err != nil {
		return i18n.ErrorMessage(err)
	}

	return ""
}

// editNote opens the dialog for writing or continuing a text note.
func (e *noteEditor) editNote(n noteDraft) {
	e.position.hold()
	field := input.NewTextArea(i18n.T("ink.note_text"), i18n.T("ink.note_hint"), noteFieldLineCount)

	closeEditor := func() {
		e.saveNoteDraft(noteDraft{To: n.To})
		if e.editor != nil {
			e.editor.Hide()
		}
		e.shell.ShowCommandResult(nil)
	}

	saveAs := func(text string) {
		n.Note.Text = text
		if problem := e.saveNote(n); problem != "" {
			field.SetError(problem)
			return
		}
		closeEditor()
	}

	done := func() { saveAs(field.Text()) }
	field.OnSubmitted = saveAs
	field.OnCancelled = func() {
		if old, _ := e.ink.current().Private.Stroke(n.Note.ID); strings.TrimSpace(field.Text()) == old.Text {
			closeEditor()
			return
		}
		e.shell.Confirm(widget.Confirmation{
			Title:       i18n.T("ink.note_drop_ask"),
			YesLabel:    i18n.T("ink.note_drop"),
			NoLabel:     i18n.T("ink.note_go_on"),
			Destructive: true,
		}, closeEditor)
	}

	var buttons []fyne.CanvasObject
	if n.Note.ID != "" {
		buttons = append(buttons, widget.NewButton(i18n.T("ink.note_delete"), widget.ButtonPlain, func() { saveAs("") }))
	}

	buttons = append(buttons, widget.NewCancelButton(field.OnCancelled),
		widget.NewButton(i18n.T("common.save"), widget.ButtonFilled, done))
	e.editor = widget.NewDialog(widget.Column(theme.Gap, field, widget.DialogButtons(buttons...)), 520)
	e.editor.OnTappedOutside = done // a tap outside the dialog saves the note
	e.editor.WithFocus(field).ShowOn(e.shell.Window.Canvas())
	field.SetTextAndMoveToEnd(n.Note.Text)
	field.OnEdited(func() {
		n.Note.Text = field.Text()
		e.saveNoteDraft(n)
	})
}

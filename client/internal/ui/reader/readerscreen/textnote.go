package readerscreen

import (
	"cmp"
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
	"phonghop/client/internal/ui/shell"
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

// noteDraftKey returns the storage key of the note draft. There is one draft per document.
func (p *annotator) noteDraftKey(to annotations.StrokeDestination) string {
	return "note/" + p.reader.meetingID + "/" + string(to.Layer.Document)
}

// saveNoteDraft stores the note as a draft, or clears the draft if the note is blank.
func (p *annotator) saveNoteDraft(n noteDraft) {
	text := ""
	if strings.TrimSpace(n.Note.Text) != "" {
		data, _ := json.Marshal(n) // cannot fail for numbers and strings
		text = string(data)
	}
	p.reader.Shell.Drafts.SaveDraft(p.noteDraftKey(n.To), text)
}

// restoreNoteDraft reopens an unfinished text note that was saved before the app last closed. It waits until the reader
// shows the document that the note belongs to.
func (p *annotator) restoreNoteDraft() {
	r := p.reader
	if r.doc == nil || r.documentHash == p.lastDocumentHashCheckedForDraft || p.inkState.Target.Layer == (meeting.LayerID{}) {
		return
	}

	p.lastDocumentHashCheckedForDraft = r.documentHash
	var n noteDraft
	if json.Unmarshal([]byte(r.Shell.Drafts.LoadDraft(p.noteDraftKey(p.inkState.Target))), &n) != nil ||
		n.To.Layer != p.inkState.Target.Layer {
		return
	}

	mainthread.Do(func() { // defer until the current draw has finished
		if (r.Shell.TopView() == shell.View(r) || r.isIndependent() && p.ctx.Err() == nil && !r.readerView.IsReadOnly) &&
			layer.Top(r.Shell.Window.Canvas()) != layer.Dialog {
			p.editNote(n)
		}
	})
}

func (p *annotator) isTyping() bool { return p.editor != nil && p.editor.IsShown() }

// handleTap opens the editor for a tap on a typed note, or anywhere while the text tool is selected.
func (p *annotator) handleTap(x, y float64) bool {
	_, isOnNote := p.view.StrokeAt(ink.Note, x, y)
	if !isOnNote && !(p.isToolActive() && p.inkState.Pen.Tool == annotations.ToolNote) || !p.view.Paper().Bounds().Contains(x, y) {
		return false
	}
	p.startNote(x, y)
	return true
}

// startNote opens the editor for the note or the highlight at a page position, or else for a new note there.
func (p *annotator) startNote(x, y float64) {
	to := p.view.TargetAt(x, y)
	note, isOnNote := p.view.StrokeAt(ink.Note, x, y)
	if highlight, ok := p.view.StrokeAt(ink.TextHighlight, x, y); ok && !isOnNote && !to.IsShared {
		p.editNoteOf(highlight)
		return
	}
	p.editNote(p.newDraft(to, note, x, y))
}

// editNoteOf opens the editor for the note that is attached to a private highlight. A new one goes in the margin.
func (p *annotator) editNoteOf(highlight ink.Stroke) {
	const usualHeight = 45 // points
	paper := p.view.Paper()
	strokes := p.inkState.Private.StrokesOnPage(highlight.Page)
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

	p.editNote(p.newDraft(p.privateTarget(), note, x, y))
}

// marginInset is the space on each side of a new note in the margin, in points.
const marginInset = 8

// newDraft returns the draft for an existing note or, if it has no ID, for a new one at (x, y).
func (p *annotator) newDraft(to annotations.StrokeDestination, note ink.Stroke, x, y float64) noteDraft {
	paper := p.view.PaperOf(to)
	n := noteDraft{To: to, Note: note, X: x, Y: y, Width: paper.Width*ink.MarginRatio - 2*marginInset}
	if b := note.Bounds(); note.ID != "" {
		n.X = b.MinX
		n.Y = b.MinY
		n.Width = b.MaxX - b.MinX
		paper.HasMargin = paper.HasMargin || b.MaxX > paper.Width+1
	} else {
		n.Note.Tool = ink.Note
		n.Note.Colour = p.inkState.Pen.Colour
		n.Note.Width = p.inkState.Pen.Width
		if x > paper.Width {
			n.X = paper.Width + marginInset
			paper.HasMargin = true
		}
	}

	n.Sheet = paper.Sheet(paper.SheetAt(n.Y + ink.NotePadding))
	return n
}

// saveNote adds, replaces or, if its text is blank, erases a note. It returns the message for a failure, or "".
func (p *annotator) saveNote(n noteDraft) string {
	r := p.reader
	s := n.Note
	var saved []ink.Stroke
	var err error
	s.ID = annotations.NewStrokeID()
	s.Page = n.To.Page
	s.Version = n.To.Version

	if strings.TrimSpace(s.Text) != "" {
		s.Ink, _ = n.Sheet.Pack() // Normalize needs a box, and Fit needs the normalized text
		if s, err = s.Normalize(); err == nil {
			s, err = notetext.Fit(s, n.X, n.Y, n.Width, n.Sheet)
		}
		saved = append(saved, s)
		if err != nil {
			return i18n.T("ink.note_long", ink.MaxText)
		}
	}

	private, _ := p.inkState.Private.Stroke(n.Note.ID)
	shared, _ := p.inkState.Shared.Stroke(n.Note.ID)
	switch old := cmp.Or(private, shared); {
	case old.Text == strings.TrimSpace(s.Text):
	case old.ID == "":
		err = r.Ink.AddStroke(r.meetingID, n.To, s)
	default:
		err = r.Ink.EraseStrokes(r.meetingID, n.To, []annotations.EraseResult{{Stroke: old, RemainingPieces: saved}})
	}

	if err != nil {
		return i18n.ErrorMessage(err)
	}

	return ""
}

// editNote opens the dialog for writing or continuing a text note.
func (p *annotator) editNote(n noteDraft) {
	r := p.reader
	p.hold()
	field := input.NewTextArea(i18n.T("ink.note_text"), i18n.T("ink.note_hint"), noteFieldLineCount)

	closeEditor := func() {
		p.saveNoteDraft(noteDraft{To: n.To})
		if p.editor != nil {
			p.editor.Hide()
		}
		p.showCommandResult(nil)
	}

	saveAs := func(text string) {
		n.Note.Text = text
		if problem := p.saveNote(n); problem != "" {
			field.SetError(problem)
			return
		}
		closeEditor()
	}

	done := func() { saveAs(field.Text()) }
	field.OnSubmitted = saveAs
	field.OnCancelled = func() {
		if old, _ := p.inkState.Private.Stroke(n.Note.ID); strings.TrimSpace(field.Text()) == old.Text {
			closeEditor()
			return
		}
		r.Shell.Confirm(widget.Confirmation{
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

	buttons = append(buttons, widget.NewButton(i18n.T("common.cancel"), widget.ButtonTinted, field.OnCancelled),
		widget.NewButton(i18n.T("common.save"), widget.ButtonFilled, done))
	p.editor = widget.NewDialog(widget.Column(theme.Gap, field, widget.DialogButtons(buttons...)), 520)
	p.editor.OnTappedOutside = done // a tap outside the dialog saves the note
	p.editor.WithFocus(field).ShowOn(r.Shell.Window.Canvas())
	field.SetTextAndMoveToEnd(n.Note.Text)
	field.OnEdited(func() {
		n.Note.Text = field.Text()
		p.saveNoteDraft(n)
	})
}

package readerscreen

import (
	"cmp"
	"encoding/json"
	"strings"

	"phonghop/client/internal/feature/annotations"
	"phonghop/client/internal/ui/inkview"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
)

// noteFieldLineCount is the height of the text note field in lines.
const noteFieldLineCount = 4

// noteDraft is an unfinished text note as stored on the device.
type noteDraft struct {
	To   annotations.StrokeDestination
	X, Y float64
	Text string
	// MaxWidth is the width at which the text wraps, in points. 0 means at the edge of the page.
	MaxWidth float64 `json:",omitempty"`
}

// noteDraftKey returns the storage key of the note draft. There is one draft per meeting.
func (p *annotator) noteDraftKey() string { return "note/" + p.reader.meetingID }

// saveNoteDraft stores the note as a draft, or clears the draft if the note is blank.
func (p *annotator) saveNoteDraft(n noteDraft) {
	text := ""
	if strings.TrimSpace(n.Text) != "" {
		data, _ := json.Marshal(n) // cannot fail for numbers and strings
		text = string(data)
	}
	p.reader.Shell.Drafts.SaveDraft(p.noteDraftKey(), text)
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
	if json.Unmarshal([]byte(r.Shell.Drafts.LoadDraft(p.noteDraftKey())), &n) != nil || n.To.Layer != p.inkState.Target.Layer || n.To.Version != p.inkState.Target.Version {
		return
	}
	mainthread.Do(func() { // defer until the current draw has finished
		if r.Shell.TopView() == shell.View(r) && r.Shell.Window.Canvas().Overlays().Top() == nil {
			p.editNote(n)
		}
	})
}

// startNote opens the editor for a new text note at the given position.
func (p *annotator) startNote(target annotations.StrokeDestination, x, y float64) {
	p.editNote(noteDraft{To: target, X: x, Y: y})
}

// editNote opens the dialog for writing or continuing a text note.
func (p *annotator) editNote(n noteDraft) {
	r := p.reader
	var popup *widget.Dialog
	field := input.NewTextArea(i18n.T("ink.note_text"), i18n.T("ink.note_hint"), noteFieldLineCount)
	field.OnEdited(func() {
		n.Text = field.Text()
		p.saveNoteDraft(n)
	})
	drop := func() {
		p.saveNoteDraft(noteDraft{})
		popup.Hide()
	}
	done := func() {
		text := strings.TrimSpace(field.Text())
		if text == "" {
			drop()
			return
		}
		w := float32(ink.AllowedPointsBeyondPageEdge)
		if r.doc != nil {
			w, _ = r.doc.PageSize(n.To.Page)
		}
		s, ok := inkview.NewTextNote(p.inkState.Pen, n.To, n.X, n.Y, wrapText(text, noteRunesPerLine(p.inkState.Pen, cmp.Or(n.MaxWidth, float64(w)-n.X))))
		if !ok {
			field.SetError(i18n.T("ink.note_long"))
			return
		}
		if err := r.Ink.AddStroke(r.meetingID, n.To, s); err != nil {
			field.SetError(i18n.ErrorMessage(err))
			return
		}
		drop()
		p.showCommandResult(nil)
	}
	field.OnSubmitted = func(string) { done() }
	field.OnCancelled = func() {
		if strings.TrimSpace(field.Text()) == "" {
			drop()
			return
		}
		r.Shell.Confirm(widget.Confirmation{
			Title: i18n.T("ink.note_drop_ask"), YesLabel: i18n.T("ink.note_drop"), NoLabel: i18n.T("ink.note_go_on"), Destructive: true,
		}, drop)
	}
	no := widget.NewButton(i18n.T("common.cancel"), widget.ButtonTinted, drop)
	yes := widget.NewButton(i18n.T("common.save"), widget.ButtonFilled, done)
	popup = widget.NewDialog(widget.Column(theme.Gap, field, widget.DialogButtons(no, yes)), 520)
	popup.OnTappedOutside = done // a tap outside the dialog saves the note
	popup.WithFocus(field).ShowOn(r.Shell.Window.Canvas())
	if n.Text != "" {
		field.SetTextAndMoveToEnd(n.Text) // leaves the cursor at the end
	}
}

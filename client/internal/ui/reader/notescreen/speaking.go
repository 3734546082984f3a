package notescreen

import (
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/notes"
	"phonghop/shared/domain/official"
	"phonghop/shared/notesummary"
)

// EditSpeakingNote opens the editor of the user's speaking note on an agenda item.
func (a *Area) EditSpeakingNote(meetingID string, item meeting.ItemID) {
	note := a.Notes.SpeakingNote(meetingID, item)
	field := input.NewTextArea(i18n.T("summary.speaking_private"), "", 8)
	field.SetTextAndMoveToEnd(note.Text)
	draft := pane.NewDraft(a.Shell.Drafts, "speaking/"+meetingID+"/"+string(item), field)

	submit := func() bool {
		if len([]rune(field.Text())) > notes.MaxSpeakingNoteText {
			field.SetError(i18n.Refusal("too_long"))
			return false
		}

		if field.Text() == note.Text { // unchanged; saving could overwrite a newer text from another device
			return true
		}

		if err := a.Notes.SetSpeakingNote(meetingID, item, field.Text()); err != nil {
			field.SetError(i18n.ErrorMessage(err))
			return false
		}

		draft.Discard()
		a.Shell.ScheduleUpdate()
		return true
	}

	a.Shell.ShowForm(shell.FormDialog{
		Title:       i18n.T("summary.speaking"),
		SubmitLabel: i18n.T("common.save"),
		Submit:      submit,
		Objects:     []fyne.CanvasObject{widget.NewText(note.ItemTitle, widget.Style{MaxLines: 2}), field},
	})
}

// SpeakingNoteSection returns the row of an agenda item that leads to its speaking note.
func (a *Area) SpeakingNoteSection(meetingID string, item meeting.ItemID) display.Section {
	note := a.Notes.SpeakingNote(meetingID, item)
	return display.Section{Model: note, Draw: func() []fyne.CanvasObject {
		if !note.IsOffered {
			return nil
		}
		data := widget.CardData{Badge: widget.Badge{Icon: icons.Pencil}, Title: i18n.T("summary.speaking_write"), ShowChevron: true}
		if note.Text != "" {
			data.Title = i18n.T("summary.speaking")
			data.Subtitle = preview(note.Text)
		}
		return []fyne.CanvasObject{widget.NewCard(data, func() { a.EditSpeakingNote(meetingID, item) })}
	}}
}

// preview returns the start of a text as one paragraph.
func preview(text string) string {
	return display.Truncate(strings.Join(strings.Fields(text), " "), 160)
}

func (l *list) speakingNoteCard(item notesummary.Item) fyne.CanvasObject {
	content := widget.Column(2, secondary("summary.speaking"), pane.Paragraphs(item.SpeakingNote, widget.StyleBody))
	return widget.NewTightPanel(newRow("", content, func() { l.EditSpeakingNote(l.meetingID, item.ID) }))
}

func (l *list) chooseItemToSpeakOn() {
	var menu []widget.MenuItem
	for _, item := range l.summary.Items {
		if item.ID == official.RouteItem {
			continue
		}
		menu = append(menu, widget.MenuItem{
			Icon:  icons.Pencil,
			Label: display.Truncate(itemHeading(item), 80),
			Run:   func() { l.EditSpeakingNote(l.meetingID, item.ID) },
		})
	}

	widget.ShowMenu(l.Shell.Window.Canvas(), menu...)
}

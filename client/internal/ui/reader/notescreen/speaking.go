package notescreen

import (
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/route"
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

var _ = shell.Handle(editSpeakingNote)

// editSpeakingNote opens the editor of the user's speaking note on an agenda item.
func editSpeakingNote(env shell.Env, r route.SpeakingNote) {
	note := env.Annotations.SpeakingNote(r.Meeting, r.Item)
	field := input.NewTextArea(i18n.T("summary.speaking_private"), "", 8)
	draft := pane.NewDraft(env.Drafts, "speaking/"+r.Meeting+"/"+string(r.Item), field)
	draft.Prefill(note.Text)

	submit := func() bool {
		if len([]rune(field.Text())) > notes.MaxSpeakingNoteText {
			field.SetError(i18n.Refusal("too_long"))
			return false
		}

		if field.Text() == note.Text {
			return true
		}

		if err := env.Annotations.SetSpeakingNote(r.Meeting, r.Item, field.Text(), draft.Base()); err != nil {
			field.SetError(i18n.ErrorMessage(err))
			return false
		}

		draft.Discard()
		env.Shell.ScheduleUpdate()
		return true
	}

	env.Shell.ShowForm(shell.FormDialog{
		Title:       i18n.T("summary.speaking"),
		SubmitLabel: i18n.T("common.save"),
		Submit:      submit,
		Objects:     []fyne.CanvasObject{widget.NewText(note.ItemTitle, widget.Style{MaxLines: 2}), field},
	})
}

// SpeakingNoteSection returns the row of an agenda item that leads to its speaking note.
func SpeakingNoteSection(env shell.Env, meetingID string, item meeting.ItemID) display.Section {
	note := env.Annotations.SpeakingNote(meetingID, item)
	return display.Section{Model: note, Draw: func() []fyne.CanvasObject {
		if !note.IsOffered {
			return nil
		}
		data := widget.CardData{Badge: widget.Badge{Icon: icons.Pencil}, Title: i18n.T("summary.speaking_write"), ShowChevron: true}
		if note.Text != "" {
			data.Title = i18n.T("summary.speaking")
			data.Subtitle = preview(note.Text)
		}
		return []fyne.CanvasObject{widget.NewCard(data, func() { env.Shell.Go(route.SpeakingNote{Meeting: meetingID, Item: item}) })}
	}}
}

// preview returns the start of a text as one paragraph.
func preview(text string) string {
	return display.Truncate(strings.Join(strings.Fields(text), " "), 160)
}

func (l *list) speakingNoteCard(item notesummary.Item) fyne.CanvasObject {
	content := widget.Column(2, secondary("summary.speaking"), pane.Paragraphs(item.SpeakingNote, widget.StyleBody))
	return widget.NewTightPanel(newRow("", content, func() { l.Shell.Go(route.SpeakingNote{Meeting: l.meetingID, Item: item.ID}) }))
}

func (l *list) chooseItemToSpeakOn() {
	var menu []widget.MenuItem
	for _, item := range l.model.summary.Items {
		if item.ID == official.RouteItem {
			continue
		}
		menu = append(menu, widget.MenuItem{
			Icon:  icons.Pencil,
			Label: display.Truncate(itemHeading(item), 80),
			Run:   func() { l.Shell.Go(route.SpeakingNote{Meeting: l.meetingID, Item: item.ID}) },
		})
	}

	widget.ShowMenu(l.Shell.Window.Canvas(), menu...)
}

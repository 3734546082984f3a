//go:build !no_desk

package minutesscreen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/sitting/minutes"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/secretariat"
	"phonghop/shared/text"
)

// notesPageSize is how many notes are listed initially, and how many the "show more" button adds.
const notesPageSize = 60

// maxQuestionLines limits the questions above the notes, so that the newest note stays in view.
const maxQuestionLines = 6

// buildNotes returns the field for a new note above the list. Pressing Enter saves the typed line.
func (v *tab) buildNotes(isCramped bool) fyne.CanvasObject {
	take := widget.NewButton(i18n.T("notes.take"), widget.ButtonTinted, v.addNote)
	top := widget.Column(6, widget.NewText(i18n.T("notes.heading"), widget.StyleStrong), v.speaker, widget.Row(8, 0, v.newNoteField, take))
	if isCramped {
		pane.SetScrollContent(v.noteScroll, widget.Column(0, widget.WithPadding(16, 10, top), v.notes.Object()))
		return v.noteScroll
	}
	pane.SetScrollContent(v.noteScroll, widget.WithPadding(4, 0, v.notes.Object()))
	return widget.NewTopMiddleBottomLayout(widget.WithPadding(16, 10, top), v.noteScroll, nil)
}

// refreshNotes updates the list and the speaker that the next note will refer to, but never the field.
func (v *tab) refreshNotes() {
	if v.newNoteField == nil || v.language != i18n.CurrentLanguage() {
		v.language = i18n.CurrentLanguage()
		v.newNoteField = input.NewTextField("", i18n.T("notes.hint"))
		v.draft = pane.NewDraft(v.Drafts, "noting/"+v.meetingID, v.newNoteField)
		v.newNoteField.OnChanged = func(text string) { v.Minutes.UpdateNoteDraft(v.meetingID, v.selectedItem, text) }
		v.newNoteField.OnSubmitted = func(string) { v.addNote() }
		v.newNoteField.OnCancelled = v.Shell.Window.Canvas().Unfocus
		v.Minutes.UpdateNoteDraft(v.meetingID, v.selectedItem, v.newNoteField.Text())
	}

	v.notesView = v.Minutes.NotesView(v.meetingID, v.selectedItem, v.maxListedNotes)
	switch m := v.notesView; {
	case !m.TypingSince.IsZero():
		since := datefmt.Time(m.TypingSince.Local())
		v.speaker.SetText(display.JoinWithDots(since, m.Speaker))
	case m.VoterCount > 0:
		v.speaker.SetText(i18n.JoinWithDots(i18n.T("vote.state.accepting_ballots"), i18n.T("vote.turnout", m.VotedCount, m.VoterCount)))
	case m.NeedsAmendedText:
		v.speaker.SetText(i18n.T("notes.chair_waits"))
	case m.SpeakerIsAbsent:
		v.speaker.SetText(i18n.T("notes.speaks_absent", m.Speaker))
	case m.Speaker != "":
		v.speaker.SetText(i18n.T("notes.speaks", m.Speaker))
	default:
		v.speaker.SetText(i18n.T("notes.nobody"))
	}

	list := noteListModel{
		item:      v.selectedItem,
		rows:      v.notesView.Rows,
		total:     v.notesView.Total,
		questions: v.notesView.Questions,
		removed:   v.lastRemovedNote,
	}
	if v.notes.RebuildIfChanged(list, func() fyne.CanvasObject { return v.buildNoteList(list) }) {
		v.noteScroll.Refresh()
	}
}

func (v *tab) focusNoteField() { v.Shell.Window.Canvas().Focus(v.newNoteField.Focusable()) }

func (v *tab) addNote() {
	text := v.newNoteField.Text()
	switch {
	case text == "": // there is nothing to save
	case len([]rune(text)) > secretariat.MaxNoteText:
		v.newNoteField.SetError(i18n.Refusal("too_long"))
	default:
		if err := v.Minutes.TakeNote(v.meetingID, v.selectedItem, text); err != nil {
			v.newNoteField.SetError(i18n.ErrorMessage(err))
			break
		}
		v.newNoteField.SetText("")
		v.draft.MarkSaved()
	}

	v.Shell.Update()
	v.focusNoteField()
}

type noteListModel struct {
	item      meeting.ItemID // "" for the notes of all items
	rows      []minutes.NoteRow
	total     int
	questions []agenda.Question
	removed   *minutes.NoteRow // see tab.lastRemovedNote
}

func (v *tab) buildNoteList(m noteListModel) fyne.CanvasObject {
	var objects []fyne.CanvasObject
	if r := m.removed; r != nil {
		objects = append(objects,
			widget.NewBanner(widget.BannerInfo, i18n.T("notes.removed", datefmt.Time(r.At.Local())), i18n.T("notes.restore"), func() {
				v.Shell.ShowCommandResult(v.Device.Submit(v.meetingID, meeting.TakeNote{
					Item: r.Item,
					Note: r.ID,
					At:   r.At,
					Text: r.Text,
				}))
				v.lastRemovedNote = nil
				v.Shell.Update()
			}),
		)
	}

	for _, q := range m.questions {
		objects = append(objects, widget.WithPadding(12, 4, widget.NewPanel(widget.Column(
			4,
			widget.NewText(i18n.T("question.of", q.AskerName), widget.StyleSecondary),
			widget.NewText(q.Text, widget.Style{MaxLines: max(1, maxQuestionLines/len(m.questions))}),
		))))
	}

	if m.total == 0 {
		hint := widget.NewText(i18n.T("notes.none"), widget.StyleSecondary)
		objects = append(objects, widget.WithPadding(12, 0, hint))
	}

	for _, r := range m.rows {
		objects = append(objects, v.noteRow(r, m.item == ""))
	}

	if more := m.total - len(m.rows); more > 0 {
		objects = append(objects, widget.NewButton(i18n.T("notes.more", more), widget.ButtonTinted, func() {
			v.maxListedNotes += notesPageSize
			v.Shell.Update()
		}))
	}

	return widget.Column(4, objects...)
}

func (v *tab) noteRow(r minutes.NoteRow, showsItem bool) fyne.CanvasObject {
	number := ""
	by := ""
	edited := ""

	if r.ItemNumber != "" && showsItem {
		number = i18n.T("agenda.item", r.ItemNumber)
	}
	if r.AuthorName != "" {
		by = i18n.T("notes.by", r.AuthorName)
	}
	if r.Edited {
		edited = i18n.T("notes.mended")
	}

	mark := widget.Badge{Text: text.NameInitials(r.Speaker)}
	if r.Speaker == "" {
		mark = widget.Badge{Icon: icons.Pencil}
	}

	return widget.NewCard(widget.CardData{
		Badge:    mark,
		Title:    r.Text,
		Subtitle: display.JoinWithDots(datefmt.Time(r.At.Local()), r.Speaker, number, by, edited),
		Compact:  true,
	},
		func() { v.Shell.Push(&noteEditor{Env: v.Env, tab: v, row: r, scroll: pane.NewScroll()}) })
}

// noteEditor is the screen for editing or deleting a note.
type noteEditor struct {
	pane.PanelView
	shell.TextFieldWithDraft
	shell.Env
	tab    *tab
	row    minutes.NoteRow
	scroll *widget.Scroll
}

func (v *noteEditor) Title() string { return i18n.T("notes.mend") }

func (v *noteEditor) Model() any { return nil }

func (v *noteEditor) Draw() fyne.CanvasObject {
	v.EnsureField(v.Shell, "noting/"+v.tab.meetingID+"/"+string(v.row.ID), func() *input.TextField {
		text := input.NewTextArea(i18n.T("notes.mend"), "", 5)
		text.SetText(v.row.Text)
		text.OnSubmitted = func(string) { v.save() }
		return text
	})

	takenAt := datefmt.Time(v.row.At.Local())
	heading := widget.NewText(display.JoinWithDots(takenAt, v.row.Speaker), widget.StyleHeading)
	objects := []fyne.CanvasObject{heading, v.Field}
	if form := v.tab.conclusion; form != nil && form.item == v.row.Item {
		objects = append(objects, widget.NewWrappingRow(0, widget.NewButton(i18n.T("notes.insert"), widget.ButtonTinted, func() {
			v.tab.part = partConclusion
			v.Shell.Pop()
			v.tab.insertInConclusion(v.row.Item, v.Field.Text())
		})))
	}

	return v.Shell.FormPage(
		v.scroll,
		objects,
		widget.NewButton(i18n.T("notes.remove"), widget.ButtonPlain, v.remove),
		widget.NewButton(i18n.T("common.save"), widget.ButtonFilled, v.save),
	)
}

func (v *noteEditor) save() {
	if !v.SubmitText(secretariat.MaxNoteText, func(text string) error {
		return v.Device.Submit(v.tab.meetingID, meeting.EditNote{Item: v.row.Item, Note: v.row.ID, Text: text})
	}) {
		v.scroll.Refresh()
		return
	}
	v.closeEditor()
}

func (v *noteEditor) remove() {
	if err := v.Device.Submit(v.tab.meetingID, meeting.RemoveNote{Item: v.row.Item, Note: v.row.ID}); err != nil {
		v.Shell.ShowCommandResult(err)
		return
	}
	v.tab.lastRemovedNote = &v.row
	v.closeEditor()
}

func (v *noteEditor) closeEditor() {
	v.Draft.Discard()
	v.Shell.Pop()
	v.tab.focusNoteField()
}

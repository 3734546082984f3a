package minutesscreen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/minutes"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/secretariat"
)

// notesPageSize is how many notes are listed initially, and how many the "show more" button adds.
const notesPageSize = 60

// minutesColumnWidth is the column width of the minutes screen, enough for a long line.
const minutesColumnWidth = 960

// OpenMinutes shows the screen for taking notes in a meeting.
func (a *Area) OpenMinutes(meetingID string) {
	v := &minutesPage{Area: a, meetingID: meetingID, scroll: pane.NewScroll(), maxListedNotes: notesPageSize}
	a.Shell.Push(v)
	v.focusNoteField()
}

// minutesPage is the screen on which a secretary takes notes during the discussion. Pressing Enter saves the typed line
// as a note. The notes are listed below the text field, newest first. The list is redrawn without the field, so the
// typed text is not lost.
type minutesPage struct {
	shell.BaseView
	*Area
	meetingID       string
	selectedItem    meeting.ItemID // "" means the running item, and lists all notes
	maxListedNotes  int
	lastRemovedNote *minutes.NoteRow // the last deleted note, for undo
	notesView       minutes.View
	scroll          *widget.Scroll
	newNoteField    *input.TextField
	language        i18n.Language // the UI language when the field was built
	draft           *pane.Draft
	header          *pane.Component
	body            *fyne.Container
	status          *pane.Component
	notes           *pane.Component
}

func (v *minutesPage) Title() string { return i18n.T("notes.title") }

// Model implements shell.View. It leaves out the data that changes while the user types, so that the screen is not
// rebuilt. The components that show this data are updated separately.
func (v *minutesPage) Model() any {
	v.notesView = v.Minutes.NotesView(v.meetingID, v.selectedItem, v.maxListedNotes)
	if v.header != nil && v.language == i18n.CurrentLanguage() {
		v.rebuildChangedComponents()
	}
	return []any{i18n.CurrentLanguage(), theme.Scale(), v.notesView.CanTakeNotes}
}

func (v *minutesPage) rebuildChangedComponents() {
	on := v.notesView
	on.Rows, on.Total, on.Target.NoteCount = nil, 0, 0
	banners := func() fyne.CanvasObject { return pane.BannerStack(v.Shell.StatusBanners(on.Status)) }
	if v.status.RebuildIfChanged(on.Status, banners) && v.body != nil {
		v.body.Refresh()
	}
	changed := v.header.RebuildIfChanged(on, v.buildHeader)
	if v.notes.RebuildIfChanged([]any{v.notesView.Target.ID, v.notesView.Rows, v.notesView.Total, v.lastRemovedNote, v.Requests.AssistanceRequests(v.meetingID).OpenRequests}, v.buildNoteList) || changed {
		v.scroll.Refresh()
	}
}

func (v *minutesPage) Draw() fyne.CanvasObject {
	top := v.Shell.Header(widget.PageHeader{Title: v.Title()})
	if !v.notesView.CanTakeNotes {
		return widget.NewTopMiddleBottomLayout(top, pane.FillScrollWithColumn(v.scroll, pane.ListWidth, widget.EmptyState(icons.Pencil, i18n.T("notes.not_yours"), "", nil)), nil)
	}
	if v.newNoteField == nil || v.language != i18n.CurrentLanguage() {
		v.language = i18n.CurrentLanguage()
		v.newNoteField = input.NewTextField("", i18n.T("notes.hint"))
		v.draft = pane.NewDraft(v.Shell.Drafts, "noting/"+v.meetingID, v.newNoteField)
		v.newNoteField.OnChanged = func(text string) { v.Minutes.UpdateNoteDraft(v.meetingID, v.selectedItem, text) }
		v.newNoteField.OnSubmitted = func(string) { v.addNote() }
		v.newNoteField.OnCancelled = v.Shell.Pop
		v.Minutes.UpdateNoteDraft(v.meetingID, v.selectedItem, v.newNoteField.Text())
	}
	v.header, v.notes, v.status = pane.NewComponent(), pane.NewComponent(), pane.NewComponent()
	b := pane.FillScrollWithColumn(v.scroll, minutesColumnWidth, v.header.Object(), widget.Row(theme.Gap, 0, v.newNoteField,
		widget.NewButton(i18n.T("notes.take"), widget.ButtonFilled, v.addNote)), v.notes.Object())
	v.notesView = v.Minutes.NotesView(v.meetingID, v.selectedItem, v.maxListedNotes)
	v.rebuildChangedComponents()
	v.body = widget.WithNotices(b, v.status.Object())
	return widget.NewTopMiddleBottomLayout(top, v.body, nil)
}

func (v *minutesPage) focusNoteField() {
	if v.newNoteField != nil {
		v.Shell.Window.Canvas().Focus(v.newNoteField.Focusable())
	}
}

// buildHeader shows the item and the speaker that the next note will refer to.
func (v *minutesPage) buildHeader() fyne.CanvasObject {
	speaker := i18n.T("notes.nobody")
	if v.notesView.Speaker != "" {
		speaker = i18n.T("notes.speaks", v.notesView.Speaker)
	}
	if !v.notesView.TypingSince.IsZero() {
		speaker = display.JoinWithDots(datefmt.Time(v.notesView.TypingSince.Local()), v.notesView.Speaker)
	}
	objects := []fyne.CanvasObject{widget.NewText(noteItemLabel(v.notesView.Target), widget.StyleHeading), widget.NewText(speaker, widget.StyleBody)}
	return widget.Column(6, objects...)
}

// noteItemLabel returns the number and title of an item, or the "no item" label.
func noteItemLabel(p minutes.ItemForNotes) string {
	if p.ID == "" {
		return i18n.T("notes.no_item")
	}
	return display.JoinWithDots(i18n.T("agenda.item", p.Number), p.Title)
}

func (v *minutesPage) addNote() {
	text := v.newNoteField.Text()
	switch {
	case text == "":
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

// buildNoteList builds the list of notes and the button that filters it by item.
func (v *minutesPage) buildNoteList() fyne.CanvasObject {
	which := i18n.T("notes.all")
	if v.selectedItem != "" {
		which = i18n.T("notes.only", v.notesView.Target.Number)
	}
	actions := []fyne.CanvasObject{widget.NewButton(which, widget.ButtonTinted, v.openItemPicker).WithIcon(icons.List)}
	if on := v.notesView.Target; on.ID != "" {
		actions = append(actions, widget.NewButton(i18n.T("conclusion.of", on.Number), widget.ButtonTinted, func() { v.OpenConclusion(v.meetingID, on.ID) }).WithIcon(icons.FileText))
	}
	objects := []fyne.CanvasObject{widget.WithPadding(0, 6, widget.NewWrappingRow(theme.Gap, actions...))}
	if len(v.Requests.AssistanceRequests(v.meetingID).OpenRequests) > 0 { // the secretary must see pending service calls while typing
		objects = append(objects, v.ServiceCallCard(v.meetingID))
	}
	if r := v.lastRemovedNote; r != nil {
		objects = append(objects, widget.NewBanner(widget.BannerInfo, i18n.T("notes.removed", datefmt.Time(r.At.Local())), i18n.T("notes.restore"), func() {
			v.Shell.ShowCommandResult(v.Commands.Submit(v.meetingID, meeting.TakeNote{Item: r.Item, Note: r.ID, At: r.At, Text: r.Text}))
			v.lastRemovedNote = nil
			v.Shell.Update()
		}))
	}
	if v.notesView.Total == 0 {
		objects = append(objects, widget.NewText(i18n.T("notes.none"), widget.StyleSecondary))
	}
	for _, r := range v.notesView.Rows {
		objects = append(objects, v.noteRow(r))
	}
	if more := v.notesView.Total - len(v.notesView.Rows); more > 0 {
		objects = append(objects, widget.NewButton(i18n.T("notes.more", more), widget.ButtonTinted, func() {
			v.maxListedNotes += notesPageSize
			v.Shell.Update()
		}))
	}
	return widget.Column(4, objects...)
}

func (v *minutesPage) noteRow(r minutes.NoteRow) fyne.CanvasObject {
	number, by, edited := "", "", ""
	if r.ItemNumber != "" && v.selectedItem == "" {
		number = i18n.T("agenda.item", r.ItemNumber)
	}
	if r.AuthorName != "" {
		by = i18n.T("notes.by", r.AuthorName)
	}
	if r.Edited {
		edited = i18n.T("notes.mended")
	}
	mark := widget.Badge{Text: display.NameInitials(r.Speaker)}
	if r.Speaker == "" {
		mark = widget.Badge{Icon: icons.Pencil}
	}
	return widget.NewCard(widget.CardData{Badge: mark, Title: r.Text, Subtitle: display.JoinWithDots(datefmt.Time(r.At.Local()), r.Speaker, number, by, edited), Compact: true},
		func() { v.Shell.Push(&noteEditor{Area: v.Area, page: v, row: r, scroll: pane.NewScroll()}) })
}

// openItemPicker lets the user choose the item whose notes are shown and written.
func (v *minutesPage) openItemPicker() {
	v.Shell.Push(&noteItemPicker{Area: v.Area, page: v, scroll: pane.NewScroll()})
}

// noteItemPicker is the screen for choosing the agenda item to take notes on.
type noteItemPicker struct {
	shell.PanelView
	*Area
	page   *minutesPage
	items  []minutes.ItemForNotes
	scroll *widget.Scroll
}

func (v *noteItemPicker) Title() string { return i18n.T("notes.which") }

func (v *noteItemPicker) Model() any {
	v.items = v.Minutes.NoteTargets(v.page.meetingID)
	return []any{v.items, i18n.CurrentLanguage()}
}

func (v *noteItemPicker) Draw() fyne.CanvasObject {
	card := func(of meeting.ItemID, data widget.CardData) fyne.CanvasObject {
		data.Compact, data.Selected = true, v.page.selectedItem == of
		return widget.NewCard(data, func() {
			v.page.selectedItem, v.page.maxListedNotes = of, notesPageSize
			v.Shell.Pop()
			v.page.focusNoteField()
		})
	}
	objects := []fyne.CanvasObject{card("", widget.CardData{Badge: widget.Badge{Icon: icons.List}, Title: i18n.T("notes.all"), Subtitle: i18n.T("notes.all_help")})}
	for _, p := range v.items {
		data := widget.CardData{Badge: widget.Badge{Text: p.Number, IsCurrent: p.Running}, Title: p.Title}
		if p.NoteCount > 0 {
			data.Subtitle = i18n.N("notes.count", p.NoteCount)
		}
		objects = append(objects, card(p.ID, data))
	}
	return widget.NewTopMiddleBottomLayout(v.Shell.Header(widget.PageHeader{Title: v.Title()}), pane.FillScrollWithColumn(v.scroll, 680, objects...), nil)
}

// noteEditor is the screen for editing or deleting a note.
type noteEditor struct {
	shell.PanelView
	shell.TextFieldWithDraft
	*Area
	page   *minutesPage
	row    minutes.NoteRow
	scroll *widget.Scroll
}

func (v *noteEditor) Title() string { return i18n.T("notes.mend") }

func (v *noteEditor) Model() any { return i18n.CurrentLanguage() }

func (v *noteEditor) Draw() fyne.CanvasObject {
	v.EnsureField(v.Shell, "noting/"+v.page.meetingID+"/"+string(v.row.ID), func() *input.TextField {
		text := input.NewTextArea(i18n.T("notes.mend"), "", 5)
		text.SetText(v.row.Text)
		text.OnSubmitted = func(string) { v.save() }
		return text
	})
	heading := widget.NewText(display.JoinWithDots(datefmt.Time(v.row.At.Local()), v.row.Speaker), widget.StyleHeading)
	return v.Shell.FormPage(v.scroll, []fyne.CanvasObject{heading, v.Field},
		widget.NewButton(i18n.T("notes.remove"), widget.ButtonPlain, v.remove), widget.NewButton(i18n.T("common.save"), widget.ButtonFilled, v.save))
}

func (v *noteEditor) save() {
	if !v.SubmitText(secretariat.MaxNoteText, func(text string) error {
		return v.Commands.Submit(v.page.meetingID, meeting.EditNote{Item: v.row.Item, Note: v.row.ID, Text: text})
	}) {
		v.scroll.Refresh()
		return
	}
	v.closeEditor()
}

func (v *noteEditor) remove() {
	if err := v.Commands.Submit(v.page.meetingID, meeting.RemoveNote{Item: v.row.Item, Note: v.row.ID}); err != nil {
		v.Shell.ShowCommandResult(err)
		return
	}
	v.page.lastRemovedNote = &v.row
	v.closeEditor()
}

func (v *noteEditor) closeEditor() {
	v.Draft.Discard()
	v.Shell.Pop()
	v.page.focusNoteField()
}

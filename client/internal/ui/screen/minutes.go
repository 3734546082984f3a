package screen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/minutes"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/secretariat"
)

// MinutesActions covers the secretary's notes for the minutes. *controller.Controller implements it.
type MinutesActions interface {
	// NotesTaken returns the newest notes. Here and in the other methods, of is the selected item; "" means the
	// running item for writing and all notes for reading.
	NotesTaken(id string, of meeting.ItemID, limit int) minutes.View
	NoteTargets(id string) []minutes.NoteTarget
	UpdateNoteDraft(id string, of meeting.ItemID, text string)
	TakeNote(id string, of meeting.ItemID, text string) (code string)
	EditNote(id string, r minutes.Row, text string) (code string)
	RemoveNote(id string, r minutes.Row) (code string)
	RestoreNote(id string, r minutes.Row) (code string)
}

// notesPageSize is how many notes are listed at first and added by each "more".
const notesPageSize = 60

// minutesWidth is the column width of the minutes screen, enough for a long line.
const minutesWidth = 960

// serviceCards returns the cards beside the agenda for service calls and, for a secretary, the minutes.
func (v *agendaPage) serviceCards() []fyne.CanvasObject {
	var out []fyne.CanvasObject
	if card := v.shell.callCard(v.id); card != nil {
		out = append(out, card)
	}
	if !v.data.IsSecretary || v.data.Phase == meeting.Draft {
		return out
	}
	return append(out, widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.Pencil}, Title: i18n.T("noting.title"), Subtitle: i18n.T("noting.lead"), Chevron: true, Compact: true},
		func() { v.shell.openMinutes(v.id) }))
}

func (s *Shell) openMinutes(id string) {
	v := &minutesPage{shell: s, id: id, scroll: newScroll(), limit: notesPageSize}
	s.push(v)
	v.focus()
}

// minutesPage is the screen on which a secretary takes notes during the discussion, one line per Enter. The notes
// below the field, newest first, are redrawn separately, so the field keeps its text.
type minutesPage struct {
	baseView
	shell        *Shell
	id           string
	selectedItem meeting.ItemID // "" means the running item, and lists all notes
	limit        int
	removed      *minutes.Row // the last deleted note, for undo
	data         minutes.View
	scroll       *widget.Scroll
	field        *input.TextField
	language     i18n.Language // language in which the field was built
	draft        *pane.Draft
	head         *pane.Component
	notes        *pane.Component
}

func (v *minutesPage) name() string { return i18n.T("noting.title") }

// model omits everything that changes during typing; those parts update themselves.
func (v *minutesPage) model() any {
	v.data = v.shell.actions.NotesTaken(v.id, v.selectedItem, v.limit)
	if v.head != nil && v.language == i18n.Current() {
		v.refreshParts()
	}
	return []any{i18n.Current(), theme.Scale(), v.data.CanTake}
}

func (v *minutesPage) refreshParts() {
	on := v.data
	on.Rows, on.Total, on.On.Notes = nil, 0, 0
	changed := v.head.Show(on, v.buildHeader)
	if v.notes.Show([]any{v.data.On.ID, v.data.Rows, v.data.Total, v.removed, v.shell.actions.AssistanceRequests(v.id).Waiting}, v.buildList) || changed {
		v.scroll.Refresh()
	}
}

func (v *minutesPage) draw() fyne.CanvasObject {
	top := widget.NewTopBar(i18n.T("common.back"), v.shell.pop, v.name())
	if !v.data.CanTake {
		return widget.Frame(top, scrollBody(v.scroll, listWidth, widget.EmptyState(icons.Pencil, i18n.T("noting.not_yours"), "", nil)), nil)
	}
	if v.field == nil || v.language != i18n.Current() {
		v.language = i18n.Current()
		v.field = input.NewTextField("", i18n.T("noting.hint"))
		v.draft = pane.NewDraft(v.shell.actions, "noting/"+v.id, v.field)
		v.field.OnChanged = func(text string) { v.shell.actions.UpdateNoteDraft(v.id, v.selectedItem, text) }
		v.field.OnSubmitted = func(string) { v.addNote() }
		v.field.OnCancelled = v.shell.pop
		v.shell.actions.UpdateNoteDraft(v.id, v.selectedItem, v.field.Text())
	}
	v.head, v.notes = pane.NewComponent(), pane.NewComponent()
	b := scrollBody(v.scroll, minutesWidth, v.head.Object(), widget.Row(theme.Gap, 0, v.field,
		widget.NewButton(i18n.T("noting.take"), widget.Filled, v.addNote)), v.notes.Object())
	v.data = v.shell.actions.NotesTaken(v.id, v.selectedItem, v.limit)
	v.refreshParts()
	return widget.Frame(top, b, nil)
}

func (v *minutesPage) focus() {
	if v.field != nil {
		v.shell.window.Canvas().Focus(v.field.Focusable())
	}
}

// buildHeader shows the item and the speaker that the next note will refer to.
func (v *minutesPage) buildHeader() fyne.CanvasObject {
	speaker := i18n.T("noting.nobody")
	if v.data.Speaker != "" {
		speaker = i18n.T("noting.speaks", v.data.Speaker)
	}
	if !v.data.Begun.IsZero() {
		speaker = joinWithDots(i18n.Clock(v.data.Begun.Local()), v.data.Speaker)
	}
	objects := []fyne.CanvasObject{widget.NewText(noteItemLabel(v.data.On), widget.StyleHeading), widget.NewText(speaker, widget.StyleBody)}
	return widget.Column(6, append(objects, v.shell.statusBanners(v.data.Status)...)...)
}

// noteItemLabel returns the number and title of an item, or the "no item" label.
func noteItemLabel(p minutes.NoteTarget) string {
	if p.ID == "" {
		return i18n.T("noting.no_item")
	}
	return joinWithDots(i18n.T("agenda.item", p.Number), p.Title)
}

func (v *minutesPage) addNote() {
	text := v.field.Text()
	switch {
	case text == "":
	case len([]rune(text)) > secretariat.MaxNoteText:
		v.field.SetError(i18n.Refusal("too_long"))
	default:
		if code := v.shell.actions.TakeNote(v.id, v.selectedItem, text); code != "" {
			v.field.SetError(i18n.Refusal(code))
			break
		}
		v.field.SetText("")
		v.draft.MarkSaved()
	}
	v.shell.Update()
	v.focus()
}

// buildList builds the list of notes and the button that filters it by item.
func (v *minutesPage) buildList() fyne.CanvasObject {
	which := i18n.T("noting.all")
	if v.selectedItem != "" {
		which = i18n.T("noting.only", v.data.On.Number)
	}
	actions := []fyne.CanvasObject{widget.NewButton(which, widget.Outlined, v.openItemPicker).WithIcon(icons.List)}
	if on := v.data.On; on.ID != "" {
		actions = append(actions, widget.NewButton(i18n.T("conclusion.of", on.Number), widget.Outlined, func() { v.shell.openConclusion(v.id, on.ID) }).WithIcon(icons.FileText))
	}
	objects := []fyne.CanvasObject{widget.Inset(0, 6, widget.Flow(theme.Gap, actions...))}
	if len(v.shell.actions.AssistanceRequests(v.id).Waiting) > 0 { // the secretary must see pending service calls while typing
		objects = append(objects, v.shell.callCard(v.id))
	}
	if r := v.removed; r != nil {
		objects = append(objects, widget.NewBanner(widget.BannerNotice, i18n.T("noting.removed", i18n.Clock(r.At.Local())), i18n.T("noting.restore"), func() {
			v.shell.showResult(v.shell.actions.RestoreNote(v.id, *r))
			v.removed = nil
			v.shell.Update()
		}))
	}
	if v.data.Total == 0 {
		objects = append(objects, widget.NewText(i18n.T("noting.none"), widget.StyleSecondary))
	}
	for _, r := range v.data.Rows {
		objects = append(objects, v.row(r))
	}
	if more := v.data.Total - len(v.data.Rows); more > 0 {
		objects = append(objects, widget.NewButton(i18n.T("noting.more", more), widget.Outlined, func() {
			v.limit += notesPageSize
			v.shell.Update()
		}))
	}
	return widget.Column(4, objects...)
}

func (v *minutesPage) row(r minutes.Row) fyne.CanvasObject {
	number, by, mended := "", "", ""
	if r.Number != "" && v.selectedItem == "" {
		number = i18n.T("agenda.item", r.Number)
	}
	if r.By != "" {
		by = i18n.T("noting.by", r.By)
	}
	if r.Mended {
		mended = i18n.T("noting.mended")
	}
	mark := widget.Badge{Text: initials(r.Speaker)}
	if r.Speaker == "" {
		mark = widget.Badge{Icon: icons.Pencil}
	}
	return widget.NewCard(widget.CardData{Badge: mark, Title: r.Text, Subtitle: joinWithDots(i18n.Clock(r.At.Local()), r.Speaker, number, by, mended), Compact: true},
		func() { v.shell.push(&noteEditor{shell: v.shell, page: v, row: r, scroll: newScroll()}) })
}

// openItemPicker lets the user choose the item whose notes are shown and written.
func (v *minutesPage) openItemPicker() {
	v.shell.push(&noteItemPicker{shell: v.shell, page: v, scroll: newScroll()})
}

// noteItemPicker is the screen for choosing the agenda item to take notes on.
type noteItemPicker struct {
	baseView
	shell  *Shell
	page   *minutesPage
	items  []minutes.NoteTarget
	scroll *widget.Scroll
}

func (v *noteItemPicker) name() string { return i18n.T("noting.which") }

func (v *noteItemPicker) model() any {
	v.items = v.shell.actions.NoteTargets(v.page.id)
	return []any{v.items, i18n.Current()}
}

func (v *noteItemPicker) draw() fyne.CanvasObject {
	card := func(of meeting.ItemID, data widget.CardData) fyne.CanvasObject {
		data.Compact, data.Selected = true, v.page.selectedItem == of
		return widget.NewCard(data, func() {
			v.page.selectedItem, v.page.limit = of, notesPageSize
			v.shell.pop()
			v.page.focus()
		})
	}
	objects := []fyne.CanvasObject{card("", widget.CardData{Badge: widget.Badge{Icon: icons.List}, Title: i18n.T("noting.all"), Subtitle: i18n.T("noting.all_help")})}
	for _, p := range v.items {
		data := widget.CardData{Badge: widget.Badge{Text: p.Number, Current: p.Running}, Title: p.Title}
		if p.Notes > 0 {
			data.Subtitle = i18n.N("noting.count", p.Notes)
		}
		objects = append(objects, card(p.ID, data))
	}
	return widget.Frame(widget.NewTopBar(i18n.T("common.back"), v.shell.pop, v.name()), scrollBody(v.scroll, 680, objects...), nil)
}

// noteEditor is the screen for editing or deleting a note.
type noteEditor struct {
	baseView
	draftField
	shell  *Shell
	page   *minutesPage
	row    minutes.Row
	scroll *widget.Scroll
}

func (v *noteEditor) name() string { return i18n.T("noting.mend") }
func (v *noteEditor) model() any   { return i18n.Current() }

func (v *noteEditor) draw() fyne.CanvasObject {
	v.ensureField(v.shell, "noting/"+v.page.id+"/"+string(v.row.ID), func() *input.TextField {
		text := input.NewTextArea(i18n.T("noting.mend"), "", 5)
		text.SetText(v.row.Text)
		text.OnSubmitted = func(string) { v.save() }
		return text
	})
	return widget.Frame(widget.NewTopBar(i18n.T("common.back"), v.shell.pop, v.name()), scrollBody(v.scroll, 680,
		widget.NewText(joinWithDots(i18n.Clock(v.row.At.Local()), v.row.Speaker), widget.StyleHeading), v.text,
		widget.Flow(theme.Gap, widget.NewButton(i18n.T("common.save"), widget.Filled, v.save).WithHeight(widget.HeightLarge),
			widget.NewButton(i18n.T("noting.remove"), widget.Outlined, v.remove).WithHeight(widget.HeightLarge).WithIcon(icons.Trash2))), nil)
}

func (v *noteEditor) save() {
	if !v.submitText(secretariat.MaxNoteText, func(text string) string { return v.shell.actions.EditNote(v.page.id, v.row, text) }) {
		v.scroll.Refresh()
		return
	}
	v.leave()
}

func (v *noteEditor) remove() {
	if code := v.shell.actions.RemoveNote(v.page.id, v.row); code != "" {
		v.shell.showResult(code)
		return
	}
	v.page.removed = &v.row
	v.leave()
}

func (v *noteEditor) leave() {
	v.draft.Discard()
	v.shell.pop()
	v.page.focus()
}

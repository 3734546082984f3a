package screen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/noting"
	"phonghop/client/internal/ui/pane"
	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/desk"
	"phonghop/shared/meeting"
)

// NotingActions is a secretary's writing down what is said, as the screens need it; *controller.Controller has it.
type NotingActions interface {
	// NotesTaken and the others take the item that was chosen, "" for the running one and all notes.
	NotesTaken(id string, of meeting.ItemID, most int) noting.View
	NoteTargets(id string) []noting.NoteTarget
	UpdateNoteDraft(id string, of meeting.ItemID, text string)
	TakeNote(id string, of meeting.ItemID, text string) (code string)
	EditNote(id string, r noting.Row, text string) (code string)
	RemoveNote(id string, r noting.Row) (code string)
	RestoreNote(id string, r noting.Row) (code string)
}

// notesShown is how many notes are listed at first, and how many more each time.
const notesShown = 60

// notingWidth has room for a long line.
const notingWidth = 960

// services are the quiet ways beside the agenda: to who serves, and a secretary's to his notes in time.
func (v *agendaPage) services() []fyne.CanvasObject {
	var out []fyne.CanvasObject
	if card := v.shell.callCard(v.id); card != nil {
		out = append(out, card)
	}
	if !v.seen.IsSecretary || v.seen.Phase == meeting.Draft {
		return out
	}
	return append(out, widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.Pencil}, Title: words.T("noting.title"), Subtitle: words.T("noting.lead"), Chevron: true, Compact: true},
		func() { v.shell.openNoting(v.id) }))
}

func (s *Shell) openNoting(id string) {
	v := &notingPage{shell: s, id: id, scroll: newScroll(), most: notesShown}
	s.push(v)
	v.focus()
}

// notingPage is where a secretary writes while people speak: a line and Enter, a line and Enter. What stands in the field stays there
// whatever else happens on the screen; the notes below it, the newest first, are drawn anew beside it.
type notingPage struct {
	still
	shell    *Shell
	id       string
	of       meeting.ItemID // chosen; "" the running one, and all notes
	most     int
	removed  *noting.Row // the last one, to be brought back
	seen     noting.View
	scroll   *widget.Scroll
	field    *widget.TextField
	language words.Language // of the field
	written  *pane.Draft
	head     *pane.Component
	notes    *pane.Component
}

func (v *notingPage) name() string { return words.T("noting.title") }

// model has nothing that changes while one writes: the parts follow by themselves.
func (v *notingPage) model() any {
	v.seen = v.shell.act.NotesTaken(v.id, v.of, v.most)
	if v.head != nil && v.language == words.Current() {
		v.follow()
	}
	return []any{words.Current(), theme.Scale(), v.seen.CanTake}
}

func (v *notingPage) follow() {
	on := v.seen
	on.Rows, on.Total, on.On.Notes = nil, 0, 0
	changed := v.head.Show(on, v.about)
	if v.notes.Show([]any{v.seen.On.ID, v.seen.Rows, v.seen.Total, v.removed, v.shell.act.AssistanceRequests(v.id).Waiting}, v.list) || changed {
		v.scroll.Refresh()
	}
}

func (v *notingPage) draw() fyne.CanvasObject {
	top := widget.NewTopBar(words.T("common.back"), v.shell.pop, v.name())
	if !v.seen.CanTake {
		return widget.Frame(top, body(v.scroll, listWidth, widget.EmptyState(icons.Pencil, words.T("noting.not_yours"), "", nil)), nil)
	}
	if v.field == nil || v.language != words.Current() {
		v.language = words.Current()
		v.field = widget.NewTextField("", words.T("noting.hint"))
		v.written = pane.NewDraft(v.shell.act, "noting/"+v.id, v.field)
		v.field.OnChanged = func(text string) { v.shell.act.UpdateNoteDraft(v.id, v.of, text) }
		v.field.OnSubmitted = func(string) { v.take() }
		v.field.OnCancelled = v.shell.pop
		v.shell.act.UpdateNoteDraft(v.id, v.of, v.field.Text())
	}
	v.head, v.notes = pane.NewComponent(), pane.NewComponent()
	b := body(v.scroll, notingWidth, v.head.Object(), widget.Row(theme.Gap, 0, v.field,
		widget.NewButton(words.T("noting.take"), widget.Filled, v.take)), v.notes.Object())
	v.seen = v.shell.act.NotesTaken(v.id, v.of, v.most)
	v.follow()
	return widget.Frame(top, b, nil)
}

func (v *notingPage) focus() {
	if v.field != nil {
		v.shell.window.Canvas().Focus(v.field.Focusable())
	}
}

// about says what the note will be about: the item, and who speaks.
func (v *notingPage) about() fyne.CanvasObject {
	speaker := words.T("noting.nobody")
	if v.seen.Speaker != "" {
		speaker = words.T("noting.speaks", v.seen.Speaker)
	}
	if !v.seen.Begun.IsZero() {
		speaker = dotted(words.Clock(v.seen.Begun.Local()), v.seen.Speaker)
	}
	objects := []fyne.CanvasObject{widget.NewText(placeName(v.seen.On), widget.StyleHeading), widget.NewText(speaker, widget.StyleBody)}
	return widget.Column(6, append(objects, v.shell.stateBanners(v.seen.Status)...)...)
}

// placeName is an item with its number, or that it is none.
func placeName(p noting.NoteTarget) string {
	if p.ID == "" {
		return words.T("noting.no_item")
	}
	return dotted(words.T("agenda.item", p.Number), p.Title)
}

func (v *notingPage) take() {
	text := v.field.Text()
	switch {
	case text == "":
	case len([]rune(text)) > desk.MaxNoteText:
		v.field.SetError(words.Refusal("too_long"))
	default:
		if code := v.shell.act.TakeNote(v.id, v.of, text); code != "" {
			v.field.SetError(words.Refusal(code))
			break
		}
		v.field.SetText("")
		v.written.MarkSaved()
	}
	v.shell.Update()
	v.focus()
}

// list is the notes, and the way to those of one item.
func (v *notingPage) list() fyne.CanvasObject {
	which := words.T("noting.all")
	if v.of != "" {
		which = words.T("noting.only", v.seen.On.Number)
	}
	ways := []fyne.CanvasObject{widget.NewButton(which, widget.Outlined, v.choose).WithIcon(icons.List)}
	if on := v.seen.On; on.ID != "" {
		ways = append(ways, widget.NewButton(words.T("conclusion.of", on.Number), widget.Outlined, func() { v.shell.openConclusion(v.id, on.ID) }).WithIcon(icons.FileText))
	}
	objects := []fyne.CanvasObject{widget.Inset(0, 6, widget.Flow(theme.Gap, ways...))}
	if len(v.shell.act.AssistanceRequests(v.id).Waiting) > 0 { // who writes here sees who needs him
		objects = append(objects, v.shell.callCard(v.id))
	}
	if r := v.removed; r != nil {
		objects = append(objects, widget.NewBanner(widget.BannerNotice, words.T("noting.removed", words.Clock(r.At.Local())), words.T("noting.restore"), func() {
			v.shell.refused(v.shell.act.RestoreNote(v.id, *r))
			v.removed = nil
			v.shell.Update()
		}))
	}
	if v.seen.Total == 0 {
		objects = append(objects, widget.NewText(words.T("noting.none"), widget.StyleSecondary))
	}
	for _, r := range v.seen.Rows {
		objects = append(objects, v.row(r))
	}
	if more := v.seen.Total - len(v.seen.Rows); more > 0 {
		objects = append(objects, widget.NewButton(words.T("noting.more", more), widget.Outlined, func() {
			v.most += notesShown
			v.shell.Update()
		}))
	}
	return widget.Column(4, objects...)
}

func (v *notingPage) row(r noting.Row) fyne.CanvasObject {
	number, by, mended := "", "", ""
	if r.Number != "" && v.of == "" {
		number = words.T("agenda.item", r.Number)
	}
	if r.By != "" {
		by = words.T("noting.by", r.By)
	}
	if r.Mended {
		mended = words.T("noting.mended")
	}
	mark := widget.Badge{Text: initials(r.Speaker)}
	if r.Speaker == "" {
		mark = widget.Badge{Icon: icons.Pencil}
	}
	return widget.NewCard(widget.CardData{Badge: mark, Title: r.Text, Subtitle: dotted(words.Clock(r.At.Local()), r.Speaker, number, by, mended), Compact: true},
		func() { v.shell.push(&noteMending{shell: v.shell, page: v, row: r, scroll: newScroll()}) })
}

// choose picks the item whose notes are seen, and on which one writes.
func (v *notingPage) choose() {
	v.shell.push(&notePlaces{shell: v.shell, page: v, scroll: newScroll()})
}

// notePlaces lists the items.
type notePlaces struct {
	still
	shell  *Shell
	page   *notingPage
	places []noting.NoteTarget
	scroll *widget.Scroll
}

func (v *notePlaces) name() string { return words.T("noting.which") }

func (v *notePlaces) model() any {
	v.places = v.shell.act.NoteTargets(v.page.id)
	return []any{v.places, words.Current()}
}

func (v *notePlaces) draw() fyne.CanvasObject {
	card := func(of meeting.ItemID, data widget.CardData) fyne.CanvasObject {
		data.Compact, data.Selected = true, v.page.of == of
		return widget.NewCard(data, func() {
			v.page.of, v.page.most = of, notesShown
			v.shell.pop()
			v.page.focus()
		})
	}
	objects := []fyne.CanvasObject{card("", widget.CardData{Badge: widget.Badge{Icon: icons.List}, Title: words.T("noting.all"), Subtitle: words.T("noting.all_help")})}
	for _, p := range v.places {
		data := widget.CardData{Badge: widget.Badge{Text: p.Number, Current: p.Running}, Title: p.Title}
		if p.Notes > 0 {
			data.Subtitle = words.N("noting.count", p.Notes)
		}
		objects = append(objects, card(p.ID, data))
	}
	return widget.Frame(widget.NewTopBar(words.T("common.back"), v.shell.pop, v.name()), body(v.scroll, 680, objects...), nil)
}

// noteMending corrects a note or takes it away.
type noteMending struct {
	still
	composing
	shell  *Shell
	page   *notingPage
	row    noting.Row
	scroll *widget.Scroll
}

func (v *noteMending) name() string { return words.T("noting.mend") }
func (v *noteMending) model() any   { return words.Current() }

func (v *noteMending) draw() fyne.CanvasObject {
	v.compose(v.shell, "noting/"+v.page.id+"/"+string(v.row.ID), func() *widget.TextField {
		text := widget.NewTextArea(words.T("noting.mend"), "", 5)
		text.SetText(v.row.Text)
		text.OnSubmitted = func(string) { v.save() }
		return text
	})
	return widget.Frame(widget.NewTopBar(words.T("common.back"), v.shell.pop, v.name()), body(v.scroll, 680,
		widget.NewText(dotted(words.Clock(v.row.At.Local()), v.row.Speaker), widget.StyleHeading), v.text,
		widget.Flow(theme.Gap, widget.NewButton(words.T("common.save"), widget.Filled, v.save).WithHeight(widget.HeightLarge),
			widget.NewButton(words.T("noting.remove"), widget.Outlined, v.remove).WithHeight(widget.HeightLarge).WithIcon(icons.Trash2))), nil)
}

func (v *noteMending) save() {
	if !v.give(desk.MaxNoteText, func(text string) string { return v.shell.act.EditNote(v.page.id, v.row, text) }) {
		v.scroll.Refresh()
		return
	}
	v.leave()
}

func (v *noteMending) remove() {
	if code := v.shell.act.RemoveNote(v.page.id, v.row); code != "" {
		v.shell.refused(code)
		return
	}
	v.page.removed = &v.row
	v.leave()
}

func (v *noteMending) leave() {
	v.written.Discard()
	v.shell.pop()
	v.page.focus()
}

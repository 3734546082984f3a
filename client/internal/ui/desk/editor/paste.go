package editor

import (
	"cmp"
	"strconv"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/desk/agendatext"
	"phonghop/client/internal/ui/desk/meetingedit"
	"phonghop/client/internal/ui/filepicker"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
)

// parsedItem is an item of a pasted agenda, with the participant who presents it.
type parsedItem struct {
	agendatext.Item
	presenterID meeting.PersonID
}

// parseAgenda parses pasted text and looks up the presenters among the participants.
func (ed *Editor) parseAgenda(pasted string) (items []parsedItem) {
	var people []meeting.Participant
	for _, p := range ed.Meeting.View.People {
		if !p.HasRole(meeting.Projector) {
			people = append(people, p.Participant)
		}
	}

	for _, item := range agendatext.Parse(pasted) {
		items = append(items, parsedItem{item, agendatext.FindPresenter(item, people)})
	}

	return items
}

// addItem adds an item at the end of the agenda or of its parent, selects it and records an undo step.
func (ed *Editor) addItem(f desk.ItemForm) (meeting.ItemID, error) {
	m := ed.Meeting
	svc := ed.env.MeetingAdmin

	id, err := svc.AddItem(m.ID, f, "")
	if err != nil {
		return "", err
	}

	m.SelectedItemID = id
	s := meetingedit.UndoStep{Description: i18n.T("desk.did_add", f.Title)}
	if m.View.Phase == meeting.Draft {
		s.Undo = func() error { return m.Submit(meeting.RemoveItem{ID: id}) }
		s.Redo = func() error { return m.Submit(meeting.RestoreItem{ID: id, Parent: f.Parent}) }
	}

	m.RecordUndoStep(s)
	return id, nil
}

// newQuickAddField returns the field below the agenda table in which Enter adds an item.
func (a *agendaView) newQuickAddField() *input.TextField {
	hint := i18n.T("desk.quick_add")
	if filepicker.SupportsFileDrop() {
		hint = i18n.T("desk.quick_add_or_drop")
	}

	f := input.NewTextField("", hint)
	f.SetText(a.quickAddText)
	f.OnChanged = func(typed string) { a.quickAddText = typed }

	f.OnSubmitted = func(typed string) {
		var item desk.ItemForm
		if problem := cleanInto(&item.Title, typed, 1, meeting.MaxTitle); problem != "" {
			f.SetError(problem)
			a.content.Refresh()
			return
		}

		item.Kind = agendatext.KindOf(item.Title)
		_, err := a.addItem(item)
		if err == nil {
			f.SetText("")
		}

		a.Meeting.ShowCommandResult(err)
		if f.HasFocus() {
			a.scroll.ScrollIntoView(f)
		}
	}

	return f
}

// pastePage turns pasted text into agenda items, which the user can correct before adding them.
type pastePage struct {
	*Editor
	text      *input.TextField
	items     []parsedItem
	preview   *table.Table
	addButton *widget.Button
	problems  *pane.Component
	page      fyne.CanvasObject
	lastErr   error
}

// openPastePage opens the page, filled from the clipboard if that seems to hold an agenda.
func (ed *Editor) openPastePage() {
	p := &pastePage{
		Editor:   ed,
		text:     input.NewTextArea("", i18n.T("desk.paste_agenda_hint"), 3),
		problems: pane.NewComponent(),
		preview: table.New(table.Column{Title: i18n.T("desk.item_title"), Width: 220, Stretch: 4, Wraps: true}, table.Column{
			Title:   i18n.T("desk.item_presenter"),
			Width:   220,
			Stretch: 1,
			Wraps:   true,
		},
			table.Column{Title: i18n.T("desk.column_minutes"), Width: 70}, table.Column{
				Title:   i18n.T("desk.item_unit"),
				Width:   150,
				Stretch: 1,
			}),
	}

	p.addButton = widget.NewButton("", widget.ButtonFilled, p.add).WithIcon(icons.Plus)
	p.preview.OnSelectionChanged = p.refreshPreview
	p.text.OnChanged = p.parse
	p.text.OnCancelled = ed.host.Back
	p.text.OnSubmitted = func(string) { p.add() }
	buttons := []fyne.CanvasObject{widget.NewCancelButton(ed.host.Back), p.addButton}
	p.page = pane.ActionLayout(i18n.T("desk.paste_agenda"), ed.host.Back, buttons,
		widget.Column(0, p.problems.Object(), widget.NewText(i18n.T("desk.paste_agenda_help"), widget.StyleSecondary)), p.text, p.preview)
	p.refreshPreview()

	page := &pane.Page{Object: p.page, Load: func() (any, bool) { return nil, ed.Meeting.View.CanEdit }}
	if !render.IsPhoneOrTablet() {
		page.Focus = p.text.Focusable()
	}

	ed.host.Push(page)
	if copied := input.ClipboardText(); len(copied) <= agendatext.MaxBytes && len(agendatext.Parse(copied)) > 1 {
		p.text.SetTextAndSelectAll(strings.TrimRight(copied, "\r\n"))
	}
}

// parse replaces the preview, and ticks the items that are neither doubtful nor already on the agenda.
func (p *pastePage) parse(pasted string) {
	p.items = p.parseAgenda(pasted)
	p.lastErr = nil
	p.preview.SetRows(p.rows())

	onAgenda := map[string]bool{}
	for _, i := range p.Meeting.View.Items {
		onAgenda[i.Title] = true
	}

	var ticked []string
	for n, item := range p.items {
		if !item.Doubtful && !onAgenda[item.Title] {
			ticked = append(ticked, strconv.Itoa(n))
		}
	}

	p.preview.SetSelection(ticked...)
	p.refreshPreview()
}

func (p *pastePage) refreshPreview() {
	count := len(p.preview.Selection())
	p.preview.SetRows(p.rows())
	p.preview.Hidden = len(p.items) == 0
	p.addButton.SetLabel(i18n.N("desk.add_items", count))
	p.addButton.SetEnabled(count > 0)

	p.problems.RebuildIfChanged(p.lastErr, func() fyne.CanvasObject {
		if p.lastErr == nil {
			return nil
		}
		return widget.NewBanner(widget.BannerError, i18n.ErrorMessage(p.lastErr), "", nil)
	})

	p.page.Refresh()
}

func (p *pastePage) rows() []table.Row {
	presenters := newPresenterChoices(p.Meeting.PresenterOrAudienceCandidates(false))
	edit := func(parse func(typed string) string) func(string) string {
		return func(typed string) string {
			defer p.refreshPreview()
			return parse(typed)
		}
	}

	rows := make([]table.Row, len(p.items))
	for n := range p.items {
		item := &p.items[n]
		title := table.Cell{Text: item.Title, OnEdit: edit(func(s string) string { return cleanInto(&item.Title, s, 1, meeting.MaxTitle) })}
		if item.IsSubItem {
			title.Icon = icons.ListIndent
		}

		presenter := presenters.cell("", func(id meeting.PersonID) {
			item.presenterID = id
			item.Presenter = ""
			p.refreshPreview()
		})
		if person, ok := p.Meeting.Participant(item.presenterID); ok {
			presenter.Text = person.Name
		} else if item.Doubtful && item.Minutes > 0 {
			presenter.Text = i18n.T("desk.paste_break", item.Minutes)
			presenter.Color = theme.NoticeColor
		} else if item.Doubtful {
			presenter.Text = i18n.T("desk.paste_doubtful")
			presenter.Color = theme.SecondaryTextColor
		} else if item.Presenter != "" {
			presenter.Text = i18n.T("desk.presenter_unknown", item.Presenter)
			presenter.Color = theme.NoticeColor
		}

		rows[n] = table.Row{ID: strconv.Itoa(n), Cells: []table.Cell{title, presenter,
			{Text: minutesText(item.Minutes), OnEdit: edit(func(s string) string { return parseMinutes(&item.Minutes, s) })},
			{Text: item.Unit, OnEdit: edit(func(s string) string { return cleanInto(&item.Unit, s, 0, roster.MaxUnit) })}}}
	}

	return rows
}

// add adds the ticked items as one undo step. A sub-item whose parent is not ticked becomes an item of its own. After a
// refusal the page stays open, and only the items that were not added remain ticked.
func (p *pastePage) add() {
	if !p.preview.CommitEdit() {
		return
	}

	ticked := p.preview.Selection()
	var parent, first meeting.ItemID

	indexes := make([]int, len(p.items))
	for n := range indexes {
		indexes[n] = n
	}

	p.lastErr = meetingedit.DoEach(p.Meeting, indexes, "desk.did_items_add", func(n int) error {
		item := p.items[n]
		if !item.IsSubItem && !item.Doubtful {
			parent = ""
		}
		if len(ticked) == 0 || ticked[0] != strconv.Itoa(n) {
			return nil
		}

		f := desk.ItemForm{
			Title:          item.Title,
			Unit:           item.Unit,
			Reporter:       item.presenterID,
			Kind:           item.Kind,
			PlannedMinutes: item.Minutes,
		}
		if item.IsSubItem {
			f.Parent = parent
		}

		id, err := p.addItem(f)
		if err != nil {
			return err
		}
		if !item.IsSubItem {
			parent = id
		}

		first = cmp.Or(first, id)
		ticked = ticked[1:]
		return nil
	})

	p.Meeting.SelectedItemID = cmp.Or(first, p.Meeting.SelectedItemID)
	if p.lastErr == nil && first != "" {
		p.host.Back()
	}

	p.preview.SetSelection(ticked...)
	p.refreshPreview()
	p.Meeting.ShowCommandResult(nil)
}

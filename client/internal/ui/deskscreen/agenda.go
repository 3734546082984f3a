package deskscreen

import (
	"reflect"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
)

// agendaRow holds the data shown in one row of the agenda.
type agendaRow struct {
	ID         meeting.ItemID
	Parent     meeting.ItemID
	Number     string
	Title      string
	Subtitle   string
	Documents  int
	Uploads    int
	Failed     int
	Restricted bool
	Readable   bool
	StateKey   string
}

func agendaRows(v admin.EditorView) []agendaRow {
	uploads, failed := map[meeting.ItemID]int{}, map[meeting.ItemID]int{}
	for _, u := range v.Uploads {
		switch u.Stage {
		case admin.UploadDone:
		case admin.UploadFailed:
			failed[u.Item]++
		default:
			uploads[u.Item]++
		}
	}
	rows := make([]agendaRow, 0, len(v.Items))
	for _, i := range v.Items {
		r := agendaRow{ID: i.ID, Parent: i.Parent, Number: i.Number, Title: itemTitle(i), Documents: len(i.Documents), Restricted: i.Restricted, Readable: i.Readable,
			Uploads: uploads[i.ID], Failed: failed[i.ID]}
		minutes := ""
		if m := admin.ItemFormOf(i).Minutes; m > 0 {
			minutes = i18n.T("agenda.minutes", m)
		}
		r.Subtitle = joinWithDot(i.Reporter, i.Unit, minutes)
		if i.State != meeting.Waiting {
			r.StateKey = i.StateKey
		}
		rows = append(rows, r)
	}
	return rows
}

func itemTitle(i agenda.ItemRow) string {
	if i.Title == "" && i.TitleKey != "" {
		return i18n.T(i.TitleKey)
	}
	return i.Title
}

// buildAgenda builds the agenda section. The item rows are refreshed separately.
func (d *desk) buildAgenda() fyne.CanvasObject {
	v := d.view
	if !v.Exists {
		return nil
	}
	head := widget.Row(theme.Gap, 0, widget.NewText(i18n.T("agenda.title"), widget.StyleHeading))
	if v.CanEdit {
		head.Add(widget.NewButton(i18n.T("desk.add_item"), widget.Outlined, d.addItem).WithIcon(icons.Plus))
	}
	objects := append([]fyne.CanvasObject{head}, d.review.button()...)
	if len(v.Items) == 0 {
		return widget.Column(10, append(objects, widget.NewText(i18n.T("desk.agenda_empty_help"), widget.StyleSecondary))...)
	}
	return widget.Column(10, append(append(objects, d.urgentCards()...), d.tree)...)
}

func (d *desk) newTree() *sortableList {
	t := newSortableList(d.screen.lifecycle, func() *widget.Scroll { return d.columns.ScrollFor(d.agenda.Object()) })
	t.nested = true
	t.onTap = func(id string) { d.selectItem(meeting.ItemID(id)) }
	t.onMove = func(id string, to dropTarget) { d.moveItem(meeting.ItemID(id), to) }
	return t
}

// treeModel holds everything that the agenda rows depend on.
type treeModel struct {
	rows       []agendaRow
	selected   meeting.ItemID
	sortable   bool
	keepParent bool
	wide       bool
	display    displaySettings
}

// displaySettings is the current language and text scale.
type displaySettings struct {
	language i18n.Language
	scale    float32
}

func currentDisplaySettings() displaySettings { return displaySettings{i18n.Current(), theme.Scale()} }

// refreshTree updates the agenda rows and reports whether they changed.
func (d *desk) refreshTree() bool {
	now := treeModel{agendaRows(d.view), d.selected, d.view.CanEdit && len(d.view.Items) > 1, d.view.Phase != meeting.Draft, d.isWide(), currentDisplaySettings()}
	if reflect.DeepEqual(now, d.shownTree) {
		return false
	}
	d.shownTree = now
	rows := make([]listRow, len(now.rows))
	for n, r := range now.rows {
		rows[n] = listRow{treeNode: treeNode{id: string(r.ID)}, card: widget.CardData{Badge: widget.Badge{Text: r.Number}, Title: r.Title, Subtitle: r.Subtitle,
			Selected: r.ID == d.selected && now.wide, Chips: r.chips(), Chevron: !now.wide}}
		if r.Parent != "" {
			rows[n].level = 1
		}
	}
	d.tree.setRows(rows, now.sortable, now.keepParent)
	return true
}

// moveItem moves an item to the given position and records an undo step.
func (d *desk) moveItem(id meeting.ItemID, to dropTarget) {
	i, ok := d.findItem(id)
	if !ok || !d.view.CanEdit {
		return
	}
	from := currentPosition(d.tree.nodes(), string(id))
	move := func(l dropTarget) func() string {
		return func() string {
			return d.screen.actions.MoveItem(d.id, id, meeting.ItemID(l.parent), meeting.ItemID(l.before))
		}
	}
	code := move(to)()
	if code == "" {
		d.recordStep(undoStep{description: i18n.T("desk.did_move", i.Number), undo: move(from), redo: move(to)})
	}
	d.showResult(code)
}

// stepItem moves an item one step in the given direction.
func (d *desk) stepItem(id meeting.ItemID, n moveDirection) {
	if to, ok := stepTarget(d.tree.nodes(), string(id), n, d.tree.keepParent); ok {
		d.moveItem(id, to)
	}
}

// canStepItem reports whether the item can move in the given direction.
func (d *desk) canStepItem(id meeting.ItemID, n moveDirection) bool {
	_, ok := stepTarget(d.tree.nodes(), string(id), n, d.tree.keepParent)
	return ok
}

// removeItem removes an item and its sub-items from the draft.
func (d *desk) removeItem(i agenda.ItemRow) {
	a := d.screen.actions
	place := currentPosition(d.tree.nodes(), string(i.ID))
	var children []meeting.ItemID
	for _, x := range d.view.Items {
		if x.Parent == i.ID {
			children = append(children, x.ID)
		}
	}
	remove := func() string { return a.RemoveItem(d.id, i.ID) }
	code := remove()
	if code == "" {
		d.recordStep(undoStep{description: i18n.T("desk.did_remove", i.Number), redo: remove, undo: func() string {
			if code := a.RestoreItem(d.id, i.ID, meeting.ItemID(place.parent), meeting.ItemID(place.before)); code != "" {
				return code
			}
			for _, id := range children {
				if code := a.RestoreItem(d.id, id, i.ID, ""); code != "" {
					return code
				}
			}
			return ""
		}})
	}
	d.showResult(code)
}

func (r agendaRow) chips() []*widget.Chip {
	var chips []*widget.Chip
	add := func(text string, kind widget.ChipKind, icon icons.Name) {
		chips = append(chips, widget.NewChip(text, kind).WithIcon(icon))
	}
	if r.StateKey != "" {
		add(i18n.T(r.StateKey), widget.ChipNeutral, "")
	}
	if r.Restricted {
		add(i18n.T("state.restricted"), widget.ChipNotice, icons.Lock)
	}
	switch {
	case r.Failed > 0:
		add(i18n.T("desk.failed_short", r.Failed), widget.ChipNotice, icons.TriangleAlert)
	case r.Uploads > 0:
		add(i18n.T("desk.sending_short", r.Uploads), widget.ChipAccent, icons.Upload)
	}
	if r.Readable {
		kind := widget.ChipNeutral
		if r.Documents == 0 {
			kind = widget.ChipNotice
		}
		add(i18n.Number(r.Documents), kind, icons.FileText)
	}
	return chips
}

package editor

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/office/consultations"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/desk/documents"
	"phonghop/client/internal/ui/desk/meetingedit"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/sortable"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
)

// detailsWidth is the width of the details beside the agenda, at 100 % scale.
const detailsWidth = 364

// agendaView is the agenda's tab: a toolbar, the items with their documents as one table, and the details of the selected
// row. In a narrow window the details open in a panel.
type agendaView struct {
	*Editor
	toolbar, below, details *pane.Component
	table                   *table.Table
	list                    *sortable.List // the items' drag handles beside the table
	scroll                  *widget.Scroll
	content                 fyne.CanvasObject
	isWide                  bool
	selectedDocument        meeting.DocumentID // in the selected item, or ""
	quickAddText            string
	rows                    *pane.Component // only tracks the table's model
	itemRows                []int           // the index of each item's row
}

func newAgendaView(ed *Editor) *agendaView {
	a := &agendaView{
		Editor:  ed,
		toolbar: pane.NewComponent(),
		below:   pane.NewComponent(),
		details: pane.NewComponent(),
		rows:    pane.NewComponent(),
		table:   table.New(table.Column{}),
	}

	a.table.OnActivated = a.selectRow
	a.table.OnDoubleClick = a.openRow
	a.table.Menu = a.rowMenu
	a.table.OnShortcut = a.moveByShortcut
	a.table.OnCursorMoved = func(id string) {
		if a.isWide {
			a.selectRow(id)
		}
	}

	a.list = sortable.NewList(ed.host.Lifecycle)
	a.list.AllowNesting = true
	a.list.OnMove = func(id string, to sortable.DropTarget) { ed.moveItem(meeting.ItemID(id), to) }
	a.list.SetBody(a.table, a.itemTops)
	a.scroll = widget.NewScroll(widget.Column(0, a.list, a.below.Object()))
	a.list.SetParentScroll(a.scroll)
	detailsScroll := pane.ScrollColumn(a.details.Object())
	a.below.ParentScroll = func() *widget.Scroll { return a.scroll }
	a.details.ParentScroll = func() *widget.Scroll { return detailsScroll }
	main := widget.NewBar(widget.NewTopMiddleBottomLayout(a.toolbar.Object(), a.scroll, nil))

	a.content = pane.NewResponsive(func(isWide bool) fyne.CanvasObject {
		a.isWide = isWide
		a.Refresh()
		if !isWide {
			return main
		}
		return pane.WithSidebar(main, detailsScroll, detailsWidth)
	})

	return a
}

// itemTops returns the top of each item's row, followed by the table's height.
func (a *agendaView) itemTops(width float32) []float32 {
	rows := a.table.RowTops(width)
	tops := make([]float32, 0, len(a.itemRows)+1)
	for _, row := range a.itemRows {
		tops = append(tops, rows[row])
	}
	return append(tops, rows[len(rows)-1])
}

func (a *agendaView) Object() fyne.CanvasObject { return a.content }

func (a *agendaView) Refresh() {
	a.taskReview.fetchIfNeeded()
	if _, ok := a.documents.Details(a.Meeting.SelectedItemID, a.selectedDocument); !ok {
		a.selectedDocument = ""
	}

	toolbar := a.loadToolbar()
	changed := a.toolbar.RebuildIfChanged(toolbar, func() fyne.CanvasObject { return a.buildToolbar(toolbar) })
	changed = a.refreshTable() || changed

	below := a.loadBelow()
	changed = a.below.RebuildIfChanged(below, func() fyne.CanvasObject { return a.buildBelow(below) }) || changed
	if a.isWide {
		details := a.loadDetails()
		build := func() fyne.CanvasObject { return widget.Column(theme.Gap, a.buildDetails(details)...) }
		changed = a.details.RebuildIfChanged(details, build) || changed
	}

	item, _ := a.Meeting.FindItem(a.Meeting.SelectedItemID)
	hasNewVotes := a.votes.Refresh(a.Meeting.ID, item)
	hasNewScript := a.script.Refresh(a.Meeting.ID, item)
	if hasNewVotes || hasNewScript {
		a.details.ConnectToParentScroll()
		changed = true
	}

	if changed {
		a.content.Refresh()
	}
}

type toolbarModel struct {
	form                         desk.MeetingForm
	canEdit, canAttach, hasItems bool
}

func (a *agendaView) loadToolbar() toolbarModel {
	v := a.Meeting.View
	return toolbarModel{form: v.Form, canEdit: v.CanEdit, canAttach: v.CanAttachDocuments, hasItems: len(v.Items) > 0}
}

func (a *agendaView) buildToolbar(m toolbarModel) fyne.CanvasObject {
	buttons := widget.NewWrappingRow(6)
	if m.canEdit {
		buttons.Add(widget.NewButton(i18n.T("desk.add_item_short"), widget.ButtonTinted, a.openNewItem).WithIcon(icons.Plus))
	}

	if m.canAttach {
		add := widget.NewButton(i18n.T("desk.documents"), widget.ButtonTinted, nil).WithIcon(icons.Upload)
		add.OnTapped = func() {
			item, _ := a.Meeting.FindItem(a.Meeting.SelectedItemID)
			if menu := a.documents.AddMenu(item); len(menu) > 0 {
				widget.ShowMenu(pane.CanvasOf(add), menu...)
			} else {
				a.Meeting.SetNotice(i18n.T("desk.not_for_you"))
			}
		}

		add.SetEnabled(m.hasItems)
		buttons.Add(add)
	}

	schedule := i18n.T("desk.no_time")
	if starts := m.form.Starts.Local(); !starts.IsZero() {
		schedule = i18n.JoinWithDots(datefmt.Date(starts), i18n.Join(" - ", datefmt.Time(starts), form.FormatTimeOfDay(m.form.Ends)))
	}

	schedule = i18n.JoinWithDots(schedule, display.Truncate(m.form.Place, 20))
	when := fyne.CanvasObject(widget.NewText(schedule, widget.StyleSecondary))
	if m.canEdit {
		buttons.Add(widget.NewButton(i18n.T("desk.paste_agenda"), widget.ButtonPlain, a.openPastePage))
		when = widget.NewButton(schedule, widget.ButtonPlain, a.editSchedule)
	}

	return widget.WithPadding(theme.Gap, 8, widget.Row(8, 0, buttons, when))
}

// editSchedule opens the form for the time and place. Once the invitees know them, a change needs a reason.
func (ed *Editor) editSchedule() {
	if v := ed.Meeting.View; v.CanReschedule && !v.Form.Starts.IsZero() {
		ed.detailsForms.OpenRescheduleForm(func() { ed.showTab(ed.invitationTab) })
	} else {
		ed.detailsForms.Open()
	}
}

// belowModel is zero for a user who may not edit.
type belowModel struct {
	canEdit, isAgendaEmpty bool
	taskReview             taskReviewModel
	offers                 []consultations.Row
}

func (a *agendaView) loadBelow() belowModel {
	v := a.Meeting.View
	if !v.CanEdit {
		return belowModel{}
	}

	return belowModel{
		canEdit:       true,
		isAgendaEmpty: len(v.Items) == 0,
		taskReview:    a.taskReview.model(),
		offers:        a.offers.Desk.Offers(a.Meeting.ID),
	}
}

// buildBelow builds what follows the table: the field for a new item, and the proposed items.
func (a *agendaView) buildBelow(m belowModel) fyne.CanvasObject {
	if !m.canEdit {
		return nil
	}
	objects := []fyne.CanvasObject{a.newQuickAddField()}
	if m.isAgendaEmpty {
		objects = append(objects, widget.NewText(i18n.T("desk.agenda_empty_help"), widget.StyleSecondary))
	}
	objects = slices.Concat(objects, a.taskReview.button(m.taskReview), a.offers.Build(a.Meeting.ID, m.offers, a.Meeting.ShowCommandResult))
	return widget.WithPadding(theme.Gap, 8, widget.Column(8, objects...))
}

type tableModel struct {
	rows                     []table.Row // without their editors
	itemRows                 []int
	presenters               []device.PersonRow
	canEdit, isDraft, isWide bool
}

// refreshTable updates the rows and reports whether they changed.
func (a *agendaView) refreshTable() bool {
	v := a.Meeting.View
	m := tableModel{
		presenters: a.Meeting.PresenterOrAudienceCandidates(false),
		canEdit:    v.CanEdit,
		isDraft:    v.Phase == meeting.Draft,
		isWide:     a.isWide,
	}
	m.rows, m.itemRows = a.buildRows()

	return a.rows.RebuildIfChanged(m, func() fyne.CanvasObject {
		a.itemRows = m.itemRows
		a.fillTable(m)
		a.fillHandles(m)
		return nil
	})
}

func (a *agendaView) fillHandles(m tableModel) {
	v := a.Meeting.View
	handles := make([]sortable.Row, len(v.Items))
	for n, i := range v.Items {
		handles[n].ID = string(i.ID)
		if i.Parent != "" {
			handles[n].NestingLevel = 1
		}
	}

	a.list.SetRows(handles, m.canEdit && len(handles) > 1, !m.isDraft)
}

// selectRow shows the details of a row: beside the table, or else in a panel.
func (a *agendaView) selectRow(id string) {
	a.Meeting.SelectedItemID, a.selectedDocument = documents.ParseRowID(id)
	a.table.SetCursor(id)
	a.host.Refresh()

	if a.isWide {
		return
	}

	item := a.Meeting.SelectedItemID
	document := a.selectedDocument
	var details detailsModel
	a.host.Push(&pane.Page{
		IsPanel: true,
		Load: func() (any, bool) {
			details = a.loadDetails()
			return details, a.Meeting.SelectedItemID == item && a.selectedDocument == document
		},
		Build: func() fyne.CanvasObject {
			return pane.FormLayout(i18n.T("agenda.title"), a.host.Back, nil, a.buildDetails(details)...)
		},
	})
}

// openRow opens a document in the reader, or the form of an item.
func (a *agendaView) openRow(id string) {
	itemID, document := documents.ParseRowID(id)
	switch item, _ := a.Meeting.FindItem(itemID); {
	case document != "":
		a.env.Shell.Go(route.ItemDocument{Meeting: a.Meeting.ID, Item: itemID, Document: document})
	case id == string(itemID) && item.CanReadDocuments && a.Meeting.View.CanEdit:
		a.editItem(item)
	}
}

// moveByShortcut moves an item or a document on Alt and an arrow key.
func (a *agendaView) moveByShortcut(id string, s fyne.Shortcut) bool {
	item, document := documents.ParseRowID(id)
	if document == "" {
		return a.list.HandleShortcut(string(item), s)
	}

	direction, ok := sortable.DirectionOf(s)
	if ok {
		a.documents.MoveOneStep(item, document, direction)
	}

	return ok
}

// moveItem moves an item to the given position and records an undo step.
func (ed *Editor) moveItem(id meeting.ItemID, target sortable.DropTarget) {
	i, ok := ed.Meeting.FindItem(id)
	if !ok || !ed.Meeting.View.CanEdit {
		return
	}

	from := sortable.PositionOf(ed.agenda.list.Nodes(), string(id))
	move := func(target sortable.DropTarget) func() error {
		return func() error {
			return ed.Meeting.Submit(meeting.MoveItem{
				ID:     id,
				Parent: meeting.ItemID(target.ParentID),
				Before: meeting.ItemID(target.BeforeID),
			})
		}
	}

	ed.Meeting.ShowCommandResult(ed.Meeting.Do(meetingedit.UndoStep{
		Description: i18n.T("desk.did_move", i.Number),
		Undo:        move(from),
		Redo:        move(target),
	}))
}

// removeItem removes an item and its sub-items from the draft.
func (ed *Editor) removeItem(i agenda.ItemRow) error {
	var children []meeting.ItemID
	var nextSibling meeting.ItemID
	passed := false
	for _, x := range ed.Meeting.View.Items {
		if x.Parent == i.ID {
			children = append(children, x.ID)
		}
		if passed && x.Parent == i.Parent && nextSibling == "" {
			nextSibling = x.ID
		}
		passed = passed || x.ID == i.ID
	}

	return ed.Meeting.Do(
		meetingedit.UndoStep{
			Description: i18n.T("desk.did_remove", i.Number),
			Redo:        func() error { return ed.Meeting.Submit(meeting.RemoveItem{ID: i.ID}) },
			Undo: func() error {
				if err := ed.Meeting.Submit(meeting.RestoreItem{ID: i.ID, Parent: i.Parent, Before: nextSibling}); err != nil {
					return err
				}
				for _, id := range children {
					if err := ed.Meeting.Submit(meeting.RestoreItem{ID: id, Parent: i.ID}); err != nil {
						return err
					}
				}
				return nil
			},
		},
	)
}

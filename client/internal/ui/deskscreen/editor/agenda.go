package editor

import (
	"reflect"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/deskscreen/meetingedit"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/sortable"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
)

// agendaRow holds the data shown in one row of the agenda.
type agendaRow struct {
	ID                  meeting.ItemID
	Parent              meeting.ItemID
	Number              string
	Title               string
	Subtitle            string
	DocumentCount       int
	UploadCount         int
	FailedUploadCount   int
	Restricted          bool
	UserMayRead         bool
	StateTranslationKey string
}

func agendaRows(v admin.MeetingEditorView) []agendaRow {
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
		r := agendaRow{ID: i.ID, Parent: i.Parent, Number: i.Number, Title: meetingedit.ItemTitle(i), DocumentCount: len(i.Documents), Restricted: i.Restricted, UserMayRead: i.CanReadDocuments,
			UploadCount: uploads[i.ID], FailedUploadCount: failed[i.ID]}
		minutes := ""
		if m := admin.ItemFormOf(i).PlannedMinutes; m > 0 {
			minutes = i18n.T("agenda.minutes", m)
		}
		r.Subtitle = i18n.JoinWithDots(i.ReporterName, i.Unit, minutes)
		if i.State != meeting.Waiting {
			r.StateTranslationKey = i.StateTranslationKey
		}
		rows = append(rows, r)
	}
	return rows
}

// buildAgenda builds the agenda section. The item rows are refreshed separately.
func (ed *Editor) buildAgenda() fyne.CanvasObject {
	v := ed.Meeting.View
	if !v.Exists {
		return nil
	}
	head := widget.Row(theme.Gap, 0, widget.NewText(i18n.T("agenda.title"), widget.StyleHeading))
	if v.CanEdit {
		head.Add(widget.NewButton(i18n.T("desk.add_item"), widget.ButtonOutlined, ed.addItem).WithIcon(icons.Plus))
	}
	objects := append([]fyne.CanvasObject{head}, ed.taskReview.button()...)
	if len(v.Items) == 0 {
		return widget.Column(10, append(objects, widget.NewText(i18n.T("desk.agenda_empty_help"), widget.StyleSecondary))...)
	}
	return widget.Column(10, append(append(objects, ed.documentsSection.BuildUrgentSubmissionCards()...), ed.agendaList)...)
}

func (ed *Editor) newAgendaList() *sortable.List {
	t := sortable.NewList(ed.host.Lifecycle, func() *widget.Scroll { return ed.columns.ScrollFor(ed.agenda.Object()) })
	t.AllowNesting = true
	t.OnTap = func(id string) { ed.selectItem(meeting.ItemID(id)) }
	t.OnMove = func(id string, to sortable.DropTarget) { ed.moveItem(meeting.ItemID(id), to) }
	return t
}

// agendaModel holds everything that the agenda rows depend on.
type agendaModel struct {
	rows                []agendaRow
	selectedItemID      meeting.ItemID
	canReorder          bool
	itemsMustKeepParent bool
	isWideLayout        bool
	displaySettings     pane.DisplaySettings
}

// refreshAgendaList updates the agenda rows and reports whether they changed.
func (ed *Editor) refreshAgendaList() bool {
	now := agendaModel{agendaRows(ed.Meeting.View), ed.Meeting.SelectedItemID, ed.Meeting.View.CanEdit && len(ed.Meeting.View.Items) > 1, ed.Meeting.View.Phase != meeting.Draft, ed.isWide(), pane.CurrentDisplaySettings()}
	if reflect.DeepEqual(now, ed.lastDrawnAgenda) {
		return false
	}
	ed.lastDrawnAgenda = now
	rows := make([]sortable.Row, len(now.rows))
	for n, r := range now.rows {
		rows[n] = sortable.Row{ID: string(r.ID), Card: widget.CardData{Badge: widget.Badge{Text: r.Number}, Title: r.Title, Subtitle: r.Subtitle,
			Selected: r.ID == ed.Meeting.SelectedItemID && now.isWideLayout, Chips: r.buildStatusChips(), ShowChevron: !now.isWideLayout}}
		if r.Parent != "" {
			rows[n].NestingLevel = 1
		}
	}
	ed.agendaList.SetRows(rows, now.canReorder, now.itemsMustKeepParent)
	return true
}

// moveItem moves an item to the given position and records an undo step.
func (ed *Editor) moveItem(id meeting.ItemID, target sortable.DropTarget) {
	i, ok := ed.Meeting.FindItem(id)
	if !ok || !ed.Meeting.View.CanEdit {
		return
	}
	from := sortable.PositionOf(ed.agendaList.Nodes(), string(id))
	move := func(target sortable.DropTarget) func() error {
		return func() error {
			return ed.services.MeetingAdmin.MoveItem(ed.Meeting.ID, id, meeting.ItemID(target.ParentID), meeting.ItemID(target.BeforeID))
		}
	}
	err := move(target)()
	if err == nil {
		ed.Meeting.RecordUndoStep(meetingedit.UndoStep{Description: i18n.T("desk.did_move", i.Number), Undo: move(from), Redo: move(target)})
	}
	ed.Meeting.ShowCommandResult(err)
}

// moveItemOneStep moves an item one step in the given direction.
func (ed *Editor) moveItemOneStep(id meeting.ItemID, dir sortable.Direction) {
	if to, ok := sortable.TargetOneStepAway(ed.agendaList.Nodes(), string(id), dir, ed.agendaList.ForbidParentChange); ok {
		ed.moveItem(id, to)
	}
}

// canMoveItemOneStep reports whether the item can move in the given direction.
func (ed *Editor) canMoveItemOneStep(id meeting.ItemID, dir sortable.Direction) bool {
	_, ok := sortable.TargetOneStepAway(ed.agendaList.Nodes(), string(id), dir, ed.agendaList.ForbidParentChange)
	return ok
}

// removeItem removes an item and its sub-items from the draft.
func (ed *Editor) removeItem(i agenda.ItemRow) {
	svc := ed.services.MeetingAdmin
	place := sortable.PositionOf(ed.agendaList.Nodes(), string(i.ID))
	var children []meeting.ItemID
	for _, x := range ed.Meeting.View.Items {
		if x.Parent == i.ID {
			children = append(children, x.ID)
		}
	}
	remove := func() error { return svc.RemoveItem(ed.Meeting.ID, i.ID) }
	err := remove()
	if err == nil {
		ed.Meeting.RecordUndoStep(meetingedit.UndoStep{Description: i18n.T("desk.did_remove", i.Number), Redo: remove, Undo: func() error {
			if err := svc.RestoreItem(ed.Meeting.ID, i.ID, meeting.ItemID(place.ParentID), meeting.ItemID(place.BeforeID)); err != nil {
				return err
			}
			for _, id := range children {
				if err := svc.RestoreItem(ed.Meeting.ID, id, i.ID, ""); err != nil {
					return err
				}
			}
			return nil
		}})
	}
	ed.Meeting.ShowCommandResult(err)
}

func (r agendaRow) buildStatusChips() []*widget.Chip {
	var chips []*widget.Chip
	add := func(text string, kind widget.ChipKind, icon icons.Name) {
		chips = append(chips, widget.NewChip(text, kind).WithIcon(icon))
	}
	if r.StateTranslationKey != "" {
		add(i18n.T(r.StateTranslationKey), widget.ChipNeutral, "")
	}
	if r.Restricted {
		add(i18n.T("state.restricted"), widget.ChipNotice, icons.Lock)
	}
	switch {
	case r.FailedUploadCount > 0:
		add(i18n.T("desk.failed_short", r.FailedUploadCount), widget.ChipNotice, icons.TriangleAlert)
	case r.UploadCount > 0:
		add(i18n.T("desk.sending_short", r.UploadCount), widget.ChipAccent, icons.Upload)
	}
	if r.UserMayRead {
		kind := widget.ChipNeutral
		if r.DocumentCount == 0 {
			kind = widget.ChipNotice
		}
		add(i18n.FormatNumber(r.DocumentCount), kind, icons.FileText)
	}
	return chips
}

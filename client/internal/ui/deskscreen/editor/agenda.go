package editor

import (
	"reflect"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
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
	Presenter, Unit     string
	Minutes             int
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
		r.Presenter, r.Unit, r.Minutes = i.ReporterName, i.Unit, admin.ItemFormOf(i).PlannedMinutes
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
		head.Add(widget.NewButton(i18n.T("desk.paste_agenda"), widget.ButtonTinted, ed.openPastePage).WithIcon(icons.Copy))
		head.Add(widget.NewButton(i18n.T("desk.add_item"), widget.ButtonTinted, ed.openNewItem).WithIcon(icons.Plus))
	}
	objects := append([]fyne.CanvasObject{head}, ed.taskReview.button()...)
	objects = append(objects, ed.buildOffers()...)
	if len(v.Items) == 0 {
		objects = append(objects, widget.NewText(i18n.T("desk.agenda_empty_help"), widget.StyleSecondary))
	} else {
		objects = append(append(objects, ed.documentsSection.BuildUrgentSubmissionCards()...), ed.agendaList)
	}
	if v.CanEdit && ed.isAtLeast(minWidthForTable) {
		objects = append(objects, ed.newQuickAddField())
	}
	return widget.Column(10, objects...)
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
	rows                                 []agendaRow
	selectedItemID                       meeting.ItemID
	canEdit                              bool
	itemsMustKeepParent                  bool
	isWideLayout, isTable, hasUnitColumn bool
	presenters                           []device.PersonRow
	displaySettings                      pane.DisplaySettings
}

// refreshAgendaList updates the agenda rows and reports whether they changed.
func (ed *Editor) refreshAgendaList() bool {
	m := ed.Meeting
	now := agendaModel{agendaRows(m.View), m.SelectedItemID, m.View.CanEdit, m.View.Phase != meeting.Draft, ed.isWide(), ed.isAtLeast(minWidthForTable), ed.isAtLeast(minWidthForUnitColumn),
		m.PresenterOrAudienceCandidates(false), pane.CurrentDisplaySettings()}
	if reflect.DeepEqual(now, ed.lastDrawnAgenda) {
		return false
	}
	selectionMoved := now.selectedItemID != ed.lastDrawnAgenda.selectedItemID
	ed.lastDrawnAgenda = now
	if now.isTable {
		ed.fillAgendaTable(now)
		if selectionMoved {
			ed.agendaTable.SetCursor(string(now.selectedItemID))
		}
		ed.agendaList.SetBody(ed.agendaTable)
	} else {
		ed.agendaList.SetBody(nil)
	}
	rows := make([]sortable.Row, len(now.rows))
	for n, r := range now.rows {
		rows[n].ID = string(r.ID)
		if !now.isTable {
			rows[n].Card = widget.CardData{Badge: widget.Badge{Text: r.Number}, Title: r.Title, Subtitle: i18n.JoinWithDots(r.Presenter, r.Unit, durationText(r.Minutes)),
				Selected: r.ID == m.SelectedItemID && now.isWideLayout, Chips: r.buildStatusChips(), ShowChevron: !now.isWideLayout}
		}
		if r.Parent != "" {
			rows[n].NestingLevel = 1
		}
	}
	ed.agendaList.SetRows(rows, now.canEdit && len(rows) > 1, now.itemsMustKeepParent)
	return true
}

// durationText returns a planned duration with its unit, or "" if there is none.
func durationText(minutes int) string {
	if minutes <= 0 {
		return ""
	}
	return i18n.T("agenda.minutes", minutes)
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
			return ed.Meeting.Submit(meeting.MoveItem{ID: id, Parent: meeting.ItemID(target.ParentID), Before: meeting.ItemID(target.BeforeID)})
		}
	}
	ed.Meeting.ShowCommandResult(ed.Meeting.Do(meetingedit.UndoStep{Description: i18n.T("desk.did_move", i.Number), Undo: move(from), Redo: move(target)}))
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
	return ed.Meeting.Do(meetingedit.UndoStep{Description: i18n.T("desk.did_remove", i.Number), Redo: func() error { return ed.Meeting.Submit(meeting.RemoveItem{ID: i.ID}) }, Undo: func() error {
		if err := ed.Meeting.Submit(meeting.RestoreItem{ID: i.ID, Parent: i.Parent, Before: nextSibling}); err != nil {
			return err
		}
		for _, id := range children {
			if err := ed.Meeting.Submit(meeting.RestoreItem{ID: id, Parent: i.ID}); err != nil {
				return err
			}
		}
		return nil
	}})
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
		add(i18n.T("state.restricted"), widget.ChipNeutral, icons.Lock)
	}
	switch {
	case r.FailedUploadCount > 0:
		add(i18n.T("desk.failed_short", r.FailedUploadCount), widget.ChipNegative, icons.TriangleAlert)
	case r.UploadCount > 0:
		add(i18n.T("desk.sending_short", r.UploadCount), widget.ChipAccent, icons.Upload)
	}
	if r.UserMayRead {
		kind := widget.ChipNeutral
		if r.DocumentCount == 0 {
			kind = widget.ChipWaiting
		}
		add(i18n.FormatNumber(r.DocumentCount), kind, icons.FileText)
	}
	return chips
}

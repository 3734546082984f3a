package editor

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/office/consultations"
	"phonghop/client/internal/ui/desk/deskui"
	"phonghop/client/internal/ui/desk/documents"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/sortable"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
)

// detailsModel is the selected item or document. Upload progress, the votes and the script are updated in place.
type detailsModel struct {
	item agenda.ItemRow // its ID is "" if nothing is selected

	documentID meeting.DocumentID // if it is set, the fields after document are not
	document   documents.Details

	notices                documents.ItemNotices
	presenters             []device.PersonRow
	audience               string
	polls                  []consultations.Row
	canEdit, canCreatePoll bool
}

func (a *agendaView) loadDetails() detailsModel {
	i, _ := a.Meeting.FindItem(a.Meeting.SelectedItemID)
	if document, ok := a.documents.Details(i.ID, a.selectedDocument); ok {
		return detailsModel{item: agenda.ItemRow{ID: i.ID}, documentID: a.selectedDocument, document: document}
	}

	i.UsedTime = 0
	i.ExceedsPlannedTime = false
	i.Documents = nil

	return detailsModel{
		item:          i,
		notices:       a.documents.ItemNotices(i.ID),
		presenters:    a.Meeting.PresenterOrAudienceCandidates(false),
		audience:      a.audienceText(i),
		polls:         a.env.Consultations.OfItem(meeting.Subject{Meeting: a.Meeting.ID, Item: i.ID}),
		canEdit:       a.Meeting.View.CanEdit,
		canCreatePoll: a.Meeting.View.CanEdit && !a.Meeting.View.IsUnitDraft,
	}
}

func (a *agendaView) buildDetails(m detailsModel) []fyne.CanvasObject {
	i := m.item
	switch {
	case i.ID == "":
		return nil
	case m.documentID != "":
		heading := a.detailsHeading(i18n.T("desk.documents"), string(i.ID)+"/"+string(m.documentID))
		return append([]fyne.CanvasObject{heading}, a.documents.BuildDetails(m.document)...)
	}

	objects := []fyne.CanvasObject{widget.Column(0, a.detailsHeading(i18n.T("agenda.item", i.Number), string(i.ID)),
		widget.NewText(display.ItemTitle(i), widget.StyleSecondary))}
	if !i.CanReadDocuments {
		return append(objects, deskui.TextLineWithIcon(icons.Lock, i18n.T("desk.not_for_you")))
	}

	objects = append(objects, a.documents.BuildItemNotices(m.notices)...)
	for _, field := range []*input.DropDown{a.presenterField(i, m.presenters), a.unitField(i), a.audienceField(i, m.audience)} {
		field.SetEnabled(m.canEdit)
		objects = append(objects, field)
	}

	polls := a.polls.Build(meeting.Subject{Meeting: a.Meeting.ID, Item: i.ID}, m.polls, m.canCreatePoll)
	return append(objects, widget.Column(4, a.votes.Object(), widget.Column(4, polls...), a.script.Object()))
}

// detailsHeading returns a heading with a button for the menu of a row, which a finger cannot open in the table.
func (a *agendaView) detailsHeading(title, rowID string) fyne.CanvasObject {
	more := widget.NewIconButton(icons.Ellipsis, i18n.T("desk.row_actions"), nil).WithoutLabel()
	more.OnTapped = func() { widget.ShowMenu(pane.CanvasOf(more), a.rowMenu([]string{rowID})...) }
	more.Hidden = len(a.rowMenu([]string{rowID})) == 0
	return widget.Row(8, 0, widget.NewText(title, widget.StyleCardTitle), more)
}

func (ed *Editor) presenterField(i agenda.ItemRow, people []device.PersonRow) *input.DropDown {
	who := deskui.NewPersonDropDown(i18n.T("desk.item_presenter"), i18n.T("desk.no_reporter"), people, i.ReporterID)
	who.OnChanged = func() { ed.setPresenter(i.ID, who.Selected()) }
	return who.Field
}

func (ed *Editor) unitField(i agenda.ItemRow) *input.DropDown {
	units := append([]string{""}, ed.env.RoomAdmin.People().Org.UnitLabels()...)
	if !slices.Contains(units, i.Unit) {
		units = append(units, i.Unit)
	}

	options := input.MenuLabels(units...)
	options[0].Label = i18n.T("units.not_chosen")
	return input.NewDropDown(i18n.T("desk.item_unit"), options, slices.Index(units, i.Unit), func(n int) {
		ed.changeItem(i.ID, func(f *desk.ItemForm) { f.Unit = units[n] })
	})
}

// audienceField shows who receives an item. Lifting a restriction takes the form, so that one click cannot reveal an item.
func (ed *Editor) audienceField(i agenda.ItemRow, audience string) *input.DropDown {
	field := input.NewDropDown(
		i18n.T("desk.people"),
		input.MenuLabels(audience, i18n.T("desk.audience_choose"), i18n.T("desk.audience_change")),
		0,
		nil,
	)

	field.OnSelected = func(n int) {
		field.SetSelected(0)
		if n == 1 {
			ed.chooseAudience(i.ID)
		} else if now, ok := ed.Meeting.FindItem(i.ID); ok {
			ed.editItem(now)
		}
	}

	return field
}

// rowMenu returns the actions for the row of an item or a document.
func (a *agendaView) rowMenu(ids []string) (out []widget.MenuItem) {
	itemID, document := documents.ParseRowID(ids[0])
	if document != "" {
		return a.documents.Menu(itemID, document)
	}

	i, _ := a.Meeting.FindItem(itemID)
	add := func(isOffered bool, icon icons.Name, key string, run func()) {
		if isOffered && a.Meeting.View.CanEdit {
			out = append(out, widget.MenuItem{Icon: icon, Label: i18n.T(key), Run: run})
		}
	}

	move := func(icon icons.Name, key string, direction sortable.Direction) {
		to, ok := sortable.TargetOneStepAway(a.list.Nodes(), string(itemID), direction, a.list.ForbidParentChange)
		add(ok, icon, key, func() { a.moveItem(itemID, to) })
	}
	add(i.CanReadDocuments, icons.Pencil, "common.edit", func() { a.editItem(i) })
	out = append(out, a.documents.AddMenu(i)...)
	add(i.CanReadDocuments && i.Parent == "", icons.Plus, "desk.add_sub_item", func() { a.addSubItem(i) })
	move(icons.ArrowUp, "desk.up", sortable.Up)
	move(icons.ArrowDown, "desk.down", sortable.Down)
	move(icons.ListIndent, "desk.inwards", sortable.Indent)
	move(icons.ListOutdent, "desk.outwards", sortable.Outdent)
	add(i.CanReadDocuments && a.Meeting.View.Phase == meeting.Draft, icons.Trash2, "common.delete", func() {
		a.confirmRemoveRow([]string{string(itemID)})
	})

	return out
}

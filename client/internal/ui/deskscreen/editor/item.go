package editor

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/deskscreen/deskui"
	"phonghop/client/internal/ui/deskscreen/meetingedit"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/sortable"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
)

var itemKinds = []meeting.ItemKind{meeting.ItemReport, meeting.ItemDiscuss, meeting.ItemDecide, meeting.ItemVote, meeting.ItemOther}

func itemKindLabels() []string {
	return []string{i18n.T("desk.kind_report"), i18n.T("desk.kind_discuss"), i18n.T("desk.kind_decide"), i18n.T("desk.kind_vote"), i18n.T("desk.kind_other")}
}

func itemKindLabel(k meeting.ItemKind) string {
	if i := slices.Index(itemKinds, k); i >= 0 {
		return itemKindLabels()[i]
	}
	return ""
}

// itemModel returns everything that the selected item's panel depends on. It excludes upload progress, which is
// updated in place.
func (ed *Editor) itemModel() any {
	i, ok := ed.Meeting.FindItem(ed.Meeting.SelectedItemID)
	documents := len(i.Documents)
	i.UsedTime, i.ExceedsPlannedTime, i.Documents = 0, false, nil // the document rows are refreshed separately
	var moves [4]bool
	for n := range moves {
		moves[n] = ed.canMoveItemOneStep(i.ID, sortable.Direction(n))
	}
	return []any{ok, i, documents, moves, ed.documentsSection.Model(ed.Meeting.SelectedItemID), ed.Meeting.View.CanEdit, ed.Meeting.View.Phase, ed.isWide(), len(ed.Meeting.View.People)}
}

// buildItem builds the panel of the selected item with its documents and uploads.
func (ed *Editor) buildItem() fyne.CanvasObject {
	i, ok := ed.Meeting.FindItem(ed.Meeting.SelectedItemID)
	if !ok {
		if !ed.Meeting.View.Exists {
			return nil
		}
		return widget.EmptyState(icons.FileText, i18n.T("desk.choose_item"), "", nil)
	}
	objects := []fyne.CanvasObject{widget.NewText(i18n.JoinWithDots(i18n.T("agenda.item", i.Number), itemKindLabel(i.Kind), durationText(admin.ItemFormOf(i).PlannedMinutes)), widget.StyleStrong.Colored(theme.AccentColor)),
		widget.NewText(meetingedit.ItemTitle(i), widget.StyleHeading)}
	if by := i18n.JoinWithDots(i.ReporterName, i.Unit); by != "" {
		objects = append(objects, deskui.TextLineWithIcon(icons.User, by))
	}
	if i.Restricted {
		objects = append(objects, widget.NewWrappingRow(8, widget.NewChip(i18n.T("desk.only_for", len(i.Audience)), widget.ChipNeutral).WithIcon(icons.Lock)))
	}
	if !i.CanReadDocuments {
		objects = append(objects, widget.NewText(i18n.T("desk.not_for_you"), widget.StyleSecondary))
		return widget.Column(10, append(objects, ed.itemButtons(i))...)
	}
	if ed.Meeting.View.CanEdit {
		objects = append(objects, ed.itemButtons(i))
	}
	objects = append(objects, ed.documentsSection.BuildItemDocumentWidgets(i)...)
	return widget.Column(10, append(objects, ed.voteObjects()...)...)
}

// itemButtons returns the buttons that edit, move or delete an item.
func (ed *Editor) itemButtons(i agenda.ItemRow) fyne.CanvasObject {
	if !ed.Meeting.View.CanEdit {
		return widget.Column(0)
	}
	var buttons []fyne.CanvasObject
	if i.CanReadDocuments {
		buttons = append(buttons, widget.NewIconButton(icons.Pencil, i18n.T("common.edit"), func() { ed.editItem(i) }))
	}
	move := func(icon icons.Name, key string, dir sortable.Direction) {
		b := widget.NewIconButton(icon, i18n.T(key), func() { ed.moveItemOneStep(i.ID, dir) })
		b.SetEnabled(ed.canMoveItemOneStep(i.ID, dir))
		buttons = append(buttons, b)
	}
	move(icons.ArrowUp, "desk.up", sortable.Up)
	move(icons.ArrowDown, "desk.down", sortable.Down)
	switch {
	case ed.Meeting.View.Phase != meeting.Draft: // item numbers are final
	case i.Parent == "":
		move(icons.ListIndent, "desk.inwards", sortable.Indent)
	default:
		move(icons.ListOutdent, "desk.outwards", sortable.Outdent)
	}
	if ed.Meeting.View.Phase == meeting.Draft && i.CanReadDocuments {
		buttons = append(buttons, widget.NewIconButton(icons.Trash2, i18n.T("common.delete"), func() { ed.confirmRemoveItems([]string{string(i.ID)}) }))
	}
	if i.CanReadDocuments && i.Parent == "" {
		buttons = append(buttons, widget.NewIconButton(icons.Plus, i18n.T("desk.add_sub_item"), func() { ed.addSubItem(i) }))
	}
	return widget.NewWrappingRow(0, buttons...)
}

package deskscreen

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
)

var itemKinds = []meeting.ItemKind{meeting.ItemReport, meeting.ItemDiscussion, meeting.ItemDecision, meeting.ItemVote, meeting.ItemOther}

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
func (d *desk) itemModel() any {
	i, ok := d.findItem(d.selected)
	documents := len(i.Documents)
	i.Used, i.Overtime, i.Documents = 0, false, nil // the document rows are refreshed separately
	var moves [4]bool
	for n := range moves {
		moves[n] = d.canStepItem(i.ID, moveDirection(n))
	}
	return []any{ok, i, documents, moves, d.uploads.model(d.selected), d.submissionsOf(d.selected), d.view.CanEdit, d.view.Phase, d.isWide(), len(d.view.People)}
}

// buildItem builds the panel of the selected item with its documents and uploads.
func (d *desk) buildItem() fyne.CanvasObject {
	i, ok := d.findItem(d.selected)
	if !ok {
		if !d.view.Exists {
			return nil
		}
		return widget.EmptyState(icons.FileText, i18n.T("desk.choose_item"), "", nil)
	}
	minutes := ""
	if m := admin.ItemFormOf(i).Minutes; m > 0 {
		minutes = i18n.T("agenda.minutes", m)
	}
	objects := []fyne.CanvasObject{widget.NewText(joinWithDot(i18n.T("agenda.item", i.Number), itemKindLabel(i.Kind), minutes), widget.StyleStrong.Colored(theme.Accent)),
		widget.NewText(itemTitle(i), widget.StyleHeading)}
	if by := joinWithDot(i.Reporter, i.Unit); by != "" {
		objects = append(objects, iconLine(icons.User, by))
	}
	if i.Restricted {
		objects = append(objects, widget.Flow(8, widget.NewChip(i18n.T("desk.only_for", len(i.Audience)), widget.ChipNotice).WithIcon(icons.Lock)))
	}
	if !i.Readable {
		objects = append(objects, widget.NewText(i18n.T("desk.not_for_you"), widget.StyleSecondary))
		return widget.Column(10, append(objects, d.itemButtons(i))...)
	}
	if d.view.CanEdit {
		objects = append(objects, d.itemButtons(i))
	}
	for _, p := range d.submissionsOf(i.ID).Waiting { // submissions come first, because someone is waiting for a decision
		objects = append(objects, d.submissionPanel(i.ID, p))
	}
	objects = append(objects, widget.Divider(), widget.NewText(joinWithDot(i18n.T("desk.documents"), i18n.Number(len(i.Documents))), widget.StyleLead))
	if len(i.Documents) > 0 {
		objects = append(objects, d.documentList)
	}
	objects = append(objects, d.assigneeLines(i.ID)...)
	rows := d.uploads.rows(i.ID)
	objects = append(objects, rows...)
	if len(i.Documents) == 0 && len(rows) == 0 {
		objects = append(objects, widget.NewText(i18n.T("agenda.no_documents"), widget.StyleSecondary))
	}
	if d.view.CanAttach {
		objects = append(objects, d.buildAttachControls(i))
	}
	return widget.Column(10, append(objects, d.voteObjects()...)...)
}

// itemButtons returns the buttons that edit, move or delete an item.
func (d *desk) itemButtons(i agenda.ItemRow) fyne.CanvasObject {
	if !d.view.CanEdit {
		return widget.Column(0)
	}
	s := d.screen
	var buttons []fyne.CanvasObject
	if i.Readable {
		buttons = append(buttons, widget.NewIconButton(icons.Pencil, i18n.T("common.edit"), func() { d.editItem(i) }))
	}
	move := func(icon icons.Name, word string, n moveDirection) {
		b := widget.NewIconButton(icon, i18n.T(word), func() { d.stepItem(i.ID, n) })
		b.SetEnabled(d.canStepItem(i.ID, n))
		buttons = append(buttons, b)
	}
	move(icons.ArrowUp, "desk.up", moveUp)
	move(icons.ArrowDown, "desk.down", moveDown)
	switch {
	case d.view.Phase != meeting.Draft: // item numbers are final
	case i.Parent == "":
		move(icons.ListIndent, "desk.inwards", moveIndent)
	default:
		move(icons.ListOutdent, "desk.outwards", moveOutdent)
	}
	if d.view.Phase == meeting.Draft && i.Readable {
		buttons = append(buttons, widget.NewIconButton(icons.Trash2, i18n.T("common.delete"), func() {
			s.confirm(widget.Confirmation{Title: i18n.T("desk.delete_item_ask", i.Number), Help: itemTitle(i), Yes: i18n.T("desk.delete_item"), No: i18n.T("common.cancel"), Destructive: true},
				func() { d.removeItem(i) })
		}))
	}
	if i.Readable && i.Parent == "" {
		buttons = append(buttons, widget.NewIconButton(icons.Plus, i18n.T("desk.add_sub_item"), func() { d.addSubItem(i) }))
	}
	return widget.Flow(0, buttons...)
}

// buildAttachControls builds the controls that add files to an item.
func (d *desk) buildAttachControls(i agenda.ItemRow) fyne.CanvasObject {
	s, item := d.screen, i.ID
	attach := func(files []admin.File) {
		if slices.ContainsFunc(files, func(f admin.File) bool { return admin.IsZip(f.Name) }) {
			d.acceptFiles(files, nil, item)
			return
		}
		d.attach(item, files)
	}
	d.addFilesButton = widget.NewButton(i18n.T("desk.add_documents"), widget.Outlined, func() { s.pickFiles(true, attach) }).WithIcon(icons.Upload)
	buttons := []fyne.CanvasObject{d.addFilesButton}
	if s.files.CanPickFolder() && d.view.CanEdit {
		buttons = append(buttons, widget.NewButton(i18n.T("desk.add_folder"), widget.Outlined, func() {
			s.pickFolder(func(files []admin.File) {
				s.unpackArchives(files, nil, func(files []admin.File, rejected []string, problem string) {
					if d.notice = problem; len(files) > 0 {
						d.openAssignPage(files, item, rejected)
					}
				})
			})
		}).WithIcon(icons.FolderOpen))
	}
	if d.view.CanEdit {
		buttons = append(buttons, widget.NewButton(i18n.T("approving.ask"), widget.Outlined, func() { d.openDocumentRequestForm(i) }).WithIcon(icons.UserCheck))
	}
	objects := []fyne.CanvasObject{widget.Flow(8, buttons...)}
	if !d.view.CanEdit {
		objects = append(objects, widget.NewText(i18n.T("desk.add_afterwards"), widget.StyleSecondary))
	}
	if s.canDrop {
		objects = append(objects, widget.NewPanel(widget.NewText(i18n.T("desk.drop_here"), widget.StyleSecondary.Centered())).Colored(theme.Background, theme.Border))
	}
	return widget.Column(10, objects...)
}

func (d *desk) attach(item meeting.ItemID, files []admin.File) {
	if over := len(files) - maxFiles; over > 0 {
		files = files[:maxFiles]
		d.setNotice(i18n.T("desk.files_over", i18n.Number(maxFiles), i18n.Number(over)))
	}
	all := make([]fileAssignment, len(files))
	find := newFileMatcher(nil, d.screen.listEntries(roster.ListDocuments))
	for n, f := range files {
		f.Title, f.Kind = titleFromFileName(f.Name), find.guessKind(f.Name)
		all[n] = fileAssignment{file: f, item: item}
	}
	d.uploadFiles(all)
}

package libraryscreen

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/feature/library"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
)

// folderPage lists the subfolders and documents of a folder. In edit mode it also has the buttons that change them.
type folderPage struct {
	shell.BaseView
	*Area
	place  library.Place
	data   folderModel
	scroll *widget.Scroll
}

type folderModel struct {
	Shelf     library.Shelf
	IsEditing bool
	Problem   string // why the last files were not uploaded
}

func (v *folderPage) Model() any {
	v.data.Shelf = v.shelf(v.place.MeetingID)
	model := v.data
	model.Shelf = withRoundedProgress(model.Shelf)
	return model
}

func (v *folderPage) Title() string { return display.ShelfTitle(v.data.Shelf.IsPrivate) }

func (v *folderPage) Draw() fyne.CanvasObject {
	s := v.data.Shelf
	f, ok := s.Folder(v.place.Item)
	if !ok {
		return v.layout(v.Title(), s.Status, v.scroll, widget.EmptyState(icons.Lock, i18n.T("library.folder_gone"), "", nil))
	}
	var objects []fyne.CanvasObject
	if f.Audience.Restricted {
		objects = append(objects, widget.NewWrappingRow(8, audienceChip(f.Audience)))
	}
	objects = append(objects, v.controls(f)...)
	if v.data.Problem != "" {
		objects = append(objects, widget.NewBanner(widget.BannerError, v.data.Problem, "", nil))
	}
	for _, u := range f.Uploads {
		objects = append(objects, display.UploadRow(v.Shell, u, v.Documents.CancelUpload, v.Documents.RetryUpload))
	}
	subfolders := v.folderCards(s, f.ID)
	objects = append(objects, subfolders...)
	for _, d := range f.Documents {
		objects = append(objects, display.DocumentCard(d, f.KeptOffline, func() { v.OpenDocument(s.ID, d) }))
		if v.data.IsEditing && s.CanEdit {
			objects = append(objects, v.documentActions(d))
		}
	}
	if len(subfolders)+len(f.Documents)+len(f.Uploads) == 0 {
		objects = append(objects, widget.EmptyState(icons.FileText, i18n.T("agenda.no_documents"), "", nil))
	}
	return v.Shell.ListPage(widget.PageHeader{Title: s.Path(f), Subtitle: v.Title(), Actions: v.headerActions()}, s.Status, v.scroll, objects...)
}

func (v *folderPage) headerActions() (buttons []fyne.CanvasObject) {
	s := v.data.Shelf
	if s.CanEdit && v.Shell.Options.PickFiles != nil {
		add := widget.NewButton(i18n.T("desk.add_documents"), widget.ButtonFilled, func() { v.upload("") }).WithIcon(icons.Upload)
		add.SetEnabled(s.CanUpload)
		buttons = append(buttons, add)
	}
	if s.CanEdit {
		label, icon := "common.edit", icons.Pencil
		if v.data.IsEditing {
			label, icon = "common.done", icons.Check
		}
		buttons = append(buttons, widget.NewButton(i18n.T(label), widget.ButtonTinted, func() {
			v.data.IsEditing = !v.data.IsEditing
			v.Shell.Update()
		}).WithIcon(icon))
	}
	slices.Reverse(buttons) // the filled button is last
	return buttons
}

// controls returns the rows of buttons above the folder's content.
func (v *folderPage) controls(f library.Folder) (rows []fyne.CanvasObject) {
	s := v.data.Shelf
	if f.Parent == "" {
		keep := form.NewOptionGroup(true, []string{i18n.T("library.keep")})
		keep.Set(0, f.KeptOffline)
		keep.OnChange = func() { v.Shell.ShowCommandResult(v.Library.KeepOffline(s.ID, f.ID, keep.Selected[0])) }
		rows = append(rows, widget.NewWrappingRow(theme.Gap, keep.Buttons[0]))
	}
	if v.data.IsEditing && s.CanEdit {
		rows = append(rows, v.folderActions(f))
	}
	return rows
}

func (v *folderPage) folderActions(f library.Folder) fyne.CanvasObject {
	s := v.data.Shelf
	buttons := []fyne.CanvasObject{widget.NewButton(i18n.T("library.edit_folder"), widget.ButtonTinted, func() { v.openFolderForm(s, f) }).WithIcon(icons.Settings)}
	if f.Parent == "" {
		buttons = append(buttons, v.newFolderButton(s, f.ID))
	}
	return widget.NewWrappingRow(theme.Gap, append(buttons, widget.NewButton(i18n.T("library.remove_folder"), widget.ButtonTinted, func() {
		err := v.Commands.Submit(s.ID, meeting.RemoveItem{ID: f.ID})
		if err == nil {
			v.Shell.Pop()
		}
		v.Shell.ShowCommandResult(err)
	}).WithIcon(icons.Trash2))...)
}

func (v *folderPage) documentActions(d agenda.DocumentRow) fyne.CanvasObject {
	button := func(icon icons.Name, labelKey string, onTap func()) fyne.CanvasObject {
		return widget.NewIconButton(icon, i18n.T(labelKey), onTap).WithLabelBeside()
	}
	shelfID := v.place.MeetingID
	buttons := []fyne.CanvasObject{
		button(icons.Pencil, "library.rename", func() {
			v.Shell.Push(newTitleForm(v.Area, "library.rename", d.Title, func(title string) error {
				return v.Commands.Submit(shelfID, meeting.RetitleDocument{Item: d.Item, Document: d.ID, Title: title, Type: d.Kind})
			}))
		}),
		button(icons.Copy, "library.copy", func() { v.OpenCopy(library.Source{Place: v.place, Document: d.ID}) }),
		button(icons.FolderOpen, "library.move", func() {
			v.Shell.Push(&copyPage{Area: v.Area, source: library.Source{Place: v.place, Document: d.ID}, isMove: true, scroll: pane.NewScroll()})
		}),
	}
	if v.data.Shelf.CanUpload && v.Shell.Options.PickFiles != nil {
		buttons = append(buttons, button(icons.Upload, "library.replace", func() { v.upload(d.ID) }))
	}
	return widget.NewWrappingRow(8, append(buttons, button(icons.Trash2, "common.delete", func() {
		v.Shell.Confirm(widget.Confirmation{Title: i18n.T("library.remove_ask", display.TruncateForPreview(d.Title)), HelpText: i18n.T("library.remove_help"),
			YesLabel: i18n.T("common.delete"), NoLabel: i18n.T("common.cancel"), Destructive: true},
			func() {
				v.Shell.ShowCommandResult(v.Commands.Submit(shelfID, meeting.RemoveDocument{Item: d.Item, Document: d.ID}))
			})
	}))...)
}

// upload lets the user pick files and uploads those that fit on the shelf. If replaced is not empty, the first file
// becomes a new version of that document.
func (v *folderPage) upload(replaced meeting.DocumentID) {
	v.Shell.Options.PickFiles(v.Shell.Window, func(files []admin.File) {
		if replaced != "" {
			files = files[:min(len(files), 1)]
		}
		v.data.Problem = ""
		for _, f := range files {
			switch s := v.shelf(v.place.MeetingID); {
			case f.Size > s.FreeBytes():
				v.data.Problem = i18n.Join("\n", v.data.Problem,
					i18n.T("library.does_not_fit", f.Name, i18n.FormatFileSize(f.Size), i18n.FormatFileSize(s.FreeBytes()), i18n.FormatFileSize(s.QuotaBytes)))
			case replaced != "":
				v.Documents.ReplaceFile(s.ID, v.place.Item, replaced, f)
			default:
				v.Documents.AttachFile(s.ID, v.place.Item, f)
			}
		}
		v.Shell.Update()
	})
}

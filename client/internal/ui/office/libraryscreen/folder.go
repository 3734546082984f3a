package libraryscreen

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/office/library"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
)

// OpenFolder shows the documents of a folder.
func OpenFolder(env shell.Env, shelfID string, folder meeting.ItemID) {
	v := &folderPage{Env: env, place: library.Place{MeetingID: shelfID, Item: folder}, scroll: pane.NewScroll()}
	v.register = env.Shell.NewRegister(display.ShelfTitle(shelf(env, shelfID).IsPrivate), v.openRow)
	v.register.Empty = emptyFolderState
	v.register.Table.Menu = v.rowMenu
	env.Shell.Push(v)
}

// folderPage lists the subfolders and documents of a folder. A table has menus that change them; a list has buttons in edit mode.
type folderPage struct {
	pane.BaseView
	shell.Env
	place    library.Place
	data     folderModel
	scroll   *widget.Scroll
	register *table.Register
}

type folderModel struct {
	Shelf     library.Shelf
	IsEditing bool
	Problem   string // why the last files were not uploaded
}

func (v *folderPage) Model() any {
	v.data.Shelf = shelf(v.Env, v.place.MeetingID)
	model := v.data
	model.Shelf = withRoundedProgress(model.Shelf)
	return model
}

func (v *folderPage) Title() string { return display.ShelfTitle(v.data.Shelf.IsPrivate) }

func (v *folderPage) Draw() fyne.CanvasObject {
	s := v.data.Shelf
	f, ok := s.Folder(v.place.Item)
	if !ok {
		return layout(v.Env, v.Title(), s.Status, v.scroll, widget.EmptyState(icons.Lock, i18n.T("library.folder_gone"), "", nil))
	}
	if v.Shell.ShowsTables() {
		return v.drawTable(f)
	}

	var objects []fyne.CanvasObject
	if f.Audience.Restricted {
		objects = append(objects, widget.NewWrappingRow(8, audienceChip(f.Audience)))
	}

	objects = slices.Concat(objects, v.controls(f), v.uploadRows(f))
	subfolders := folderCards(v.Env, s, f.ID)

	objects = append(objects, subfolders...)
	for _, d := range f.Documents {
		objects = append(objects, display.DocumentCard(d, f.KeptOffline, func() { v.Shell.Go(route.Document{Meeting: s.ID, Row: d}) }))
		if v.data.IsEditing && s.CanEdit {
			buttons := widget.NewWrappingRow(8)
			for _, a := range v.documentActions(d) {
				buttons.Add(widget.NewIconButton(a.Icon, a.Label, a.Run).WithLabelBeside())
			}
			objects = append(objects, buttons)
		}
	}

	if len(subfolders)+len(f.Documents)+len(f.Uploads) == 0 {
		objects = append(objects, emptyFolderState())
	}

	return v.Shell.ListPage(
		widget.PageHeader{Title: s.Path(f), Subtitle: v.Title(), Actions: v.headerActions()},
		s.Status,
		v.scroll,
		objects...,
	)
}

func emptyFolderState() fyne.CanvasObject {
	return widget.EmptyState(icons.FileText, i18n.T("agenda.no_documents"), "", nil)
}

func (v *folderPage) uploadRows(f library.Folder) (out []fyne.CanvasObject) {
	if v.data.Problem != "" {
		out = append(out, widget.NewBanner(widget.BannerError, v.data.Problem, "", nil))
	}
	for _, u := range f.Uploads {
		out = append(out, display.UploadRow(v.Shell, u, v.MeetingAdmin.CancelUpload, v.MeetingAdmin.RetryUpload))
	}
	return out
}

func (v *folderPage) headerActions() (buttons []fyne.CanvasObject) {
	s := v.data.Shelf
	if s.CanEdit {
		add := widget.NewButton(i18n.T("desk.add_documents"), widget.ButtonFilled, func() { v.upload("") }).WithIcon(icons.Upload)
		add.SetEnabled(s.CanUpload)
		buttons = append(buttons, add)
	}

	if s.CanEdit && !v.Shell.ShowsTables() {
		label := "common.edit"
		icon := icons.Pencil
		if v.data.IsEditing {
			label = "common.done"
			icon = icons.Check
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
		rows = append(rows, widget.NewWrappingRow(theme.Gap, v.keepCheckbox(f)))
	}

	if v.data.IsEditing && s.CanEdit {
		buttons := widget.NewWrappingRow(theme.Gap)
		for _, a := range v.folderActions(f) {
			buttons.Add(widget.NewButton(a.Label, widget.ButtonTinted, a.Run).WithIcon(a.Icon))
		}
		rows = append(rows, buttons)
	}

	return rows
}

func (v *folderPage) keepCheckbox(f library.Folder) fyne.CanvasObject {
	keep := form.NewOptionGroup(true, []string{i18n.T("library.keep")})
	keep.Set(0, f.KeptOffline)
	keep.OnChange = func() { v.Shell.ShowCommandResult(v.Library.KeepOffline(v.place.MeetingID, f.ID, keep.Selected[0])) }
	return keep.Buttons[0]
}

func action(icon icons.Name, labelKey string, run func()) widget.MenuItem {
	return widget.MenuItem{Icon: icon, Label: i18n.T(labelKey), Run: run}
}

func (v *folderPage) folderActions(f library.Folder) []widget.MenuItem {
	s := v.data.Shelf
	actions := []widget.MenuItem{action(icons.Settings, "library.edit_folder", func() { openFolderForm(v.Env, s, f) })}
	if f.Parent == "" {
		addFolder := func() { openFolderForm(v.Env, s, library.Folder{Parent: f.ID}) }
		actions = append(actions, action(icons.Plus, "library.new_folder", addFolder))
	}

	return append(actions, action(icons.Trash2, "library.remove_folder", func() {
		err := v.Device.Submit(s.ID, meeting.RemoveItem{ID: f.ID})
		if err == nil {
			v.Shell.Pop()
		}
		v.Shell.ShowCommandResult(err)
	}))
}

func (v *folderPage) documentActions(d agenda.DocumentRow) []widget.MenuItem {
	shelfID := v.place.MeetingID
	actions := []widget.MenuItem{
		action(icons.Pencil, "library.rename", func() {
			v.Shell.Push(newTitleForm(v.Env, "library.rename", d.Title, func(title string) error {
				return v.Device.Submit(shelfID, meeting.RetitleDocument{
					Item:     d.Item,
					Document: d.ID,
					Title:    title,
					Type:     d.Kind,
					Replaces: meeting.DigestOfDocument(d.Title, d.Kind),
				})
			}))
		}),
		action(icons.Copy, "library.copy", func() {
			v.Shell.Go(route.LibraryCopy{Source: library.Source{Place: v.place, Document: d.ID}})
		}),
		action(icons.FolderOpen, "library.move", func() {
			v.Shell.Push(&copyPage{
				Env:    v.Env,
				source: library.Source{Place: v.place, Document: d.ID},
				isMove: true,
				scroll: pane.NewScroll(),
			})
		}),
	}
	if v.data.Shelf.CanUpload {
		actions = append(actions, action(icons.Upload, "library.replace", func() { v.upload(d.ID) }))
	}

	return append(actions, action(icons.Trash2, "common.delete", func() {
		v.Shell.Confirm(widget.Confirmation{
			Title:       i18n.T("library.remove_ask", display.TruncateForPreview(d.Title)),
			HelpText:    i18n.T("library.remove_help"),
			YesLabel:    i18n.T("common.delete"),
			Destructive: true,
		},
			func() {
				v.Shell.ShowCommandResult(v.Device.Submit(shelfID, meeting.RemoveDocument{Item: d.Item, Document: d.ID}))
			})
	}))
}

// upload lets the user pick files and uploads those that fit on the shelf. If replaced is not empty, the only file
// becomes a new version of that document.
func (v *folderPage) upload(replaced meeting.DocumentID) {
	v.Shell.Files.Pick(replaced == "", func(files []desk.File) {
		v.data.Problem = ""
		for _, f := range files {
			switch s := shelf(v.Env, v.place.MeetingID); {
			case f.Size > s.FreeBytes():
				v.data.Problem = i18n.Join("\n", v.data.Problem,
					i18n.T(
						"library.does_not_fit",
						f.Name,
						i18n.FormatFileSize(f.Size),
						i18n.FormatFileSize(s.FreeBytes()),
						i18n.FormatFileSize(s.QuotaBytes),
					))
			case replaced != "":
				v.MeetingAdmin.ReplaceFile(s.ID, v.place.Item, replaced, f)
			default:
				v.MeetingAdmin.AttachFile(s.ID, v.place.Item, f)
			}
		}

		v.Shell.Update()
	})
}

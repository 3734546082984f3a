package libraryscreen

import (
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/office/library"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
)

// Open shows the folders of a shelf.
func Open(env shell.Env, shelfID string) {
	env.Library.Open()
	v := &Page{Env: env, ShelfID: shelfID, scroll: pane.NewScroll()}
	v.register = env.Shell.NewRegister(v.Title(), v.openRow)
	env.Shell.Push(v)
}

// Page lists the top-level folders of the shared shelf or of the private one.
type Page struct {
	pane.BaseView
	shell.Env
	// ShelfID is the meeting ID of the shelf that is shown.
	ShelfID  string
	model    shelvesModel
	scroll   *widget.Scroll
	register *table.Register
}

type shelvesModel struct {
	shelves [2]library.Shelf
	shown   int // index in shelves
}

// Model implements pane.View.
func (v *Page) Model() any {
	shelves := loadShelves(v.Env)
	shown := slices.IndexFunc(shelves[:], func(s library.Shelf) bool { return s.ID == v.ShelfID })
	v.model = shelvesModel{shelves: shelves, shown: max(shown, 0)}
	return v.model
}

// shelf returns the shelf with the given ID.
func shelf(env shell.Env, id string) library.Shelf {
	shared, private := env.Library.Shelves()
	if id == shared.ID {
		return shared
	}
	return private
}

// loadShelves returns the shared and the private shelf for a model.
func loadShelves(env shell.Env) [2]library.Shelf {
	shared, private := env.Library.Shelves()
	return [2]library.Shelf{withRoundedProgress(shared), withRoundedProgress(private)}
}

// withRoundedProgress returns a shelf for a view's model, so that the view is not redrawn for every step of a download
// or an upload.
func withRoundedProgress(s library.Shelf) library.Shelf {
	s.Folders = slices.Clone(s.Folders)
	for i := range s.Folders {
		f := &s.Folders[i]
		f.Documents = display.RoundDownloadProgress(f.Documents)
		f.Uploads = slices.Clone(f.Uploads)
		for n := range f.Uploads {
			display.RoundUploadProgress(&f.Uploads[n])
		}
	}

	return s
}

// Title implements pane.View.
func (v *Page) Title() string { return i18n.T("library.title") }

// StartSearch implements shell.SearchShortcutHandler.
func (v *Page) StartSearch() {
	if len(shelf(v.Env, v.ShelfID).Folders) > 0 {
		v.Shell.Go(route.DocumentSearch{Meeting: v.ShelfID})
	}
}

// Draw implements pane.View.
func (v *Page) Draw() fyne.CanvasObject {
	at := v.model.shown
	s := v.model.shelves[at]
	h := widget.PageHeader{Title: v.Title(), Tabs: []string{display.ShelfTitle(false), display.ShelfTitle(true)}, SelectedTab: at}
	h.OnTab = func(i int) {
		v.ShelfID = v.model.shelves[i].ID
		v.Shell.Update()
	}

	if len(s.Folders) > 0 {
		h.Actions = append(h.Actions, widget.NewButton(i18n.T("common.search"), widget.ButtonTinted, v.StartSearch).WithIcon(icons.Search))
	}
	if s.CanEdit {
		h.Actions = append(h.Actions, newFolderButton(v.Env, s))
	}

	if v.Shell.ShowsTables() && len(s.Folders) > 0 {
		v.register.Set(v.shelfTable(s))
		return v.Shell.TablePage(h, s.Status, v.register)
	}

	objects := folderCards(v.Env, s, "")
	switch {
	case len(s.Folders) == 0:
		objects = append(objects, emptyShelfState(s))
	case s.CanEdit:
		objects = append(objects, widget.NewText(
			i18n.T("library.used", i18n.FormatFileSize(s.UsedBytes), i18n.FormatFileSize(s.QuotaBytes)),
			widget.StyleSecondary,
		))
	}

	return v.Shell.ListPage(h, s.Status, v.scroll, objects...)
}

func emptyShelfState(s library.Shelf) fyne.CanvasObject {
	switch {
	case !s.Loaded && s.Status.ConnState == session.ConnOffline:
		return widget.EmptyState(icons.CloudOff, i18n.T("state.offline_short"), i18n.T("library.offline_help"), nil)
	case !s.Loaded:
		return widget.EmptyState(icons.BookOpen, i18n.T("common.loading"), "", nil)
	case s.IsPrivate:
		return widget.EmptyState(icons.Lock, i18n.T("library.no_folders"), i18n.T("library.private_help"), nil)
	}

	return widget.EmptyState(icons.BookOpen, i18n.T("library.no_folders"), i18n.T("library.shared_help"), nil)
}

func newFolderButton(env shell.Env, s library.Shelf) fyne.CanvasObject {
	return widget.NewButton(i18n.T("library.new_folder"), widget.ButtonTinted, func() {
		openFolderForm(env, s, library.Folder{})
	}).WithIcon(icons.Plus)
}

// folderCards returns a card for each folder with the given parent.
func folderCards(env shell.Env, s library.Shelf, parent meeting.ItemID) (out []fyne.CanvasObject) {
	for _, f := range s.Folders {
		if f.Parent != parent {
			continue
		}

		count := 0
		for _, other := range s.Folders {
			if other.ID == f.ID || other.Parent == f.ID {
				count += len(other.Documents)
			}
		}

		data := widget.CardData{
			Badge:       widget.Badge{Icon: icons.FolderOpen},
			Title:       f.Title,
			Subtitle:    i18n.N("agenda.documents", count),
			ShowChevron: true,
		}
		if parent == "" && f.Audience.Restricted {
			data.Chips = append(data.Chips, audienceChip(f.Audience))
		}
		if parent == "" && f.KeptOffline {
			data.Chips = append(data.Chips, widget.NewChip(i18n.T("library.keep"), widget.ChipNeutral).WithIcon(icons.Download))
		}

		out = append(out, widget.NewCard(data, func() { OpenFolder(env, s.ID, f.ID) }))
	}

	return out
}

func audienceChip(a library.Audience) *widget.Chip {
	return widget.NewChip(i18n.N("library.readers", len(a.People)), widget.ChipNeutral).WithIcon(icons.Lock)
}

// shelfTable lists the documents of all folders. The ID of a row is "FOLDER/DOCUMENT", without the document for an empty folder.
func (v *Page) shelfTable(s library.Shelf) (columns []table.Column, rows []table.Row) {
	for _, f := range s.Folders {
		folder := table.Cell{
			Text:    s.Path(f),
			Icon:    icons.FolderOpen,
			Color:   theme.AccentColor,
			OnPress: func() { OpenFolder(v.Env, s.ID, f.ID) },
		}
		if f.Audience.Restricted {
			folder.Icon = icons.Lock
		}

		for _, d := range f.Documents {
			rows = append(rows,
				table.Row{ID: string(f.ID) + "/" + string(d.ID), Cells: []table.Cell{{Text: d.Title}, folder, {Text: d.Kind},
					table.DateCell(d.UploadedAt), {Text: i18n.FormatNumber(d.PageCount)}}},
			)
		}

		if len(f.Documents) == 0 {
			rows = append(rows, table.Row{
				ID:    string(f.ID) + "/",
				Cells: []table.Cell{{Text: i18n.T("agenda.no_documents"), Color: theme.SecondaryTextColor}, folder},
			})
		}
	}

	return []table.Column{{Title: i18n.T("desk.document_title"), Width: 200, Stretch: 2}, {
		Title:    i18n.T("library.column_folder"),
		Width:    200,
		Stretch:  1,
		IsFilter: true,
	},
		{Title: i18n.T("desk.document_kind"), Width: 170, IsFilter: true}, {Title: i18n.T("library.column_added"), Width: 145},
		{Title: i18n.T("library.column_pages"), Width: 125}}, rows
}

func (v *Page) openRow(id string) {
	folderID, document, _ := strings.Cut(id, "/")
	f, _ := shelf(v.Env, v.ShelfID).Folder(meeting.ItemID(folderID))
	if at := slices.IndexFunc(f.Documents, func(d agenda.DocumentRow) bool { return string(d.ID) == document }); at >= 0 {
		v.Shell.Go(route.Document{Meeting: v.ShelfID, Row: f.Documents[at]})
	} else {
		OpenFolder(v.Env, v.ShelfID, f.ID)
	}
}

// layout returns a page whose header has only a title.
func layout(env shell.Env, title string, status agenda.Status, scroll *widget.Scroll, objects ...fyne.CanvasObject) fyne.CanvasObject {
	return env.Shell.ListPage(widget.PageHeader{Title: title}, status, scroll, objects...)
}

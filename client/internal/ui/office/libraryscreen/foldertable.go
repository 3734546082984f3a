package libraryscreen

import (
	"slices"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/office/library"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
)

// subfolderPrefix starts the ID of a subfolder's row. A document's row has the document's ID.
const subfolderPrefix = "/"

// maxUploadsHeight, at 100 % scale, keeps room for the table while many files are uploaded.
const maxUploadsHeight = 280

// drawTable is the page for a mouse.
func (v *folderPage) drawTable(f library.Folder) fyne.CanvasObject {
	s := v.data.Shelf
	h := widget.PageHeader{Title: s.Path(f), Context: v.Title(), Actions: v.headerActions()}
	if f.Audience.Restricted {
		h.Chip = audienceChip(f.Audience)
	}
	if f.Parent == "" {
		h.Actions = slices.Insert(h.Actions, 0, v.keepCheckbox(f))
	}
	if s.CanEdit {
		h.Menu = v.folderActions(f)
	}

	v.register.Set(
		[]table.Column{
			{Title: i18n.T("desk.document_title"), Width: 200, Stretch: 1},
			{Title: i18n.T("desk.document_kind"), Width: 170, IsFilter: true},
			{Title: i18n.T("library.column_added"), Width: 145},
			{Title: i18n.T("library.column_pages"), Width: 125},
			{Width: 150},
			{Width: 180},
		},
		v.tableRows(f),
	)

	page := v.Shell.TablePage(h, s.Status, v.register)
	uploads := v.uploadRows(f)
	if len(uploads) == 0 {
		return page
	}

	list := widget.WithPadding(12, 8, widget.Column(4, uploads...))
	pane.SetScrollContent(v.scroll, list)
	height := min(widget.HeightFor(list, v.Shell.Host.Stack.Object().Size().Width), theme.Scaled(maxUploadsHeight))
	return widget.NewTopMiddleBottomLayout(nil, page, container.NewStack(fixedHeight(height), v.scroll))
}

func fixedHeight(height float32) fyne.CanvasObject {
	space := canvas.NewRectangle(nil)
	space.SetMinSize(fyne.NewSize(0, height))
	return space
}

func (v *folderPage) tableRows(f library.Folder) (rows []table.Row) {
	for _, sub := range v.data.Shelf.Folders {
		if sub.Parent == f.ID {
			rows = append(rows, table.Row{
				ID:    subfolderPrefix + string(sub.ID),
				Cells: []table.Cell{{Text: sub.Title, Icon: icons.FolderOpen, Color: theme.AccentColor}},
			})
		}
	}

	for _, d := range f.Documents {
		cells := []table.Cell{
			{Text: d.Title, Icon: icons.FileText},
			{Text: d.Kind},
			table.DateCell(d.UploadedAt),
			{Text: i18n.FormatNumber(d.PageCount)},
			table.ChipCell(documentState(d, f.KeptOffline), widget.ChipNeutral),
		}
		if v.data.Shelf.CanEdit {
			cells = append(cells, menuCell(v.documentActions(d)))
		}

		rows = append(rows, table.Row{ID: string(d.ID), Cells: cells})
	}

	return rows
}

func menuCell(actions []widget.MenuItem) table.Cell {
	cell := table.Cell{Text: i18n.T("common.more_actions"), Color: theme.AccentColor, OnChoose: func(i int) { actions[i].Run() }}
	for _, a := range actions {
		cell.Options = append(cell.Options, a.Label)
	}
	return cell
}

// documentState is empty for an ordinary document.
func documentState(d agenda.DocumentRow, shouldBeOnDevice bool) string {
	label := display.FileStateLabel(d)
	if label == "" && shouldBeOnDevice && !d.Progress.IsComplete() {
		return i18n.T("agenda.not_on_device")
	}
	return label
}

func (v *folderPage) document(rowID string) (agenda.DocumentRow, bool) {
	f, _ := v.data.Shelf.Folder(v.place.Item)
	if at := slices.IndexFunc(f.Documents, func(d agenda.DocumentRow) bool { return string(d.ID) == rowID }); at >= 0 {
		return f.Documents[at], true
	}
	return agenda.DocumentRow{}, false
}

func (v *folderPage) openRow(id string) {
	if folder, ok := strings.CutPrefix(id, subfolderPrefix); ok {
		OpenFolder(v.Env, v.place.MeetingID, meeting.ItemID(folder))
	} else if d, ok := v.document(id); ok {
		v.Shell.Go(route.Document{Meeting: v.place.MeetingID, Row: d})
	}
}

func (v *folderPage) rowMenu(ids []string) []widget.MenuItem {
	if len(ids) != 1 {
		return nil
	}
	menu := []widget.MenuItem{action(icons.ChevronRight, "common.open", func() { v.openRow(ids[0]) })}
	if d, ok := v.document(ids[0]); ok && v.data.Shelf.CanEdit {
		menu = append(menu, v.documentActions(d)...)
	}
	return menu
}

package filepicker

import (
	"cmp"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/taps"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/datefmt"
)

// FileBrowser lists folders on devices that have no native dialog for selecting several files.
type FileBrowser interface {
	// Roots returns the starting folders: the user's own folders, USB sticks and drives. The first one is opened by
	// default.
	Roots() []Folder
	// List returns the contents of a folder. It may block and may be called on any goroutine.
	List(folder string) (FolderListing, error)
}

// Folder is a directory with its display name.
type Folder struct{ Name, Path string }

// FolderListing holds the subfolders and supported files of a folder, each sorted by name. Parent is "" for a root
// folder. Truncated is set if the folder has more entries than are listed.
type FolderListing struct {
	Path, ParentPath string
	Folders          []Folder
	Files            []FileEntry
	Truncated        bool
}

// FileEntry is a supported file in a FolderListing.
type FileEntry struct {
	File       desk.File
	Path       string
	ModifiedAt time.Time // time of the last change
}

// fileBrowserPage is the built-in file chooser.
type fileBrowserPage struct {
	picker                *Picker
	browser               FileBrowser
	multiSelect           bool
	selectAllOnFolderOpen bool // select all files when a folder is opened
	onChosen              func([]FileEntry)
	// The next four fields are optional. They turn the page into a dialog, for example for saving.
	title         string
	onCancel      func()
	nameField     *input.TextField
	confirmButton *widget.Button

	listing                    FolderListing
	loading                    bool
	loadFailed                 bool
	selectedFileIndexes        map[int]bool // by index in listing.Files
	latestFolderRequestNumber  int          // incremented for each folder opened
	list                       *table.Table
	addButton, selectAllButton *widget.Button
}

func (fp *Picker) openFileBrowser(x *fileBrowserPage) {
	x.picker = fp
	x.list = newFileTable()
	x.list.OnActivated = x.onTap
	x.list.OnDoubleClick = func(string) {} // a double click counts once
	x.addButton = widget.NewButton(i18n.T("desk.add_documents"), widget.ButtonFilled, x.confirmSelection).WithIcon(icons.Check)
	x.selectAllButton = widget.NewButton(i18n.T("files.all"), widget.ButtonTinted, x.toggleSelectAll)

	folder := fp.LastFolder
	if places := x.browser.Roots(); folder == "" && len(places) > 0 {
		folder = places[0].Path
	}

	x.loading = true
	type model struct {
		request             int
		loading, loadFailed bool
	}
	fp.host.Push(&pane.Page{
		Load:    func() (any, bool) { return model{x.latestFolderRequestNumber, x.loading, x.loadFailed}, true },
		Build:   x.build,
		IsPanel: x.onCancel == nil, // otherwise it fills a dialog
	})
	x.openFolder(folder)
}

func newFileTable() *table.Table {
	return table.New(
		table.Column{Title: i18n.T("files.name"), Width: 200, Stretch: 1, Wraps: true},
		table.Column{Width: 90},
		table.Column{Width: 115},
	)
}

// openFolder reads a folder's contents in the background. Until the read finishes, the previous folder stays on screen
// and taps on its entries are ignored.
func (x *fileBrowserPage) openFolder(folder string) {
	taps.ExpectChange()
	x.loading = true
	x.loadFailed = false
	x.latestFolderRequestNumber++
	seq := x.latestFolderRequestNumber

	go func() {
		l, err := x.browser.List(folder)
		x.picker.host.Lifecycle.RunOnMainThread(func() {
			if x.latestFolderRequestNumber != seq {
				return // another folder was opened meanwhile
			}

			x.loading = false
			x.loadFailed = err != nil
			if err == nil {
				x.listing = l
				x.selectedFileIndexes = map[int]bool{}
				x.picker.LastFolder = l.Path
				for n := range l.Files {
					x.selectedFileIndexes[n] = x.selectAllOnFolderOpen
				}
			}

			x.refresh()
			x.picker.host.Stack.Refresh()
			if x.selectAllOnFolderOpen && x.addButton.Enabled() { // everything is selected, so the user only has to confirm
				pane.Focus(x.picker.host.Stack.Object(), x.addButton)
			}
		})
	}()
}

func (x *fileBrowserPage) build() fyne.CanvasObject {
	var places []fyne.CanvasObject
	for _, p := range x.browser.Roots() {
		places = append(places, widget.NewButton(p.Name, widget.ButtonTinted, func() { x.openFolder(p.Path) }).WithIcon(icons.FolderOpen))
	}

	objects := []fyne.CanvasObject{widget.NewWrappingRow(8, places...)}
	switch {
	case x.loading:
		objects = append(objects, widget.NewText(i18n.T("common.loading"), widget.StyleSecondary))
	case x.loadFailed:
		objects = append(objects, widget.NewBanner(widget.BannerError, i18n.T("files.failed"), "", nil))
		fallthrough
	default:
		objects = append(objects,
			widget.NewText(displayPath(x.browser.Roots(), x.listing.Path, maxDisplayedFolders), widget.StyleStrong),
			widget.NewTightPanel(x.list),
		)
		if len(x.listing.Files) == 0 && x.confirmButton == nil {
			objects = append(objects, widget.NewText(i18n.T("files.none"), widget.StyleSecondary))
		}
		if x.listing.Truncated {
			objects = append(objects, widget.NewText(i18n.T("files.more"), widget.StyleSecondary))
		}
	}

	cancel := x.onCancel
	if cancel == nil {
		cancel = x.picker.host.Back
	}

	buttons := []fyne.CanvasObject{widget.NewCancelButton(cancel)}
	if x.multiSelect {
		buttons = append(buttons, x.selectAllButton, x.addButton)
	} else if x.confirmButton != nil {
		buttons = append(buttons, x.confirmButton)
	}

	var footer fyne.CanvasObject = widget.DialogButtons(buttons...)
	if x.nameField != nil {
		footer = widget.Column(8, x.nameField, footer)
	}

	return pane.FormLayout(cmp.Or(x.title, i18n.T("files.choose")), cancel, footer, objects...)
}

// maxDisplayedFolders is how many levels of the open folder's path are shown.
const maxDisplayedFolders = 4

// displayPath names a folder from the nearest of the roots down, such as "Tải xuống › Tháng 11", with at most the last
// maxLevels names.
func displayPath(roots []Folder, path string, maxLevels int) string {
	var names []string
	for len(names) < maxLevels {
		if at := slices.IndexFunc(roots, func(f Folder) bool { return filepath.Clean(f.Path) == filepath.Clean(path) }); at >= 0 {
			names = append(names, roots[at].Name)
			break
		}

		parent := filepath.Dir(path)
		if parent == path {
			names = append(names, path)
			break
		}

		names = append(names, filepath.Base(path))
		path = parent
	}

	slices.Reverse(names)
	return strings.Join(names, " › ")
}

// refresh updates the rows and the add button.
func (x *fileBrowserPage) refresh() {
	var rows []table.Row
	if x.listing.ParentPath != "" {
		rows = append(rows, table.Row{
			ID:    "up",
			Cells: []table.Cell{{Text: i18n.T("files.up"), Icon: icons.ArrowUp, Color: theme.AccentColor}},
		})
	}

	for n, p := range x.listing.Folders {
		rows = append(rows, table.Row{
			ID:    "d" + strconv.Itoa(n),
			Cells: []table.Cell{{Text: p.Name, Icon: icons.FolderOpen, Color: theme.AccentColor}},
		})
	}

	for n, f := range x.listing.Files {
		name := table.Cell{
			Text:     f.File.Name,
			Icon:     icons.FileText,
			Checkbox: x.multiSelect,
			Checked:  x.selectedFileIndexes[n],
		}

		rows = append(rows, table.Row{
			ID:          "f" + strconv.Itoa(n),
			Highlighted: name.Checked,
			Cells:       []table.Cell{name, {Text: i18n.FormatFileSize(f.File.Size)}, {Text: datefmt.Date(f.ModifiedAt)}},
		})
	}

	x.list.SetRows(rows)
	count := min(len(x.selectedFiles()), MaxFiles)
	x.addButton.SetLabel(i18n.T("files.choose_file"))

	if count > 0 {
		x.addButton.SetLabel(i18n.N("desk.files_send", count))
	}

	x.addButton.SetEnabled(count > 0)
	x.selectAllButton.SetLabel(i18n.T("files.all"))
	if count > 0 && len(x.selectedFiles()) == len(x.listing.Files) {
		x.selectAllButton.SetLabel(i18n.T("files.deselect"))
	}
}

func (x *fileBrowserPage) onTap(id string) {
	if x.loading {
		return
	}
	if id == "up" {
		x.openFolder(x.listing.ParentPath)
		return
	}

	n, err := strconv.Atoi(id[1:])
	if err != nil {
		return
	}

	switch {
	case id[0] == 'd' && n < len(x.listing.Folders):
		x.openFolder(x.listing.Folders[n].Path)
	case id[0] == 'f' && n < len(x.listing.Files):
		if !x.multiSelect {
			x.onChosen(x.listing.Files[n : n+1])
			return
		}
		x.selectedFileIndexes[n] = !x.selectedFileIndexes[n]
		x.refresh()
	}
}

// toggleSelectAll selects all files of the folder, or none if all are already selected.
func (x *fileBrowserPage) toggleSelectAll() {
	on := len(x.selectedFiles()) < len(x.listing.Files)
	for n := range x.listing.Files {
		x.selectedFileIndexes[n] = on
	}
	x.refresh()
}

func (x *fileBrowserPage) selectedFiles() []FileEntry {
	var out []FileEntry
	for n, f := range x.listing.Files {
		if x.selectedFileIndexes[n] {
			out = append(out, f)
		}
	}
	return out
}

func (x *fileBrowserPage) confirmSelection() { x.onChosen(x.selectedFiles()) }

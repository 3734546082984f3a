package filepicker

import (
	"strconv"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/sortable"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// FileBrowser lists folders on devices that have no native dialog for selecting several files.
type FileBrowser interface {
	// Roots returns the starting folders: the user's own folders, USB sticks and drives. The first one is opened by
	// default.
	Roots() []Folder
	// List returns the contents of a folder. It may block and may be called on any goroutine.
	List(folder string) (Listing, error)
}

// Folder is a directory with its display name.
type Folder struct{ Name, Path string }

// Listing holds the subfolders and supported files of a folder, each sorted by name. Parent is "" for a root folder.
// Truncated is set if the folder has more entries than are listed.
type Listing struct {
	Path, Parent string
	Folders      []Folder
	Files        []FileEntry
	Truncated    bool
}

// FileEntry is a supported file in a Listing.
type FileEntry struct {
	File     admin.File
	Modified time.Time // time of the last change
}

// browsePage is the built-in file chooser.
type browsePage struct {
	picker      *Picker
	source      FileBrowser
	multiSelect bool
	selectAll   bool // select all files when a folder is opened
	onChosen    func([]admin.File)

	listing    Listing
	loading    bool
	loadFailed bool
	selected   map[int]bool // by index in listing.Files
	openSeq    int          // incremented for each folder opened
	list       *sortable.List
	addButton  *widget.Button
}

func (fp *Picker) browse(x *browsePage) {
	x.picker = fp
	x.list = sortable.NewList(fp.host.Lifecycle, nil)
	x.list.OnTap = x.onTap
	x.addButton = widget.NewButton(i18n.T("desk.add_documents"), widget.Filled, x.confirm).WithIcon(icons.Check)
	folder := fp.LastFolder
	if places := x.source.Roots(); folder == "" && len(places) > 0 {
		folder = places[0].Path
	}
	x.loading = true
	fp.host.Push(func() (any, bool) {
		return []any{x.openSeq, x.loading, x.loadFailed, pane.CurrentDisplaySettings()}, true
	}, x.build)
	x.open(folder)
}

// open lists a folder in the background. Taps on the old listing are ignored until it is done.
func (x *browsePage) open(folder string) {
	x.loading, x.loadFailed = true, false
	x.openSeq++
	seq := x.openSeq
	go func() {
		l, err := x.source.List(folder)
		x.picker.host.Lifecycle.Post(func() {
			if x.openSeq != seq {
				return // another folder was opened meanwhile
			}
			x.loading, x.loadFailed = false, err != nil
			if err == nil {
				x.listing, x.selected = l, map[int]bool{}
				x.picker.LastFolder = l.Path
				for n := range l.Files {
					x.selected[n] = x.selectAll
				}
			}
			x.refresh()
			x.picker.host.Stack.Refresh()
			if x.selectAll && x.addButton.Enabled() { // everything is selected, so the user only has to confirm
				pane.Focus(x.picker.host.Stack.Object(), x.addButton)
			}
		})
	}()
}

func (x *browsePage) build() fyne.CanvasObject {
	var places []fyne.CanvasObject
	for _, p := range x.source.Roots() {
		places = append(places, widget.NewButton(p.Name, widget.Outlined, func() { x.open(p.Path) }).WithIcon(icons.FolderOpen))
	}
	objects := []fyne.CanvasObject{widget.Flow(8, places...)}
	switch {
	case x.loading:
		objects = append(objects, widget.NewText(i18n.T("common.loading"), widget.StyleSecondary))
	case x.loadFailed:
		objects = append(objects, widget.NewBanner(widget.BannerError, i18n.T("files.failed"), "", nil))
		fallthrough
	default:
		objects = append(objects, widget.NewText(x.listing.Path, widget.StyleStrong), x.list)
		if len(x.listing.Files) == 0 {
			objects = append(objects, widget.NewText(i18n.T("files.none"), widget.StyleSecondary))
		}
		if x.listing.Truncated {
			objects = append(objects, widget.NewText(i18n.T("files.more"), widget.StyleSecondary))
		}
	}
	fp := x.picker
	buttons := []fyne.CanvasObject{widget.NewButton(i18n.T("common.cancel"), widget.Outlined, fp.host.Back)}
	if x.multiSelect {
		buttons = append(buttons, widget.NewButton(i18n.T("files.all"), widget.Outlined, x.toggleAll), x.addButton)
	}
	return pane.FormLayout(i18n.T("files.choose"), fp.host.Back, widget.Flow(theme.Gap, buttons...), objects...)
}

// refresh updates the rows and the add button.
func (x *browsePage) refresh() {
	var rows []sortable.Row
	row := func(id string, card widget.CardData) {
		card.Compact = true
		rows = append(rows, sortable.Row{ID: id, Card: card})
	}
	if x.listing.Parent != "" {
		row("up", widget.CardData{Badge: widget.Badge{Icon: icons.ArrowUp}, Title: i18n.T("files.up"), ShowChevron: true})
	}
	for n, p := range x.listing.Folders {
		row("d"+strconv.Itoa(n), widget.CardData{Badge: widget.Badge{Icon: icons.FolderOpen}, Title: p.Name, ShowChevron: true})
	}
	for n, f := range x.listing.Files {
		card := widget.CardData{Badge: widget.Badge{Icon: icons.FileText}, Title: f.File.Name, Subtitle: i18n.JoinDots(i18n.Bytes(f.File.Size), i18n.ShortDate(f.Modified)), Selected: x.selected[n]}
		if x.selected[n] {
			card.Badge = widget.Badge{Done: true}
		}
		row("f"+strconv.Itoa(n), card)
	}
	x.list.SetRows(rows, false, false)
	count := min(len(x.selectedFiles()), MaxFiles)
	x.addButton.SetLabel(i18n.N("desk.files_send", count))
	x.addButton.SetEnabled(count > 0)
}

func (x *browsePage) onTap(id string) {
	n, err := strconv.Atoi(id[1:])
	switch {
	case x.loading:
	case id == "up":
		x.open(x.listing.Parent)
	case err != nil:
	case id[0] == 'd' && n < len(x.listing.Folders):
		x.open(x.listing.Folders[n].Path)
	case id[0] == 'f' && n < len(x.listing.Files):
		x.selected[n] = !x.selected[n]
		if !x.multiSelect {
			x.confirm()
			return
		}
		x.refresh()
	}
}

// toggleAll selects all files of the folder, or none if all are already selected.
func (x *browsePage) toggleAll() {
	on := len(x.selectedFiles()) < len(x.listing.Files)
	for n := range x.listing.Files {
		x.selected[n] = on
	}
	x.refresh()
}

func (x *browsePage) selectedFiles() []admin.File {
	var out []admin.File
	for n, f := range x.listing.Files {
		if x.selected[n] {
			out = append(out, f.File)
		}
	}
	return out
}

func (x *browsePage) confirm() {
	files := x.selectedFiles()
	x.picker.host.Back()
	x.onChosen(files)
}

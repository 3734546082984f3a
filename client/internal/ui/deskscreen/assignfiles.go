package deskscreen

import (
	"reflect"
	"slices"
	"strconv"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
)

// fileAssignment is a file and the agenda item that it will be uploaded to.
type fileAssignment struct {
	file admin.File
	item meeting.ItemID // "" if the file is not uploaded
	// replaces is the document of which this file is a new version, or "".
	replaces meeting.DocumentID
	// unmatched is set if neither the number nor the name identified an item.
	unmatched bool
	// duplicate is set if an earlier file has the same name.
	duplicate bool
	// confirmed is set once the user has chosen the item.
	confirmed bool
}

// maxFilesWithoutFilter is the number of files that are visible at a glance, so that no filter for uncertain files is
// needed.
const maxFilesWithoutFilter = 5

// needsReview reports whether the user should check the assignment before uploading.
func (p fileAssignment) needsReview() bool { return !p.confirmed && (p.unmatched || p.duplicate) }

// assignPage lists files before upload, each with its item, which the user can change. Only visible rows are rendered.
type assignPage struct {
	desk      *desk
	files     []fileAssignment
	rejected  []string // names of unsupported files
	overLimit int      // number of files beyond maxFiles

	list          *sortableList
	onlyUncertain bool // list only the files that need review
	changes       int  // counts manual changes
	header        *pane.Component
	footer        *pane.Component
	shownModel    []any
	page          fyne.CanvasObject
	uploadButton  *widget.Button
	itemsByID     map[meeting.ItemID]agenda.ItemRow
}

// openAssignPage shows the item of each file before uploading. Unmatched files go to the item other or, if that is "",
// stay unassigned. rejected holds the names of unsupported files.
func (d *desk) openAssignPage(files []admin.File, other meeting.ItemID, rejected []string) {
	x := &assignPage{desk: d, rejected: rejected, overLimit: max(len(files)-maxFiles, 0), header: pane.NewComponent(), footer: pane.NewComponent()}
	x.matchFiles(files[:min(len(files), maxFiles)], other)
	x.list = newSortableList(d.screen.lifecycle, func() *widget.Scroll { return nil })
	x.list.onTap = func(id string) {
		if n, err := strconv.Atoi(id); err == nil && n < len(x.files) {
			x.pickItem(n)
		}
	}
	x.refresh()
	x.page = pane.FormLayout(i18n.T("desk.files_sort"), d.screen.back, x.footer.Object(), x.header.Object(), x.list)
	d.screen.stack.Push(pane.Page{Object: x.page, Refresh: x.refresh, Focus: x.uploadButton})
}

// matchFiles finds the item for each file. A file with the same name and size as an earlier one is not uploaded unless
// the user assigns it.
func (x *assignPage) matchFiles(files []admin.File, other meeting.ItemID) {
	find := newFileMatcher(x.desk.view.Items, x.desk.screen.listEntries(roster.ListDocuments))
	sizes := map[string][]int64{}
	for _, f := range files {
		p := fileAssignment{file: f, item: find.itemForFile(f)}
		if p.item == "" {
			p.item, p.unmatched = other, true
		}
		name := strings.ToLower(f.Name)
		p.duplicate = len(sizes[name]) > 0
		if f.Size >= 0 && slices.Contains(sizes[name], f.Size) {
			p.item, p.unmatched = "", false
		}
		sizes[name] = append(sizes[name], f.Size)
		p.file.Title, p.file.Kind = titleFromFileName(f.Name), find.guessKind(f.Name)
		x.files = append(x.files, p)
	}
}

// findItem returns the current state of an agenda item.
func (x *assignPage) findItem(id meeting.ItemID) (agenda.ItemRow, bool) {
	i, ok := x.itemsByID[id]
	return i, ok
}

// counts returns how many files would be uploaded and how many need review.
func (x *assignPage) counts() (sent, uncertain int) {
	for _, f := range x.files {
		if _, ok := x.findItem(f.item); ok {
			sent++
		}
		if f.needsReview() {
			uncertain++
		}
	}
	return sent, uncertain
}

// refresh updates the page and reports whether it should stay open.
func (x *assignPage) refresh() bool {
	d := x.desk
	model := []any{x.changes, x.onlyUncertain, itemSummaries(d.view), currentDisplaySettings()}
	if reflect.DeepEqual(x.shownModel, model) {
		return d.view.CanEdit
	}
	x.shownModel = model
	x.itemsByID = make(map[meeting.ItemID]agenda.ItemRow, len(d.view.Items))
	for _, i := range d.view.Items {
		x.itemsByID[i.ID] = i
	}
	sent, uncertain := x.counts()
	x.onlyUncertain = x.onlyUncertain && uncertain > 0
	built := x.header.Show([]any{uncertain, x.onlyUncertain}, func() fyne.CanvasObject { return x.buildHeader(uncertain) })
	built = x.footer.Show(sent, func() fyne.CanvasObject { return x.buildFooter(sent) }) || built
	var rows []listRow
	for n, f := range x.files {
		if !x.onlyUncertain || f.needsReview() {
			rows = append(rows, listRow{treeNode: treeNode{id: strconv.Itoa(n)}, card: x.card(f)})
		}
	}
	x.list.setRows(rows, false, false)
	if x.page != nil && built {
		x.page.Refresh()
	}
	return d.view.CanEdit
}

func (x *assignPage) buildHeader(uncertain int) fyne.CanvasObject {
	objects := []fyne.CanvasObject{widget.NewText(i18n.T("desk.files_help"), widget.StyleSecondary)}
	if len(x.rejected) > 0 {
		objects = append(objects, widget.NewBanner(widget.BannerNotice, unsupportedFilesText(x.rejected), "", nil))
	}
	if x.overLimit > 0 {
		objects = append(objects, widget.NewBanner(widget.BannerNotice, i18n.T("desk.files_over", i18n.Number(maxFiles), i18n.Number(x.overLimit)), "", nil))
	}
	if uncertain > 0 && uncertain < len(x.files) && len(x.files) > maxFilesWithoutFilter {
		at := map[bool]int{true: 1}[x.onlyUncertain]
		objects = append(objects, input.NewChoice([]string{i18n.T("desk.files_all", i18n.Number(len(x.files))), i18n.T("desk.files_odd", i18n.Number(uncertain))}, at, func(n int) {
			x.onlyUncertain = n == 1
			x.desk.screen.Refresh()
		}))
	}
	return widget.Column(theme.Gap, objects...)
}

func (x *assignPage) buildFooter(sent int) fyne.CanvasObject {
	x.uploadButton = widget.NewButton("", widget.Filled, x.upload).WithIcon(icons.Upload).WithPressGuard() // the key press that opened the page must not start the upload
	x.uploadButton.SetLabel(i18n.N("desk.files_send", sent))
	x.uploadButton.SetEnabled(sent > 0)
	return widget.Flow(theme.Gap, widget.NewButton(i18n.T("common.cancel"), widget.Outlined, x.desk.screen.back), x.uploadButton)
}

func (x *assignPage) card(f fileAssignment) widget.CardData {
	data := widget.CardData{Badge: widget.Badge{Icon: icons.X}, Title: f.file.Name, Subtitle: i18n.T("desk.file_none"), Chevron: true}
	if f.unmatched {
		data.Badge.Icon, data.Subtitle = icons.Info, i18n.T("desk.file_unknown")
	}
	size := ""
	if f.file.Size >= 0 {
		size = i18n.Bytes(f.file.Size)
	}
	chip := func(word string, kind widget.ChipKind) {
		data.Chips = append(data.Chips, widget.NewChip(i18n.T(word), kind))
	}
	if i, ok := x.findItem(f.item); ok {
		data.Badge = widget.Badge{Text: i.Number}
		data.Subtitle = joinNonEmpty("\n", i18n.T("desk.item_line", i.Number, truncateTitle(itemTitle(i))), joinWithDot(f.file.Kind, size))
		if f.unmatched {
			chip("desk.file_unknown", widget.ChipNotice)
		}
		if documentWithFileName(i, f.file.Name) != "" {
			chip("desk.file_new_version", widget.ChipAccent)
		}
	}
	if f.duplicate {
		chip("desk.file_twice", widget.ChipNotice)
	}
	return data
}

// truncateTitle shortens a long title, so that hundreds of files are easy to scan. The item picker shows the full
// title.
func truncateTitle(title string) string {
	const limit = 120
	letters := []rune(title)
	if len(letters) <= limit {
		return title
	}
	cut := limit
	for cut > limit/2 && letters[cut] != ' ' {
		cut--
	}
	return string(letters[:cut]) + "…"
}

// documentWithFileName returns the item's document that was uploaded under the given file name, or "". A file of that
// name becomes its new version.
func documentWithFileName(i agenda.ItemRow, name string) meeting.DocumentID {
	at := slices.IndexFunc(i.Documents, func(d agenda.DocumentRow) bool { return strings.EqualFold(d.Name, name) })
	if at < 0 {
		return ""
	}
	return i.Documents[at].ID
}

// pickItem lets the user select the item for file n.
func (x *assignPage) pickItem(n int) {
	d, s := x.desk, x.desk.screen
	take := func(item meeting.ItemID) {
		x.files[n].item, x.files[n].unmatched, x.files[n].confirmed = item, false, true
		x.changes++
		s.back()
		s.Refresh()
	}
	list := newSortableList(s.lifecycle, func() *widget.Scroll { return nil })
	list.onTap = func(id string) { take(meeting.ItemID(strings.TrimPrefix(id, "-"))) }
	show := func() {
		rows := []listRow{{treeNode: treeNode{id: "-"}, card: widget.CardData{Badge: widget.Badge{Icon: icons.X}, Title: i18n.T("desk.file_none"), Selected: x.files[n].item == "", Compact: true}}}
		for _, i := range d.view.Items {
			if i.Readable {
				rows = append(rows, listRow{treeNode: treeNode{id: string(i.ID)}, card: widget.CardData{Badge: widget.Badge{Text: i.Number}, Title: itemTitle(i), Selected: i.ID == x.files[n].item, Compact: true}})
			}
		}
		list.setRows(rows, false, false)
	}
	shown := itemSummaries(d.view)
	show()
	page := pane.FormLayout(i18n.T("desk.files_to"), s.back, nil, widget.NewText(x.files[n].file.Name, widget.StyleHeading), list)
	s.stack.Push(pane.Page{Object: page, Refresh: func() bool {
		if now := itemSummaries(d.view); !slices.Equal(now, shown) {
			shown = now
			show()
		}
		return d.view.CanEdit
	}})
}

// itemSummary holds the fields of an item that the assignment page depends on.
type itemSummary struct {
	id            meeting.ItemID
	number, title string
	readable      bool
	documents     int
}

func itemSummaries(v admin.EditorView) []itemSummary {
	out := make([]itemSummary, len(v.Items))
	for n, i := range v.Items {
		out[n] = itemSummary{i.ID, i.Number, itemTitle(i), i.Readable, len(i.Documents)}
	}
	return out
}

// upload closes the page and uploads the files as assigned.
func (x *assignPage) upload() {
	d := x.desk
	files := slices.Clone(x.files)
	for n, f := range files {
		if i, ok := x.findItem(f.item); ok {
			files[n].replaces = documentWithFileName(i, f.file.Name)
		}
	}
	d.screen.back()
	d.uploadFiles(files)
}

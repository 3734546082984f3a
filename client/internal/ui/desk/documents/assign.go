package documents

import (
	"slices"
	"strconv"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/desk/filematch"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/filepicker"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
)

// fileAssignment is a file and the agenda item that it will be uploaded to.
type fileAssignment struct {
	file desk.File
	item meeting.ItemID // "" if the file is not uploaded
	// replacedDocument is the document of which this file is a new version, or "".
	replacedDocument meeting.DocumentID
	// hasNoMatchingItem is true if the file name matches neither the number nor the title of any agenda item.
	hasNoMatchingItem bool
	// contradictsNumber is true if the file seems to be numbered without the opening words of the agenda.
	contradictsNumber bool
	// isKeptInRestrictedItem is true if the name points to another item than the restricted one that the user chose.
	isKeptInRestrictedItem bool
	// isDuplicate is true if a file earlier in the list has the same name as this file.
	isDuplicate bool
	// isItemChosenByUser is set once the user has chosen the item.
	isItemChosenByUser bool
}

// maxFilesWithoutReviewFilter is the largest number of files for which the page hides the "needs review" filter.
const maxFilesWithoutReviewFilter = 5

// needsReview reports whether the user should check the assignment before uploading.
func (p fileAssignment) needsReview() bool {
	isDoubtful := p.hasNoMatchingItem || p.contradictsNumber || p.isKeptInRestrictedItem || p.isDuplicate
	return isDoubtful && !p.isItemChosenByUser
}

// fileAssignmentPage lists files before upload, each with its item, which the user can change. Only visible rows are
// rendered.
type fileAssignmentPage struct {
	section           *Section
	files             []fileAssignment
	rejectedFileNames []string // names of unsupported files
	filesOverLimit    int      // number of files beyond MaxFiles

	table                 *table.Table
	showOnlyFilesToReview bool // list only the files that need review
	manualChangeCount     int  // counts manual changes
	header                *pane.Component
	footer                *pane.Component
	list                  *pane.Component // only tracks the table's model
	page                  fyne.CanvasObject
	uploadButton          *widget.Button
	itemsByID             map[meeting.ItemID]agenda.ItemRow
}

// openFileAssignmentPage opens a page on which the user checks, before the upload, which agenda item each file goes to.
// A file that matches no item goes to fallbackItem, or stays unassigned if fallbackItem is "". rejectedNames holds the
// names of unsupported files.
func (d *Section) openFileAssignmentPage(files []desk.File, fallbackItem meeting.ItemID, rejectedNames []string) {
	x := &fileAssignmentPage{
		section:           d,
		rejectedFileNames: rejectedNames,
		filesOverLimit:    max(len(files)-filepicker.MaxFiles, 0),
		list:              pane.NewComponent(),
		header:            pane.NewComponent(),
		footer:            pane.NewComponent(),
	}

	x.matchFiles(files[:min(len(files), filepicker.MaxFiles)], fallbackItem)
	x.table = table.New(
		table.Column{Title: i18n.T("desk.column_file"), Width: 220, Stretch: 2},
		table.Column{Title: i18n.T("desk.files_to"), Width: 260, Stretch: 3},
		table.Column{Title: i18n.T("desk.column_notes"), Width: 200, Stretch: 1, Wraps: true},
	)

	x.table.OnSelectionChanged = func() {}
	x.refresh()
	x.page = pane.WideLayout(i18n.T("desk.files_sort"), d.host.Back, x.footer.Object(), x.header.Object(), x.table)
	d.host.Push(&pane.Page{Object: x.page, Load: x.load, Focus: x.uploadButton})
}

// matchFiles finds the agenda item for each file. If two files have equal names and sizes, the second file is uploaded
// only if the user assigns it to an item by hand.
func (x *fileAssignmentPage) matchFiles(files []desk.File, fallbackItem meeting.ItemID) {
	find := filematch.New(
		x.section.meeting.View.Items,
		x.section.env.RoomAdmin.People().SuggestionEntries(roster.ListOfDocumentKinds),
	)
	renumbered := find.WithoutFormalities(files)
	sizes := map[string][]int64{}
	for _, f := range files {
		p := fileAssignment{file: f, item: find.ItemForFile(f)}
		isRestricted := slices.ContainsFunc(find.Items(), func(i agenda.ItemRow) bool { return i.ID == p.item && i.Restricted })
		if renumbered != nil { // a file that is numbered for a restricted item is not moved to where more people read it
			other := renumbered.ItemForFile(f)
			p.contradictsNumber = other != p.item && other != ""
			if p.contradictsNumber && !isRestricted {
				p.item = other
			}
		}

		if chosen, _ := x.section.meeting.FindItem(fallbackItem); chosen.Restricted {
			// a number in a file name may be a position within this item
			p.contradictsNumber = false
			p.isKeptInRestrictedItem = p.item != "" && p.item != fallbackItem
			p.item = fallbackItem
		}

		if p.item == "" {
			p.item = fallbackItem
			p.hasNoMatchingItem = true
		}

		name := strings.ToLower(f.Name)
		p.isDuplicate = len(sizes[name]) > 0
		if f.Size >= 0 && slices.Contains(sizes[name], f.Size) {
			p.item = ""
			p.hasNoMatchingItem = false
		}

		sizes[name] = append(sizes[name], f.Size)
		p.file.Title = filematch.TitleFromFileName(f.Name)
		p.file.Kind = find.GuessDocumentKind(f.Name)
		x.files = append(x.files, p)
	}
}

// findItem returns the current state of an agenda item.
func (x *fileAssignmentPage) findItem(id meeting.ItemID) (agenda.ItemRow, bool) {
	i, ok := x.itemsByID[id]
	return i, ok
}

// countFilesToUploadAndReview returns how many files would be uploaded and how many need review.
func (x *fileAssignmentPage) countFilesToUploadAndReview() (uploadCount, reviewCount int) {
	for _, f := range x.files {
		if _, ok := x.findItem(f.item); ok {
			uploadCount++
		}
		if f.needsReview() {
			reviewCount++
		}
	}

	return uploadCount, reviewCount
}

// assignmentList is the model of the table. The files themselves cannot be compared, so it counts their changes.
type assignmentList struct {
	items             []agendaItemSummary
	onlyFilesToReview bool
	manualChangeCount int
}

// reviewFilter is the model of the header.
type reviewFilter struct {
	count int // of the files that need review
	isOn  bool
}

func (x *fileAssignmentPage) load() (any, bool) {
	x.refresh()
	return nil, x.section.meeting.View.CanEdit
}

func (x *fileAssignmentPage) refresh() {
	v := x.section.meeting.View
	x.itemsByID = make(map[meeting.ItemID]agenda.ItemRow, len(v.Items))
	for _, i := range v.Items {
		x.itemsByID[i.ID] = i
	}

	uploadCount, reviewCount := x.countFilesToUploadAndReview()
	x.showOnlyFilesToReview = x.showOnlyFilesToReview && reviewCount > 0
	filter := reviewFilter{count: reviewCount, isOn: x.showOnlyFilesToReview}
	x.header.RebuildIfChanged(filter, func() fyne.CanvasObject { return x.buildHeader(filter) })
	x.footer.RebuildIfChanged(uploadCount, func() fyne.CanvasObject { return x.buildFooter(uploadCount) })

	list := assignmentList{items: agendaItemSummaries(v), onlyFilesToReview: filter.isOn, manualChangeCount: x.manualChangeCount}
	changed := x.list.RebuildIfChanged(list, func() fyne.CanvasObject {
		x.table.SetRows(x.rows(list))
		return nil
	})
	if changed && x.page != nil {
		x.page.Refresh()
	}
}

func (x *fileAssignmentPage) buildHeader(filter reviewFilter) fyne.CanvasObject {
	objects := []fyne.CanvasObject{widget.NewText(i18n.T("desk.files_help"), widget.StyleSecondary)}
	if len(x.rejectedFileNames) > 0 {
		objects = append(objects, widget.NewBanner(widget.BannerNotice, unsupportedFilesText(x.rejectedFileNames), "", nil))
	}

	if x.filesOverLimit > 0 {
		objects = append(objects, widget.NewBanner(
			widget.BannerNotice,
			i18n.T("desk.files_over", i18n.FormatNumber(filepicker.MaxFiles), i18n.FormatNumber(x.filesOverLimit)),
			"",
			nil,
		))
	}

	if filter.count > 0 && filter.count < len(x.files) && len(x.files) > maxFilesWithoutReviewFilter {
		at := map[bool]int{true: 1}[filter.isOn]
		objects = append(objects,
			input.NewChoice(
				[]string{
					i18n.T("desk.files_all", i18n.FormatNumber(len(x.files))),
					i18n.T("desk.files_odd", i18n.FormatNumber(filter.count)),
				},
				at,
				func(n int) {
					x.showOnlyFilesToReview = n == 1
					x.section.host.Refresh()
				},
			),
		)
	}

	return widget.Column(theme.Gap, objects...)
}

func (x *fileAssignmentPage) buildFooter(uploadCount int) fyne.CanvasObject {
	// the key press that opened the page must not start the upload
	x.uploadButton = widget.NewButton("", widget.ButtonFilled, x.upload).WithIcon(icons.Upload).WithDoubleTapGuard()
	x.uploadButton.SetLabel(i18n.N("desk.files_send", uploadCount))
	x.uploadButton.SetEnabled(uploadCount > 0)
	return widget.DialogButtons(widget.NewCancelButton(x.section.host.Back), x.uploadButton)
}

// rows returns a row for each listed file, with a drop-down of the agenda items.
func (x *fileAssignmentPage) rows(list assignmentList) (rows []table.Row) {
	ids := []meeting.ItemID{""}
	labels := []string{i18n.T("desk.file_none")}
	for _, i := range list.items {
		if i.userMayRead {
			ids = append(ids, i.id)
			labels = append(labels, i18n.T("desk.item_line", i.number, truncateTitle(i.title)))
		}
	}

	for n, f := range x.files {
		if list.onlyFilesToReview && !f.needsReview() {
			continue
		}
		at := max(slices.Index(ids, f.item), 0)
		item := table.Cell{Text: labels[at], Options: labels, OnChoose: func(option int) { x.assign(n, ids[option]) }}
		if at == 0 {
			item.Color = theme.SecondaryTextColor
		}
		rows = append(rows, table.Row{ID: strconv.Itoa(n), Cells: []table.Cell{{Text: f.file.Name}, item, x.notesCell(f)}})
	}

	return rows
}

// notesCell shows what the user should know about a file, or else its kind and size.
func (x *fileAssignmentPage) notesCell(f fileAssignment) table.Cell {
	var notes []string
	if f.hasNoMatchingItem {
		notes = append(notes, i18n.T("desk.file_unknown"))
	}
	if i, ok := x.findItem(f.item); ok && documentWithFileName(i, f.file.Name) != "" {
		notes = append(notes, i18n.T("desk.file_new_version"))
	}
	if f.contradictsNumber && !f.isItemChosenByUser {
		notes = append(notes, i18n.T("desk.file_other_number"))
	}
	if f.isKeptInRestrictedItem && !f.isItemChosenByUser {
		notes = append(notes, i18n.T("desk.file_kept_restricted"))
	}

	if f.isDuplicate {
		notes = append(notes, i18n.T("desk.file_twice"))
	}
	if len(notes) > 0 {
		return table.Cell{Text: i18n.JoinWithDots(notes...), Color: theme.NoticeColor}
	}

	size := ""
	if f.file.Size >= 0 {
		size = i18n.FormatFileSize(f.file.Size)
	}

	return table.Cell{Text: i18n.JoinWithDots(f.file.Kind, size), Color: theme.SecondaryTextColor}
}

// assign sets the item of a file. If the file is ticked, it sets the item of all ticked files.
func (x *fileAssignmentPage) assign(fileIndex int, item meeting.ItemID) {
	rows := x.table.Selection()
	if id := strconv.Itoa(fileIndex); slices.Contains(rows, id) {
		x.table.SetSelection()
	} else {
		rows = []string{id}
	}

	for _, id := range rows {
		n, _ := strconv.Atoi(id)
		x.files[n].item = item
		x.files[n].hasNoMatchingItem = false
		x.files[n].isItemChosenByUser = true
	}

	x.manualChangeCount++
	x.section.host.Refresh()
}

// truncateTitle shortens a long title, so that hundreds of files are easy to scan.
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

// documentWithFileName returns the agenda item's document that was uploaded with the given file name, or "" if there is
// none. Uploading another file with this name creates a new version of that document.
func documentWithFileName(i agenda.ItemRow, name string) meeting.DocumentID {
	at := slices.IndexFunc(i.Documents, func(d agenda.DocumentRow) bool { return strings.EqualFold(d.FileName, name) })
	if at < 0 {
		return ""
	}
	return i.Documents[at].ID
}

// agendaItemSummary holds the fields of an item that the assignment page depends on.
type agendaItemSummary struct {
	id            meeting.ItemID
	number, title string
	userMayRead   bool
	documentCount int
}

func agendaItemSummaries(v desk.MeetingEditorView) []agendaItemSummary {
	out := make([]agendaItemSummary, len(v.Items))
	for n, i := range v.Items {
		out[n] = agendaItemSummary{
			id:            i.ID,
			number:        i.Number,
			title:         display.ItemTitle(i),
			userMayRead:   i.CanReadDocuments,
			documentCount: len(i.Documents),
		}
	}
	return out
}

// upload closes the page and uploads the files as assigned.
func (x *fileAssignmentPage) upload() {
	d := x.section
	files := slices.Clone(x.files)
	for n, f := range files {
		if i, ok := x.findItem(f.item); ok {
			files[n].replacedDocument = documentWithFileName(i, f.file.Name)
		}
	}

	d.host.Back()
	d.uploadFiles(files)
}

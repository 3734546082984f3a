// Package documents is the part of the meeting editor that handles files. It shows an agenda item's documents and
// uploads, matches file names to items, and handles documents that other organisational units submit. Section is the
// main type.
package documents

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/desk/filematch"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/desk/meetingedit"
	"phonghop/client/internal/ui/filepicker"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
)

// Section provides the rows, details and actions of a meeting's documents. Use it only on the main goroutine.
type Section struct {
	host            *pane.Host
	meeting         *meetingedit.Session
	env             shell.Env
	picker          *filepicker.Picker
	showItem        func(meeting.ItemID)
	uploads         *uploadTracker
	unreadable      map[string]bool // hashes whose signatures could not be loaded; they are requested again after reconnecting
	wasLive         bool
	announcedStamps []string // IDs of uploads
}

// New creates the section for a meeting. showItem selects an item in the editor.
func New(m *meetingedit.Session, showItem func(meeting.ItemID)) *Section {
	d := &Section{
		host:       m.Host,
		meeting:    m,
		env:        m.Env,
		picker:     filepicker.New(m.Host, m.Env.Shell.Files),
		showItem:   showItem,
		unreadable: map[string]bool{},
	}

	d.uploads = &uploadTracker{
		host:                m.Host,
		service:             m.Env.MeetingAdmin,
		rowsByID:            map[string]*widget.ProgressRow{},
		fileSizesByUploadID: map[string]int64{},
		totalProgressRow:    widget.NewProgressRow(icons.Upload, i18n.T("desk.all_title")),
	}

	return d
}

// UpdateUploads updates the progress rows in place. Call it after the meeting's view was reloaded.
func (d *Section) UpdateUploads() {
	d.uploads.update(d.meeting.View.Uploads)
	d.announceSecrecyStamp()
}

// TotalProgressRow returns the row with the combined progress of all uploads, or nil if there are too few to need one.
func (d *Section) TotalProgressRow() fyne.CanvasObject {
	if !d.uploads.showsTotalProgress() {
		return nil
	}
	return d.uploads.totalProgressRow
}

// ItemNotices is what needs attention among an item's documents: submissions, uploads and proposed names.
type ItemNotices struct {
	item           meeting.ItemID
	uploads        []uploadModel // their rows are updated in place
	submissions    desk.ItemSubmissionsRow
	proposals      []nameProposal
	lacksDocuments bool
}

// ItemNotices returns the current notices of an item.
func (d *Section) ItemNotices(item meeting.ItemID) ItemNotices {
	i, _ := d.meeting.FindItem(item)
	return ItemNotices{
		item:           item,
		uploads:        d.uploads.model(item),
		submissions:    d.submissionsOf(item),
		proposals:      d.nameProposals(item),
		lacksDocuments: d.MissingCell(i).IsChip,
	}
}

// BuildItemNotices draws the notices of an item.
func (d *Section) BuildItemNotices(n ItemNotices) (objects []fyne.CanvasObject) {
	for _, p := range n.submissions.AwaitingReview { // first, because someone is waiting for a decision
		objects = append(objects, d.submissionPanel(n.item, p))
	}
	objects = append(objects, d.uploads.buildProgressRows(n.item)...)
	for _, p := range n.proposals {
		objects = append(objects, d.proposalPanel(n.item, p))
	}
	return append(objects, d.buildDocumentPreparerLines(n)...)
}

// AddMenu returns the ways to add documents to an item, or nothing if the user may not.
func (d *Section) AddMenu(i agenda.ItemRow) (out []widget.MenuItem) {
	v := d.meeting.View
	add := func(isOffered bool, icon icons.Name, key string, run func()) {
		if isOffered && v.CanAttachDocuments && i.CanReadDocuments {
			out = append(out, widget.MenuItem{Icon: icon, Label: i18n.T(key), Run: run})
		}
	}

	attach := func(files []desk.File) { d.attachPicked(i, files) }
	add(true, icons.Upload, "desk.add_documents", func() { d.picker.PickFiles(true, attach) })
	add(v.CanEdit && d.picker.Dialogs.CanPickFolder(), icons.FolderOpen, "desk.add_folder", func() { d.attachFolder(i.ID) })
	add(d.env.Library.HasShelves(), icons.BookOpen, "library.attach", func() { d.openLibraryPicker(i) })
	add(!v.IsUnitDraft, icons.Lock, "handling.add", func() { d.addConfidentialFiles(i.ID) })
	add(v.CanEdit, icons.UserCheck, "approving.ask", func() { d.openDocumentRequestForm(i) })

	return out
}

func (d *Section) attachPicked(i agenda.ItemRow, files []desk.File) {
	switch {
	case slices.ContainsFunc(files, func(f desk.File) bool { return desk.IsZip(f.Name) }):
		d.unpackAndUploadFiles(files, nil, i.ID)
	case d.mayBelongElsewhere(i, files):
		d.openFileAssignmentPage(files, i.ID, nil)
	default:
		d.attachFiles(i.ID, files)
	}
}

// mayBelongElsewhere reports whether to propose other items for the files that the user picked for item i.
func (d *Section) mayBelongElsewhere(i agenda.ItemRow, files []desk.File) bool {
	switch {
	case len(files) == 0 || !d.meeting.View.CanEdit:
		return false
	case i.Restricted: // never propose another item for files that the user picked for a restricted one
		return false
	case i.Kind == meeting.ItemOther: // the opening words are selected at first, and seldom have documents
		return true
	}
	return len(files) > 1 && d.anyNamesAnotherItem(files, i.ID)
}

func (d *Section) attachFolder(item meeting.ItemID) {
	d.picker.PickFolder(func(files []desk.File) {
		d.picker.UnpackArchives(files, nil, func(files []desk.File, rejected []string, problem string) {
			d.meeting.Notice = problem
			if len(files) > 0 {
				d.openFileAssignmentPage(files, item, rejected)
			}
		})
	})
}

// anyNamesAnotherItem reports whether the name of a file points to an agenda item other than the given one.
func (d *Section) anyNamesAnotherItem(files []desk.File, item meeting.ItemID) bool {
	matcher := filematch.New(d.meeting.View.Items, nil)
	return slices.ContainsFunc(files, func(f desk.File) bool {
		named := matcher.ItemForFileName(f.Name)
		return named != "" && named != item
	})
}

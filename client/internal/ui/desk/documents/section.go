// Package documents is the part of the meeting editor that handles files. It shows an agenda item's documents and
// uploads, matches file names to items, and handles documents that other organisational units submit. Section is the
// main type.
package documents

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/desk/filematch"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/desk/meetingedit"
	"phonghop/client/internal/ui/filepicker"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	desks "phonghop/shared/domain/secretariat"
	"phonghop/shared/letterhead"
	"phonghop/shared/protocol"
)

// Services holds the feature services that the package uses.
type Services struct {
	MeetingAdmin MeetingAdmin
	Reader       Reader
	RoomAdmin    RoomAdmin
	Library      Library
}

// MeetingAdmin is implemented by desk.MeetingService.
type MeetingAdmin interface {
	AttachFile(meetingID string, item meeting.ItemID, f desk.File) (uploadID string)
	ReplaceFile(meetingID string, item meeting.ItemID, doc meeting.DocumentID, f desk.File) (uploadID string)
	CancelUpload(uploadID string)
	RetryUpload(uploadID string)
	AcceptSubmission(meetingID string, item meeting.ItemID, submission desks.SubmissionID, title, kind string) error
	FindDocument(meetingID string, item meeting.ItemID, doc meeting.DocumentID) (meeting.Document, bool)
	RestoreDocument(meetingID string, item meeting.ItemID, doc meeting.Document, before meeting.DocumentID) error
	RotatePages(meetingID string, item meeting.ItemID, doc meeting.DocumentID, pages []int, degrees int, done func(error))
}

// Reader is implemented by reader.Service.
type Reader interface {
	Signatures(meetingID string, item meeting.ItemID, hash string) (signatures []protocol.Signature, err error)
	Letterhead(meetingID string, item meeting.ItemID, hash string) letterhead.Letterhead
	Recognition(meetingID string, item meeting.ItemID, hash string) protocol.Recognition
}

// RoomAdmin is implemented by admin.RoomService.
type RoomAdmin interface{ People() admin.PeopleView }

// Options connects a Section to the editor around it.
type Options struct {
	FilePicker *filepicker.Picker
	// OnSelectItem is called to show an item.
	OnSelectItem func(meeting.ItemID)
	// OnOpenDocument opens a document in the reader. It may be nil.
	OnOpenDocument func(meetingID string, item meeting.ItemID, doc meeting.DocumentID)
	// OnOpenLog shows the audit records of a file. It may be nil, and is offered while MayReadLog is true.
	OnOpenLog  func(title, hash string)
	MayReadLog func() bool
	// OnOpenFile opens a submission in the reader.
	OnOpenFile func(title string, file session.DocumentRef)
}

// Section provides the rows, details and actions of a meeting's documents. Use it only on the main goroutine.
type Section struct {
	host            *pane.Host
	meeting         *meetingedit.Session
	services        Services
	options         Options
	uploads         *uploadTracker
	unreadable      map[string]bool // hashes whose signatures could not be loaded; they are requested again after reconnecting
	wasLive         bool
	announcedStamps []string // IDs of uploads
}

// New creates the section for a meeting.
func New(m *meetingedit.Session, services Services, options Options) *Section {
	d := &Section{host: m.Host, meeting: m, services: services, options: options, unreadable: map[string]bool{}}
	d.uploads = &uploadTracker{
		host:                m.Host,
		service:             services.MeetingAdmin,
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

// ItemModel returns everything that BuildItemNotices depends on.
func (d *Section) ItemModel(item meeting.ItemID) any {
	i, _ := d.meeting.FindItem(item)
	return []any{d.uploads.model(item), d.submissionsOf(item), d.nameProposals(item), d.MissingCell(i).Text}
}

// BuildItemNotices returns what needs attention among an item's documents: submissions, uploads and proposed names.
func (d *Section) BuildItemNotices(item meeting.ItemID) (objects []fyne.CanvasObject) {
	for _, p := range d.submissionsOf(item).AwaitingReview { // first, because someone is waiting for a decision
		objects = append(objects, d.submissionPanel(item, p))
	}
	objects = append(objects, d.uploads.buildProgressRows(item)...)
	for _, p := range d.nameProposals(item) {
		objects = append(objects, d.proposalPanel(item, p))
	}
	return append(objects, d.buildDocumentPreparerLines(item)...)
}

// AddMenu returns the ways to add documents to an item, or nothing if the user may not.
func (d *Section) AddMenu(i agenda.ItemRow) (out []widget.MenuItem) {
	v := d.meeting.View
	picker := d.options.FilePicker
	add := func(isOffered bool, icon icons.Name, key string, run func()) {
		if isOffered && v.CanAttachDocuments && i.CanReadDocuments {
			out = append(out, widget.MenuItem{Icon: icon, Label: i18n.T(key), Run: run})
		}
	}

	attach := func(files []desk.File) { d.attachPicked(i, files) }
	add(true, icons.Upload, "desk.add_documents", func() { picker.PickFiles(true, attach) })
	add(v.CanEdit && picker.Chooser.CanPickFolder(), icons.FolderOpen, "desk.add_folder", func() { d.attachFolder(i.ID) })
	add(d.services.Library.HasShelves(), icons.BookOpen, "library.attach", func() { d.openLibraryPicker(i) })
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
	d.options.FilePicker.PickFolder(func(files []desk.File) {
		d.options.FilePicker.UnpackArchives(files, nil, func(files []desk.File, rejected []string, problem string) {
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

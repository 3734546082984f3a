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
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/letterhead"
	"phonghop/client/internal/ui/deskscreen/meetingedit"
	"phonghop/client/internal/ui/filepicker"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/progress"
	"phonghop/client/internal/ui/kit/sortable"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	desks "phonghop/shared/domain/secretariat"
	"phonghop/shared/protocol"
)

// Services holds the feature services that the package uses.
type Services struct {
	MeetingAdmin MeetingAdmin
	Reader       Reader
	RoomAdmin    RoomAdmin
	Library      Library
}

// MeetingAdmin is implemented by admin.MeetingService.
type MeetingAdmin interface {
	AttachFile(meetingID string, item meeting.ItemID, f admin.File) (uploadID string)
	ReplaceFile(meetingID string, item meeting.ItemID, doc meeting.DocumentID, f admin.File) (uploadID string)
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
	// SelectedItemScroll returns the scroll container around the selected item, or nil if the item has its own page.
	SelectedItemScroll func() *widget.Scroll
	// OnSelectItem is called to show an item.
	OnSelectItem func(meeting.ItemID)
	// OnOpenDocument opens a document in the reader. It may be nil.
	OnOpenDocument func(meetingID string, item meeting.ItemID, doc meeting.DocumentID)
	// OnOpenFile opens a submission in the reader.
	OnOpenFile func(title string, file session.DocumentRef)
}

// Section shows the documents of a meeting's selected item. Use it only on the main goroutine.
type Section struct {
	// DocumentList holds the documents of the selected item.
	DocumentList *sortable.List
	// AddFilesButton adds files to the selected item. It is nil until an item that accepts files has been shown.
	AddFilesButton *widget.Button

	host            *pane.Host
	meeting         *meetingedit.Session
	services        Services
	options         Options
	uploads         *uploadTracker
	shownDocuments  documentListModel // what List currently displays
	announcedStamps []string          // IDs of uploads
}

// New creates the section for a meeting.
func New(m *meetingedit.Session, services Services, options Options) *Section {
	d := &Section{host: m.Host, meeting: m, services: services, options: options}
	d.uploads = &uploadTracker{host: m.Host, service: services.MeetingAdmin, rowsByID: map[string]*progress.Row{}, fileSizesByUploadID: map[string]int64{},
		totalProgressRow: progress.NewRow(icons.Upload, i18n.T("desk.all_title"))}
	d.DocumentList = sortable.NewList(m.Host.Lifecycle, options.SelectedItemScroll)
	d.DocumentList.OnTap = func(id string) { d.openDocument(m.SelectedItemID, meeting.DocumentID(id)) }
	d.DocumentList.OnMove = func(id string, to sortable.DropTarget) { d.moveDocument(m.SelectedItemID, meeting.DocumentID(id), to) }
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

// Model returns the uploads, submissions and proposed names of an item. When this data changes, the caller must call Objects again.
func (d *Section) Model(item meeting.ItemID) any {
	return []any{d.uploads.model(item), d.submissionsOf(item), d.nameProposals(item), d.services.Library.HasShelves()}
}

// BuildItemDocumentWidgets builds the submissions, documents and uploads of the selected item i, and the controls that
// add files.
func (d *Section) BuildItemDocumentWidgets(i agenda.ItemRow) (objects []fyne.CanvasObject) {
	for _, p := range d.submissionsOf(i.ID).AwaitingReview { // submissions come first, because someone is waiting for a decision
		objects = append(objects, d.submissionPanel(i.ID, p))
	}
	objects = append(objects, widget.Divider(), widget.NewText(i18n.JoinWithDots(i18n.T("desk.documents"), i18n.FormatNumber(len(i.Documents))), widget.StyleCardTitle))
	if len(i.Documents) > 0 {
		objects = append(objects, d.DocumentList)
	}
	for _, p := range d.nameProposals(i.ID) {
		objects = append(objects, d.proposalPanel(i.ID, p))
	}
	objects = append(objects, d.buildDocumentPreparerLines(i.ID)...)
	rows := d.uploads.buildProgressRows(i.ID)
	objects = append(objects, rows...)
	if len(i.Documents) == 0 && len(rows) == 0 {
		objects = append(objects, widget.NewText(i18n.T("agenda.no_documents"), widget.StyleSecondary))
	}
	if d.meeting.View.CanAttachDocuments {
		objects = append(objects, d.buildAttachControls(i))
	}
	return objects
}

// buildAttachControls builds the controls that add files to an item.
func (d *Section) buildAttachControls(i agenda.ItemRow) fyne.CanvasObject {
	item := i.ID
	attach := func(files []admin.File) {
		if slices.ContainsFunc(files, func(f admin.File) bool { return admin.IsZip(f.Name) }) {
			d.unpackAndUploadFiles(files, nil, item)
			return
		}
		// Never propose another item for files that the user picked for a restricted one.
		if len(files) > 1 && d.meeting.View.CanEdit && !i.Restricted && d.anyNamesAnotherItem(files, item) {
			d.openFileAssignmentPage(files, item, nil)
			return
		}
		d.attachFiles(item, files)
	}
	d.AddFilesButton = widget.NewButton(i18n.T("desk.add_documents"), widget.ButtonTinted, func() { d.options.FilePicker.PickFiles(true, attach) }).WithIcon(icons.Upload)
	buttons := []fyne.CanvasObject{d.AddFilesButton}
	if d.options.FilePicker.Chooser.CanPickFolder() && d.meeting.View.CanEdit {
		buttons = append(buttons, widget.NewButton(i18n.T("desk.add_folder"), widget.ButtonTinted, func() {
			d.options.FilePicker.PickFolder(func(files []admin.File) {
				d.options.FilePicker.UnpackArchives(files, nil, func(files []admin.File, rejected []string, problem string) {
					if d.meeting.FileDropMessage = problem; len(files) > 0 {
						d.openFileAssignmentPage(files, item, rejected)
					}
				})
			})
		}).WithIcon(icons.FolderOpen))
	}
	if d.services.Library.HasShelves() {
		buttons = append(buttons, widget.NewButton(i18n.T("library.attach"), widget.ButtonTinted, func() { d.openLibraryPicker(i) }).WithIcon(icons.BookOpen))
	}
	if d.meeting.View.CanEdit {
		buttons = append(buttons, widget.NewButton(i18n.T("approving.ask"), widget.ButtonTinted, func() { d.openDocumentRequestForm(i) }).WithIcon(icons.UserCheck))
	}
	buttons = append(buttons, widget.NewButton(i18n.T("handling.add"), widget.ButtonTinted, func() { d.addConfidentialFiles(item) }).WithIcon(icons.Lock))
	objects := []fyne.CanvasObject{widget.NewWrappingRow(8, buttons...)}
	if !d.meeting.View.CanEdit {
		objects = append(objects, widget.NewText(i18n.T("desk.add_afterwards"), widget.StyleSecondary))
	}
	if filepicker.SupportsFileDrop() {
		objects = append(objects, widget.NewPanel(widget.NewText(i18n.T("desk.drop_here"), widget.StyleSecondary.Centered())).WithColors(theme.Background, theme.BorderColor))
	}
	return widget.Column(10, objects...)
}

// anyNamesAnotherItem reports whether the name of a file points to an agenda item other than the given one.
func (d *Section) anyNamesAnotherItem(files []admin.File, item meeting.ItemID) bool {
	matcher := newFileToItemMatcher(d.meeting.View.Items, nil)
	return slices.ContainsFunc(files, func(f admin.File) bool {
		named := matcher.itemForFileName(f.Name)
		return named != "" && named != item
	})
}

package documents

import (
	"cmp"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/desk/filematch"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/desk/meetingedit"
	"phonghop/client/internal/ui/filepicker"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
)

// replaceDocument uploads a file as a new version of a document. Undo makes the previous version current again. Undo
// does not delete the uploaded version, because someone may already have seen it.
func (d *Section) replaceDocument(item meeting.ItemID, doc agenda.DocumentRow, f desk.File) {
	d.meeting.RecordUndoStep(*d.startNewVersionUpload(
		item,
		doc.ID,
		i18n.T("desk.did_replace", doc.Title),
		func() string { return d.env.MeetingAdmin.ReplaceFile(d.meeting.ID, item, doc.ID, f) },
	))
	d.meeting.ShowCommandResult(nil)
}

// startNewVersionUpload uploads a new version of a document and returns the undo step.
func (d *Section) startNewVersionUpload(
	item meeting.ItemID,
	id meeting.DocumentID,
	description string,
	send func() (uploadID string),
) *meetingedit.UndoStep {
	svc := d.env.MeetingAdmin
	before, known := svc.FindDocument(d.meeting.ID, item, id)
	upload := send()
	var after meeting.Version

	s := &meetingedit.UndoStep{Description: description, Notice: func() string { return d.uploads.notice(upload, description) }}
	if !known {
		return s
	}

	s.Undo = func() error {
		now, _ := svc.FindDocument(d.meeting.ID, item, id)
		if now.LatestVersion() == before.LatestVersion() { // the upload has not finished yet
			svc.CancelUpload(upload)
			return nil
		}
		after = now.LatestVersion()
		return d.meeting.Submit(desk.NewVersionCommand(item, id, before.LatestVersion()))
	}

	s.Redo = func() error {
		if after.Hash == "" {
			upload = send()
			return nil
		}
		return d.meeting.Submit(desk.NewVersionCommand(item, id, after))
	}

	return s
}

// uploadFiles uploads files in agenda order, so that the documents needed first arrive first. A file with
// replacedDocument set becomes a new version of that document.
func (d *Section) uploadFiles(files []fileAssignment) {
	turn := make(map[meeting.ItemID]int, len(d.meeting.View.Items))
	for n, i := range d.meeting.View.Items {
		turn[i.ID] = n
	}

	files = slices.Clone(files)
	slices.SortStableFunc(files, func(a, b fileAssignment) int { return turn[a.item] - turn[b.item] })

	var sent []*meetingedit.UndoStep
	for _, f := range files {
		i, ok := d.meeting.FindItem(f.item)
		if !ok {
			continue
		}

		if doc := f.replacedDocument; doc != "" {
			sent = append(sent, d.startNewVersionUpload(i.ID, doc, f.file.Name, func() string {
				return d.env.MeetingAdmin.ReplaceFile(d.meeting.ID, i.ID, doc, f.file)
			}))
			continue
		}

		sent = append(sent, d.startNewDocumentUpload(i.ID, f.file))
	}

	if len(sent) > 0 {
		s := meetingedit.UndoStep{Description: i18n.N("desk.did_documents", len(sent))}
		s.Notice = func() string { return combinedNotice(sent, s.Description) }
		s.Undo = func() error {
			return undoOrRedoAllSteps(sent, func(x *meetingedit.UndoStep) func() error { return x.Undo })
		}
		s.Redo = func() error {
			return undoOrRedoAllSteps(sent, func(x *meetingedit.UndoStep) func() error { return x.Redo })
		}
		d.meeting.RecordUndoStep(s)
	}

	d.meeting.ShowCommandResult(nil)
}

// combinedNotice returns the notice for several uploads: success only if all have succeeded.
func combinedNotice(uploads []*meetingedit.UndoStep, success string) string {
	for _, s := range uploads {
		if notice := s.Notice(); notice == "" || notice == i18n.T("desk.adding_documents") {
			return notice
		}
	}
	return success
}

// startNewDocumentUpload uploads a file as a new document and returns the undo step.
func (d *Section) startNewDocumentUpload(item meeting.ItemID, f desk.File) *meetingedit.UndoStep {
	svc := d.env.MeetingAdmin
	upload := svc.AttachFile(d.meeting.ID, item, f)
	var whole meeting.Document
	var uploaded bool

	return &meetingedit.UndoStep{
		Notice: func() string { return d.uploads.notice(upload, f.Name) },
		Undo: func() error {
			id := meeting.DocumentID(upload) // a document has the ID of its upload
			whole, uploaded = svc.FindDocument(d.meeting.ID, item, id)
			svc.CancelUpload(upload)
			if !uploaded {
				return nil
			}
			return d.meeting.Submit(meeting.RemoveDocument{Item: item, Document: id})
		},
		Redo: func() error {
			if uploaded {
				return svc.RestoreDocument(d.meeting.ID, item, whole, "")
			}
			upload = svc.AttachFile(d.meeting.ID, item, f)
			return nil
		},
	}
}

// undoOrRedoAllSteps undoes or redoes several steps. pickFunc selects either the undo or the redo function of a step.
// All steps are run even if one fails, and the first error is returned.
func undoOrRedoAllSteps(steps []*meetingedit.UndoStep, pickFunc func(*meetingedit.UndoStep) func() error) error {
	var first error
	for _, s := range steps {
		if do := pickFunc(s); do != nil {
			first = cmp.Or(first, do())
		}
	}
	return first
}

// HandleDroppedFiles handles files dropped on the window. A single file goes to the selected item if it is visible;
// several files open the assignment page. Unsupported files are rejected and listed.
func (d *Section) HandleDroppedFiles(uris []fyne.URI, selectedIsVisible bool) {
	if !d.meeting.View.CanAttachDocuments {
		return
	}

	var rejected []string
	var files []desk.File
	for _, u := range uris {
		if filepicker.IsSupportedFileType(u.Name()) {
			files = append(files, filepicker.FileFromURI(u))
		} else {
			rejected = append(rejected, u.Name())
		}
	}

	other := meeting.ItemID("")
	if chosen, ok := d.meeting.FindItem(d.meeting.SelectedItemID); ok && chosen.CanReadDocuments && selectedIsVisible {
		other = chosen.ID
	}

	d.unpackAndUploadFiles(files, rejected, other)
}

// unpackAndUploadFiles unpacks archives and uploads the files. For several files it first opens the page that assigns
// them to items.
func (d *Section) unpackAndUploadFiles(files []desk.File, rejectedNames []string, fallbackItem meeting.ItemID) {
	d.picker.UnpackArchives(files, rejectedNames, func(files []desk.File, rejected []string, problem string) {
		d.meeting.Notice = problem
		if len(rejected) > 0 {
			d.meeting.Notice = strings.TrimPrefix(problem+"\n"+unsupportedFilesText(rejected), "\n")
		}

		d.host.Refresh()
		switch {
		case len(files) == 0 || (!d.meeting.View.CanEdit && fallbackItem == ""): // nothing to attach, or nowhere to attach it
		case len(d.meeting.View.Items) == 0:
			d.meeting.SetNotice(i18n.T("desk.drop_needs_item"))
		case (len(files) == 1 || !d.meeting.View.CanEdit) && fallbackItem != "":
			d.attachFiles(fallbackItem, files)
		default:
			d.openFileAssignmentPage(files, fallbackItem, rejected)
		}
	})
}

// unsupportedFilesText returns a message that names the first few rejected files.
func unsupportedFilesText(names []string) string {
	const named = 5
	out := i18n.T("desk.unsupported_drop") + ": " + strings.Join(names[:min(len(names), named)], ", ")
	if len(names) > named {
		out += ", " + i18n.T("desk.files_others", i18n.FormatNumber(len(names)-named))
	}
	return out
}

func (d *Section) attachFiles(item meeting.ItemID, files []desk.File) {
	if over := len(files) - filepicker.MaxFiles; over > 0 {
		files = files[:filepicker.MaxFiles]
		d.meeting.SetNotice(i18n.T("desk.files_over", i18n.FormatNumber(filepicker.MaxFiles), i18n.FormatNumber(over)))
	}

	all := make([]fileAssignment, len(files))
	find := filematch.New(nil, d.env.RoomAdmin.People().SuggestionEntries(roster.ListOfDocumentKinds))
	for n, f := range files {
		f.Title = filematch.TitleFromFileName(f.Name)
		f.Kind = find.GuessDocumentKind(f.Name)
		all[n] = fileAssignment{file: f, item: item}
	}

	d.uploadFiles(all)
}

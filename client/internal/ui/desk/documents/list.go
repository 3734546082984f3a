package documents

import (
	"slices"
	"strings"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/desk/meetingedit"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/sortable"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// maxCheckedDocuments limits the meetings whose rows show signatures, because each document costs a request.
const maxCheckedDocuments = 200

// Rows returns the rows that follow an item in the agenda: its documents, uploads and submissions. Each has three cells:
// the name, what is unusual, and the length. See ParseRowID for the IDs.
func (d *Section) Rows(i agenda.ItemRow) (rows []table.Row) {
	add := func(id string, icon icons.Name, name string, state table.Cell, pages int) {
		length := table.Cell{Color: theme.SecondaryTextColor}
		if pages > 0 {
			length.Text = i18n.N("agenda.pages", pages)
		}
		title := table.Cell{Text: name, Icon: icon, Indent: 1, Color: theme.SecondaryTextColor}
		rows = append(rows, table.Row{ID: string(i.ID) + "/" + id, Cells: []table.Cell{title, state, length}})
	}

	for _, doc := range i.Documents {
		add(string(doc.ID), icons.FileText, doc.Title, d.stateCell(i.ID, doc), doc.PageCount)
	}

	uploads, _ := d.uploads.visibleUploads(i.ID)
	for _, u := range uploads {
		// A new document has the ID of its upload, which stays only for a warning.
		if at := slices.IndexFunc(i.Documents, func(doc agenda.DocumentRow) bool { return string(doc.ID) == u.ID }); at >= 0 {
			rows[at].Cells[1] = uploadCell(u)
			continue
		}
		add("/upload/"+u.ID, icons.Upload, u.Name, uploadCell(u), 0)
	}

	for _, s := range d.submissionsOf(i.ID).AwaitingReview {
		add(
			"/submission/"+string(s.ID),
			icons.UserCheck,
			s.FileName,
			table.ChipCell(i18n.T("approving.waits"), widget.ChipWaiting),
			s.Pages,
		)
	}

	return rows
}

// ParseRowID returns the item of a row of the agenda, and the document if the row is one. An item's row has the item's ID.
func ParseRowID(id string) (meeting.ItemID, meeting.DocumentID) {
	item, rest, _ := strings.Cut(id, "/")
	document, _, _ := strings.Cut(rest, "/")
	return meeting.ItemID(item), meeting.DocumentID(document)
}

// stateCell returns the most important unusual fact about a document.
func (d *Section) stateCell(item meeting.ItemID, doc agenda.DocumentRow) table.Cell {
	if label := display.FileStateLabel(doc); label != "" {
		return table.ChipCell(label, widget.ChipNeutral)
	}

	var signatures []protocol.Signature
	if d.meeting.View.DocumentCount <= maxCheckedDocuments {
		signatures = d.signatures(item, doc)
	}

	switch {
	case len(signatures) > 0 && pane.SignatureIcon(signatures) == icons.TriangleAlert:
		return table.ChipCell(i18n.T("desk.signature_problem"), widget.ChipNegative)
	case len(signatures) > 0 && pane.SignatureIcon(signatures) == icons.ShieldCheck &&
		!slices.ContainsFunc(signatures, func(s protocol.Signature) bool { return !s.Trusted }):
		return table.ChipCell(i18n.T("desk.signature_valid"), widget.ChipPositive)
	case len(signatures) > 0:
		return table.ChipCell(i18n.T("desk.signature_whole"), widget.ChipNeutral)
	case doc.Version > 1:
		return table.ChipCell(i18n.T("desk.version_chip", doc.Version), widget.ChipAccent)
	}

	return table.Cell{}
}

func (d *Section) signatures(item meeting.ItemID, doc agenda.DocumentRow) []protocol.Signature {
	if isLive := d.meeting.View.Status.ConnState == session.ConnLive; isLive != d.wasLive {
		d.wasLive = isLive
		clear(d.unreadable)
	}

	if d.unreadable[doc.Hash] {
		return nil
	}

	all, err := d.env.Reader.Signatures(d.meeting.ID, item, doc.Hash)
	d.unreadable[doc.Hash] = err != nil
	return all
}

func uploadCell(u desk.Upload) table.Cell {
	const steps = 50 // so that not every packet redraws the table
	switch u.Stage {
	case desk.UploadFailed:
		return table.ChipCell(i18n.T("desk.upload_failed"), widget.ChipNegative)
	case desk.UploadDone:
		return table.ChipCell(i18n.T("desk.upload_warning"), widget.ChipWaiting)
	case desk.UploadSending:
		return table.Cell{Text: i18n.T("desk.adding_documents"), Progress: float32(max(u.SentBytes*steps/max(u.TotalBytes, 1), 1)) / steps}
	case desk.UploadProcessing:
		return table.Cell{Text: i18n.T("desk.reading_file"), Color: theme.SecondaryTextColor}
	}

	return table.Cell{Text: i18n.T("desk.upload_waits"), Color: theme.SecondaryTextColor}
}

// MissingCell says that an item still lacks its documents, or is empty.
func (d *Section) MissingCell(i agenda.ItemRow) table.Cell {
	if !d.meeting.View.CanEdit || !i.CanReadDocuments {
		return table.Cell{}
	}

	uploads, _ := d.uploads.visibleUploads(i.ID)
	switch request := d.submissionsOf(i.ID); {
	case request.Overdue:
		return table.ChipCell(i18n.T("desk.overdue_short"), widget.ChipNegative)
	case len(i.Documents)+len(uploads)+len(request.AwaitingReview)+i.SubItemCount == 0 && i.Kind.NeedsPreparation():
		return table.ChipCell(i18n.T("desk.no_document"), widget.ChipWaiting)
	}

	return table.Cell{}
}

// MoveOneStep moves a document up or down within its item, unless it is at that end.
func (d *Section) MoveOneStep(item meeting.ItemID, id meeting.DocumentID, direction sortable.Direction) {
	i, _ := d.meeting.FindItem(item)
	if to, ok := sortable.TargetOneStepAway(documentListNodes(i.Documents), string(id), direction, true); ok && d.meeting.View.CanEdit {
		d.moveDocument(item, id, to)
	}
}

// recognitionText describes the scanned pages of a document. It returns "" if there are none.
func recognitionText(r protocol.Recognition) string {
	switch {
	case len(r.Pending) > 0 && r.Running:
		return i18n.T("desk.recognizing", r.Recognized, r.Recognized+len(r.Pending))
	case len(r.Pending) > 0:
		return i18n.N("desk.scans_unread", len(r.Pending))
	case len(r.Unreadable) > 0:
		return i18n.N("desk.scans_unreadable", len(r.Unreadable))
	case r.Recognized > 0:
		return i18n.T("desk.recognized")
	}

	return ""
}

func documentListNodes(docs []agenda.DocumentRow) []sortable.TreeRow {
	out := make([]sortable.TreeRow, len(docs))
	for n, doc := range docs {
		out[n].ID = string(doc.ID)
	}
	return out
}

// moveDocument moves a document within its item and records an undo step.
func (d *Section) moveDocument(item meeting.ItemID, id meeting.DocumentID, target sortable.DropTarget) {
	i, doc, ok := d.findDocument(item, id)
	if !ok {
		return
	}

	from := sortable.PositionOf(documentListNodes(i.Documents), string(id))
	move := func(target sortable.DropTarget) func() error {
		return func() error {
			return d.meeting.Submit(meeting.MoveDocument{Item: item, Document: id, Before: meeting.DocumentID(target.BeforeID)})
		}
	}

	err := move(target)()
	if err == nil {
		d.meeting.RecordUndoStep(meetingedit.UndoStep{
			Description: i18n.T("desk.did_document_move", doc.Title),
			Undo:        move(from),
			Redo:        move(target),
		})
	}

	d.meeting.ShowCommandResult(err)
}

// removeDocument removes a document from its item. Undo restores it with all its versions.
func (d *Section) removeDocument(item meeting.ItemID, doc agenda.DocumentRow) {
	svc := d.env.MeetingAdmin
	i, _ := d.meeting.FindItem(item)
	before := meeting.DocumentID(sortable.PositionOf(documentListNodes(i.Documents), string(doc.ID)).BeforeID)
	whole, known := svc.FindDocument(d.meeting.ID, item, doc.ID)
	remove := func() error { return d.meeting.Submit(meeting.RemoveDocument{Item: item, Document: doc.ID}) }

	err := remove()
	if err == nil {
		s := meetingedit.UndoStep{Description: i18n.T("desk.did_document_remove", doc.Title), Redo: remove}
		if known {
			s.Undo = func() error { return svc.RestoreDocument(d.meeting.ID, item, whole, before) }
		}
		d.meeting.RecordUndoStep(s)
	}

	d.meeting.ShowCommandResult(err)
}

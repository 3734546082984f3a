package documents

import (
	"reflect"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/deskscreen/meetingedit"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/sortable"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// documentListModel holds everything that the selected item's document rows depend on.
type documentListModel struct {
	item            meeting.ItemID
	rows            []documentRow
	canReorder      bool
	displaySettings pane.DisplaySettings
}

type documentRow struct {
	id              meeting.DocumentID
	title, subtitle string
}

// RefreshList updates the selected item's document rows and reports whether they changed.
func (d *Section) RefreshList() bool {
	i, _ := d.meeting.FindItem(d.meeting.SelectedItemID)
	now := documentListModel{item: i.ID, canReorder: d.meeting.View.CanEdit && len(i.Documents) > 1, displaySettings: pane.CurrentDisplaySettings()}
	for _, doc := range i.Documents {
		scan := recognitionText(d.services.Reader.Recognition(d.meeting.ID, i.ID, doc.Hash))
		now.rows = append(now.rows, documentRow{doc.ID, doc.Title, i18n.JoinWithDots(documentDetailsText(doc), scan)})
	}
	if reflect.DeepEqual(now, d.shownDocuments) {
		return false
	}
	d.shownDocuments = now
	rows := make([]sortable.Row, len(now.rows))
	for n, r := range now.rows {
		rows[n] = sortable.Row{ID: string(r.id), Card: widget.CardData{Badge: widget.Badge{Icon: icons.FileText}, Title: r.title, Subtitle: r.subtitle, ShowChevron: true}}
	}
	d.DocumentList.SetRows(rows, now.canReorder, true)
	return true
}

// recognitionText describes the scanned pages of a document. It returns "" if there are none.
func recognitionText(r protocol.Recognition) string {
	switch {
	case len(r.Pending) > 0 && r.Running:
		return i18n.T("desk.recognizing", r.Recognized, r.Recognized+len(r.Pending))
	case len(r.Pending) > 0:
		return i18n.N("desk.scans_unread", len(r.Pending))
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
		d.meeting.RecordUndoStep(meetingedit.UndoStep{Description: i18n.T("desk.did_document_move", doc.Title), Undo: move(from), Redo: move(target)})
	}
	d.meeting.ShowCommandResult(err)
}

// removeDocument removes a document from its item. Undo restores it with all its versions.
func (d *Section) removeDocument(item meeting.ItemID, doc agenda.DocumentRow) {
	svc := d.services.MeetingAdmin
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

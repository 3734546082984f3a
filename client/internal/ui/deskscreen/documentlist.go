package deskscreen

import (
	"reflect"
	"slices"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
)

func (d *desk) newDocumentList() *sortableList {
	t := newSortableList(d.screen.lifecycle, func() *widget.Scroll {
		if !d.isWide() {
			return nil // the item has its own page
		}
		return d.columns.ScrollFor(d.item.Object())
	})
	t.onTap = func(id string) { d.openDocument(d.selected, meeting.DocumentID(id)) }
	t.onMove = func(id string, to dropTarget) { d.moveDocument(d.selected, meeting.DocumentID(id), to) }
	return t
}

// documentListModel holds everything that the selected item's document rows depend on.
type documentListModel struct {
	item     meeting.ItemID
	rows     []documentRow
	sortable bool
	display  displaySettings
}

type documentRow struct {
	id              meeting.DocumentID
	title, subtitle string
}

// refreshDocuments updates the selected item's document rows and reports whether they changed.
func (d *desk) refreshDocuments() bool {
	i, _ := d.findItem(d.selected)
	now := documentListModel{item: i.ID, sortable: d.view.CanEdit && len(i.Documents) > 1, display: currentDisplaySettings()}
	for _, doc := range i.Documents {
		now.rows = append(now.rows, documentRow{doc.ID, doc.Title, documentDetails(doc)})
	}
	if reflect.DeepEqual(now, d.shownDocuments) {
		return false
	}
	d.shownDocuments = now
	rows := make([]listRow, len(now.rows))
	for n, r := range now.rows {
		rows[n] = listRow{treeNode: treeNode{id: string(r.id)}, card: widget.CardData{Badge: widget.Badge{Icon: icons.FileText}, Title: r.title, Subtitle: r.subtitle, Chevron: true}}
	}
	d.documentList.setRows(rows, now.sortable, true)
	return true
}

func documentNodes(docs []agenda.DocumentRow) []treeNode {
	out := make([]treeNode, len(docs))
	for n, doc := range docs {
		out[n].id = string(doc.ID)
	}
	return out
}

// moveDocument moves a document within its item and records an undo step.
func (d *desk) moveDocument(item meeting.ItemID, id meeting.DocumentID, to dropTarget) {
	i, doc, ok := d.findDocument(item, id)
	if !ok {
		return
	}
	from := currentPosition(documentNodes(i.Documents), string(id))
	move := func(l dropTarget) func() string {
		return func() string { return d.screen.actions.MoveDocument(d.id, item, id, meeting.DocumentID(l.before)) }
	}
	code := move(to)()
	if code == "" {
		d.recordStep(undoStep{description: i18n.T("desk.did_document_move", doc.Title), undo: move(from), redo: move(to)})
	}
	d.showResult(code)
}

// removeDocument removes a document from its item. Undo restores it with all its versions.
func (d *desk) removeDocument(item meeting.ItemID, doc agenda.DocumentRow) {
	a := d.screen.actions
	i, _ := d.findItem(item)
	before := meeting.DocumentID(currentPosition(documentNodes(i.Documents), string(doc.ID)).before)
	whole, known := a.DocumentOf(d.id, item, doc.ID)
	remove := func() string { return a.RemoveDocument(d.id, item, doc.ID) }
	code := remove()
	if code == "" {
		s := undoStep{description: i18n.T("desk.did_document_remove", doc.Title), redo: remove}
		if known {
			s.undo = func() string { return a.RestoreDocument(d.id, item, whole, before) }
		}
		d.recordStep(s)
	}
	d.showResult(code)
}

// replaceDocument uploads a file as a new version. Undo makes the previous version the latest again, so a version that
// someone may have seen is never deleted.
func (d *desk) replaceDocument(item meeting.ItemID, doc agenda.DocumentRow, f admin.File) {
	d.recordStep(*d.startReplace(item, doc.ID, i18n.T("desk.did_replace", doc.Title), func() string { return d.screen.actions.ReplaceFile(d.id, item, doc.ID, f) }))
	d.showResult("")
}

// startReplace uploads a new version of a document and returns the undo step.
func (d *desk) startReplace(item meeting.ItemID, id meeting.DocumentID, what string, send func() (upload string)) *undoStep {
	a := d.screen.actions
	before, known := a.DocumentOf(d.id, item, id)
	upload := send()
	var after meeting.Version
	s := &undoStep{description: what}
	if !known {
		return s
	}
	s.undo = func() string {
		now, _ := a.DocumentOf(d.id, item, id)
		if now.Latest() == before.Latest() { // the upload has not finished yet
			a.CancelUpload(upload)
			return ""
		}
		after = now.Latest()
		return a.UseVersion(d.id, item, id, before.Latest())
	}
	s.redo = func() string {
		if after.Hash == "" {
			upload = send()
			return ""
		}
		return a.UseVersion(d.id, item, id, after)
	}
	return s
}

// uploadFiles uploads files in agenda order, so that the documents needed first arrive first. A file with replaces set
// becomes a new version of that document.
func (d *desk) uploadFiles(files []fileAssignment) {
	turn := make(map[meeting.ItemID]int, len(d.view.Items))
	for n, i := range d.view.Items {
		turn[i.ID] = n
	}
	files = slices.Clone(files)
	slices.SortStableFunc(files, func(a, b fileAssignment) int { return turn[a.item] - turn[b.item] })
	var sent []*undoStep
	for _, f := range files {
		i, ok := d.findItem(f.item)
		if !ok {
			continue
		}
		if doc := f.replaces; doc != "" {
			sent = append(sent, d.startReplace(i.ID, doc, "", func() string { return d.screen.actions.ReplaceFile(d.id, i.ID, doc, f.file) }))
			continue
		}
		sent = append(sent, d.startAttach(i.ID, f.file))
	}
	if len(sent) > 0 {
		s := undoStep{description: i18n.N("desk.did_documents", len(sent))}
		s.undo = func() string { return runAll(sent, func(x *undoStep) func() string { return x.undo }) }
		s.redo = func() string { return runAll(sent, func(x *undoStep) func() string { return x.redo }) }
		d.recordStep(s)
	}
	d.showResult("")
}

// startAttach uploads a file as a new document and returns the undo step.
func (d *desk) startAttach(item meeting.ItemID, f admin.File) *undoStep {
	a := d.screen.actions
	upload := a.AttachFile(d.id, item, f)
	var whole meeting.Document
	var uploaded bool
	return &undoStep{undo: func() string {
		id := meeting.DocumentID(upload) // a document has the ID of its upload
		whole, uploaded = a.DocumentOf(d.id, item, id)
		a.CancelUpload(upload)
		if !uploaded {
			return ""
		}
		return a.RemoveDocument(d.id, item, id)
	}, redo: func() string {
		if uploaded {
			return a.RestoreDocument(d.id, item, whole, "")
		}
		upload = a.AttachFile(d.id, item, f)
		return ""
	}}
}

// runAll runs the undo or redo function (selected by side) of every step, even after a refusal, and returns the first
// refusal code.
func runAll(all []*undoStep, side func(*undoStep) func() string) string {
	first := ""
	for _, s := range all {
		if do := side(s); do != nil {
			if code := do(); code != "" && first == "" {
				first = code
			}
		}
	}
	return first
}

package deskscreen

import (
	"path"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

func documentDetails(doc agenda.DocumentRow) string {
	version := ""
	if doc.Version > 1 {
		version = i18n.T("desk.version", doc.Version)
	}
	after := ""
	if doc.AddedAfterClose {
		after = i18n.T("agenda.afterwards")
	}
	return joinWithDot(after, doc.Kind, i18n.T("desk.pages_size", i18n.Number(doc.Pages), i18n.Bytes(doc.Bytes)), version)
}

func (d *desk) findDocument(item meeting.ItemID, id meeting.DocumentID) (agenda.ItemRow, agenda.DocumentRow, bool) {
	i, _ := d.findItem(item)
	at := slices.IndexFunc(i.Documents, func(x agenda.DocumentRow) bool { return x.ID == id })
	if at < 0 {
		return i, agenda.DocumentRow{}, false
	}
	return i, i.Documents[at], true
}

// openDocument opens the page with a document's details and actions.
func (d *desk) openDocument(item meeting.ItemID, id meeting.DocumentID) {
	s := d.screen
	var signed []protocol.Signature
	missed := map[string]bool{} // hashes whose signature lookup failed; they are not requested again
	s.push(func() (any, bool) {
		i, doc, ok := d.findDocument(item, id)
		doc.Progress.Ready = 0
		if ok && !missed[doc.Hash] {
			all, code := s.actions.Signatures(d.id, i.ID, doc.Hash)
			signed, missed[doc.Hash] = all, code != ""
		}
		return []any{doc, signed, len(i.Documents), d.view.CanEdit, slices.IndexFunc(i.Documents, func(x agenda.DocumentRow) bool { return x.ID == id })}, ok
	}, func() fyne.CanvasObject {
		i, doc, _ := d.findDocument(item, id)
		objects := []fyne.CanvasObject{widget.NewText(doc.Title, widget.StyleHeading), widget.NewText(documentDetails(doc), widget.StyleSecondary)}
		if doc.Name != "" && doc.Name != doc.Title {
			objects = append(objects, iconLine(icons.FileText, doc.Name))
		}
		if len(signed) > 0 {
			objects = append(objects, widget.NewButton(pane.SignatureSummary(signed), widget.Plain, func() { d.openSignatures(doc.Title, signed) }).WithIcon(pane.SignatureIcon(signed)))
		}
		objects = append(objects, d.documentButtons(i, doc)...)
		return pane.FormLayout(joinWithDot(i18n.T("agenda.item", i.Number), i18n.T("desk.documents")), s.back, nil, objects...)
	})
}

// openSignatures shows the signatures of a document.
func (d *desk) openSignatures(title string, all []protocol.Signature) {
	s := d.screen
	s.push(func() (any, bool) { return nil, true }, func() fyne.CanvasObject {
		return pane.FormLayout(title, s.back, nil, append([]fyne.CanvasObject{widget.NewText(i18n.T("signed.title"), widget.StyleHeading)}, pane.SignatureDetails(all)...)...)
	})
}

func (d *desk) documentButtons(i agenda.ItemRow, doc agenda.DocumentRow) []fyne.CanvasObject {
	s := d.screen
	var out []fyne.CanvasObject
	add := func(label string, kind widget.ButtonKind, icon icons.Name, on bool, do func()) {
		b := widget.NewButton(label, kind, do).WithIcon(icon)
		b.SetEnabled(on)
		out = append(out, b)
	}
	if s.callbacks.OnRead != nil {
		add(i18n.T("chair.read"), widget.Outlined, icons.BookOpen, true, func() { s.callbacks.OnRead(d.id, i.ID, doc.ID) })
	}
	if !d.view.CanEdit && !(d.view.CanAttach && doc.AddedAfterClose) {
		return out
	}
	add(i18n.T("desk.rename"), widget.Outlined, icons.Pencil, true, func() { d.renameDocument(i.ID, doc) })
	if d.view.CanEdit {
		d.contentButtons(i, doc, add)
	}
	add(i18n.T("common.remove"), widget.Danger, icons.Trash2, true, func() {
		s.confirm(widget.Confirmation{Title: i18n.T("desk.remove_document_ask", doc.Title), Yes: i18n.T("common.remove"), No: i18n.T("common.cancel"), Destructive: true},
			func() {
				s.back()
				d.removeDocument(i.ID, doc)
			})
	})
	return out
}

// contentButtons adds the buttons that change a document's content or position.
func (d *desk) contentButtons(i agenda.ItemRow, doc agenda.DocumentRow, add func(label string, kind widget.ButtonKind, icon icons.Name, on bool, do func())) {
	s := d.screen
	add(i18n.T("desk.replace"), widget.Outlined, icons.Upload, true, func() {
		s.pickFiles(false, func(files []admin.File) {
			if len(files) > 0 {
				s.back()
				d.replaceDocument(i.ID, doc, files[0])
			}
		})
	})
	if admin.IsConvertible(doc.Name) && s.callbacks.Save != nil {
		kind := strings.ToUpper(strings.TrimPrefix(path.Ext(doc.Name), "."))
		add(i18n.T("desk.original", kind), widget.Outlined, icons.Download, true, func() { d.saveOriginal(i.ID, doc) })
	}
	add(i18n.T("desk.turn"), widget.Outlined, icons.RotateCw, true, func() { d.openRotateForm(i.ID, doc) })
	for _, m := range []struct {
		n    moveDirection
		word string
		icon icons.Name
	}{{moveUp, i18n.T("common.up"), icons.ArrowUp}, {moveDown, i18n.T("common.down"), icons.ArrowDown}} {
		to, ok := stepTarget(documentNodes(i.Documents), string(doc.ID), m.n, true)
		if len(i.Documents) > 1 {
			add(m.word, widget.Outlined, m.icon, ok, func() { d.moveDocument(i.ID, doc.ID, to) })
		}
	}
}

// saveOriginal downloads the file from which a document was converted.
func (d *desk) saveOriginal(item meeting.ItemID, doc agenda.DocumentRow) {
	s := d.screen
	told := s.lifecycle.Callback(func(code string) { d.showResult(code) })
	s.actions.OriginalFile(d.id, item, doc.ID, func(data []byte, code string) {
		if code != "" {
			told(code)
			return
		}
		s.lifecycle.Post(func() { s.callbacks.Save(doc.Name, data, told) })
	})
}

// renameDocument opens an autosaving form for a document's title and kind.
func (d *desk) renameDocument(item meeting.ItemID, doc agenda.DocumentRow) {
	f := newForm(d.screen, "document", d.id, string(item), string(doc.ID))
	title := f.addInput(i18n.T("desk.document_title"), "", doc.Title, true, meeting.MaxTitle)
	kind := f.addInput(i18n.T("desk.document_kind"), i18n.T("desk.document_kind_hint"), doc.Kind, false, meeting.MaxKind)
	f.suggest(kind, d.screen.listEntries(roster.ListDocuments))
	e := &editSession[documentName]{desk: d, base: documentName{doc.Title, doc.Kind}, merge: mergeDocumentName, equal: sameDocumentName,
		current: func() (documentName, bool) {
			_, now, ok := d.findDocument(item, doc.ID)
			return documentName{now.Title, now.Kind}, ok
		},
		set: func(_, want documentName) string {
			return d.screen.actions.RenameDocument(d.id, item, doc.ID, want.title, want.kind)
		},
		describe: func() string { return i18n.T("desk.did_rename", title.value()) }}
	f.autosave = func() string { return e.save(documentName{title.valueOr(e.base.title), kind.valueOr(e.base.kind)}) }
	f.onModelChange = func() {
		if now, ok := e.current(); ok {
			title.applyRemote(e.base.title, now.title)
			kind.applyRemote(e.base.kind, now.kind)
			e.base = now
		}
	}
	f.open(i18n.T("desk.rename"), i18n.T("common.done"), title.field, kind.object())
}

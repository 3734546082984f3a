package documents

import (
	"path"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/deskscreen/deskui"
	"phonghop/client/internal/ui/deskscreen/handling"
	"phonghop/client/internal/ui/deskscreen/meetingedit"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/sortable"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

func documentDetailsText(doc agenda.DocumentRow) string {
	version := ""
	if doc.Version > 1 {
		version = i18n.T("desk.version", doc.Version)
	}
	after := ""
	if doc.AddedAfterClose {
		after = i18n.T("agenda.afterwards")
	}
	if doc.IsErased {
		after = i18n.T("erase.chip")
	}
	return i18n.JoinWithDots(display.ConfidentialLabel(doc), after, doc.Kind, i18n.T("desk.pages_size", i18n.FormatNumber(doc.PageCount), i18n.FormatFileSize(doc.SizeBytes)), version)
}

func (d *Section) findDocument(item meeting.ItemID, id meeting.DocumentID) (agenda.ItemRow, agenda.DocumentRow, bool) {
	i, _ := d.meeting.FindItem(item)
	at := slices.IndexFunc(i.Documents, func(x agenda.DocumentRow) bool { return x.ID == id })
	if at < 0 {
		return i, agenda.DocumentRow{}, false
	}
	return i, i.Documents[at], true
}

// openDocument opens the page with a document's details and actions.
func (d *Section) openDocument(item meeting.ItemID, id meeting.DocumentID) {
	h := d.host
	var signed []protocol.Signature
	missed := map[string]bool{} // hashes whose signature lookup failed; they are not requested again
	h.Push(func() (any, bool) {
		i, doc, ok := d.findDocument(item, id)
		doc.Progress.CachedPages = 0
		if ok && !missed[doc.Hash] {
			all, err := d.services.Reader.Signatures(d.meeting.ID, i.ID, doc.Hash)
			signed, missed[doc.Hash] = all, err != nil
		}
		proposal, _ := d.proposeName(item, doc)
		return []any{doc, signed, proposal, len(i.Documents), d.meeting.View.CanEdit, slices.IndexFunc(i.Documents, func(x agenda.DocumentRow) bool { return x.ID == id })}, ok
	}, func() fyne.CanvasObject {
		i, doc, _ := d.findDocument(item, id)
		objects := []fyne.CanvasObject{widget.NewText(doc.Title, widget.StyleHeading), widget.NewText(documentDetailsText(doc), widget.StyleSecondary)}
		if doc.FileName != "" && doc.FileName != doc.Title {
			objects = append(objects, deskui.TextLineWithIcon(icons.FileText, doc.FileName))
		}
		if rules := handling.Summary(doc.Handling); rules != "" {
			objects = append(objects, deskui.TextLineWithIcon(icons.Lock, rules))
		}
		if len(signed) > 0 {
			details := widget.NewButton(pane.SignatureSummary(signed), widget.ButtonPlain, func() { d.openSignatures(doc.Title, signed) }).WithIcon(pane.SignatureIcon(signed))
			objects = append(objects, widget.NewWrappingRow(theme.Gap, details))
		}
		if p, ok := d.proposeName(item, doc); ok {
			objects = append(objects, d.proposalPanel(item, p))
		}
		objects = append(objects, widget.NewWrappingRow(theme.Gap, d.documentButtons(i, doc)...))
		return pane.WideLayout(i18n.JoinWithDots(i18n.T("agenda.item", i.Number), i18n.T("desk.documents")), h.Back, nil, objects...)
	})
}

// openSignatures shows the signatures of a document.
func (d *Section) openSignatures(title string, signatures []protocol.Signature) {
	h := d.host
	h.Push(func() (any, bool) { return nil, true }, func() fyne.CanvasObject {
		return pane.FormLayout(title, h.Back, nil, append([]fyne.CanvasObject{widget.NewText(i18n.T("signed.title"), widget.StyleHeading)}, pane.SignatureDetails(signatures)...)...)
	})
}

func (d *Section) documentButtons(i agenda.ItemRow, doc agenda.DocumentRow) []fyne.CanvasObject {
	h := d.host
	var out []fyne.CanvasObject
	add := func(label string, kind widget.ButtonKind, icon icons.Name, on bool, do func()) {
		b := widget.NewButton(label, kind, do).WithIcon(icon)
		b.SetEnabled(on)
		out = append(out, b)
	}
	if d.options.OnOpenDocument != nil {
		add(i18n.T("chair.read"), widget.ButtonTinted, icons.BookOpen, true, func() { d.options.OnOpenDocument(d.meeting.ID, i.ID, doc.ID) })
	}
	if d.meeting.View.CanAttachDocuments {
		out = append(out, d.handlingButtons(doc)...)
	}
	if !d.meeting.View.CanEdit && !(d.meeting.View.CanAttachDocuments && doc.AddedAfterClose) {
		return out
	}
	add(i18n.T("desk.rename"), widget.ButtonTinted, icons.Pencil, true, func() { d.renameDocument(i.ID, doc) })
	if d.meeting.View.CanEdit {
		d.addDocumentEditButtons(i, doc, add)
	}
	add(i18n.T("common.remove"), widget.ButtonDestructive, icons.Trash2, true, func() {
		h.Confirm(widget.Confirmation{Title: i18n.T("desk.remove_document_ask", doc.Title), YesLabel: i18n.T("common.remove"), NoLabel: i18n.T("common.cancel"), Destructive: true},
			func() {
				h.Back()
				d.removeDocument(i.ID, doc)
			})
	})
	return out
}

// addDocumentEditButtons adds the buttons that change a document's content or position.
func (d *Section) addDocumentEditButtons(i agenda.ItemRow, doc agenda.DocumentRow, add func(label string, kind widget.ButtonKind, icon icons.Name, enabled bool, action func())) {
	h := d.host
	add(i18n.T("desk.replace"), widget.ButtonTinted, icons.Upload, true, func() {
		d.options.FilePicker.PickFiles(false, func(files []admin.File) {
			if len(files) > 0 {
				h.Back()
				d.replaceDocument(i.ID, doc, files[0])
			}
		})
	})
	if admin.IsConvertible(doc.FileName) && h.Save != nil && !doc.Handling.IsConfidential() {
		kind := strings.ToUpper(strings.TrimPrefix(path.Ext(doc.FileName), "."))
		add(i18n.T("desk.original", kind), widget.ButtonTinted, icons.Download, true, func() { d.downloadOriginalFile(i.ID, doc) })
	}
	add(i18n.T("desk.turn"), widget.ButtonTinted, icons.RotateCw, !doc.Handling.IsConfidential(), func() { d.openRotateForm(i.ID, doc) })
	for _, m := range []struct {
		n    sortable.Direction
		word string
		icon icons.Name
	}{{sortable.Up, i18n.T("common.up"), icons.ArrowUp}, {sortable.Down, i18n.T("common.down"), icons.ArrowDown}} {
		to, ok := sortable.TargetOneStepAway(documentListNodes(i.Documents), string(doc.ID), m.n, true)
		if len(i.Documents) > 1 {
			add(m.word, widget.ButtonTinted, m.icon, ok, func() { d.moveDocument(i.ID, doc.ID, to) })
		}
	}
}

// downloadOriginalFile downloads the file from which a document was converted.
func (d *Section) downloadOriginalFile(item meeting.ItemID, doc agenda.DocumentRow) {
	d.host.Download(protocol.GetOriginal.At(d.meeting.ID, string(item), doc.Hash), doc.FileName, d.meeting.ShowCommandResult)
}

// renameDocument opens an autosaving form for a document's title and kind.
func (d *Section) renameDocument(item meeting.ItemID, doc agenda.DocumentRow) {
	f := form.New(d.host, "document", d.meeting.ID, string(item), string(doc.ID))
	title := f.AddInput(i18n.T("desk.document_title"), "", doc.Title, true, meeting.MaxTitle)
	kind := f.AddInput(i18n.T("desk.document_kind"), i18n.T("desk.document_kind_hint"), doc.Kind, false, meeting.MaxKind)
	f.AddSuggestions(kind, d.services.RoomAdmin.People().SuggestionEntries(roster.ListOfDocumentKinds))
	e := &meetingedit.FormEditTracker[documentTitleAndKind]{Session: d.meeting, BaseValue: documentTitleAndKind{doc.Title, doc.Kind}, Merge: mergeTitleAndKind, Equal: sameTitleAndKind,
		Current: func() (documentTitleAndKind, bool) {
			_, now, ok := d.findDocument(item, doc.ID)
			return documentTitleAndKind{now.Title, now.Kind}, ok
		},
		Set: func(_, want documentTitleAndKind) error {
			return d.meeting.Submit(meeting.RetitleDocument{Item: item, Document: doc.ID, Title: want.title, Type: want.kind})
		},
		Describe: func() string { return i18n.T("desk.did_rename", title.Value()) }}
	f.Autosave = func() error {
		return e.Save(documentTitleAndKind{title.ValueOr(e.BaseValue.title), kind.ValueOr(e.BaseValue.kind)})
	}
	f.OnModelChange = func() {
		if now, ok := e.Current(); ok {
			title.ApplyRemoteChange(e.BaseValue.title, now.title)
			kind.ApplyRemoteChange(e.BaseValue.kind, now.kind)
			e.BaseValue = now
		}
	}
	f.Open(i18n.T("desk.rename"), i18n.T("common.done"), title.Field, kind.Object())
}

// documentTitleAndKind is the title and kind of a document.
type documentTitleAndKind struct{ title, kind string }

func sameTitleAndKind(a, b documentTitleAndKind) bool { return a == b }

func mergeTitleAndKind(current, from, to documentTitleAndKind, ifUnchanged bool) documentTitleAndKind {
	form.MergeField(&current.title, from.title, to.title, ifUnchanged)
	form.MergeField(&current.kind, from.kind, to.kind, ifUnchanged)
	return current
}

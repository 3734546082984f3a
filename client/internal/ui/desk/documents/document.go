package documents

import (
	"path"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/admin/auditlog"
	"phonghop/client/internal/ui/desk/deskui"
	"phonghop/client/internal/ui/desk/handling"
	"phonghop/client/internal/ui/desk/meetingedit"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/sortable"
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

	return i18n.JoinWithDots(
		display.FileStateLabel(doc),
		after,
		doc.Kind,
		i18n.T("desk.pages_size", i18n.FormatNumber(doc.PageCount), i18n.FormatFileSize(doc.SizeBytes)),
		version,
	)
}

func (d *Section) findDocument(item meeting.ItemID, id meeting.DocumentID) (agenda.ItemRow, agenda.DocumentRow, bool) {
	i, _ := d.meeting.FindItem(item)
	at := slices.IndexFunc(i.Documents, func(x agenda.DocumentRow) bool { return x.ID == id })
	if at < 0 {
		return i, agenda.DocumentRow{}, false
	}
	return i, i.Documents[at], true
}

// Details is what the editor shows of one document.
type Details struct {
	item                  meeting.ItemID
	doc                   agenda.DocumentRow
	signatures            []protocol.Signature
	proposal              nameProposal
	hasProposal           bool
	recognition, warnings string
	canEdit               bool // decides which actions Menu has
}

// Details returns the details of a document, and whether it exists.
func (d *Section) Details(item meeting.ItemID, id meeting.DocumentID) (details Details, exists bool) {
	_, doc, ok := d.findDocument(item, id)
	if !ok {
		return Details{}, false
	}

	doc.Progress.CachedPages = 0
	details = Details{
		item:        item,
		doc:         doc,
		signatures:  d.signatures(item, doc),
		recognition: recognitionText(d.env.Reader.Recognition(d.meeting.ID, item, doc.Hash)),
		warnings:    d.uploadWarnings(id),
		canEdit:     d.meeting.View.CanEdit,
	}
	details.proposal, details.hasProposal = d.proposeName(item, doc)

	return details, true
}

// uploadWarnings returns what the upload of a new document has found, until the user closes it.
func (d *Section) uploadWarnings(id meeting.DocumentID) string {
	for _, u := range d.uploads.uploads {
		if u.ID == string(id) && u.Stage == desk.UploadDone {
			return display.UploadWarnings(u)
		}
	}
	return ""
}

// BuildDetails draws the details of a document, with buttons for the first two actions of its Menu.
func (d *Section) BuildDetails(m Details) []fyne.CanvasObject {
	doc := m.doc
	objects := []fyne.CanvasObject{widget.NewText(doc.Title, widget.StyleBody),
		widget.NewText(i18n.Join("\n", documentDetailsText(doc), doc.FileName, m.recognition), widget.StyleSecondary)}
	if m.warnings != "" {
		objects = append(objects, widget.NewBanner(widget.BannerNotice, m.warnings, i18n.T("common.close"), func() {
			d.uploads.cancel(string(doc.ID))
		}))
	}

	if rules := handling.Summary(doc.Handling); rules != "" {
		objects = append(objects, deskui.TextLineWithIcon(icons.Lock, rules))
	}

	switch code := doc.File.Withheld; code {
	case meeting.ConfidentialElsewhere:
		text := i18n.Refusal(string(code))
		objects = append(objects, widget.NewBanner(widget.BannerNotice, text, i18n.T("handling.removed"), d.handlingPages().OpenRecalls))
	case meeting.HeldAfterRestore:
		objects = append(objects, widget.NewBanner(widget.BannerNotice, i18n.Refusal(string(code)), "", nil))
	}

	buttons := widget.NewWrappingRow(8)
	menu := d.Menu(m.item, doc.ID)
	for _, action := range menu[:min(len(menu), 2)] {
		buttons.Add(widget.NewButton(action.Label, widget.ButtonTinted, action.Run).WithIcon(action.Icon))
	}

	objects = append(objects, buttons)
	if signed := m.signatures; len(signed) > 0 {
		details := widget.NewButton(pane.SignatureSummary(signed), widget.ButtonPlain, func() { d.openSignatures(doc.Title, signed) })
		objects = append(objects, details.WithIcon(pane.SignatureIcon(signed)))
	}

	if m.hasProposal {
		objects = append(objects, d.proposalPanel(m.item, m.proposal))
	}

	return objects
}

// Menu returns what the user can do with a document.
func (d *Section) Menu(item meeting.ItemID, id meeting.DocumentID) (out []widget.MenuItem) {
	i, doc, exists := d.findDocument(item, id)
	add := func(isOffered bool, icon icons.Name, label string, run func()) {
		if isOffered && exists {
			out = append(out, widget.MenuItem{Icon: icon, Label: label, Run: run})
		}
	}

	v := d.meeting.View
	hasExactFile := doc.File.Allows(meeting.FormExact)
	mayChange := v.CanEdit || (v.CanAttachDocuments && doc.AddedAfterClose)
	add(true, icons.BookOpen, i18n.T("chair.read"), func() {
		d.env.Shell.Go(route.ItemDocument{Meeting: d.meeting.ID, Item: item, Document: id})
	})
	add(v.CanEdit, icons.Upload, i18n.T("desk.replace"), func() { d.pickNewVersion(item, doc) })
	add(mayChange, icons.Pencil, i18n.T("desk.rename"), func() { d.renameDocument(item, doc) })
	add(v.CanEdit && hasExactFile, icons.RotateCw, i18n.T("desk.turn"), func() { d.openRotateForm(item, doc) })

	offersOriginal := v.CanEdit && hasExactFile && desk.IsConvertible(doc.FileName)
	format := strings.ToUpper(strings.TrimPrefix(path.Ext(doc.FileName), "."))
	add(offersOriginal, icons.Download, i18n.T("desk.original", format), func() { d.downloadOriginalFile(item, doc) })

	add(exists && v.CanEdit && i.Documents[0].ID != id, icons.ArrowUp, i18n.T("common.up"), func() { d.MoveOneStep(item, id, sortable.Up) })
	add(exists && v.CanEdit && i.Documents[len(i.Documents)-1].ID != id, icons.ArrowDown, i18n.T("common.down"), func() {
		d.MoveOneStep(item, id, sortable.Down)
	})
	add(d.mayTransfer(doc), icons.ChevronRight, i18n.T("desk.move_document"), func() { d.chooseOtherItem(item, doc) })

	mayReadLog := doc.Hash != "" && d.env.Agenda.Meetings().Me.Has(roster.Auditor)
	add(mayReadLog, icons.Eye, i18n.T("audit.who_opened"), func() { d.openLog(doc) })

	if exists && v.CanAttachDocuments && !v.IsUnitDraft {
		out = append(out, d.handlingMenu(doc)...)
	}

	add(mayChange, icons.Trash2, i18n.T("common.remove"), func() { d.ConfirmRemove(item, id) })
	return out
}

// openLog shows an auditor the records of a document's file.
func (d *Section) openLog(doc agenda.DocumentRow) {
	log := auditlog.New(d.host, d.env.RoomAdmin, true, auditlog.Filter{File: doc.Hash})
	log.Push(d.host, i18n.Join(": ", i18n.T("audit.who_opened"), doc.Title))
}

// ConfirmRemove asks, and then removes a document.
func (d *Section) ConfirmRemove(item meeting.ItemID, id meeting.DocumentID) {
	if _, doc, ok := d.findDocument(item, id); ok {
		help := ""
		if doc.Handling.IsConfidential() {
			help = i18n.T("handling.remove_help")
		}

		d.host.Confirm(widget.Confirmation{
			Title:       i18n.T("desk.remove_document_ask", doc.Title),
			HelpText:    help,
			YesLabel:    i18n.T("common.remove"),
			Destructive: true,
		}, func() { d.removeDocument(item, doc) })
	}
}

func (d *Section) pickNewVersion(item meeting.ItemID, doc agenda.DocumentRow) {
	d.picker.PickFiles(false, func(files []desk.File) {
		if len(files) > 0 {
			d.replaceDocument(item, doc, files[0])
		}
	})
}

// openSignatures shows the signatures of a document.
func (d *Section) openSignatures(title string, signatures []protocol.Signature) {
	h := d.host
	h.Push(&pane.Page{
		IsPanel: true,
		Build: func() fyne.CanvasObject {
			return pane.FormLayout(
				title,
				h.Back,
				nil,
				append([]fyne.CanvasObject{
					widget.NewText(i18n.T("signed.title"), widget.StyleHeading),
				}, pane.SignatureDetails(signatures, nil)...)...,
			)
		},
	})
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
	f.AddSuggestions(kind, d.env.RoomAdmin.People().SuggestionEntries(roster.ListOfDocumentKinds))

	e := &meetingedit.FormEditTracker[documentTitleAndKind]{
		Session:   d.meeting,
		BaseValue: documentTitleAndKind{doc.Title, doc.Kind},
		Merge:     mergeTitleAndKind,
		Equal:     sameTitleAndKind,
		Current: func() (documentTitleAndKind, bool) {
			_, now, ok := d.findDocument(item, doc.ID)
			return documentTitleAndKind{now.Title, now.Kind}, ok
		},
		Set: func(now, want documentTitleAndKind) error {
			return d.meeting.Submit(meeting.RetitleDocument{
				Item:     item,
				Document: doc.ID,
				Title:    want.title,
				Type:     want.kind,
				Replaces: meeting.DigestOfDocument(now.title, now.kind),
			})
		},
		Describe: func() string { return i18n.T("desk.did_rename", title.Value()) },
	}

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

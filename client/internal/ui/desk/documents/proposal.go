package documents

import (
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/desk/filematch"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/desk/meetingedit"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
)

// nameProposal is a title and kind for a document, taken from the letterhead on its first page.
type nameProposal struct {
	document          meeting.DocumentID
	current, proposed documentTitleAndKind
}

// proposeName returns the proposal for a document. ok is false if the document has no letterhead, already has the
// proposed title, or cannot be renamed.
func (d *Section) proposeName(item meeting.ItemID, doc agenda.DocumentRow) (p nameProposal, ok bool) {
	if !d.meeting.View.CanEdit && (!d.meeting.View.CanAttachDocuments || !doc.AddedAfterClose) {
		return p, false
	}

	head := d.env.Reader.Letterhead(d.meeting.ID, item, doc.Hash)
	p = nameProposal{
		document: doc.ID,
		current:  documentTitleAndKind{doc.Title, doc.Kind},
		proposed: documentTitleAndKind{head.Title(), head.Kind},
	}
	if strings.Contains(doc.Kind, head.Kind) { // more specific, such as "Dự thảo Nghị quyết"
		p.proposed.kind = doc.Kind
	}

	return p, p.proposed.title != "" && p.proposed.title != doc.Title
}

// nameProposals returns the proposals for the documents of an item that are still named after their files.
func (d *Section) nameProposals(item meeting.ItemID) (out []nameProposal) {
	i, _ := d.meeting.FindItem(item)
	for _, doc := range i.Documents {
		// A title that is part of the file name covers every way in which uploads derive titles.
		if !strings.Contains(filematch.BaseName(doc.FileName+"."), filematch.BaseName(doc.Title+".")) {
			continue
		}
		if p, ok := d.proposeName(item, doc); ok {
			out = append(out, p)
		}
	}

	return out
}

func (d *Section) proposalPanel(item meeting.ItemID, p nameProposal) fyne.CanvasObject {
	accept := widget.NewButton(i18n.T("desk.proposed_accept"), widget.ButtonTinted, func() { d.acceptProposal(item, p) }).
		WithIcon(icons.Check)
	return widget.NewPanel(widget.Column(8,
		widget.NewText(i18n.T("desk.proposed_name"), widget.StyleSecondary),
		widget.NewText(p.proposed.title, widget.StyleBody),
		widget.NewText(i18n.T("desk.proposed_instead", p.current.title), widget.StyleSecondary),
		widget.NewWrappingRow(theme.Gap, accept))).WithColors(theme.Background, theme.BorderColor)
}

// acceptProposal renames a document and records an undo step.
func (d *Section) acceptProposal(item meeting.ItemID, p nameProposal) {
	rename := func(from, to documentTitleAndKind) func() error {
		return func() error {
			return d.meeting.Submit(meeting.RetitleDocument{
				Item:     item,
				Document: p.document,
				Title:    to.title,
				Type:     to.kind,
				Replaces: meeting.DigestOfDocument(from.title, from.kind),
			})
		}
	}

	err := rename(p.current, p.proposed)()
	if err == nil {
		d.meeting.RecordUndoStep(meetingedit.UndoStep{
			Description: i18n.T("desk.did_rename", p.proposed.title),
			Undo:        rename(p.proposed, p.current),
			Redo:        rename(p.current, p.proposed),
		})
	}

	d.meeting.ShowCommandResult(err)
}

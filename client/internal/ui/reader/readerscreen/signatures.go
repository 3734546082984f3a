package readerscreen

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// signatureInfo shows who has signed the document.
type signatureInfo struct {
	*readerCore
	exporter *documentExporter

	showsLine bool
}

// load decides whether the bars show the signers. They appear only on the first page, to save space on the others.
func (si *signatureInfo) load() bool {
	doc := si.documents.current()
	si.showsLine = doc != nil && si.position.current().Page == 1 && si.panels.current() != signaturesPanel && len(doc.Signatures()) > 0
	return si.showsLine
}

// isShown returns the result of the last load.
func (si *signatureInfo) isShown() bool { return si.showsLine }

// icon returns the icon for the state of the signatures. The document must be loaded.
func (si *signatureInfo) icon() icons.Name {
	return pane.SignatureIcon(si.documents.current().Signatures())
}

// button returns a button that names the signers and opens the details, or nil for an unsigned document.
func (si *signatureInfo) button() fyne.CanvasObject {
	if si.documents.current() == nil || len(si.documents.current().Signatures()) == 0 {
		return nil
	}
	all := si.documents.current().Signatures()
	return widget.NewButton(pane.SignatureSummary(all), widget.ButtonPlain, func() { si.panels.toggle(signaturesPanel) }).
		WithIcon(pane.SignatureIcon(all))
}

// panelContent describes the signatures and offers the signed original for download.
func (si *signatureInfo) panelContent() []fyne.CanvasObject {
	if si.documents.current() == nil {
		return nil
	}

	all := si.documents.current().Signatures()
	label := si.exporter.saveFileLabel()
	if !si.documents.allows(meeting.FormExact) || si.position.isIndependent() { // a watermarked copy has no signatures
		return pane.SignatureDetails(all, nil)
	}
	if slices.ContainsFunc(all, func(s protocol.Signature) bool { return s.State == protocol.SignatureRewritten }) {
		label = i18n.T("signed.save_file") // the room does not have the signed original
	}

	original := widget.NewButton(label, widget.ButtonTinted, func() { si.exporter.exportPDF(session.OriginalDocument) }).
		WithIcon(icons.Download)
	return append(pane.SignatureDetails(all, func(number int) { si.exporter.exportPDF(session.SignedVersion(number)) }), original)
}

package screen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
)

// showsSignatureLine reports whether the signers are shown below the page. They appear only on the first page, to save
// space on the others.
func (r *readerPage) showsSignatureLine() bool {
	return r.doc != nil && r.data.Page == 1 && r.panel != signaturesPanel && !r.annotator.view.Drawing() && len(r.doc.Signatures()) > 0
}

// signatureFooter returns the signature line for the footer, or nil if there is none or no space for it.
func (r *readerPage) signatureFooter(full bool) fyne.CanvasObject {
	if !r.lastModel.Signed || r.barsHidden || full {
		return nil
	}
	return widget.Inset(12, 0, r.signatureButton())
}

// signatureButton returns a button that names the signers and opens the details, or nil for an unsigned document.
func (r *readerPage) signatureButton() fyne.CanvasObject {
	if r.doc == nil || len(r.doc.Signatures()) == 0 {
		return nil
	}
	all := r.doc.Signatures()
	return widget.NewButton(pane.SignatureSummary(all), widget.Plain, func() { r.togglePanel(signaturesPanel) }).WithIcon(pane.SignatureIcon(all))
}

// signaturePanelContent describes the signatures and offers the signed original for download.
func (r *readerPage) signaturePanelContent() []fyne.CanvasObject {
	if r.doc == nil {
		return nil
	}
	original := widget.NewButton(i18n.T("ink.take_original"), widget.Outlined, func() { r.annotator.exportPDF(session.Original) }).WithIcon(icons.Download)
	return append(pane.SignatureDetails(r.doc.Signatures()), original)
}

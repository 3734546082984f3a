package screen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/session"
	"phonghop/client/internal/ui/pane"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
)

// saysSigned reports whether who signed stands below the page: on the first, where one looks for it; on no other does it take room.
func (r *reader) saysSigned() bool {
	return r.doc != nil && r.seen.Page == 1 && r.panel != signedPanel && !r.pen.view.Drawing() && len(r.doc.Signatures()) > 0
}

// signedFoot is the line below the page; nil where there is none, or no room for it.
func (r *reader) signedFoot(full bool) fyne.CanvasObject {
	if !r.drawn.Signed || r.bare || full {
		return nil
	}
	return widget.Inset(12, 0, r.signedLine())
}

// signedLine says who signed the document; a press tells more. nil where nobody did.
func (r *reader) signedLine() fyne.CanvasObject {
	if r.doc == nil || len(r.doc.Signatures()) == 0 {
		return nil
	}
	all := r.doc.Signatures()
	return widget.NewButton(pane.SignatureSummary(all), widget.Plain, func() { r.open(signedPanel) }).WithIcon(pane.SignatureIcon(all))
}

// signedParts tell of the signatures, and lead to the file that has them.
func (r *reader) signedParts() []fyne.CanvasObject {
	if r.doc == nil {
		return nil
	}
	original := widget.NewButton(words.T("ink.take_original"), widget.Outlined, func() { r.pen.takeHome(session.Original) }).WithIcon(icons.Download)
	return append(pane.SignatureDetails(r.doc.Signatures()), original)
}

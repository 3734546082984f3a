package readerscreen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/reader/reflowview"
)

// reflowView connects a reflowview.View to the reader.
type reflowView struct {
	*reflowview.View
	reader *Page
}

func newReflowView(r *Page) *reflowView {
	v := &reflowView{reader: r}
	v.View = reflowview.New(r.Shell, v.source, r.turnPages, v.exitReflowMode)
	return v
}

func (v *reflowView) source() reflowview.Source {
	r := v.reader
	id := r.currentPageID()
	return reflowview.Source{Document: r.doc, Page: id.page, Key: id, IsTinyWindow: r.isTinyWindow}
}

// isShowing reports whether the reflowed text is shown instead of the page.
func (v *reflowView) isShowing() bool {
	return v.Enabled && v.reader.doc != nil && v.reader.load.Err == nil && v.HasText()
}

// toggle switches between the page and its reflowed text.
func (v *reflowView) toggle() {
	r := v.reader
	v.Enabled = !v.Enabled
	r.annotator.view.SetFingerWrites(false)
	if r.openSidePanel != noPanel {
		r.togglePanel(noPanel)
		return
	}
	r.Shell.Redraw()
}

// exitReflowMode switches back to the page.
func (v *reflowView) exitReflowMode() {
	if v.Enabled {
		v.toggle()
	}
}

// toggleButton returns the button that switches between the page and its text.
func (v *reflowView) toggleButton() fyne.CanvasObject {
	if v.Enabled {
		return widget.NewButton(i18n.T("reader.original_page"), widget.ButtonTinted, v.toggle).WithIcon(icons.FileText)
	}
	b := widget.NewButton(i18n.T("reader.text"), widget.ButtonTinted, v.toggle).WithIcon(icons.ScanText)
	b.SetEnabled(v.reader.doc != nil)
	return b
}

// topBarButton returns the top bar button that switches to reflowed text, or nil. Only narrow screens get this button,
// because the original page is hardest to read on them.
func (v *reflowView) topBarButton() fyne.CanvasObject {
	if v.Enabled ||
		v.reader.doc == nil ||
		v.reader.openSidePanel != noPanel ||
		v.reader.isTinyWindow ||
		!v.reader.isNarrowReader() ||
		v.reader.annotator.view.FingerWrites() {
		return nil
	}

	return widget.NewIconButton(icons.ScanText, i18n.T("reader.text_short"), v.toggle).WithLabelBeside()
}

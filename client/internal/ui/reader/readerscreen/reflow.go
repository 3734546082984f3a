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
	core *readerCore
	ink  *inkLayer
}

func newReflowView(core *readerCore, ink *inkLayer, turnPages func(delta int)) *reflowView {
	v := &reflowView{core: core, ink: ink}
	v.View = reflowview.New(core.shell, v.source, turnPages, v.exitReflowMode)
	return v
}

func (v *reflowView) source() reflowview.Source {
	id := v.core.documents.pageID()
	return reflowview.Source{Document: v.core.documents.current(), Page: id.page, Key: id, IsTinyWindow: v.core.window.isTiny()}
}

// isEnabled reports whether the user has chosen the reflowed text, even if the page has none.
func (v *reflowView) isEnabled() bool { return v.Enabled }

// disable switches back to the page, for an action that updates the screen itself.
func (v *reflowView) disable() { v.Enabled = false }

// isShowing reports whether the reflowed text is shown instead of the page.
func (v *reflowView) isShowing() bool {
	return v.Enabled && v.core.documents.current() != nil && v.core.documents.err() == nil && v.HasText()
}

// toggle switches between the page and its reflowed text.
func (v *reflowView) toggle() {
	v.Enabled = !v.Enabled
	v.ink.SetFingerWrites(false)
	if v.core.panels.isOpen() {
		v.core.panels.close()
		return
	}
	v.core.shell.Redraw()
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
	b.SetEnabled(v.core.documents.current() != nil)
	return b
}

// topBarButton returns the top bar button that switches to reflowed text, or nil. Only narrow screens get this button,
// because the original page is hardest to read on them.
func (v *reflowView) topBarButton() fyne.CanvasObject {
	if v.Enabled ||
		v.core.documents.current() == nil ||
		v.core.panels.isOpen() ||
		v.core.window.isTiny() ||
		!v.core.window.isNarrow() ||
		v.ink.FingerWrites() {
		return nil
	}

	return widget.NewIconButton(icons.ScanText, i18n.T("reader.text_short"), v.toggle).WithLabelBeside()
}

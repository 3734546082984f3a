package readerscreen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/bar"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pageview"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// minHeightForFooterLine is the window height at 100 % scale from which the page still gets 85 % with a third row
// beside the top bar and the toolbar.
const minHeightForFooterLine = 1160

func (r *Page) hasHeightForFooterLine() bool {
	return r.Shell.Window.Canvas().Size().Height >= theme.Scaled(minHeightForFooterLine)
}

// toolbarLayout describes one variant of the bottom toolbar.
type toolbarLayout struct {
	backLabel       string // label of the back-to-presenter button; "" if there is none
	allTools        bool   // otherwise some tools are only in the tools menu
	withSpeakButton bool   // also without allTools
	withArrowLabels bool
	noPen           bool
	noLabels        bool
	noPageNumber    bool
	narrowMargins   bool
}

func (l toolbarLayout) hasBackButton() bool { return l.backLabel != "" }

// toolbarLayouts returns the variants from widest to narrowest. Each omits one more thing: first the labels of the
// page-turn buttons, then the tools that the tools menu also offers, then the icon labels, and last the page number.
func (r *Page) toolbarLayouts() []toolbarLayout {
	if r.isTinyWindow { // only three buttons fit
		return []toolbarLayout{{noPen: true, noLabels: true, noPageNumber: true}, {noPen: true, noLabels: true, noPageNumber: true, narrowMargins: true}}
	}
	var all []toolbarLayout
	if r.readerView.IsAwayFromPresentedPage && !r.isNarrowReader() {
		long, short := r.backToPresenterLabels()
		all = []toolbarLayout{{backLabel: long, allTools: true, withArrowLabels: true}, {backLabel: long, allTools: true}, {backLabel: short, allTools: true}}
		if !r.hasHeightForFooterLine() {
			all = append(all, toolbarLayout{backLabel: long, withSpeakButton: true}, toolbarLayout{backLabel: short, withSpeakButton: true})
		}
	}
	return append(all, toolbarLayout{allTools: true, withArrowLabels: true}, toolbarLayout{allTools: true},
		toolbarLayout{withSpeakButton: true}, toolbarLayout{withSpeakButton: true, narrowMargins: true},
		toolbarLayout{}, toolbarLayout{narrowMargins: true}, toolbarLayout{noLabels: true}, toolbarLayout{noLabels: true, noPageNumber: true})
}

// toolbar returns the bottom toolbar for the current model, with as many tools as fit.
func (r *Page) toolbar() *bar.Toolbar {
	c := &r.cachedToolbars
	if c.toolbar == nil {
		c.layouts = r.toolbarLayouts()
		var variants []func() fyne.CanvasObject
		for _, l := range c.layouts {
			variants = append(variants, func() fyne.CanvasObject { return r.buildToolbarRow(l) })
		}
		c.toolbar = bar.NewToolbar(variants...)
	}
	return c.toolbar
}

// toolbarLayout returns the variant of the toolbar that fits the window.
func (r *Page) toolbarLayout() toolbarLayout {
	index := r.toolbar().VariantFor(r.Shell.Window.Canvas().Size().Width)
	return r.cachedToolbars.layouts[index]
}

// hasToolsThatDoNotFit reports whether some tools do not fit in the toolbar and must go in the menu.
func (r *Page) hasToolsThatDoNotFit() bool { return r.IsConsole() || !r.toolbarLayout().allTools }

func (r *Page) buildToolbarRow(l toolbarLayout) fyne.CanvasObject {
	var buttons []*widget.IconButton
	if !l.noPen {
		buttons = append(buttons, r.annotator.buildAnnotateToggleButton())
	}
	if l.allTools {
		buttons = append(buttons, r.panelButton(icons.LayoutGrid, "reader.pages", pagesPanel), r.buildSearchButton(), r.buildFitModeToolbarButton(), r.panelButton(icons.Presentation, "reader.presenting", presentPanel))
	}
	if l.allTools || l.withSpeakButton {
		if speak := r.speakerControls.ToolbarButton(); speak != nil {
			buttons = append(buttons, speak)
		}
	}
	var tools []fyne.CanvasObject
	for _, b := range append(buttons, widget.NewIconButton(icons.Ellipsis, i18n.T("reader.tools"), r.showToolsMenu)) {
		if l.noLabels {
			b = b.WithoutLabel()
		}
		tools = append(tools, b)
	}
	turn := r.buildPageTurnButtons(l.withArrowLabels, !l.noPageNumber)
	if l.hasBackButton() {
		turn = widget.Row(8, -1, r.newBackToPresenterButton(l.backLabel), turn)
	}
	margin := float32(12)
	if l.narrowMargins {
		margin = 2
	}
	return widget.WithPadding(margin, 0, pane.ToolbarRowForDominantHand(turn, tools...))
}

func (r *Page) panelButton(icon icons.Name, key string, p sidePanelKind) *widget.IconButton {
	b := widget.NewIconButton(icon, i18n.T(key), func() { r.togglePanel(p) })
	b.SetSelected(r.openSidePanel == p)
	return b
}

func (r *Page) buildSearchButton() *widget.IconButton {
	b := widget.NewIconButton(icons.Search, i18n.T("reader.find"), func() {
		if r.openSidePanel == searchPanel {
			r.togglePanel(noPanel)
			return
		}
		r.StartSearch()
	})
	b.SetSelected(r.openSidePanel == searchPanel)
	return b
}

func (r *Page) buildFitModeToolbarButton() *widget.IconButton {
	if r.pageView.FitMode() == pageview.FitWidth {
		return widget.NewIconButton(icons.Minimize, i18n.T("reader.fit_page"), func() { r.setFit(pageview.FitPage) })
	}
	return widget.NewIconButton(icons.MoveHorizontal, i18n.T("reader.fit_width"), func() { r.setFit(pageview.FitWidth) })
}

func (r *Page) setFit(mode pageview.FitMode) {
	r.pageView.SetFitMode(mode)
	r.sendViewport()
	r.Shell.Redraw()
}

// buildPageTurnButtons builds the previous and next buttons, optionally with labels and the page number between them.
func (r *Page) buildPageTurnButtons(withLabels, withNumber bool) fyne.CanvasObject {
	t := pageTurnButtons{previous: widget.NewIconButton(icons.ChevronLeft, i18n.T("reader.previous"), func() { r.turnPages(-1) }), next: widget.NewIconButton(icons.ChevronRight, i18n.T("reader.next"), func() { r.turnPages(1) })}
	if !withLabels {
		t.previous, t.next = t.previous.WithoutLabel(), t.next.WithoutLabel()
	}
	row := []fyne.CanvasObject{t.previous, t.next}
	if withNumber && r.readerView.PageCount > 0 {
		t.pageNumberButton = widget.NewButton("", widget.ButtonTinted, func() { r.togglePanel(pagesPanel) })
		if r.IsConsole() {
			t.pageNumberButton.SetKind(widget.ButtonPlain)
		}
		row = []fyne.CanvasObject{t.previous, t.pageNumberButton, t.next}
	}
	t.update(r)
	r.cachedToolbars.pageTurnControls = append(r.cachedToolbars.pageTurnControls, t)
	return widget.Row(4, -1, row...)
}

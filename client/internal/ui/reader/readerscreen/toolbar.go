package readerscreen

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/reader/pageview"
)

// toolbarLayout describes one variant of the bottom toolbar. What it lacks is in the menu.
type toolbarLayout struct {
	toolCount                                       int
	hasUndo, hasSearch, hasLayerChip, hasPageNumber bool
}

// toolbarLayouts lists the variants from widest to narrowest.
var toolbarLayouts = []toolbarLayout{
	{toolCount: mainToolCount, hasUndo: true, hasPageNumber: true, hasSearch: true, hasLayerChip: true},
	{toolCount: mainToolCount, hasUndo: true, hasPageNumber: true, hasSearch: true},
	{toolCount: mainToolCount, hasUndo: true, hasPageNumber: true},
	{toolCount: 1, hasUndo: true, hasPageNumber: true},
	{toolCount: 1, hasPageNumber: true},
	{toolCount: 1},
	{},
}

// toolbarCellWidth is the width of a toolbar's button at 100 % scale. It is fixed, so that a new label moves nothing.
const toolbarCellWidth = 70

// toolbar returns the bottom toolbar for the current model, with as many tools as fit.
func (r *Page) toolbar() *widget.Toolbar {
	c := &r.cachedToolbars
	if c.toolbar == nil {
		var variants []func() fyne.CanvasObject
		for _, l := range toolbarLayouts {
			variants = append(variants, func() fyne.CanvasObject { return r.buildToolbarRow(l) })
		}
		c.toolbar = widget.NewToolbar(variants...)
	}

	return c.toolbar
}

// toolbarLayout returns the variant of the toolbar that fits the window.
func (r *Page) toolbarLayout() toolbarLayout {
	switch {
	case r.IsConsole() && r.isTinyWindow:
		return toolbarLayout{}
	case r.IsConsole():
		return toolbarLayout{toolCount: 1, hasUndo: !r.Shell.IsCompact(), hasPageNumber: !r.Shell.IsCompact()}
	}
	return toolbarLayouts[r.toolbar().VariantFor(r.Shell.Window.Canvas().Size().Width)]
}

func (r *Page) writingButtons(l toolbarLayout) []fyne.CanvasObject {
	pen := r.annotator
	buttons := pen.toolButtons(pen.toolbarTools(l.toolCount)...)
	if l.hasUndo {
		undo := widget.NewIconButton(icons.Undo2, i18n.T("ink.undo"), pen.undo).Repeating()
		undo.SetEnabled(pen.inkState.CanUndo)
		buttons = append(buttons, undo)
	}
	return buttons
}

// buildToolbarRow builds at most 11 controls: one that is needed only at times takes the place of another.
func (r *Page) buildToolbarRow(l toolbarLayout) fyne.CanvasObject {
	pen := r.annotator
	more := widget.NewIconButton(icons.Ellipsis, i18n.T("common.more"), r.showToolsMenu)
	if l.toolCount == 0 {
		return pane.ToolbarRowForDominantHand(r.buildPageTurnButtons(false), more.WithoutLabel())
	}

	left := []fyne.CanvasObject{widget.NewToolGridRow(toolbarCellWidth, r.writingButtons(l)...)}
	right := []fyne.CanvasObject{more}
	if r.readerView.IsReadOnly {
		left = nil
	} else if l.hasLayerChip {
		left = append(left, container.NewCenter(pen.layerChip()))
	}

	if l.hasSearch {
		search := r.buildSearchButton()
		if pen.view.FingerWrites() {
			search = widget.NewIconButton(icons.Check, i18n.T("ink.read"), pen.stopFingerWriting)
		}
		var contents fyne.CanvasObject = widget.Column(0)
		if !r.hasLayerSwitch(l) && !r.needsPlaceForPageAction() {
			contents = widget.NewIconButton(icons.List, i18n.T("reader.contents"), func() { r.pages.toggle(outlineTab) })
		}
		right = []fyne.CanvasObject{contents, search, more}
	}

	pages := r.buildPageTurnButtons(l.hasPageNumber)
	if l.toolCount == 1 { // a phone has no width to spare
		return pane.ToolbarRowForDominantHand(widget.Row(0, -1, more.WithoutLabel(), pages), left...)
	}

	turn := widget.Row(0, -1, widget.NewToolGridRow(toolbarCellWidth, right...), pages)
	return widget.WithPadding(4, 0, pane.ToolbarRowForDominantHand(turn, left...))
}

// hasLayerSwitch reports whether the toolbar has the switch between private and shared notes.
func (r *Page) hasLayerSwitch(l toolbarLayout) bool {
	return l.hasLayerChip && r.annotator.inkState.CanWriteSharedLayer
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

func (r *Page) setFit(mode pageview.FitMode) {
	r.pageView.SetFitMode(mode)
	r.sendViewport()
	r.Shell.Redraw()
}

// buildPageTurnButtons builds the previous and next buttons, optionally with the page number between them.
func (r *Page) buildPageTurnButtons(withNumber bool) fyne.CanvasObject {
	t := pageTurnButtons{
		previous: widget.NewIconButton(icons.ChevronLeft, i18n.T("reader.previous"), func() { r.turnPages(-1) }),
		next:     widget.NewIconButton(icons.ChevronRight, i18n.T("reader.next"), func() { r.turnPages(1) }),
	}
	t.previous.WithoutLabel().Repeating()
	t.next.WithoutLabel().Repeating()

	row := []fyne.CanvasObject{t.previous, t.next}
	if withNumber && r.readerView.PageCount > 0 {
		t.pageNumberButton = widget.NewButton("", widget.ButtonPlain, func() { r.pages.toggle(thumbnailsTab) })
		row = []fyne.CanvasObject{t.previous, t.pageNumberButton, t.next}
	}

	t.update(r)
	r.cachedToolbars.pageTurnControls = append(r.cachedToolbars.pageTurnControls, t)
	return widget.Row(0, -1, row...)
}

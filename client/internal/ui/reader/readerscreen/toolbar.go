package readerscreen

import (
	"cmp"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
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

// toolbar builds the row of buttons below the page, or over it in the console.
type toolbar struct {
	*readerCore
	turner       *pageTurner
	ink          *inkLayer
	search       *searchHighlights
	pages        *pageList
	documentMenu *documentMenu
	history      *inkHistory
	palette      *toolPalette
	presenter    *presenterActions
	actions      *pageActions
	menu         *toolsMenu

	variants         *widget.Toolbar // built on first use
	pageTurnControls []pageTurnButtons
}

// pageTurnButtons contains the page buttons of one toolbar variant. pageNumberButton shows the page number. It is nil
// if the variant has no space for it.
type pageTurnButtons struct {
	previous, next   *widget.IconButton
	pageNumberButton *widget.Button
}

// reset forgets the widgets that were built.
func (tb *toolbar) reset() {
	tb.variants = nil
	tb.pageTurnControls = nil
}

func (tb *toolbar) build() fyne.CanvasObject {
	if tb.console.isOpen() {
		return tb.consoleToolbar()
	}
	return tb.memberToolbar()
}

// memberToolbar returns the bottom toolbar for the current model, with as many tools as fit.
func (tb *toolbar) memberToolbar() *widget.Toolbar {
	if tb.variants == nil {
		var variants []func() fyne.CanvasObject
		for _, l := range toolbarLayouts {
			variants = append(variants, func() fyne.CanvasObject { return tb.buildRow(l) })
		}
		tb.variants = widget.NewToolbar(variants...)
	}

	return tb.variants
}

// currentLayout returns the variant of the toolbar that fits the window.
func (tb *toolbar) currentLayout() toolbarLayout {
	switch {
	case tb.console.isOpen() && tb.window.isTiny():
		return toolbarLayout{}
	case tb.console.isOpen():
		return toolbarLayout{toolCount: 1, hasUndo: !tb.shell.IsCompact(), hasPageNumber: !tb.shell.IsCompact()}
	}
	return toolbarLayouts[tb.memberToolbar().VariantFor(tb.window.size().Width)]
}

func (tb *toolbar) writingButtons(l toolbarLayout) []fyne.CanvasObject {
	buttons := tb.palette.toolButtons(tb.palette.toolbarTools(l.toolCount)...)
	if l.hasUndo {
		undo := widget.NewIconButton(icons.Undo2, i18n.T("ink.undo"), tb.history.undo).Repeating()
		undo.SetEnabled(tb.ink.current().CanUndo)
		buttons = append(buttons, undo)
	}
	return buttons
}

// buildRow builds at most 11 controls: one that is needed only at times takes the place of another.
func (tb *toolbar) buildRow(l toolbarLayout) fyne.CanvasObject {
	more := widget.NewIconButton(icons.Ellipsis, i18n.T("common.more"), tb.showToolsMenu)
	if l.toolCount == 0 {
		return pane.ToolbarRowForDominantHand(tb.buildPageTurnButtons(false), more.WithoutLabel())
	}

	left := []fyne.CanvasObject{widget.NewToolGridRow(toolbarCellWidth, tb.writingButtons(l)...)}
	right := []fyne.CanvasObject{more}
	if tb.position.current().IsReadOnly {
		left = nil
	} else if l.hasLayerChip {
		left = append(left, container.NewCenter(tb.ink.layerChip()))
	}

	if l.hasSearch {
		search := tb.buildSearchButton()
		if tb.ink.FingerWrites() {
			search = widget.NewIconButton(icons.Check, i18n.T("ink.read"), tb.ink.stopFingerWriting)
		}
		var contents fyne.CanvasObject = widget.Column(0)
		if !tb.hasLayerSwitch(l) && !tb.actions.needsPlaceInToolbar() {
			contents = widget.NewIconButton(icons.List, i18n.T("reader.contents"), func() { tb.pages.toggle(outlineTab) })
		}
		right = []fyne.CanvasObject{contents, search, more}
	}

	pages := tb.buildPageTurnButtons(l.hasPageNumber)
	if l.toolCount == 1 { // a phone has no width to spare
		return pane.ToolbarRowForDominantHand(widget.Row(0, -1, more.WithoutLabel(), pages), left...)
	}

	turn := widget.Row(0, -1, widget.NewToolGridRow(toolbarCellWidth, right...), pages)
	return widget.WithPadding(4, 0, pane.ToolbarRowForDominantHand(turn, left...))
}

// hasLayerSwitch reports whether the toolbar has the switch between private and shared notes.
func (tb *toolbar) hasLayerSwitch(l toolbarLayout) bool {
	return l.hasLayerChip && tb.ink.current().CanWriteSharedLayer
}

func (tb *toolbar) buildSearchButton() *widget.IconButton {
	b := widget.NewIconButton(icons.Search, i18n.T("reader.find"), func() {
		if tb.panels.current() == searchPanel {
			tb.panels.close()
			return
		}
		tb.search.resumeSearch()
	})

	b.SetSelected(tb.panels.current() == searchPanel)
	return b
}

// buildPageTurnButtons builds the previous and next buttons, optionally with the page number between them.
func (tb *toolbar) buildPageTurnButtons(withNumber bool) fyne.CanvasObject {
	t := pageTurnButtons{
		previous: widget.NewIconButton(icons.ChevronLeft, i18n.T("reader.previous"), func() { tb.turner.turnPages(-1) }),
		next:     widget.NewIconButton(icons.ChevronRight, i18n.T("reader.next"), func() { tb.turner.turnPages(1) }),
	}
	t.previous.WithoutLabel().Repeating()
	t.next.WithoutLabel().Repeating()

	row := []fyne.CanvasObject{t.previous, t.next}
	if withNumber && tb.position.current().PageCount > 0 {
		t.pageNumberButton = widget.NewButton("", widget.ButtonPlain, func() { tb.pages.toggle(thumbnailsTab) })
		row = []fyne.CanvasObject{t.previous, t.pageNumberButton, t.next}
	}

	tb.updatePageTurnButtons(t)
	tb.pageTurnControls = append(tb.pageTurnControls, t)
	return widget.Row(0, -1, row...)
}

func (tb *toolbar) updatePageTurnButtons(t pageTurnButtons) {
	t.previous.SetEnabled(tb.position.current().HasPreviousPage)
	t.next.SetEnabled(tb.position.current().HasNextPage || tb.turner.turnsToNextDocument())
	if t.pageNumberButton != nil {
		t.pageNumberButton.SetLabel(tb.turner.pageNumberLabel())
	}
}

// updatePage shows the current page in the page buttons that were built. It returns false if there are none.
func (tb *toolbar) updatePage() bool {
	for _, t := range tb.pageTurnControls {
		tb.updatePageTurnButtons(t)
	}
	return len(tb.pageTurnControls) > 0
}

func (tb *toolbar) showToolsMenu() { tb.menu.show(tb.currentLayout()) }

// consoleToolbar builds the toolbar that floats over the page.
func (tb *toolbar) consoleToolbar() fyne.CanvasObject {
	l := tb.currentLayout()
	documents := widget.NewIconButton(icons.Files, i18n.T("reader.tab_documents"), tb.showDocumentsMenu)
	if tb.window.isTiny() {
		return widget.NewTightPanel(widget.Row(0, -1, documents.WithoutLabel(), tb.buildPageTurnButtons(false)))
	}

	present := widget.NewIconButton(icons.Presentation, i18n.T("reader.presenting"), tb.presenter.showMenu)
	present.SetSelected(tb.position.current().CanTurnPageForAll)
	return widget.NewTightPanel(widget.Row(
		0,
		-1,
		append(tb.writingButtons(l), documents, present, tb.buildPageTurnButtons(l.hasPageNumber))...,
	))
}

// showDocumentsMenu lists the documents of the running item, and leads to the reader's other tools.
func (tb *toolbar) showDocumentsMenu() {
	items := tb.documentMenu.items(cmp.Or(tb.position.current().CurrentItem, tb.position.current().Position.Item))
	tools := widget.MenuItem{Icon: icons.Ellipsis, Label: i18n.T("common.more"), Run: tb.showToolsMenu}
	widget.ShowMenu(tb.shell.Window.Canvas(), append(items, tools)...)
}

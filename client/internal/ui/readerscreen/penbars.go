package readerscreen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/bar"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// While the user annotates in a wide window, the pen's controls replace the content of both bars. The page keeps its
// size, because rendering it again takes several times longer than everything else that picking up the pen involves.

// minWidthForWidthSwatches is the window width at 100 % scale from which the top bar also offers the stroke widths.
const minWidthForWidthSwatches = 1100

// usesPenBars reports whether the bars show the pen's controls.
func (p *annotator) usesPenBars() bool {
	return p.view.IsDrawingEnabled() && !p.reader.isNarrowReader()
}

// topBarItems returns the layer and style choices, and the status as icons.
func (p *annotator) topBarItems() []bar.Item {
	r := p.reader
	items := []bar.Item{{p.layerSelector()}}
	colours, widths, _ := p.styleSwatches()
	if r.Shell.Window.Canvas().Size().Width >= theme.Scaled(minWidthForWidthSwatches) {
		colours = append(colours, widths...)
	}
	items = append(items, bar.Item{widget.Row(0, -1, colours...)})
	if p.view.SelectedStrokeCount() > 0 {
		items = append(items, bar.NewItem(widget.NewIconButton(icons.Trash2, i18n.T("ink.delete_caught"), p.view.DeleteSelection).WithLabelBeside()))
	}
	items = append(items, bar.NewItem(p.layerChip()))
	for _, o := range r.statusChips() {
		items = append(items, bar.NewItem(o)[1:])
	}
	if r.readerView.IsAwayFromPresentedPage {
		_, label := r.backToPresenterLabels()
		items = append(items, bar.NewItem(widget.NewIconButton(icons.CornerUpLeft, label, r.backToPresenter).WithLabelBeside()))
	}
	return items
}

// toolbar returns the bottom bar with as many tools as fit. The panel has all of them.
func (p *annotator) toolbar() fyne.CanvasObject {
	r := p.reader
	const fixedWidth = 540 // of the other controls, at 100 % scale; a lower estimate that saves building some variants
	var variants []func() fyne.CanvasObject
	most := int((r.Shell.Window.Canvas().Size().Width/theme.Scale() - fixedWidth) / penToolWidth)
	for count := min(max(most, minToolsInToolbar), len(penTools)); count >= minToolsInToolbar; count-- {
		variants = append(variants, func() fyne.CanvasObject { return p.toolbarRow(count, true) })
	}
	return bar.NewToolbar(append(variants, func() fyne.CanvasObject { return p.toolbarRow(minToolsInToolbar, false) })...)
}

// minToolsInToolbar is the number of tools that the toolbar always shows: pen, highlighter, eraser and text.
const minToolsInToolbar = 4

func (p *annotator) toolbarRow(toolCount int, withRedoAndPageNumber bool) fyne.CanvasObject {
	r := p.reader
	row := []fyne.CanvasObject{p.buildAnnotateToggleButton(), bar.NewGridRow(penToolWidth, p.toolButtons(toolCount)...), r.panelButton(icons.Ellipsis, "common.more", inkPanel), p.undoButton()}
	if withRedoAndPageNumber {
		row = append(row, p.redoButton())
	}
	return widget.WithPadding(12, 0, pane.ToolbarRowForDominantHand(r.buildPageTurnButtons(false, withRedoAndPageNumber), row...))
}

package readerscreen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// In a wide window the reader has only one bar above the page and one below. Document tabs and the back-to-presenter
// button move into these bars.

// minInlineTabsWidth is the width at 100 % scale from which the document tabs fit in the top bar.
const minInlineTabsWidth = 1000

func (r *Page) hasInlineTabs() bool {
	return !r.panelCoversPage() && !r.annotator.usesCompactToolbar() && r.Shell.Window.Canvas().Size().Width >= theme.Scaled(minInlineTabsWidth)
}

// topBarWithTabs builds the top bar with the document tabs in place of the title.
func (r *Page) topBarWithTabs(strip fyne.CanvasObject) fyne.CanvasObject {
	back := widget.NewIconButton(icons.ChevronLeft, i18n.T("agenda.title"), r.leaveReader).WithLabelBeside()
	row := widget.Row(12, 1, append([]fyne.CanvasObject{back, strip}, r.statusChips()...)...)
	return widget.Column(0, widget.WithPadding(8, 4, row), widget.Divider())
}

// toolbarVariantsWithBackButton returns the toolbar variants that include the back-to-presenter button.
func (r *Page) toolbarVariantsWithBackButton() []fyne.CanvasObject {
	row := func(withLabels bool) fyne.CanvasObject {
		label := i18n.T("reader.back_to_other")
		if r.readerView.IsInPresentedDocument {
			label = i18n.T("reader.back_to_presenter", r.readerView.Presenting.Position.Place.Page)
		}
		back := widget.NewButton(label, widget.ButtonFilled, r.backToPresenter).WithIcon(icons.CornerUpLeft)
		return withWideMargins(pane.ToolbarRowForDominantHand(widget.Row(16, -1, back, r.buildPageTurnButtons(withLabels, true)), widget.Row(8, -1, append(r.buildWideScreenTools(), r.buildMoreToolsButton())...)))
	}
	return []fyne.CanvasObject{row(true), row(false)}
}

// backToPresenterFitsInToolbar reports whether the back-to-presenter button is needed and fits in the toolbar.
func (r *Page) backToPresenterFitsInToolbar() bool {
	if !r.readerView.IsAwayFromPresentedPage || r.barsHidden || r.isTinyWindow || r.isNarrowReader() {
		return false
	}
	rows := pane.MinSizes(r.toolbarVariantsWithBackButton())
	return rows[len(rows)-1].Width <= r.Shell.Window.Canvas().Size().Width
}

func (r *Page) backToPresenter() {
	r.Reader.BackToPresenter(r.meetingID)
	r.Shell.Update()
}

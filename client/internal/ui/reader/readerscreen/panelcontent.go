package readerscreen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
)

// panelContent draws the open side panel.
type panelContent struct {
	*readerCore
	search       *searchHighlights
	bookmarks    *bookmarkList
	pages        *pageList
	layerActions *sharedLayerActions
	presenter    *presenterActions
	comments     *fileComments
	signatures   *signatureInfo
	changes      *changePanel
	layout       *pageLayout
}

// panelState is the visible state of the side panel.
type panelState struct {
	Kind      sidePanelKind
	Bookmarks []reader.Bookmark
	Changes   changePanelState
}

// load returns the visible state.
func (c *panelContent) load() panelState {
	kind := c.panels.current()
	return panelState{
		Kind:      kind,
		Bookmarks: c.bookmarks.list(),
		Changes:   c.changes.Load(*c.position.current(), kind == changesPanel),
	}
}

// withPanel shows the open panel beside the page, or instead of it in a narrow window.
func (c *panelContent) withPanel(page fyne.CanvasObject) fyne.CanvasObject {
	side := widget.NewTopMiddleBottomLayout(c.header(), c.body(), nil)
	return pane.NewResponsive(func(wide bool) fyne.CanvasObject {
		if wide && !c.console.isOpen() && !c.window.isEmbedded() {
			return pane.WithSidebar(page, side, pane.SidebarWidth)
		}
		return side
	})
}

func (c *panelContent) header() fyne.CanvasObject {
	key := map[sidePanelKind]string{
		pagesPanel:      "reader.contents",
		presentPanel:    "reader.presenting",
		morePanel:       "reader.display",
		searchPanel:     "reader.search",
		commentsPanel:   "comments.title",
		inkPanel:        "ink.shared_title",
		signaturesPanel: "signed.title",
	}[c.panels.current()]

	if c.window.isTiny() {
		return widget.WithPadding(12, 6, widget.NewButton(i18n.T("common.close"), widget.ButtonTinted, c.panels.close))
	}

	title := c.changes.Title()
	if key != "" {
		title = i18n.T(key)
	}

	closeButton := widget.NewIconButton(icons.X, i18n.T("common.close"), c.panels.close).WithLabelBeside()
	return widget.WithPadding(12, 6, widget.Row(8, 0, widget.NewText(title, widget.StyleHeading), closeButton))
}

func (c *panelContent) body() fyne.CanvasObject {
	var objects []fyne.CanvasObject
	switch c.panels.current() {
	case pagesPanel:
		return c.pages.draw()
	case changesPanel:
		objects = c.changes.Draw()
	case searchPanel:
		objects = c.search.searchPanel().Draw()
	case inkPanel:
		objects = c.layerActions.panelContent()
	case presentPanel:
		objects = c.presenter.panelContent()
	case morePanel:
		objects = c.layout.panelContent()
	case commentsPanel:
		objects = c.comments.panelContent()
	case signaturesPanel:
		objects = c.signatures.panelContent()
	}

	return c.panels.wrapInScroll(objects)
}

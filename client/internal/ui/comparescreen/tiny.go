package comparescreen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/bar"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/datefmt"
)

// drawForTinyScreen draws the comparison for tiny displays. It shows one version at a time, with buttons to turn pages
// and switch versions. When the user opens the page-pairing controls, they are shown instead of the document page.
func (c *comparePage) drawForTinyScreen() fyne.CanvasObject {
	if c.showAlignControls {
		return c.drawAlignControls()
	}
	top := widget.NewTopBar(i18n.T("common.back"), c.Shell.Pop, "")
	s, page := c.newer, c.currentPair().newerPage
	if c.showOlderVersion {
		s, page = c.older, c.currentPair().olderPage
	}
	s.showPage(page)
	var middle fyne.CanvasObject = s.pageView
	switch {
	case !hasMultipleVersions(c.versions):
		middle = pane.FillScrollWithColumn(c.scroll, pane.ListWidth, widget.NewText(i18n.T("compare.one_version"), widget.StyleBody))
	case s.err != nil:
		middle = pane.FillScrollWithColumn(c.scroll, pane.ListWidth, widget.NewText(i18n.ErrorMessage(s.err), widget.StyleBody), widget.NewButton(i18n.T("common.retry"), widget.ButtonTinted, c.retryLoading))
	case s.doc != nil && (page < 1 || page > s.doc.Pages()):
		middle = pane.FillScrollWithColumn(c.scroll, pane.ListWidth, widget.NewText(i18n.T("compare.no_page"), widget.StyleBody))
	}
	turn := widget.NewIconButton(icons.RefreshCw, "", func() {
		c.showOlderVersion = !c.showOlderVersion
		c.Shell.Redraw()
	})
	back := widget.NewIconButton(icons.ChevronLeft, "", func() { c.turnPages(-1) })
	back.SetEnabled(c.currentPairIndex > 0)
	on := widget.NewIconButton(icons.ChevronRight, "", func() { c.turnPages(1) })
	on.SetEnabled(c.currentPairIndex < len(c.pagePairs)-1)
	foot := widget.WithPadding(4, 4, bar.NewGridRow(theme.MinTouchTarget, back, turn, on))
	caption := widget.NewText(shortVersionLabel(s, page), widget.StyleSecondary)
	head := fyne.CanvasObject(caption)
	if hasMultipleVersions(c.versions) {
		head = widget.Row(8, 0, caption, widget.NewIconButton(icons.Ellipsis, "", func() { c.setAlignControlsVisible(true) }))
	}
	return widget.NewTopMiddleBottomLayout(widget.Column(0, top, widget.WithPadding(16, 2, head)), middle, widget.Column(0, widget.Divider(), foot))
}

// shortVersionLabel returns a short label with the version number and the page number. If page is 0, the label has no
// page number.
func shortVersionLabel(s *comparedVersion, page int) string {
	if page == 0 {
		return i18n.T("compare.version_short", s.version.Number, datefmt.Date(s.version.UploadedAt.Local()))
	}
	return i18n.T("compare.version_tiny", s.version.Number, page, s.version.PageCount)
}

func (c *comparePage) setAlignControlsVisible(enabled bool) {
	c.showAlignControls = enabled
	c.Shell.Redraw()
}

// drawAlignControls shows which pages are paired and the buttons that change the pairing.
func (c *comparePage) drawAlignControls() fyne.CanvasObject {
	objects := []fyne.CanvasObject{
		widget.NewText(shortVersionLabel(c.newer, c.currentPair().newerPage), widget.StyleBody),
		widget.NewText(shortVersionLabel(c.older, c.currentPair().olderPage), widget.StyleBody),
	}
	for _, w := range c.alignmentActions() {
		b := widget.NewButton(i18n.T(w.labelTranslationKey), widget.ButtonTinted, w.run).WithIcon(w.icon)
		b.SetEnabled(w.enabled)
		objects = append(objects, b)
	}
	pane.SetScrollContent(c.alignControlsScroll, widget.WithPadding(16, 8, widget.Column(theme.Gap, objects...)))
	closeButton := widget.NewButton(i18n.T("common.close"), widget.ButtonTinted, func() { c.setAlignControlsVisible(false) })
	return widget.NewTopMiddleBottomLayout(widget.WithPadding(12, 6, closeButton), c.alignControlsScroll, nil)
}

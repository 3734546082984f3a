package readerscreen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/reader/pageview"
)

// pageLayout applies the user's choices of how pages are shown.
type pageLayout struct {
	*readerCore
	readerService *reader.Service
	paper         *writingSpace
	projector     *viewportSender

	isFitModeChosen bool // the initial fit mode has been chosen
}

// apply applies the user's page layout, falling back to one page if the window is too small.
func (pl *pageLayout) apply() {
	l := pl.shell.Preferences().Layout
	if l == pageview.TwoPages && pl.shell.Preferences().Cover {
		l = pageview.TwoPagesCover
	}
	if (l != pageview.Continuous && !pl.window.fitsTwoPages()) || pl.window.isPaired() {
		l = pageview.OnePage
	}

	pl.pageView.SetLastPage(pl.position.current().LastAllowedPage)
	pl.pageView.SetRotation(pl.readerService.DocumentRotation(pl.documents.hash()))
	pl.pageView.SetLayout(l)
	pl.pageView.SetWritingSpace(pl.paper.shownSpace())
}

// chooseInitialFitMode fits a portrait page to the width of a landscape window, because the whole page would be too
// small to read. It runs once per reader. An embedded reader already has its fit mode.
func (pl *pageLayout) chooseInitialFitMode() {
	if pl.isFitModeChosen || pl.window.isEmbedded() {
		return
	}
	pl.isFitModeChosen = true
	w, h := pl.documents.current().PageSize(pl.position.current().Page)
	if window := pl.window.size(); window.Width > window.Height && h > w {
		pl.pageView.SetFitMode(pageview.FitWidth)
	}
}

func (pl *pageLayout) setFit(mode pageview.FitMode) {
	pl.pageView.SetFitMode(mode)
	pl.projector.send()
	pl.shell.Redraw()
}

// panelContent returns the choices of how pages are shown.
func (pl *pageLayout) panelContent() []fyne.CanvasObject {
	return []fyne.CanvasObject{pl.fitModeButton(), pl.layoutSelector(), pl.rotateButton(),
		pane.WithLabelAbove("reader.paper", pl.colourModeSelector())}
}

func (pl *pageLayout) fitModeButton() fyne.CanvasObject {
	fit := icons.MoveHorizontal
	key := "reader.fit_width"

	mode := pageview.FitWidth
	if pl.pageView.FitMode() == pageview.FitWidth {
		fit = icons.Minimize
		key = "reader.fit_page"
		mode = pageview.FitPage
	}

	return widget.NewButton(i18n.T(key), widget.ButtonTinted, func() {
		pl.panels.dismiss()
		pl.setFit(mode)
	}).WithIcon(fit)
}

// layoutSelector builds the page layout choice.
func (pl *pageLayout) layoutSelector() fyne.CanvasObject {
	all := []pageview.PageLayout{pageview.OnePage, pageview.Continuous}
	names := []string{i18n.T("reader.layout_one"), i18n.T("reader.layout_rolling")}
	if pl.window.fitsTwoPages() {
		all = append(all, pageview.TwoPages)
		names = append(names, i18n.T("reader.layout_two"))
	}

	at := 0
	for i, l := range all {
		if l == pl.shell.Preferences().Layout {
			at = i
		}
	}

	choice := input.NewChoice(names, at, func(i int) {
		p := pl.shell.Preferences()
		p.Layout = all[i]
		pl.shell.SetPreferences(p)
		pl.apply()
		if p.Layout == pageview.TwoPages {
			pl.pageView.SetFitMode(pageview.FitPage)
		}
		pl.shell.Redraw()
	})

	parts := []fyne.CanvasObject{pane.WithLabelAbove("reader.layout", choice)}
	if pl.shell.Preferences().Layout == pageview.TwoPages && pl.window.fitsTwoPages() {
		key := "reader.cover_alone"
		icon := icons.BookOpen
		if pl.shell.Preferences().Cover {
			key = "reader.cover_paired"
		}

		parts = append(parts, widget.NewButton(i18n.T(key), widget.ButtonTinted, func() {
			p := pl.shell.Preferences()
			p.Cover = !p.Cover
			pl.shell.SetPreferences(p)
			pl.apply()
			pl.shell.Redraw()
		}).WithIcon(icon))
	}

	return widget.Column(theme.Gap, parts...)
}

// rotateButton returns the button that rotates the document by 90 degrees on this device only.
func (pl *pageLayout) rotateButton() fyne.CanvasObject {
	b := widget.NewButton(i18n.T("reader.rotate"), widget.ButtonTinted, func() {
		pl.readerService.RotateDocument(pl.documents.hash())
		pl.shell.Redraw()
	}).WithIcon(icons.RotateCw)
	b.SetEnabled(pl.documents.current() != nil)
	return b
}

// colourModeSelector builds the choice of page colour mode, which applies to all documents on this device.
func (pl *pageLayout) colourModeSelector() fyne.CanvasObject {
	names := []string{i18n.T("reader.paper_white"), i18n.T("reader.paper_cream"), i18n.T("reader.paper_night")}
	return input.NewChoice(names, int(pl.pageView.ColorMode()), func(i int) {
		p := pl.shell.Preferences()
		p.Paper = pageview.ColorMode(i)
		pl.pageView.SetColorMode(p.Paper)
		pl.shell.SetPreferences(p)
	})
}

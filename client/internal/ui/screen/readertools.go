package screen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pageview"
	"phonghop/client/internal/ui/kit/widget"
)

// toolsPanelContent returns the less frequently used tools, plus those that do not fit in the toolbar.
func (r *readerPage) toolsPanelContent() []fyne.CanvasObject {
	var out []fyne.CanvasObject
	if title := r.title(); r.isPhoneWidth() && title != "" {
		out = append(out, widget.NewText(title, widget.StyleStrong))
	}
	if r.tiny {
		out = append(out, widget.Flow(8, r.annotator.modeButton().WithLabelBeside()))
	}
	if speak := r.floorControls.button(); speak != nil && r.hasToolOverflow() {
		out = append(out, speak)
	}
	if line := r.signatureButton(); line != nil {
		out = append(out, line)
	}
	out = append(out, r.tabs.list()...)
	out = append(out, r.reflow.toggleButton())
	if b := r.compareButton(); b != nil {
		out = append(out, b)
	}
	short := r.hasToolOverflow()
	if short {
		out = append(out,
			widget.NewButton(i18n.T("reader.pages"), widget.Outlined, func() { r.togglePanel(pagesPanel) }).WithIcon(icons.LayoutGrid),
			widget.NewButton(i18n.T("reader.search"), widget.Outlined, r.openSearch).WithIcon(icons.Search),
			r.fitButton())
	}
	if r.shell.actions.AssistanceRequests(r.id).CanRequest {
		out = append(out, widget.NewButton(i18n.T("call.title"), widget.Outlined, func() { r.shell.push(&callPage{shell: r.shell, id: r.id, scroll: newScroll()}) }).WithIcon(icons.Bell))
	}
	out = append(out, r.bookmarkButton(), widget.NewButton(i18n.T("ink.my_notes"), widget.Outlined, func() { r.togglePanel(notesPanel) }).WithIcon(icons.List))
	out = append(out, r.historyButtons()...)
	out = append(out, r.layoutSelector(), r.rotateButton(), labelled("reader.paper", r.colourModeSelector()),
		widget.NewButton(i18n.T("help.inside"), widget.Outlined, r.shell.openHelp).WithIcon(icons.Info))
	if short {
		out = append(out, widget.Inset(0, 8, widget.Divider()))
		out = append(out, r.presenterPanelContent()...)
	}
	return out
}

func (r *readerPage) fitButton() fyne.CanvasObject {
	fit, key, mode := icons.MoveHorizontal, "reader.fit_width", pageview.FitWidth
	if r.page.Fit() == pageview.FitWidth {
		fit, key, mode = icons.Minimize, "reader.fit_page", pageview.FitPage
	}
	return widget.NewButton(i18n.T(key), widget.Outlined, func() {
		r.panel = noPanel
		r.fit(mode)
	}).WithIcon(fit)
}

// bookmarkButton returns the button that toggles the bookmark of the current page.
func (r *readerPage) bookmarkButton() fyne.CanvasObject {
	key := "reader.mark_page"
	if r.data.Bookmarked {
		key = "reader.unmark_page"
	}
	b := widget.NewButton(i18n.T(key, r.data.Page), widget.Outlined, r.toggleBookmark).WithIcon(icons.Bookmark)
	b.SetEnabled(!r.data.Position.IsZero())
	return b
}

func (r *readerPage) toggleBookmark() {
	r.shell.showResult(r.shell.actions.ToggleBookmark(r.id))
	r.shell.redraw()
}

// historyButtons returns the back and forward buttons of the reading history.
func (r *readerPage) historyButtons() []fyne.CanvasObject {
	if !r.data.CanGoBack && !r.data.CanGoForward {
		return nil
	}
	back := widget.NewButton(i18n.T("reader.go_back"), widget.Outlined, r.goBack).WithIcon(icons.Undo2)
	back.SetEnabled(r.data.CanGoBack)
	on := widget.NewButton(i18n.T("reader.go_forward"), widget.Outlined, r.goForward).WithIcon(icons.Redo2)
	on.SetEnabled(r.data.CanGoForward)
	return []fyne.CanvasObject{widget.Flow(8, back, on)}
}

func (r *readerPage) goBack()    { r.shell.showResult(r.shell.actions.GoBack(r.id)) }
func (r *readerPage) goForward() { r.shell.showResult(r.shell.actions.GoForward(r.id)) }

// colourModeSelector builds the choice of page colour mode, which applies to all documents on this device.
func (r *readerPage) colourModeSelector() fyne.CanvasObject {
	names := []string{i18n.T("reader.paper_white"), i18n.T("reader.paper_cream"), i18n.T("reader.paper_night")}
	return input.NewChoice(names, int(r.page.ColorMode()), func(i int) {
		p := r.shell.prefs
		p.Paper = pageview.ColorMode(i)
		r.page.SetColorMode(p.Paper)
		r.shell.setPreferences(p)
	})
}

// isNarrowReader reports whether the window has space only for the page and its bars.
func (s *Shell) isNarrowReader() bool {
	return s.window.Canvas().Size().Width < scaledWideReaderWidth()
}

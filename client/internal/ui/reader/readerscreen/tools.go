package readerscreen

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/reader/pageview"
	"phonghop/shared/protocol"
)

// showsSignatureLine reports whether the bars show the signers. They appear only on the first page, to save
// space on the others.
func (r *Page) showsSignatureLine() bool {
	return r.doc != nil && r.readerView.Page == 1 && r.openSidePanel != signaturesPanel && len(r.doc.Signatures()) > 0
}

// signatureButton returns a button that names the signers and opens the details, or nil for an unsigned document.
func (r *Page) signatureButton() fyne.CanvasObject {
	if r.doc == nil || len(r.doc.Signatures()) == 0 {
		return nil
	}
	all := r.doc.Signatures()
	return widget.NewButton(pane.SignatureSummary(all), widget.ButtonPlain, func() { r.togglePanel(signaturesPanel) }).
		WithIcon(pane.SignatureIcon(all))
}

func (r *Page) saveFileLabel() string {
	if r.documentRules.IsConfidential() {
		return i18n.T("handling.save_copy")
	}
	return i18n.T("ink.take_original")
}

// signaturePanelContent describes the signatures and offers the signed original for download.
func (r *Page) signaturePanelContent() []fyne.CanvasObject {
	if r.doc == nil {
		return nil
	}

	all := r.doc.Signatures()
	label := r.saveFileLabel()
	if r.documentRules.IsConfidential() || r.isIndependent() { // a watermarked copy has no signatures
		return pane.SignatureDetails(all, nil)
	}
	if slices.ContainsFunc(all, func(s protocol.Signature) bool { return s.State == protocol.SignatureRewritten }) {
		label = i18n.T("signed.save_file") // the room does not have the signed original
	}

	original := widget.NewButton(label, widget.ButtonTinted, func() { r.annotator.exportPDF(session.OriginalDocument) }).
		WithIcon(icons.Download)
	return append(pane.SignatureDetails(all, func(number int) { r.annotator.exportPDF(session.SignedVersion(number)) }), original)
}

// menuItems returns a menu entry for each enabled button. It skips nil objects.
func menuItems(buttons ...fyne.CanvasObject) (items []widget.MenuItem) {
	for _, o := range buttons {
		if b, ok := o.(*widget.Button); ok && b.Enabled() {
			items = append(items, widget.MenuItem{Icon: b.Icon(), Label: b.Label(), Run: b.OnTapped})
		}
	}
	return items
}

func (r *Page) showToolsMenu() {
	pen := r.annotator
	inToolbar := pen.toolbarTools(r.toolbarLayout().toolCount)
	others := slices.DeleteFunc(slices.Clone(penTools), func(t penTool) bool { return slices.Contains(inToolbar, t) })
	top := []fyne.CanvasObject{widget.NewToolGrid(penToolWidth, pen.toolButtons(others...)...), widget.Divider()}
	if r.readerView.IsReadOnly {
		top = nil
	}
	pen.sheet = widget.ShowMenuBelow(r.Shell.Window.Canvas(), top, r.toolsMenu()...)
}

// toolsMenu returns the less frequently used tools, plus those that do not fit in the toolbar.
func (r *Page) toolsMenu() (items []widget.MenuItem) {
	add := func(isOffered bool, icon icons.Name, key string, run func()) {
		if isOffered {
			items = append(items, widget.MenuItem{Icon: icon, Label: i18n.T(key), Run: run})
		}
	}

	open := func(p sidePanelKind) func() { return func() { r.togglePanel(p) } }
	v := r.readerView
	pen := r.annotator
	isShort := !r.toolbarLayout().hasSearch

	if r.options.Menu != nil {
		items = r.options.Menu()
	}

	items = slices.Concat(items, pen.undoMenu(), r.pageActions())
	items = append(items, menuItems(r.reflow.toggleButton(), r.bookmarkButton())...)
	items = append(items, pen.paperMenu()...)

	if !r.isIndependent() {
		add(true, icons.NotebookPen, "ink.my_notes", func() { r.OpenNotes(r.meetingID) })
		add(r.Ink.SpeakingNote(r.meetingID, v.Position.Item).IsOffered, icons.Mic, "summary.speaking_write",
			func() { r.EditSpeakingNote(r.meetingID, v.Position.Item) })
		add(r.doc != nil && !r.documentRules.NoDownload, icons.Download, "ink.save", pen.showSaveMenu)
		add(
			r.doc != nil && !v.IsReadOnly && !r.documentRules.IsConfidential() && r.Shell.Options.PickFiles != nil,
			icons.Upload,
			"ink.import",
			func() { importComments(r.Shell, r.Ink, r.meetingID) },
		)
	}

	add(!r.isIndependent() && !v.Position.IsZero() && v.LastAllowedPage == 0 && !r.isTinyWindow, icons.PanelRight, "compare.side_by_side",
		func() { r.OpenSideBySide(r.meetingID, v.Position) })
	add(r.hasVersions() && r.changes.Count() == 0, icons.FileDiff, "changes.open", r.openChanges)

	items = append(items, menuItems(r.signatureButton())...)
	if !r.pageHasComments() { // otherwise it is a page action
		items = append(items, r.commentsMenu()...)
	}

	add(
		isShort || pen.inkState.CanWriteSharedLayer || r.offersFloor() && len(r.pageActions()) > 0,
		icons.List,
		"reader.contents",
		open(pagesPanel),
	)

	add(isShort || pen.view.FingerWrites(), icons.Search, "reader.search", r.StartSearch)
	add(v.CurrentItem != "", icons.Presentation, "reader.presenting", open(presentPanel))
	add(
		pen.inkState.CanWriteSharedLayer || pen.inkState.CanHide || len(pen.inkState.Authors) > 0,
		icons.Users,
		"ink.shared_title",
		open(inkPanel),
	)

	add(r.Requests.AssistanceRequests(r.meetingID).CanRequestAssistance, icons.Bell, "service.title",
		func() { r.OpenServiceCalls(r.meetingID) })
	add(v.CanGoBack, icons.Undo2, "reader.go_back", r.goBack)
	add(v.CanGoForward, icons.Redo2, "reader.go_forward", r.goForward)
	add(true, icons.Settings, "reader.display", open(morePanel))
	add(true, icons.Info, "help.inside", r.OpenHelp)

	return items
}

// displayPanelContent returns the choices of how pages are shown.
func (r *Page) displayPanelContent() []fyne.CanvasObject {
	return []fyne.CanvasObject{r.fitModeButton(), r.layoutSelector(), r.rotateButton(),
		pane.WithLabelAbove("reader.paper", r.colourModeSelector())}
}

func (r *Page) fitModeButton() fyne.CanvasObject {
	fit := icons.MoveHorizontal
	key := "reader.fit_width"

	mode := pageview.FitWidth
	if r.pageView.FitMode() == pageview.FitWidth {
		fit = icons.Minimize
		key = "reader.fit_page"
		mode = pageview.FitPage
	}

	return widget.NewButton(i18n.T(key), widget.ButtonTinted, func() {
		r.openSidePanel = noPanel
		r.setFit(mode)
	}).WithIcon(fit)
}

// bookmarkButton returns the button that toggles the bookmark of the current page.
func (r *Page) bookmarkButton() fyne.CanvasObject {
	key := "reader.mark_page"
	if r.readerView.Bookmarked {
		key = "reader.unmark_page"
	}
	b := widget.NewButton(i18n.T(key, r.readerView.Page), widget.ButtonTinted, r.toggleBookmark).WithIcon(icons.Bookmark)
	b.SetEnabled(!r.readerView.Position.IsZero() && !r.readerView.IsReadOnly)
	return b
}

func (r *Page) toggleBookmark() {
	if !r.readerView.IsReadOnly {
		r.Shell.ShowCommandResult(r.Reader.ToggleBookmark(r.meetingID, r.readerView.Position))
	}
	r.Shell.Redraw()
}

func (r *Page) goBack() { r.Shell.ShowCommandResult(r.Reader.GoBack(r.meetingID)) }

func (r *Page) goForward() { r.Shell.ShowCommandResult(r.Reader.GoForward(r.meetingID)) }

// colourModeSelector builds the choice of page colour mode, which applies to all documents on this device.
func (r *Page) colourModeSelector() fyne.CanvasObject {
	names := []string{i18n.T("reader.paper_white"), i18n.T("reader.paper_cream"), i18n.T("reader.paper_night")}
	return input.NewChoice(names, int(r.pageView.ColorMode()), func(i int) {
		p := r.Shell.Preferences()
		p.Paper = pageview.ColorMode(i)
		r.pageView.SetColorMode(p.Paper)
		r.Shell.SetPreferences(p)
	})
}

// isNarrowReader reports whether the window has space only for the page and its bars.
func (a *Area) isNarrowReader() bool {
	return a.Shell.Window.Canvas().Size().Width < theme.Scaled(minWideReaderWidth)
}

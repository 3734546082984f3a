package readerscreen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pageview"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// minWideReaderWidth is the width from which the reader also shows document tabs and the side palette.
const minWideReaderWidth = 760

// backButtonHeight is the height of the back-to-presenter button. It is less than that of a large button, to leave more
// space for the page.
const backButtonHeight = 56

// maxPhoneTitleRunes limits the title on a phone to one line, to leave space for the page. The tools panel shows the
// full title.
const maxPhoneTitleRunes = 34

// barTitle returns the item number and the document title.
func (r *Page) barTitle() string {
	title := r.readerView.Document.Title
	if n := r.readerView.ItemRow.Number; n != "" && title != "" {
		return display.JoinWithDots(i18n.T("agenda.item", n), title)
	}
	return title
}

func (r *Page) topBar() fyne.CanvasObject {
	title := r.barTitle()
	if r.annotator.usesCompactToolbar() {
		return widget.NewTopBar(i18n.T("agenda.title"), r.leaveReader, "", r.annotator.layerChip())
	}
	if r.isShortWindow && r.isTinyWindow {
		return widget.NewTopBar(i18n.T("agenda.title"), r.leaveReader, "")
	}
	switch {
	case r.Shell.IsPhoneWidth():
		title = display.Truncate(title, maxPhoneTitleRunes)
	case r.panelCoversPage():
		title = display.Truncate(title, maxBarTitleRunes)
	}
	return widget.NewTopBar(i18n.T("agenda.title"), r.leaveReader, title, r.statusChips()...)
}

// panelCoversPage reports whether an open panel replaces the page.
func (r *Page) panelCoversPage() bool {
	return r.openSidePanel != noPanel && r.Shell.Window.Canvas().Size().Width < theme.Scaled(pane.MinWidthForSidebar)
}

// minHeightForPanelAndBackButton is a height limit at 100 % scale. If less height is available and an open panel
// replaces the page, the back-to-presenter button is hidden to make room for the panel.
const minHeightForPanelAndBackButton = 600

// maxBarTitleRunes limits the title in the bar above a panel and on the back-to-presenter button.
const maxBarTitleRunes = 80

func (r *Page) leaveReader() {
	r.openSidePanel = noPanel
	r.Shell.Pop()
}

// statusChips returns the top bar indicators, such as whether the user is presenting, following or reading alone.
func (r *Page) statusChips() []fyne.CanvasObject {
	var out []fyne.CanvasObject
	v := r.readerView
	switch {
	case v.CanTurnPageForAll:
		out = append(out, r.presentingChip().WithIcon(icons.Presentation))
	case v.Presenting.Position.IsZero():
	case v.IsFollowingPresenter:
		out = append(out, widget.NewChip(i18n.T("state.following_short"), widget.ChipAccent).WithIcon(icons.Eye))
	default:
		out = append(out, widget.NewChip(i18n.T("state.reading_alone"), widget.ChipNeutral).WithIcon(icons.BookOpen))
	}
	if offer := r.presenterViewportButton(); offer != nil {
		out = append(out, offer)
	}
	if v.HasFollowerCounts && !r.annotator.view.IsDrawingEnabled() && v.Followers.Following+v.Followers.NotFollowing > 0 {
		out = append(out, widget.NewChip(i18n.T("presenter.followers", v.Followers.Following, v.Followers.NotFollowing), widget.ChipNeutral).WithIcon(icons.Users))
	}
	if chip := r.annotator.layerChip(); chip != nil {
		out = append(out, chip)
	}
	if b := r.reflow.topBarButton(); b != nil {
		out = append(out, b)
	}
	if r.panelCoversPage() {
		return out
	}
	if v.CanWithdrawPresenterRequest {
		out = append(out, widget.NewChip(i18n.T("presenter.ask_waits"), widget.ChipAccent).WithIcon(icons.Hand))
	}
	if chip := display.ConnectionChip(v.Status); chip != nil {
		out = append(out, chip)
	}
	if left := r.annotator.buildOldVersionNotesButton(); left != nil {
		out = append(out, left)
	}
	if requestsButton := r.presenterRequestsButton(); requestsButton != nil {
		out = append(out, requestsButton)
	}
	return out
}

// presentingChip returns the status chip for a user who is presenting. If the user's latest page turn has not been sent
// to the server yet, the chip says that instead.
func (r *Page) presentingChip() *widget.Chip {
	if r.readerView.Presenting.PageTurnUnsent {
		return widget.NewChip(i18n.T("presenter.unsent_short"), widget.ChipOffline)
	}
	return widget.NewChip(i18n.T("state.presenting"), widget.ChipSharedAnnotation)
}

// newVersionBanner announces a newer version of the document. The presenter decides when everybody switches to it.
func (r *Page) newVersionBanner() fyne.CanvasObject {
	if r.readerView.CanTurnPageForAll {
		return widget.NewBanner(widget.BannerNotice, i18n.T("presenter.replaced"), i18n.T("presenter.present_new"), func() { r.Shell.ShowCommandResult(r.Reader.PresentLatestVersion(r.meetingID)) })
	}
	return widget.NewBanner(widget.BannerNotice, i18n.T("reader.replaced"), i18n.T("reader.open_new"), r.openNewestVersion)
}

// footer builds the bottom toolbar and a message line above it. There is at most one message line, to leave space for
// the page. The message stays visible when the user hides the toolbars.
func (r *Page) footer() fyne.CanvasObject {
	var rows []fyne.CanvasObject
	if line := r.buildFooterMessage(); line != nil {
		rows = append(rows, line)
	}
	switch {
	case r.barsHidden:
	case r.annotator.usesCompactToolbar():
		rows = append(rows, widget.Divider(), r.annotator.compactToolbar())
	default:
		rows = append(rows, widget.Divider(), r.toolbar())
	}
	if len(rows) == 0 {
		return nil
	}
	return widget.Column(0, rows...)
}

// buildFooterMessage returns the most important line for the footer, or nil. The order is: speaking turn,
// announcement, search hits, meeting ended, back to presenter, newer version, everybody locked to one page,
// signatures.
func (r *Page) buildFooterMessage() fyne.CanvasObject {
	window := r.Shell.Window.Canvas().Size()
	over := r.panelCoversPage() // messages about the page are hidden while a panel covers it
	low := r.isTinyWindow || window.Height < theme.Scaled(minHeightForPanelAndBackButton)
	notice := func(key, action string, do func()) fyne.CanvasObject {
		return widget.WithPadding(12, 4, widget.NewBanner(widget.BannerNotice, key, action, do))
	}
	if mine := r.speakerControls.Banner(); mine != nil {
		return widget.WithPadding(12, 4, mine)
	}
	if n := r.AnnouncementBanner(r.meetingID); n != nil && !r.annotator.view.IsDrawingEnabled() { // the layout must not shift while the user annotates
		return widget.WithPadding(12, 4, n)
	}
	if bar := r.documentFinder.NavigationBar(window.Width < theme.Scaled(minWideReaderWidth)); bar != nil {
		return widget.Column(0, widget.Divider(), widget.WithPadding(12, 0, widget.MaxWidth(760, bar)))
	}
	switch {
	case r.meetingChanges.hasMeetingEnded(r.readerView.Phase) && !r.barsHidden && !r.readerView.Position.IsZero():
		return notice(meetingEndedLabel(r.readerView.Phase), i18n.T("agenda.title"), r.leaveReader)
	case r.backToPresenterFitsInToolbar():
	case r.readerView.IsAwayFromPresentedPage && !(over && low):
		return r.buildBackToPresenterButton()
	case over:
	case r.readerView.HasNewerVersion && !r.barsHidden:
		return widget.WithPadding(12, 4, r.newVersionBanner())
	case r.readerView.ReadingAheadForbidden && r.readerView.LastAllowedPage > 0 && r.canShowLockBanner():
		return notice(i18n.T("presenter.together"), "", nil)
	}
	return r.signatureFooter(low || over)
}

func (r *Page) buildBackToPresenterButton() fyne.CanvasObject {
	back := widget.NewButton(r.backToPresenterLabel(), widget.ButtonFilled, r.backToPresenter).WithHeight(backButtonHeight)
	if !r.isTinyWindow {
		back.SetIcon(icons.CornerUpLeft)
	}
	return widget.WithPadding(12, 6, widget.MaxWidth(560, back))
}

func (r *Page) backToPresenterLabel() string {
	at := r.readerView.Presenting
	if r.isTinyWindow {
		return i18n.T("reader.back_short", at.Position.Place.Page)
	}
	if r.readerView.IsInPresentedDocument {
		return i18n.T("reader.back_to_presenter", at.Position.Place.Page)
	}
	return i18n.T("reader.back_to_document", presentedTitle(at), at.Position.Place.Page)
}

// presentedTitle returns the title of the presented document, marked as old if a newer version exists.
func presentedTitle(presenting agenda.PresentationView) string {
	title := display.Truncate(presenting.DocumentTitle, maxBarTitleRunes)
	if presenting.HasNewerVersion {
		return i18n.T("presenter.old_version", title)
	}
	return title
}

// presenterStatusText tells the presenter what the audience currently sees.
func presenterStatusText(v reader.View) string {
	at := v.Presenting
	switch {
	case at.Position.IsZero():
		return i18n.T("projector.no_page")
	case at.PageTurnUnsent:
		return i18n.T("presenter.unsent")
	case v.CanTurnPageForAll:
		return i18n.T("presenter.you")
	}
	return i18n.T("presenter.you_apart", presentedTitle(at), at.Position.Place.Page)
}

func (r *Page) openNewestVersion() {
	r.Shell.ShowCommandResult(r.Reader.OpenLatestVersion(r.meetingID))
}

// toolbar builds the bottom toolbar with as many tools as fit.
func (r *Page) toolbar() fyne.CanvasObject {
	if r.isTinyWindow { // only three buttons fit; the pen is in the tools panel
		row := func() fyne.CanvasObject {
			return pane.ToolbarRowForDominantHand(r.buildPageTurnButtons(false, false), r.buildMoreToolsButton().WithoutLabel())
		}
		return pane.NewFirstThatFits(withWideMargins(row()), withNarrowMargins(row()))
	}
	if r.backToPresenterFitsInToolbar() {
		return pane.NewFirstThatFits(r.toolbarVariantsWithBackButton()...)
	}
	return pane.NewFirstThatFits(r.toolbarVariants()...)
}

// withWideMargins pads a toolbar row with the normal side margins.
func withWideMargins(row fyne.CanvasObject) fyne.CanvasObject { return widget.WithPadding(12, 4, row) }

func withNarrowMargins(row fyne.CanvasObject) fyne.CanvasObject { return widget.WithPadding(2, 4, row) }

// fullToolbarVariantCount is the number of toolbar variants, counted from the widest, that contain all tools.
const fullToolbarVariantCount = 2

// toolbarVariants returns the toolbar variants from widest to narrowest. Each variant omits one more thing: first the
// labels of the page-turn buttons, then the tools that the tools panel also offers, then the icon labels, and last the
// page number.
func (r *Page) toolbarVariants() []fyne.CanvasObject {
	whole := func() fyne.CanvasObject {
		return widget.Row(8, -1, append(r.buildWideScreenTools(), r.buildMoreToolsButton())...)
	}
	few := func() fyne.CanvasObject {
		return pane.ToolbarRowForDominantHand(r.buildPageTurnButtons(false, true), r.annotator.buildAnnotateToggleButton(), r.buildMoreToolsButton())
	}
	speak := func() fyne.CanvasObject {
		return pane.ToolbarRowForDominantHand(r.buildPageTurnButtons(false, true), r.annotator.buildAnnotateToggleButton(), r.speakerControls.ToolbarButton(), r.buildMoreToolsButton())
	}
	plain := func(withNumber bool) fyne.CanvasObject {
		return pane.ToolbarRowForDominantHand(r.buildPageTurnButtons(false, withNumber), r.annotator.buildAnnotateToggleButton().WithoutLabel(), r.buildMoreToolsButton().WithoutLabel())
	}
	rows := []fyne.CanvasObject{withWideMargins(pane.ToolbarRowForDominantHand(r.buildPageTurnButtons(true, true), whole())), withWideMargins(pane.ToolbarRowForDominantHand(r.buildPageTurnButtons(false, true), whole()))}
	if r.speakerControls.HasRequestToSpeakButton() {
		rows = append(rows, withWideMargins(speak()), withNarrowMargins(speak()))
	}
	return append(rows,
		withWideMargins(few()),
		withNarrowMargins(few()),
		withWideMargins(plain(true)),
		withWideMargins(plain(false)),
	)
}

// hasToolsThatDoNotFit reports whether some tools do not fit in the toolbar and must go in the panel.
func (r *Page) hasToolsThatDoNotFit() bool {
	return pane.IndexOfFirstFittingSize(pane.MinSizes(r.toolbarVariants()), r.Shell.Window.Canvas().Size().Width) >= fullToolbarVariantCount
}

func (r *Page) buildMoreToolsButton() *widget.IconButton {
	return r.panelButton(icons.Ellipsis, "reader.tools", morePanel)
}

func (r *Page) buildWideScreenTools() []fyne.CanvasObject {
	out := []fyne.CanvasObject{r.annotator.buildAnnotateToggleButton(), r.panelButton(icons.LayoutGrid, "reader.pages", pagesPanel), r.buildSearchButton(), r.buildFitModeToolbarButton(), r.panelButton(icons.Presentation, "reader.presenting", presentPanel)}
	if speak := r.speakerControls.ToolbarButton(); speak != nil {
		out = append(out, speak)
	}
	return out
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
	previous, next := "", ""
	if withLabels {
		previous, next = i18n.T("reader.previous"), i18n.T("reader.next")
	}
	t := pageTurnButtons{previous: widget.NewIconButton(icons.ChevronLeft, previous, func() { r.turnPages(-1) }), next: widget.NewIconButton(icons.ChevronRight, next, func() { r.turnPages(1) })}
	row := []fyne.CanvasObject{t.previous, t.next}
	if withNumber && r.readerView.PageCount > 0 {
		t.pageNumberButton = widget.NewButton("", widget.ButtonOutlined, func() { r.togglePanel(pagesPanel) })
		row = []fyne.CanvasObject{t.previous, t.pageNumberButton, t.next}
	}
	t.update(r)
	r.cachedToolbars.pageTurnControls = append(r.cachedToolbars.pageTurnControls, t)
	return widget.Row(4, -1, row...)
}

// withPanel shows the open panel beside the page, or instead of it in a narrow window.
func (r *Page) withPanel(page fyne.CanvasObject) fyne.CanvasObject {
	side := widget.NewTopMiddleBottomLayout(r.panelHeader(), r.panelBody(), nil)
	return pane.NewResponsive(func(wide bool) fyne.CanvasObject {
		if wide {
			return pane.WithSidebar(page, side, pane.SidebarWidth)
		}
		return side
	})
}

func (r *Page) panelHeader() fyne.CanvasObject {
	key := map[sidePanelKind]string{pagesPanel: "reader.pages", presentPanel: "reader.presenting", morePanel: "reader.tools", searchPanel: "reader.search", inkPanel: "ink.write", notesPanel: "ink.my_notes", signaturesPanel: "signed.title"}[r.openSidePanel]
	if r.isTinyWindow {
		return widget.WithPadding(12, 6, widget.NewButton(i18n.T("common.close"), widget.ButtonOutlined, func() { r.togglePanel(noPanel) }))
	}
	closeButton := widget.NewIconButton(icons.X, i18n.T("common.close"), func() { r.togglePanel(noPanel) }).WithLabelBeside()
	return widget.WithPadding(12, 6, widget.Row(8, 0, widget.NewText(i18n.T(key), widget.StyleHeading), closeButton))
}

func (r *Page) panelBody() fyne.CanvasObject {
	var objects []fyne.CanvasObject
	switch r.openSidePanel {
	case pagesPanel:
		return r.pages.draw()
	case searchPanel:
		objects = r.documentFinder.Draw()
	case inkPanel:
		objects = r.annotator.panelContent()
	case notesPanel:
		objects = r.annotator.buildAnnotatedPageList()
	case presentPanel:
		objects = r.presenterPanelContent()
	case morePanel:
		objects = r.toolsPanelContent()
	case signaturesPanel:
		objects = r.signaturePanelContent()
	}
	pane.SetScrollContent(r.scroll, widget.WithPadding(16, 8, widget.Column(theme.Gap, objects...)))
	return r.scroll
}

// presenterPanelContent shows who is presenting and the presenter actions available to the user.
func (r *Page) presenterPanelContent() []fyne.CanvasObject {
	v, a, id := r.readerView, r.Area, r.meetingID
	var out []fyne.CanvasObject
	switch {
	case v.Presenting.UserIsPresenter:
		out = append(out, widget.NewBanner(widget.BannerNotice, presenterStatusText(v), "", nil))
	case v.Presenting.PresenterName != "":
		out = append(out, widget.NewText(i18n.T("presenter.is", v.Presenting.PresenterName), widget.StyleStrong))
	default:
		out = append(out, widget.NewText(i18n.T("presenter.nobody"), widget.StyleStrong))
	}
	if v.HasFollowerCounts {
		out = append(out, widget.NewText(i18n.T("presenter.followers", v.Followers.Following, v.Followers.NotFollowing), widget.StyleSecondary))
	}
	if v.CanTurnPageForAll {
		out = append(out, widget.NewText(i18n.T("presenter.wall_help"), widget.StyleSecondary), r.shareViewportButton())
	}
	take := "presenter.take"
	if v.UserPresentedInCurrentItem {
		take = "presenter.take_back"
	}
	for _, w := range []struct {
		live bool
		key  string
		icon icons.Name
		do   func(string) error
	}{
		{v.CanPresentCurrentPage && !v.CanTurnPageForAll, "presenter.present_page", icons.Presentation, a.Reader.PresentCurrentPage},
		{v.CanTakePresenterRole && !v.Presenting.UserIsPresenter, take, icons.UserCheck, a.Chair.TakePresenterRole},
		{v.CanReturnAllToPresenter, "presenter.bring_back", icons.CornerUpLeft, a.Chair.ReturnAllToPresenter},
		{v.CanForbidReadingAhead && !v.ReadingAheadForbidden, "presenter.hold", icons.Users, func(id string) error { return a.Chair.ForbidReadingAhead(id, true) }},
		{v.CanForbidReadingAhead && v.ReadingAheadForbidden, "presenter.let_go", icons.Users, func(id string) error { return a.Chair.ForbidReadingAhead(id, false) }},
		{v.CanRequestPresenterRole, "presenter.ask", icons.Hand, a.Chair.RequestPresenterRole},
		{v.CanWithdrawPresenterRequest, "presenter.drop_ask", icons.X, a.Chair.WithdrawPresenterRequest},
	} {
		if w.live {
			out = append(out, widget.NewButton(i18n.T(w.key), widget.ButtonOutlined, func() {
				r.openSidePanel = noPanel
				err := w.do(id)
				r.Shell.ShowCommandResult(err)
				if err == nil && w.key == "presenter.ask" {
					r.Shell.ShowToast(i18n.T(v.Status.ConfirmationMessageKey("presenter.asked")))
				}
				r.Shell.Redraw()
			}).WithIcon(w.icon))
		}
	}
	return out
}

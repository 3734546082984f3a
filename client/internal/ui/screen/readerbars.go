package screen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pageview"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// minWideReaderWidth is the width from which the reader also shows document tabs and the side palette.
const minWideReaderWidth = 760

func scaledWideReaderWidth() float32 { return theme.Scaled(minWideReaderWidth) }

// backButtonHeight is between the normal and the tall button height, because the button takes space from the page.
const backButtonHeight = 56

// Below phoneBelow (a width at 100 % scale) the title is cut to one line of phoneTitle runes to leave space for the
// page. The tools panel shows the full title.
const (
	phoneWidthThreshold = 480
	maxPhoneTitleRunes  = 34
)

func (r *readerPage) isPhoneWidth() bool {
	return r.shell.window.Canvas().Size().Width < theme.Scaled(phoneWidthThreshold)
}

// title returns the item number and the document title.
func (r *readerPage) title() string {
	title := r.data.Document.Title
	if n := r.data.ItemRow.Number; n != "" && title != "" {
		return joinWithDots(i18n.T("agenda.item", n), title)
	}
	return title
}

func (r *readerPage) topBar() fyne.CanvasObject {
	title := r.title()
	if r.annotator.usesCompactToolbar() {
		return widget.NewTopBar(i18n.T("agenda.title"), r.leave, "", r.annotator.layerChip())
	}
	if r.low && r.tiny {
		return widget.NewTopBar(i18n.T("agenda.title"), r.leave, "")
	}
	switch {
	case r.isPhoneWidth():
		title = truncate(title, maxPhoneTitleRunes)
	case r.panelCoversPage():
		title = truncate(title, maxBarTitleRunes)
	}
	return widget.NewTopBar(i18n.T("agenda.title"), r.leave, title, r.statusChips()...)
}

// panelCoversPage reports whether an open panel replaces the page.
func (r *readerPage) panelCoversPage() bool {
	return r.panel != noPanel && r.shell.window.Canvas().Size().Width < theme.Scaled(minWideWidth)
}

// lowPanelThreshold is the height at 100 % scale below which a panel that replaces the page also hides the
// back-to-presenter button.
const lowPanelThreshold = 600

// maxBarTitleRunes limits the title in the bar above a panel and on the back-to-presenter button.
const maxBarTitleRunes = 80

func (r *readerPage) leave() {
	r.panel = noPanel
	r.shell.pop()
}

// statusChips returns the top bar indicators, such as whether the user is presenting, following or reading alone.
func (r *readerPage) statusChips() []fyne.CanvasObject {
	var out []fyne.CanvasObject
	v := r.data
	switch {
	case v.CanTurnForAll:
		out = append(out, r.presentingChip().WithIcon(icons.Presentation))
	case v.Presenting.Position.IsZero():
	case v.Following:
		out = append(out, widget.NewChip(i18n.T("state.following_short"), widget.ChipAccent).WithIcon(icons.Eye))
	default:
		out = append(out, widget.NewChip(i18n.T("state.reading_alone"), widget.ChipNeutral).WithIcon(icons.BookOpen))
	}
	if offer := r.presenterViewportButton(); offer != nil {
		out = append(out, offer)
	}
	if v.KnowsFollowers && !r.annotator.view.Drawing() && v.Followers.Following+v.Followers.NotFollowing > 0 {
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
	if v.CanWithdrawRequest {
		out = append(out, widget.NewChip(i18n.T("presenter.ask_waits"), widget.ChipAccent).WithIcon(icons.Hand))
	}
	if chip := connectionChip(v.Status); chip != nil {
		out = append(out, chip)
	}
	if left := r.annotator.orphanedNotesButton(); left != nil {
		out = append(out, left)
	}
	if wishes := r.presenterRequestsButton(); wishes != nil {
		out = append(out, wishes)
	}
	return out
}

// presentingChip shows that the user is presenting, or that the page turn has not been sent yet.
func (r *readerPage) presentingChip() *widget.Chip {
	if r.data.Presenting.Unsent {
		return widget.NewChip(i18n.T("presenter.unsent_short"), widget.ChipOffline)
	}
	return widget.NewChip(i18n.T("state.presenting"), widget.ChipShared)
}

// newVersionBanner announces a newer version of the document. The presenter decides when everybody switches to it.
func (r *readerPage) newVersionBanner() fyne.CanvasObject {
	if r.data.CanTurnForAll {
		return widget.NewBanner(widget.BannerNotice, i18n.T("presenter.replaced"), i18n.T("presenter.present_new"), func() { r.shell.showResult(r.shell.actions.PresentNewest(r.id)) })
	}
	return widget.NewBanner(widget.BannerNotice, i18n.T("reader.replaced"), i18n.T("reader.open_new"), r.openNewestVersion)
}

// footer builds the toolbar and at most one line above it, to leave space for the page. That line stays visible when
// the bars are hidden.
func (r *readerPage) footer() fyne.CanvasObject {
	var rows []fyne.CanvasObject
	if line := r.footerLine(); line != nil {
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

// footerLine returns the most important line for the footer, or nil. The order is: speaking turn, announcement, search
// hits, meeting ended, back to presenter, newer version, everybody locked to one page, signatures.
func (r *readerPage) footerLine() fyne.CanvasObject {
	window := r.shell.window.Canvas().Size()
	over := r.panelCoversPage() // messages about the page are hidden while a panel covers it
	low := r.tiny || window.Height < theme.Scaled(lowPanelThreshold)
	notice := func(key, action string, do func()) fyne.CanvasObject {
		return widget.Inset(12, 4, widget.NewBanner(widget.BannerNotice, key, action, do))
	}
	if mine := r.floorControls.banner(); mine != nil {
		return widget.Inset(12, 4, mine)
	}
	if n := r.shell.announcementBanner(r.id); n != nil && !r.annotator.view.Drawing() { // the layout must not shift while the user annotates
		return widget.Inset(12, 4, n)
	}
	if bar := r.finder.navigationBar(window.Width < theme.Scaled(minWideReaderWidth)); bar != nil {
		return widget.Column(0, widget.Divider(), widget.Inset(12, 0, widget.MaxWidth(760, bar)))
	}
	switch {
	case r.tracker.ended(r.data.Phase) && !r.barsHidden && !r.data.Position.IsZero():
		return notice(endedLabel(r.data.Phase), i18n.T("agenda.title"), r.leave)
	case r.backFitsInToolbar():
	case r.data.OffPresentedPage && !(over && low):
		return r.backButton()
	case over:
	case r.data.HasNewerVersion && !r.barsHidden:
		return widget.Inset(12, 4, r.newVersionBanner())
	case r.data.FollowersHeld && r.data.MaxPage > 0 && r.canShowLockBanner():
		return notice(i18n.T("presenter.together"), "", nil)
	}
	return r.signatureFooter(low || over)
}

func (r *readerPage) backButton() fyne.CanvasObject {
	back := widget.NewButton(r.backButtonLabel(), widget.Filled, r.backToPresenter).WithHeight(backButtonHeight)
	if !r.tiny {
		back.SetIcon(icons.CornerUpLeft)
	}
	return widget.Inset(12, 6, widget.MaxWidth(560, back))
}

func (r *readerPage) backButtonLabel() string {
	at := r.data.Presenting
	if r.tiny {
		return i18n.T("reader.back_short", at.Position.Place.Page)
	}
	if r.data.SameDocument {
		return i18n.T("reader.back_to_presenter", at.Position.Place.Page)
	}
	return i18n.T("reader.back_to_document", presentedTitle(at), at.Position.Place.Page)
}

// presentedTitle returns the title of the presented document, marked as old if a newer version exists.
func presentedTitle(at agenda.PresentingView) string {
	title := truncate(at.Document, maxBarTitleRunes)
	if at.Outdated {
		return i18n.T("presenter.old_version", title)
	}
	return title
}

// presenterStatusText tells the presenter what the audience currently sees.
func presenterStatusText(v reader.ReaderView) string {
	at := v.Presenting
	switch {
	case at.Position.IsZero():
		return i18n.T("projector.no_page")
	case at.Unsent:
		return i18n.T("presenter.unsent")
	case v.CanTurnForAll:
		return i18n.T("presenter.you")
	}
	return i18n.T("presenter.you_apart", presentedTitle(at), at.Position.Place.Page)
}

func (r *readerPage) openNewestVersion() {
	r.shell.showResult(r.shell.actions.OpenNewest(r.id))
}

// toolbar builds the bottom toolbar with as many tools as fit.
func (r *readerPage) toolbar() fyne.CanvasObject {
	if r.tiny { // only three buttons fit; the pen is in the tools panel
		row := func() fyne.CanvasObject { return handedRow(r.buildPager(false, false), r.moreTool().WithoutLabel()) }
		return newFirstFit(withWideMargins(row()), withNarrowMargins(row()))
	}
	if r.backFitsInToolbar() {
		return newFirstFit(r.toolbarVariantsWithBack()...)
	}
	return newFirstFit(r.toolbarVariants()...)
}

// withWideMargins pads a toolbar row with the normal side margins.
func withWideMargins(row fyne.CanvasObject) fyne.CanvasObject   { return widget.Inset(12, 4, row) }
func withNarrowMargins(row fyne.CanvasObject) fyne.CanvasObject { return widget.Inset(2, 4, row) }

// fullToolbarVariants is how many of the leading toolRows contain all tools.
const fullToolbarVariants = 2

// toolbarVariants returns the toolbar variants from widest to narrowest. They drop, in order: the arrow labels, the
// tools that are also in the panel, the icon labels, the page number.
func (r *readerPage) toolbarVariants() []fyne.CanvasObject {
	whole := func() fyne.CanvasObject { return widget.Row(8, -1, append(r.wideTools(), r.moreTool())...) }
	few := func() fyne.CanvasObject {
		return handedRow(r.buildPager(false, true), r.annotator.modeButton(), r.moreTool())
	}
	speak := func() fyne.CanvasObject {
		return handedRow(r.buildPager(false, true), r.annotator.modeButton(), r.floorControls.toolbarButton(), r.moreTool())
	}
	plain := func(withNumber bool) fyne.CanvasObject {
		return handedRow(r.buildPager(false, withNumber), r.annotator.modeButton().WithoutLabel(), r.moreTool().WithoutLabel())
	}
	rows := []fyne.CanvasObject{withWideMargins(handedRow(r.buildPager(true, true), whole())), withWideMargins(handedRow(r.buildPager(false, true), whole()))}
	if r.floorControls.hasButton() {
		rows = append(rows, withWideMargins(speak()), withNarrowMargins(speak()))
	}
	return append(rows,
		withWideMargins(few()),
		withNarrowMargins(few()),
		withWideMargins(plain(true)),
		withWideMargins(plain(false)),
	)
}

// hasToolOverflow reports whether some tools do not fit in the toolbar and must go in the panel.
func (r *readerPage) hasToolOverflow() bool {
	return firstFitting(minSizes(r.toolbarVariants()), r.shell.window.Canvas().Size().Width) >= fullToolbarVariants
}

func (r *readerPage) moreTool() *widget.IconButton {
	return r.tool(icons.Ellipsis, "reader.tools", morePanel)
}

func (r *readerPage) wideTools() []fyne.CanvasObject {
	out := []fyne.CanvasObject{r.annotator.modeButton(), r.tool(icons.LayoutGrid, "reader.pages", pagesPanel), r.findTool(), r.fitTool(), r.tool(icons.Presentation, "reader.presenting", presentPanel)}
	if speak := r.floorControls.toolbarButton(); speak != nil {
		out = append(out, speak)
	}
	return out
}

func (r *readerPage) tool(icon icons.Name, key string, p panel) *widget.IconButton {
	b := widget.NewIconButton(icon, i18n.T(key), func() { r.togglePanel(p) })
	b.SetSelected(r.panel == p)
	return b
}

func (r *readerPage) findTool() *widget.IconButton {
	b := widget.NewIconButton(icons.Search, i18n.T("reader.find"), func() {
		if r.panel == searchPanel {
			r.togglePanel(noPanel)
			return
		}
		r.openSearch()
	})
	b.SetSelected(r.panel == searchPanel)
	return b
}

func (r *readerPage) fitTool() *widget.IconButton {
	if r.page.Fit() == pageview.FitWidth {
		return widget.NewIconButton(icons.Minimize, i18n.T("reader.fit_page"), func() { r.fit(pageview.FitPage) })
	}
	return widget.NewIconButton(icons.MoveHorizontal, i18n.T("reader.fit_width"), func() { r.fit(pageview.FitWidth) })
}

func (r *readerPage) fit(mode pageview.FitMode) {
	r.page.SetFit(mode)
	r.sendViewport()
	r.shell.redraw()
}

// buildPager builds the previous and next buttons, optionally with labels and the page number between them.
func (r *readerPage) buildPager(withWords, withNumber bool) fyne.CanvasObject {
	previous, next := "", ""
	if withWords {
		previous, next = i18n.T("reader.previous"), i18n.T("reader.next")
	}
	t := pager{previous: widget.NewIconButton(icons.ChevronLeft, previous, func() { r.turn(-1) }), next: widget.NewIconButton(icons.ChevronRight, next, func() { r.turn(1) })}
	row := []fyne.CanvasObject{t.previous, t.next}
	if withNumber && r.data.Pages > 0 {
		t.number = widget.NewButton("", widget.Outlined, func() { r.togglePanel(pagesPanel) })
		row = []fyne.CanvasObject{t.previous, t.number, t.next}
	}
	t.update(r)
	r.bars.pagers = append(r.bars.pagers, t)
	return widget.Row(4, -1, row...)
}

// withPanel shows the open panel beside the page, or instead of it in a narrow window.
func (r *readerPage) withPanel(page fyne.CanvasObject) fyne.CanvasObject {
	side := widget.Frame(r.panelHeader(), r.panelBody(), nil)
	return newResponsive(func(wide bool) fyne.CanvasObject {
		if wide {
			return withSidebar(page, side, sideWidth)
		}
		return side
	})
}

func (r *readerPage) panelHeader() fyne.CanvasObject {
	key := map[panel]string{pagesPanel: "reader.pages", presentPanel: "reader.presenting", morePanel: "reader.tools", searchPanel: "reader.search", inkPanel: "ink.write", notesPanel: "ink.my_notes", signaturesPanel: "signed.title"}[r.panel]
	if r.tiny {
		return widget.Inset(12, 6, widget.NewButton(i18n.T("common.close"), widget.Outlined, func() { r.togglePanel(noPanel) }))
	}
	shut := widget.NewIconButton(icons.X, i18n.T("common.close"), func() { r.togglePanel(noPanel) }).WithLabelBeside()
	return widget.Inset(12, 6, widget.Row(8, 0, widget.NewText(i18n.T(key), widget.StyleHeading), shut))
}

func (r *readerPage) panelBody() fyne.CanvasObject {
	var objects []fyne.CanvasObject
	switch r.panel {
	case pagesPanel:
		return r.pages.draw()
	case searchPanel:
		objects = r.finder.draw()
	case inkPanel:
		objects = r.annotator.panelContent()
	case notesPanel:
		objects = r.annotator.annotatedPages()
	case presentPanel:
		objects = r.presenterPanelContent()
	case morePanel:
		objects = r.toolsPanelContent()
	case signaturesPanel:
		objects = r.signaturePanelContent()
	}
	setScrollContent(r.scroll, widget.Inset(16, 8, widget.Column(theme.Gap, objects...)))
	return r.scroll
}

// presenterPanelContent shows who is presenting and the presenter actions available to the user.
func (r *readerPage) presenterPanelContent() []fyne.CanvasObject {
	v, act, id := r.data, r.shell.actions, r.id
	var out []fyne.CanvasObject
	switch {
	case v.Presenting.IsMe:
		out = append(out, widget.NewBanner(widget.BannerNotice, presenterStatusText(v), "", nil))
	case v.Presenting.Presenter != "":
		out = append(out, widget.NewText(i18n.T("presenter.is", v.Presenting.Presenter), widget.StyleStrong))
	default:
		out = append(out, widget.NewText(i18n.T("presenter.nobody"), widget.StyleStrong))
	}
	if v.KnowsFollowers {
		out = append(out, widget.NewText(i18n.T("presenter.followers", v.Followers.Following, v.Followers.NotFollowing), widget.StyleSecondary))
	}
	if v.CanTurnForAll {
		out = append(out, widget.NewText(i18n.T("presenter.wall_help"), widget.StyleSecondary), r.shareViewportButton())
	}
	take := "presenter.take"
	if v.HasPresented {
		take = "presenter.take_back"
	}
	for _, w := range []struct {
		live bool
		key  string
		icon icons.Name
		do   func(string) string
	}{
		{v.CanPresentThis && !v.CanTurnForAll, "presenter.present_page", icons.Presentation, act.PresentThis},
		{v.CanTakePresenter && !v.Presenting.IsMe, take, icons.UserCheck, act.TakePresenter},
		{v.CanRecall, "presenter.bring_back", icons.CornerUpLeft, act.Recall},
		{v.CanHoldFollowers && !v.FollowersHeld, "presenter.hold", icons.Users, func(id string) string { return act.HoldFollowers(id, true) }},
		{v.CanHoldFollowers && v.FollowersHeld, "presenter.let_go", icons.Users, func(id string) string { return act.HoldFollowers(id, false) }},
		{v.CanRequestPresenter, "presenter.ask", icons.Hand, act.RequestPresenter},
		{v.CanWithdrawRequest, "presenter.drop_ask", icons.X, act.WithdrawPresenterRequest},
	} {
		if w.live {
			out = append(out, widget.NewButton(i18n.T(w.key), widget.Outlined, func() {
				r.panel = noPanel
				code := w.do(id)
				r.shell.showResult(code)
				if code == "" && w.key == "presenter.ask" {
					r.shell.toast.show(i18n.T(v.Status.ConfirmationKey("presenter.asked")))
				}
				r.shell.redraw()
			}).WithIcon(w.icon))
		}
	}
	return out
}

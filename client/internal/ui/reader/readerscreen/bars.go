package readerscreen

import (
	"cmp"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
)

// minWideReaderWidth is the width from which the bars have all their controls.
const minWideReaderWidth = 760

// topBar builds the one row above the page: the back button, the title with its menu of documents, and the floor.
func (r *Page) topBar() fyne.CanvasObject {
	v := r.readerView
	var middle widget.BarMiddle

	back := cmp.Or(display.ItemLabel(v.ItemRow.Number), display.ReaderBackLabel(r.meetingID))
	if v.Position.Item == meeting.ConsultationItem { // a poll shows no items
		back = i18n.T("common.back")
	}

	if r.isIndependent() {
		back = i18n.T("common.back")
		middle = widget.NewBarTitle(r.Title(), r.Title())
	} else if v.Document.Title != "" {
		title := widget.NewBarTitle(display.ReaderTitle(v), "").WithIcon(icons.ChevronDown)
		middle = title
		title.OnPress = func() { widget.ShowMenu(r.Shell.Window.Canvas(), r.documentsMenu(v.Position.Item)...) }
	}

	var items []widget.BarItem
	if name := r.lastModel.SpeakerName; name != "" {
		items = append(items, widget.BarItem{
			widget.NewChip(i18n.T("floor.speaker_now", name), widget.ChipNeutral).WithIcon(icons.Mic),
			nil,
		})
	}

	for _, o := range r.statusChips() {
		items = append(items, widget.NewBarItem(o))
	}

	return widget.NewHeaderBar(widget.CompactHeight, back, r.leaveReader, middle, append(items, r.FloorItems()...)...)
}

// FloorItems implements display.Reader.
func (r *Page) FloorItems() []widget.BarItem {
	if !r.offersFloor() {
		return nil
	}
	return []widget.BarItem{r.speakItem()}
}

func (r *Page) offersFloor() bool {
	return agenda.IsSittingInProgress(r.readerView.Phase) || r.readerView.OtherSitting != ""
}

// loadFloorControls returns the model of the controls for the sitting that the user attends, whatever they are reading.
func (r *Page) loadFloorControls() any {
	if id := cmp.Or(r.readerView.OtherSitting, r.meetingID); id != r.floorMeetingID {
		r.floorMeetingID = id
		r.speakerControls = r.NewFloorControls(id)
	}
	return r.speakerControls.Model()
}

// speakItem returns the button that asks for the floor. It stays while that is not possible, and then says why.
func (r *Page) speakItem() widget.BarItem {
	a := r.speakerControls.Action()
	if a.Run == nil {
		reason := "floor.not_now"
		if r.speakerControls.IsSpeaking() {
			reason = "floor.yours"
		}
		a.Label = i18n.T("floor.ask_short")
		a.Run = func() { r.Shell.ShowToast(i18n.T(reason)) }
	}

	if r.isNarrowReader() {
		return widget.NewBarItem(widget.NewIconButton(a.Icon, a.Label, a.Run).WithLabelBeside())
	}

	return widget.BarItem{widget.NewButton(a.Label, widget.ButtonTinted, a.Run).WithIcon(a.Icon)}
}

// pageActions returns what is unusual about the current page, most important first. The menu has all of them.
func (r *Page) pageActions() (items []widget.MenuItem) {
	pen := r.annotator
	if r.readerView.HasNewerVersion && r.hidesVersionBanner() && !r.isIndependent() {
		items = append(items, widget.MenuItem{Icon: icons.FileDiff, Label: i18n.T("reader.open_new"), Run: r.openChanges})
	}

	if at := pen.positionOfOldVersionNotes(); !at.IsZero() {
		items = append(items, widget.MenuItem{
			Icon:  icons.NotebookPen,
			Label: i18n.T("ink.left_on", at.Place.Version),
			Run:   func() { r.ShowArea(at, ink.Box{}) },
		})
	}

	if pen.hasHiddenNotes() {
		items = append(items, widget.MenuItem{Icon: icons.PanelRight, Label: i18n.T("ink.in_margin"), Run: func() { pen.setMargin(true) }})
	}
	if r.showsJumpToPresenterButton && r.readerView.Viewport != nil && r.readerView.IsFollowingPresenter {
		items = append(items, widget.MenuItem{Icon: icons.Eye, Label: i18n.T("reader.presenter_part"), Run: r.jumpToPresenterViewport})
	}
	if r.changes.Count() > 0 && r.openSidePanel != changesPanel {
		items = append(items, widget.MenuItem{Icon: icons.FileDiff, Label: r.changes.Title(), Run: func() { r.togglePanel(changesPanel) }})
	}
	if r.pageHasComments() {
		items = append(items, r.commentsMenu()...)
	}

	return items
}

// pageIndicator returns the most important thing to say about the page, or nil. It is a button unless the window would
// then have more than 15 controls.
func (r *Page) pageIndicator() fyne.CanvasObject {
	items := r.pageActions()
	isFull := r.toolbarLayout().hasSearch
	if r.lastModel.ShowsSignature {
		items = append(items, widget.MenuItem{
			Icon:  pane.SignatureIcon(r.doc.Signatures()),
			Label: i18n.T("signed.title"),
			Run:   func() { r.togglePanel(signaturesPanel) },
		})
	}

	if r.annotator.view.FingerWrites() && !isFull {
		items = []widget.MenuItem{{Icon: icons.Check, Label: i18n.T("ink.read"), Run: r.annotator.stopFingerWriting}}
	}

	takesContentsPlace := r.needsPlaceForPageAction() && !r.hasLayerSwitch(r.toolbarLayout())
	switch {
	case len(items) == 0 || r.panelCoversPage():
		return nil
	case isFull && r.isPaired(), isFull && r.hasFloorAndNotice() && !takesContentsPlace:
		return widget.NewChip(items[0].Label, widget.ChipNeutral).WithIcon(items[0].Icon)
	}

	return widget.NewIconButton(items[0].Icon, items[0].Label, items[0].Run).WithLabelBeside()
}

func (r *Page) hasFloorAndNotice() bool { return r.offersFloor() && r.buildNotice() != nil }

// needsPlaceForPageAction reports whether a button for the first page action would be the 16th control. The toolbar then omits
// the contents, whose panel the page number also opens.
func (r *Page) needsPlaceForPageAction() bool {
	return !r.isPaired() && len(r.pageActions()) > 0 && r.hasFloorAndNotice()
}

// panelCoversPage reports whether an open panel replaces the page.
func (r *Page) panelCoversPage() bool {
	return r.openSidePanel != noPanel && r.pages.coversPage()
}

// minHeightForPanelAndBackButton is a height limit at 100 % scale. If less height is available and an open panel
// replaces the page, the back-to-presenter button is hidden to make room for the panel.
const minHeightForPanelAndBackButton = 600

// maxBarTitleRunes limits the title of the presented document in buttons and messages.
const maxBarTitleRunes = 80

func (r *Page) leaveReader() {
	r.openSidePanel = noPanel
	r.Shell.Pop()
}

// statusChips returns the top bar's indicators. Following is the usual state, and has none.
func (r *Page) statusChips() (out []fyne.CanvasObject) {
	v := r.readerView
	if v.HasFollowerCounts && v.Followers.Following+v.Followers.NotFollowing > 0 {
		out = append(out, widget.NewChip(
			i18n.T("presenter.followers", v.Followers.Following, v.Followers.NotFollowing),
			widget.ChipNeutral,
		))
	}

	if v.CanTurnPageForAll {
		out = append(out, r.presentingChip().WithIcon(icons.Presentation))
	}
	if v.CanWithdrawPresenterRequest {
		out = append(out, display.PresenterRequestChip(v.IsPresenterRequestUnsent))
	}
	if o := cmp.Or(r.pageIndicator(), r.reflow.topBarButton()); o != nil {
		out = append(out, o)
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
		return widget.NewBanner(
			widget.BannerNotice,
			i18n.T("presenter.replaced"),
			i18n.T("presenter.present_new"),
			func() { r.Shell.ShowCommandResult(r.Reader.PresentLatestVersion(r.meetingID)) },
		)
	}

	return widget.NewBanner(widget.BannerNotice, i18n.T("reader.replaced"), i18n.T("reader.open_new"), r.openChanges)
}

func (r *Page) footer() fyne.CanvasObject {
	if r.IsConsole() {
		return r.consoleToolbar()
	}
	return r.toolbar()
}

// buildSittingMessage returns the notice about the user's speaking turn or an announcement, or nil.
func (r *Page) buildSittingMessage() fyne.CanvasObject {
	if r.hidesMessages {
		return nil
	}
	if mine := r.speakerControls.Banner(); mine != nil || r.IsConsole() || len(r.lastModel.Announcements) == 0 {
		return mine
	}
	return r.AnnouncementBanner(r.meetingID)
}

// buildNotice returns the most important notice about the document, or nil. The order is: search hits, meeting ended,
// back to presenter, newer version, everybody locked to one page, a bad signature, the next document.
func (r *Page) buildNotice() fyne.CanvasObject {
	if !r.panelCoversPage() && !r.reflow.isShowing() && (r.textLayer.tappedComment != nil || r.textLayer.tappedURL != "") {
		return nil // their bar has the same place
	}
	window := r.Shell.Window.Canvas().Size()
	if hits := r.documentFinder.NavigationBar(r.isEmbedded || window.Width < theme.Scaled(minWideReaderWidth)); hits != nil {
		return widget.NewTightPanel(hits)
	}
	return r.buildPageMessage(r.isTinyWindow || window.Height < theme.Scaled(minHeightForPanelAndBackButton))
}

// buildPageMessage returns the notice about the meeting or the page, or nil. low is true in a short window.
func (r *Page) buildPageMessage(low bool) fyne.CanvasObject {
	over := r.panelCoversPage() // messages about the page are hidden while a panel covers it
	notice := func(key, action string, do func()) fyne.CanvasObject {
		return widget.NewBanner(widget.BannerInfo, key, action, do)
	}
	switch {
	case r.meetingChanges.hasMeetingEnded(r.readerView.Phase) && !r.readerView.Position.IsZero():
		return notice(display.MeetingEndedLabel(r.readerView.Phase), i18n.T("agenda.title"), r.leaveReader)
	case r.annotator.view.SelectedStrokeCount() > 0:
		return widget.NewButton(i18n.T("ink.delete_caught"), widget.ButtonTinted, r.annotator.view.DeleteSelection).WithIcon(icons.Trash2)
	case r.readerView.IsAwayFromPresentedPage && !(over && low):
		return r.buildBackToPresenterButton()
	case over, r.textLayer.actionBar() != nil:
	case r.isLeftBehind():
		return notice(i18n.T("reader.moved_on", r.readerView.ItemMovedOnTo), i18n.T("agenda.title"), r.leaveReader)
	case r.readerView.HasNewerVersion && !r.isIndependent():
		return r.newVersionBanner()
	case r.readerView.ReadingAheadForbidden && r.readerView.LastAllowedPage > 0 && r.canShowLockBanner():
		return notice(i18n.T("presenter.together"), "", nil)
	case low:
	case r.lastModel.ShowsSignature && pane.SignatureIcon(r.doc.Signatures()) == icons.TriangleAlert:
		return widget.NewTightPanel(r.signatureButton())
	case r.lastModel.NextDocumentTitle != "" && (r.readerView.CanTurnPageForAll || r.readerView.Presenting.Position.IsZero()):
		label := i18n.T("reader.next_document", display.Truncate(r.lastModel.NextDocumentTitle, maxBarTitleRunes/2))
		return widget.NewButton(label, widget.ButtonTinted, r.openNextDocument).WithIcon(icons.ChevronRight)
	}

	return nil
}

// hidesVersionBanner reports whether a lasting notice about the meeting has the place of the banner for a new version.
func (r *Page) hidesVersionBanner() bool {
	return r.readerView.IsAwayFromPresentedPage || r.isLeftBehind() || r.meetingChanges.hasMeetingEnded(r.readerView.Phase)
}

func (r *Page) isLeftBehind() bool {
	return r.readerView.ItemMovedOnTo != "" && !r.IsConsole() && !r.isIndependent()
}

// buildBackToPresenterButton builds the row with the button that returns to the presented page. The button has the
// longest label that fits on one line.
func (r *Page) buildBackToPresenterButton() fyne.CanvasObject {
	const maxWidth, margin = 640, 8
	width := min(r.Shell.Window.Canvas().Size().Width-theme.Scaled(2*margin), theme.Scaled(maxWidth))
	long, short := r.backToPresenterLabels()

	labels := []string{long, short}
	if at := r.readerView.Presenting; !r.readerView.IsInPresentedDocument {
		labels = []string{
			i18n.T("reader.back_to_document", display.PresentedTitle(at, maxBarTitleRunes), at.Position.Place.Page),
			long,
			short,
		}
	}

	var back *widget.Button
	for _, label := range labels {
		back = r.newBackToPresenterButton(label)
		if back.NaturalWidth() <= width {
			break
		}
	}

	return back
}

func (r *Page) newBackToPresenterButton(label string) *widget.Button {
	back := widget.NewButton(label, widget.ButtonFilled, r.backToPresenter)
	if r.IsConsole() {
		back.SetKind(widget.ButtonTinted)
	}
	if !r.isTinyWindow {
		back.SetIcon(icons.CornerUpLeft)
	}
	return back
}

func (r *Page) backToPresenter() {
	r.Reader.BackToPresenter(r.meetingID)
	if r.panelCoversPage() {
		r.togglePanel(noPanel)
	}
	r.Shell.Update()
}

func (r *Page) backToPresenterLabels() (long, short string) {
	longKey, shortKey, args := r.readerView.BackToPresenterLabelKeys()
	return i18n.T(longKey, args...), i18n.T(shortKey, args...)
}

// withPanel shows the open panel beside the page, or instead of it in a narrow window.
func (r *Page) withPanel(page fyne.CanvasObject) fyne.CanvasObject {
	side := widget.NewTopMiddleBottomLayout(r.panelHeader(), r.panelBody(), nil)
	return pane.NewResponsive(func(wide bool) fyne.CanvasObject {
		if wide && !r.IsConsole() && !r.isEmbedded {
			return pane.WithSidebar(page, side, pane.SidebarWidth)
		}
		return side
	})
}

func (r *Page) panelHeader() fyne.CanvasObject {
	key := map[sidePanelKind]string{
		pagesPanel:      "reader.contents",
		presentPanel:    "reader.presenting",
		morePanel:       "reader.display",
		searchPanel:     "reader.search",
		commentsPanel:   "comments.title",
		inkPanel:        "ink.shared_title",
		signaturesPanel: "signed.title",
	}[r.openSidePanel]

	if r.isTinyWindow {
		return widget.WithPadding(12, 6, widget.NewButton(i18n.T("common.close"), widget.ButtonTinted, func() { r.togglePanel(noPanel) }))
	}

	title := r.changes.Title()
	if key != "" {
		title = i18n.T(key)
	}

	closeButton := widget.NewIconButton(icons.X, i18n.T("common.close"), func() { r.togglePanel(noPanel) }).WithLabelBeside()
	return widget.WithPadding(12, 6, widget.Row(8, 0, widget.NewText(title, widget.StyleHeading), closeButton))
}

func (r *Page) panelBody() fyne.CanvasObject {
	var objects []fyne.CanvasObject
	switch r.openSidePanel {
	case pagesPanel:
		return r.pages.draw()
	case changesPanel:
		objects = r.changes.Draw()
	case searchPanel:
		objects = r.documentFinder.Draw()
	case inkPanel:
		objects = r.annotator.panelContent()
	case presentPanel:
		objects = r.presenterPanelContent()
	case morePanel:
		objects = r.displayPanelContent()
	case commentsPanel:
		objects = r.commentsPanelContent()
	case signaturesPanel:
		objects = r.signaturePanelContent()
	}

	pane.SetScrollContent(r.scroll, widget.WithPadding(16, 8, widget.Column(theme.Gap, objects...)))
	return r.scroll
}

// presenterPanelContent shows who is presenting and the presenter actions available to the user.
func (r *Page) presenterPanelContent() []fyne.CanvasObject {
	v := r.readerView
	var out []fyne.CanvasObject
	switch {
	case v.Presenting.UserIsPresenter:
		out = append(out, widget.NewBanner(widget.BannerInfo, display.PresenterStatusText(v, maxBarTitleRunes), "", nil))
	case v.Presenting.PresenterName != "":
		out = append(out, widget.NewText(i18n.T("presenter.is", v.Presenting.PresenterName), widget.StyleStrong))
	default:
		out = append(out, widget.NewText(i18n.T("presenter.nobody"), widget.StyleStrong))
	}

	if v.HasFollowerCounts {
		out = append(out, widget.NewText(
			i18n.T("presenter.followers", v.Followers.Following, v.Followers.NotFollowing),
			widget.StyleSecondary,
		))
	}

	if v.CanTurnPageForAll {
		out = append(out, widget.NewText(i18n.T("presenter.wall_help"), widget.StyleSecondary))
	}

	return append(out, r.presenterButtons()...)
}

// presenterButtons returns the presenter actions available to the user.
func (r *Page) presenterButtons() (out []fyne.CanvasObject) {
	v := r.readerView
	a := r.Area
	id := r.meetingID

	if v.CanTurnPageForAll {
		out = append(out, r.shareViewportButton())
	}

	submit := func(cmd meeting.Command) func(string) error {
		return func(id string) error { return a.Commands.Submit(id, cmd) }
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
		{
			v.CanPresentCurrentPage && (!v.CanTurnPageForAll || v.Presenting.Position.IsZero()),
			"presenter.present_page",
			icons.Presentation,
			a.Reader.PresentCurrentPage,
		},
		{v.CanTakePresenterRole && !v.Presenting.UserIsPresenter, take, icons.UserCheck, a.Chair.TakePresenterRole},
		{v.CanReturnAllToPresenter, "presenter.bring_back", icons.CornerUpLeft, submit(meeting.RecallFollowers{Item: v.CurrentItem})},
		{
			v.CanForbidReadingAhead && !v.ReadingAheadForbidden,
			"presenter.hold",
			icons.Users,
			submit(meeting.HoldFollowers{Item: v.CurrentItem, On: true}),
		},
		{
			v.CanForbidReadingAhead && v.ReadingAheadForbidden,
			"presenter.let_go",
			icons.Users,
			submit(meeting.HoldFollowers{Item: v.CurrentItem}),
		},
		{v.CanRequestPresenterRole, "presenter.ask", icons.Hand, submit(meeting.RequestPresenter{Item: v.CurrentItem})},
		{v.CanWithdrawPresenterRequest, "presenter.drop_ask", icons.X, a.Chair.WithdrawPresenterRequest},
	} {
		if w.live {
			out = append(out, widget.NewButton(i18n.T(w.key), widget.ButtonTinted, func() {
				r.openSidePanel = noPanel
				err := w.do(id)
				r.Shell.ShowCommandResult(err)
				if err == nil && w.key == "presenter.ask" {
					r.Shell.ShowSent(v.Status, "presenter.asked")
				}
				r.Shell.Redraw()
			}).WithIcon(w.icon))
		}
	}

	return out
}

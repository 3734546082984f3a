package readerscreen

import (
	"unicode"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/feature/reader/annotations"
	"phonghop/client/internal/feature/sitting/requests"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/reader/docsearch"
	"phonghop/client/internal/ui/reader/pageview"
	"phonghop/client/internal/ui/reader/reflowview"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// OpenDocument opens a document at the presented page if it is being presented, otherwise at the last page read.
func (a *Area) OpenDocument(meetingID string, d agenda.DocumentRow) {
	if d.PresentedPage > 0 {
		a.Reader.BackToPresenter(meetingID)
	} else if err := a.Reader.OpenDocument(meetingID, d.Item, d.ID, 0, a.Reader.LastReadPage(meetingID, d.Item, d.ID)); err != nil {
		a.Shell.ShowCommandResult(err)
		return
	}

	if r, ok := a.Shell.TopView().(*Page); ok && r.meetingID == meetingID {
		r.togglePanel(noPanel)
	} else {
		a.Open(meetingID)
	}

	r, ok := a.Shell.TopView().(*Page)
	switch {
	case !d.HasUnreadVersion(), ok && r.readerView.HasNewerVersion: // the presenter may still show the old one
	case ok && r.hasVersions() && !d.Handling.IsConfidential() && !r.IsConsole():
		r.openChanges()
	default:
		a.Shell.ShowToast(i18n.T("reading_list.opened_new", d.LastReadPage))
	}
}

// OpenPresentedPage opens the reader at the page being presented.
func (a *Area) OpenPresentedPage(meetingID string) {
	a.Reader.BackToPresenter(meetingID)
	a.Shell.Push(newPage(a, meetingID))
}

// sidePanelKind identifies the side panel of the reader. On narrow screens the panel replaces the page.
type sidePanelKind int

const (
	noPanel sidePanelKind = iota
	pagesPanel
	presentPanel
	morePanel
	searchPanel
	inkPanel
	signaturesPanel
	changesPanel
	commentsPanel
)

// shortWindowHeight is the height at 100 % scale below which the bars omit optional content.
const shortWindowHeight = 480

// Page is the document reader. docs/dev/reader.md describes its design.
type Page struct {
	*Area
	shell.FullWindowView
	meetingID  string
	readerView reader.View
	pageView   *pageview.PageView
	annotator  *annotator
	reflow     *reflowView
	textLayer  *textLayer
	console    Console // nil unless the user runs the meeting

	cursor                    display.Cursor
	options                   display.ReaderOptions
	isEmbedded, hidesMessages bool // see DrawParts

	doc              display.Document
	documentHash     string           // hash of doc
	documentRules    meeting.Handling // the rules under which doc was loaded
	load             display.LoadRetry
	viewport         session.Viewport
	lastSentPosition agenda.Position // the presented position for which the viewport was last sent
	meetingChanges   meetingChangeTracker

	shownLayer      meeting.LayerID // the document in pageView
	areaToShow      pageArea
	hitPage         agenda.Position // see OpenAtHit
	isShortWindow   bool            // the window is short, so the bars are compact
	isTinyWindow    bool            // the window is very narrow, as on a phone at 200 % scale
	openSidePanel   sidePanelKind
	pages           *pageList
	documentFinder  *docsearch.SearchPanel
	changes         *changePanel
	isFitModeChosen bool // the initial fit mode has been chosen
	adjacentInk     adjacentInkViews
	// scrolledByUser is true if the user has scrolled the page by hand. showsJumpToPresenterButton is true while the
	// reader shows the button that jumps to the area the presenter is viewing. isViewportPrivate is true if the user
	// is the presenter but does not share the scroll position with the room.
	scrolledByUser, showsJumpToPresenterButton, isViewportPrivate bool
	// presenter's position as a fraction of the page height; the projector starts there
	presenterScrollFraction float64
	projectorHintShown      bool // the hint on moving the projector view has been shown
	scroll, messageScroll   *widget.Scroll
	speakerControls         display.RequestToSpeakControls
	floorMeetingID          string      // the meeting of speakerControls
	lastModel               readerModel // the model from which the bars are built
	cachedToolbars          toolbarCache
}

func newPage(a *Area, meetingID string) *Page {
	o := display.ReaderOptions{Cursor: meetingCursor{a.Reader, meetingID}}
	o.File.Meeting = meetingID
	return newPageWith(a, o)
}

func newPageWith(a *Area, o display.ReaderOptions) *Page {
	meetingID := o.File.Meeting
	r := &Page{
		Area:            a,
		meetingID:       meetingID,
		pageView:        pageview.NewPageView(),
		scroll:          pane.NewScroll(),
		messageScroll:   pane.NewScroll(),
		speakerControls: a.NewFloorControls(meetingID),
	}

	r.options = o
	r.cursor = o.Cursor
	if r.cursor == nil {
		r.cursor = reader.NewCursor(o.File.View(o.FirstPage).Position, r.fileView)
	}

	r.pages = newPageList(r)
	r.changes = newChangeList(r)
	r.floorMeetingID = meetingID
	r.annotator = newAnnotator(r)
	r.documentFinder = r.newFinder()
	r.reflow = newReflowView(r)
	r.textLayer = newTextLayer(r)
	r.pageView.OnTappedAt = r.handleTapAt
	r.pageView.SetColorMode(a.Shell.Preferences().Paper)
	r.initAdjacentPages()
	r.pageView.OnPageTurn = func(page int) {
		r.noteTouch()
		r.ShowPage(page)
	}
	r.pageView.OnTapped = a.Shell.Window.Canvas().Unfocus
	r.pageView.OnViewportMoved = func(pageview.PageRect) { r.onUserScrolledOrZoomed() }

	return r
}

// readerModel is the visible state of the reader.
type readerModel struct {
	View                           reader.View
	NextDocumentTitle              string
	FailureCode                    string
	Hash                           string
	Panel                          sidePanelKind
	FitMode                        pageview.FitMode
	ShowsJumpToPresenterButton     bool
	Bookmarks                      []reader.Bookmark
	WindowSize                     fyne.Size // the bars and panels depend on it
	Search                         reader.SearchView
	CurrentHitIndex, MaxListedHits int
	Annotator                      annotatorState
	Reflow                         reflowview.State
	TextLayer                      textLayerState
	SpeakerName                    string
	SpeakerControlsState           any
	Announcements                  []requests.Announcement
	ShowsSignature                 bool // the signers are shown
	Signatures                     []protocol.Signature
	Outline                        []protocol.OutlineEntry
	Changes                        changePanelState
	IsConsole                      bool
}

// Model implements shell.View.
func (r *Page) Model() any {
	if r.Shell.NeedsFullRedraw() {
		r.cachedToolbars = toolbarCache{} // the language, scale or theme may have changed
	}

	r.loadView()
	r.isShortWindow = r.Shell.Window.Canvas().Size().Height < theme.Scaled(shortWindowHeight)
	r.isTinyWindow = r.Shell.IsTinyWidth()
	r.loadDocument()
	m := r.readerView
	m.Status = agenda.Status{ConnState: m.Status.ConnState, PendingCommands: m.Status.PendingCommands}
	m.ItemRow.UsedTime = 0
	m.ItemRow.ExceedsPlannedTime = false
	m.Viewport = nil
	m.Waiting = agenda.WaitingForChair{}
	m.ItemRow.Documents = nil
	m.Document.Progress = session.DownloadProgress{}
	r.followPresenterViewport()
	announcements := r.lastModel.Announcements
	floor := r.loadFloorControls()

	r.lastModel = readerModel{
		View:                       m,
		NextDocumentTitle:          r.nextDocument().Title,
		FailureCode:                device.ErrorCode(r.load.Err),
		Hash:                       r.documentHash,
		Panel:                      r.openSidePanel,
		FitMode:                    r.pageView.FitMode(),
		Bookmarks:                  r.bookmarks(),
		ShowsJumpToPresenterButton: r.showsJumpToPresenterButton,
		WindowSize:                 r.Shell.Window.Canvas().Size(),
		Search:                     r.documentFinder.Model(),
		CurrentHitIndex:            r.documentFinder.CurrentHitIndex,
		MaxListedHits:              r.documentFinder.MaxListedHits,
		Annotator:                  r.annotator.model(),
		Reflow:                     r.reflow.Load(),
		TextLayer:                  r.textLayer.snapshot(),
		SpeakerControlsState:       floor,
		SpeakerName:                r.speakerControls.SpeakerName(),
		ShowsSignature:             r.showsSignatureLine(),
		IsConsole:                  r.IsConsole(),
		Changes:                    r.changes.Load(r.readerView, r.openSidePanel == changesPanel),
	}

	r.lastModel.Announcements = announcements
	if !r.annotator.isHolding { // a new one must not appear under the pen
		r.lastModel.Announcements = r.Requests.Announcements(r.meetingID)
	}

	if r.doc != nil {
		r.lastModel.Signatures = r.doc.Signatures()
		r.lastModel.Outline = r.doc.Outline()
	}

	r.meetingChanges.observe(r)
	return r.lastModel
}

// loadDocument loads the document of the page to show.
func (r *Page) loadDocument() {
	want := r.readerView.DocumentHash
	rules := r.readerView.Document.Handling
	if want == "" || rules != r.documentRules || r.doc != nil && r.doc.IsWithheld() {
		r.documentRules = rules
		r.doc = nil
		r.documentHash = ""
		r.load = display.LoadRetry{}
	}

	if want == r.documentHash {
		return
	}

	r.doc = r.load.Load(want, r.fetchDocument)
	r.documentHash = ""
	if r.doc != nil {
		r.documentHash = want
	}
}

func (r *Page) retry() {
	r.load = display.LoadRetry{}
	r.Shell.Redraw()
}

// Title implements shell.View.
func (r *Page) Title() string { return r.readerView.Document.Title }

// Close implements shell.View.
func (r *Page) Close() {
	if !r.isIndependent() {
		r.Reader.LeaveReader(r.meetingID)
		_ = r.Ink.SelectSharedLayer(r.meetingID, false) // only turning it on can fail
	}

	r.meetingChanges.toasts.hideVersionToast()
	r.closeConsole()
	r.pages.close()
	r.documentFinder.Close()
	r.saveViewport()
	r.reflow.Close()
	r.textLayer.close()
	r.annotator.close()
	r.closeAdjacentPages()
	r.pageView.Close()
}

// TypedKey implements shell.View.
func (r *Page) TypedKey(e *fyne.KeyEvent) {
	if e.Name == fyne.KeyF3 {
		r.documentFinder.GoToAdjacentHit(1)
		return
	}
	if !r.reflow.isShowing() || !r.reflow.TypedKey(e) {
		r.pageView.TypedKey(e)
	}
}

// TypedRune implements shell.View.
func (r *Page) TypedRune(k rune) {
	switch unicode.ToLower(k) {
	case '/':
		r.StartSearch()
	case 'p':
		if r.annotator.view.FingerWrites() {
			r.annotator.stopFingerWriting()
		} else {
			r.annotator.selectTool(annotations.ToolPen)
		}
	case 't':
		r.reflow.toggle()
	case 'b':
		r.toggleBookmark()
	case 'g':
		r.togglePanel(pagesPanel)
	case 'w':
		if r.pageView.FitMode() == pageview.FitWidth {
			r.setFit(pageview.FitPage)
		} else {
			r.setFit(pageview.FitWidth)
		}
	default:
		r.pageView.TypedRune(k)
	}
}

// Back performs the first of these steps that applies: clear the text selection, close the panel,
// stop writing with a finger, leave the reflowed text view. It returns false if no step applies.
func (r *Page) Back() bool {
	switch _, _, chosen := r.pageView.Selection(); {
	case chosen:
		r.pageView.ClearSelection()
	case r.openSidePanel != noPanel:
		r.togglePanel(noPanel)
	case r.annotator.view.FingerWrites():
		r.annotator.stopFingerWriting()
	case r.reflow.Enabled:
		r.reflow.exitReflowMode()
	default:
		return false
	}

	return true
}

// togglePanel opens panel p, or closes it if it is already open.
func (r *Page) togglePanel(p sidePanelKind) {
	if r.openSidePanel == p {
		p = noPanel
	}

	r.Shell.Window.Canvas().Unfocus() // a removed field must not keep the focus
	if r.isTinyWindow {
		r.Shell.HideToast() // a panel leaves no room for it
	}

	r.openSidePanel = p
	r.scroll.Offset = fyne.Position{}
	r.textLayer.tappedComment = nil

	if p != pagesPanel {
		r.pages.close()
	}

	r.Shell.Redraw()
}

// Draw implements shell.View.
func (r *Page) Draw() fyne.CanvasObject {
	top, middle, bottom := r.drawRows()
	if r.IsConsole() {
		return r.console.Frame(r.consolePageArea(middle, bottom))
	}
	return widget.NewTopMiddleBottomLayout(top, r.withOverlays(middle, nil), bottom)
}

func (r *Page) drawRows() (top, middle, bottom fyne.CanvasObject) {
	r.showPage()
	top, bottom = r.drawBars()

	middle = r.textLayer.withActionBar(r.annotator.withLayerBorder(r.pageView))
	switch {
	case r.readerView.IsErased:
		middle = pane.FillScrollWithColumn(
			r.messageScroll,
			pane.ListWidth,
			widget.EmptyState(icons.FileText, i18n.T("erase.chip"), "", nil),
		)
	case r.readerView.Position.IsZero():
		middle = r.emptyState()
	case r.readerView.Document.WithheldCode != "":
		middle = pane.FillScrollWithColumn(
			r.messageScroll,
			pane.ListWidth,
			widget.EmptyState(
				icons.Lock,
				display.ConfidentialLabel(r.readerView.Document),
				i18n.Refusal(r.readerView.Document.WithheldCode),
				nil,
			),
		)
	case device.ErrorCode(r.load.Err) == string(meeting.ConfidentialElsewhere): // it opens by itself once the rules are lifted
		middle = pane.FillScrollWithColumn(
			r.messageScroll,
			pane.ListWidth,
			widget.EmptyState(icons.Lock, i18n.T("reader.withheld"), i18n.ErrorMessage(r.load.Err), nil),
		)
	case r.load.Err != nil:
		again := widget.NewButton(i18n.T("common.retry"), widget.ButtonTinted, r.retry).WithIcon(icons.RefreshCw)
		middle = pane.FillScrollWithColumn(
			r.messageScroll,
			pane.ListWidth,
			widget.EmptyState(icons.CloudOff, i18n.T("reader.failed"), i18n.ErrorMessage(r.load.Err), again),
		)
	case r.doc == nil:
		middle = pane.FillScrollWithColumn(
			r.messageScroll,
			pane.ListWidth,
			widget.EmptyState(icons.FileText, i18n.T("reader.loading"), "", nil),
		)
	case r.reflow.Enabled:
		middle = r.reflow.Draw(middle)
	}

	r.cachedToolbars.surroundOnlyPage = middle == fyne.CanvasObject(r.pageView) && r.openSidePanel == noPanel
	if indicators := r.cornerIndicators(); len(indicators) > 0 {
		middle = pane.WithCornerObjects(middle, indicators...)
	}
	if r.openSidePanel != noPanel {
		middle = r.withPanel(middle)
	}

	return top, middle, bottom
}

// showPage updates the page view to the current document and page.
func (r *Page) showPage() {
	if r.doc == nil {
		r.saveViewport()
		r.pageView.SetSource(nil, 1)
		r.pages.shownDoc = nil
		return
	}

	r.applyLayout()
	switch {
	case r.pages.shownDoc != r.doc:
		r.saveViewport()
		r.pages.shownDoc = r.doc
		r.chooseInitialFitMode()
		r.pageView.SetSource(r.doc, r.readerView.Page)

		if !r.isIndependent() {
			r.shownLayer = agenda.LayerAt(r.readerView.Position)
		}

		saved, _ := r.savedViewport(r.shownLayer)
		r.pageView.RestoreViewport(saved)
		if hits := r.documentFinder.View.Hits(); r.documentFinder.CurrentHitIndex >= 0 && r.documentFinder.CurrentHitIndex < len(hits) {
			r.scrollToHit(hits[r.documentFinder.CurrentHitIndex])
		}
	case r.pageView.Page() != r.readerView.Page:
		r.pageView.SetPage(r.readerView.Page)
		r.scrolledByUser = false
		r.showsJumpToPresenterButton = false
		r.presenterScrollFraction = 0
	}

	r.scrollToArea()
	r.selectFirstHit()
	r.sendViewportIfMoved()
	r.updateHighlights()
	r.textLayer.show()
}

// chooseInitialFitMode fits a portrait page to the width of a landscape window, because the whole page would be too
// small to read. It runs once per reader.
func (r *Page) chooseInitialFitMode() {
	if r.isFitModeChosen {
		return
	}
	r.isFitModeChosen = true
	w, h := r.doc.PageSize(r.readerView.Page)
	if window := r.Shell.Window.Canvas().Size(); window.Width > window.Height && h > w {
		r.pageView.SetFitMode(pageview.FitWidth)
	}
}

func (r *Page) emptyState() fyne.CanvasObject {
	if r.IsConsole() {
		return pane.FillScrollWithColumn(r.messageScroll, pane.ListWidth, r.console.Placeholder())
	}
	if r.isIndependent() {
		return pane.FillScrollWithColumn(r.messageScroll, pane.ListWidth, widget.EmptyState(icons.Lock, i18n.Refusal("not_found"), "", nil))
	}

	if ended := display.MeetingEndedLabel(r.readerView.Phase); ended != "" {
		agenda := widget.NewButton(display.ReaderBackLabel(r.meetingID), widget.ButtonFilled, r.leaveReader).WithIcon(icons.List)
		return pane.FillScrollWithColumn(r.messageScroll, pane.ListWidth, widget.EmptyState(icons.CircleCheck, ended, "", agenda))
	}

	title, help := i18n.T("reader.no_document"), ""
	if r.readerView.Presenting.Position.IsZero() {
		title = i18n.T("projector.no_page")
	}

	return pane.FillScrollWithColumn(r.messageScroll, pane.ListWidth, widget.EmptyState(icons.BookOpen, title, help, nil))
}

// cornerIndicators returns what no top bar shows, the state of the connection, which would move the buttons of a bar, and
// the bookmark. Buttons come first, so that a lost connection does not move them.
func (r *Page) cornerIndicators() (out []fyne.CanvasObject) {
	hasRoom := !r.isTinyWindow && !r.reflow.Enabled
	isShared := r.annotator.inkState.Target.IsShared

	inConsole := hasRoom && r.IsConsole() && r.isPageAlone()
	if (inConsole || hasRoom && r.isEmbedded) && r.pageIndicator() != nil {
		out = append(out, r.pageIndicator())
	}
	if inConsole && (isShared || r.annotator.isToolActive()) || isShared && !r.IsConsole() && !r.toolbarLayout().hasLayerChip {
		out = append(out, r.annotator.layerChip())
	}
	if inConsole && r.readerView.Presenting.PageTurnUnsent {
		out = append(out, r.presentingChip())
	}
	if chip := display.ConnectionChip(r.readerView.Status); chip != nil && !r.isEmbedded {
		out = append(out, chip)
	}

	if r.readerView.Bookmarked && !r.reflow.Enabled {
		out = append(out, widget.NewChip(i18n.T("reader.bookmarked"), widget.ChipAccent).WithIcon(icons.Bookmark))
	}

	return out
}

// sendViewportIfMoved sends the page area that the user is viewing to the other participants. It does so when the user
// starts presenting, or presents a different page or document version.
func (r *Page) sendViewportIfMoved() {
	at := agenda.Position{}
	if r.readerView.CanTurnPageForAll {
		at = r.readerView.Position
	}
	if r.lastSentPosition != at {
		r.lastSentPosition = at
		r.sendViewport()
	}
}

// MeetingID returns the meeting whose documents the reader shows.
func (r *Page) MeetingID() string { return r.meetingID }

// ShowsOnlyPage reports whether a page of a meeting's document fills the area between the bars.
func (r *Page) ShowsOnlyPage() bool { return r.cachedToolbars.surroundOnlyPage && !r.isIndependent() }

// OwnPosition returns the page that the user reads independently of the presenter. It is zero while the user follows
// the presenter.
func (r *Page) OwnPosition() agenda.Position {
	if r.readerView.IsFollowingPresenter {
		return agenda.Position{}
	}
	return r.readerView.Position
}

// CopySelection implements shell.CopyShortcutHandler.
func (r *Page) CopySelection() { r.textLayer.copySelection() }

// GoBackOrForward implements shell.HistoryNavigator with the reading history.
func (r *Page) GoBackOrForward(forward bool) bool {
	switch {
	case !r.readerView.CanGoBack && !r.readerView.CanGoForward:
		return false
	case forward:
		r.goForward()
	default:
		r.goBack()
	}

	return true
}

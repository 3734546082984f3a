package readerscreen

import (
	"context"
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/feature/sitting/requests"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/reader/pageview"
	"phonghop/client/internal/ui/reader/reflowview"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/domain/ink"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// Page is the document reader. It coordinates the parts that newPageWith connects. docs/dev/reader.md describes its design.
type Page struct {
	shell.Env
	pane.FullWindowView

	// These parts implement some of the exported methods. Those of inputHandler replace the defaults of FullWindowView.
	*readerCore
	*inputHandler
	*areaNavigator
	*searchHighlights
	*textSelection
	*floorControls

	ink          *inkLayer
	annotator    *annotator
	reflow       *reflowView
	textActions  *textActions
	follower     *viewportFollower
	pageDisplay  *pageDisplay
	versions     *documentVersions
	tracker      *meetingChangeTracker
	pages        *pageList
	panelContent *panelContent
	placeholder  *pagePlaceholder
	notices      *documentNotices
	messages     *messageBar
	indicators   *statusIndicators
	bars         *barCache

	cancel        context.CancelFunc // stops the background work of the parts
	lastModel     readerModel        // the model from which the bars are built
	showsOnlyPage bool               // the last Draw put nothing but the page view between the bars
}

// readerModel is the visible state of the reader.
type readerModel struct {
	View                       reader.View
	FailureCode                string
	Hash                       string
	FitMode                    pageview.FitMode
	ShowsJumpToPresenterButton bool
	WindowSize                 fyne.Size // the bars and panels depend on it
	Floor                      floorState
	Notices                    noticesState
	Search                     searchState
	Annotator                  annotatorState
	Reflow                     reflowview.State
	TextLayer                  textLayerState
	Panel                      panelState
	Announcements              []requests.Announcement
	Signatures                 []protocol.Signature
	Outline                    []protocol.OutlineEntry
	IsConsole                  bool
}

// Model implements pane.View.
func (r *Page) Model() any {
	if r.Shell.NeedsFullRedraw() { // the language, scale or theme may have changed
		r.bars.reset()
		r.showsOnlyPage = false
	}

	previousItem := r.position.current().CurrentItem
	r.position.load()
	r.console.update(previousItem)
	r.window.measure()
	r.documents.load()
	view := visiblePartOf(*r.position.current())
	r.follower.follow()

	r.lastModel = readerModel{
		View:                       view,
		Floor:                      r.floorControls.loadFloor(),
		Notices:                    r.notices.load(),
		FailureCode:                device.ErrorCode(r.documents.err()),
		Hash:                       r.documents.hash(),
		FitMode:                    r.pageView.FitMode(),
		ShowsJumpToPresenterButton: r.follower.offersJump(),
		WindowSize:                 r.window.size(),
		Search:                     r.searchHighlights.loadHits(),
		Annotator:                  r.annotator.model(),
		Reflow:                     r.reflow.Load(),
		TextLayer:                  r.textActions.load(),
		IsConsole:                  r.IsConsole(),
		Panel:                      r.panelContent.load(),
		Announcements:              r.messages.loadAnnouncements(),
	}

	if doc := r.documents.current(); doc != nil {
		r.lastModel.Signatures = doc.Signatures()
		r.lastModel.Outline = doc.Outline()
	}

	r.tracker.observe()
	return r.lastModel
}

// visiblePartOf returns v without the values whose changes need no redraw.
func visiblePartOf(v reader.View) reader.View {
	v.Status = agenda.Status{ConnState: v.Status.ConnState}
	v.ItemRow.UsedTime = 0
	v.ItemRow.ExceedsPlannedTime = false
	v.Viewport = nil
	v.Waiting = agenda.WaitingForChair{}
	v.ItemRow.Documents = nil
	v.Document.Progress = session.DownloadProgress{}
	v.Document.PresentedPage = 0
	v.Document.LastReadPage = 0
	v.Document.LastReadVersion = 0
	return v
}

// Title implements pane.View.
func (r *Page) Title() string { return r.position.current().Document.Title }

// Close implements pane.View.
func (r *Page) Close() {
	if !r.position.isIndependent() {
		r.Reader.LeaveReader(r.meetingID)
		_ = r.Annotations.SelectSharedLayer(r.meetingID, false) // only turning it on can fail
	}

	r.tracker.close()
	r.console.close()
	r.pages.close()
	r.searchPanel().Close()
	r.pageDisplay.saveViewport()
	r.reflow.Close()
	r.cancel()
	r.position.release()
	r.ink.close()
	r.pageView.Close()
}

// Draw implements pane.View.
func (r *Page) Draw() fyne.CanvasObject {
	top, middle, bottom := r.drawRows()
	if r.IsConsole() {
		return r.console.current().Frame(r.consolePageArea(middle, bottom))
	}
	return widget.NewTopMiddleBottomLayout(top, r.messages.withOverlays(middle, nil), bottom)
}

// DrawParts is Draw for an embedded reader. It returns the page area, and the toolbar, which needs the whole width of the window. If
// withMessages is true, the area also shows announcements and the user's turn to speak.
func (r *Page) DrawParts(withMessages bool) (area, toolbar fyne.CanvasObject) {
	r.messages.showSittingMessages(withMessages)
	_, area, toolbar = r.drawRows()
	return r.messages.withOverlays(area, nil), toolbar
}

func (r *Page) drawRows() (top, middle, bottom fyne.CanvasObject) {
	r.pageDisplay.update()
	top, bottom = r.bars.draw(&r.lastModel)

	middle = r.textActions.withActionBar(r.ink.withLayerBorder(r.pageView))
	if message := r.placeholder.build(); message != nil {
		middle = message
	} else if r.reflow.isEnabled() {
		middle = r.reflow.Draw(middle)
	}

	r.showsOnlyPage = middle == fyne.CanvasObject(r.pageView) && !r.panels.isOpen()
	if indicators := r.indicators.forCorner(); len(indicators) > 0 {
		middle = pane.WithCornerObjects(middle, indicators...)
	}
	if r.panels.isOpen() {
		middle = r.panelContent.withPanel(middle)
	}

	return top, middle, bottom
}

// consolePageArea adds the toolbar, which may be nil.
func (r *Page) consolePageArea(area, toolbar fyne.CanvasObject) fyne.CanvasObject {
	switch {
	case !r.textActions.isPageAlone():
		return r.messages.withOverlays(area, nil)
	case r.reflow.isEnabled() && toolbar != nil:
		return widget.NewTopMiddleBottomLayout(nil, r.messages.withOverlays(area, nil), container.NewCenter(toolbar))
	}
	return r.messages.withOverlays(widget.NewBar(area).WithColors(theme.GreyBackground, ""), toolbar)
}

// UpdateInPlace implements pane.InPlaceUpdater for page turns.
func (r *Page) UpdateInPlace() bool {
	text := r.lastModel.TextLayer
	hasActionBar := text != textLayerState{Loaded: text.Loaded}
	if !r.showsOnlyPage || hasActionBar || !r.bars.reuse(&r.lastModel) {
		return false
	}
	r.pageDisplay.update()
	return true
}

// showChangesOf opens the list of changes of the shown document d. It returns false if no such list can be shown.
func (r *Page) showChangesOf(d agenda.DocumentRow) bool {
	if !r.versions.hasVersions() || !d.File.Allows(meeting.FormExact) || r.IsConsole() {
		return false
	}
	r.versions.openChanges()
	return true
}

// MeetingID returns the meeting whose documents the reader shows.
func (r *Page) MeetingID() string { return r.meetingID }

// IsConsole reports whether the reader shows the console.
func (r *Page) IsConsole() bool { return r.console.isOpen() }

// ShowsOnlyPage reports whether a page of a meeting's document fills the area between the bars.
func (r *Page) ShowsOnlyPage() bool { return r.showsOnlyPage && !r.position.isIndependent() }

// OwnPosition returns the page that the user reads independently of the presenter. It is zero while the user follows
// the presenter.
func (r *Page) OwnPosition() agenda.Position {
	v := r.position.current()
	if v.IsFollowingPresenter {
		return agenda.Position{}
	}
	return v.Position
}

// GoBackOrForward implements shell.HistoryNavigator with the reading history.
func (r *Page) GoBackOrForward(forward bool) bool {
	v := r.position.current()
	switch {
	case !v.CanGoBack && !v.CanGoForward:
		return false
	case forward:
		r.Shell.ShowCommandResult(r.position.goForward())
	default:
		r.Shell.ShowCommandResult(r.position.goBack())
	}

	return true
}

// PageView returns the widget that shows the pages.
func (r *Page) PageView() *pageview.PageView { return r.pageView }

// IsLoaded reports whether the document has loaded.
func (r *Page) IsLoaded() bool { return r.documents.current() != nil }

// PrivateStrokes returns the user's annotations on all pages of the shown file, with those that have followed from earlier drafts.
func (r *Page) PrivateStrokes() []ink.Stroke {
	shown := r.Annotations.InkAt(r.meetingID, r.position.current().Position)
	strokes := slices.Clone(shown.Private.StrokesOnPage(0))
	for i := range strokes {
		strokes[i].Version = shown.Target.Version
	}
	return strokes
}

// ShareToolWith makes a finger write in another reader exactly if it does in this one.
func (r *Page) ShareToolWith(other *Page) {
	if other.ink.FingerWrites() != r.ink.FingerWrites() {
		other.ink.SetFingerWrites(r.ink.FingerWrites())
	}
}

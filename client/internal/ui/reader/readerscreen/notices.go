package readerscreen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// minHeightForPanelAndBackButton is a height limit at 100 % scale. If less height is available and an open panel
// replaces the page, the back-to-presenter button is hidden to make room for the panel.
const minHeightForPanelAndBackButton = 600

// maxBarTitleRunes limits the title of the presented document in buttons and messages.
const maxBarTitleRunes = 80

// documentNotices chooses the notice to show about the document.
type documentNotices struct {
	*readerCore
	readerService *reader.Service
	turner        *pageTurner
	ink           *inkLayer
	reflow        *reflowView
	search        *searchHighlights
	textActions   *textActions
	signatures    *signatureInfo
	versions      *documentVersions
	tracker       *meetingChangeTracker

	nextDocumentTitle string
}

// noticesState is the part of the notices' visible state that no other part reports.
type noticesState struct {
	NextDocumentTitle string
	ShowsSignature    bool // the signers are shown
}

// load returns the visible state.
func (n *documentNotices) load() noticesState {
	n.nextDocumentTitle = n.turner.nextDocument().Title
	return noticesState{n.nextDocumentTitle, n.signatures.load()}
}

// build returns the most important notice about the document, or nil. The order is: search hits, meeting ended,
// back to presenter, newer version, everybody locked to one page, a bad signature, the next document.
func (n *documentNotices) build() fyne.CanvasObject {
	if !n.panels.coversPage() && !n.reflow.isShowing() && n.textActions.hasOpenBar() {
		return nil // their bar has the same place
	}
	if hits := n.search.searchPanel().NavigationBar(n.window.isEmbedded() || n.window.isNarrow()); hits != nil {
		return widget.NewTightPanel(hits)
	}
	return n.buildPageMessage(n.window.isTiny() || n.window.size().Height < theme.Scaled(minHeightForPanelAndBackButton))
}

// buildPageMessage returns the notice about the meeting or the page, or nil. low is true in a short window.
func (n *documentNotices) buildPageMessage(low bool) fyne.CanvasObject {
	v := n.position.current()
	over := n.panels.coversPage() // messages about the page are hidden while a panel covers it
	notice := func(key, action string, do func()) fyne.CanvasObject {
		return widget.NewBanner(widget.BannerInfo, key, action, do)
	}
	switch {
	case n.tracker.hasMeetingEnded() && !v.Position.IsZero():
		return notice(display.MeetingEndedLabel(v.Phase), i18n.T("agenda.title"), n.leaveReader)
	case n.ink.SelectedStrokeCount() > 0:
		return widget.NewButton(i18n.T("ink.delete_caught"), widget.ButtonTinted, n.ink.DeleteSelection).WithIcon(icons.Trash2)
	case v.IsAwayFromPresentedPage && !(over && low):
		return n.buildBackToPresenterButton()
	case over, n.textActions.actionBar() != nil: // the place is taken
	case n.tracker.isLeftBehind():
		return notice(i18n.T("reader.moved_on", v.ItemMovedOnTo), i18n.T("agenda.title"), n.leaveReader)
	case v.HasNewerVersion && !n.position.isIndependent():
		return n.versions.newVersionBanner()
	case v.ReadingAheadForbidden && v.LastAllowedPage > 0 && n.window.canShowLockBanner():
		return notice(i18n.T("presenter.together"), "", nil)
	case low: // no room for the lesser notices
	case n.signatures.isShown() && n.signatures.icon() == icons.TriangleAlert:
		return widget.NewTightPanel(n.signatures.button())
	case n.nextDocumentTitle != "" && (v.CanTurnPageForAll || v.Presenting.Position.IsZero()):
		label := i18n.T("reader.next_document", display.Truncate(n.nextDocumentTitle, maxBarTitleRunes/2))
		return widget.NewButton(label, widget.ButtonTinted, n.turner.openNextDocument).WithIcon(icons.ChevronRight)
	}

	return nil
}

// buildBackToPresenterButton builds the row with the button that returns to the presented page. The button has the
// longest label that fits on one line.
func (n *documentNotices) buildBackToPresenterButton() fyne.CanvasObject {
	const maxWidth, margin = 640, 8
	width := min(n.window.size().Width-theme.Scaled(2*margin), theme.Scaled(maxWidth))
	long, short := n.backToPresenterLabels()

	labels := []string{long, short}
	if at := n.position.current().Presenting; !n.position.current().IsInPresentedDocument {
		labels = []string{
			i18n.T("reader.back_to_document", display.PresentedTitle(at, maxBarTitleRunes), at.Position.Place.Page),
			long,
			short,
		}
	}

	var back *widget.Button
	for _, label := range labels {
		back = n.newBackToPresenterButton(label)
		if back.NaturalWidth() <= width {
			break
		}
	}

	return back
}

func (n *documentNotices) newBackToPresenterButton(label string) *widget.Button {
	back := widget.NewButton(label, widget.ButtonFilled, n.backToPresenter)
	if n.console.isOpen() {
		back.SetKind(widget.ButtonTinted)
	}
	if !n.window.isTiny() {
		back.SetIcon(icons.CornerUpLeft)
	}
	return back
}

func (n *documentNotices) backToPresenter() {
	n.readerService.BackToPresenter(n.meetingID)
	if n.panels.coversPage() {
		n.panels.close()
	}
	n.shell.Update()
}

func (n *documentNotices) backToPresenterLabels() (long, short string) {
	longKey, shortKey, args := n.position.current().BackToPresenterLabelKeys()
	return i18n.T(longKey, args...), i18n.T(shortKey, args...)
}

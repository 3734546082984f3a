package readerscreen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/protocol"
)

// textActions shows the bar for what the user has tapped or selected in the text of the page.
type textActions struct {
	*readerCore
	ink       *inkLayer
	reflow    *reflowView
	projector *viewportSender
	text      *textLayer
	selection *textSelection
	comments  *fileComments

	tappedURL                      string            // URL of the tapped link, or "" if none is shown
	tappedComment                  *protocol.Comment // nil if none is shown
	linkSourcePage, linkTargetPage int               // source and target pages of the followed link, or 0
}

// textLayerState is the visible state of the text layer.
type textLayerState struct {
	Loaded, IsPending, HasSelection, HasComments bool
	TappedURL                                    string
	LinkSourcePage                               int
}

// load starts fetching the text of the current page and returns the state that the screen shows.
func (t *textActions) load() textLayerState {
	if isNewPage := t.text.load(); isNewPage {
		t.tappedURL = ""
		t.tappedComment = nil
	}

	if p := t.position.current().Page; p != t.linkTargetPage && p != t.linkSourcePage {
		t.linkSourcePage = 0
		t.linkTargetPage = 0
	}

	_, _, chosen := t.pageView.Selection()
	return textLayerState{
		Loaded:         t.text.isLoaded(),
		IsPending:      t.text.content().Pending,
		HasSelection:   chosen,
		HasComments:    t.text.hasComments(),
		TappedURL:      t.tappedURL,
		LinkSourcePage: t.linkSourcePage,
	}
}

// hasOpenBar reports whether the user has selected text, or tapped an external link or a comment, and not closed its bar.
func (t *textActions) hasOpenBar() bool {
	_, _, hasSelection := t.pageView.Selection()
	return hasSelection || t.tappedComment != nil || t.tappedURL != ""
}

func (t *textActions) hideComment() { t.tappedComment = nil }

// isPageAlone reports whether a page is shown without a side panel or the bar for selected text.
func (t *textActions) isPageAlone() bool {
	return !t.panels.isOpen() && !t.position.current().Position.IsZero() && t.actionBar() == nil
}

// actionBar returns the actions for the selection or the tapped link, or the tapped comment, or nil if there are none.
func (t *textActions) actionBar() fyne.CanvasObject {
	if t.reflow.isShowing() || t.documents.current() == nil {
		return nil
	}
	if t.tappedURL != "" {
		return t.linkBar()
	}
	if _, _, ok := t.pageView.Selection(); ok {
		return t.selection.selectionBar()
	}

	view := t.position.current()
	isAtLinkTarget := t.linkSourcePage > 0 && t.linkTargetPage == view.Page
	if isAtLinkTarget && t.tappedComment == nil && !view.IsAwayFromPresentedPage { // the button back to the presenter has the same place
		return t.backButton()
	}

	return fileCommentBar(t.tappedComment, t.comments.menuItems(), func() {
		t.tappedComment = nil
		t.shell.Redraw()
	})
}

// linkBar shows the URL of an external link. The app never opens such a link, because the device may have no Internet
// access and an accidental tap must not take the user out of the app during a meeting.
func (t *textActions) linkBar() fyne.CanvasObject {
	closeButton := func() {
		t.tappedURL = ""
		t.shell.Redraw()
	}
	address := t.tappedURL

	copying := widget.NewButton(i18n.T("reader.copy_link"), widget.ButtonFilled, func() {
		input.CopyText(address)
		t.tappedURL = ""
		t.shell.ShowSuccess(i18n.T("reader.copied"))
		t.shell.Redraw()
	}).WithIcon(icons.Copy)

	return widget.Column(theme.Gap/2, widget.NewText(display.TruncateURL(address), widget.StyleBody),
		widget.NewWrappingRow(8, copying, widget.NewIconButton(icons.X, i18n.T("common.close"), closeButton).WithLabelBeside()))
}

// followLink goes to the target page of a link. A back button is offered until the user turns to another page, unless
// the button back to the presenter has its place.
func (t *textActions) followLink(page int) {
	from := t.position.current().Page
	if page == from {
		return
	}

	if err := t.position.ShowPage(page); err != nil {
		t.shell.ShowCommandResult(err)
		return
	}

	t.linkSourcePage = from
	t.linkTargetPage = page
	t.shell.Update()
}

// backButton returns the button that goes back to the page with the followed link.
func (t *textActions) backButton() fyne.CanvasObject {
	from := t.linkSourcePage
	return widget.NewButton(i18n.T("reader.back_from_link", from), widget.ButtonTinted, func() {
		t.linkSourcePage = 0
		t.linkTargetPage = 0
		t.ShowPage(from)
	}).WithIcon(icons.Undo2)
}

// withActionBar places the action bar over the bottom of the page. If the bar took its own space, the page would move
// when the bar appears, while the user is still selecting text.
func (t *textActions) withActionBar(page fyne.CanvasObject) fyne.CanvasObject {
	if bar := t.actionBar(); bar != nil {
		return pane.WithBottomPanel(page, bar)
	}
	return page
}

// handleTap handles a tap on a link or on a comment that came with the file, and reports whether there was one.
func (t *textActions) handleTap(x, y float32) bool {
	if !t.text.isForShownPage() || t.ink.FingerWrites() {
		return false
	}

	link, comment := display.FindTapped(*t.text.content(), x, y)
	switch {
	case link != nil && link.Page > 0:
		t.followLink(link.Page)
		return true
	case link != nil:
		t.tappedURL = link.URI
	case comment != nil && !t.projector.controlsProjector(): // the presenter's taps move the projected region
		t.tappedComment = comment
		t.tappedURL = ""
	default:
		return false
	}

	t.shell.Redraw()
	return true
}

package readerscreen

import (
	"context"
	"runtime"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/a11y"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/reader/pageview"
	"phonghop/shared/protocol"
)

// browserTextDelay is how long a browser waits after a page turn before it loads the page's text. Decoding the text costs
// a quarter of the turn and runs on the thread that draws the page. The delay is shorter than a long press.
const browserTextDelay = 300 * time.Millisecond

// textLayer holds the words and links of the current page, for text selection, copying and link navigation.
type textLayer struct {
	reader      *Page
	loadedPage  documentPageID
	loaded      bool
	text        protocol.PageText
	words       []pageview.PageWord
	description []a11y.Description // of text; built on first use
	cancelFetch context.CancelFunc

	tappedURL                      string            // URL of the tapped link, or "" if none is shown
	tappedComment                  *protocol.Comment // nil if none is shown
	linkSourcePage, linkTargetPage int               // source and target pages of the followed link, or 0
}

func newTextLayer(r *Page) *textLayer {
	w := &textLayer{reader: r, cancelFetch: func() {}}
	r.pageView.PageText = w.describe
	r.pageView.OnSelectionChanged = func() {
		if _, _, isSelected := r.pageView.Selection(); isSelected {
			r.noteTouch()
			r.annotator.pauseFollowing()
		}
		r.Shell.Refresh()
	}

	return w
}

func (w *textLayer) close() { w.cancelFetch() }

// textLayerState is the visible state of the text layer.
type textLayerState struct {
	Loaded, IsPending, HasSelection, HasComments bool
	TappedURL                                    string
	LinkSourcePage                               int
}

// snapshot starts fetching the text of the current page and returns the state that the screen shows.
func (w *textLayer) snapshot() textLayerState {
	r := w.reader
	want := r.currentPageID()
	if want != w.loadedPage {
		w.cancelFetch()
		var delay time.Duration
		if runtime.GOOS == "js" && want.documentHash == w.loadedPage.documentHash {
			delay = browserTextDelay
		}

		w.loadedPage = want
		w.loaded = false
		w.text = protocol.PageText{}
		w.words = nil
		w.cancelFetch = func() {}
		w.tappedURL = ""
		w.tappedComment = nil

		if r.doc != nil {
			w.fetch(want, delay)
		}
	}

	if p := r.readerView.Page; p != w.linkTargetPage && p != w.linkSourcePage {
		w.linkSourcePage, w.linkTargetPage = 0, 0
	}

	_, _, chosen := r.pageView.Selection()
	return textLayerState{w.loaded, w.text.Pending, chosen, r.pageHasComments(), w.tappedURL, w.linkSourcePage}
}

func (w *textLayer) fetch(want documentPageID, delay time.Duration) {
	r := w.reader
	ctx, cancel := context.WithCancel(r.annotator.ctx)
	w.cancelFetch = cancel
	doc := r.doc
	a11y.ExpectPageText(delay)

	go func() {
		time.Sleep(delay)
		if ctx.Err() != nil {
			return // the user has turned the page again
		}
		defer cancel()

		t, err := display.FetchPageText(ctx, doc, want.page)
		mainthread.DoAfterTap(func() {
			if err == nil && w.loadedPage == want {
				w.setText(t)
				r.Shell.Refresh()
			}
		})
	}()
}

// setText stores the page text. Its words are selectable only if the text is legible.
func (w *textLayer) setText(t protocol.PageText) {
	w.loaded = true
	w.text = t
	w.description = nil
	a11y.Invalidate()

	if !t.HasLegibleText() {
		return
	}

	for i, l := range t.Lines {
		for _, word := range l.Words {
			w.words = append(w.words, pageview.PageWord{Rect: display.PageRectOf(word.Box), LineIndex: i})
		}
	}
}

// describe returns the text of the current page for screen readers, or nil while it is loading.
func (w *textLayer) describe() []a11y.Description {
	if !w.loaded || w.reader.doc == nil {
		return nil
	}
	if w.loadedPage.isConfidential {
		return []a11y.Description{{Role: a11y.RoleText, Name: i18n.T("a11y.text_confidential")}}
	}

	if w.description == nil {
		width, height := w.reader.doc.PageSize(w.loadedPage.page)
		w.description = display.DescribePageText(w.text, width, height)
	}

	return w.description
}

// show passes the words and links to the page view. Selection is disabled while a finger writes.
func (w *textLayer) show() {
	r := w.reader
	var links []pageview.PageRect
	if w.loadedPage.page == r.pageView.Page() {
		for _, l := range w.text.Links {
			links = append(links, display.PageRectOf(l.Box))
		}
	}

	r.pageView.SetLinks(r.pageView.Page(), links)
	if r.annotator.view.FingerWrites() || w.loadedPage.page != r.pageView.Page() {
		r.pageView.SetWords(r.pageView.Page(), nil)
		return
	}

	r.pageView.SetWords(w.loadedPage.page, w.words)
}

// actionBar returns the actions for the selection or the tapped link, or the tapped comment, or nil if there are none.
func (w *textLayer) actionBar() fyne.CanvasObject {
	r := w.reader
	if r.reflow.isShowing() || r.doc == nil {
		return nil
	}
	if w.tappedURL != "" {
		return w.linkBar()
	}
	if w.linkSourcePage > 0 && w.linkTargetPage == r.readerView.Page && w.tappedComment == nil {
		return w.backButton()
	}
	if _, _, ok := r.pageView.Selection(); ok {
		return w.selectionBar()
	}

	return fileCommentBar(w.tappedComment, r.commentsMenu(), func() {
		w.tappedComment = nil
		r.Shell.Redraw()
	})
}

// linkBar shows the URL of an external link. The app never opens such a link, because the device may have no Internet
// access and an accidental tap must not take the user out of the app during a meeting.
func (w *textLayer) linkBar() fyne.CanvasObject {
	closeButton := func() {
		w.tappedURL = ""
		w.reader.Shell.Redraw()
	}
	address := w.tappedURL

	copying := widget.NewButton(i18n.T("reader.copy_link"), widget.ButtonFilled, func() {
		input.CopyText(address)
		w.tappedURL = ""
		w.reader.Shell.ShowSuccess(i18n.T("reader.copied"))
		w.reader.Shell.Redraw()
	}).WithIcon(icons.Copy)

	return widget.Column(theme.Gap/2, widget.NewText(display.TruncateURL(address), widget.StyleBody),
		widget.NewWrappingRow(8, copying, widget.NewIconButton(icons.X, i18n.T("common.close"), closeButton).WithLabelBeside()))
}

// followLink goes to the target page of a link. A back button stays visible until the user turns to another page.
func (w *textLayer) followLink(page int) {
	r := w.reader
	from := r.readerView.Page
	if page == from {
		return
	}

	if err := r.cursor.ShowPage(page); err != nil {
		r.Shell.ShowCommandResult(err)
		return
	}

	w.linkSourcePage, w.linkTargetPage = from, page
	r.Shell.Update()
}

// backButton returns the button that goes back to the page with the followed link.
func (w *textLayer) backButton() fyne.CanvasObject {
	r := w.reader
	from := w.linkSourcePage
	return widget.NewButton(i18n.T("reader.back_from_link", from), widget.ButtonTinted, func() {
		w.linkSourcePage, w.linkTargetPage = 0, 0
		r.ShowPage(from)
	}).WithIcon(icons.Undo2)
}

// withActionBar places the action bar over the bottom of the page. If the bar took its own space, the page would move
// when the bar appears, while the user is still selecting text.
func (w *textLayer) withActionBar(page fyne.CanvasObject) fyne.CanvasObject {
	if bar := w.actionBar(); bar != nil {
		return pane.WithBottomPanel(page, bar)
	}
	return page
}

// handleTap handles a tap on a link or on a comment that came with the file, and reports whether there was one.
func (w *textLayer) handleTap(x, y float32) bool {
	r := w.reader
	if w.loadedPage.page != r.pageView.Page() || r.annotator.view.FingerWrites() {
		return false
	}

	link, comment := display.FindTapped(w.text, x, y)
	switch {
	case link != nil && link.Page > 0:
		w.followLink(link.Page)
		return true
	case link != nil:
		w.tappedURL = link.URI
	case comment != nil && !r.controlsProjector(): // the presenter's taps move the projected region
		w.tappedComment = comment
		w.tappedURL = ""
	default:
		return false
	}

	r.Shell.Redraw()
	return true
}

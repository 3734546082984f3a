package readerscreen

import (
	"context"
	"runtime"
	"time"

	"phonghop/client/internal/feature/reader/reflow"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/a11y"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/reader/pageview"
	"phonghop/shared/domain/ink"
	"phonghop/shared/protocol"
)

// browserTextDelay is how long a browser waits after a page turn before it loads the page's text. Decoding the text costs
// a quarter of the turn and runs on the thread that draws the page. The delay is shorter than a long press.
const browserTextDelay = 300 * time.Millisecond

// textLayer holds the words and links of the current page, for text selection, copying and link navigation.
type textLayer struct {
	*readerCore
	ink *inkLayer
	ctx context.Context // ends with the reader

	loadedPage  documentPageID
	loaded      bool
	text        protocol.PageText
	words       []pageview.PageWord
	description []a11y.Description // of text; built on first use
	cancelFetch context.CancelFunc
}

// load starts fetching the text of the current page, and reports whether that is another page than before.
func (w *textLayer) load() bool {
	want := w.documents.pageID()
	if want == w.loadedPage {
		return false
	}

	if w.cancelFetch != nil {
		w.cancelFetch()
	}

	var delay time.Duration
	if runtime.GOOS == "js" && want.documentHash == w.loadedPage.documentHash {
		delay = browserTextDelay
	}

	w.loadedPage = want
	w.loaded = false
	w.text = protocol.PageText{}
	w.words = nil
	w.cancelFetch = nil

	if w.documents.current() != nil {
		w.fetch(want, delay)
	}

	return true
}

func (w *textLayer) fetch(want documentPageID, delay time.Duration) {
	ctx, cancel := context.WithCancel(w.ctx)
	w.cancelFetch = cancel
	doc := w.documents.current()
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
				w.shell.Refresh()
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

func (w *textLayer) isLoaded() bool { return w.loaded }

// content returns the text, which is empty while it is loading. Callers must not change it.
func (w *textLayer) content() *protocol.PageText { return &w.text }

// isForShownPage reports whether the text belongs to the page in the page view.
func (w *textLayer) isForShownPage() bool { return w.loadedPage.page == w.pageView.Page() }

// pageText returns the text of the current page, or false if it has none or is not loaded yet.
func (w *textLayer) pageText() (protocol.PageText, bool) {
	return w.text, w.loadedPage == w.documents.pageID() && len(w.words) > 0
}

// hasComments reports whether the shown page has comments whose words are not drawn on it.
func (w *textLayer) hasComments() bool { return w.loaded && len(w.text.Comments) > 0 }

// describe returns the text of the current page for screen readers, or nil while it is loading.
func (w *textLayer) describe() []a11y.Description {
	if !w.loaded || w.documents.current() == nil {
		return nil
	}
	if w.loadedPage.isConfidential {
		return []a11y.Description{{Role: a11y.RoleText, Name: i18n.T("a11y.text_confidential")}}
	}

	if w.description == nil {
		width, height := w.documents.current().PageSize(w.loadedPage.page)
		w.description = display.DescribePageText(w.text, width, height)
	}

	return w.description
}

// show passes the words and links to the page view. Selection is disabled while a finger writes.
func (w *textLayer) show() {
	var links []pageview.PageRect
	if w.isForShownPage() {
		for _, l := range w.text.Links {
			links = append(links, display.PageRectOf(l.Box))
		}
	}

	w.pageView.SetLinks(w.pageView.Page(), links)
	if w.ink.FingerWrites() || !w.isForShownPage() {
		w.pageView.SetWords(w.pageView.Page(), nil)
		return
	}

	w.pageView.SetWords(w.loadedPage.page, w.words)
}

// selectedText returns the selected words, or "" if there are none.
func (w *textLayer) selectedText() string {
	first, last, ok := w.pageView.Selection()
	if !ok || w.documents.current() == nil {
		return ""
	}
	width, height := w.documents.current().PageSize(w.loadedPage.page)
	return reflow.SelectedText(w.text, float64(width), float64(height), first, last)
}

// selectedLines returns the box of the selected words on each line.
func (w *textLayer) selectedLines() (lines []ink.Box) {
	first, last, ok := w.pageView.Selection()
	for i := first; ok && i <= last && i < len(w.words); i++ {
		b := w.words[i].Rect
		box := ink.Box{MinX: float64(b.X), MinY: float64(b.Y), MaxX: float64(b.X + b.W), MaxY: float64(b.Y + b.H)}
		if i > first && w.words[i].LineIndex == w.words[i-1].LineIndex {
			was := lines[len(lines)-1]
			box = ink.Box{
				MinX: min(box.MinX, was.MinX),
				MinY: min(box.MinY, was.MinY),
				MaxX: max(box.MaxX, was.MaxX),
				MaxY: max(box.MaxY, was.MaxY),
			}
			lines = lines[:len(lines)-1]
		}

		lines = append(lines, box)
	}

	return lines
}

package readerscreen

import (
	"context"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"phonghop/assets/icons"
	"phonghop/client/internal/reflow"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/pageview"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// textLayer holds the words and links of the current page, for text selection, copying and link navigation.
type textLayer struct {
	reader *Page
	at     pageKey
	loaded bool
	text   protocol.PageText
	words  []pageview.PageWord
	stop   context.CancelFunc

	link     string // URL of the tapped link, or "" if none is shown
	from, to int    // source and target pages of the followed link, or 0
}

func newTextLayer(r *Page) *textLayer {
	w := &textLayer{reader: r, stop: func() {}}
	r.page.OnSelectionChanged, r.page.OnTappedAt = r.Shell.Refresh, w.tapped
	return w
}

func (w *textLayer) close() { w.stop() }

// textLayerState is the visible state of the text layer.
type textLayerState struct {
	Loaded, Selected bool
	Link             string
	From             int
}

// snapshot starts fetching the text of the current page and returns the visible state. A failed fetch is not retried
// until the page is shown again, because the text is optional.
func (w *textLayer) snapshot() textLayerState {
	r := w.reader
	want := pageKey{r.hash, r.data.Page}
	if r.doc == nil {
		want = pageKey{}
	}
	if want != w.at {
		w.stop()
		w.at, w.loaded, w.text, w.words, w.link, w.stop = want, false, protocol.PageText{}, nil, "", func() {}
		if r.doc != nil {
			w.fetch(want)
		}
	}
	if p := r.data.Page; p != w.to && p != w.from {
		w.from, w.to = 0, 0
	}
	_, _, chosen := r.page.Selection()
	return textLayerState{w.loaded, chosen, w.link, w.from}
}

func (w *textLayer) fetch(want pageKey) {
	r := w.reader
	ctx, cancel := context.WithCancel(r.annotator.ctx)
	w.stop = cancel
	doc := r.doc
	go func() {
		defer cancel()
		t, err := doc.Text(ctx, want.page)
		mainthread.Do(func() {
			if err == nil && w.at == want {
				w.setText(t)
				r.Shell.Refresh()
			}
		})
	}()
}

// setText stores the page text. Its words are selectable only if the text is legible.
func (w *textLayer) setText(t protocol.PageText) {
	w.loaded, w.text = true, t
	var caption strings.Builder
	for _, l := range t.Lines {
		for _, word := range l.Words {
			caption.WriteString(word.Text)
		}
	}
	if !text.IsLegible(caption.String()) {
		return
	}
	for i, l := range t.Lines {
		for _, word := range l.Words {
			w.words = append(w.words, pageview.PageWord{Rect: boxToRect(word.Box), Line: i})
		}
	}
}

// show passes the words and links to the page view. Selection is disabled in annotation mode.
func (w *textLayer) show() {
	r := w.reader
	var links []pageview.PageRect
	if w.at.page == r.page.Page() {
		for _, l := range w.text.Links {
			links = append(links, boxToRect(l.Box))
		}
	}
	r.page.SetLinks(r.page.Page(), links)
	if r.annotator.view.Drawing() || w.at.page != r.page.Page() {
		r.page.SetWords(r.page.Page(), nil)
		return
	}
	r.page.SetWords(w.at.page, w.words)
}

// copy copies the selected words to the clipboard if the document allows copying.
func (w *textLayer) copy() {
	r := w.reader
	first, last, ok := r.page.Selection()
	if !ok || r.doc == nil || !r.doc.MayCopy() {
		return
	}
	width, height := r.doc.PageSize(w.at.page)
	input.CopyText(reflow.SelectedText(w.text, float64(width), float64(height), first, last))
	r.page.ClearSelection()
	r.Shell.Toast(i18n.T("reader.copied"))
}

// actionBar returns the actions for the selection or the tapped link, or nil if there are none.
func (w *textLayer) actionBar() fyne.CanvasObject {
	r := w.reader
	if w.link != "" {
		return w.linkBar()
	}
	if w.from > 0 && w.to == r.data.Page {
		return w.backButton()
	}
	if _, _, ok := r.page.Selection(); !ok || r.reflow.isShowing() || r.doc == nil {
		return nil
	}
	closeButton := widget.NewIconButton(icons.X, i18n.T("reader.unchoose"), r.page.ClearSelection).WithLabelBeside()
	if !r.doc.MayCopy() {
		return widget.Flow(8, widget.NewText(i18n.T("reader.no_copy"), widget.StyleBody), closeButton)
	}
	take := widget.NewButton(i18n.T("reader.copy"), widget.Filled, w.copy)
	if !r.tiny {
		take.SetIcon(icons.Copy)
	}
	return widget.Flow(8, take, closeButton)
}

// linkBar shows the URL of an external link. The link is never opened: the devices may have no Internet access, and an
// accidental tap must not leave the meeting.
func (w *textLayer) linkBar() fyne.CanvasObject {
	closeButton := func() {
		w.link = ""
		w.reader.Shell.Redraw()
	}
	address := w.link
	copying := widget.NewButton(i18n.T("reader.copy_link"), widget.Filled, func() {
		input.CopyText(address)
		w.link = ""
		w.reader.Shell.Toast(i18n.T("reader.copied"))
		w.reader.Shell.Redraw()
	}).WithIcon(icons.Copy)
	return widget.Column(theme.Gap/2, widget.NewText(truncateURL(address), widget.StyleBody),
		widget.Flow(8, copying, widget.NewIconButton(icons.X, i18n.T("common.close"), closeButton).WithLabelBeside()))
}

// truncateURL shortens a very long URL for display. Copying still uses the full URL.
func truncateURL(address string) string {
	const limit = 160
	runes := []rune(address)
	if len(runes) <= limit {
		return address
	}
	return string(runes[:limit]) + "…"
}

// followLink goes to the target page of a link. A back button stays visible until the user turns to another page.
func (w *textLayer) followLink(page int) {
	r := w.reader
	from := r.data.Page
	if page == from {
		return
	}
	if err := r.Reader.ShowPage(r.id, page); err != nil {
		r.Shell.ShowResult(err)
		return
	}
	w.from, w.to = from, page
	r.Shell.Update()
}

// backButton returns the button that goes back to the page with the followed link.
func (w *textLayer) backButton() fyne.CanvasObject {
	r, from := w.reader, w.from
	back := widget.NewButton(i18n.T("reader.back_from_link", from), widget.Outlined, func() {
		w.from, w.to = 0, 0
		r.Shell.ShowResult(r.Reader.ShowPage(r.id, from))
	}).WithIcon(icons.Undo2)
	return back
}

// withActionBar overlays the action bar on the bottom of the page. Placing it beside the page would move the page
// during a selection.
func (w *textLayer) withActionBar(page fyne.CanvasObject) fyne.CanvasObject {
	bar := w.actionBar()
	if bar == nil {
		return page
	}
	return container.New(bottomOverlayLayout{}, page, widget.NewPanel(bar))
}

// bottomOverlayLayout places the second object over the bottom edge of the first.
type bottomOverlayLayout struct{}

func (bottomOverlayLayout) MinSize(objects []fyne.CanvasObject) fyne.Size {
	return objects[0].MinSize()
}

func (bottomOverlayLayout) Layout(objects []fyne.CanvasObject, size fyne.Size) {
	objects[0].Move(fyne.NewPos(0, 0))
	objects[0].Resize(size)
	const widest = 480
	gap := theme.Scaled(8)
	bar := objects[1]
	w := min(size.Width-2*gap, theme.Scaled(widest))
	h := bar.MinSize().Height
	if b, ok := bar.(widget.Wrapping); ok {
		h = b.HeightFor(w)
	}
	h = min(h, size.Height-2*gap)
	bar.Resize(fyne.NewSize(w, h))
	bar.Move(fyne.NewPos((size.Width-w)/2, size.Height-h-gap))
}

// tapped handles a tap on a link and reports whether there was one.
func (w *textLayer) tapped(x, y float32) bool {
	r := w.reader
	if w.at.page != r.page.Page() || r.annotator.view.Drawing() {
		return false
	}
	const around = 3 // tolerance in points
	for _, l := range w.text.Links {
		if b := l.Box; float64(x) < b[0]-around || float64(x) > b[2]+around || float64(y) < b[1]-around || float64(y) > b[3]+around {
			continue
		}
		if l.Page > 0 {
			w.followLink(l.Page)
			return true
		}
		w.link = l.URI
		r.Shell.Redraw()
		return true
	}
	return false
}

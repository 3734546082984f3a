package readerscreen

import (
	"context"
	"image"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/reflow"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/a11y"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/pageview"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/protocol"
)

// reflowTextScales lists the font scales of the reflow view, relative to the UI font.
var reflowTextScales = []float32{1, 1.2, 1.45, 1.75, 2.1}

const defaultTextScaleIndex = 1

// reflowView shows the text of a page reflowed in large type, for screens on which the page is too small to read.
// Tables and figures are shown as image clips, and one tap returns to the page.
type reflowView struct {
	reader         *Page
	enabled        bool
	textScaleIndex int // index into reflowTextScales
	scroll         *widget.Scroll

	loadedPage documentPageID     // the page that is loaded or loading
	colorMode  pageview.ColorMode // colour mode of the image clips
	page       *reflowedPage      // nil while loading
	cancelLoad func()             // cancels loading
	shownPage  documentPageID     // the page whose text is in scroll
	content    []fyne.CanvasObject
}

// reflowedPage is the reflowed content of a page.
type reflowedPage struct {
	blocks                   []reflow.Block
	croppedImages            []*pageview.CroppedImage // one per block; nil for text blocks
	err                      error                    // set if loading failed
	isPending, isMachineRead bool                     // see protocol.PageText
}

// isBlank reports whether the page has no text to reflow.
func (p *reflowedPage) isBlank() bool {
	for _, b := range p.blocks {
		if b.Kind != reflow.ImageRegion && b.Kind != reflow.HeaderOrFooter {
			return false
		}
	}
	return true
}

func newReflowView(r *Page) *reflowView {
	return &reflowView{reader: r, textScaleIndex: defaultTextScaleIndex, scroll: pane.NewScroll(), cancelLoad: func() {}}
}

func (v *reflowView) close() { v.cancelLoad() }

// reflowState is the visible state of the reflow view.
type reflowState struct {
	Enabled, Loaded bool
	TextScaleIndex  int
	ErrorCode       string
}

func (v *reflowView) snapshot() reflowState {
	if !v.enabled {
		v.reset()
		return reflowState{TextScaleIndex: v.textScaleIndex}
	}
	l := reflowState{Enabled: true, TextScaleIndex: v.textScaleIndex}
	v.load()
	if v.page != nil {
		l.Loaded, l.ErrorCode = true, device.ErrorCode(v.page.err)
	}
	return l
}

// reset cancels loading and releases the content of the page.
func (v *reflowView) reset() {
	v.cancelLoad()
	v.loadedPage, v.page, v.content, v.shownPage = documentPageID{}, nil, nil, documentPageID{}
}

// isShowing reports whether the reflowed text is shown instead of the page.
func (v *reflowView) isShowing() bool {
	return v.enabled && v.reader.doc != nil && v.reader.loadErr == nil && (v.page == nil || v.page.err == nil && !v.page.isBlank())
}

// toggle switches between the page and its reflowed text. Reflow mode ends annotation mode.
func (v *reflowView) toggle() {
	r := v.reader
	v.enabled = !v.enabled
	r.barsHidden = false
	if v.enabled && r.annotator.view.IsDrawingEnabled() {
		r.annotator.setEnabled(false)
	}
	if r.openSidePanel != noPanel {
		r.togglePanel(noPanel)
		return
	}
	r.Shell.Redraw()
}

// exitReflowMode switches back to the page.
func (v *reflowView) exitReflowMode() {
	if v.enabled {
		v.toggle()
	}
}

func (v *reflowView) changeTextSize(delta int) {
	v.textScaleIndex = min(max(v.textScaleIndex+delta, 0), len(reflowTextScales)-1)
	v.content = nil
	v.reader.Shell.Redraw()
}

// load starts loading the current page unless it is already loading or loaded.
func (v *reflowView) load() {
	r := v.reader
	want := r.currentPageID()
	if r.doc == nil || want == v.loadedPage && v.colorMode == r.Shell.Preferences().Paper {
		return
	}
	v.cancelLoad()
	ctx, cancel := context.WithCancel(r.annotator.ctx)
	v.loadedPage, v.colorMode, v.page, v.cancelLoad, v.content = want, r.Shell.Preferences().Paper, nil, cancel, nil
	doc, colorMode := r.doc, v.colorMode
	go func() {
		defer cancel()
		got := loadReflowedPage(ctx, doc, want.page, colorMode)
		mainthread.DoAfterTap(func() {
			if got != nil && v.loadedPage == want && v.colorMode == colorMode {
				v.page = got
				r.Shell.Refresh()
			}
		})
	}()
}

// loadReflowedPage fetches the text and image of a page and reflows them. It returns nil if ctx is cancelled.
func loadReflowedPage(ctx context.Context, doc display.Document, page int, colorMode pageview.ColorMode) *reflowedPage {
	t, err := doc.Text(ctx, page)
	var img *image.RGBA
	if err == nil && reflow.CanReflow(t) {
		img, err = doc.PageImage(ctx, page, pageview.ImageWidthLarge)
	}
	switch {
	case ctx.Err() != nil:
		return nil
	case err != nil:
		return &reflowedPage{err: err}
	case img == nil:
		return &reflowedPage{isPending: t.Pending}
	}
	w, h := doc.PageSize(page)
	return reflowPage(t, img, w, h, colorMode)
}

func reflowPage(t protocol.PageText, img *image.RGBA, w, h float32, colorMode pageview.ColorMode) *reflowedPage {
	t, upright, width, height := reflow.Upright(t, reflow.Image{Pix: img.Pix, Stride: img.Stride, W: img.Rect.Dx(), H: img.Rect.Dy()}, float64(w), float64(h))
	img = &image.RGBA{Pix: upright.Pix, Stride: upright.Stride, Rect: image.Rect(0, 0, upright.W, upright.H)}
	out := &reflowedPage{blocks: reflow.Page(t, width, height, reflow.FindFigures(upright, t, width, height)), isMachineRead: t.Recognized}
	out.croppedImages = make([]*pageview.CroppedImage, len(out.blocks))
	if out.isBlank() {
		return out // the page is shown instead
	}
	for i, k := range out.blocks {
		if k.Kind == reflow.ImageRegion {
			out.croppedImages[i] = pageview.NewCroppedImage(img, boxToRect(k.Box), float32(width), float32(height), colorMode)
		}
	}
	return out
}

// draw builds the reflowed text under a header line, or the original page under a message if reflow is not possible.
func (v *reflowView) draw(page fyne.CanvasObject) fyne.CanvasObject {
	switch {
	case v.page == nil:
		return pane.FillScrollWithColumn(v.scroll, pane.ListWidth, widget.EmptyState(icons.ScanText, i18n.T("reader.text_loading"), "", nil))
	case v.page.err != nil:
		return widget.NewTopMiddleBottomLayout(v.header(i18n.T("reader.text_failed"), v.retryButton()), page, nil)
	case v.page.isPending:
		return widget.NewTopMiddleBottomLayout(v.header(i18n.T("reader.text_pending")), page, nil)
	case v.page.isBlank():
		return widget.NewTopMiddleBottomLayout(v.header(i18n.T("reader.text_none")), page, nil)
	}
	if v.content == nil {
		v.content = v.buildBlocks()
	}
	column := widget.MaxWidth(pane.ListWidth, widget.WithPadding(16, 16, widget.Column(theme.Gap, v.content...)))
	notice := i18n.T("reader.text_notice")
	if v.page.isMachineRead {
		notice = i18n.T("reader.machine_read")
	}
	strip := v.header(notice, v.textSizeButtons()...)
	if v.reader.isTinyWindow { // scroll the header with the text to save space
		column, strip = widget.Column(0, strip, column), nil
	}
	if v.shownPage != v.loadedPage {
		v.shownPage = v.loadedPage
		a11y.Announce(i18n.T("a11y.page", v.shownPage.page, v.reader.doc.Pages()))
		v.scroll.SetContentAndScrollToTop(column)
	} else {
		pane.SetScrollContent(v.scroll, column)
	}
	return widget.NewTopMiddleBottomLayout(strip, v.scroll, nil)
}

// header builds the line above the text, with the button that returns to the page.
func (v *reflowView) header(caption string, more ...fyne.CanvasObject) fyne.CanvasObject {
	text := widget.NewText(caption, widget.StyleSecondary)
	var line fyne.CanvasObject
	if v.reader.isTinyWindow {
		line = widget.Row(4, 0, text, widget.NewIconButton(icons.FileText, "", v.exitReflowMode))
	} else {
		page := widget.NewIconButton(icons.FileText, i18n.T("reader.original_page"), v.exitReflowMode).WithLabelBeside()
		line = widget.NewWrappingRow(4, append([]fyne.CanvasObject{text, page}, more...)...)
	}
	return widget.Column(0, widget.WithPadding(16, 4, line), widget.Divider())
}

func (v *reflowView) retryButton() fyne.CanvasObject {
	return widget.NewIconButton(icons.RefreshCw, i18n.T("common.retry"), func() {
		v.reset()
		v.reader.Shell.Redraw()
	}).WithLabelBeside()
}

// textSizeButtons returns the buttons that decrease and increase the font size.
func (v *reflowView) textSizeButtons() []fyne.CanvasObject {
	smaller := widget.NewIconButton(icons.ZoomOut, "", func() { v.changeTextSize(-1) })
	smaller.SetEnabled(v.textScaleIndex > 0)
	larger := widget.NewIconButton(icons.ZoomIn, "", func() { v.changeTextSize(1) })
	larger.SetEnabled(v.textScaleIndex < len(reflowTextScales)-1)
	return []fyne.CanvasObject{smaller, larger}
}

// buildBlocks builds the widgets for the blocks of the page.
func (v *reflowView) buildBlocks() []fyne.CanvasObject {
	var out []fyne.CanvasObject
	by := reflowTextScales[v.textScaleIndex]
	for i, b := range v.page.blocks {
		if o := v.buildBlock(i, b, by); o != nil {
			out = append(out, o)
		}
	}
	r := v.reader
	if r.isTinyWindow {
		out = append(out, widget.NewWrappingRow(4, v.textSizeButtons()...))
	}
	if r.readerView.Page < r.readerView.PageCount {
		out = append(out, widget.WithPadding(0, 12, widget.NewButton(i18n.T("reader.next"), widget.ButtonTinted, func() { r.turnPages(1) }).WithIcon(icons.ChevronRight)))
	}
	return out
}

func (v *reflowView) buildBlock(i int, b reflow.Block, scale float32) fyne.CanvasObject {
	switch b.Kind {
	case reflow.Heading:
		style := widget.StyleCardTitle
		if b.Level == 1 {
			style = widget.StyleHeading
		}
		return widget.WithPadding(0, 4, widget.NewText(b.Text, style.Scaled(scale)))
	case reflow.ListItem:
		return withIndent(float32(b.Level)*16, widget.HangingIndent(8, listMarker(b.ListMarker, scale), widget.NewText(b.Text, widget.StyleBody.Scaled(scale))))
	case reflow.HeaderOrFooter:
		return widget.NewText(b.Text, widget.StyleSecondary)
	case reflow.ImageRegion:
		const zoom = 1.2 // scales 11-point table text to about the size of small UI text
		if p := v.page.croppedImages[i]; p != nil {
			return pageview.NewCropView(p, zoom*max(scale/reflowTextScales[defaultTextScaleIndex], 1), v.scroll, v.exitReflowMode)
		}
		return nil
	}
	return widget.NewText(b.Text, widget.StyleBody.Scaled(scale))
}

// listMarker builds the bullet or number of a list item.
func listMarker(mark string, scale float32) fyne.CanvasObject {
	for _, r := range mark {
		if r >= 0xE000 && r <= 0xF8FF {
			mark = "•" // symbol fonts put their bullets in the Private Use Area
		}
	}
	return widget.NewText(mark, widget.StyleStrong.Scaled(scale))
}

// typedKey handles navigation keys while the text is shown and reports whether it consumed the key.
func (v *reflowView) typedKey(e *fyne.KeyEvent) bool {
	if !v.isShowing() {
		return false
	}
	step := v.scroll.Size().Height
	switch e.Name {
	case fyne.KeyRight:
		v.reader.turnPages(1)
	case fyne.KeyLeft:
		v.reader.turnPages(-1)
	case fyne.KeyDown:
		v.scroll.Scrolled(&fyne.ScrollEvent{Scrolled: fyne.NewDelta(0, -step*0.2)})
	case fyne.KeyUp:
		v.scroll.Scrolled(&fyne.ScrollEvent{Scrolled: fyne.NewDelta(0, step*0.2)})
	case fyne.KeyPageDown, fyne.KeySpace:
		v.scrollOrTurnPage(-step*0.85, 1)
	case fyne.KeyPageUp:
		v.scrollOrTurnPage(step*0.85, -1)
	default:
		return false
	}
	return true
}

// scrollOrTurnPage scrolls the text, or turns the page if it cannot scroll further.
func (v *reflowView) scrollOrTurnPage(dy float32, pageDelta int) {
	before := v.scroll.Offset
	v.scroll.Scrolled(&fyne.ScrollEvent{Scrolled: fyne.NewDelta(0, dy)})
	if v.scroll.Offset == before {
		v.reader.turnPages(pageDelta)
	}
}

// toggleButton returns the button that switches between the page and its text.
func (v *reflowView) toggleButton() fyne.CanvasObject {
	if v.enabled {
		return widget.NewButton(i18n.T("reader.original_page"), widget.ButtonTinted, v.toggle).WithIcon(icons.FileText)
	}
	b := widget.NewButton(i18n.T("reader.text"), widget.ButtonTinted, v.toggle).WithIcon(icons.ScanText)
	b.SetEnabled(v.reader.doc != nil)
	return b
}

// topBarButton returns the top bar button that switches to reflowed text, or nil. Only narrow screens get this button,
// because the original page is hardest to read on them.
func (v *reflowView) topBarButton() fyne.CanvasObject {
	if v.enabled || v.reader.doc == nil || v.reader.openSidePanel != noPanel || v.reader.isTinyWindow || !v.reader.isNarrowReader() || v.reader.annotator.view.IsDrawingEnabled() {
		return nil
	}
	return widget.NewIconButton(icons.ScanText, i18n.T("reader.text_short"), v.toggle).WithLabelBeside()
}

// Package reflowview shows the text of a document's page in large type.
package reflowview

import (
	"context"
	"image"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/reader/reflow"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/a11y"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/reader/pageview"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/protocol"
)

// reflowTextScales lists the font scales of the reflow view, relative to the UI font.
var reflowTextScales = []float32{1, 1.2, 1.45, 1.75, 2.1}

const defaultTextScaleIndex = 1

// View shows the text of a page reflowed in large type, for screens on which the page is too small to read.
// Tables and figures are shown as image clips, and one tap returns to the page.
type View struct {
	shell  *shell.Shell
	source func() Source
	turn   func(int)
	exit   func()

	Enabled        bool
	textScaleIndex int // index into reflowTextScales
	Scroll         *widget.Scroll

	loadedPage any                // the page that is loaded or loading
	colorMode  pageview.ColorMode // colour mode of the image clips
	page       *reflowedPage      // nil while loading
	cancelLoad func()             // cancels loading
	shownPage  any                // the page whose text is in scroll
	content    []fyne.CanvasObject
}

// reflowedPage is the reflowed content of a page.
type reflowedPage struct {
	blocks                                 []reflow.Block
	croppedImages                          []*CroppedImage // one per block; nil for text blocks
	err                                    error           // set if loading failed
	isPending, isUnreadable, isMachineRead bool            // see protocol.PageText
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

// Source is the page that a View shows.
type Source struct {
	Document display.Document // nil while it loads
	Page     int              // from 1
	// Key is comparable, and changes whenever the text must be loaded again.
	Key          any
	IsTinyWindow bool
}

// New returns a disabled view. turn moves by a number of pages, and exit returns to the original page.
func New(s *shell.Shell, source func() Source, turn func(int), exit func()) *View {
	return &View{
		shell:          s,
		source:         source,
		turn:           turn,
		exit:           exit,
		textScaleIndex: defaultTextScaleIndex,
		Scroll:         pane.NewScroll(),
		cancelLoad:     func() {},
	}
}

// HasText reports whether the page has text to show, or is still loading.
func (v *View) HasText() bool { return v.page == nil || (v.page.err == nil && !v.page.isBlank()) }

// Close cancels loading.
func (v *View) Close() { v.cancelLoad() }

// State is the visible state of the reflow view.
type State struct {
	Enabled, Loaded bool
	TextScaleIndex  int
	ErrorCode       string
}

// Load starts loading the page if the view is enabled, and returns the state.
func (v *View) Load() State {
	if !v.Enabled {
		v.reset()
		return State{TextScaleIndex: v.textScaleIndex}
	}

	l := State{Enabled: true, TextScaleIndex: v.textScaleIndex}
	v.load()
	if v.page != nil {
		l.Loaded = true
		l.ErrorCode = device.ErrorCode(v.page.err)
	}

	return l
}

// reset cancels loading and releases the content of the page.
func (v *View) reset() {
	v.cancelLoad()
	v.loadedPage = nil
	v.page = nil
	v.content = nil
	v.shownPage = nil
}

// ChangeTextSize makes the text larger or smaller by a number of steps.
func (v *View) ChangeTextSize(delta int) {
	v.textScaleIndex = min(max(v.textScaleIndex+delta, 0), len(reflowTextScales)-1)
	v.content = nil
	v.shell.Redraw()
}

// load starts loading the current page unless it is already loading or loaded.
func (v *View) load() {
	r := v.source()
	want := r.Key
	if r.Document == nil || (want == v.loadedPage && v.colorMode == v.shell.Preferences().Paper) {
		return
	}

	v.cancelLoad()
	ctx, cancel := context.WithCancel(context.Background())
	v.loadedPage = want
	v.colorMode = v.shell.Preferences().Paper
	v.page = nil
	v.cancelLoad = cancel
	v.content = nil
	doc := r.Document
	colorMode := v.colorMode

	go func() {
		defer cancel()
		got := loadReflowedPage(ctx, doc, r.Page, colorMode)
		mainthread.DoAfterTap(func() {
			if got != nil && v.loadedPage == want && v.colorMode == colorMode {
				v.page = got
				v.shell.Refresh()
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
		return &reflowedPage{isPending: t.Pending, isUnreadable: t.Unreadable}
	}

	w, h := doc.PageSize(page)
	return reflowPage(t, img, w, h, colorMode)
}

func reflowPage(t protocol.PageText, img *image.RGBA, w, h float32, colorMode pageview.ColorMode) *reflowedPage {
	t, upright, width, height := reflow.Upright(t, reflow.Image{
		Pix:    img.Pix,
		Stride: img.Stride,
		W:      img.Rect.Dx(),
		H:      img.Rect.Dy(),
	}, float64(w), float64(h))

	img = &image.RGBA{Pix: upright.Pix, Stride: upright.Stride, Rect: image.Rect(0, 0, upright.W, upright.H)}
	out := &reflowedPage{blocks: reflow.Page(t, width, height, reflow.FindFigures(upright, t, width, height)), isMachineRead: t.Recognized}
	out.croppedImages = make([]*CroppedImage, len(out.blocks))

	if out.isBlank() {
		return out // the page is shown instead
	}

	for i, k := range out.blocks {
		if k.Kind == reflow.ImageRegion {
			out.croppedImages[i] = NewCroppedImage(img, display.PageRectOf(k.Box), float32(width), float32(height), colorMode)
		}
	}

	return out
}

// Draw builds the reflowed text under a header line, or the original page under a message if reflow is not possible.
func (v *View) Draw(page fyne.CanvasObject) fyne.CanvasObject {
	switch {
	case v.page == nil:
		return pane.FillScrollWithColumn(
			v.Scroll,
			pane.ListWidth,
			widget.EmptyState(icons.ScanText, i18n.T("reader.text_loading"), "", nil),
		)
	case v.page.err != nil:
		return widget.NewTopMiddleBottomLayout(v.header(i18n.T("reader.text_failed"), v.retryButton()), page, nil)
	case v.page.isPending:
		return widget.NewTopMiddleBottomLayout(v.header(i18n.T("reader.text_pending")), page, nil)
	case v.page.isUnreadable:
		return widget.NewTopMiddleBottomLayout(v.header(i18n.T("reader.text_unreadable")), page, nil)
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
	if v.source().IsTinyWindow { // scroll the header with the text to save space
		column = widget.Column(0, strip, column)
		strip = nil
	}

	if v.shownPage != v.loadedPage {
		v.shownPage = v.loadedPage
		a11y.Announce(i18n.T("a11y.page", v.source().Page, v.source().Document.Pages()))
		v.Scroll.SetContentAndScrollToTop(column)
	} else {
		pane.SetScrollContent(v.Scroll, column)
	}

	return widget.NewTopMiddleBottomLayout(strip, v.Scroll, nil)
}

// header builds the line above the text, with the button that returns to the page.
func (v *View) header(caption string, more ...fyne.CanvasObject) fyne.CanvasObject {
	text := widget.NewText(caption, widget.StyleSecondary)
	var line fyne.CanvasObject
	if v.source().IsTinyWindow {
		line = widget.Row(4, 0, text, widget.NewIconButton(icons.FileText, "", v.exit))
	} else {
		page := widget.NewIconButton(icons.FileText, i18n.T("reader.original_page"), v.exit).WithLabelBeside()
		line = widget.NewWrappingRow(4, append([]fyne.CanvasObject{text, page}, more...)...)
	}

	return widget.Column(0, widget.WithPadding(16, 4, line), widget.Divider())
}

func (v *View) retryButton() fyne.CanvasObject {
	return widget.NewIconButton(icons.RefreshCw, i18n.T("common.retry"), func() {
		v.reset()
		v.shell.Redraw()
	}).WithLabelBeside()
}

// textSizeButtons returns the buttons that decrease and increase the font size.
func (v *View) textSizeButtons() []fyne.CanvasObject {
	smaller := widget.NewIconButton(icons.ZoomOut, "", func() { v.ChangeTextSize(-1) }).Repeating()
	smaller.SetEnabled(v.textScaleIndex > 0)
	larger := widget.NewIconButton(icons.ZoomIn, "", func() { v.ChangeTextSize(1) }).Repeating()
	larger.SetEnabled(v.textScaleIndex < len(reflowTextScales)-1)
	return []fyne.CanvasObject{smaller, larger}
}

// buildBlocks builds the widgets for the blocks of the page.
func (v *View) buildBlocks() []fyne.CanvasObject {
	var out []fyne.CanvasObject
	by := reflowTextScales[v.textScaleIndex]
	for i, b := range v.page.blocks {
		if o := v.buildBlock(i, b, by); o != nil {
			out = append(out, o)
		}
	}

	r := v.source()
	if r.IsTinyWindow {
		out = append(out, widget.NewWrappingRow(4, v.textSizeButtons()...))
	}

	if r.Page < r.Document.Pages() {
		out = append(out, widget.WithPadding(
			0,
			12,
			widget.NewButton(i18n.T("reader.next"), widget.ButtonTinted, func() { v.turn(1) }).WithIcon(icons.ChevronRight),
		))
	}

	return out
}

func (v *View) buildBlock(i int, b reflow.Block, scale float32) fyne.CanvasObject {
	switch b.Kind {
	case reflow.Heading:
		style := widget.StyleCardTitle
		if b.Level == 1 {
			style = widget.StyleHeading
		}
		return widget.WithPadding(0, 4, widget.NewText(b.Text, style.Scaled(scale)))
	case reflow.ListItem:
		return widget.Indent(
			float32(b.Level)*16,
			widget.HangingIndent(8, listMarker(b.ListMarker, scale), widget.NewText(b.Text, widget.StyleBody.Scaled(scale))),
		)
	case reflow.HeaderOrFooter:
		return widget.NewText(b.Text, widget.StyleSecondary)
	case reflow.ImageRegion:
		const zoom = 1.2 // scales 11-point table text to about the size of small UI text
		if p := v.page.croppedImages[i]; p != nil {
			return NewCropView(p, zoom*max(scale/reflowTextScales[defaultTextScaleIndex], 1), v.Scroll, v.exit)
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

// TypedKey handles navigation keys while the text is shown and reports whether it consumed the key.
func (v *View) TypedKey(e *fyne.KeyEvent) bool {
	step := v.Scroll.Size().Height
	switch e.Name {
	case fyne.KeyRight:
		v.turn(1)
	case fyne.KeyLeft:
		v.turn(-1)
	case fyne.KeyDown:
		v.Scroll.Scrolled(&fyne.ScrollEvent{Scrolled: fyne.NewDelta(0, -step*0.2)})
	case fyne.KeyUp:
		v.Scroll.Scrolled(&fyne.ScrollEvent{Scrolled: fyne.NewDelta(0, step*0.2)})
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
func (v *View) scrollOrTurnPage(dy float32, pageDelta int) {
	before := v.Scroll.Offset
	v.Scroll.Scrolled(&fyne.ScrollEvent{Scrolled: fyne.NewDelta(0, dy)})
	if v.Scroll.Offset == before {
		v.turn(pageDelta)
	}
}

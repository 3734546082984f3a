package screen

import (
	"unicode"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/feature/requests"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pageview"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
)

// panel identifies the side panel of the reader. On narrow screens the panel replaces the page.
type panel int

const (
	noPanel panel = iota
	pagesPanel
	presentPanel
	morePanel
	searchPanel
	inkPanel
	notesPanel
	signaturesPanel
)

// lowHeightThreshold is the height at 100 % scale below which the bars omit optional content.
const lowHeightThreshold = 480

// readerPage is the document reader. A tap on the page hides or shows the toolbars.
type readerPage struct {
	shell     *Shell
	id        string
	data      reader.ReaderView
	page      *pageview.PageView
	annotator *annotator
	reflow    *reflowView
	textLayer *textLayer
	tabs      *tabStrip

	doc         Document
	hash        string // hash of doc
	failureCode string // refusal code if the document failed to load
	failedHash  string // hash of the document that failed to load
	viewport    session.Viewport
	sharedSpot  agenda.Position // the presented position for which the viewport was last sent
	tracker     meetingTracker

	barsHidden  bool
	low         bool // the window is short, so the bars are compact
	tiny        bool // the window is very narrow, as on a phone at 200 % scale
	panel       panel
	pages       *pageList
	finder      *documentSearch
	fitChosen   bool // the initial fit mode has been chosen
	adjacentInk adjacentInkViews
	// State of following the presenter's viewport: whether the user has scrolled the page, whether a jump to that
	// viewport is offered, and whether the user, as presenter, keeps their viewport private.
	movedByUser, viewportOffered, viewportPrivate bool
	readingOffset                                 float64 // presenter's position as a fraction of the page height; the projector starts there
	projectorHintShown                            bool    // the hint on moving the projector view has been shown
	scroll                                        *widget.Scroll
	floorControls                                 floorControls
	lastModel                                     readerModel // the model from which the bars are built
	bars                                          barCache
}

func newReaderPage(s *Shell, id string) *readerPage {
	r := &readerPage{shell: s, id: id, page: pageview.NewPageView(), scroll: newScroll(), floorControls: floorControls{shell: s, id: id}}
	r.pages = newPageList(r)
	r.finder = newDocumentSearch(s, id, func() string { return r.data.Hash }, r.openHit)
	r.annotator = newAnnotator(r)
	r.reflow, r.textLayer = newReflowView(r), newTextLayer(r)
	r.tabs = newTabStrip(r)
	r.page.OnTappedAt = r.tappedAt
	r.page.SetColorMode(s.prefs.Paper)
	r.initAdjacentPages()
	r.page.OnTurn = func(page int) { s.showResult(s.actions.ShowPage(id, page)) }
	r.page.OnTapped = func() {
		s.window.Canvas().Unfocus()
		r.barsHidden = !r.barsHidden
		s.refresh()
	}
	r.page.OnMoved = func(pageview.PageRect) { r.onUserMoved() }
	return r
}

// readerModel is the visible state of the reader.
type readerModel struct {
	View      reader.ReaderView
	Documents int
	Failed    string
	Doc       string
	Bare      bool
	Panel     panel
	Fit       pageview.FitMode
	Offered   bool
	Marks     []reader.Bookmark
	Low, Tiny bool
	Narrow    bool // see narrowBar
	Phone     bool
	Covered   bool
	Found     reader.SearchView
	Hit, Most int
	Pen       annotatorState
	Text      reflowState
	Words     textLayerState
	Tabs      []tabState
	Speaking  floorState
	Notices   []requests.Announcement
	Short     bool // the tools panel is open and some tools do not fit in the toolbar
	Signed    bool // the signature line is shown below the page
}

func (r *readerPage) model() any {
	if r.shell.shownModel == nil {
		r.bars = barCache{} // the language, scale or theme may have changed
	}
	r.data = r.shell.actions.Reader(r.id)
	r.low, r.tiny = r.shell.window.Canvas().Size().Height < theme.Scaled(lowHeightThreshold), r.shell.isTinyWidth()
	r.tracker.observe(r)
	r.loadDocument()
	m := r.data
	m.Status = agenda.Status{Link: m.Status.Link, Pending: m.Status.Pending}
	m.ItemRow.Used, m.ItemRow.Overtime = 0, false
	m.Viewport = nil
	if r.panel != pagesPanel {
		m.ItemRow.Documents = nil
	}
	m.ItemRow.Documents = quantizeProgress(m.ItemRow.Documents)
	m.Document.Progress = session.DownloadProgress{}
	r.followViewport()
	r.lastModel = readerModel{m, len(r.data.ItemRow.Documents), r.failureCode, r.hash, r.barsHidden, r.panel, r.page.Fit(), r.viewportOffered, r.bookmarks(), r.low, r.tiny, r.shell.isNarrowReader(), r.isPhoneWidth(), r.panelCoversPage(), r.finder.snapshot(), r.finder.current, r.finder.limit, r.annotator.model(), r.reflow.snapshot(), r.textLayer.snapshot(), r.tabs.snapshot(), r.floorControls.snapshot(), r.shell.actions.Announcements(r.id), false, r.showsSignatureLine()}
	r.lastModel.Short = r.panel == morePanel && r.hasToolOverflow()
	return r.lastModel
}

// loadDocument loads the document of the page to show.
func (r *readerPage) loadDocument() {
	want := r.data.Hash
	switch {
	case want == "":
		r.doc, r.hash, r.failureCode, r.failedHash = nil, "", "", ""
		return
	case want == r.hash, want == r.failedHash && r.failureCode != "":
		return
	}
	r.doc, r.failureCode = nil, ""
	doc, code := r.shell.actions.Document(r.id, r.data.Position.Item, want)
	switch {
	case doc != nil:
		r.doc, r.hash, r.failedHash = doc, want, ""
	case code != "":
		r.hash, r.failureCode, r.failedHash = "", code, want
	default:
		r.hash = ""
	}
}

func (r *readerPage) retry() {
	r.failureCode, r.failedHash = "", ""
	r.shell.redraw()
}

func (r *readerPage) name() string { return r.data.Document.Title }

func (r *readerPage) close() {
	r.shell.actions.LeaveReader(r.id)
	r.pages.close()
	r.finder.close()
	r.tabs.saveViewState()
	r.reflow.close()
	r.textLayer.close()
	r.annotator.close()
	r.closeAdjacentPages()
	r.page.Close()
}

func (r *readerPage) typedKey(e *fyne.KeyEvent) {
	if e.Name == fyne.KeyF3 {
		r.finder.step(1)
		return
	}
	if !r.reflow.typedKey(e) {
		r.page.TypedKey(e)
	}
}

// bookmarks returns the bookmarks of the meeting while the pages panel is open, otherwise nil.
func (r *readerPage) bookmarks() []reader.Bookmark {
	if r.panel != pagesPanel {
		return nil
	}
	return r.shell.actions.Bookmarks(r.id)
}

func (r *readerPage) typedRune(k rune) {
	switch unicode.ToLower(k) {
	case '/':
		r.openSearch()
	case 'p':
		r.annotator.toggle()
	case 't':
		r.reflow.toggle()
	case 'b':
		r.toggleBookmark()
	case 'g':
		r.togglePanel(pagesPanel)
	case 'w':
		if r.page.Fit() == pageview.FitWidth {
			r.fit(pageview.FitPage)
		} else {
			r.fit(pageview.FitWidth)
		}
	default:
		r.page.TypedRune(k)
	}
}

// back undoes one of these, in order: text selection, open panel, hidden bars, annotation mode, reflow mode. It
// returns false if none applies.
func (r *readerPage) back() bool {
	switch _, _, chosen := r.page.Selection(); {
	case chosen:
		r.page.ClearSelection()
	case r.panel != noPanel:
		r.togglePanel(noPanel)
	case r.barsHidden:
		r.barsHidden = false
		r.shell.refresh()
	case r.annotator.view.Drawing():
		r.annotator.setEnabled(false)
	case r.reflow.on:
		r.reflow.leave()
	default:
		return false
	}
	return true
}

// togglePanel opens panel p, or closes it if it is already open.
func (r *readerPage) togglePanel(p panel) {
	if r.panel == p {
		p = noPanel
	}
	r.shell.window.Canvas().Unfocus() // a removed field must not keep the focus
	r.panel = p
	r.scroll.Offset = fyne.NewPos(0, 0)
	if p != pagesPanel {
		r.pages.close()
	}
	r.shell.redraw()
}

func (r *readerPage) draw() fyne.CanvasObject {
	r.showPage()
	middle := r.textLayer.withActionBar(r.annotator.withLayerBorder(r.page))
	switch {
	case r.data.Position.IsZero():
		middle = r.emptyState()
	case r.failureCode != "":
		again := widget.NewButton(i18n.T("common.retry"), widget.Outlined, r.retry).WithIcon(icons.RefreshCw)
		middle = scrollBody(r.scroll, listWidth, widget.EmptyState(icons.CloudOff, i18n.T("reader.failed"), i18n.Refusal(r.failureCode), again))
	case r.doc == nil:
		middle = scrollBody(r.scroll, listWidth, widget.EmptyState(icons.FileText, i18n.T("reader.loading"), "", nil))
	case r.reflow.on:
		middle = r.reflow.draw(middle)
	}
	if r.panel != noPanel {
		middle = r.withPanel(middle)
	} else if r.annotator.view.Drawing() && !r.shell.isNarrowReader() {
		middle = withSidebar(middle, r.annotator.palette(), paletteWidth)
	} else if r.barsHidden {
		middle = container.NewStack(middle, container.New(cornerLayout{}, r.cornerIndicators()...))
	}
	top, bottom := r.drawBars()
	return widget.Frame(top, middle, bottom)
}

// showPage updates the page view to the current document and page.
func (r *readerPage) showPage() {
	if r.doc == nil {
		r.page.SetSource(nil, 1)
		r.pages.shown = nil
		return
	}
	r.applyLayout()
	switch {
	case r.pages.shown != r.doc:
		r.tabs.saveViewState()
		r.pages.shown = r.doc
		r.chooseFit()
		r.page.SetSource(r.doc, r.data.Page)
		r.tabs.restoreViewState()
		if hits := r.finder.data.Hits(); r.finder.current >= 0 && r.finder.current < len(hits) {
			r.scrollToHit(hits[r.finder.current])
		}
	case r.page.Page() != r.data.Page:
		r.page.SetPage(r.data.Page)
		r.movedByUser, r.viewportOffered, r.readingOffset = false, false, 0
	}
	r.sendViewportIfMoved()
	r.updateHighlights()
	r.textLayer.show()
}

// chooseFit fits a portrait page to the width of a landscape window, because the whole page would be too small to
// read. It runs once per reader.
func (r *readerPage) chooseFit() {
	if r.fitChosen {
		return
	}
	r.fitChosen = true
	w, h := r.doc.PageSize(r.data.Page)
	if window := r.shell.window.Canvas().Size(); window.Width > window.Height && h > w {
		r.page.SetFit(pageview.FitWidth)
	}
}

func (r *readerPage) emptyState() fyne.CanvasObject {
	if ended := endedLabel(r.data.Phase); ended != "" {
		agenda := widget.NewButton(i18n.T("agenda.title"), widget.Filled, r.leave).WithIcon(icons.List)
		return scrollBody(r.scroll, listWidth, widget.EmptyState(icons.CircleCheck, ended, "", agenda))
	}
	title, help := i18n.T("reader.no_document"), ""
	if r.data.Presenting.Position.IsZero() {
		title = i18n.T("projector.no_page")
	}
	return scrollBody(r.scroll, listWidth, widget.EmptyState(icons.BookOpen, title, help, nil))
}

// cornerIndicators returns the indicators that stay visible while the bars are hidden.
func (r *readerPage) cornerIndicators() []fyne.CanvasObject {
	var out []fyne.CanvasObject
	if chip := connectionChip(r.data.Status); chip != nil {
		out = append(out, chip)
	}
	if r.data.CanTurnForAll {
		out = append(out, r.presentingChip())
	}
	if r.tracker.ended(r.data.Phase) {
		out = append(out, widget.NewChip(endedLabel(r.data.Phase), widget.ChipNeutral))
	}
	if wishes := r.presenterRequestsButton(); wishes != nil {
		out = append(out, wishes)
	}
	return out
}

// cornerLayout stacks objects in the top right corner.
type cornerLayout struct{}

func (cornerLayout) MinSize([]fyne.CanvasObject) fyne.Size { return fyne.Size{} }

func (cornerLayout) Layout(objects []fyne.CanvasObject, size fyne.Size) {
	gap := theme.Scaled(8)
	y := gap
	for _, o := range objects {
		m := o.MinSize()
		if c, ok := o.(*widget.Chip); ok {
			m.Width = c.NaturalWidth()
		}
		o.Resize(m)
		o.Move(fyne.NewPos(size.Width-m.Width-gap, y))
		y += m.Height + gap
	}
}

// sendViewportIfMoved sends the viewport when the user starts presenting or presents another page or version.
func (r *readerPage) sendViewportIfMoved() {
	at := agenda.Position{}
	if r.data.CanTurnForAll {
		at = r.data.Position
	}
	if r.sharedSpot != at {
		r.sharedSpot = at
		r.sendViewport()
	}
}

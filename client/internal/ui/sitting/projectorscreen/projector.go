package projectorscreen

import (
	"image"
	"slices"
	"time"
	"unicode/utf8"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/feature/reader/annotations"
	"phonghop/client/internal/feature/sitting/chair"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/clock"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/reader/inkview"
	"phonghop/client/internal/ui/reader/pageview"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/sitting/voteview"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
)

// windowSizeAtNormalScale is the window size, measured on the shorter side, at which the projector view has 100 %
// scale. In a larger window, the view is enlarged in proportion. A line of body text is therefore always 1/30 of the
// screen height, which is readable from eight metres.
const windowSizeAtNormalScale = 560

// Page is the view for the room's shared screen. It has no controls and shows only what the whole room may
// see.
type Page struct {
	pane.FullWindowView
	shell.Env
	projectorView chair.ProjectorView
	pageView      *pageview.PageView
	inkView       *inkview.View
	doc           display.Document
	shownDoc      display.Document
	documentHash  string
	load          display.LoadRetry
	joinURL       string
	qrImage       image.Image
	emblemPNG     []byte
	emblemImage   image.Image // decoded from emblemPNG, or nil
	viewport      session.Viewport
	// passage is the one that is pointed out, and viewportAtPassage the presenter's viewport when it appeared.
	passage           [][4]float64
	viewportAtPassage session.Viewport
	speakerTime       *widget.Chip
	voteTime          *widget.Text
	// lastVoteWithShownResult is the most recent vote whose result the projector showed. presentedPageWhenResultShown
	// is the document page that was being presented at that time. The result is hidden when the presenter moves to
	// another page.
	lastVoteWithShownResult      agenda.VoteRef
	presentedPageWhenResultShown agenda.Position
	questionsWhenResultShown     []agenda.Question
	hasMovedOn                   bool
}

// NewPage returns the projector view.
func NewPage(env shell.Env) *Page {
	p := &Page{
		Env:         env,
		pageView:    pageview.NewPageView(),
		speakerTime: widget.NewChip("", widget.ChipNeutral).WithIcon(icons.Clock),
		voteTime:    widget.NewText("", widget.StyleLargeNumber),
	}

	p.inkView = inkview.New(p.pageView, inkview.Callbacks{})
	p.pageView.SetMargin(4)
	p.pageView.SetFitMode(pageview.FitText)
	return p
}

type projectorModel struct {
	View         chair.ProjectorView
	DocumentHash string
	Scale        float32
	SlideIndex   int
	ClockWidth   float32
	Refusal      meeting.Code
}

// slideInterval applies to content that does not fit on the projector and is split into parts. It is how long each part
// is shown before the next.
const slideInterval = 8 * time.Second

// slideIndex returns a counter that advances every slideInterval, or 0 while a document page is shown.
func (p *Page) slideIndex() int {
	showsDocumentPage := p.projectorView.Vote == nil && p.showsCurrentItem() && p.projectorView.Page > 0
	if p.projectorView.Now.IsZero() || showsDocumentPage {
		return 0
	}
	return int(p.projectorView.Now.Unix() / int64(slideInterval/time.Second))
}

// showsCurrentItem reports whether the projector shows the vote or the page of the running item.
func (p *Page) showsCurrentItem() bool {
	v := p.projectorView
	if v.Phase != meeting.Open || v.CurrentItemHidden || v.Item.ID == "" {
		return false
	}

	showsOtherView := v.Mode == meeting.ProjectorAgenda ||
		v.Mode == meeting.ProjectorTitle ||
		p.showsConclusion() ||
		len(v.Seats.Seats) > 0
	return !showsOtherView
}

// showsConclusion reports whether the projector shows the conclusion of the running item.
func (p *Page) showsConclusion() bool {
	return p.projectorView.Mode == meeting.ProjectorConclusion && p.projectorView.Item.Conclusion.Revision > 0
}

// Model implements pane.View.
func (p *Page) Model() any {
	p.projectorView = p.Chair.Projector()
	p.hideStaleVoteResult()
	size := p.Shell.Window.Canvas().Size()
	scale := max(min(size.Height, size.Width)/windowSizeAtNormalScale, theme.MinScale)
	p.Shell.ApplyTheme(scale)
	p.loadDocument()
	p.followPresenterViewport()
	p.showAnnotations()
	p.followClocks()
	m := p.projectorView
	m.Now = m.Now.Truncate(time.Minute)
	m.Viewport = nil
	m.Item.UsedTime = 0
	m.Item.ExceedsPlannedTime = false
	m.Item.Documents = nil
	m.Items = stripItemDetails(m.Items)
	m.Document.Progress = session.DownloadProgress{}
	m.Status = agenda.Status{ConnState: m.Status.ConnState}

	return projectorModel{
		View:         m,
		DocumentHash: p.documentHash,
		Scale:        scale,
		SlideIndex:   p.slideIndex(),
		ClockWidth:   p.speakerTime.NaturalWidth(),
		Refusal:      p.projectorView.DocumentRefusal,
	}
}

// followClocks runs the timers of the speaker and the vote, and requests an update for the next slide.
func (p *Page) followClocks() {
	v := p.projectorView
	if v.SpeakerClock != nil {
		display.FollowSpeech(p.speakerTime, *v.SpeakerClock)
	}
	if v.Vote != nil && v.Vote.HasDeadline {
		clock.Follow(p.voteTime, v.Vote.ClosesAt, func(now time.Time) { p.voteTime.SetText(i18n.FormatDuration(v.Vote.ClosesAt.Sub(now))) })
	}
	if p.slideIndex() != 0 {
		clock.UpdateAfter(slideInterval - time.Duration(v.Now.UnixNano())%slideInterval)
	}
}

// loadDocument loads the presented document and retries a few seconds after a failure. The old page stays until the
// new one is ready or has failed.
func (p *Page) loadDocument() {
	want := p.projectorView.DocumentHash
	if p.doc != nil && p.doc.IsOutdated() {
		p.doc = nil
		p.documentHash = ""
	}

	if want == "" {
		p.doc = nil
		p.documentHash = ""
		return
	}

	if want == p.documentHash {
		return
	}

	doc := p.load.Load(want, func(hash string) (display.Document, error) {
		return display.LoadedDocument(p.Reader.Document(p.projectorView.Meeting, p.projectorView.Position.Item, hash))
	})
	if doc != nil {
		p.doc = doc
		p.documentHash = want
	} else if p.load.Err != nil {
		p.doc = nil
		p.documentHash = ""
	}
}

// followPresenterViewport zooms the page so that its text fills the projector's width, and scrolls to the part that the
// presenter is reading. If the presenter shows the whole page, the projector shows the whole page too.
func (p *Page) followPresenterViewport() {
	part := session.Viewport{}
	if p.projectorView.Viewport != nil {
		part = *p.projectorView.Viewport
	}
	if p.doc == nil {
		return
	}

	passage := p.projectorView.Passage
	p.pageView.SetHighlights(p.projectorView.Page, display.PassageHighlights(passage))
	if !slices.Equal(passage, p.passage) {
		p.passage = passage
		p.viewportAtPassage = part
	}
	if len(passage) > 0 && part == p.viewportAtPassage { // until the presenter scrolls
		const linesAbove = 60 // points
		_, h := p.doc.PageSize(p.projectorView.Page)
		part = session.Viewport{Top: max(passage[0][1]-linesAbove, 0) / float64(h), Height: reader.ProjectorViewportHeight}
	}
	if part == p.viewport {
		return
	}

	p.viewport = part
	if part.Height > 0.97 {
		p.pageView.SetFitMode(pageview.FitPage)
		return
	}

	_, h := p.doc.PageSize(p.projectorView.Page)
	p.pageView.SetFitMode(pageview.FitText)
	p.pageView.ScrollTo(float32(part.Top) * h)
}

// showAnnotations shows the shared annotation layer of the page and the presenter's laser pointer.
func (p *Page) showAnnotations() {
	v := annotations.InkView{}
	if p.doc != nil && p.documentHash == p.projectorView.DocumentHash {
		v = p.Chair.ProjectorInk()
	}
	if at := v.Laser; at != nil { // keep the pointer in view
		p.pageView.ScrollIntoView(pageview.PageRect{X: float32(at.X), Y: float32(at.Y), W: 1, H: 1})
	}
	p.inkView.Show(v)
}

// Title implements pane.View.
func (p *Page) Title() string { return i18n.T("role.projector") }

// Close implements pane.View.
func (p *Page) Close() {
	p.inkView.Close()
	p.pageView.Close()
	p.Shell.ApplyTheme(0)
}

// TypedKey toggles full-screen mode on F11 or F.
func (p *Page) TypedKey(e *fyne.KeyEvent) {
	if e.Name == fyne.KeyF11 || e.Name == fyne.KeyF {
		p.Shell.Window.SetFullScreen(!p.Shell.Window.FullScreen())
	}
}

// Back leaves full-screen mode. There is no screen to go back to.
func (p *Page) Back() bool {
	p.Shell.Window.SetFullScreen(false)
	return true
}

// Draw implements pane.View.
func (p *Page) Draw() fyne.CanvasObject {
	v := p.projectorView
	p.speakerTime.Refresh() // the scale may have changed
	p.voteTime.Refresh()

	if !p.showsCurrentItem() || p.doc == nil || v.Page == 0 {
		p.shownDoc = nil
		p.pageView.SetSource(nil, 1)
	}

	switch {
	case v.Meeting == "" || v.AwaitingSitting || v.Phase == meeting.Published || v.Phase == meeting.Draft:
		return p.welcomeCard()
	case v.Phase == meeting.Paused:
		return p.buildBreakCard()
	case v.Phase == meeting.Closed:
		return p.messageCard(v.Title, i18n.T("projector.closed"), i18n.T("projector.thanks"))
	case v.Phase == meeting.Adjourned:
		return p.messageCard(v.Title, i18n.T("chair.adjourned"), i18n.T("projector.thanks"))
	case v.CurrentItemHidden:
		return p.messageCard(v.Title, i18n.T("state.restricted_now"), "")
	case v.Mode == meeting.ProjectorTitle:
		return p.messageCard("", v.Title, "")
	case len(v.Seats.Seats) > 0:
		return p.seatingPlan()
	case p.showsConclusion():
		return p.conclusionCard()
	case !p.showsCurrentItem():
		return p.agendaCard()
	}

	return p.drawCurrentItem()
}

// drawCurrentItem shows the vote, the questions or the page of the running item.
func (p *Page) drawCurrentItem() fyne.CanvasObject {
	switch v := p.projectorView; {
	case v.Vote != nil && v.Mode != meeting.ProjectorPage:
		top := widget.WithPadding(28, 10, widget.NewText(v.Title, widget.StyleSecondary))
		return widget.NewTopMiddleBottomLayout(top, voteview.NewSlide(*v.Vote, p.slideIndex(), p.voteTime), p.footer())
	case v.DocumentRefusal == meeting.HeldAfterRestore:
		return p.messageCard(v.Title, numberedTitle(v.Item), i18n.T("handling.held"))
	case v.DocumentRefusal == meeting.ConfidentialElsewhere:
		return p.messageCard(v.Title, numberedTitle(v.Item), i18n.T("reader.withheld"))
	case v.Page == 0 && len(v.Questions) > 0:
		return p.questionsCard()
	case v.Page == 0:
		return p.messageCard(v.Title, numberedTitle(v.Item), v.Item.Unit)
	case p.doc == nil:
		return p.messageCard(v.Title, numberedTitle(v.Item), i18n.T("reader.loading"))
	}

	p.showPage()
	return widget.NewTopMiddleBottomLayout(p.header(), p.pageView, p.floorLineBelowPage())
}

// hideStaleVoteResult hides an announced vote result once another page is presented, or another question is answered.
func (p *Page) hideStaleVoteResult() {
	v := p.projectorView.Vote
	if v == nil || v.Result == nil {
		return
	}

	if v.VoteRef != p.lastVoteWithShownResult {
		p.lastVoteWithShownResult = v.VoteRef
		p.presentedPageWhenResultShown = p.projectorView.Position
		p.questionsWhenResultShown = p.projectorView.Questions
		p.hasMovedOn = false
	}

	isNew := func(q agenda.Question) bool { return !slices.Contains(p.questionsWhenResultShown, q) }
	p.hasMovedOn = p.hasMovedOn ||
		p.presentedPageWhenResultShown != p.projectorView.Position ||
		slices.ContainsFunc(p.projectorView.Questions, isNew)
	if p.hasMovedOn {
		p.projectorView.Vote = nil
	}
}

func (p *Page) showPage() {
	if p.shownDoc != p.doc {
		p.shownDoc = p.doc
		p.pageView.SetSource(p.doc, p.projectorView.Page)
	} else if p.pageView.Page() != p.projectorView.Page {
		p.pageView.SetPage(p.projectorView.Page)
	} else {
		return
	}

	p.viewport = session.Viewport{} // a new page starts at the top, so apply the presenter's position again
	p.followPresenterViewport()
}

func numberedTitle(i agenda.ItemRow) string { return i.Number + ". " + display.ItemTitle(i) }

// maxOneLineTitleRunes is the combined length of the meeting and item titles that fits on one line above the page.
const maxOneLineTitleRunes = 60

// maxLargeTitleRunes is the longest title shown in large type. The projector never truncates, so longer titles use a
// smaller font.
const maxLargeTitleRunes = 160

// projectorTitleStyle returns the style of a meeting title shown next to larger content.
func projectorTitleStyle(title string) widget.Style {
	if utf8.RuneCountInString(title) > maxLargeTitleRunes {
		return widget.StyleBody
	}
	return widget.StyleHeading
}

// header builds the single line above the page: item, presenter, page number and time.
func (p *Page) header() fyne.CanvasObject {
	v := p.projectorView
	item := numberedTitle(v.Item)

	titles := []fyne.CanvasObject{}
	if utf8.RuneCountInString(v.Title)+utf8.RuneCountInString(item) <= maxOneLineTitleRunes {
		titles = append(titles, widget.NewText(v.Title+"  ·", widget.StyleSecondary))
	}

	style := widget.StyleCardTitle
	switch n := utf8.RuneCountInString(item); {
	case n > maxLargeTitleRunes:
		style = widget.StyleSecondary.Colored(theme.Foreground)
	case n > maxOneLineTitleRunes:
		style = widget.StyleStrong
	}

	objects := append(titles, widget.NewText(item, style))
	stretch := len(objects) - 1
	if v.SpeakerName == "" && (utf8.RuneCountInString(item) <= maxOneLineTitleRunes || v.PresenterIsReporter) {
		// a long title displaces the name of someone who only turns pages
		objects = append(objects, p.presenterLabel()...)
	}

	objects = append(objects, widget.NewText(
		i18n.T("projector.page", v.Page, v.PageCount),
		widget.StyleStrong.Colored(theme.SecondaryTextColor),
	))

	// While offline, the last page stays visible with a small indicator.
	if mark := display.ConnectionChip(v.Status); mark != nil {
		objects = append(objects, mark)
	}

	objects = append(objects, p.buildClock())
	return widget.WithPadding(24, 4, widget.Row(16, stretch, objects...))
}

// presenterLabel returns a label with the presenter's name.
func (p *Page) presenterLabel() []fyne.CanvasObject {
	v := p.projectorView
	if v.PresenterName == "" {
		return nil
	}

	// The label says only that this person turns the pages. It does not call the person the speaker, because someone
	// else may be giving the report on the agenda item.
	who := "projector.turns"
	if v.PresenterIsReporter {
		who = "presenter.is"
	}

	return []fyne.CanvasObject{
		widget.Row(
			8,
			-1,
			widget.NewIcon(icons.Presentation, theme.Foreground, 22),
			widget.NewText(i18n.T(who, v.PresenterName), widget.StyleStrong),
		),
	}
}

// footer shows the speakers, the time and the connection state on screens without a page.
func (p *Page) footer() fyne.CanvasObject {
	objects := []fyne.CanvasObject{p.floorLine()}
	if mark := display.ConnectionChip(p.projectorView.Status); mark != nil {
		objects = append(objects, mark)
	}
	objects = append(objects, p.buildClock())
	return widget.WithPadding(28, 8, widget.Row(20, 0, objects...))
}

func (p *Page) buildClock() fyne.CanvasObject {
	if p.projectorView.Now.IsZero() {
		return widget.Column(0)
	}
	return widget.NewText(datefmt.Time(p.projectorView.Now.Local()), widget.StyleCardTitle)
}

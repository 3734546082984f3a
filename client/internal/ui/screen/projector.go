package screen

import (
	"image"
	"time"
	"unicode/utf8"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/agenda"
	"phonghop/client/internal/running"
	"phonghop/client/internal/session"
	"phonghop/client/internal/ui/inkview"
	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/votescreen"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
	"phonghop/client/internal/writing"
	"phonghop/shared/meeting"
)

// projectorHeight is the window's smaller side at which the room's screen has its plain sizes; higher ones enlarge all. So a line of
// running text is a thirtieth of the wall's height, which people read from eight metres.
const projectorHeight = 560

// projector is the room's big screen. It has no controls: it shows what the room may see.
type projector struct {
	shell *Shell
	seen  running.ProjectorView
	page  *widget.PageView
	ink   *inkview.View
	doc   Document
	shown Document
	hash  string
	tried time.Time
	link  string
	qr    image.Image
	part  session.Viewport
	// told is the announced vote that was shown last, and the place that was presented then: another page ends it.
	told agenda.VoteRef
	at   agenda.Position
}

func newProjector(s *Shell) *projector {
	p := &projector{shell: s, page: widget.NewPageView()}
	p.ink = inkview.New(p.page, inkview.Callbacks{})
	p.page.SetMargin(4)
	p.page.SetFit(widget.FitText)
	return p
}

type projectorModel struct {
	View  running.ProjectorView
	Doc   string
	Scale float32
	Turn  int
}

// turnEvery is how long a part of what does not fit on the wall stays there.
const turnEvery = 8 * time.Second

// turn counts up while the wall has something that may come in parts.
func (p *projector) turn() int {
	if p.seen.Now.IsZero() || p.seen.Vote == nil && p.about() && p.seen.Page > 0 {
		return 0
	}
	return int(p.seen.Now.Unix() / int64(turnEvery/time.Second))
}

// about reports whether the wall is about the running item: its vote or page.
func (p *projector) about() bool {
	v := p.seen
	return v.Phase == meeting.Open && !v.RestrictedNow && v.Item.ID != "" && v.Mode != meeting.ProjectorAgenda && v.Mode != meeting.ProjectorTitle && !p.concludes() && len(v.Seats.Seats) == 0
}

// concludes reports whether the room reads the running item's conclusion.
func (p *projector) concludes() bool {
	return p.seen.Mode == meeting.ProjectorConclusion && p.seen.Item.Conclusion.Number > 0
}

func (p *projector) model() any {
	p.seen = p.shell.act.Projector()
	p.endOfResult()
	size := p.shell.window.Canvas().Size()
	scale := max(min(size.Height, size.Width)/projectorHeight, theme.MinScale)
	p.shell.look(scale)
	p.fetch()
	p.followPart()
	p.showInk()
	m := p.seen
	m.Now = m.Now.Truncate(time.Minute)
	m.Viewport = nil
	if v := m.Vote; v != nil {
		shown := *v
		shown.Remaining = shown.Remaining.Truncate(time.Second)
		m.Vote = &shown
	}
	m.Item.Used, m.Item.Overtime, m.Item.Documents = 0, false, nil
	m.Items = coarseItems(m.Items)
	m.Document.Progress = session.DownloadProgress{}
	m.Status = agenda.Status{Link: m.Status.Link}
	return projectorModel{m, p.hash, scale, p.turn()}
}

// fetch has the presented document at hand; one that failed is tried again after some seconds. Until the new one is there the
// old page stays.
func (p *projector) fetch() {
	const again = 3 * time.Second
	want := p.seen.Hash
	if want == "" {
		p.doc, p.hash = nil, ""
		return
	}
	if want == p.hash || p.seen.Now.Sub(p.tried) < again && p.seen.Now.After(p.tried) {
		return
	}
	doc, code := p.shell.act.Document(p.seen.Meeting, p.seen.Position.Item, want)
	if doc != nil {
		p.doc, p.hash = doc, want
	} else if code != "" {
		p.tried = p.seen.Now
	}
}

// followPart shows the page by the width of its text, from where the presenter reads; the whole page where he wishes for that.
func (p *projector) followPart() {
	part := session.Viewport{}
	if p.seen.Viewport != nil {
		part = *p.seen.Viewport
	}
	if part == p.part || p.doc == nil {
		return
	}
	p.part = part
	if part.Height > 0.97 {
		p.page.SetFit(widget.FitPage)
		return
	}
	_, h := p.doc.PageSize(p.seen.Page)
	p.page.SetFit(widget.FitText)
	p.page.ScrollTo(float32(part.Top) * h)
}

// showInk shows the shared layer of the page on the wall, and the presenter's pointer.
func (p *projector) showInk() {
	v := writing.InkView{}
	if p.doc != nil && p.hash == p.seen.Hash {
		v = p.shell.act.ProjectorInk()
	}
	if at := v.Laser; at != nil { // where somebody points is where all look
		p.page.Reveal(widget.PageRect{X: float32(at.X), Y: float32(at.Y), W: 1, H: 1})
	}
	p.ink.Show(v)
}

func (p *projector) name() string { return words.T("role.projector") }

func (p *projector) close() {
	p.ink.Close()
	p.page.Close()
	p.shell.look(0)
}

func (p *projector) typedRune(rune) {}

// typed fills the screen or leaves it.
func (p *projector) typed(e *fyne.KeyEvent) {
	if e.Name == fyne.KeyF11 || e.Name == fyne.KeyF {
		p.shell.window.SetFullScreen(!p.shell.window.FullScreen())
	}
}

// back leaves the full screen; there is nowhere else to go.
func (p *projector) back() bool {
	p.shell.window.SetFullScreen(false)
	return true
}

func (p *projector) draw() fyne.CanvasObject {
	v := p.seen
	if !p.about() || p.doc == nil || v.Page == 0 {
		p.shown = nil
		p.page.SetSource(nil, 1)
	}
	switch {
	case v.Meeting == "" || v.AwaitingSitting || v.Phase == meeting.Published || v.Phase == meeting.Draft:
		return p.welcome()
	case v.Phase == meeting.Paused:
		return p.recess()
	case v.Phase == meeting.Closed:
		return p.card(v.Title, words.T("projector.closed"), words.T("projector.thanks"))
	case v.Phase == meeting.Adjourned:
		return p.card(v.Title, words.T("chair.adjourned"), words.T("projector.thanks"))
	case v.RestrictedNow:
		return p.card(v.Title, words.T("state.restricted_now"), "")
	case v.Mode == meeting.ProjectorTitle:
		return p.card("", v.Title, "")
	case len(v.Seats.Seats) > 0:
		return p.seats()
	case p.concludes():
		return p.conclusion()
	case !p.about():
		return p.agenda()
	case v.Vote != nil && v.Mode != meeting.ProjectorPage:
		top := widget.Inset(28, 10, widget.NewText(v.Title, widget.StyleSecondary.Colored(theme.Secondary)))
		return widget.Frame(top, votescreen.OnProjector(*v.Vote, p.turn()), p.foot())
	case v.Page == 0:
		return p.card(v.Title, numbered(v.Item), v.Item.Unit)
	case p.doc == nil:
		return p.card(v.Title, numbered(v.Item), words.T("reader.loading"))
	}
	p.showPage()
	return widget.Frame(p.head(), p.page, nil)
}

// endOfResult lets an announced result go as soon as another page is presented.
func (p *projector) endOfResult() {
	v := p.seen.Vote
	if v == nil || v.Result == nil {
		return
	}
	if v.VoteRef != p.told {
		p.told, p.at = v.VoteRef, p.seen.Position
	}
	if p.at != p.seen.Position {
		p.seen.Vote = nil
	}
}

func (p *projector) showPage() {
	if p.shown != p.doc {
		p.shown = p.doc
		p.page.SetSource(p.doc, p.seen.Page)
	} else if p.page.Page() != p.seen.Page {
		p.page.SetPage(p.seen.Page)
	} else {
		return
	}
	p.part = session.Viewport{} // another page begins at its top: the presenter's place on it is gone to anew
	p.followPart()
}

// numbered is an item's number and title.
func numbered(i agenda.ItemRow) string { return i.Number + ". " + itemTitle(i) }

// slimTitle is how long the meeting's and the item's title may be together, in letters, to stand in one line over the page.
const slimTitle = 60

// longTitle is how many letters a title may have to be written large: nothing is cut on a wall, and a longer one leaves the room to
// what it is about.
const longTitle = 160

// titleOnWall is how a meeting's title is written beside something larger.
func titleOnWall(title string) widget.Style {
	if utf8.RuneCountInString(title) > longTitle {
		return widget.StyleBody
	}
	return widget.StyleHeading
}

// head is one slim line: what is talked about, who presents, which page, and the time. All else is the page's.
func (p *projector) head() fyne.CanvasObject {
	v := p.seen
	item := numbered(v.Item)
	titles := []fyne.CanvasObject{}
	if utf8.RuneCountInString(v.Title)+utf8.RuneCountInString(item) <= slimTitle {
		titles = append(titles, widget.NewText(v.Title+"  ·", widget.StyleSecondary.Colored(theme.Secondary)))
	}
	style := widget.StyleLead
	switch n := utf8.RuneCountInString(item); {
	case n > longTitle:
		style = widget.StyleSecondary.Colored(theme.Foreground)
	case n > slimTitle:
		style = widget.StyleStrong
	}
	objects := append(titles, widget.NewText(item, style))
	stretch := len(objects) - 1
	if utf8.RuneCountInString(item) <= slimTitle || v.PresenterIsReporter || v.Speaker != "" { // a long title needs the room of who only turns pages
		objects = append(objects, p.people()...)
	}
	objects = append(objects, widget.NewText(words.T("projector.page", v.Page, v.Pages), widget.StyleStrong.Colored(theme.Secondary)))
	// Without a connection the last page stays, with a small mark.
	if mark := linkChip(v.Status); mark != nil {
		objects = append(objects, mark)
	}
	return widget.Inset(24, 4, widget.Row(16, stretch, append(objects, p.clock())...))
}

// people are those whom the room listens to: who has the floor, else who presents.
func (p *projector) people() []fyne.CanvasObject {
	v := p.seen
	if v.Speaker != "" {
		return []fyne.CanvasObject{widget.Row(8, -1, widget.NewIcon(icons.Hand, theme.Foreground, 22), widget.NewText(words.T("projector.speaks", v.Speaker), widget.StyleStrong))}
	}
	if v.Presenter == "" {
		return nil
	}
	// Whoever turns the pages need not be the one who speaks: only the agenda names that one.
	who := "projector.turns"
	if v.PresenterIsReporter {
		who = "presenter.is"
	}
	return []fyne.CanvasObject{widget.Row(8, -1, widget.NewIcon(icons.Presentation, theme.Foreground, 22), widget.NewText(words.T(who, v.Presenter), widget.StyleStrong))}
}

// foot says the time, where no page is shown.
func (p *projector) foot() fyne.CanvasObject {
	objects := []fyne.CanvasObject{widget.Column(0)}
	if mark := linkChip(p.seen.Status); mark != nil {
		objects = append(objects, mark)
	}
	return widget.Inset(28, 8, widget.Row(20, 0, append(objects, p.clock())...))
}

func (p *projector) clock() fyne.CanvasObject {
	if p.seen.Now.IsZero() {
		return widget.Column(0)
	}
	return widget.NewText(words.Clock(p.seen.Now.Local()), widget.StyleLead)
}

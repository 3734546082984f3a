package readerscreen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pageview"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
)

// maxTabs is how many documents of a meeting can be open at once, so that their full titles fit side by side. Opening
// another closes the least recently used.
const maxTabs = 6

// openTab is an open document with its reading position and zoom. Its pages are in memory only while it is shown.
type openTab struct {
	spot      agenda.Position
	viewState pageview.ViewportState
	lastUsed  int // value of the visit counter at the last visit
}

func (t openTab) isFor(spot agenda.Position) bool {
	return t.spot.Item == spot.Item && t.spot.Place.Document == spot.Place.Document
}

// openTabs holds the open documents of one meeting in opening order. It outlives the reader screen.
type openTabs struct {
	all   []openTab
	count int
}

// visit records the reading position, adding a tab and evicting the least recently used one if needed.
func (t *openTabs) visit(spot agenda.Position) {
	if spot.IsZero() {
		return
	}
	t.count++
	if at := t.find(spot); at >= 0 {
		t.all[at].spot, t.all[at].lastUsed = spot, t.count
		return
	}
	t.all = append(t.all, openTab{spot: spot, lastUsed: t.count})
	if len(t.all) > maxTabs {
		oldest := 0
		for i, o := range t.all {
			if o.lastUsed < t.all[oldest].lastUsed {
				oldest = i
			}
		}
		t.remove(oldest)
	}
}

// find returns the index of a document's tab, or -1 if it is not open.
func (t *openTabs) find(spot agenda.Position) int {
	for i, o := range t.all {
		if o.isFor(spot) {
			return i
		}
	}
	return -1
}

func (t *openTabs) remove(at int) { t.all = append(t.all[:at:at], t.all[at+1:]...) }

// retain closes the tabs for which has returns false.
func (t *openTabs) retain(has func(agenda.Position) bool) {
	out := t.all[:0:0]
	for _, o := range t.all {
		if has(o.spot) {
			out = append(out, o)
		}
	}
	t.all = out
}

// saveViewState stores the zoom and scroll state of a document's tab.
func (t *openTabs) saveViewState(spot agenda.Position, viewState pageview.ViewportState) {
	if at := t.find(spot); at >= 0 {
		t.all[at].viewState = viewState
	}
}

// tabsOf returns the user's open documents in a meeting.
func (a *Area) tabsOf(id string) *openTabs {
	if a.tabsByMeeting == nil {
		a.tabsByMeeting = map[string]*openTabs{}
	}
	t := a.tabsByMeeting[id]
	if t == nil {
		t = &openTabs{}
		a.tabsByMeeting[id] = t
	}
	return t
}

// tabState is the visible state of a tab.
type tabState struct {
	Spot      agenda.Position
	Title     string
	Current   bool
	Presented bool
}

// tabStrip shows the open documents of a reader as tabs.
type tabStrip struct {
	reader  *Page
	open    *openTabs
	current agenda.Position // position of the document in the page view
	closed  agenda.Position // position of the closed document, until another one is shown
	shown   []tabState
}

func newTabStrip(r *Page) *tabStrip { return &tabStrip{reader: r, open: r.tabsOf(r.id)} }

// snapshot records the reading position and returns the open tabs, or nil if there are fewer than two.
func (t *tabStrip) snapshot() []tabState {
	r := t.reader
	if was := (openTab{spot: t.closed}); t.closed.IsZero() || !was.isFor(r.data.Position) {
		t.closed = agenda.Position{}
		t.open.visit(r.data.Position)
	}
	if t.shown = nil; len(t.open.all) < 2 {
		return nil
	}
	titles := map[agenda.Position]string{}
	for _, item := range r.Agenda.Meeting(r.id).Items {
		for _, d := range item.Documents {
			titles[agenda.Position{Item: item.ID, Place: meeting.PageRef{Document: d.ID}}] = d.Title
		}
	}
	name := func(s agenda.Position) (string, bool) {
		title, ok := titles[agenda.Position{Item: s.Item, Place: meeting.PageRef{Document: s.Place.Document}}]
		return title, ok
	}
	t.open.retain(func(s agenda.Position) bool { _, ok := name(s); return ok })
	for _, o := range t.open.all {
		title, _ := name(o.spot)
		t.shown = append(t.shown, tabState{o.spot, title, o.isFor(r.data.Position), o.isFor(r.data.Presenting.Position)})
	}
	if len(t.shown) < 2 {
		t.shown = nil
	}
	return t.shown
}

// saveViewState stores the zoom and scroll state of the current document.
func (t *tabStrip) saveViewState() {
	if !t.current.IsZero() {
		t.open.saveViewState(t.current, t.reader.page.Viewport())
	}
}

// restoreViewState restores the saved zoom and scroll state of the newly shown document.
func (t *tabStrip) restoreViewState() {
	t.current = t.reader.data.Position
	if i := t.open.find(t.current); i >= 0 {
		t.reader.page.RestoreViewport(t.open.all[i].viewState)
	}
}

// selectTab switches to an open document at its last page. Selecting the presented document resumes following the
// presenter.
func (t *tabStrip) selectTab(l tabState) {
	r := t.reader
	r.panel = noPanel
	switch at := l.Spot.Place; {
	case l.Current:
	case l.Presented:
		r.Reader.BackToPresenter(r.id)
	default:
		if err := r.Reader.OpenDocument(r.id, l.Spot.Item, at.Document, at.Version, at.Page); err != nil {
			r.Shell.ShowResult(err)
		}
	}
	r.Shell.Redraw()
}

// closeTab closes a tab. If it is the current one, the most recently used tab is shown.
func (t *tabStrip) closeTab(l tabState) {
	r := t.reader
	if at := t.open.find(l.Spot); at >= 0 {
		t.open.remove(at)
	}
	if l.Current {
		var next *tabState
		for i := range t.shown {
			o := &t.shown[i]
			if !o.Current && (next == nil || t.lastUsed(o.Spot) > t.lastUsed(next.Spot)) {
				next = o
			}
		}
		if next != nil {
			t.current, t.closed = agenda.Position{}, l.Spot
			t.selectTab(*next)
			return
		}
	}
	r.Shell.Redraw()
}

func (t *tabStrip) lastUsed(s agenda.Position) int {
	if i := t.open.find(s); i >= 0 {
		return t.open.all[i].lastUsed
	}
	return 0
}

// rows returns one row per open document, with a close button.
func (t *tabStrip) rows() []fyne.CanvasObject {
	var out []fyne.CanvasObject
	for _, l := range t.shown {
		mark, subtitle := widget.Badge{Icon: icons.FileText}, ""
		if l.Presented {
			mark, subtitle = widget.Badge{Icon: icons.Presentation}, i18n.T("reader.tab_presented")
		}
		card := widget.NewCard(widget.CardData{Badge: mark, Title: l.Title, Subtitle: subtitle, Compact: true, Selected: l.Current}, func() { t.selectTab(l) })
		out = append(out, widget.Row(0, 0, card, widget.NewIconButton(icons.X, "", func() { t.closeTab(l) })))
	}
	return out
}

// strip lays out the tabs horizontally. It returns nil on narrow screens or with fewer than two tabs.
func (t *tabStrip) strip() fyne.CanvasObject {
	if len(t.shown) < 2 || t.reader.isNarrowReader() {
		return nil
	}
	return widget.EqualWidths(420, t.rows()...)
}

// list returns the tabs as a list for the tools panel of narrow screens.
func (t *tabStrip) list() []fyne.CanvasObject {
	if len(t.shown) < 2 || !t.reader.isNarrowReader() {
		return nil
	}
	return append([]fyne.CanvasObject{widget.NewText(i18n.T("reader.open_documents"), widget.StyleStrong)}, t.rows()...)
}

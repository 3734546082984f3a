package readerscreen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/kit/bar"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pageview"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
)

// maxTabs is how many documents of a meeting can be open at once. Opening one more document closes the least
// recently used tab.
const maxTabs = 6

// openTab is an open document with its reading position and zoom. The document's page images are in memory only while
// the tab is selected.
type openTab struct {
	position        agenda.Position
	viewState       pageview.ViewportState
	lastVisitNumber int // value of the visit counter at the last visit
}

func (t openTab) showsDocumentAt(position agenda.Position) bool {
	return t.position.Item == position.Item && t.position.Place.Document == position.Place.Document
}

// openTabs lists the open documents of one meeting in the order in which they were opened. The list is kept after the
// reader screen closes.
type openTabs struct {
	tabs       []openTab
	visitCount int
}

// recordVisit records the reading position, adding a tab and evicting the least recently used one if needed.
func (t *openTabs) recordVisit(position agenda.Position) {
	if position.IsZero() {
		return
	}
	t.visitCount++
	if at := t.find(position); at >= 0 {
		t.tabs[at].position, t.tabs[at].lastVisitNumber = position, t.visitCount
		return
	}
	t.tabs = append(t.tabs, openTab{position: position, lastVisitNumber: t.visitCount})
	if len(t.tabs) > maxTabs {
		oldest := 0
		for i, o := range t.tabs {
			if o.lastVisitNumber < t.tabs[oldest].lastVisitNumber {
				oldest = i
			}
		}
		t.remove(oldest)
	}
}

// find returns the index of a document's tab, or -1 if it is not open.
func (t *openTabs) find(position agenda.Position) int {
	for i, o := range t.tabs {
		if o.showsDocumentAt(position) {
			return i
		}
	}
	return -1
}

func (t *openTabs) remove(index int) { t.tabs = append(t.tabs[:index:index], t.tabs[index+1:]...) }

// keepOnly closes the tabs for which keep returns false.
func (t *openTabs) keepOnly(keep func(agenda.Position) bool) {
	out := t.tabs[:0:0]
	for _, o := range t.tabs {
		if keep(o.position) {
			out = append(out, o)
		}
	}
	t.tabs = out
}

// saveViewState stores the zoom and scroll state of a document's tab.
func (t *openTabs) saveViewState(position agenda.Position, viewState pageview.ViewportState) {
	if at := t.find(position); at >= 0 {
		t.tabs[at].viewState = viewState
	}
}

// tabsOf returns the user's open documents in a meeting.
func (a *Area) tabsOf(meetingID string) *openTabs {
	if a.tabsByMeeting == nil {
		a.tabsByMeeting = map[string]*openTabs{}
	}
	t := a.tabsByMeeting[meetingID]
	if t == nil {
		t = &openTabs{}
		a.tabsByMeeting[meetingID] = t
	}
	return t
}

// tabState is the visible state of a tab.
type tabState struct {
	Position         agenda.Position
	Title            string
	IsCurrent        bool
	IsBeingPresented bool
}

// tabStrip shows the open documents of a reader as tabs.
type tabStrip struct {
	reader                *Page
	openTabs              *openTabs
	current               agenda.Position // position of the document in the page view
	lastClosedTabPosition agenda.Position // position of the closed document, until another one is shown
	shownTabs             []tabState
}

func newTabStrip(r *Page) *tabStrip { return &tabStrip{reader: r, openTabs: r.tabsOf(r.meetingID)} }

// snapshot records the reading position and returns the open tabs, or nil if there are fewer than two.
func (t *tabStrip) snapshot() []tabState {
	r := t.reader
	if was := (openTab{position: t.lastClosedTabPosition}); t.lastClosedTabPosition.IsZero() || !was.showsDocumentAt(r.readerView.Position) {
		t.lastClosedTabPosition = agenda.Position{}
		t.openTabs.recordVisit(r.readerView.Position)
	}
	if t.shownTabs = nil; len(t.openTabs.tabs) < 2 {
		return nil
	}
	titles := map[agenda.Position]string{}
	for _, item := range r.Agenda.Meeting(r.meetingID).Items {
		for _, d := range item.Documents {
			if !d.IsWithdrawn() {
				titles[agenda.Position{Item: item.ID, Place: meeting.PageRef{Document: d.ID}}] = d.Title
			}
		}
	}
	name := func(s agenda.Position) (string, bool) {
		title, ok := titles[agenda.Position{Item: s.Item, Place: meeting.PageRef{Document: s.Place.Document}}]
		return title, ok
	}
	t.openTabs.keepOnly(func(s agenda.Position) bool { _, ok := name(s); return ok })
	for _, o := range t.openTabs.tabs {
		title, _ := name(o.position)
		t.shownTabs = append(t.shownTabs, tabState{o.position, title, o.showsDocumentAt(r.readerView.Position), o.showsDocumentAt(r.readerView.Presenting.Position)})
	}
	if len(t.shownTabs) < 2 {
		t.shownTabs = nil
	}
	return t.shownTabs
}

// saveViewState stores the zoom and scroll state of the current document.
func (t *tabStrip) saveViewState() {
	if !t.current.IsZero() {
		t.openTabs.saveViewState(t.current, t.reader.pageView.Viewport())
	}
}

// restoreViewState restores the saved zoom and scroll state of the newly shown document.
func (t *tabStrip) restoreViewState() {
	t.current = t.reader.readerView.Position
	if i := t.openTabs.find(t.current); i >= 0 {
		t.reader.pageView.RestoreViewport(t.openTabs.tabs[i].viewState)
	}
}

// selectTab switches to an open document, at the page that the user last read in it. If that document is being
// presented, the reader follows the presenter again.
func (t *tabStrip) selectTab(tab tabState) {
	r := t.reader
	r.openSidePanel = noPanel
	switch at := tab.Position.Place; {
	case tab.IsCurrent:
	case tab.IsBeingPresented:
		r.Reader.BackToPresenter(r.meetingID)
	default:
		if err := r.Reader.OpenDocument(r.meetingID, tab.Position.Item, at.Document, at.Version, at.Page); err != nil {
			r.Shell.ShowCommandResult(err)
		}
	}
	r.Shell.Redraw()
}

// closeTab closes a tab. If it is the current one, the most recently used tab is shown.
func (t *tabStrip) closeTab(tab tabState) {
	r := t.reader
	if at := t.openTabs.find(tab.Position); at >= 0 {
		t.openTabs.remove(at)
	}
	if tab.IsCurrent {
		var next *tabState
		for i := range t.shownTabs {
			o := &t.shownTabs[i]
			if !o.IsCurrent && (next == nil || t.lastVisitNumberOf(o.Position) > t.lastVisitNumberOf(next.Position)) {
				next = o
			}
		}
		if next != nil {
			t.current, t.lastClosedTabPosition = agenda.Position{}, tab.Position
			t.selectTab(*next)
			return
		}
	}
	r.Shell.Redraw()
}

func (t *tabStrip) lastVisitNumberOf(s agenda.Position) int {
	if i := t.openTabs.find(s); i >= 0 {
		return t.openTabs.tabs[i].lastVisitNumber
	}
	return 0
}

// rows returns one row per open document, with a close button.
func (t *tabStrip) rows() []fyne.CanvasObject {
	var out []fyne.CanvasObject
	for _, l := range t.shownTabs {
		mark, subtitle := widget.Badge{Icon: icons.FileText}, ""
		if l.IsBeingPresented {
			mark, subtitle = widget.Badge{Icon: icons.Presentation}, i18n.T("reader.tab_presented")
		}
		card := widget.NewCard(widget.CardData{Badge: mark, Title: l.Title, Subtitle: subtitle, Compact: true, Selected: l.IsCurrent}, func() { t.selectTab(l) })
		out = append(out, widget.Row(0, 0, card, widget.NewIconButton(icons.X, "", func() { t.closeTab(l) })))
	}
	return out
}

// buildStrip returns the tabs for the top bar. It returns nil on narrow screens or with fewer than two tabs.
func (t *tabStrip) buildStrip() bar.Middle {
	if len(t.shownTabs) < 2 || t.reader.isNarrowReader() {
		return nil
	}
	tabs := make([]bar.Tab, len(t.shownTabs))
	current := t.shownTabs[0]
	for i, l := range t.shownTabs {
		tabs[i] = bar.Tab{Title: l.Title, Rank: t.lastVisitNumberOf(l.Position), OnSelect: func() { t.selectTab(l) }}
		if l.IsBeingPresented {
			tabs[i].Icon = icons.Presentation
		}
		if l.IsCurrent {
			current = l
		}
	}
	return bar.NewTabs(tabs, func() { t.closeTab(current) }, func() { t.reader.togglePanel(morePanel) })
}

// buildTabList returns the tabs with their whole titles, as a list for the tools panel.
func (t *tabStrip) buildTabList() []fyne.CanvasObject {
	if len(t.shownTabs) < 2 {
		return nil
	}
	return append([]fyne.CanvasObject{widget.NewText(i18n.T("reader.open_documents"), widget.StyleStrong)}, t.rows()...)
}

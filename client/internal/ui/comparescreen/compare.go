package comparescreen

import (
	"cmp"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/inkview"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pageview"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
)

// comparePage shows two versions of a document and turns their pages together. They appear side by side, or one at a
// time on a narrow screen. Normally an old page is paired with the new page that has the same text. Until the text
// mapping is loaded, or after the user shifts the pages by hand, pages are paired by page number plus the user's
// offset.
type comparePage struct {
	shell.FullWindowView
	*Area
	meetingID  string
	item       meeting.ItemID
	documentID meeting.DocumentID

	title              string
	versions           []reader.VersionRow
	status             agenda.Status
	older, newer       *comparedVersion
	pagePairs          []pagePair
	currentPairIndex   int // index into rows
	manualPageOffset   int
	pairsPagesByOffset bool // pair pages by manualPageOffset, not by text
	showOlderVersion   bool // narrow screens: show the older version
	showAlignControls  bool // tiny screens: show the alignment controls instead of the page
	scroll             *widget.Scroll
	// alignControlsScroll is the scroll container for the controls that change which pages are paired. It is used only
	// on tiny screens.
	alignControlsScroll *widget.Scroll
}

// comparedVersion is one of the two compared versions.
type comparedVersion struct {
	pageView *pageview.PageView
	inkView  *inkview.View
	version  reader.VersionRow
	doc      display.Document
	shownDoc display.Document
	err      error
}

func newComparedVersion(a *Area) *comparedVersion {
	c := &comparedVersion{pageView: pageview.NewPageView()}
	c.inkView = inkview.New(c.pageView, inkview.Callbacks{})
	c.pageView.SetColorMode(a.Shell.Preferences().Paper)
	return c
}

// newComparePage creates a page that compares two versions of a document: the version that position refers to and the
// previous version. The comparison starts at the page given in position.
func newComparePage(a *Area, meetingID string, position agenda.Position) *comparePage {
	c := &comparePage{Area: a, meetingID: meetingID, item: position.Item, documentID: position.Place.Document, pagePairs: []pagePair{{0, max(position.Place.Page, 1)}}, older: newComparedVersion(a), newer: newComparedVersion(a), scroll: pane.NewScroll(), alignControlsScroll: pane.NewScroll()}
	_, all := a.Reader.Versions(meetingID, c.item, c.documentID)
	for i, v := range all {
		if i > 0 && (i == len(all)-1 || v.Number == position.Place.Version) {
			c.older.version, c.newer.version = all[i-1], v
			break
		}
	}
	c.older.pageView.OnPageTurn = func(page int) { c.showPairAtIndex(c.indexOfPair(pagePair{olderPage: page})) }
	c.newer.pageView.OnPageTurn = func(page int) { c.showPairAtIndex(c.indexOfPair(pagePair{newerPage: page})) }
	c.older.pageView.OnViewportMoved = func(part pageview.PageRect) { c.newer.pageView.ShowRect(part) }
	c.newer.pageView.OnViewportMoved = func(part pageview.PageRect) { c.older.pageView.ShowRect(part) }
	return c
}

// hasMultipleVersions reports whether there are at least two versions to compare.
func hasMultipleVersions(versions []reader.VersionRow) bool { return len(versions) > 1 }

type compareModel struct {
	Title                    string
	Versions                 []reader.VersionRow
	ConnState                session.ConnState
	Pages                    pagePair
	PairIndex, LastPairIndex int
	Older, Newer             comparedVersionModel
	ShowOlderVersion         bool
	ShowAlignControls        bool
}

type comparedVersionModel struct {
	VersionNumber int
	Hash          string
	ErrorCode     string
}

func (c *comparePage) Model() any {
	c.title, c.versions = c.Reader.Versions(c.meetingID, c.item, c.documentID)
	c.status = c.Agenda.Meeting(c.meetingID).Status
	for _, s := range []*comparedVersion{c.older, c.newer} {
		s.load(c.Area, c.meetingID, c.item)
	}
	c.recomputePagePairs()
	p := c.currentPair()
	c.showAnnotations(c.older, p.olderPage)
	c.showAnnotations(c.newer, p.newerPage)
	return compareModel{c.title, c.versions, c.status.ConnState, p, c.currentPairIndex, len(c.pagePairs) - 1, c.older.model(), c.newer.model(), c.showOlderVersion, c.showAlignControls}
}

func (s *comparedVersion) model() comparedVersionModel {
	out := comparedVersionModel{VersionNumber: s.version.Number, ErrorCode: device.ErrorCode(s.err)}
	if s.doc != nil {
		out.Hash = s.doc.Hash()
	}
	return out
}

// load loads the document of one compared version. It asks again for a loaded one, because that may have been recalled.
// It does not retry after a failure until the user asks.
func (s *comparedVersion) load(a *Area, meetingID string, item meeting.ItemID) {
	if s.version.Hash == "" || s.err != nil {
		return
	}
	s.doc, s.err = a.LoadDocument(meetingID, item, s.version.Hash)
}

func (c *comparePage) showAnnotations(s *comparedVersion, page int) {
	s.inkView.Show(c.Ink.InkAt(c.meetingID, agenda.Position{Item: c.item, Place: meeting.PageRef{Document: c.documentID, Version: s.version.Number, Page: page}}))
}

func (c *comparePage) retryLoading() {
	c.older.err, c.newer.err = nil, nil
	c.Shell.Redraw()
}

func (c *comparePage) Title() string { return i18n.T("compare.title") }

func (c *comparePage) Close() {
	for _, s := range []*comparedVersion{c.older, c.newer} {
		s.inkView.Close()
		s.pageView.Close()
	}
}

func (c *comparePage) Back() bool {
	was := c.showAlignControls
	c.showAlignControls = false
	return was
}

func (c *comparePage) TypedKey(e *fyne.KeyEvent) {
	switch e.Name {
	case fyne.KeyRight, fyne.KeyPageDown:
		c.turnPages(1)
	case fyne.KeyLeft, fyne.KeyPageUp:
		c.turnPages(-1)
	}
}

func (c *comparePage) TypedRune(r rune) {
	c.newer.pageView.TypedRune(r)
}

func (c *comparePage) Draw() fyne.CanvasObject { return c.Shell.WithStatus(c.drawPages(), c.status) }

func (c *comparePage) drawPages() fyne.CanvasObject {
	if c.Shell.IsTinyWidth() {
		return c.drawForTinyScreen()
	}
	top := widget.NewTopBar(i18n.T("common.back"), c.Shell.Pop, display.JoinWithDots(i18n.T("compare.title"), c.title))
	if !hasMultipleVersions(c.versions) || c.newer.version.Hash == "" {
		return widget.NewTopMiddleBottomLayout(top, pane.FillScrollWithColumn(c.scroll, pane.ListWidth, widget.EmptyState(icons.FileText, i18n.T("compare.one_version"), "", nil)), nil)
	}
	if err := cmp.Or(c.older.err, c.newer.err); err != nil {
		again := widget.NewButton(i18n.T("common.retry"), widget.ButtonTinted, c.retryLoading).WithIcon(icons.RefreshCw)
		return widget.NewTopMiddleBottomLayout(top, pane.FillScrollWithColumn(c.scroll, pane.ListWidth, widget.EmptyState(icons.CloudOff, i18n.T("reader.failed"), i18n.ErrorMessage(err), again)), nil)
	}
	p := c.currentPair()
	c.older.showPage(p.olderPage)
	c.newer.showPage(p.newerPage)
	middle := pane.NewResponsive(func(wide bool) fyne.CanvasObject {
		if wide {
			return pane.EqualHalves(c.buildVersionView(c.older, p.olderPage), c.buildVersionView(c.newer, p.newerPage))
		}
		s, page := c.newer, p.newerPage
		if c.showOlderVersion {
			s, page = c.older, p.olderPage
		}
		chosen := 1
		if c.showOlderVersion {
			chosen = 0
		}
		choice := input.NewChoice([]string{i18n.T("compare.old"), i18n.T("compare.new")}, chosen, func(i int) {
			c.showOlderVersion = i == 0
			c.Shell.Redraw()
		})
		return widget.NewTopMiddleBottomLayout(widget.WithPadding(12, 4, choice), c.buildVersionView(s, page), nil)
	})
	return widget.NewTopMiddleBottomLayout(top, middle, widget.Column(0, widget.Divider(), widget.WithPadding(12, 4, c.toolbar())))
}

// showPage shows a page on one side. It ignores pages that are out of range.
func (s *comparedVersion) showPage(page int) {
	if s.doc == nil || page < 1 || page > s.doc.Pages() {
		return
	}
	if s.shownDoc != s.doc {
		s.shownDoc = s.doc
		s.pageView.SetSource(s.doc, page)
		return
	}
	s.pageView.SetPage(page)
}

// buildVersionView builds the view of one version under its caption.
func (c *comparePage) buildVersionView(s *comparedVersion, page int) fyne.CanvasObject {
	caption := i18n.T("compare.version", s.version.Number, datefmt.Date(s.version.UploadedAt.Local()), page, s.version.PageCount)
	head := widget.WithPadding(16, 6, widget.NewText(caption, widget.StyleStrong))
	switch {
	case s.doc == nil:
		return widget.NewTopMiddleBottomLayout(head, widget.EmptyState(icons.FileText, i18n.T("reader.loading"), "", nil), nil)
	case page < 1 || page > s.doc.Pages():
		head = widget.WithPadding(16, 6, widget.NewText(i18n.T("compare.version_short", s.version.Number, datefmt.Date(s.version.UploadedAt.Local())), widget.StyleStrong))
		return widget.NewTopMiddleBottomLayout(head, widget.EmptyState(icons.FileText, i18n.T("compare.no_page"), "", nil), nil)
	}
	return widget.NewTopMiddleBottomLayout(head, s.pageView, nil)
}

// toolbar returns the buttons that turn the pages of both versions and that change which pages are paired.
func (c *comparePage) toolbar() fyne.CanvasObject {
	back := widget.NewIconButton(icons.ChevronLeft, i18n.T("reader.previous"), func() { c.turnPages(-1) })
	back.SetEnabled(c.currentPairIndex > 0)
	on := widget.NewIconButton(icons.ChevronRight, i18n.T("reader.next"), func() { c.turnPages(1) })
	on.SetEnabled(c.currentPairIndex < len(c.pagePairs)-1)
	out := []fyne.CanvasObject{back, on}
	for _, w := range c.alignmentActions() {
		b := widget.NewIconButton(w.icon, i18n.T(w.labelTranslationKey), w.run)
		b.SetEnabled(w.enabled)
		out = append(out, b)
	}
	return widget.NewWrappingRow(theme.Gap, out...)
}

// alignmentAction is an action that changes which pages or versions are compared.
type alignmentAction struct {
	icon                icons.Name
	labelTranslationKey string
	enabled             bool
	run                 func()
}

// alignmentActions returns the actions that change which pages of the two versions are shown together. If possible, it
// adds actions that choose a different version as the older side of the comparison.
func (c *comparePage) alignmentActions() []alignmentAction {
	old := c.currentPairWithNearestPages().olderPage
	out := []alignmentAction{
		{icons.Minus, "compare.shift_back", old > 1, func() { c.shiftOlderVersionPages(-1) }},
		{icons.Plus, "compare.shift_on", old < c.older.version.PageCount, func() { c.shiftOlderVersionPages(1) }},
	}
	i := c.versionIndex(c.older.version.Number)
	if i > 0 {
		out = append(out, alignmentAction{icons.Undo2, "compare.older", true, func() { c.selectOlderVersion(c.versions[i-1]) }})
	}
	if i >= 0 && i+1 < len(c.versions) && c.versions[i+1].Number < c.newer.version.Number {
		out = append(out, alignmentAction{icons.Redo2, "compare.newer", true, func() { c.selectOlderVersion(c.versions[i+1]) }})
	}
	return out
}

// versionIndex returns the index of a version in the list, or -1.
func (c *comparePage) versionIndex(version int) int {
	for i, v := range c.versions {
		if v.Number == version {
			return i
		}
	}
	return -1
}

func (c *comparePage) selectOlderVersion(v reader.VersionRow) {
	c.older.version, c.older.doc, c.older.err, c.manualPageOffset, c.pairsPagesByOffset = v, nil, nil, 0, false
	c.Shell.Redraw()
}

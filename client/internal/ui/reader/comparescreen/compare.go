package comparescreen

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/route"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
)

var _ = shell.Handle(openComparison)

// openComparison compares two versions of a document: the one that r.At refers to, and r.OldVersion. It starts at the page of r.At.
func openComparison(env shell.Env, r route.VersionComparison) {
	c := newComparePage(env, r.Meeting, r.At)
	if i := slices.IndexFunc(c.versions, func(v reader.VersionRow) bool { return v.Number == r.OldVersion }); i >= 0 {
		c.older = c.versions[i]
	}
	env.Shell.Push(c)
}

// comparePage shows two versions of a document and turns their pages together. Normally an old page is paired with the new
// page that has the same text. Until the text mapping is loaded, or after the user shifts the pages by hand, pages are
// paired by page number plus the user's offset.
type comparePage struct {
	panes
	meetingID  string
	item       meeting.ItemID
	documentID meeting.DocumentID

	versions           []reader.VersionRow
	older, newer       reader.VersionRow
	pagePairs          []pagePair
	currentPairIndex   int
	manualPageOffset   int
	pairsPagesByOffset bool // pair pages by manualPageOffset, not by text
}

// newComparePage compares the version at position with the previous one, starting at its page.
func newComparePage(env shell.Env, meetingID string, position agenda.Position) *comparePage {
	c := &comparePage{
		meetingID:  meetingID,
		item:       position.Item,
		documentID: position.Place.Document,
		pagePairs:  []pagePair{{0, max(position.Place.Page, 1)}},
	}

	_, c.versions = env.Reader.Versions(meetingID, c.item, c.documentID)
	for i, v := range c.versions {
		if i > 0 && (i == len(c.versions)-1 || v.Number == position.Place.Version) {
			c.older = c.versions[i-1]
			c.newer = v
			break
		}
	}

	c.panes = panes{
		env:       env,
		title:     i18n.T("compare.title"),
		cursors:   [2]display.Cursor{versionCursor{c, 0}, versionCursor{c, 1}},
		caption:   c.versionLabel,
		lacksPage: func(side int) bool { return c.position(side).IsZero() },
	}

	c.addReaders(meetingID, c.alignmentMenu)
	return c
}

func (c *comparePage) Model() any {
	c.recomputePagePairs()
	return c.panes.Model()
}

// TypedKey turns by pairs, so that it also reaches the pages that only the other version has.
func (c *comparePage) TypedKey(e *fyne.KeyEvent) {
	switch e.Name {
	case fyne.KeyRight:
		c.turnPages(1)
	case fyne.KeyLeft:
		c.turnPages(-1)
	default:
		c.panes.TypedKey(e)
	}
}

func (c *comparePage) version(side int) reader.VersionRow {
	return [2]reader.VersionRow{c.older, c.newer}[side]
}

func (c *comparePage) position(side int) agenda.Position {
	page := [2]int{c.currentPair().olderPage, c.currentPair().newerPage}[side]
	return agenda.Position{Item: c.item, Place: meeting.PageRef{Document: c.documentID, Version: c.version(side).Number, Page: page}}
}

func (c *comparePage) versionLabel(side int) string {
	switch v := c.version(side); {
	case !c.showsBoth():
		return i18n.T("compare.version_tiny", v.Number)
	case c.lacksPage(side):
		return i18n.T("compare.version_short", v.Number, datefmt.Date(v.UploadedAt.Local()))
	default:
		return i18n.T("compare.version", v.Number, datefmt.Date(v.UploadedAt.Local()), c.views[side].Page, v.PageCount)
	}
}

// alignmentMenu returns the actions that change which pages or versions are compared.
func (c *comparePage) alignmentMenu() (items []widget.MenuItem) {
	add := func(isOffered bool, icon icons.Name, key string, run func()) {
		if isOffered {
			items = append(items, widget.MenuItem{Icon: icon, Label: i18n.T(key), Run: run})
		}
	}

	page := c.currentPairWithNearestPages().olderPage
	i := slices.Index(c.versions, c.older)
	add(page > 1, icons.Minus, "compare.shift_back", func() { c.shiftOlderVersionPages(-1) })
	add(page < c.older.PageCount, icons.Plus, "compare.shift_on", func() { c.shiftOlderVersionPages(1) })
	add(i > 0, icons.Undo2, "compare.older", func() { c.selectOlderVersion(c.versions[i-1]) })
	add(i+1 < slices.Index(c.versions, c.newer), icons.Redo2, "compare.newer", func() { c.selectOlderVersion(c.versions[i+1]) })

	return items
}

func (c *comparePage) selectOlderVersion(v reader.VersionRow) {
	c.older = v
	c.manualPageOffset = 0
	c.pairsPagesByOffset = false
	c.env.Shell.Redraw()
}

// versionCursor is one side of the current pair of pages: 0 for the older version, and 1 for the newer.
type versionCursor struct {
	*comparePage
	side int
}

func (c versionCursor) View() reader.View {
	v := c.env.Reader.ViewAt(c.meetingID, c.position(c.side))
	v.HasPreviousPage = c.currentPairIndex > 0
	v.HasNextPage = c.currentPairIndex < len(c.pagePairs)-1
	return v
}

func (c versionCursor) TurnPage(delta int) error {
	c.turnPages(delta)
	return nil
}

func (c versionCursor) ShowPage(page int) error {
	return c.Open(agenda.Position{Place: meeting.PageRef{Version: c.version(c.side).Number, Page: page}})
}

// Open shows a page of the newer version or of any earlier one, on the side to which that version belongs.
func (c versionCursor) Open(at agenda.Position) error {
	switch i := slices.IndexFunc(c.versions, func(v reader.VersionRow) bool { return v.Number == at.Place.Version }); {
	case at.Place.Version == c.newer.Number:
		c.showPairAtIndex(c.indexOfPair(pagePair{newerPage: at.Place.Page}))
	case i >= 0 && at.Place.Version < c.newer.Number:
		if c.versions[i] != c.older {
			c.selectOlderVersion(c.versions[i])
		}
		c.showPairAtIndex(c.indexOfPair(pagePair{olderPage: at.Place.Page}))
	}

	return nil
}

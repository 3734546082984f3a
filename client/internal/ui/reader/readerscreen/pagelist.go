package readerscreen

import (
	"slices"
	"strconv"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/reader/thumbgrid"
	"phonghop/shared/protocol"
)

// outlinePageSize is how many outline entries are listed initially, and how many the "show more" button adds.
const outlinePageSize = 200

// pageListTab identifies a tab of the page navigation panel.
type pageListTab int

const (
	thumbnailsTab pageListTab = iota
	outlineTab
	bookmarksTab
)

// pageList is the reader's navigation panel. It offers a page number field, thumbnails, the outline and bookmarks.
type pageList struct {
	*readerCore
	ink       *inkLayer
	bookmarks *bookmarkList

	tab                     pageListTab
	maxListedOutlineEntries int // number of outline entries listed
	grid                    *thumbgrid.Grid
}

// toggle opens the panel at a tab, or closes it.
func (l *pageList) toggle(tab pageListTab) {
	l.tab = tab
	l.panels.toggle(pagesPanel)
}

// close stops loading thumbnails.
func (l *pageList) close() {
	if l.grid != nil {
		l.grid.Close()
		l.grid = nil
	}
}

// draw builds the body of the panel.
func (l *pageList) draw() fyne.CanvasObject {
	if l.documents.current() == nil {
		l.close()
		return l.panels.wrapInScroll(nil)
	}

	if l.tab == outlineTab && len(l.documents.current().Outline()) == 0 {
		l.tab = thumbnailsTab
	}

	top := []fyne.CanvasObject{widget.NewWrappingRow(4, l.tabButtons()...)}
	switch l.tab {
	case thumbnailsTab:
		top = append(top, widget.Row(8, 0, l.pageNumberField(), l.bookmarkToggle()))
	case outlineTab:
		top = append(top, l.bookmarks.button())
	}

	// On tiny screens the whole panel scrolls and has no thumbnails.
	if l.window.isTiny() {
		l.close()
		return l.panels.wrapInScroll(append(top, l.tabContent()...))
	}

	head := widget.WithPadding(16, 8, widget.Column(theme.Gap, top...))
	if l.tab == thumbnailsTab {
		return widget.NewTopMiddleBottomLayout(head, widget.WithPadding(16, 0, l.buildThumbnails()), nil)
	}

	return widget.NewTopMiddleBottomLayout(head, l.panels.wrapInScroll(l.tabContent()), nil)
}

// tabContent returns the list of the selected tab.
func (l *pageList) tabContent() []fyne.CanvasObject {
	switch l.tab {
	case outlineTab:
		return l.buildOutlineRows()
	case bookmarksTab:
		return l.buildBookmarkRows()
	}
	return nil
}

// tabButtons returns the buttons of the available tabs.
func (l *pageList) tabButtons() []fyne.CanvasObject {
	var out []fyne.CanvasObject
	for _, t := range []struct {
		tab  pageListTab
		icon icons.Name
		key  string
		live bool
	}{
		{thumbnailsTab, icons.LayoutGrid, "reader.tab_pages", true},
		{outlineTab, icons.List, "reader.tab_outline", len(l.documents.current().Outline()) > 0},
		{bookmarksTab, icons.Bookmark, "reader.bookmarks", !l.position.current().IsReadOnly},
	} {
		if !t.live {
			continue
		}
		b := widget.NewIconButton(t.icon, i18n.T(t.key), func() {
			l.tab = t.tab
			l.panels.scrollToTop()
			l.shell.Redraw()
		})
		b.SetSelected(t.tab == l.tab)
		out = append(out, b)
	}

	return out
}

func (l *pageList) goToPage(page int) {
	if !l.window.fitsSidebar() {
		l.panels.dismiss()
		l.close()
	}
	l.ShowPage(page)
	l.shell.Redraw()
}

func (l *pageList) pageNumberField() fyne.CanvasObject {
	pages := l.position.current().PageCount
	f := input.NewTextField("", i18n.T("reader.go_to_hint", i18n.FormatNumber(pages)))
	f.OnCancelled = func() { l.panels.toggle(pagesPanel) }

	f.OnSubmitted = func(text string) {
		n, err := strconv.Atoi(strings.TrimSpace(text))
		if err != nil || n < 1 || n > pages {
			f.SetError(i18n.T("reader.go_to_hint", i18n.FormatNumber(pages)))
			return
		}
		l.goToPage(n)
	}

	return f
}

// bookmarkToggle returns the icon button that toggles the bookmark of the current page.
func (l *pageList) bookmarkToggle() fyne.CanvasObject {
	v := l.position.current()
	b := widget.NewIconButton(icons.Bookmark, i18n.T("reader.mark_page", v.Page), l.bookmarks.toggle).WithoutLabel()
	b.SetSelected(v.Bookmarked)
	b.SetEnabled(!v.IsReadOnly)
	return b
}

// buildThumbnails returns the thumbnail grid. It keeps its scroll position unless the current page has changed.
func (l *pageList) buildThumbnails() fyne.CanvasObject {
	if l.grid == nil || l.grid.Document != l.documents.current() {
		l.close()
		l.grid = thumbgrid.New(l.documents.current(), l.position.current().Page, l.goToPage)
		l.grid.SetBadges(l.ink.current().AnnotatedPages, l.position.current().BookmarkedPages)
		return l.grid.GridWrap
	}

	l.grid.SetBadges(l.ink.current().AnnotatedPages, l.position.current().BookmarkedPages)
	l.grid.SetCurrent(l.position.current().Page)
	return l.grid.GridWrap
}

func (l *pageList) buildOutlineRows() []fyne.CanvasObject {
	last := l.position.current().LastAllowedPage
	entries := slices.DeleteFunc(slices.Clone(l.documents.current().Outline()), func(e protocol.OutlineEntry) bool {
		return last > 0 && e.Page > last
	})
	var out []fyne.CanvasObject

	at := -1 // the entry that contains the current page
	for i, e := range entries {
		if e.Page > 0 && e.Page <= l.position.current().Page {
			at = i
		}
	}

	for i, e := range entries[:min(len(entries), l.maxListedOutlineEntries)] {
		data := widget.CardData{Title: e.Title, Compact: true, Selected: i == at}
		var tap func()
		if e.Page > 0 {
			data.Badge = widget.Badge{Text: strconv.Itoa(e.Page)}
			tap = func() { l.goToPage(e.Page) }
		}
		out = append(out, widget.Indent(float32(min(e.Level, 4)*14), widget.NewCard(data, tap)))
	}

	if left := len(entries) - l.maxListedOutlineEntries; left > 0 {
		out = append(out, widget.NewButton(i18n.T("search.more", left), widget.ButtonTinted, func() {
			l.maxListedOutlineEntries += outlinePageSize
			l.shell.Redraw()
		}))
	}

	return out
}

// buildBookmarkRows lists the user's bookmarks in the meeting.
func (l *pageList) buildBookmarkRows() []fyne.CanvasObject {
	out := []fyne.CanvasObject{l.bookmarks.button()}

	all := l.bookmarks.list()
	if len(all) == 0 {
		return append(out, widget.NewText(i18n.T("reader.no_bookmarks"), widget.StyleSecondary))
	}

	for _, b := range all {
		at := b.Position.Place
		data := widget.CardData{
			Badge:    widget.Badge{Text: strconv.Itoa(at.Page)},
			Title:    b.Title,
			Subtitle: bookmarkSubtitle(b),
			Compact:  true,
			Selected: b.Position == l.position.current().Position,
		}

		out = append(out, widget.NewCard(data, func() {
			if !l.window.fitsSidebar() {
				l.panels.dismiss()
			}
			l.shell.ShowCommandResult(l.position.Open(b.Position))
			l.shell.Redraw()
		}))
	}

	return out
}

// bookmarkSubtitle names the item of a bookmark, and its version if that is not the newest.
func bookmarkSubtitle(b reader.Bookmark) string {
	if b.OnOldVersion {
		return display.JoinWithDots(display.ItemLabel(b.ItemNumber), i18n.T("reader.marked_old", b.Position.Place.Version))
	}
	return display.ItemLabel(b.ItemNumber)
}

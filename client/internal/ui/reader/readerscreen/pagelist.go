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
	"phonghop/client/internal/ui/kit/pane"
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
	reader                  *Page
	shownDoc                display.Document // current source of the page view
	tab                     pageListTab
	maxListedOutlineEntries int // number of outline entries listed
	grid                    *thumbgrid.Grid
}

func newPageList(r *Page) *pageList {
	return &pageList{reader: r, maxListedOutlineEntries: outlinePageSize}
}

// toggle opens the panel at a tab, or closes it.
func (l *pageList) toggle(tab pageListTab) {
	l.tab = tab
	l.reader.togglePanel(pagesPanel)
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
	if l.reader.doc == nil {
		l.close()
		return l.wrapInScroll(nil)
	}

	if l.tab == outlineTab && len(l.reader.doc.Outline()) == 0 {
		l.tab = thumbnailsTab
	}

	top := []fyne.CanvasObject{widget.NewWrappingRow(4, l.tabButtons()...)}
	switch l.tab {
	case thumbnailsTab:
		top = append(top, widget.Row(8, 0, l.pageNumberField(), l.bookmarkToggle()))
	case outlineTab:
		top = append(top, l.reader.bookmarkButton())
	}

	// On tiny screens the whole panel scrolls and has no thumbnails.
	if l.reader.isTinyWindow {
		l.close()
		return l.wrapInScroll(append(top, l.tabContent()...))
	}

	head := widget.WithPadding(16, 8, widget.Column(theme.Gap, top...))
	if l.tab == thumbnailsTab {
		return widget.NewTopMiddleBottomLayout(head, widget.WithPadding(16, 0, l.buildThumbnails()), nil)
	}

	return widget.NewTopMiddleBottomLayout(head, l.wrapInScroll(l.tabContent()), nil)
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

func (l *pageList) wrapInScroll(objects []fyne.CanvasObject) fyne.CanvasObject {
	pane.SetScrollContent(l.reader.scroll, widget.WithPadding(16, 8, widget.Column(theme.Gap, objects...)))
	return l.reader.scroll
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
		{outlineTab, icons.List, "reader.tab_outline", len(l.reader.doc.Outline()) > 0},
		{bookmarksTab, icons.Bookmark, "reader.bookmarks", !l.reader.readerView.IsReadOnly},
	} {
		if !t.live {
			continue
		}
		b := widget.NewIconButton(t.icon, i18n.T(t.key), func() {
			l.tab = t.tab
			l.reader.scroll.Offset = fyne.NewPos(0, 0)
			l.reader.Shell.Redraw()
		})
		b.SetSelected(t.tab == l.tab)
		out = append(out, b)
	}

	return out
}

// coversPage reports whether the panel replaces the page, as in the console and in a narrow window.
func (l *pageList) coversPage() bool {
	return l.reader.IsConsole() ||
		l.reader.isEmbedded ||
		l.reader.Shell.Window.Canvas().Size().Width < theme.Scaled(pane.MinWidthForSidebar)
}

func (l *pageList) goToPage(page int) {
	r := l.reader
	if l.coversPage() {
		r.openSidePanel = noPanel
		l.close()
	}
	r.ShowPage(page)
	r.Shell.Redraw()
}

func (l *pageList) pageNumberField() fyne.CanvasObject {
	pages := l.reader.readerView.PageCount
	f := input.NewTextField("", i18n.T("reader.go_to_hint", i18n.FormatNumber(pages)))
	f.OnCancelled = func() { l.reader.togglePanel(pagesPanel) }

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
	b := widget.NewIconButton(icons.Bookmark, i18n.T("reader.mark_page", l.reader.readerView.Page), l.reader.toggleBookmark).WithoutLabel()
	b.SetSelected(l.reader.readerView.Bookmarked)
	b.SetEnabled(!l.reader.readerView.IsReadOnly)
	return b
}

// buildThumbnails returns the thumbnail grid. It keeps its scroll position unless the current page has changed.
func (l *pageList) buildThumbnails() fyne.CanvasObject {
	r := l.reader
	if l.grid == nil || l.grid.Document != r.doc {
		l.close()
		l.grid = thumbgrid.New(r.doc, r.readerView.Page, l.goToPage)
		l.grid.SetBadges(r.annotator.inkState.AnnotatedPages, r.readerView.BookmarkedPages)
		return l.grid.GridWrap
	}

	l.grid.SetBadges(r.annotator.inkState.AnnotatedPages, r.readerView.BookmarkedPages)
	l.grid.SetCurrent(r.readerView.Page)
	return l.grid.GridWrap
}

func (l *pageList) buildOutlineRows() []fyne.CanvasObject {
	last := l.reader.readerView.LastAllowedPage
	entries := slices.DeleteFunc(slices.Clone(l.reader.doc.Outline()), func(e protocol.OutlineEntry) bool {
		return last > 0 && e.Page > last
	})
	var out []fyne.CanvasObject

	at := -1 // the entry that contains the current page
	for i, e := range entries {
		if e.Page > 0 && e.Page <= l.reader.readerView.Page {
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
			l.reader.Shell.Redraw()
		}))
	}

	return out
}

// buildBookmarkRows lists the user's bookmarks in the meeting.
func (l *pageList) buildBookmarkRows() []fyne.CanvasObject {
	r := l.reader
	out := []fyne.CanvasObject{r.bookmarkButton()}

	all := r.bookmarks()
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
			Selected: b.Position == r.readerView.Position,
		}

		out = append(out, widget.NewCard(data, func() {
			if l.coversPage() {
				r.openSidePanel = noPanel
			}
			r.Shell.ShowCommandResult(r.cursor.Open(b.Position))
			r.Shell.Redraw()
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

// bookmarks returns the bookmarks to which the reader can go while the pages panel is open, otherwise nil.
func (r *Page) bookmarks() (out []reader.Bookmark) {
	if r.openSidePanel != pagesPanel {
		return nil
	}
	if !r.isIndependent() {
		return r.Reader.Bookmarks(r.meetingID)
	}

	b := reader.Bookmark{Position: r.readerView.Position, Title: r.Title()}
	for _, b.Position.Place.Page = range r.readerView.BookmarkedPages {
		out = append(out, b)
	}

	return out
}

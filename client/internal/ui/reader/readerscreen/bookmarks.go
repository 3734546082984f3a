package readerscreen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
)

// bookmarkList manages the user's bookmarks.
type bookmarkList struct {
	*readerCore
	readerService *reader.Service
}

// list returns the bookmarks to which the reader can go while the pages panel is open, otherwise nil.
func (m *bookmarkList) list() (out []reader.Bookmark) {
	if m.panels.current() != pagesPanel {
		return nil
	}
	if !m.position.isIndependent() {
		return m.readerService.Bookmarks(m.meetingID)
	}

	b := reader.Bookmark{Position: m.position.current().Position, Title: m.position.current().Document.Title}
	for _, b.Position.Place.Page = range m.position.current().BookmarkedPages {
		out = append(out, b)
	}

	return out
}

func (m *bookmarkList) toggle() {
	if !m.position.current().IsReadOnly {
		m.shell.ShowCommandResult(m.readerService.ToggleBookmark(m.meetingID, m.position.current().Position))
	}
	m.shell.Redraw()
}

// button returns the button that toggles the bookmark of the current page.
func (m *bookmarkList) button() fyne.CanvasObject {
	key := "reader.mark_page"
	if m.position.current().Bookmarked {
		key = "reader.unmark_page"
	}
	b := widget.NewButton(i18n.T(key, m.position.current().Page), widget.ButtonTinted, m.toggle).WithIcon(icons.Bookmark)
	b.SetEnabled(!m.position.current().Position.IsZero() && !m.position.current().IsReadOnly)
	return b
}

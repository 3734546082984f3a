package display

import (
	"phonghop/client/internal/feature/meeting/agenda"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/reader/pageview"
	"phonghop/shared/domain/ink"
)

// Cursor is the position that a reader shows and moves. See reader.Cursor for the methods.
type Cursor interface {
	View() reader.View
	TurnPage(delta int) error
	ShowPage(page int) error
	Open(at agenda.Position) error
}

// ReaderOptions describes a reader that does not follow the presenter.
type ReaderOptions struct {
	// File is shown from FirstPage. With a Cursor, only its Meeting is set.
	File      reader.File
	FirstPage int
	Cursor    Cursor
	// Marks, unless it is empty, is shown in place of the user's notes, and makes the reader read-only.
	Marks ink.Layer
	// MarksChanges marks what has changed since the earlier draft of File, if it has one.
	MarksChanges bool
	// Menu returns the screen's own entries for the reader's menu. It may be nil.
	Menu func() []widget.MenuItem
	// Highlights returns the screen's own marks for a 1-based page. It may be nil.
	Highlights func(page int) []pageview.Highlight
	// OnTouched is set for one of two readers side by side. It is called when the user acts on the page.
	OnTouched func()
}

// PresenterStatusText returns a description of what the audience sees. A title is truncated to maxTitleRunes.
func PresenterStatusText(v reader.View, maxTitleRunes int) string {
	at := v.Presenting
	switch {
	case at.Position.IsZero():
		return i18n.T("projector.no_page")
	case at.PageTurnUnsent:
		return i18n.T("presenter.unsent")
	case v.CanTurnPageForAll:
		return i18n.T("presenter.you")
	}

	return i18n.T("presenter.you_apart", PresentedTitle(at, maxTitleRunes), at.Position.Place.Page)
}

// ReaderTitle returns the title of the open document. The mark of an old version comes first, because a phone shows only the
// first words.
func ReaderTitle(v reader.View) string {
	if v.HasNewerVersion {
		return i18n.T("reader.old_title", v.Document.Title)
	}
	return v.Document.Title
}

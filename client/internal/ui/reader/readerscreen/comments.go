package readerscreen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/protocol"
)

// fileComments lists the comments that came with the file.
type fileComments struct {
	*readerCore
	search *searchHighlights
}

// menuItems returns the entry that opens the comments which came with the file, if it has any.
func (f *fileComments) menuItems() []widget.MenuItem {
	if f.documents.current() == nil || f.panels.current() == commentsPanel {
		return nil
	}

	if _, count := f.documents.current().Comments(); count > 0 {
		return []widget.MenuItem{
			{Icon: icons.MessageSquareText, Label: i18n.T("comments.open", count), Run: func() { f.panels.toggle(commentsPanel) }},
		}
	}

	return nil
}

func (f *fileComments) panelContent() []fyne.CanvasObject {
	if f.documents.current() == nil {
		return nil
	}
	return fileCommentList(f.documents.current(), *f.position.current(), func(c protocol.Comment) {
		hit := reader.SearchHit{
			Position:       f.position.current().Position,
			Hash:           f.documents.current().Hash(),
			LineRectangles: [][4]float64{c.Box},
		}
		hit.Position.Place.Page = c.Page
		f.search.openHit(-1, hit)
	})
}

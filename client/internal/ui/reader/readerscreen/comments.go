package readerscreen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/protocol"
)

// commentsMenu returns the entry that opens the comments which came with the file, if it has any.
func (r *Page) commentsMenu() []widget.MenuItem {
	if r.doc == nil || r.openSidePanel == commentsPanel {
		return nil
	}

	if _, count := r.doc.Comments(); count > 0 {
		return []widget.MenuItem{
			{Icon: icons.MessageSquareText, Label: i18n.T("comments.open", count), Run: func() { r.togglePanel(commentsPanel) }},
		}
	}

	return nil
}

// pageHasComments reports whether the shown page has comments whose words are not drawn on it.
func (r *Page) pageHasComments() bool {
	return r.textLayer.loaded && len(r.textLayer.text.Comments) > 0
}

func (r *Page) commentsPanelContent() []fyne.CanvasObject {
	if r.doc == nil {
		return nil
	}
	return fileCommentList(r.doc, r.readerView, func(c protocol.Comment) {
		hit := reader.SearchHit{Position: r.readerView.Position, Hash: r.doc.Hash(), LineRectangles: [][4]float64{c.Box}}
		hit.Position.Place.Page = c.Page
		r.openSearchHit(-1, hit)
	})
}

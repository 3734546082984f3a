package readerscreen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/annotations"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/protocol"
)

// commentsMenu returns the entry that opens the comments which came with the file, if it has any.
func (r *Page) commentsMenu() []widget.MenuItem {
	if r.doc == nil || r.openSidePanel == commentsPanel {
		return nil
	}
	if _, count := r.doc.Comments(); count > 0 {
		return []widget.MenuItem{{Icon: icons.MessageSquareText, Label: i18n.T("comments.open", count), Run: func() { r.togglePanel(commentsPanel) }}}
	}
	return nil
}

// pageHasComments reports whether the shown page has comments whose words are not drawn on it.
func (r *Page) pageHasComments() bool {
	return r.textLayer.loaded && len(r.textLayer.text.Comments) > 0
}

// commentsPanelContent lists the comments with their authors. A tap shows the place of one.
func (r *Page) commentsPanelContent() []fyne.CanvasObject {
	if r.doc == nil {
		return nil
	}
	comments, count := r.doc.Comments()
	var cards []fyne.CanvasObject
	for _, c := range comments {
		subtitle := i18n.JoinWithDots(c.Author, i18n.T("comments.page", c.Page))
		cards = append(cards, widget.NewCard(widget.CardData{Title: c.Text, Subtitle: subtitle, Selected: c.Page == r.readerView.Page}, func() { r.showComment(c) }))
	}
	out := []fyne.CanvasObject{widget.NewText(i18n.T("comments.help"), widget.StyleSecondary), widget.Column(0, cards...)}
	if more := count - len(comments); more > 0 {
		out = append(out, widget.NewText(i18n.T("comments.more", i18n.FormatNumber(more)), widget.StyleSecondary))
	}
	return out
}

func (r *Page) showComment(c protocol.Comment) {
	hit := reader.SearchHit{Position: r.readerView.Position, Hash: r.doc.Hash(), LineRectangles: [][4]float64{c.Box}}
	hit.Position.Place.Page = c.Page
	r.openSearchHit(-1, hit)
}

// importNotes lets the user choose an annotated copy of the document, and adds its marks to their notes.
func (r *Page) importNotes() {
	r.Shell.Options.PickFiles(r.Shell.Window, func(files []admin.File) {
		if len(files) == 0 {
			return
		}
		r.Shell.ShowToast(i18n.T("ink.importing"))
		file := session.UploadFile{Name: files[0].Name, Size: files[0].Size, Open: files[0].Open}
		r.Ink.Import(r.meetingID, file, func(result annotations.ImportResult, err error) {
			mainthread.DoAfterTap(func() { r.showImportResult(result, err) })
		})
	})
}

func (r *Page) showImportResult(result annotations.ImportResult, err error) {
	skipped := ""
	if result.Skipped > 0 {
		skipped = i18n.T("ink.import_skipped", i18n.FormatNumber(result.Skipped))
	}
	switch {
	case err != nil:
		r.Shell.ShowErrorToast(err)
	case result.Added > 0:
		r.Shell.ShowSuccess(i18n.Join(" ", i18n.T("ink.imported", i18n.FormatNumber(result.Added)), skipped))
	case result.Known > 0:
		r.Shell.ShowToast(i18n.Join(" ", i18n.T("ink.import_known"), skipped))
	default:
		r.Shell.ShowToast(i18n.Join(" ", i18n.T("ink.import_empty"), skipped))
	}
}

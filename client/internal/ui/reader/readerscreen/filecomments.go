package readerscreen

import (
	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/reader"
	"phonghop/client/internal/feature/reader/annotations"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/mainthread"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/shared/protocol"
)

// fileCommentList returns a document's comments with their authors, as far as the user may read ahead. A tap on one calls show.
func fileCommentList(doc display.Document, v reader.View, show func(protocol.Comment)) []fyne.CanvasObject {
	comments, count := doc.Comments()
	var cards []fyne.CanvasObject
	for _, c := range comments {
		if v.LastAllowedPage > 0 && c.Page > v.LastAllowedPage {
			continue
		}
		subtitle := i18n.JoinWithDots(c.Author, i18n.T("comments.page", c.Page))
		cards = append(cards, widget.NewCard(
			widget.CardData{Title: c.Text, Subtitle: subtitle, Selected: c.Page == v.Page},
			func() { show(c) },
		))
	}

	out := []fyne.CanvasObject{widget.NewText(i18n.T("comments.help"), widget.StyleSecondary), widget.Column(0, cards...)}
	if more := count - len(comments); more > 0 {
		note := i18n.T("comments.more", i18n.FormatNumber(more))
		out = append(out, widget.NewText(note, widget.StyleSecondary))
	}

	return out
}

// fileCommentBar shows a tapped comment with a button for each action, or returns nil if c is nil. Every button calls onClose. A long
// comment is cut; fileCommentList has all of it.
func fileCommentBar(c *protocol.Comment, actions []widget.MenuItem, onClose func()) fyne.CanvasObject {
	if c == nil {
		return nil
	}

	buttons := []fyne.CanvasObject{widget.NewButton(i18n.T("common.close"), widget.ButtonTinted, onClose)}
	for _, a := range actions {
		buttons = append(buttons, widget.NewButton(a.Label, widget.ButtonPlain, func() {
			onClose()
			a.Run()
		}))
	}

	style := widget.StyleBody
	style.MaxLines = 4
	return widget.Column(8, widget.NewText(i18n.Join(": ", c.Author, c.Text), style), widget.NewWrappingRow(8, buttons...))
}

// importComments lets the user choose an annotated copy of the meeting's open document, imports its marks and shows the result.
func importComments(s *shell.Shell, notes *annotations.Service, meetingID string) {
	s.Files.Pick(false, func(files []desk.File) {
		if len(files) == 0 {
			return
		}
		s.ShowToast(i18n.T("ink.importing"))
		file := session.UploadFile{Name: files[0].Name, Size: files[0].Size, Open: files[0].Open}
		notes.Import(meetingID, file, func(result annotations.ImportResult, err error) {
			mainthread.DoAfterTap(func() { showResult(s, result, err) })
		})
	})
}

func showResult(s *shell.Shell, result annotations.ImportResult, err error) {
	skipped := ""
	if result.Skipped > 0 {
		skipped = i18n.T("ink.import_skipped", i18n.FormatNumber(result.Skipped))
	}

	switch {
	case err != nil:
		s.ShowErrorToast(err)
	case result.Added > 0:
		imported := i18n.T("ink.imported", i18n.FormatNumber(result.Added))
		if result.IsLater {
			imported += " " + i18n.T("ink.imported_on_later", result.OtherVersion)
		} else if result.OtherVersion > 0 {
			imported += " " + i18n.T("ink.imported_on", result.OtherVersion)
		}
		s.ShowSuccess(i18n.Join(" ", imported, skipped))
	case result.Known > 0:
		s.ShowToast(i18n.Join(" ", i18n.T("ink.import_known"), skipped))
	default:
		s.ShowToast(i18n.Join(" ", i18n.T("ink.import_empty"), skipped))
	}
}

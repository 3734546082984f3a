package readerscreen

import (
	"io"
	"net/url"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/reader/annotations"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// documentExporter saves the open document as a file.
type documentExporter struct {
	*readerCore
	inkService *annotations.Service
}

// showSaveMenu offers the ways to save the open document.
func (e *documentExporter) showSaveMenu() {
	item := func(label string, variant session.DownloadVariant) widget.MenuItem {
		return widget.MenuItem{Icon: icons.Download, Label: label, Run: func() { e.exportPDF(variant) }}
	}
	widget.ShowMenu(e.shell.Window.Canvas(), item(i18n.T("ink.take_mine"), session.WithPrivateNotes),
		item(i18n.T("ink.take_shared"), session.WithSharedNotes), item(e.saveFileLabel(), session.OriginalDocument))
}

func (e *documentExporter) saveFileLabel() string {
	if !e.documents.allows(meeting.FormExact) {
		return i18n.T("handling.save_copy")
	}
	return i18n.T("ink.take_original")
}

// exportPDF saves the current document as a PDF. If the PDF includes annotations, its file name marks it as a copy.
// Digital signatures are valid only in the unchanged original file.
func (e *documentExporter) exportPDF(variant session.DownloadVariant) {
	if fyne.CurrentDevice().IsBrowser() {
		if u, err := url.Parse(e.inkService.DownloadURL(e.meetingID, variant)); err == nil {
			_ = fyne.CurrentApp().OpenURL(u) // the browser reports the outcome
		}
		return
	}

	dialogs := e.shell.Files
	dialogs.SaveStream(exportFileName(e.position.current().Document.Title, variant), func(to io.WriteCloser, written func(error)) {
		e.inkService.Download(e.meetingID, variant, to, written)
	}, e.shell.ShowCommandResult)
}

func exportFileName(title string, variant session.DownloadVariant) string {
	name := protocol.SanitizeFileName(title)
	switch variant {
	case session.OriginalDocument:
		return name + ".pdf"
	case session.WithPrivateNotes, session.WithSharedNotes:
		return i18n.T("ink.copy_name", name) + ".pdf"
	}
	return i18n.T("signed.version_name", name) + ".pdf"
}

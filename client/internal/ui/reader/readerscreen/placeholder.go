package readerscreen

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
)

// pagePlaceholder says why no page is shown.
type pagePlaceholder struct {
	*readerCore

	scroll *widget.Scroll
}

// build returns the message that replaces the page, or nil if the page can be shown.
func (p *pagePlaceholder) build() fyne.CanvasObject {
	v := p.position.current()
	err := p.documents.err()

	var message fyne.CanvasObject
	switch {
	case v.Document.File.IsErased():
		message = widget.EmptyState(icons.FileText, i18n.T("erase.chip"), "", nil)
	case v.Position.IsZero():
		message = p.noDocumentMessage()
	case v.Document.File.Withheld != "": // it opens by itself once the reason has ended
		message = widget.EmptyState(icons.Lock, display.FileStateLabel(v.Document), i18n.Refusal(string(v.Document.File.Withheld)), nil)
	case err != nil:
		again := widget.NewButton(i18n.T("common.retry"), widget.ButtonTinted, p.retry).WithIcon(icons.RefreshCw)
		message = widget.EmptyState(icons.CloudOff, i18n.T("reader.failed"), i18n.ErrorMessage(err), again)
	case p.documents.current() == nil:
		message = widget.EmptyState(icons.FileText, i18n.T("reader.loading"), "", nil)
	default:
		return nil
	}

	return pane.FillScrollWithColumn(p.scroll, pane.ListWidth, message)
}

func (p *pagePlaceholder) noDocumentMessage() fyne.CanvasObject {
	if p.console.isOpen() {
		return p.console.current().Placeholder()
	}
	if p.position.isIndependent() {
		return widget.EmptyState(icons.Lock, i18n.Refusal("not_found"), "", nil)
	}

	v := p.position.current()
	if ended := display.MeetingEndedLabel(v.Phase); ended != "" {
		back := widget.NewButton(display.ReaderBackLabel(p.meetingID), widget.ButtonFilled, p.leaveReader).WithIcon(icons.List)
		return widget.EmptyState(icons.CircleCheck, ended, "", back)
	}

	title := i18n.T("reader.no_document")
	if v.Presenting.Position.IsZero() {
		title = i18n.T("projector.no_page")
	}

	return widget.EmptyState(icons.BookOpen, title, "", nil)
}

func (p *pagePlaceholder) retry() {
	p.documents.forgetFailure()
	p.shell.Redraw()
}

package invitations

import (
	"fmt"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/ui/display"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/protocol"
)

// invitationTextPage shows the text of the invitation. The text comes from the server, so that it always matches the
// PDF.
type invitationTextPage struct {
	*Pages
	document                 pane.Remote[protocol.ReportText]
	lastActionMessage        string // result of the last action
	fingerprintAtLastRequest string // invitationFingerprint at the last request
}

// OpenInvitationText shows the invitation, with buttons to copy it or to download it as a document or calendar entry.
func (inv *Pages) OpenInvitationText() {
	p := &invitationTextPage{Pages: inv}
	inv.host.Push(func() (any, bool) {
		v := inv.meeting.View
		if current := invitationFingerprint(v); v.Exists && current != p.fingerprintAtLastRequest {
			p.fingerprintAtLastRequest = current
			p.load()
		}
		return []any{v.Form, p.text(), device.ErrorCode(p.document.Err), p.lastActionMessage}, v.Exists
	}, p.build)
}

// invitationFingerprint returns a string that changes whenever the invitation text must be fetched again. The string
// includes the connection status. The server's text lacks this device's edits until the server acknowledges them, so
// the text must be fetched again at that point.
func invitationFingerprint(v admin.MeetingEditorView) string {
	parts := []any{v.Status.ConnState, v.Status.PendingCommands, v.Form, v.CancellationReason}
	for _, p := range v.People {
		parts = append(parts, p.Participant)
	}
	for _, i := range v.Items {
		parts = append(parts, i.Number, i.Title, i.ReporterName, i.Unit, i.PlannedTime, i.State, i.Restricted, i.Audience)
	}
	return fmt.Sprintln(parts...)
}

func (p *invitationTextPage) load() {
	p.document.Load(p.host, protocol.GetReportText.At(p.meeting.ID, protocol.ReportInvitation), nil)
}

func (p *invitationTextPage) text() string { return plainText(p.document.Value) }

// nationalHeading follows the issuer on every official document. It cannot be edited, so it is not a passage.
const nationalHeading = "CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM\nĐộc lập - Tự do - Hạnh phúc"

// plainText joins the passages of a document, with a blank line before each section.
func plainText(t protocol.ReportText) string {
	var lines []string
	previousStyle := ""
	for _, passage := range t.Passages {
		text := display.PassageText(passage)
		if text == "" {
			continue
		}
		if previousStyle == "issuer" && passage.Style != "issuer" {
			lines = append(lines, "", nationalHeading, "")
			previousStyle = passage.Style
		}
		if len(lines) > 0 && passage.Style != previousStyle && (stylesThatStartSection[passage.Style] || previousStyle == "title") {
			lines = append(lines, "")
		}
		lines, previousStyle = append(lines, text), passage.Style
	}
	return strings.Join(lines, "\n")
}

// stylesThatStartSection is the set of paragraph styles that begin a new section of the invitation text.
var stylesThatStartSection = map[string]bool{"title": true, "heading": true, "signature": true, "recipients": true}

func (p *invitationTextPage) notify(message string) {
	p.lastActionMessage = message
	p.host.Refresh()
}

func (p *invitationTextPage) build() fyne.CanvasObject {
	title, back := i18n.T("desk.invitation"), p.host.Back
	switch {
	case p.document.Err != nil:
		reason := i18n.ErrorMessage(p.document.Err)
		if device.ErrorCode(p.document.Err) == session.CodeNetwork {
			reason = i18n.T("desk.invitation_offline")
		}
		retry := widget.NewButton(i18n.T("common.retry"), widget.ButtonFilled, func() { p.load(); p.notify("") }).WithIcon(icons.RefreshCw)
		return pane.FormLayout(title, back, pane.FooterWithNotices(widget.NewWrappingRow(theme.Gap, retry)), widget.NewText(i18n.T("reports.text_failed"), widget.StyleHeading), widget.NewText(reason, widget.StyleBody))
	case p.text() == "":
		return pane.FormLayout(title, back, nil, widget.EmptyState(icons.FileText, i18n.T("common.loading"), "", nil))
	}
	var notices []fyne.CanvasObject
	if p.lastActionMessage != "" {
		notices = append(notices, lastActionBanner(p.lastActionMessage))
	}
	return pane.WideLayout(title, back, pane.FooterWithNotices(widget.NewWrappingRow(theme.Gap, p.buttons()...), notices...),
		widget.NewText(i18n.T("desk.invitation_help"), widget.StyleSecondary), widget.NewPanel(widget.NewText(p.text(), widget.StyleBody)))
}

func (p *invitationTextPage) buttons() []fyne.CanvasObject {
	buttons := []fyne.CanvasObject{widget.NewButton(i18n.T("desk.invitation_copy"), widget.ButtonFilled, func() {
		fyne.CurrentApp().Clipboard().SetContent(p.text())
		p.recordDocumentCopy()
		p.notify(i18n.T("desk.copied"))
	}).WithIcon(icons.Copy)}
	if p.host.Save == nil {
		return buttons
	}
	add := func(key string, icon icons.Name, onTapped func()) {
		buttons = append(buttons, widget.NewButton(i18n.T(key), widget.ButtonTinted, onTapped).WithIcon(icon))
	}
	add("reports.pdf", icons.Download, func() { p.downloadInvitationDocument("pdf", p.notify) })
	add("reports.word", icons.Download, func() { p.downloadInvitationDocument("docx", p.notify) })
	if !p.meeting.View.Form.Starts.IsZero() {
		add("desk.invitation_ics", icons.Calendar, func() {
			p.download(protocol.GetMeetingCalendar.At(p.meeting.ID), i18n.T("invitation.file"), func(result string) {
				p.reloadStatus() // the server has recorded the download
				p.notify(result)
			})
		})
	}
	if !p.status.Value.Mail { // otherwise the button is on the e-mail page
		add("emails.phones", icons.Download, func() { p.download(protocol.GetPhoneList.At(p.meeting.ID), i18n.T("emails.phones_file"), p.notify) })
	}
	return buttons
}

// downloadInvitationDocument downloads the invitation as a generated document, for signing or editing.
func (inv *Pages) downloadInvitationDocument(format string, notify func(text string)) {
	inv.recordDocumentCopy()
	inv.download(protocol.GetReport.At(inv.meeting.ID, protocol.ReportInvitation+"."+format), "", notify)
}

// download saves a file on the device, and passes the outcome to notify. An empty name means the server's.
func (inv *Pages) download(request protocol.Request[protocol.File], name string, notify func(text string)) {
	inv.host.Download(request, name, func(err error) {
		if err != nil {
			notify(i18n.ErrorMessage(err))
		} else {
			notify("") // Host.Save has said where the file is
		}
	})
}

// lastActionBanner shows the result of a page's last action, which is either the confirmation of a copy or an error.
func lastActionBanner(message string) fyne.CanvasObject {
	if message == i18n.T("desk.copied") {
		return widget.NewBanner(widget.BannerSuccess, message, "", nil)
	}
	return widget.NewBanner(widget.BannerError, message, "", nil)
}

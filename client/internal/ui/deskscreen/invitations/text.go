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
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/protocol"
)

// invitationTextPage shows the text of the invitation. The text comes from the server, so that it always matches the
// PDF.
type invitationTextPage struct {
	*Pages
	document                 pane.Remote[protocol.ReportText]
	fingerprintAtLastRequest string // invitationFingerprint at the last request
}

// openText shows the invitation, with buttons to copy it or to download it as a document or calendar entry.
func (inv *Pages) openText() {
	p := &invitationTextPage{Pages: inv}
	inv.host.PushPanel(func() (any, bool) {
		v := inv.meeting.View
		if current := invitationFingerprint(v); v.Exists && current != p.fingerprintAtLastRequest {
			p.fingerprintAtLastRequest = current
			p.load()
		}
		return []any{v.Form, p.text(), device.ErrorCode(p.document.Err), inv.meeting.NoticesModel()}, v.Exists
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

func (p *invitationTextPage) build() fyne.CanvasObject {
	title, back := i18n.T("desk.invitation"), p.host.Back
	switch {
	case p.document.Err != nil:
		reason := i18n.ErrorMessage(p.document.Err)
		if device.ErrorCode(p.document.Err) == session.CodeNetwork {
			reason = i18n.T("desk.invitation_offline")
		}
		retry := widget.NewButton(i18n.T("common.retry"), widget.ButtonFilled, p.load).WithIcon(icons.RefreshCw)
		return pane.FormLayout(title, back, widget.DialogButtons(retry), widget.NewText(i18n.T("reports.text_failed"), widget.StyleHeading), widget.NewText(reason, widget.StyleBody))
	case p.text() == "":
		return pane.FormLayout(title, back, nil, widget.EmptyState(icons.FileText, i18n.T("common.loading"), "", nil))
	}
	return pane.WideLayout(title, back, pane.FooterWithNotices(widget.DialogButtons(p.buttons()...), p.meeting.Notices()...),
		widget.NewText(i18n.T("desk.invitation_help"), widget.StyleSecondary), widget.NewPanel(widget.NewText(p.text(), widget.StyleBody)))
}

func (p *invitationTextPage) buttons() (buttons []fyne.CanvasObject) {
	add := func(key string, download func()) {
		if p.host.Save != nil {
			buttons = append(buttons, widget.NewButton(i18n.T(key), widget.ButtonTinted, download).WithIcon(icons.Download))
		}
	}
	for _, format := range []struct{ key, extension string }{{"reports.pdf", ".pdf"}, {"reports.word", ".docx"}} {
		add(format.key, func() {
			p.recordDocumentCopy()
			p.download(protocol.GetReport.At(p.meeting.ID, protocol.ReportInvitation+format.extension), "")
		})
	}
	if !p.meeting.View.Form.Starts.IsZero() {
		add("desk.invitation_ics", func() { p.download(protocol.GetMeetingCalendar.At(p.meeting.ID), i18n.T("invitation.file")) })
	}
	return append(buttons, widget.NewButton(i18n.T("desk.invitation_copy"), widget.ButtonFilled, func() {
		fyne.CurrentApp().Clipboard().SetContent(p.text())
		p.meeting.ShowUndoNotice(i18n.T("desk.copied"))
		p.recordDocumentCopy()
	}).WithIcon(icons.Copy))
}

// download saves a file on the device. An empty name means the server's.
func (inv *Pages) download(request protocol.Request[protocol.File], name string) {
	inv.host.Download(request, name, func(err error) {
		inv.reloadStatus() // the server records some downloads
		inv.meeting.ShowCommandResult(err)
	})
}

package invitations

import (
	"fmt"
	"slices"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// These intervals set how often the status of queued e-mails is fetched. One applies while the e-mail list is open, and
// the other while only the meeting editor is open.
const (
	pollInterval           = 2 * time.Second
	BackgroundPollInterval = 30 * time.Second
)

// ReloadEmailsIfChanged fetches the status again if the meeting changed in a way that concerns the invitees.
func (inv *Pages) ReloadEmailsIfChanged() {
	v := inv.meeting.View
	if !v.Exists || !v.CanEdit || v.Phase == meeting.Draft || v.Phase == meeting.Closed {
		return
	}
	about := fmt.Sprint(v.Form.Title, v.Form.Starts, v.Form.Ends, v.Form.Place, len(v.People), v.Status.ConnState)
	if about != inv.meetingDetailsAtLastRequest {
		inv.meetingDetailsAtLastRequest = about
		inv.requestAndStoreDeliveryStatus(inv.services.RoomAdmin.Invitations)
	}
}

// requestAndStoreDeliveryStatus makes a server request and stores the e-mail delivery status from the response. The
// call argument makes the request; it either fetches the status or sends the invitations.
func (inv *Pages) requestAndStoreDeliveryStatus(call func(meetingID string, done func(protocol.Invitations, error))) {
	h := inv.host
	inv.latestRequestNumber++
	seq := inv.latestRequestNumber
	inv.requestPending, inv.lastErr = true, nil
	call(inv.meeting.ID, func(found protocol.Invitations, err error) {
		h.Lifecycle.RunOnMainThread(func() {
			if seq != inv.latestRequestNumber {
				return
			}
			inv.requestPending, inv.lastErr = false, err
			if err == nil {
				inv.emailDeliveryStatus = found
				inv.schedulePoll(seq)
			}
			h.Refresh()
		})
	})
}

// schedulePoll schedules the next request for the e-mail delivery status. Polling continues only while the editor is
// open and some e-mails are still queued.
func (inv *Pages) schedulePoll(seq int) {
	if inv.countEmails("waiting") == 0 {
		return
	}
	after := BackgroundPollInterval
	if inv.pageOpen {
		after = pollInterval
	}
	time.AfterFunc(after, func() {
		inv.host.Lifecycle.RunOnMainThread(func() {
			if seq == inv.latestRequestNumber && !inv.meeting.IsEditorClosedOrCovered {
				inv.requestAndStoreDeliveryStatus(inv.services.RoomAdmin.Invitations)
			}
		})
	})
}

// deliveryStates lists the delivery states in display order: those that need the secretary's attention come first.
var deliveryStates = []struct {
	key  string
	icon icons.Name
}{{"refused", icons.TriangleAlert}, {"missing", icons.TriangleAlert}, {"due", icons.Send}, {"waiting", icons.Clock}, {"sent", icons.Check}, {"withdrawn", icons.X}}

func deliveryState(invitee protocol.Invitee) string {
	switch {
	case invitee.State == protocol.EmailRefused, invitee.State == protocol.EmailQueued, invitee.State == protocol.EmailWithdrawn:
		return invitee.State
	case invitee.Mail == "" && (invitee.State == "" || invitee.Outdated):
		return "missing"
	case invitee.State == "", invitee.Outdated:
		return "due"
	}
	return invitee.State
}

func (inv *Pages) countEmails(kind string) (n int) {
	for _, p := range inv.emailDeliveryStatus.People {
		if deliveryState(p) == kind {
			n++
		}
	}
	return n
}

// emailSummary returns the delivery status in one line.
func (inv *Pages) emailSummary() string {
	switch {
	case inv.emailDeliveryStatus.Withdrawn:
		return i18n.T("letters.kind.withdrawn")
	case inv.emailDeliveryStatus.Due > 0:
		return i18n.N("letters.due", inv.emailDeliveryStatus.Due)
	}
	var parts []string
	for _, k := range deliveryStates {
		if n := inv.countEmails(k.key); n > 0 {
			parts = append(parts, i18n.T("letters.kind."+k.key)+" "+i18n.FormatNumber(n))
		}
	}
	return i18n.JoinWithDots(parts...)
}

// EmailCard returns the card in the meeting overview that opens the list of invitation e-mails. It returns nil if no
// mail server is configured.
func (inv *Pages) EmailCard() []fyne.CanvasObject {
	if !inv.emailDeliveryStatus.Mail {
		return nil
	}
	return []fyne.CanvasObject{widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.Send}, Title: i18n.T("letters.title"), Subtitle: inv.emailSummary(), ShowChevron: true}, inv.OpenEmails)}
}

// EmailCardModel returns the data that the card depends on.
func (inv *Pages) EmailCardModel() any {
	return []any{inv.emailDeliveryStatus.Mail, inv.emailDeliveryStatus.Due, inv.emailDeliveryStatus.People}
}

// OpenEmails lists who received an e-mail, and who did not and why.
func (inv *Pages) OpenEmails() {
	h := inv.host
	inv.pageOpen = true
	inv.requestAndStoreDeliveryStatus(inv.services.RoomAdmin.Invitations)
	part := pane.NewSpaceFillingComponent()
	refresh := func() bool {
		part.RebuildIfChanged([]any{inv.emailDeliveryStatus, inv.requestPending, device.ErrorCode(inv.lastErr), inv.lastActionMessage, i18n.CurrentLanguage()}, inv.buildEmailPage)
		return inv.meeting.View.Exists
	}
	refresh()
	h.Stack.Push(pane.Page{Object: part.Object(), Refresh: refresh, OnBack: inv.leaveEmailPage})
}

func (inv *Pages) leaveEmailPage() {
	inv.pageOpen, inv.lastActionMessage = false, ""
	inv.host.Back()
}

func (inv *Pages) buildEmailPage() fyne.CanvasObject {
	var objects []fyne.CanvasObject
	if inv.emailDeliveryStatus.Due > 0 || inv.emailDeliveryStatus.Withdrawn { // otherwise the list is enough
		objects = append(objects, widget.NewText(inv.emailSummary(), widget.StyleHeading))
	}
	mailError := inv.mailServerError()
	for _, k := range deliveryStates {
		if n := inv.countEmails(k.key); n > 0 {
			objects = append(objects, form.NewControlLabel(i18n.JoinWithDots(i18n.T("letters.kind."+k.key), i18n.FormatNumber(n))))
		}
		for _, p := range inv.emailDeliveryStatus.People {
			if deliveryState(p) == k.key {
				objects = append(objects, inv.emailRow(p, k.icon, mailError))
			}
		}
	}
	var notices []fyne.CanvasObject
	switch {
	case inv.lastActionMessage != "":
		notices = append(notices, widget.NewBanner(widget.BannerNotice, inv.lastActionMessage, "", nil))
	case inv.lastErr != nil:
		notices = append(notices, widget.NewBanner(widget.BannerError, i18n.ErrorMessage(inv.lastErr), i18n.T("common.retry"), func() { inv.requestAndStoreDeliveryStatus(inv.services.RoomAdmin.Invitations); inv.host.Refresh() }))
	case mailError != "":
		notices = append(notices, widget.NewBanner(widget.BannerOffline, i18n.T("letters.why."+mailError), "", nil))
	}
	buttons := []fyne.CanvasObject{widget.NewButton(i18n.T("letters.copy"), widget.ButtonOutlined, inv.copyInvitationToClipboard).WithIcon(icons.Copy)}
	buttons = append(buttons, inv.retryAllButton()...)
	if inv.emailDeliveryStatus.Due > 0 {
		kind := widget.ButtonFilled
		if inv.emailDeliveryStatus.Withdrawn { // avoid inviting people again by accident
			kind = widget.ButtonOutlined
		}
		send := widget.NewButton(i18n.N("letters.send", inv.emailDeliveryStatus.Due), kind, func() { inv.sendInvitationEmails(protocol.SendInvitations{}) }).WithIcon(icons.Send)
		send.SetEnabled(!inv.requestPending)
		buttons = append(buttons, send)
	}
	return pane.FormLayout(i18n.T("letters.title"), inv.leaveEmailPage, pane.FooterWithNotices(widget.NewWrappingRow(theme.Gap, buttons...), notices...), append(objects, inv.secondaryButtons()...)...)
}

// secondaryButtons returns the rarely used buttons below the list.
func (inv *Pages) secondaryButtons() []fyne.CanvasObject {
	var buttons []fyne.CanvasObject
	if inv.host.Save != nil {
		buttons = append(buttons, widget.NewButton(i18n.T("letters.phones"), widget.ButtonOutlined, inv.downloadPhoneList).WithIcon(icons.Download))
	}
	if !inv.emailDeliveryStatus.Withdrawn && slices.ContainsFunc(inv.emailDeliveryStatus.People, func(p protocol.Invitee) bool {
		return p.State == protocol.EmailSent || p.State == protocol.EmailQueued
	}) {
		withdraw := widget.NewButton(i18n.T("letters.withdraw"), widget.ButtonDestructive, inv.confirmAndWithdrawInvitations).WithIcon(icons.X)
		withdraw.SetEnabled(!inv.requestPending)
		buttons = append(buttons, withdraw)
	}
	if len(buttons) == 0 {
		return nil
	}
	return []fyne.CanvasObject{widget.Divider(), widget.NewWrappingRow(theme.Gap, buttons...)}
}

// mailServerError returns the error code if the office's mail server is failing, or "" otherwise. Such a failure gives
// every queued e-mail the same error code.
func (inv *Pages) mailServerError() string {
	for _, p := range inv.emailDeliveryStatus.People {
		if p.State == protocol.EmailQueued && isMailServerError(p.Code) {
			return p.Code
		}
	}
	return ""
}

// emailRow builds the card that shows the status of one person's invitation e-mail. The card does not repeat mailError,
// the mail server's error, because the page already shows that error once.
func (inv *Pages) emailRow(invitee protocol.Invitee, icon icons.Name, mailError string) fyne.CanvasObject {
	why := deliveryDetails(invitee)
	if invitee.State == protocol.EmailQueued && invitee.Code == mailError {
		why = ""
	}
	data := widget.CardData{Badge: widget.Badge{Icon: icon}, Title: invitee.Name, Subtitle: i18n.Join("\n", i18n.JoinWithDots(invitee.Mail, invitee.Phone), why), Compact: true}
	open := func() { inv.openInviteeDeliveryStatus(invitee.Person) }
	if invitee.Mail == "" {
		if !inv.services.Agenda.Meetings().CanCreate {
			return widget.NewCard(data, nil)
		}
		open = func() { inv.editContact(invitee) }
	}
	data.ShowChevron = true
	return widget.NewCard(data, open)
}

package invitations

import (
	"slices"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/deskscreen/deskui"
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

// isAvailable reports whether the user can send invitations or a cancellation.
func (inv *Pages) isAvailable() bool {
	v := inv.meeting.View
	return v.Exists && (v.CanEdit && v.Phase != meeting.Draft || v.IsSecretary && inv.isCancelled())
}

func (inv *Pages) isCancelled() bool { return inv.meeting.View.CancellationReason != "" }

// ReloadEmailsIfChanged fetches the status again if the meeting changed in a way that concerns the invitees.
func (inv *Pages) ReloadEmailsIfChanged() {
	v := inv.meeting.View
	if !inv.isAvailable() || v.Status.PendingCommands > 0 { // the server does not know this device's changes yet
		return
	}
	about := invitationFingerprint(v)
	if about != inv.meetingDetailsAtLastRequest {
		inv.meetingDetailsAtLastRequest = about
		inv.reloadStatus()
	}
}

// loadStatus sends a request whose reply is the delivery status of the e-mails. onReply may be nil.
func (inv *Pages) loadStatus(request protocol.Request[protocol.Invitations], onReply func(protocol.Invitations)) {
	inv.status.Load(inv.host, request, func(found protocol.Invitations, err error) {
		if err != nil {
			return
		}
		if !inv.status.Value.Mail {
			inv.status.Value.Due = 0
		}
		if inv.schedulePoll(inv.status.Revision); onReply != nil {
			onReply(found)
		}
	})
}

func (inv *Pages) reloadStatus() { inv.loadStatus(protocol.ListInvitations.At(inv.meeting.ID), nil) }

// schedulePoll schedules the next request for the e-mail delivery status. Polling continues only while the editor is
// open and some e-mails are still queued.
func (inv *Pages) schedulePoll(revision int) {
	if inv.countEmails("waiting") == 0 {
		return
	}
	after := BackgroundPollInterval
	if inv.pageOpen {
		after = pollInterval
	}
	time.AfterFunc(after, func() {
		inv.host.Lifecycle.RunOnMainThread(func() {
			if revision == inv.status.Revision && !inv.meeting.IsEditorClosedOrCovered {
				inv.reloadStatus()
			}
		})
	})
}

// deliveryStates lists the delivery states in display order: those that need the secretary's attention come first.
var deliveryStates = []struct {
	key  string
	icon icons.Name
}{{"refused", icons.TriangleAlert}, {"old", icons.TriangleAlert}, {"missing", icons.TriangleAlert}, {"due", icons.Send}, {"waiting", icons.Clock}, {"sent", icons.Check}, {"copied", icons.Copy}, {"withdrawn", icons.X}}

func (inv *Pages) deliveryState(invitee protocol.Invitee) string {
	hasMailServer := inv.status.Value.Mail
	switch {
	case invitee.State == protocol.EmailRefused:
		return invitee.State
	case invitee.Outdated:
		return "old"
	case invitee.State != "":
		return invitee.State
	case invitee.Copy != "" && (!hasMailServer || invitee.Mail == ""):
		return "copied"
	case hasMailServer && invitee.Mail == "":
		return "missing"
	}
	return "due"
}

// stateLabel returns the heading of a delivery state.
func (inv *Pages) stateLabel(state string) string {
	switch {
	case inv.isCancelled() && state == "old":
		return i18n.T("emails.cancel_unknown")
	case inv.isCancelled() && state == protocol.EmailWithdrawn:
		return i18n.T("emails.cancel_sent")
	}
	return i18n.T("emails.kind." + state)
}

// title returns the title of the page that lists the invitees.
func (inv *Pages) title() string {
	if inv.isCancelled() || !inv.status.Value.Mail {
		return i18n.T("emails.notify")
	}
	return i18n.T("emails.title")
}

func (inv *Pages) countEmails(kind string) (n int) {
	for _, p := range inv.status.Value.People {
		if inv.deliveryState(p) == kind {
			n++
		}
	}
	return n
}

// emailSummary returns the delivery status in one line.
func (inv *Pages) emailSummary() string {
	switch old := inv.countEmails("old"); {
	case inv.isCancelled():
	case old > 0 && inv.status.Value.Due > old:
		return i18n.JoinWithDots(i18n.N("emails.old_count", old), i18n.N("emails.due", inv.status.Value.Due))
	case old > 0:
		return i18n.N("emails.old_count", old)
	case inv.status.Value.Withdrawn:
		return i18n.T("emails.kind.withdrawn")
	case inv.status.Value.Due > 0:
		return i18n.N("emails.due", inv.status.Value.Due)
	}
	var parts []string
	for _, k := range deliveryStates {
		if n := inv.countEmails(k.key); n > 0 {
			parts = append(parts, inv.stateLabel(k.key)+" "+i18n.FormatNumber(n))
		}
	}
	return i18n.JoinWithDots(parts...)
}

// EmailCard returns the card in the meeting overview that shows who has been invited, and who holds an old version. It
// returns nil for a draft and after the meeting was held.
func (inv *Pages) EmailCard() []fyne.CanvasObject {
	if !inv.isAvailable() || !inv.status.Value.Mail && len(inv.status.Value.People) == 0 {
		return nil
	}
	return []fyne.CanvasObject{widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icons.Send}, Title: inv.title(), Subtitle: inv.emailSummary(), ShowChevron: true}, inv.OpenEmails)}
}

// EmailCardModel returns the data that the card depends on.
func (inv *Pages) EmailCardModel() any { return []any{inv.status.Value, inv.isAvailable()} }

// OpenEmails lists who received an e-mail, and who did not and why.
func (inv *Pages) OpenEmails() {
	h := inv.host
	inv.pageOpen = true
	inv.reloadStatus()
	part := pane.NewSpaceFillingComponent()
	refresh := func() bool {
		part.RebuildIfChanged([]any{inv.status.Value, inv.isCancelled(), inv.status.IsPending(), device.ErrorCode(inv.status.Err), inv.lastActionMessage, i18n.CurrentLanguage()}, inv.buildEmailPage)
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
	if inv.isCancelled() {
		objects = append(objects, widget.NewText(i18n.T("schedule.cancelled"), widget.StyleHeading))
	} else if inv.status.Value.Due > 0 || inv.status.Value.Withdrawn || inv.countEmails("old") > 0 { // otherwise the list is enough
		objects = append(objects, widget.NewText(inv.emailSummary(), widget.StyleHeading))
	}
	objects = append(objects, inv.outdatedCopyBanners()...)
	mailError := inv.mailServerError()
	for _, k := range deliveryStates {
		if n := inv.countEmails(k.key); n > 0 {
			objects = append(objects, form.NewControlLabel(i18n.JoinWithDots(inv.stateLabel(k.key), i18n.FormatNumber(n))))
		}
		for _, p := range inv.status.Value.People {
			if inv.deliveryState(p) == k.key {
				objects = append(objects, inv.emailRow(p, k.icon, mailError))
			}
		}
	}
	var notices []fyne.CanvasObject
	switch {
	case inv.lastActionMessage != "":
		notices = append(notices, lastActionBanner(inv.lastActionMessage))
	case inv.status.Err != nil:
		notices = append(notices, widget.NewBanner(widget.BannerError, i18n.ErrorMessage(inv.status.Err), i18n.T("common.retry"), inv.reloadStatus))
	case mailError != "":
		notices = append(notices, widget.NewBanner(widget.BannerOffline, i18n.T("emails.why."+mailError), "", nil))
	}
	objects = append(deskui.CardsInTwoColumns(objects...), inv.secondaryButtons()...)
	return pane.WideLayout(inv.title(), inv.leaveEmailPage, pane.FooterWithNotices(widget.NewWrappingRow(theme.Gap, inv.mainButtons()...), notices...), objects...)
}

// mainButtons returns the buttons below the list that copy the short text and send the e-mails that are due.
func (inv *Pages) mainButtons() []fyne.CanvasObject {
	status := inv.status.Value
	buttons := []fyne.CanvasObject{widget.NewButton(i18n.T("emails.copy"), widget.ButtonTinted, func() { inv.copyTextMessage("") }).WithIcon(icons.Copy)}
	buttons = append(buttons, inv.retryAllButton()...)
	if status.Due == 0 {
		return buttons
	}
	label, kind := i18n.N("emails.send", status.Due), widget.ButtonFilled
	if inv.isCancelled() {
		label = i18n.N("emails.send_cancel", status.Due)
	} else if status.Withdrawn { // avoid inviting people again by accident
		kind = widget.ButtonTinted
	}
	send := widget.NewButton(label, kind, func() { inv.sendInvitationEmails(protocol.SendInvitations{}) }).WithIcon(icons.Send)
	send.SetEnabled(!inv.status.IsPending())
	return append(buttons, send)
}

// secondaryButtons returns the rarely used buttons below the list.
func (inv *Pages) secondaryButtons() []fyne.CanvasObject {
	var buttons []fyne.CanvasObject
	if inv.host.Save != nil {
		buttons = append(buttons, widget.NewButton(i18n.T("emails.phones"), widget.ButtonTinted, inv.downloadPhoneList).WithIcon(icons.Download))
	}
	if !inv.status.Value.Withdrawn && !inv.isCancelled() && slices.ContainsFunc(inv.status.Value.People, func(p protocol.Invitee) bool {
		return p.State == protocol.EmailSent || p.State == protocol.EmailWaiting
	}) {
		withdraw := widget.NewButton(i18n.T("emails.withdraw"), widget.ButtonDestructive, inv.confirmAndWithdrawInvitations).WithIcon(icons.X)
		withdraw.SetEnabled(!inv.status.IsPending())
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
	for _, p := range inv.status.Value.People {
		if p.State == protocol.EmailWaiting && isMailServerError(p.Code) {
			return p.Code
		}
	}
	return ""
}

// emailRow builds the card that shows the status of one person's invitation e-mail. The card does not repeat mailError,
// the mail server's error, because the page already shows that error once.
func (inv *Pages) emailRow(invitee protocol.Invitee, icon icons.Name, mailError string) fyne.CanvasObject {
	why := deliveryDetails(invitee)
	if invitee.State == protocol.EmailWaiting && invitee.Code == mailError {
		why = ""
	}
	why = i18n.Join("\n", why, describeHeldVersion(invitee))
	data := widget.CardData{Badge: widget.Badge{Icon: icon}, Title: invitee.Name, Subtitle: i18n.Join("\n", i18n.JoinWithDots(invitee.Mail, invitee.Phone), why), Compact: true}
	open := func() { inv.openInviteeDeliveryStatus(invitee.Person) }
	if inv.deliveryState(invitee) == "missing" && invitee.Text == "" {
		if !inv.services.Agenda.Meetings().CanAdminister {
			return widget.NewCard(data, nil)
		}
		open = func() { inv.editContact(invitee) }
	}
	data.ShowChevron = true
	return widget.NewCard(data, open)
}

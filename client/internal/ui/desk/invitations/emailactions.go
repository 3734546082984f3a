package invitations

import (
	"cmp"
	"slices"
	"strings"

	"fyne.io/fyne/v2"
	"github.com/google/uuid"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/desk/deskui"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/workday"
	"phonghop/shared/protocol"
)

// sendInvitationEmails sends invitation e-mails. The list then shows their delivery status.
func (inv *Pages) sendInvitationEmails(request protocol.SendInvitations) {
	request.ID = cmp.Or(request.ID, uuid.NewString())
	send := func(attachesUnsigned bool) {
		request.AttachUnsigned = attachesUnsigned
		inv.loadStatus(protocol.MailInvitations.With(request, inv.meeting.ID), nil)
	}
	if !inv.status.Value.IsSignedOutdated || request.Withdraw || inv.isCancelled() {
		send(false)
		return
	}

	title := widget.NewText(i18n.T("emails.signed_outdated"), widget.StyleHeading)
	help := widget.NewText(i18n.T("emails.signed_outdated_help"), widget.StyleBody)
	dialog := widget.NewDialog(widget.NewScroll(widget.Column(theme.Gap, title, help)), 640)
	button := func(key string, kind widget.ButtonKind, run func()) fyne.CanvasObject {
		return widget.NewButton(i18n.T(key), kind, func() {
			dialog.Hide()
			run()
		})
	}

	dialog.WithFooter(
		widget.NewButton(i18n.T("common.cancel"), widget.ButtonPlain, dialog.Hide),
		button("emails.send_unsigned", widget.ButtonTinted, func() { send(true) }),
		button("emails.send_without_file", widget.ButtonTinted, func() { send(false) }),
		button("emails.sign_again", widget.ButtonFilled, inv.openDocument),
	).ShowOn(pane.CanvasOf(inv.host.Stack.Object()))
}

// confirmAndWithdrawInvitations withdraws all invitations after a confirmation.
func (inv *Pages) confirmAndWithdrawInvitations() {
	inv.host.Confirm(widget.Confirmation{
		Title:       i18n.T("emails.withdraw_ask"),
		HelpText:    i18n.T("emails.withdraw_help"),
		YesLabel:    i18n.T("emails.withdraw"),
		Destructive: true,
	},
		func() { inv.sendInvitationEmails(protocol.SendInvitations{Withdraw: true}) })
}

// downloadPhoneList saves the participants' phone list on the device.
func (inv *Pages) downloadPhoneList() {
	inv.download(protocol.GetPhoneList.At(inv.meeting.ID), i18n.T("emails.phones_file"))
}

type deliveryModel struct {
	invitee    protocol.Invitee
	commonText string // the short text for an invitee without one of their own
	isPending  bool
	err        error
}

// openInviteeDeliveryStatus shows the delivery status of one person's invitation and the available actions.
func (inv *Pages) openInviteeDeliveryStatus(id meeting.PersonID) {
	var m deliveryModel
	load := func() (any, bool) {
		status := inv.status.Value
		at := slices.IndexFunc(status.People, func(p protocol.Invitee) bool { return p.Person == id })
		if at < 0 {
			return nil, false
		}

		m = deliveryModel{invitee: status.People[at], commonText: status.Text, isPending: inv.status.IsPending(), err: inv.status.Err}
		return m, true
	}

	inv.host.Push(&pane.Page{IsPanel: true, Load: load, Build: func() fyne.CanvasObject { return inv.buildDelivery(m) }})
}

func (inv *Pages) buildDelivery(m deliveryModel) fyne.CanvasObject {
	h := inv.host
	p := m.invitee
	address := p.Mail
	if isNumber(address) {
		address = i18n.T("sms.title")
	}

	objects := []fyne.CanvasObject{
		widget.NewText(p.Name, widget.StyleHeading),
		widget.NewText(i18n.JoinWithDots(address, p.Phone), widget.StyleBody),
		widget.NewText(i18n.Join(". ", inv.stateLabel(p), deliveryDetails(p), describeHeldVersion(p)), widget.StyleBody),
	}
	if p.Code != "" && p.ServerReply != "" && p.Channel != protocol.BySMS {
		objects = append(objects, widget.NewText(i18n.T("emails.server_said", p.ServerReply), widget.StyleSecondary))
	}

	key := "emails.send_one"
	which := protocol.SendInvitations{People: []meeting.PersonID{p.Person}}
	switch {
	case inv.isCancelled():
		key = "emails.send_cancel_one"
	case inv.status.Value.Withdrawn && p.State != "":
		key = "emails.withdraw_again"
		which.Withdraw = true
	case p.State != "":
		key = "emails.send_again"
	}

	again := widget.NewButton(i18n.T(key), widget.ButtonFilled, func() {
		h.Back()
		inv.sendInvitationEmails(which)
	}).WithIcon(icons.Send)
	again.SetEnabled(!m.isPending)

	buttons := []fyne.CanvasObject{widget.NewButton(i18n.T("emails.copy_one"), widget.ButtonTinted, func() {
		h.Back()
		inv.copyTextMessage(p.Person)
	}).WithIcon(icons.Copy)}
	isMailRecipient := p.Mail != "" || p.State != ""
	if inv.isAvailable() && inv.status.Value.Mail && isMailRecipient {
		buttons = append(buttons, again)
	}

	if inv.env.Agenda.Meetings().CanAdminister {
		buttons = append([]fyne.CanvasObject{
			widget.NewButton(i18n.T("emails.contact"), widget.ButtonTinted, func() { inv.editContact(p) }).WithIcon(icons.Pencil),
		}, buttons...)
	}

	var notices []fyne.CanvasObject
	if m.err != nil {
		notices = append(notices, widget.NewBanner(widget.BannerError, i18n.ErrorMessage(m.err), "", nil))
	}

	message := []fyne.CanvasObject{
		widget.NewText(i18n.T("emails.message"), widget.StyleStrong),
		widget.NewText(cmp.Or(p.Text, m.commonText), widget.StyleBody),
	}

	return pane.FormLayout(
		i18n.T("desk.column_delivery"),
		h.Back,
		pane.FooterWithNotices(widget.DialogButtons(buttons...), notices...),
		append(objects, message...)...,
	)
}

// deliveryDetails returns the error or the send time of an invitation e-mail, or "" if there is nothing to add.
func deliveryDetails(invitee protocol.Invitee) string {
	switch {
	case invitee.State == protocol.EmailRefused && (isMailServerError(invitee.Code) || invitee.Code == protocol.MailTryAgainLater):
		return i18n.T("emails.late") // it was retried until it was too late
	case isGatewayFailure(invitee) && invitee.State == protocol.EmailWaiting:
		return i18n.Join(" ", deskui.DescribeSMSFailure(invitee.Code), i18n.T("sms.waiting"))
	case isGatewayFailure(invitee):
		return deskui.DescribeSMSFailure(invitee.Code)
	case invitee.Code != "" && i18n.HasTranslation("emails.why."+invitee.Code):
		return i18n.T("emails.why." + invitee.Code)
	case invitee.Code != "":
		return invitee.ServerReply
	case invitee.State == protocol.EmailSent:
		at := invitee.At.In(workday.VietnamTimeZone)
		return i18n.T("emails.at", datefmt.Time(at), datefmt.Date(at))
	}

	return ""
}

// isNumber reports whether Invitee.Mail is a number for SMS.
func isNumber(address string) bool { return address != "" && !strings.Contains(address, "@") }

func isGatewayFailure(p protocol.Invitee) bool {
	return p.Channel == protocol.BySMS && p.Code != "" && p.Code != protocol.MailHeld && p.Code != protocol.MailDiscarded
}

// isMailServerError reports whether code indicates a problem with the office's own mail server.
func isMailServerError(code string) bool {
	return slices.Contains(
		[]string{protocol.MailNoServer, protocol.MailSignInFailed, protocol.MailSenderRejected, protocol.MailCertificateUntrusted,
			protocol.MailNoEncryption, protocol.MailGreetingRejected, protocol.MailNotPermitted, protocol.MailHeld},
		code,
	)
}

// editContact fetches a person's current contact details and then opens the form that edits them. It does not use the
// address in the invitee list, because that may be the outdated address to which an earlier e-mail was sent.
func (inv *Pages) editContact(invitee protocol.Invitee) {
	inv.latestContactEditNumber++
	seq := inv.latestContactEditNumber
	pane.Fetch(inv.host, protocol.ListContacts.At(), func(found protocol.Contacts, err error) {
		if seq != inv.latestContactEditNumber || !inv.isShown {
			return
		}
		inv.status.Err = err
		if err == nil {
			inv.openContactForm(invitee, found.Contacts[invitee.Person])
		}
		inv.host.Refresh()
	})
}

func (inv *Pages) openContactForm(invitee protocol.Invitee, current roster.Contact) {
	h := inv.host
	f := form.New(h, "contact", string(invitee.Person))
	mail, phone := deskui.AddContactInputs(f, current)
	f.Save = func() error {
		contact := roster.Contact{Mail: mail.Value(), Phone: phone.Value()}
		h.Send(protocol.SaveContact.With(contact, string(invitee.Person)).Call, f.BeginRequest(inv.reloadStatus))
		return nil
	}

	f.Open(i18n.T("emails.contact"), i18n.T("common.save"), widget.NewText(invitee.Name, widget.StyleHeading), mail.Field, phone.Field)
}

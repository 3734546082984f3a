package deskscreen

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/workday"
	"phonghop/shared/protocol"
)

// send sends invitation e-mails. The list then shows their delivery status.
func (l *invitationEmails) send(which protocol.SendInvitations) {
	l.notice = ""
	l.request(func(id string, done func(protocol.Invitations, string)) {
		l.desk.screen.actions.SendInvitations(id, which, done)
	})
	l.desk.screen.Refresh()
}

// withdraw withdraws all invitations after a confirmation.
func (l *invitationEmails) withdraw() {
	l.desk.screen.confirm(widget.Confirmation{Title: i18n.T("letters.withdraw_ask"), Help: i18n.T("letters.withdraw_help"), Yes: i18n.T("letters.withdraw"), No: i18n.T("common.cancel"), Destructive: true},
		func() { l.send(protocol.SendInvitations{Withdraw: true}) })
}

// copyText copies the chat version of the invitation to the clipboard.
func (l *invitationEmails) copyText() {
	fyne.CurrentApp().Clipboard().SetContent(l.status.Text)
	l.setNotice(i18n.T("desk.copied"))
}

func (l *invitationEmails) setNotice(what string) {
	l.notice = what
	l.desk.screen.Refresh()
}

// downloadPhoneList saves the participants' phone list on the device.
func (l *invitationEmails) downloadPhoneList() {
	l.desk.downloadFile(i18n.T("letters.phones_file"), l.desk.screen.actions.PhoneList, l.setNotice)
}

// openPerson shows the delivery status of one person's invitation and the available actions.
func (l *invitationEmails) openPerson(id meeting.PersonID) {
	s := l.desk.screen
	find := func() (protocol.Invitee, bool) {
		n := slices.IndexFunc(l.status.People, func(p protocol.Invitee) bool { return p.Person == id })
		if n < 0 {
			return protocol.Invitee{}, false
		}
		return l.status.People[n], true
	}
	s.push(func() (any, bool) { p, ok := find(); return []any{p, l.pending, l.refusalCode}, ok }, func() fyne.CanvasObject {
		p, _ := find()
		objects := []fyne.CanvasObject{widget.NewText(p.Name, widget.StyleHeading), widget.NewText(joinWithDot(p.Mail, p.Phone), widget.StyleBody),
			widget.NewText(joinNonEmpty(". ", i18n.T("letters.kind."+deliveryState(p)), deliveryDetails(p)), widget.StyleBody)}
		if p.Code != "" && p.ServerReply != "" {
			objects = append(objects, widget.NewText(i18n.T("letters.server_said", p.ServerReply), widget.StyleSecondary))
		}
		word, which := "letters.send_one", protocol.SendInvitations{People: []meeting.PersonID{id}}
		switch {
		case l.status.Withdrawn && p.State != "":
			word, which.Withdraw = "letters.withdraw_again", true
		case p.State != "":
			word = "letters.send_again"
		}
		again := widget.NewButton(i18n.T(word), widget.Filled, func() { s.back(); l.send(which) }).WithIcon(icons.Send)
		again.SetEnabled(!l.pending)
		buttons := []fyne.CanvasObject{again}
		if s.actions.Meetings().CanCreate { // room administrators only
			buttons = append([]fyne.CanvasObject{widget.NewButton(i18n.T("letters.contact"), widget.Outlined, func() { l.editContact(p) }).WithIcon(icons.Pencil)}, buttons...)
		}
		var notices []fyne.CanvasObject
		if l.refusalCode != "" {
			notices = append(notices, widget.NewBanner(widget.BannerError, i18n.Refusal(l.refusalCode), "", nil))
		}
		return pane.FormLayout(i18n.T("letters.title"), s.back, pane.Footer(widget.Flow(theme.Gap, buttons...), notices...), objects...)
	})
}

// deliveryDetails returns the error or the send time of an invitation e-mail, or "" if there is nothing to add.
func deliveryDetails(p protocol.Invitee) string {
	switch {
	case p.State == protocol.EmailRefused && (isMailServerError(p.Code) || p.Code == protocol.MailLater):
		return i18n.T("letters.late") // it was retried until it was too late
	case p.Code != "" && i18n.Has("letters.why."+p.Code):
		return i18n.T("letters.why." + p.Code)
	case p.Code != "":
		return p.ServerReply
	case p.Outdated:
		return i18n.T("letters.old")
	case p.State == protocol.EmailSent:
		at := p.At.In(workday.Zone)
		return i18n.T("letters.at", i18n.Clock(at), i18n.ShortDate(at))
	}
	return ""
}

// isMailServerError reports whether code indicates a problem with the office's own mail server.
func isMailServerError(code string) bool {
	return slices.Contains([]string{protocol.MailNoServer, protocol.MailSignIn, protocol.MailSender, protocol.MailCertificate}, code)
}

// editContact fetches a person's current contact details and then opens the form for them. The list itself may show
// the outdated address of an earlier e-mail.
func (l *invitationEmails) editContact(p protocol.Invitee) {
	l.editSeq++
	now := l.editSeq
	l.desk.screen.fetchContacts(func(code string) {
		if now != l.editSeq || !l.pageOpen {
			return
		}
		if l.refusalCode = code; code == "" {
			l.openContact(p, l.desk.screen.contacts[p.Person])
		}
	})
}

func (l *invitationEmails) openContact(p protocol.Invitee, had roster.Contact) {
	s := l.desk.screen
	f := newForm(s, "contact", string(p.Person))
	mail, phone := f.addContactInputs(had)
	f.save = func() string {
		s.actions.SetContact(p.Person, roster.Contact{Mail: mail.value(), Phone: phone.value()}, s.formCallback(f, func() { l.request(s.actions.Invitations) }))
		return ""
	}
	f.open(i18n.T("letters.contact"), i18n.T("common.save"), widget.NewText(p.Name, widget.StyleHeading), mail.field, phone.field)
}

// addContactInputs adds the e-mail and phone fields to the form.
func (f *form) addContactInputs(c roster.Contact) (mail, phone *formInput) {
	mail = f.addInput(i18n.T("letters.mail"), "", c.Mail, false, roster.MaxMail)
	phone = f.addInput(i18n.T("letters.phone"), "", c.Phone, false, 2*roster.MaxPhone)
	check := func(bad string, of func(string) roster.Contact) func(string) string {
		return func(typedText string) string {
			if _, err := of(typedText).Normalize(); err != nil {
				return i18n.T(bad)
			}
			return ""
		}
	}
	mail.validate = check("letters.bad_mail", func(typedText string) roster.Contact { return roster.Contact{Mail: typedText} })
	phone.validate = check("letters.bad_phone", func(typedText string) roster.Contact { return roster.Contact{Phone: typedText} })
	return mail, phone
}

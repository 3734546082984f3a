package deskscreen

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/ui/pane"
	"phonghop/client/internal/ui/theme"
	"phonghop/client/internal/ui/widget"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/meeting"
	"phonghop/shared/protocol"
	"phonghop/shared/roster"
	"phonghop/shared/workday"
)

// send has letters sent; the list shows what becomes of them.
func (l *letters) send(which protocol.SendInvitations) {
	l.said = ""
	l.ask(func(id string, done func(protocol.Invitations, string)) {
		l.desk.screen.actions.SendInvitations(id, which, done)
	})
	l.desk.screen.Refresh()
}

// withdraw takes all invitations back, once that was asked.
func (l *letters) withdraw() {
	l.desk.screen.ask(widget.Confirmation{Title: words.T("letters.withdraw_ask"), Help: words.T("letters.withdraw_help"), Yes: words.T("letters.withdraw"), No: words.T("common.cancel"), Destructive: true},
		func() { l.send(protocol.SendInvitations{Withdraw: true}) })
}

// copy puts the invitation for chats on the clipboard.
func (l *letters) copy() {
	fyne.CurrentApp().Clipboard().SetContent(l.found.Text)
	l.tell(words.T("desk.copied"))
}

func (l *letters) tell(what string) {
	l.said = what
	l.desk.screen.Refresh()
}

// savePhones keeps the list by which people are called on the device.
func (l *letters) savePhones() {
	l.desk.saveFile(words.T("letters.phones_file"), l.desk.screen.actions.PhoneList, l.tell)
}

// openPerson shows what one person has of the invitation, and what can be done about it.
func (l *letters) openPerson(id meeting.PersonID) {
	s := l.desk.screen
	find := func() (protocol.Invitee, bool) {
		n := slices.IndexFunc(l.found.People, func(p protocol.Invitee) bool { return p.Person == id })
		if n < 0 {
			return protocol.Invitee{}, false
		}
		return l.found.People[n], true
	}
	s.push(func() (any, bool) { p, ok := find(); return []any{p, l.under, l.failed}, ok }, func() fyne.CanvasObject {
		p, _ := find()
		objects := []fyne.CanvasObject{widget.NewText(p.Name, widget.StyleHeading), widget.NewText(joined(p.Mail, p.Phone), widget.StyleBody),
			widget.NewText(joinedBy(". ", words.T("letters.kind."+kindOf(p)), whyOf(p)), widget.StyleBody)}
		if p.Code != "" && p.ServerReply != "" {
			objects = append(objects, widget.NewText(words.T("letters.server_said", p.ServerReply), widget.StyleSecondary))
		}
		word, which := "letters.send_one", protocol.SendInvitations{People: []meeting.PersonID{id}}
		switch {
		case l.found.Withdrawn && p.State != "":
			word, which.Withdraw = "letters.withdraw_again", true
		case p.State != "":
			word = "letters.send_again"
		}
		again := widget.NewButton(words.T(word), widget.Filled, func() { s.back(); l.send(which) }).WithIcon(icons.Send)
		again.SetEnabled(!l.under)
		buttons := []fyne.CanvasObject{again}
		if s.actions.Meetings().CanCreate { // who keeps the room
			buttons = append([]fyne.CanvasObject{widget.NewButton(words.T("letters.contact"), widget.Outlined, func() { l.editContact(p) }).WithIcon(icons.Pencil)}, buttons...)
		}
		var notices []fyne.CanvasObject
		if l.failed != "" {
			notices = append(notices, widget.NewBanner(widget.BannerError, words.Refusal(l.failed), "", nil))
		}
		return pane.FormLayout(words.T("letters.title"), s.back, pane.Footer(widget.Flow(theme.Gap, buttons...), notices...), objects...)
	})
}

// whyOf says what became of a letter where that is not all well.
func whyOf(p protocol.Invitee) string {
	switch {
	case p.State == protocol.EmailRefused && (ofTheOffice(p.Code) || p.Code == protocol.MailLater):
		return words.T("letters.late") // until then it was tried again
	case p.Code != "" && words.Has("letters.why."+p.Code):
		return words.T("letters.why." + p.Code)
	case p.Code != "":
		return p.ServerReply
	case p.Outdated:
		return words.T("letters.old")
	case p.State == protocol.EmailSent:
		at := p.At.In(workday.Zone)
		return words.T("letters.at", words.Clock(at), words.ShortDate(at))
	}
	return ""
}

// ofTheOffice tells whether something is the matter with the office's own mail server.
func ofTheOffice(code string) bool {
	return slices.Contains([]string{protocol.MailNoServer, protocol.MailSignIn, protocol.MailSender, protocol.MailCertificate}, code)
}

// editContact asks how somebody is reached outside the room, once it is known what holds now: the list may have the address
// of an old letter.
func (l *letters) editContact(p protocol.Invitee) {
	l.edits++
	now := l.edits
	l.desk.screen.askContacts(func(code string) {
		if now != l.edits || !l.open {
			return
		}
		if l.failed = code; code == "" {
			l.openContact(p, l.desk.screen.contacts[p.Person])
		}
	})
}

func (l *letters) openContact(p protocol.Invitee, had roster.Contact) {
	s := l.desk.screen
	f := newForm(s, "contact", string(p.Person))
	mail, phone := f.contact(had)
	f.save = func() string {
		s.actions.SetContact(p.Person, roster.Contact{Mail: mail.value(), Phone: phone.value()}, s.answer(f, func() { l.ask(s.actions.Invitations) }))
		return ""
	}
	f.open(words.T("letters.contact"), words.T("common.save"), widget.NewText(p.Name, widget.StyleHeading), mail.field, phone.field)
}

// contact adds the fields of how somebody is reached.
func (f *form) contact(c roster.Contact) (mail, phone *input) {
	mail = f.line(words.T("letters.mail"), "", c.Mail, false, roster.MaxMail)
	phone = f.line(words.T("letters.phone"), "", c.Phone, false, 2*roster.MaxPhone)
	check := func(bad string, of func(string) roster.Contact) func(string) string {
		return func(typed string) string {
			if _, err := of(typed).Normalize(); err != nil {
				return words.T(bad)
			}
			return ""
		}
	}
	mail.check = check("letters.bad_mail", func(typed string) roster.Contact { return roster.Contact{Mail: typed} })
	phone.check = check("letters.bad_phone", func(typed string) roster.Contact { return roster.Contact{Phone: typed} })
	return mail, phone
}

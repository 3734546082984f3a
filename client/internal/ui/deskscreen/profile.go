package deskscreen

import (
	"maps"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
)

// profile is a person on the roster together with their contact details.
type profile struct {
	person  roster.Person
	contact roster.Contact
}

func mergeProfile(now, from, to profile, ifUnchanged bool) profile {
	now.person = mergePerson(now.person, from.person, to.person, ifUnchanged)
	mergeField(&now.contact.Mail, from.contact.Mail, to.contact.Mail, ifUnchanged)
	mergeField(&now.contact.Phone, from.contact.Phone, to.contact.Phone, ifUnchanged)
	return now
}

// fetchContacts loads the contact details of the roster and calls then with the refusal code.
func (s *Screen) fetchContacts(then func(code string)) {
	s.actions.Contacts(func(found map[meeting.PersonID]roster.Contact, code string) {
		s.lifecycle.Post(func() {
			if code == "" {
				s.contacts = map[meeting.PersonID]roster.Contact{} // non-nil even if nobody has contact details
				maps.Copy(s.contacts, found)
			}
			then(code)
			s.Refresh()
		})
	})
}

// saveProfile sends the parts of want that differ from the stored profile.
func (s *Screen) saveProfile(want profile, done func(code string)) {
	now, there := s.profile(want.person.ID)
	contact := func(code string) { // runs on any goroutine, possibly after the desk was closed
		if code != "" || want.contact == now.contact {
			done(code)
			return
		}
		s.setContact(want.person.ID, want.contact, done)
	}
	if there && want.person == now.person {
		contact("")
		return
	}
	s.actions.SetPerson(want.person, contact)
}

// setContact saves a person's contact details on the server.
func (s *Screen) setContact(id meeting.PersonID, to roster.Contact, done func(code string)) {
	s.actions.SetContact(id, to, s.lifecycle.Callback(func(code string) {
		if code == "" && s.contacts != nil {
			s.contacts[id] = to
		}
		done(code)
	}))
}

func (s *Screen) profile(id meeting.PersonID) (profile, bool) {
	p, ok := s.rosterPerson(id)
	return profile{personOf(p), s.contacts[id]}, ok
}

// contact returns the normalised contact details from the fields.
func (x *personFields) contact() roster.Contact {
	c, _ := roster.Contact{Mail: x.mail.value(), Phone: x.phone.value()}.Normalize()
	return c
}

// validValues returns the values of the valid fields, and the values from base for the others.
func (x *personFields) validValues(base profile) profile {
	p := x.read(base.person.ID)
	p.Name, p.Position, p.Unit = x.name.valueOr(base.person.Name), x.position.valueOr(base.person.Position), x.unit.valueOr(base.person.Unit)
	if x.order.errorText() != "" {
		p.Order = base.person.Order
	}
	out := profile{person: p, contact: base.contact}
	if !x.contactSection.Hidden {
		c, _ := roster.Contact{Phone: x.phone.valueOr(base.contact.Phone)}.Normalize()
		out.contact = roster.Contact{Mail: x.mail.valueOr(base.contact.Mail), Phone: c.Phone}
	}
	return out
}

// applyRemote shows other users' changes in the fields that this user has not edited.
func (x *personFields) applyRemote(base, now profile, known bool) {
	edited := x.read(base.person.ID)
	x.name.applyRemote(base.person.Name, now.person.Name)
	x.position.applyRemote(base.person.Position, now.person.Position)
	x.unit.applyRemote(base.person.Unit, now.person.Unit)
	x.order.applyRemote(orderText(base.person.Order), orderText(now.person.Order))
	x.mail.applyRemote(base.contact.Mail, now.contact.Mail)
	x.phone.applyRemote(base.contact.Phone, now.contact.Phone)
	shown := mergePerson(edited, base.person, now.person, true)
	x.kind.set(map[bool]int{true: 1}[shown.Kind == roster.KindProjector], true)
	x.adminRight.set(0, shown.Admin)
	if x.updateVisibility(known) {
		x.form.refresh()
	}
}

// editPerson opens the autosaving form of a person on the roster.
func (s *Screen) editPerson(p device.PersonRow) {
	x := newPersonFields(s, p)
	e := &roomEditSession[profile]{screen: s, base: profile{personOf(p), s.contacts[p.ID]}, merge: mergeProfile,
		current:  func() (profile, bool) { return s.profile(p.ID) },
		set:      s.saveProfile,
		describe: func() string { return i18n.T("desk.did_room_person", x.name.value()) }}
	x.form.autosaveAsync = func(done func(string)) bool { return e.send(x.validValues(e.base), done) }
	x.form.onModelChange = func() {
		if now, ok := e.current(); ok {
			x.applyRemote(e.base, now, s.contacts != nil)
			e.base = now
		}
	}
	x.form.open(i18n.T("common.edit"), i18n.T("common.done"), x.objects()...)
}

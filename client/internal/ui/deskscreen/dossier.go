package deskscreen

import (
	"maps"

	"phonghop/client/internal/device"
	"phonghop/client/internal/ui/words"
	"phonghop/shared/meeting"
	"phonghop/shared/roster"
)

// dossier is a person of the room, and how he is reached outside it.
type dossier struct {
	person  roster.Person
	contact roster.Contact
}

func mergedDossier(now, from, to dossier, careful bool) dossier {
	now.person = mergedPerson(now.person, from.person, to.person, careful)
	merge(&now.contact.Mail, from.contact.Mail, to.contact.Mail, careful)
	merge(&now.contact.Phone, from.contact.Phone, to.contact.Phone, careful)
	return now
}

// askContacts fetches how the room's people are reached; then gets the refusal code.
func (s *Screen) askContacts(then func(code string)) {
	s.actions.Contacts(func(found map[meeting.PersonID]roster.Contact, code string) {
		s.life.Post(func() {
			if code == "" {
				s.contacts = map[meeting.PersonID]roster.Contact{} // also where nobody has one
				maps.Copy(s.contacts, found)
			}
			then(code)
			s.Refresh()
		})
	})
}

// setDossier has the server keep what differs from what it has.
func (s *Screen) setDossier(want dossier, done func(code string)) {
	now, there := s.dossier(want.person.ID)
	contact := func(code string) { // on any goroutine, and also when the desk has been left meanwhile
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

// setContact has the server keep how somebody is reached.
func (s *Screen) setContact(id meeting.PersonID, to roster.Contact, done func(code string)) {
	s.actions.SetContact(id, to, s.life.Callback(func(code string) {
		if code == "" && s.contacts != nil {
			s.contacts[id] = to
		}
		done(code)
	}))
}

func (s *Screen) dossier(id meeting.PersonID) (dossier, bool) {
	p, ok := s.rosterPerson(id)
	return dossier{personOf(p), s.contacts[id]}, ok
}

// contact is what stands in its fields, as it is kept.
func (x *personFields) contact() roster.Contact {
	c, _ := roster.Contact{Mail: x.mail.value(), Phone: x.phone.value()}.Normalize()
	return c
}

// kept is what can be saved; in place of the rest it has what was there before.
func (x *personFields) kept(base dossier) dossier {
	p := x.read(base.person.ID)
	p.Name, p.Position, p.Unit = x.name.kept(base.person.Name), x.position.kept(base.person.Position), x.unit.kept(base.person.Unit)
	if x.order.problem() != "" {
		p.Order = base.person.Order
	}
	out := dossier{person: p, contact: base.contact}
	if !x.reach.Hidden {
		c, _ := roster.Contact{Phone: x.phone.kept(base.contact.Phone)}.Normalize()
		out.contact = roster.Contact{Mail: x.mail.kept(base.contact.Mail), Phone: c.Phone}
	}
	return out
}

// follow shows what somebody else has changed in the fields that this person has not.
func (x *personFields) follow(base, now dossier, known bool) {
	mine := x.read(base.person.ID)
	x.name.follow(base.person.Name, now.person.Name)
	x.position.follow(base.person.Position, now.person.Position)
	x.unit.follow(base.person.Unit, now.person.Unit)
	x.order.follow(orderText(base.person.Order), orderText(now.person.Order))
	x.mail.follow(base.contact.Mail, now.contact.Mail)
	x.phone.follow(base.contact.Phone, now.contact.Phone)
	shown := mergedPerson(mine, base.person, now.person, true)
	x.kind.choose(map[bool]int{true: 1}[shown.Kind == roster.KindProjector], true)
	x.desk.choose(0, shown.Admin)
	if x.fit(known) {
		x.form.refresh()
	}
}

// editPerson opens the fields of a person of the room, each of which saves itself.
func (s *Screen) editPerson(p device.PersonRow) {
	x := newPersonFields(s, p)
	e := &roomEdit[dossier]{screen: s, base: dossier{personOf(p), s.contacts[p.ID]}, merged: mergedDossier,
		now:  func() (dossier, bool) { return s.dossier(p.ID) },
		set:  s.setDossier,
		what: func() string { return words.T("desk.did_room_person", x.name.value()) }}
	x.form.send = func(done func(string)) bool { return e.send(x.kept(e.base), done) }
	x.form.watch = func() {
		if now, ok := e.now(); ok {
			x.follow(e.base, now, s.contacts != nil)
			e.base = now
		}
	}
	x.form.open(words.T("common.edit"), words.T("common.done"), x.objects()...)
}

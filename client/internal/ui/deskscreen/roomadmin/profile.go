package roomadmin

import (
	"maps"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/kit/form"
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
	form.MergeField(&now.contact.Mail, from.contact.Mail, to.contact.Mail, ifUnchanged)
	form.MergeField(&now.contact.Phone, from.contact.Phone, to.contact.Phone, ifUnchanged)
	return now
}

// fetchContacts loads the contact details of the roster and calls then with the error.
func (rp *Pages) fetchContacts(then func(error)) {
	rp.services.RoomAdmin.Contacts(func(found map[meeting.PersonID]roster.Contact, err error) {
		rp.host.Lifecycle.Post(func() {
			if err == nil {
				rp.contacts = map[meeting.PersonID]roster.Contact{} // non-nil even if nobody has contact details
				maps.Copy(rp.contacts, found)
			}
			then(err)
			rp.host.Refresh()
		})
	})
}

// saveProfile sends the parts of want that differ from the stored profile.
func (rp *Pages) saveProfile(want profile, done func(error)) {
	now, exists := rp.profile(want.person.ID)
	contact := func(err error) { // runs on any goroutine, possibly after the screen was closed
		if err != nil || want.contact == now.contact {
			done(err)
			return
		}
		rp.setContact(want.person.ID, want.contact, done)
	}
	if exists && want.person == now.person {
		contact(nil)
		return
	}
	rp.services.RoomAdmin.SetPerson(want.person, contact)
}

// setContact saves a person's contact details on the server.
func (rp *Pages) setContact(id meeting.PersonID, to roster.Contact, done func(error)) {
	rp.services.RoomAdmin.SetContact(id, to, rp.host.Lifecycle.Callback(func(err error) {
		if err == nil && rp.contacts != nil {
			rp.contacts[id] = to
		}
		done(err)
	}))
}

func (rp *Pages) profile(id meeting.PersonID) (profile, bool) {
	p, ok := rp.roster().Person(id)
	return profile{personOf(p), rp.contacts[id]}, ok
}

// contact returns the normalised contact details from the fields.
func (x *personFields) contact() roster.Contact {
	c, _ := roster.Contact{Mail: x.mail.Value(), Phone: x.phone.Value()}.Normalize()
	return c
}

// validValues returns the values of the valid fields, and the values from base for the others.
func (x *personFields) validValues(base profile) profile {
	p := x.read(base.person.ID)
	p.Name, p.Position, p.Unit = x.name.ValueOr(base.person.Name), x.position.ValueOr(base.person.Position), x.unit.ValueOr(base.person.Unit)
	if x.order.ErrorText() != "" {
		p.Order = base.person.Order
	}
	out := profile{person: p, contact: base.contact}
	if !x.contactSection.Hidden {
		c, _ := roster.Contact{Phone: x.phone.ValueOr(base.contact.Phone)}.Normalize()
		out.contact = roster.Contact{Mail: x.mail.ValueOr(base.contact.Mail), Phone: c.Phone}
	}
	return out
}

// applyRemote shows other users' changes in the fields that this user has not edited.
func (x *personFields) applyRemote(base, now profile, known bool) {
	edited := x.read(base.person.ID)
	x.name.ApplyRemote(base.person.Name, now.person.Name)
	x.position.ApplyRemote(base.person.Position, now.person.Position)
	x.unit.ApplyRemote(base.person.Unit, now.person.Unit)
	x.order.ApplyRemote(orderText(base.person.Order), orderText(now.person.Order))
	x.mail.ApplyRemote(base.contact.Mail, now.contact.Mail)
	x.phone.ApplyRemote(base.contact.Phone, now.contact.Phone)
	shown := mergePerson(edited, base.person, now.person, true)
	x.kind.Set(map[bool]int{true: 1}[shown.Kind == roster.KindProjector], true)
	x.adminRight.Set(0, shown.Admin)
	if x.updateVisibility(known) {
		x.form.Refresh()
	}
}

// editPerson opens the autosaving form of a person on the roster.
func (rp *Pages) editPerson(p device.PersonRow) {
	x := newPersonFields(rp, p)
	e := &formEdit[profile]{pages: rp, base: profile{personOf(p), rp.contacts[p.ID]}, merge: mergeProfile,
		current:  func() (profile, bool) { return rp.profile(p.ID) },
		set:      rp.saveProfile,
		describe: func() string { return i18n.T("desk.did_room_person", x.name.Value()) }}
	x.form.AutosaveAsync = func(done func(error)) bool { return e.send(x.validValues(e.base), done) }
	x.form.OnModelChange = func() {
		if now, ok := e.current(); ok {
			x.applyRemote(e.base, now, rp.contacts != nil)
			e.base = now
		}
	}
	x.form.Open(i18n.T("common.edit"), i18n.T("common.done"), x.objects()...)
}

func mergePerson(now, from, to roster.Person, ifUnchanged bool) roster.Person {
	form.MergeField(&now.Name, from.Name, to.Name, ifUnchanged)
	form.MergeField(&now.Position, from.Position, to.Position, ifUnchanged)
	form.MergeField(&now.Unit, from.Unit, to.Unit, ifUnchanged)
	form.MergeField(&now.Order, from.Order, to.Order, ifUnchanged)
	form.MergeField(&now.Kind, from.Kind, to.Kind, ifUnchanged)
	form.MergeField(&now.Admin, from.Admin, to.Admin, ifUnchanged)
	return now
}

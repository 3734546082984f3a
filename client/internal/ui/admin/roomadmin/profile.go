package roomadmin

import (
	"maps"
	"slices"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/admin/section"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// profile is a person on the roster together with their contact details.
type profile struct {
	person  roster.Person
	contact roster.Contact
}

func mergeProfile(current, from, to profile, ifUnchanged bool) profile {
	current.person = mergePerson(current.person, from.person, to.person, ifUnchanged)
	form.MergeField(&current.contact.Mail, from.contact.Mail, to.contact.Mail, ifUnchanged)
	form.MergeField(&current.contact.Phone, from.contact.Phone, to.contact.Phone, ifUnchanged)
	return current
}

// fetchContacts loads the contact details of the roster and calls done with the error.
func (rp *Pages) fetchContacts(done func(error)) {
	pane.Fetch(rp.host, protocol.ListContacts.At(), func(found protocol.Contacts, err error) {
		if err == nil {
			rp.contactsByPerson = map[meeting.PersonID]roster.Contact{} // non-nil even if nobody has contact details
			maps.Copy(rp.contactsByPerson, found.Contacts)
			rp.homeRooms = found.HomeRooms
			rp.contactsVersion++
		}
		done(err)
		rp.host.Refresh()
	})
}

// saveProfile saves the wanted profile of a person. It sends to the server only the parts that differ from the stored
// profile.
func (rp *Pages) saveProfile(want profile, done func(error)) {
	now, exists := rp.findPersonWithContact(want.person.ID)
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

	rp.host.Server.Send(protocol.SavePerson.With(want.person.WithExplicitRoles(), string(want.person.ID)).Call, nil, contact)
}

// setContact saves a person's contact details on the server.
func (rp *Pages) setContact(id meeting.PersonID, contact roster.Contact, done func(error)) {
	rp.host.Send(protocol.SaveContact.With(contact, string(id)).Call, func(err error) {
		if err == nil && rp.contactsByPerson != nil {
			rp.contactsByPerson[id] = contact
			rp.contactsVersion++
		}
		done(err)
	})
}

func (rp *Pages) findPersonWithContact(id meeting.PersonID) (profile, bool) {
	p, ok := rp.roster().Person(id)
	return profile{p.Person(), rp.contactsByPerson[id]}, ok
}

// contact returns the normalised contact details from the fields.
func (x *personFields) contact() roster.Contact {
	c, _ := roster.Contact{Mail: x.mail.Value(), Phone: x.phone.Value()}.Normalize()
	return c
}

// readValidValues returns the form's values. For each field with invalid input, it uses the value from base.
func (x *personFields) readValidValues(base profile) profile {
	p := x.readPerson(base.person.ID)
	p.Name = base.person.Name
	p.Position = x.position.ValueOr(base.person.Position)
	p.Unit = x.unit.ValueOr(base.person.Unit)

	if x.sortOrder.ErrorText() != "" {
		p.Order = base.person.Order
	}
	if x.lastDay.ErrorText() != "" || !p.IsOutsider() {
		p.Until = base.person.Until
	}

	out := profile{person: p, contact: base.contact}
	if !x.contactSection.Hidden {
		c, _ := roster.Contact{Phone: x.phone.ValueOr(base.contact.Phone)}.Normalize()
		out.contact = roster.Contact{Mail: x.mail.ValueOr(base.contact.Mail), Phone: c.Phone}
	}

	return out
}

// applyRemoteChanges shows other users' changes in the fields that this user has not edited.
func (x *personFields) applyRemoteChanges(base, current profile, contactsLoaded bool) {
	edited := x.readPerson(base.person.ID)
	x.name.ApplyRemoteChange(base.person.Name, current.person.Name)
	x.position.ApplyRemoteChange(base.person.Position, current.person.Position)
	x.unit.ApplyRemoteChange(base.person.Unit, current.person.Unit)
	x.sortOrder.ApplyRemoteChange(formatSortOrder(base.person.Order), formatSortOrder(current.person.Order))
	x.mail.ApplyRemoteChange(base.contact.Mail, current.contact.Mail)
	x.phone.ApplyRemoteChange(base.contact.Phone, current.contact.Phone)
	shown := mergePerson(edited, base.person, current.person, true)
	x.accountKind.Set(max(slices.Index(x.kinds, shown.Kind), 0), true)

	if shown.IsOutsider() {
		x.lastDay.ApplyRemoteChange(datefmt.Day(base.person.Until), datefmt.Day(current.person.Until))
	}

	x.roles.show(shown)
	x.honorific.Select(shown.Honorific)
	x.sector.Select(shown.Sector)
	if x.updateVisibility(contactsLoaded) {
		x.form.Refresh()
	}
}

// OpenPersonForm opens a person's form. It returns false if the person is not on the roster, or if the user may not edit it.
func (rp *Pages) OpenPersonForm(id meeting.PersonID) bool {
	p, exists := rp.roster().Person(id)
	if !exists || !rp.roster().CanEdit {
		return false
	}
	rp.editPerson(p)
	return true
}

// editPerson opens the autosaving form of a person on the roster.
func (rp *Pages) editPerson(p device.PersonRow) {
	x := newPersonFields(rp, p)
	e := &formEditTracker[profile]{
		pages:    rp,
		base:     profile{p.Person(), rp.contactsByPerson[p.ID]},
		merge:    mergeProfile,
		current:  func() (profile, bool) { return rp.findPersonWithContact(p.ID) },
		set:      rp.saveProfile,
		describe: func() string { return i18n.T("desk.did_room_person", x.name.Value()) },
	}

	x.form.AutosaveAsync = func(done func(error)) bool { return e.sendChanges(x.readValidValues(e.base), done) }
	x.form.OnModelChange = func() {
		if now, ok := e.current(); ok {
			x.applyRemoteChanges(e.base, now, rp.contactsByPerson != nil)
			e.base = now
		}
	}

	rename := section.Button("renaming.title", icons.Pencil, func() {
		if x.form.Flush() {
			x.form.Close()
			rp.openRenamingForm(p.ID)
		}
	})

	objects := x.objects()
	objects[0] = widget.Column(4, widget.NewText(p.Name, widget.StyleHeading), section.Row(rename))
	x.form.Open(i18n.T("common.edit"), i18n.T("common.done"), objects...)
}

func mergePerson(current, from, to roster.Person, ifUnchanged bool) roster.Person {
	form.MergeField(&current.Name, from.Name, to.Name, ifUnchanged)
	form.MergeField(&current.Honorific, from.Honorific, to.Honorific, ifUnchanged)
	form.MergeField(&current.Position, from.Position, to.Position, ifUnchanged)
	form.MergeField(&current.Unit, from.Unit, to.Unit, ifUnchanged)
	form.MergeField(&current.Order, from.Order, to.Order, ifUnchanged)
	form.MergeField(&current.Sector, from.Sector, to.Sector, ifUnchanged)
	form.MergeField(&current.Kind, from.Kind, to.Kind, ifUnchanged)
	form.MergeField(&current.Until, from.Until, to.Until, ifUnchanged)

	return current.WithRoles(slices.DeleteFunc(roster.AllRoles(), func(r roster.Role) bool {
		held := current.Has(r)
		form.MergeField(&held, from.Has(r), to.Has(r), ifUnchanged)
		return !held
	})...)
}

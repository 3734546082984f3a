package roomadmin

import (
	"strconv"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/deskscreen/deskui"
	"phonghop/client/internal/ui/deskscreen/section"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// openPerson shows the details and actions of a person on the roster.
func (rp *Pages) openPerson(id meeting.PersonID) {
	failure := pane.NewComponent()
	onResult := func(then func()) func(error) {
		return rp.host.Lifecycle.MainThreadCallback(func(err error) {
			failure.RebuildIfChanged(device.ErrorCode(err), func() fyne.CanvasObject {
				if err == nil {
					return nil
				}
				return widget.NewBanner(widget.BannerError, i18n.ErrorMessage(err), "", nil)
			})
			if err == nil {
				then()
			}
			rp.host.Stack.Object().Refresh()
			rp.host.Refresh()
		})
	}
	rp.fetchContacts(func(error) {})
	rp.pushPanel(func() (any, bool) {
		p, ok := rp.roster().Person(id)
		return []any{p, rp.contactsByPerson[id], rp.roster().Locked[id]}, ok
	}, func() fyne.CanvasObject {
		p, _ := rp.roster().Person(id)
		contact, locked := rp.contactsByPerson[id], rp.roster().Locked[id]
		lock := deskui.LockButton(rp.host, p.Name, locked, func() {
			rp.host.Send(protocol.LockAccount.With(protocol.AccountLock{On: !locked}, string(id)).Call, onResult(func() {}))
		})
		remove := widget.NewButton(i18n.T("desk.remove_person"), widget.ButtonDestructive, func() {
			ask := widget.Confirmation{Title: i18n.T("desk.remove_person_ask", p.Name), HelpText: i18n.T("desk.remove_person_help"),
				YesLabel: i18n.T("common.remove"), NoLabel: i18n.T("common.cancel"), Destructive: true}
			rp.host.Confirm(ask, func() { rp.host.Send(protocol.RemovePerson.At(string(id)).Call, onResult(func() {})) })
		}).WithIcon(icons.Trash2)
		edit := widget.NewButton(i18n.T("common.edit"), widget.ButtonFilled, func() { rp.editPerson(p) }).WithIcon(icons.Pencil)
		return pane.FormLayout(p.Name, rp.host.Back, widget.DialogButtons(edit), failure.Object(),
			section.Facts("desk.column_position", p.FullPosition(), "emails.mail", contact.Mail, "emails.phone", contact.Phone),
			section.Heading(i18n.T("accounts.title")), rp.signInActions(p, onResult), section.Row(lock, remove))
	})
}

// signInActions lists the remedies for a person who cannot sign in, or has lost a device.
func (rp *Pages) signInActions(p device.PersonRow, onResult func(then func()) func(error)) fyne.CanvasObject {
	row := func(icon icons.Name, key, help string, run func()) fyne.CanvasObject {
		return widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icon}, Title: i18n.T(key), Subtitle: help}, run)
	}
	return widget.Column(0,
		row(icons.KeyRound, "desk.new_pin", i18n.T("desk.new_pin_help"), func() {
			deskui.ConfirmNewPIN(rp.host, func(pin string) {
				rp.services.RoomAdmin.SetPIN(p.ID, "", pin, onResult(func() { deskui.ShowPIN(rp.host, p.Name, pin) }))
			})
		}),
		row(icons.Pencil, "desk.choose_pin", "", func() { rp.openPINForm(p) }),
		row(icons.UserCheck, "desk.admit", i18n.T("desk.admit_help"), func() {
			pane.Fetch(rp.host, protocol.IssueAdmissionCode.At(string(p.ID)), func(a protocol.SignInUnblockCode, err error) {
				onResult(func() { rp.showAdmissionCode(p.Name, a.Code) })(err)
			})
		}),
		row(icons.Lock, "lost.title", "", func() { rp.openLostDevice(p.ID) }))
}

// personFields holds the form fields of a person on the roster.
type personFields struct {
	form                          *form.Form
	name, position, unit          *form.Input
	sortOrder                     *form.Input
	honorific                     *deskui.IDDropDown[roster.Honorific]
	accountKind                   *form.OptionGroup
	roles                         *roleField
	mail, phone                   *form.Input
	contactSection, rightsSection *fyne.Container
}

func newPersonFields(rp *Pages, p device.PersonRow) *personFields {
	f := form.New(rp.host, "person", string(p.ID))
	x := &personFields{form: f,
		name:      f.AddInput(i18n.T("desk.person_name"), "", p.Name, true, roster.MaxName),
		position:  f.AddInput(i18n.T("desk.person_position"), i18n.T("desk.person_position_hint"), p.Position, false, roster.MaxPosition),
		unit:      f.AddInput(i18n.T("desk.person_unit"), i18n.T("desk.item_unit_hint"), p.Unit, false, roster.MaxUnit),
		sortOrder: f.AddInput(i18n.T("desk.person_order"), i18n.T("desk.person_order_hint"), formatSortOrder(p.Precedence), false, 8),
	}
	x.sortOrder.Validate = func(text string) string {
		if n, err := strconv.Atoi(text); err != nil || n < 0 || n > roster.MaxOrder {
			return i18n.T("desk.order_bad")
		}
		return ""
	}
	people := rp.roster().People
	f.AddSuggestions(x.position, deskui.FieldValuesByFrequency(people, deskui.JobTitleOf, rp.roster().SuggestionEntries(roster.ListOfPositions)))
	if p.ID == "" {
		f.AddSuggestions(x.unit, rp.roster().Org.UnitLabels())
	} else { // the form saves while the user types, and half a name must not become a unit
		deskui.ChooseUnitFromTree(f, x.unit, rp.roster().Org, p.Unit)
	}
	x.honorific = deskui.NewHonorificDropDown(p.Honorific)
	x.honorific.OnChanged = f.ScheduleAutosave
	x.accountKind = form.NewOptionGroup(false, []string{i18n.T("desk.kind_person"), i18n.T("role.projector")}, map[bool]int{true: 1}[p.IsProjector])
	x.roles = newRoleField(p.Person(), func() {
		f.Refresh()
		f.ScheduleAutosave()
	})
	x.rightsSection = x.roles.object
	x.mail, x.phone = deskui.AddContactInputs(f, rp.contactsByPerson[p.ID])
	x.contactSection = widget.Column(theme.Gap, x.mail.Field, x.phone.Field)
	x.updateVisibility(p.ID == "" || rp.contactsByPerson != nil)
	x.accountKind.OnChange = func() {
		x.updateVisibility(p.ID == "" || rp.contactsByPerson != nil)
		f.Refresh()
		f.ScheduleAutosave()
	}
	f.NonTextControlValues = func() any { return []any{x.accountKind.SelectedIndex(), x.roles.selected(), x.honorific.Selected()} }
	return x
}

// updateVisibility hides the form fields that do not apply. A projector account has no permission or contact fields.
// The contact fields are also hidden until the contact details are loaded. It reports whether any field's visibility
// changed.
func (x *personFields) updateVisibility(contactsLoaded bool) (changed bool) {
	screen := x.accountKind.SelectedIndex() == 1
	changed = x.rightsSection.Hidden != screen || x.contactSection.Hidden != (screen || !contactsLoaded)
	x.rightsSection.Hidden, x.contactSection.Hidden = screen, screen || !contactsLoaded
	return changed
}

func (x *personFields) objects() []fyne.CanvasObject {
	return []fyne.CanvasObject{x.name.Object(), x.position.Object(), x.unit.Object(), x.honorific.Field, x.sortOrder.Field, x.contactSection, x.accountKind.Object(i18n.T("desk.account")), x.rightsSection}
}

func (x *personFields) readPerson(id meeting.PersonID) roster.Person {
	order, _ := strconv.Atoi(x.sortOrder.Value())
	p := roster.Person{ID: id, Kind: roster.KindPerson, Name: x.name.Value(), Honorific: x.honorific.Selected(),
		Position: x.position.Value(), Unit: x.unit.Value(), Order: order}.WithRoles(x.roles.selected()...)
	if x.accountKind.SelectedIndex() == 1 {
		p.Kind, p.Admin, p.Roles = roster.KindProjector, false, ""
	}
	return p
}

func formatSortOrder(order int) string {
	if order <= 0 {
		return ""
	}
	return strconv.Itoa(order)
}

func (rp *Pages) addToRoster() {
	x := newPersonFields(rp, device.PersonRow{})
	rp.suggestPeopleFromOtherRooms(x)
	pin := x.form.AddPINInput(deskui.GeneratePIN())
	x.form.Save = func() error {
		p, code := x.readPerson(""), pin.Value()
		rp.services.RoomAdmin.CreatePerson(protocol.CreatePersonRequest{Person: p, PIN: code, Contact: x.contact()}, x.form.BeginRequest(func() { deskui.ShowPIN(rp.host, p.Name, code) }))
		return nil
	}
	x.form.Open(i18n.T("desk.add_person"), i18n.T("common.add"), append(x.objects(), pin.Field)...)
}

func (rp *Pages) openPINForm(p device.PersonRow) {
	f := form.New(rp.host, "pin", string(p.ID))
	pin := f.AddPINInput(deskui.GeneratePIN())
	f.Save = func() error {
		code := pin.Value()
		rp.services.RoomAdmin.SetPIN(p.ID, "", code, f.BeginRequest(func() { deskui.ShowPIN(rp.host, p.Name, code) }))
		return nil
	}
	f.Open(i18n.T("desk.new_pin"), i18n.T("common.save"), widget.NewText(p.Name, widget.StyleHeading), pin.Field, widget.NewText(i18n.T("desk.new_pin_help"), widget.StyleSecondary))
}

func (rp *Pages) showAdmissionCode(name, code string) {
	deskui.ShowPINOrAdmissionCode(rp.host, i18n.T("desk.admit"), i18n.T("desk.admit_of", name), code, i18n.T("desk.admit_steps"))
}

// EditRoomName opens the autosaving form for the room's name.
func (rp *Pages) EditRoomName() {
	f := form.New(rp.host, "room")
	now := func() (string, bool) { return rp.roster().RoomName, true }
	name, _ := now()
	line := f.AddInput(i18n.T("desk.room_name"), "", name, true, roster.MaxName)
	rename := func(name string, done func(error)) {
		rp.host.Send(protocol.RenameRoom.With(roster.SetRoomName{Name: name}).Call, done)
	}
	e := &formEditTracker[string]{pages: rp, base: name, current: now, set: rename, describe: func() string { return i18n.T("desk.did_room_name", line.Value()) },
		merge: func(now, from, to string, ifUnchanged bool) string {
			form.MergeField(&now, from, to, ifUnchanged)
			return now
		}}
	f.AutosaveAsync = func(done func(error)) bool { return e.sendChanges(line.ValueOr(e.base), done) }
	f.OnModelChange = func() {
		now, _ := e.current()
		line.ApplyRemoteChange(e.base, now)
		e.base = now
	}
	f.Open(i18n.T("desk.name_room"), i18n.T("common.done"), line.Field)
}

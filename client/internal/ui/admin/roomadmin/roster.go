package roomadmin

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/admin/handover"
	"phonghop/client/internal/ui/admin/section"
	"phonghop/client/internal/ui/desk/deskui"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

type personModel struct {
	scheduledLastDay org.Date // of an account that has not expired yet
	person           device.PersonRow
	contact          roster.Contact
	isLocked         bool     // or the account has a last day
	lastDay          org.Date // of a person who has left
	homeRoom         string   // of a guest from another room
}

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
	pushPanel(rp, func() (personModel, bool) {
		v := rp.roster()
		p, ok := v.Person(id)
		var scheduled org.Date
		if p.Person().Kind == roster.KindPerson {
			scheduled = p.Person().Until
		}

		hasExpired := scheduled != "" && v.Departed[id] != ""
		if hasExpired {
			scheduled = ""
		}

		return personModel{
			scheduledLastDay: scheduled,
			person:           p,
			contact:          rp.contactsByPerson[id],
			isLocked:         v.Locked[id] || hasExpired,
			lastDay:          v.Departed[id],
			homeRoom:         rp.homeRooms[id],
		}, ok
	}, func(m personModel) fyne.CanvasObject {
		p := m.person
		lock := deskui.LockButton(rp.host, p.Name, m.isLocked, func() {
			rp.host.Send(protocol.LockAccount.With(protocol.AccountLock{On: !m.isLocked}, string(id)).Call, onResult(func() {}))
		})

		remove := widget.NewButton(i18n.T("desk.remove_person"), widget.ButtonDestructive, func() {
			ask := widget.Confirmation{
				Title:       i18n.T("desk.remove_person_ask", p.Name),
				HelpText:    i18n.T("desk.remove_person_help"),
				YesLabel:    i18n.T("common.remove"),
				Destructive: true,
			}
			rp.host.Confirm(ask, func() {
				rp.host.Send(protocol.RemovePerson.At(string(id)).Call, onResult(func() {}))
			})
		}).WithIcon(icons.Trash2)

		edit := widget.NewButton(i18n.T("common.edit"), widget.ButtonFilled, func() { rp.editPerson(p) }).WithIcon(icons.Pencil)
		return pane.FormLayout(p.Name, rp.host.Back, widget.DialogButtons(edit), failure.Object(),
			section.Facts("desk.column_position", p.FullPosition(), "emails.mail", m.contact.Mail, "emails.phone", m.contact.Phone),
			rp.officeActions(m, onResult(func() {})),
			section.Heading(i18n.T("accounts.title")), rp.signInActions(m, onResult), section.Row(lock, remove))
	})
}

// officeActions shows the last day of a member of the staff who has left, and offers a new name and the handover.
func (rp *Pages) officeActions(m personModel, onResult func(error)) fyne.CanvasObject {
	out := widget.Column(theme.Gap)
	if m.lastDay != "" {
		out.Add(widget.NewText(i18n.T("handover.last_day", datefmt.Day(m.lastDay)), widget.StyleBody))
	}
	if m.scheduledLastDay != "" {
		cancel := func() {
			rp.host.Send(protocol.LockAccount.With(protocol.AccountLock{}, string(m.person.ID)).Call, onResult)
		}
		out.Add(widget.NewText(i18n.T("handover.scheduled", datefmt.Day(m.scheduledLastDay)), widget.StyleBody))
		out.Add(section.Row(section.Button("handover.cancel_last_day", icons.Undo2, cancel)))
	}

	buttons := []fyne.CanvasObject{section.Button("renaming.title", icons.Pencil, func() { rp.openRenamingForm(m.person.ID) })}
	if m.person.Person().Kind == roster.KindPerson {
		buttons = append(buttons, handover.Button(rp.env, rp.host, roster.Holder{Person: m.person.ID}))
	}

	out.Add(section.Row(buttons...))
	return out
}

// openRenamingForm changes a person's name. It is not among the fields that save themselves, because it needs an answer first.
func (rp *Pages) openRenamingForm(id meeting.PersonID) {
	p, _ := rp.roster().Person(id)
	f := form.New(rp.host, "rename", string(id))
	name := f.AddInput(i18n.T("desk.person_name"), "", p.Name, true, roster.MaxName)
	question := deskui.AddRenamingFields(f, rp.env.RoomAdmin.Org().Me.Today)

	f.Save = func() error {
		renaming, err := question.Value()
		if err != nil {
			return err
		}

		current, _ := rp.roster().Person(id)
		renamed := current.Person().WithExplicitRoles()
		renamed.Name = name.Value()
		request := protocol.SavePerson.With(renamed, string(id))
		request = request.Query("named_from", string(renaming.From)).Flag("is_correction", renaming.IsCorrection)
		rp.host.Server.Send(request.Call, nil, f.BeginRequest(nil))
		return nil
	}

	f.Open(i18n.T("renaming.title"), i18n.T("common.save"), name.Object(), question.Object)
}

// signInActions lists the remedies for a person who cannot sign in, or has lost a device.
func (rp *Pages) signInActions(m personModel, onResult func(then func()) func(error)) fyne.CanvasObject {
	if m.homeRoom != "" {
		return widget.NewText(i18n.T("desk.ask_home_room", m.homeRoom), widget.StyleBody)
	}

	p := m.person
	row := func(icon icons.Name, key, help string, run func()) fyne.CanvasObject {
		return widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: icon}, Title: i18n.T(key), Subtitle: help}, run)
	}

	return widget.Column(0,
		row(icons.KeyRound, "desk.new_pin", i18n.T("desk.new_pin_help"), func() {
			deskui.ConfirmNewPIN(rp.host, func(pin string) {
				rp.env.RoomAdmin.SetPIN(p.ID, "", pin, onResult(func() { deskui.ShowPIN(rp.host, p.Name, pin) }))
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
	form                                         *form.Form
	name, position, unit                         *form.Input
	sortOrder                                    *form.Input
	honorific                                    *deskui.IDDropDown[roster.Honorific]
	sector                                       *deskui.IDDropDown[roster.Sector]
	accountKind                                  *form.OptionGroup
	kinds                                        []roster.Kind // of the options of accountKind
	lastDay                                      *form.Input
	proposedLastDay                              org.Date // for an empty lastDay
	roles                                        *roleField
	mail, phone                                  *form.Input
	contactSection, rightsSection, expirySection *fyne.Container
}

func newPersonFields(rp *Pages, p device.PersonRow) *personFields {
	f := form.New(rp.host, "person", string(p.ID))
	x := &personFields{
		form:      f,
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
	f.AddSuggestions(
		x.position,
		deskui.FieldValuesByFrequency(people, deskui.JobTitleOf, rp.roster().SuggestionEntries(roster.ListOfPositions)),
	)

	if p.ID == "" {
		f.AddSuggestions(x.unit, rp.roster().Org.UnitLabels())
	} else { // the form saves while the user types, and half a name must not become a unit
		deskui.ChooseUnitFromTree(f, x.unit, rp.roster().Org, p.Unit)
	}

	x.honorific = deskui.NewHonorificDropDown(p.Honorific)
	x.honorific.OnChanged = f.ScheduleAutosave
	x.sector = deskui.NewSectorDropDown(p.Sector)
	x.sector.OnChanged = f.ScheduleAutosave
	x.addAccountKind(p.Person())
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

	f.NonTextControlValues = func() any {
		return []any{x.accountKind.SelectedIndex(), x.roles.selected(), x.honorific.Selected(), x.sector.Selected()}
	}
	return x
}

// outsiderDays is the proposed lifetime of an outsider's account.
const outsiderDays = 14

var accountKindKeys = map[roster.Kind]string{
	roster.KindPerson: "desk.kind_person", roster.KindOutsider: "desk.kind_outsider", roster.KindProjector: "role.projector",
}

// addAccountKind creates the choice of the kind, and the field of an outsider's last day. Only a new account can be made an outsider's.
func (x *personFields) addAccountKind(p roster.Person) {
	switch {
	case p.ID == "":
		x.kinds = []roster.Kind{roster.KindPerson, roster.KindOutsider, roster.KindProjector}
	case p.IsOutsider():
		x.kinds = []roster.Kind{roster.KindOutsider}
	default:
		x.kinds = []roster.Kind{roster.KindPerson, roster.KindProjector}
	}

	var labels []string
	for _, kind := range x.kinds {
		labels = append(labels, i18n.T(accountKindKeys[kind]))
	}

	x.accountKind = form.NewOptionGroup(false, labels, slices.Index(x.kinds, p.Kind))
	x.proposedLastDay = cmp.Or(p.Until, org.DateOf(x.form.Now()).AddDays(outsiderDays))
	x.lastDay = x.form.AddInput(i18n.T("desk.outsider_until"), datefmt.Day(x.proposedLastDay), datefmt.Day(x.proposedLastDay), false, 20)
	x.form.ConfigureAsDateInput(x.lastDay)

	x.lastDay.Validate = func(string) string {
		switch day := x.readLastDay(); {
		case x.kind() != roster.KindOutsider: // the field is hidden
		case day == "":
			return i18n.T("desk.date_bad")
		case day > org.DateOf(x.form.Now()).AddDays(roster.MaxOutsiderDays):
			return i18n.T("desk.outsider_until_far")
		}
		return ""
	}

	x.expirySection = widget.Column(theme.Gap, x.lastDay.Field, widget.NewText(i18n.T("desk.outsider_help"), widget.StyleSecondary))
}

func (x *personFields) kind() roster.Kind { return x.kinds[x.accountKind.SelectedIndex()] }

// readLastDay returns an outsider's last day, or "" if the field has no date.
func (x *personFields) readLastDay() org.Date {
	if d, ok := form.ParseDate(x.lastDay.Value(), x.form.Now()); ok {
		return org.Date(d.AtMinuteOfDay(12 * 60).Format(time.DateOnly))
	}
	return ""
}

// updateVisibility hides the form fields that do not apply. Only staff have roles, and a projector has no contact fields.
// The contact fields are also hidden until the contact details are loaded. It reports whether any field's visibility
// changed.
func (x *personFields) updateVisibility(contactsLoaded bool) (changed bool) {
	for section, isShown := range map[*fyne.Container]bool{
		x.rightsSection: x.kind() == roster.KindPerson, x.expirySection: x.kind() == roster.KindOutsider,
		x.contactSection: x.kind() != roster.KindProjector && contactsLoaded,
	} {
		changed = changed || section.Hidden == isShown
		section.Hidden = !isShown
	}
	return changed
}

func (x *personFields) objects() []fyne.CanvasObject {
	return []fyne.CanvasObject{
		x.name.Object(),
		x.position.Object(),
		x.unit.Object(),
		x.honorific.Field,
		x.sector.Field,
		x.sortOrder.Field,
		x.contactSection,
		x.accountKind.Object(i18n.T("desk.account")),
		x.rightsSection,
		x.expirySection,
	}
}

func (x *personFields) readPerson(id meeting.PersonID) roster.Person {
	order, _ := strconv.Atoi(x.sortOrder.Value())
	p := roster.Person{
		ID:        id,
		Kind:      x.kind(),
		Name:      x.name.Value(),
		Honorific: x.honorific.Selected(),
		Position:  x.position.Value(),
		Unit:      x.unit.Value(),
		Order:     order,
		Sector:    x.sector.Selected(),
	}.WithRoles(x.roles.selected()...)
	if p.Kind != roster.KindPerson {
		p = p.WithRoles()
	}

	if p.IsOutsider() {
		p.Until = cmp.Or(x.readLastDay(), x.proposedLastDay)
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
		p := x.readPerson("")
		code := pin.Value()
		if x.sortOrder.Value() == "" && p.Sector == roster.NoSector { // the server places a person who has a sector
			for _, other := range rp.roster().People {
				p.Order = max(p.Order, min(other.Precedence+10, roster.MaxOrder))
			}
		}

		rp.env.RoomAdmin.CreatePerson(
			protocol.CreatePersonRequest{Person: p, PIN: code, Contact: x.contact()},
			x.form.BeginRequest(func() { deskui.ShowPIN(rp.host, p.Name, code) }),
		)

		return nil
	}

	x.form.Open(i18n.T("desk.add_person"), i18n.T("common.add"), append(x.objects(), pin.Field)...)
}

func (rp *Pages) openPINForm(p device.PersonRow) {
	f := form.New(rp.host, "pin", string(p.ID))
	pin := f.AddPINInput(deskui.GeneratePIN())
	f.Save = func() error {
		code := pin.Value()
		rp.env.RoomAdmin.SetPIN(p.ID, "", code, f.BeginRequest(func() { deskui.ShowPIN(rp.host, p.Name, code) }))
		return nil
	}

	f.Open(
		i18n.T("desk.new_pin"),
		i18n.T("common.save"),
		widget.NewText(p.Name, widget.StyleHeading),
		pin.Field,
		widget.NewText(i18n.T("desk.new_pin_help"), widget.StyleSecondary),
	)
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

	e := &formEditTracker[string]{
		pages:    rp,
		base:     name,
		current:  now,
		set:      rename,
		describe: func() string { return i18n.T("desk.did_room_name", line.Value()) },
		merge: func(now, from, to string, ifUnchanged bool) string {
			form.MergeField(&now, from, to, ifUnchanged)
			return now
		},
	}

	f.AutosaveAsync = func(done func(error)) bool { return e.sendChanges(line.ValueOr(e.base), done) }
	f.OnModelChange = func() {
		now, _ := e.current()
		line.ApplyRemoteChange(e.base, now)
		e.base = now
	}

	f.Open(i18n.T("desk.name_room"), i18n.T("common.done"), line.Field)
}

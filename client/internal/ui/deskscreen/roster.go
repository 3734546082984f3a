package deskscreen

import (
	"crypto/rand"
	"math/big"
	"slices"
	"strconv"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// openRoster opens the page that lists the room's people.
func (s *Screen) openRoster() {
	find := input.NewTextField("", i18n.T("desk.find_name"))
	find.OnCancelled = func() { s.back() }
	list := pane.NewComponent()
	part := pane.NewFillComponent()
	order := input.NewChoice([]string{i18n.T("desk.by_order"), i18n.T("desk.by_name")}, 0, nil)
	refresh := func() bool {
		v := s.actions.People()
		link := agenda.Status{Link: v.Status.Link, WhyCode: v.Status.WhyCode}
		v.Status = agenda.Status{}
		if order.Selected() == 1 {
			v.People = sortByGivenName(v.People)
		}
		built := list.Show([]any{v, find.Text()}, func() fyne.CanvasObject { return s.buildRosterList(v, find.Text()) })
		whole := part.Show([]any{v.Room, v.CanEdit, link, s.roomHistory.state()}, func() fyne.CanvasObject {
			return pane.FormLayout(i18n.T("desk.roster"), s.back, pane.Footer(nil, connectionBanners(link)...), s.buildRosterHeader(v), find, order, list.Object())
		})
		if built && !whole {
			part.Object().Refresh()
		}
		return true
	}
	find.OnChanged = func(string) { refresh() }
	order.OnSelected = func(int) { refresh() }
	s.pushRoomPage(part.Object(), refresh)
}

func (s *Screen) buildRosterHeader(v admin.PeopleView) fyne.CanvasObject {
	objects := []fyne.CanvasObject{widget.NewText(v.Room, widget.StyleHeading)}
	if v.CanEdit {
		buttons := []fyne.CanvasObject{widget.NewButton(i18n.T("desk.add_person"), widget.Filled, s.addToRoster).WithIcon(icons.Plus),
			widget.NewButton(i18n.T("desk.paste_people"), widget.Outlined, s.openPastePeople).WithIcon(icons.Copy),
			widget.NewButton(i18n.T("pins.title"), widget.Outlined, s.openPINReset).WithIcon(icons.KeyRound),
			widget.NewButton(i18n.T("desk.name_room"), widget.Outlined, s.editRoomName).WithIcon(icons.Pencil),
			widget.NewButton(i18n.T("sign_ins.title"), widget.Outlined, func() { s.openSignIns("") }).WithIcon(icons.LogIn)}
		objects = append(objects, widget.Flow(theme.Gap, append(buttons, s.roomHistory.buttons()...)...))
	}
	return widget.Column(theme.Gap, objects...)
}

func (s *Screen) buildRosterList(v admin.PeopleView, what string) fyne.CanvasObject {
	found := searchPeople(v.People, what)
	var objects []fyne.CanvasObject
	for _, p := range found[:min(len(found), maxListRows)] {
		data := widget.CardData{Badge: widget.Badge{Icon: icons.User}, Title: p.Name, Subtitle: joinWithDot(p.Position, p.Unit), Chevron: v.CanEdit}
		if p.Screen {
			data.Badge.Icon = icons.Monitor
			data.Chips = append(data.Chips, widget.NewChip(i18n.T("role.projector"), widget.ChipNeutral))
		}
		if p.Desk {
			data.Chips = append(data.Chips, widget.NewChip(i18n.T("desk.room_secretary"), widget.ChipAccent))
		}
		var open func()
		if v.CanEdit {
			open = func() { s.openPerson(p.ID) }
		}
		objects = append(objects, widget.NewCard(data, open))
	}
	switch {
	case len(v.People) == 0:
		objects = append(objects, widget.EmptyState(icons.Users, i18n.T("desk.roster_empty"), "", nil))
	case len(found) == 0:
		objects = append(objects, widget.NewText(i18n.T("signin.no_name"), widget.StyleSecondary))
	case len(found) > maxListRows:
		objects = append(objects, widget.NewText(i18n.T("desk.more_people", i18n.Number(len(found)-maxListRows)), widget.StyleSecondary))
	}
	return widget.Column(8, objects...)
}

func (s *Screen) rosterPerson(id meeting.PersonID) (device.PersonRow, bool) {
	people := s.actions.People().People
	at := slices.IndexFunc(people, func(p device.PersonRow) bool { return p.ID == id })
	if at < 0 {
		return device.PersonRow{}, false
	}
	return people[at], true
}

// openPerson shows the details and actions of a person on the roster.
func (s *Screen) openPerson(id meeting.PersonID) {
	failure := pane.NewComponent()
	s.fetchContacts(func(string) {})
	s.pushRoomModel(func() (any, bool) { p, ok := s.rosterPerson(id); return []any{p, s.contacts[id]}, ok }, func() fyne.CanvasObject {
		p, _ := s.rosterPerson(id)
		told := func(then func()) func(string) {
			return s.lifecycle.Callback(func(code string) {
				failure.Show(code, func() fyne.CanvasObject {
					if code == "" {
						return nil
					}
					return widget.NewBanner(widget.BannerError, i18n.Refusal(code), "", nil)
				})
				if code == "" {
					then()
				}
				s.stack.Object().Refresh()
				s.Refresh()
			})
		}
		remove := func() { s.actions.RemovePerson(id, told(func() {})) }
		reset := func() {
			pin := generatePIN()
			s.actions.SetPIN(id, "", pin, told(func() { s.showPIN(p.Name, pin) }))
		}
		admit := func() {
			s.actions.Admit(id, func(a protocol.Admission, code string) { told(func() { s.showAdmission(p.Name, a.Code) })(code) })
		}
		return pane.FormLayout(i18n.T("desk.roster"), s.back, nil, widget.NewText(p.Name, widget.StyleHeading), widget.NewText(joinNonEmpty("\n", joinWithDot(p.Position, p.Unit), joinWithDot(s.contacts[id].Mail, s.contacts[id].Phone)), widget.StyleSecondary),
			failure.Object(),
			widget.NewButton(i18n.T("common.edit"), widget.Outlined, func() { s.editPerson(p) }).WithIcon(icons.Pencil),
			widget.NewButton(i18n.T("desk.new_pin"), widget.Outlined, reset).WithIcon(icons.KeyRound), widget.NewText(i18n.T("desk.new_pin_help"), widget.StyleSecondary),
			widget.NewButton(i18n.T("desk.choose_pin"), widget.Outlined, func() { s.openPINForm(p) }).WithIcon(icons.Pencil),
			widget.NewButton(i18n.T("desk.admit"), widget.Outlined, admit).WithIcon(icons.UserCheck), widget.NewText(i18n.T("desk.admit_help"), widget.StyleSecondary),
			widget.NewButton(i18n.T("lost.title"), widget.Outlined, func() { s.openLostDevice(p.ID) }).WithIcon(icons.Lock),
			widget.NewButton(i18n.T("desk.remove_person"), widget.Danger, func() {
				s.confirm(widget.Confirmation{Title: i18n.T("desk.remove_person_ask", p.Name), Help: i18n.T("desk.remove_person_help"), Yes: i18n.T("common.remove"), No: i18n.T("common.cancel"), Destructive: true}, remove)
			}).WithIcon(icons.Trash2))
	})
}

// personFields holds the form fields of a person on the roster.
type personFields struct {
	form                          *form
	name, position, unit          *formInput
	order                         *formInput
	kind, adminRight              *optionGroup
	mail, phone                   *formInput
	contactSection, rightsSection *fyne.Container
}

func newPersonFields(s *Screen, p device.PersonRow) *personFields {
	f := newForm(s, "person", string(p.ID))
	x := &personFields{form: f,
		name:     f.addInput(i18n.T("desk.person_name"), "", p.Name, true, roster.MaxName),
		position: f.addInput(i18n.T("desk.person_position"), i18n.T("desk.person_position_hint"), p.Position, false, roster.MaxPosition),
		unit:     f.addInput(i18n.T("desk.person_unit"), i18n.T("desk.item_unit_hint"), p.Unit, false, roster.MaxUnit),
		order:    f.addInput(i18n.T("desk.person_order"), i18n.T("desk.person_order_hint"), orderText(p.Order), false, 8),
	}
	x.order.validate = func(text string) string {
		if n, err := strconv.Atoi(text); err != nil || n < 0 || n > roster.MaxOrder {
			return i18n.T("desk.order_bad")
		}
		return ""
	}
	people := s.actions.People().People
	f.suggest(x.position, rankByUsage(people, positionOf, s.listEntries(roster.ListPositions)))
	f.suggest(x.unit, rankByUsage(people, unitOf, s.listEntries(roster.ListUnits)))
	x.kind = newOptionGroup(false, []string{i18n.T("desk.kind_person"), i18n.T("role.projector")}, map[bool]int{true: 1}[p.Screen])
	x.adminRight = newOptionGroup(true, []string{i18n.T("desk.room_secretary")}, map[bool]int{true: 0, false: -1}[p.Desk])
	x.rightsSection = widget.Column(theme.Gap, x.adminRight.object(i18n.T("desk.rights")), widget.NewText(i18n.T("desk.room_secretary_help"), widget.StyleSecondary))
	x.mail, x.phone = f.addContactInputs(s.contacts[p.ID])
	x.contactSection = widget.Column(theme.Gap, x.mail.field, x.phone.field)
	x.updateVisibility(p.ID == "" || s.contacts != nil)
	x.kind.onChange = func() {
		x.updateVisibility(p.ID == "" || s.contacts != nil)
		f.refresh()
		f.scheduleAutosave()
	}
	x.adminRight.onChange = f.scheduleAutosave
	f.extraState = func() any { return []any{x.kind.index(), x.adminRight.index()} }
	return x
}

// updateVisibility hides the rights and contact fields for a projector account, and the contact fields while they are
// not loaded. It reports whether anything changed.
func (x *personFields) updateVisibility(known bool) (changed bool) {
	screen := x.kind.index() == 1
	changed = x.rightsSection.Hidden != screen || x.contactSection.Hidden != (screen || !known)
	x.rightsSection.Hidden, x.contactSection.Hidden = screen, screen || !known
	return changed
}

func (x *personFields) objects() []fyne.CanvasObject {
	return []fyne.CanvasObject{x.name.object(), x.position.object(), x.unit.object(), x.order.field, x.contactSection, x.kind.object(i18n.T("desk.account")), x.rightsSection}
}

func (x *personFields) read(id meeting.PersonID) roster.Person {
	order, _ := strconv.Atoi(x.order.value())
	p := roster.Person{ID: id, Kind: roster.KindPerson, Name: x.name.value(), Position: x.position.value(), Unit: x.unit.value(), Order: order, Admin: x.adminRight.index() >= 0}
	if x.kind.index() == 1 {
		p.Kind, p.Admin = roster.KindProjector, false
	}
	return p
}

// formCallback marks a form busy and returns the callback for its request. On success the callback closes the form and
// calls then; a refusal is shown on the form.
func (s *Screen) formCallback(f *form, then func()) func(code string) {
	f.setBusy(true)
	return s.lifecycle.Callback(func(code string) {
		f.setBusy(false)
		switch {
		case code == "weak_pin" && f.pinInput != nil:
			f.showFieldError(f.pinInput, i18n.Refusal(code)) // a banner would cover the field
			return
		case code != "":
			f.showRefusal(code)
			return
		}
		f.close()
		if then != nil {
			then()
		}
		s.Refresh()
	})
}

func orderText(order int) string {
	if order <= 0 {
		return ""
	}
	return strconv.Itoa(order)
}

// personOf converts a list row to a roster.Person.
func personOf(p device.PersonRow) roster.Person {
	out := roster.Person{ID: p.ID, Kind: roster.KindPerson, Name: p.Name, Position: p.Position, Unit: p.Unit, Order: p.Order, Admin: p.Desk}
	if p.Screen {
		out.Kind, out.Admin = roster.KindProjector, false
	}
	return out
}

func (s *Screen) addToRoster() {
	x := newPersonFields(s, device.PersonRow{})
	s.suggestDirectoryPeople(x)
	pin := x.form.addPINInput(generatePIN())
	x.form.save = func() string {
		p, code := x.read(""), pin.value()
		s.actions.AddPerson(p, code, x.contact(), s.formCallback(x.form, func() { s.showPIN(p.Name, code) }))
		return ""
	}
	x.form.open(i18n.T("desk.add_person"), i18n.T("common.add"), append(x.objects(), pin.field)...)
}

func (s *Screen) openPINForm(p device.PersonRow) {
	f := newForm(s, "pin", string(p.ID))
	pin := f.addPINInput(generatePIN())
	f.save = func() string {
		code := pin.value()
		s.actions.SetPIN(p.ID, "", code, s.formCallback(f, func() { s.showPIN(p.Name, code) }))
		return ""
	}
	f.open(i18n.T("desk.new_pin"), i18n.T("common.save"), widget.NewText(p.Name, widget.StyleHeading), pin.field, widget.NewText(i18n.T("desk.new_pin_help"), widget.StyleSecondary))
}

// showPIN shows a PIN once, in large digits, so that it can be given to its owner.
func (s *Screen) showPIN(name, pin string) {
	s.showSecret(i18n.T("signin.pin"), i18n.T("signin.pin_of", name), pin, i18n.T("desk.pin_once"))
}

func (s *Screen) showAdmission(name, code string) {
	s.showSecret(i18n.T("desk.admit"), i18n.T("desk.admit_of", name), code, i18n.T("desk.admit_steps"))
}

func (s *Screen) showSecret(title, heading, digits, help string) {
	s.stack.Push(pane.Page{Object: pane.FormLayout(title, s.back, widget.Flow(theme.Gap, widget.NewButton(i18n.T("common.done"), widget.Filled, s.back)),
		widget.NewText(heading, widget.StyleHeading.Centered()), widget.NewText(formatPIN(digits), widget.StyleFigure.Centered()),
		widget.NewText(help, widget.StyleSecondary.Centered()))})
}

// formatPIN splits a PIN into groups of three digits for reading aloud.
func formatPIN(pin string) string {
	out := ""
	for i, r := range pin {
		if i > 0 && i%3 == 0 {
			out += " "
		}
		out += string(r)
	}
	return out
}

// editRoomName opens the autosaving form for the room's name.
func (s *Screen) editRoomName() {
	f := newForm(s, "room")
	now := func() (string, bool) { return s.actions.People().Room, true }
	name, _ := now()
	line := f.addInput(i18n.T("desk.room_name"), "", name, true, roster.MaxName)
	e := &roomEditSession[string]{screen: s, base: name, current: now, set: s.actions.SetRoomName, describe: func() string { return i18n.T("desk.did_room_name", line.value()) },
		merge: func(now, from, to string, ifUnchanged bool) string {
			mergeField(&now, from, to, ifUnchanged)
			return now
		}}
	f.autosaveAsync = func(done func(string)) bool { return e.send(line.valueOr(e.base), done) }
	f.onModelChange = func() {
		now, _ := e.current()
		line.applyRemote(e.base, now)
		e.base = now
	}
	f.open(i18n.T("desk.name_room"), i18n.T("common.done"), line.field)
}

// addPINInput adds a PIN field. It is not masked, because the PIN must be passed on to its owner.
func (f *form) addPINInput(value string) *formInput {
	in := f.addInput(i18n.T("signin.pin"), i18n.T("signin.pin_hint"), value, true, input.MaxPIN)
	f.pinInput = in
	in.validate = func(text string) string {
		if len(text) < input.MinPIN || slices.ContainsFunc([]rune(text), func(r rune) bool { return r < '0' || r > '9' }) {
			return i18n.T("signin.pin_hint")
		}
		return ""
	}
	return in
}

// generatePIN returns a random PIN of MinPIN digits, at least four of them distinct. It returns "" if no randomness is
// available.
func generatePIN() string {
	for range 100 {
		n, err := rand.Int(rand.Reader, big.NewInt(1_000_000))
		if err != nil {
			return ""
		}
		digits := strconv.Itoa(1_000_000 + int(n.Int64()))[1:]
		sorted := []byte(digits)
		slices.Sort(sorted)
		if len(slices.Compact(sorted)) >= 4 {
			return digits
		}
	}
	return ""
}

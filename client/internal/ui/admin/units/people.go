package units

import (
	"cmp"
	"slices"
	"strconv"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/ui/admin/handover"
	"phonghop/client/internal/ui/admin/section"
	"phonghop/client/internal/ui/desk/deskui"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// openUnit shows a unit with its positions.
func (up *Pages) openUnit(id org.UnitID) {
	up.push(func(s org.State) bool { return s.Units[id].ID != "" }, func(p *page, v admin.OrgView) fyne.CanvasObject {
		u := v.Room.Org.Units[id]
		buttons := []fyne.CanvasObject{
			section.Button("units.place", icons.UserCheck, func() { p.placePeople(v, id) }),
			section.Button("units.new_person", icons.Plus, func() { up.addPerson(v, u) }),
			section.Button("units.add_below", icons.ListIndent, func() { up.editUnit(org.Unit{Parent: id}) }),
		}
		if v.MayManage(u.Parent) {
			buttons = append(buttons,
				section.Button("units.admins", icons.ShieldCheck, func() { p.chooseAdmins(v, u) }),
				section.Button("common.edit", icons.Pencil, func() { up.editUnit(u) }),
			)
		}

		if v.MayManage("") {
			buttons = append(buttons,
				section.Button("letterhead.title", icons.FileText, func() { up.editLetterhead(u) }),
				handover.Button(up.env, up.host, roster.Holder{Unit: id}),
			)
		}

		summary := v.Room.Org.PathText(id)
		if names := deskui.PersonNames(v.Room, u.Admins); names != "" {
			summary += "\n" + i18n.T("units.admins") + ": " + names
		}

		return p.layout(
			u.Name,
			up.host.Back,
			nil,
			widget.NewText(summary, widget.StyleSecondary),
			widget.NewWrappingRow(theme.Gap, buttons...),
			p.positionTable(v, id),
		)
	})
}

func (p *page) chooseAdmins(v admin.OrgView, u org.Unit) {
	deskui.PickPeople(
		p.host,
		i18n.T("units.admins"),
		v.Room,
		v.IsInOffice,
		u.Admins,
		func(people []meeting.PersonID) {
			if u, ok := p.service.Org().Room.Org.Units[u.ID]; ok {
				u.Admins = people
				p.service.ChangeOrg(org.Change{Units: []org.Unit{u}}, p.onResult(nil))
			}
		},
	)
}

// placePeople gives the chosen people a position with their present title. For a person who is or was in a unit, it
// starts today. Otherwise it has no start, so that earlier meetings also count for the unit.
func (p *page) placePeople(v admin.OrgView, unit org.UnitID) {
	structure := v.Room.Org
	offer := func(id meeting.PersonID) bool { return structure.MayPlace(v.Scope(), id) }
	deskui.PickPeople(p.host, i18n.T("units.place"), v.Room, offer, nil, func(people []meeting.PersonID) {
		var positions []org.Position
		for _, id := range people {
			position := org.Position{Person: id, Unit: unit}
			if held := structure.PositionsOn(id, v.Me.Today); len(held) == 1 {
				position.Title = held[0].Title
			}
			if slices.ContainsFunc(structure.PositionsOf(id), func(x org.Position) bool { return x.Unit != "" }) {
				position.From = v.Me.Today
			}
			positions = append(positions, position)
		}

		switch len(positions) {
		case 0:
		case 1:
			p.editPosition(v, org.Position{}, positions[0])
		default:
			p.service.ChangeOrg(org.Change{Positions: positions}, p.onResult(nil))
		}
	})
}

// positionTable lists a unit's positions by precedence, with those that have ended last.
func (p *page) positionTable(v admin.OrgView, unit org.UnitID) fyne.CanvasObject {
	var current, ended []org.Position
	for _, person := range v.Room.SortedPeople() {
		for _, x := range v.Room.Org.PositionsOf(person.ID) {
			switch {
			case x.Unit != unit: // listed with its own unit
			case x.EndedBefore(v.Me.Today):
				ended = append(ended, x)
			default:
				current = append(current, x)
			}
		}
	}

	positions := slices.Concat(current, ended)
	if len(positions) == 0 {
		return widget.EmptyState(icons.Users, i18n.T("units.nobody"), "", nil)
	}

	rows := make([]table.Row, len(positions))
	for i, x := range positions {
		rows[i] = personRow(v, i, x.Person, x.Title, x.Period)
	}

	return personTable(rows, func(i int) { p.editPosition(v, positions[i], positions[i]) })
}

// personRow returns the row of a position or a membership.
func personRow(v admin.OrgView, index int, person meeting.PersonID, title string, period org.Period) table.Row {
	name := nameCell(cmp.Or(v.Room.People[person].Name, i18n.T("desk.not_in_roster")), false)
	var state table.Cell
	switch {
	case period.EndedBefore(v.Me.Today):
		name.Color = theme.SecondaryTextColor
		state = table.Cell{Text: i18n.T("units.ended"), Color: theme.SecondaryTextColor}
	case v.Room.Locked[person]:
		state = table.Cell{Text: i18n.T("accounts.locked"), Icon: icons.Lock, Color: theme.NoticeColor}
	}

	var dates []string
	if period.From != "" {
		dates = append(dates, i18n.T("units.from")+" "+datefmt.Day(period.From))
	}
	if period.Until != "" {
		dates = append(dates, i18n.T("units.until")+" "+datefmt.Day(period.Until))
	}

	state.Text = i18n.Join("\n", append(dates, state.Text)...)
	return table.Row{ID: strconv.Itoa(index), Cells: []table.Cell{name, {Text: title}, state}}
}

func personTable(rows []table.Row, onActivated func(index int)) *table.Table {
	t := table.New(
		section.Whole("desk.person_name", 160, 1),
		section.Whole("desk.person_position", 130, 1),
		section.Column("desk.column_notes", 180, 0),
	)

	t.SetRows(rows)
	t.OnActivated = func(id string) {
		index, _ := strconv.Atoi(id) // personRow wrote it
		onActivated(index)
	}

	return t
}

// addPeriodInputs adds the fields for a first and a last day to a form. It returns them with a function that reads them.
func addPeriodInputs(f *form.Form, period org.Period) (fields fyne.CanvasObject, read func() org.Period) {
	from := deskui.AddDayInput(f, i18n.T("units.from"), period.From, false)
	until := deskui.AddDayInput(f, i18n.T("units.until"), period.Until, false)

	return widget.Column(
			4,
			pane.EqualColumnsOrStack(theme.Gap, 220, from.Field, until.Field),
			widget.NewText(i18n.T("units.period_help"), widget.StyleSecondary),
		),
		func() org.Period { return org.Period{From: from.Day(), Until: until.Day()} }
}

// editPosition opens the form for a position, and the person's account. stored is zero for a new position.
func (p *page) editPosition(v admin.OrgView, stored, shown org.Position) {
	name := v.Room.People[shown.Person].Name
	f := form.New(p.host, "position", string(shown.Person), string(shown.Unit), string(shown.From))
	title := f.AddInput(i18n.T("desk.person_position"), i18n.T("desk.person_position_hint"), shown.Title, false, org.MaxText)
	dates, readPeriod := addPeriodInputs(f, shown.Period)
	main := form.NewOptionGroup(true, []string{i18n.T("units.main_position")}, map[bool]int{true: 0, false: -1}[shown.Main])
	f.NonTextControlValues = func() any { return main.SelectedIndex() }
	removal := org.Change{RemovedPositions: []org.Position{stored}}

	f.Save = func() error {
		change := removal
		change.Positions = []org.Position{{
			Person: shown.Person,
			Unit:   shown.Unit,
			Title:  title.Value(),
			Main:   main.SelectedIndex() == 0,
			Period: readPeriod(),
		}}
		p.service.ChangeOrg(change, f.BeginRequest(nil))
		return nil
	}

	objects := []fyne.CanvasObject{
		widget.NewText(name, widget.StyleHeading),
		title.Object(),
		dates,
		main.Object(i18n.T("units.several_positions")),
	}
	if stored.Unit != "" {
		objects = append(objects, p.deleteButton(f, i18n.JoinWithDots(name, stored.Title), func() org.Change { return removal }))
		if v.Room.MayManageAccount(v.Me, shown.Person) && shown.Person != v.Me.Person {
			objects = append(objects, form.NewControlLabel(i18n.T("accounts.title")), p.accountButtons(f, v, shown.Person))
		}
	}

	f.Open(v.Room.Org.Units[shown.Unit].Name, i18n.T("common.save"), objects...)
}

func (up *Pages) accountButtons(f *form.Form, v admin.OrgView, id meeting.PersonID) fyne.CanvasObject {
	name := v.Room.People[id].Name
	row := widget.NewWrappingRow(theme.Gap, widget.Column(0), section.Button("desk.new_pin", icons.KeyRound, func() {
		deskui.ConfirmNewPIN(up.host, func(pin string) {
			up.service.SetPIN(id, "", pin, f.BeginSideRequest(func() { deskui.ShowPIN(up.host, name, pin) }))
		})
	}))

	var showLock func(locked bool)
	showLock = func(locked bool) {
		row.Objects[0] = deskui.LockButton(up.host, name, locked, func() {
			up.host.Send(protocol.LockAccount.With(protocol.AccountLock{On: !locked}, string(id)).Call, f.BeginSideRequest(func() {
				showLock(!locked)
				row.Refresh()
			}))
		})
	}

	showLock(v.Room.Locked[id])
	return row
}

// addPerson opens the form that adds a person to the roster, last in the order of precedence, and to a unit.
func (up *Pages) addPerson(v admin.OrgView, u org.Unit) {
	f := form.New(up.host, "unit person", string(u.ID))
	name := f.AddInput(i18n.T("desk.person_name"), "", "", true, roster.MaxName)
	title := f.AddInput(i18n.T("desk.person_position"), i18n.T("desk.person_position_hint"), "", false, org.MaxText)
	dates, readPeriod := addPeriodInputs(f, org.Period{From: v.Me.Today})
	mail, phone := deskui.AddContactInputs(f, roster.Contact{})
	honorific := deskui.NewHonorificDropDown(roster.NoHonorific)
	person := roster.Person{Kind: roster.KindPerson, Unit: u.Name}
	pin := deskui.GeneratePIN()

	for _, other := range v.Room.People {
		person.Order = max(person.Order, min(other.Order+10, roster.MaxOrder))
	}

	f.Save = func() error {
		person.Name = name.Value()
		person.Honorific = honorific.Selected()
		person.Position = title.Value()

		request := protocol.CreatePersonRequest{
			Person:    person,
			PIN:       pin,
			Contact:   roster.Contact{Mail: mail.Value(), Phone: phone.Value()},
			Positions: []org.Position{{Unit: u.ID, Title: person.Position, Period: readPeriod()}},
		}

		// A retry reuses the ID and the PIN, because the response may have been lost.
		person.ID = up.service.CreatePerson(request, f.BeginRequest(func() { deskui.ShowPIN(up.host, person.Name, pin) }))
		return nil
	}

	f.Open(i18n.T("units.new_person"), i18n.T("common.add"), name.Object(), honorific.Field, title.Object(), dates, mail.Field, phone.Field)
}

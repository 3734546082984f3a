package roomadmin

import (
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/deskscreen/deskui"
	"phonghop/client/internal/ui/deskscreen/signinlog"
	"phonghop/client/internal/ui/kit/dropdown"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// rosterPage is the table of the room's people. An administrator edits it in place.
type rosterPage struct {
	*Pages
	search *input.TextField
	order  *input.Choice
	table  *table.Table
	scroll *widget.Scroll
	// rows has no content; it only tracks whether the table's data has changed.
	page, rows, footer *pane.Component
	// pendingEdits are sent one at a time, because each request replaces all fields of a person.
	pendingEdits []profileEdit
	editCount    int // changes whenever pendingEdits does
}

// profileEdit is a change of one person that the server has not confirmed yet.
type profileEdit struct {
	person meeting.PersonID
	apply  func(*profile)
}

// OpenRoster opens the page that lists the room's people.
func (rp *Pages) OpenRoster() {
	x := &rosterPage{Pages: rp, search: input.NewTextField("", i18n.T("desk.find_name")), table: table.New(rosterColumns()...), scroll: pane.NewScroll(),
		page: pane.NewSpaceFillingComponent(), rows: pane.NewComponent(), footer: pane.NewComponent()}
	x.order = input.NewChoice([]string{i18n.T("desk.by_order"), i18n.T("desk.by_name")}, 0, func(int) { x.refresh() })
	x.search.OnCancelled = rp.host.Back
	x.search.OnChanged = func(string) { x.refresh() }
	x.search.OnWheel(x.scroll.Scrolled)
	x.table.SetParentScroll(x.scroll)
	rp.pushPage(x.page.Object(), x.refresh)
	if rp.roster().CanEdit {
		rp.fetchContacts(func(error) {}) // without them, the two columns stay empty and read-only
	}
}

func rosterColumns() []table.Column {
	return []table.Column{
		{Title: i18n.T("desk.person_name"), Width: 160, Stretch: 3},
		{Title: i18n.T("desk.person_position"), Width: 140, Stretch: 5},
		{Title: i18n.T("desk.person_unit"), Width: 120, Stretch: 6},
		{Title: i18n.T("roster.mail"), Width: 190, Stretch: 1, WideOnly: true},
		{Title: i18n.T("roster.phone"), Width: 125, WideOnly: true},
		{Title: i18n.T("roster.order"), Width: 80, WideOnly: true},
		{Title: i18n.T("roster.rights"), Width: 115, Stretch: 1.5},
	}
}

func (x *rosterPage) refresh() bool {
	v := x.roster()
	link := agenda.Status{ConnState: v.Status.ConnState, EndErrorCode: v.Status.EndErrorCode}
	v.Status = agenda.Status{}
	changed := x.rows.RebuildIfChanged([]any{v, x.search.Text(), x.order.Selected(), x.contactsVersion, x.editCount}, func() fyne.CanvasObject { return x.updateTable(v) })
	changed = x.footer.RebuildIfChanged([]any{x.table.Selection(), link}, func() fyne.CanvasObject { return x.buildFooter(link) }) || changed
	if !x.page.RebuildIfChanged([]any{v.RoomName, v.CanEdit, x.history.buttonsModel()}, func() fyne.CanvasObject { return x.build(v) }) && changed {
		x.page.Object().Refresh()
	}
	return true
}

func (x *rosterPage) build(v admin.PeopleView) fyne.CanvasObject {
	button := func(key string, kind widget.ButtonKind, icon icons.Name, onTapped func()) fyne.CanvasObject {
		return widget.NewButton(i18n.T(key), kind, x.afterCommit(onTapped)).WithIcon(icon)
	}
	return pane.NewResponsive(func(wide bool) fyne.CanvasObject {
		tools := []fyne.CanvasObject{x.search, x.order}
		var trailing []fyne.CanvasObject
		if v.CanEdit {
			tools = append(tools, button("desk.add_person", widget.ButtonFilled, icons.Plus, x.addToRoster),
				button("desk.paste_people", widget.ButtonTinted, icons.Copy, x.OpenPeopleImportPage),
				button("pins.title", widget.ButtonTinted, icons.KeyRound, x.openPINReset))
			rare := append(x.history.buttons(), button("desk.name_room", widget.ButtonPlain, icons.Pencil, x.editRoomName),
				button("sign_ins.title", widget.ButtonPlain, icons.LogIn, func() { signinlog.Open(x.host, x.services.RoomAdmin) }))
			if wide { // in the top bar, they leave more height for the rows
				trailing = rare
			} else {
				tools = append(tools, rare...)
			}
		}
		pane.SetScrollContent(x.scroll, widget.WithPadding(16, 8, widget.Column(8, widget.Row(8, 0, tools...), x.table, x.rows.Object())))
		top := widget.NewTopBar(i18n.T("common.back"), x.afterCommit(x.host.Back), i18n.JoinWithDots(i18n.T("desk.roster"), v.RoomName), trailing...)
		return widget.NewTopMiddleBottomLayout(top, x.scroll, x.footer.Object())
	})
}

// afterCommit returns a function that saves an open cell editor and then calls leave, unless the typed text is invalid.
func (x *rosterPage) afterCommit(leave func()) func() {
	return func() {
		if x.table.CommitEdit() {
			leave()
		}
	}
}

// updateTable fills the table, and returns the message to show below it, or nil.
func (x *rosterPage) updateTable(v admin.PeopleView) fyne.CanvasObject {
	people := v.People
	if x.order.Selected() == 1 {
		people = sortByGivenName(people)
	}
	found := deskui.SearchPeople(people, x.search.Text())
	rows := make([]table.Row, len(found))
	for i, p := range found {
		rows[i] = table.Row{ID: string(p.ID), Cells: x.cells(p, v.CanEdit)}
		if v.Locked[p.ID] {
			rows[i].Cells[0].Text, rows[i].Cells[0].Icon = i18n.JoinWithDots(p.Name, i18n.T("accounts.locked")), icons.Lock
		}
	}
	x.table.OnSelectionChanged, x.table.OnActivated, x.table.OnDelete = nil, nil, nil
	if v.CanEdit {
		x.table.OnSelectionChanged, x.table.OnDelete = func() { x.refresh() }, x.confirmRemoval
		x.table.OnActivated = func(id string) { x.openPerson(meeting.PersonID(id)) }
	}
	x.table.SetColumns(rosterColumns()...)
	x.table.SetRows(rows)
	switch {
	case len(people) == 0:
		return widget.EmptyState(icons.Users, i18n.T("desk.roster_empty"), "", nil)
	case len(found) == 0:
		return widget.NewText(i18n.T("signin.no_name"), widget.StyleSecondary)
	}
	return nil
}

// cells returns a person's cells, with the pending edits applied.
func (x *rosterPage) cells(row device.PersonRow, canEdit bool) []table.Cell {
	p := profile{row.Person(), x.contactsByPerson[row.ID]}
	for _, e := range x.pendingEdits {
		if e.person == row.ID {
			e.apply(&p)
		}
	}
	editable := func(value string, enabled bool, set func(p *profile, text string) (problem string)) table.Cell {
		if !canEdit || !enabled {
			return table.Cell{Text: value}
		}
		return table.Cell{Text: value, OnEdit: func(text string) string {
			text = strings.TrimSpace(text)
			if problem := set(&profile{}, text); problem != "" {
				return problem
			}
			x.edit(row.ID, func(p *profile) { set(p, text) })
			return ""
		}}
	}
	hasContact := x.contactsByPerson != nil && !row.IsProjector
	return []table.Cell{
		{Text: p.person.Name, Bold: true, Color: map[bool]fyne.ThemeColorName{true: theme.AccentColor}[canEdit]},
		editable(p.person.Position, true, setPosition), editable(p.person.Unit, true, setUnit),
		editable(p.contact.Mail, hasContact, setMail), editable(p.contact.Phone, hasContact, setPhone),
		editable(formatSortOrder(p.person.Order), true, setSortOrder), x.rightsCell(p.person, canEdit),
	}
}

func (x *rosterPage) rightsCell(p roster.Person, canEdit bool) table.Cell {
	if p.Kind == roster.KindProjector {
		return table.Cell{Text: i18n.T("role.projector"), Color: theme.SecondaryTextColor}
	}
	cell := table.Cell{Text: describeRoles(p.HeldRoles()), Bold: p.HasAnyRole()}
	if canEdit {
		choices := [][]roster.Role{nil, roster.SetupRoles(), {roster.Administrator}, {roster.Secretary}, {roster.Auditor}, {roster.Leader}}
		for _, roles := range choices {
			cell.Options = append(cell.Options, describeRoles(roles))
		}
		cell.OnChoose = func(i int) { x.edit(p.ID, func(p *profile) { p.person = p.person.WithRoles(choices[i]...) }) }
	}
	return cell
}

// The following functions store typed text in a profile. They return an error message if the text is invalid.

func setPosition(p *profile, text string) string {
	p.person.Position = text
	return lengthProblem(text, roster.MaxPosition)
}

func setUnit(p *profile, text string) string {
	p.person.Unit = text
	return lengthProblem(text, roster.MaxUnit)
}

func lengthProblem(text string, maxRunes int) string {
	if utf8.RuneCountInString(text) > maxRunes {
		return i18n.T("roster.too_long", maxRunes)
	}
	return ""
}

func setMail(p *profile, text string) string {
	c, err := roster.Contact{Mail: text}.Normalize()
	if p.contact.Mail = c.Mail; err != nil {
		return i18n.T("emails.bad_mail")
	}
	return ""
}

func setPhone(p *profile, text string) string {
	c, err := roster.Contact{Phone: text}.Normalize()
	if p.contact.Phone = c.Phone; err != nil {
		return i18n.T("emails.bad_phone")
	}
	return ""
}

func setSortOrder(p *profile, text string) string {
	n, err := strconv.Atoi(text)
	if p.person.Order = n; text != "" && err != nil || n < 0 || n > roster.MaxOrder {
		return i18n.T("desk.order_bad")
	}
	return ""
}

// edit shows a change at once and queues it for the server.
func (x *rosterPage) edit(person meeting.PersonID, apply func(*profile)) {
	x.pendingEdits = append(x.pendingEdits, profileEdit{person, apply})
	x.editCount++
	if len(x.pendingEdits) == 1 {
		x.sendNextEdit()
	}
	x.refresh()
}

// sendNextEdit sends the oldest pending edit as an undoable step. If it is refused, the table shows the old value again.
func (x *rosterPage) sendNextEdit() {
	e := x.pendingEdits[0]
	current := func() (profile, bool) { return x.findPersonWithContact(e.person) }
	base, _ := current()
	edited := base
	e.apply(&edited)
	next := func(err error) {
		x.history.showRefusal(err)
		x.pendingEdits = x.pendingEdits[1:]
		x.editCount++
		if len(x.pendingEdits) > 0 {
			x.sendNextEdit()
			return
		}
		x.host.Refresh()
	}
	tracker := &formEditTracker[profile]{pages: x.Pages, base: base, merge: mergeProfile, current: current, set: x.saveProfile,
		describe: func() string { return i18n.T("desk.did_room_person", base.person.Name) }}
	if !tracker.sendChanges(edited, next) {
		next(nil)
	}
}

// buildFooter returns the connection banners and the actions for the selected people, or nil.
func (x *rosterPage) buildFooter(link agenda.Status) fyne.CanvasObject {
	objects := deskui.ConnectionBanners(link)
	if ids := x.table.Selection(); len(ids) > 0 {
		unit := widget.NewButton(i18n.T("roster.set_unit"), widget.ButtonTinted, nil).WithIcon(icons.ChevronDown)
		unit.OnTapped = func() { x.chooseUnit(unit, ids) }
		pins := widget.NewButton(i18n.T("desk.new_pin"), widget.ButtonTinted, nil).WithIcon(icons.KeyRound)
		others := slices.DeleteFunc(personIDs(ids), func(id meeting.PersonID) bool { return id == x.services.Agenda.Meetings().Me.ID })
		pins.OnTapped = func() { x.confirmPINReset(others, func() { x.table.SetSelection(); x.refresh() }) }
		pins.SetEnabled(len(others) > 0) // users change their own PIN in the settings
		objects = append(objects, widget.NewWrappingRow(8, widget.NewText(i18n.T("table.selected", i18n.FormatNumber(len(ids))), widget.StyleStrong), pins, unit,
			widget.NewButton(i18n.T("common.remove"), widget.ButtonDestructive, func() { x.confirmRemoval(ids) }).WithIcon(icons.Trash2)))
	}
	if len(objects) == 0 {
		return nil
	}
	return widget.Column(0, widget.Divider(), widget.WithPadding(16, 8, widget.Column(8, objects...)))
}

func personIDs(rowIDs []string) []meeting.PersonID {
	ids := make([]meeting.PersonID, len(rowIDs))
	for i, id := range rowIDs {
		ids[i] = meeting.PersonID(id)
	}
	return ids
}

func (x *rosterPage) chooseUnit(anchor fyne.CanvasObject, rowIDs []string) {
	units := x.roster().Org.UnitLabels()
	dropdown.Menu{Options: dropdown.Labels(units...), OnPicked: func(i int) {
		for _, id := range personIDs(rowIDs) {
			x.edit(id, func(p *profile) { p.person.Unit = units[i] })
		}
	}}.ShowBelow(anchor)
}

func (x *rosterPage) confirmRemoval(rowIDs []string) {
	const maxNames = 5
	people := personIDs(rowIDs)
	who := i18n.T("roster.people", i18n.FormatNumber(len(people)))
	if len(people) <= maxNames {
		who = x.joinNames(people)
	}
	x.host.Confirm(widget.Confirmation{Title: i18n.T("desk.remove_person_ask", who), HelpText: i18n.T("desk.remove_person_help"),
		YesLabel: i18n.T("common.remove"), NoLabel: i18n.T("common.cancel"), Destructive: true}, func() {
		// The user goes last, because they can remove nobody afterwards.
		if at := slices.Index(people, x.services.Agenda.Meetings().Me.ID); at >= 0 {
			people[at], people[len(people)-1] = people[len(people)-1], people[at]
		}
		x.remove(people)
	})
}

// remove removes people one at a time. It stops at the first refusal, and the remaining people stay selected.
func (x *rosterPage) remove(people []meeting.PersonID) {
	x.host.Send(protocol.RemovePerson.At(string(people[0])).Call, func(err error) {
		if x.history.showRefusal(err); err == nil && len(people) > 1 {
			x.remove(people[1:])
		}
		x.host.Refresh()
	})
}

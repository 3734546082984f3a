package roomadmin

import (
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/admin/section"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// rosterPage is the table of the room's people. An administrator edits it in place.
type rosterPage struct {
	*Pages
	view  *section.View
	table *table.Table
	shown rosterModel
	// pendingEdits are sent one at a time, because each request replaces all fields of a person.
	pendingEdits []profileEdit
	editCount    int // changes whenever pendingEdits does
}

type rosterModel struct {
	people   []device.PersonRow
	locked   map[meeting.PersonID]bool
	departed map[meeting.PersonID]org.Date
	canEdit  bool
	// contactsVersion and editCount stand for the contacts and the pending edits, which are changed in place.
	contactsVersion, editCount int
}

// profileEdit is a change of one person that the server has not confirmed yet.
type profileEdit struct {
	person meeting.PersonID
	apply  func(*profile)
}

// Roster returns the table of the room's people.
func (rp *Pages) Roster() *section.View {
	x := &rosterPage{Pages: rp}
	x.view = rp.withHistory(section.NewTable(x.model, x.list, nil))
	x.table = x.view.Register.Table
	x.view.Actions = x.actions
	if rp.roster().CanEdit {
		rp.fetchContacts(func(error) {}) // without them, the two columns stay empty and read-only
	}
	return x.view
}

func (x *rosterPage) model() any {
	v := x.roster()
	x.shown = rosterModel{
		people:          v.People,
		locked:          v.Locked,
		departed:        v.Departed,
		canEdit:         v.CanEdit,
		contactsVersion: x.contactsVersion,
		editCount:       x.editCount,
	}
	return x.shown
}

func (x *rosterPage) actions() (a section.Actions) {
	if !x.roster().CanEdit {
		return a
	}

	a.Next = section.Action("desk.add_person", icons.Plus, x.addToRoster)
	a.Buttons = []widget.MenuItem{section.Action("desk.paste_people", icons.Copy, x.OpenPeopleImportPage),
		section.Action("pins.title", icons.KeyRound, x.openPINReset)}

	if len(x.history.undoStack) > 0 {
		a.Menu = append(a.Menu, section.Action("common.undo", icons.Undo2, x.history.undo))
	}
	if len(x.history.redoStack) > 0 {
		a.Menu = append(a.Menu, section.Action("common.redo", icons.Redo2, x.history.redo))
	}

	return a
}

func (x *rosterPage) list() section.Listing {
	m := x.shown
	l := section.Listing{Empty: widget.EmptyState(icons.Users, i18n.T("desk.roster_empty"), "", nil), Columns: []table.Column{
		section.Whole("desk.person_name", 190, 1),
		section.Column("desk.person_position", 130, 5),
		section.Filter("desk.person_unit", 120, 6),
		{Title: i18n.T("roster.mail"), Width: 160, WideOnly: true},
		{Title: i18n.T("roster.phone"), Width: 125, WideOnly: true},
		{Title: i18n.T("roster.order"), Width: 80, WideOnly: true},
		section.Filter("roster.rights", 110, 5),
	}}

	for _, p := range m.people {
		row := table.Row{ID: string(p.ID), Cells: x.cells(p, m.canEdit)}
		if m.departed[p.ID] != "" {
			row.Cells[0].Text = i18n.JoinWithDots(p.Name, i18n.T("handover.has_left"))
			row.Cells[0].Color = theme.SecondaryTextColor
		} else if m.locked[p.ID] {
			row.Cells[0].Text = i18n.JoinWithDots(p.Name, i18n.T("accounts.locked"))
			row.Cells[0].Icon = icons.Lock
		}
		l.Rows = append(l.Rows, row)
	}

	x.table.OnSelectionChanged = nil
	x.table.OnActivated = nil
	x.table.OnDelete = nil

	x.table.Menu = nil
	if m.canEdit {
		x.table.OnSelectionChanged = x.showSelectionActions
		x.table.OnDelete = x.confirmRemoval
		x.table.Menu = x.menu
		x.table.OnActivated = func(id string) { x.openPerson(meeting.PersonID(id)) }
	}

	return l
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
		{
			Text:    p.person.Name,
			SortKey: text.NameSortKey(p.person.Name),
			Color:   map[bool]fyne.ThemeColorName{true: theme.AccentColor}[canEdit],
		},
		editable(p.person.Position, true, setPosition), editable(p.person.Unit, true, setUnit),
		editable(p.contact.Mail, hasContact, setMail), editable(p.contact.Phone, hasContact, setPhone),
		editable(formatSortOrder(p.person.Order), true, setSortOrder), x.rightsCell(p.person, canEdit),
	}
}

func (x *rosterPage) rightsCell(p roster.Person, canEdit bool) table.Cell {
	if p.Kind == roster.KindProjector {
		return table.Cell{Text: i18n.T("role.projector"), Color: theme.SecondaryTextColor}
	}
	if p.IsOutsider() {
		return table.Cell{Text: i18n.T("desk.outsider_cell", datefmt.Day(p.Until)), Color: theme.SecondaryTextColor}
	}

	cell := table.Cell{Text: describeRoles(p.HeldRoles())}
	if canEdit {
		choices := [][]roster.Role{nil, roster.SetupRoles(), {roster.Administrator}, {roster.Secretary}, {roster.Auditor}, {roster.Leader}}
		for _, roles := range choices {
			cell.Options = append(cell.Options, describeRoles(roles))
		}
		cell.OnChoose = func(i int) {
			x.edit(p.ID, func(p *profile) { p.person = p.person.WithRoles(choices[i]...) })
		}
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
	p.contact.Mail = c.Mail
	if err != nil {
		return i18n.T("emails.bad_mail")
	}
	return ""
}

func setPhone(p *profile, text string) string {
	c, err := roster.Contact{Phone: text}.Normalize()
	p.contact.Phone = c.Phone
	if err != nil {
		return i18n.T("emails.bad_phone")
	}
	return ""
}

func setSortOrder(p *profile, text string) string {
	n, err := strconv.Atoi(text)
	p.person.Order = n
	isMalformed := text != "" && err != nil
	if isMalformed || n < 0 || n > roster.MaxOrder {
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
	x.view.Refresh()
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

	tracker := &formEditTracker[profile]{
		pages:    x.Pages,
		base:     base,
		merge:    mergeProfile,
		current:  current,
		set:      x.saveProfile,
		describe: func() string { return i18n.T("desk.did_room_person", base.person.Name) },
	}
	if !tracker.sendChanges(edited, next) {
		next(nil)
	}
}

// menu returns the actions on some people.
func (x *rosterPage) menu(ids []string) (items []widget.MenuItem) {
	// Users change their own PIN in the settings.
	others := slices.DeleteFunc(personIDs(ids), func(id meeting.PersonID) bool { return id == x.env.Agenda.Meetings().Me.ID })
	if len(others) > 0 {
		items = append(items, section.Action("desk.new_pin", icons.KeyRound, func() { x.confirmPINReset(others, x.clearSelection) }))
	}
	return append(items, section.Action("common.remove", icons.Trash2, func() { x.confirmRemoval(ids) }))
}

func (x *rosterPage) clearSelection() {
	x.table.SetSelection()
	x.showSelectionActions()
}

// showSelectionActions offers the actions on the selected people above the table.
func (x *rosterPage) showSelectionActions() {
	if len(x.table.Selection()) == 0 {
		x.view.Register.SetActions()
		return
	}

	var button *widget.Button
	button = widget.NewButton(i18n.T("table.selected", i18n.FormatNumber(len(x.table.Selection()))), widget.ButtonTinted, func() {
		ids := x.table.Selection()
		c := pane.CanvasOf(button)
		if len(ids) > 0 && c != nil {
			move := section.Action("roster.set_unit", icons.ListIndent, func() { x.chooseUnit(button, ids) })
			widget.ShowMenu(c, append([]widget.MenuItem{move}, x.menu(ids)...)...)
		}
	}).WithIcon(icons.ChevronDown)

	x.view.Register.SetActions(button)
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
	input.Menu{Options: input.MenuLabels(units...), OnPicked: func(i int) {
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

	x.host.Confirm(widget.Confirmation{
		Title:       i18n.T("desk.remove_person_ask", who),
		HelpText:    i18n.T("desk.remove_person_help"),
		YesLabel:    i18n.T("common.remove"),
		Destructive: true,
	}, func() {
		// The user goes last, because they can remove nobody afterwards.
		if at := slices.Index(people, x.env.Agenda.Meetings().Me.ID); at >= 0 {
			people[at], people[len(people)-1] = people[len(people)-1], people[at]
		}
		x.remove(people)
	})
}

// remove removes people one at a time. It stops at the first refusal, and the remaining people stay selected.
func (x *rosterPage) remove(people []meeting.PersonID) {
	x.host.Send(protocol.RemovePerson.At(string(people[0])).Call, func(err error) {
		x.history.showRefusal(err)
		if err == nil && len(people) > 1 {
			x.remove(people[1:])
		} else if err == nil {
			x.clearSelection()
		}
		x.host.Refresh()
	})
}

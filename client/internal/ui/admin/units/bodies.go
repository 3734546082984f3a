package units

import (
	"cmp"
	"slices"

	"fyne.io/fyne/v2"
	"github.com/google/uuid"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/ui/admin/section"
	"phonghop/client/internal/ui/desk/deskui"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
)

// Bodies returns the table of the standing bodies.
func (up *Pages) Bodies() *section.View {
	view := section.NewTable(func() any { return up.service.Org() }, up.listBodies, func(id string) { up.openBody(org.BodyID(id)) })
	view.Actions = func() section.Actions {
		return section.Actions{Next: section.Action("bodies.add", icons.Plus, func() { up.editBody(org.Body{}) })}
	}
	return view
}

func (up *Pages) listBodies() section.Listing {
	l := section.Listing{Empty: widget.EmptyState(icons.Vote, i18n.T("bodies.title"), i18n.T("bodies.help"), nil), Columns: []table.Column{
		section.Column("bodies.name", 220, 2),
		section.Column("bodies.member", 200, 0),
		section.Column("units.host", 160, 1),
		section.Column("bodies.rules", 160, 1),
	}}

	v := up.service.Org()
	for _, b := range v.Room.Org.SortedBodies() {
		count := CountMembers(v.Room, b.ID, v.Me.Today)
		members := table.Cell{Text: i18n.N("bodies.members", count)}
		if count < 2 && !b.Dissolved {
			members = table.Cell{
				Text:    i18n.T("bodies.add_members"),
				Icon:    icons.Plus,
				Color:   theme.AccentColor,
				OnPress: func() { up.AddMembers(b.ID) },
			}
		}

		var rules []string
		for _, id := range b.Rules {
			rules = append(rules, v.Room.VotingRules[roster.RuleID(id)].Name)
		}

		l.Rows = append(l.Rows, table.Row{ID: string(b.ID), Cells: []table.Cell{nameCell(b.Name, b.Dissolved), members,
			{Text: v.Room.Org.Units[b.Unit].Name}, {Text: i18n.JoinWithDots(rules...)}}})
	}

	return l
}

// CountMembers counts the members that a body has on a day, without those who have left.
func CountMembers(room roster.State, body org.BodyID, day org.Date) int {
	return len(room.MembersOn(body, day))
}

// changeBody returns the change that edits the current version of a body.
func (up *Pages) changeBody(id org.BodyID, edit func(*org.Body)) org.Change {
	b := up.service.Org().Room.Org.Bodies[id]
	b.ID = id
	b.Members = slices.Clone(b.Members)
	edit(&b)
	return org.Change{Bodies: []org.Body{b}}
}

// openBody shows a body with its members by precedence. Memberships that have ended come last.
func (up *Pages) openBody(id org.BodyID) *page {
	return up.push(func(s org.State) bool { return s.Bodies[id].ID != "" }, func(p *page, v admin.OrgView) fyne.CanvasObject {
		b := v.Room.Org.Bodies[id]
		rank := func(m org.Membership) int {
			if m.EndedBefore(v.Me.Today) {
				return roster.MaxOrder + 2
			}
			return cmp.Or(v.Room.People[m.Person].Order, roster.MaxOrder+1)
		}

		members := slices.SortedStableFunc(slices.Values(b.Members), func(a, b org.Membership) int { return cmp.Compare(rank(a), rank(b)) })
		rows := make([]table.Row, len(members))
		for i, m := range members {
			rows[i] = personRow(v, i, m.Person, deskui.BodyRoleLabel(m.Role), m.Period)
		}

		return p.layout(b.Name, up.host.Back, nil, section.Note(i18n.N("bodies.members", CountMembers(v.Room, id, v.Me.Today))),
			widget.NewWrappingRow(
				theme.Gap,
				section.Button("bodies.add_members", icons.Plus, func() { p.addMembers(v, id) }),
				section.Button("issuer.title", icons.FileText, func() { up.openDefaults(id) }),
				section.Button("common.edit", icons.Pencil, func() { up.editBody(b) }),
			),
			personTable(rows, func(i int) { up.editMembership(v, id, members[i]) }))
	})
}

// AddMembers opens the picker of new members over a body's page.
func (up *Pages) AddMembers(id org.BodyID) { up.openBody(id).addMembers(up.service.Org(), id) }

// addMembers adds the chosen people as ordinary members from today. It offers those whose memberships all have an end.
func (p *page) addMembers(v admin.OrgView, id org.BodyID) {
	held := map[meeting.PersonID][]org.Membership{}
	for _, m := range v.Room.Org.Bodies[id].Members {
		held[m.Person] = append(held[m.Person], m)
	}

	offer := func(person meeting.PersonID) bool {
		return !slices.ContainsFunc(held[person], func(m org.Membership) bool { return m.Until == "" })
	}

	deskui.PickPeople(
		p.host,
		i18n.T("bodies.add_members_of", v.Room.Org.Bodies[id].Name),
		v.Room,
		offer,
		nil,
		func(people []meeting.PersonID) {
			p.service.ChangeOrg(p.changeBody(id, func(b *org.Body) {
				for _, person := range people {
					next := org.Membership{Person: person, Period: org.Period{From: v.Me.Today}}
					for _, m := range held[person] {
						next.From = max(next.From, m.Until.AddDays(1))
					}
					b.Members = append(b.Members, next)
				}
			}), p.onResult(nil))
		},
	)
}

func (up *Pages) editMembership(v admin.OrgView, id org.BodyID, m org.Membership) {
	name := cmp.Or(v.Room.People[m.Person].Name, i18n.T("desk.not_in_roster"))
	f := form.New(up.host, "member", string(id), string(m.Person), string(m.From))
	role := deskui.NewIDDropDown(i18n.T("desk.column_role"), []org.Role{org.Chairman, org.ViceChairman, org.OrdinaryMember}, m.Role,
		func(r org.Role) input.MenuOption { return input.MenuOption{Label: deskui.BodyRoleLabel(r)} })
	dates, readPeriod := addPeriodInputs(f, m.Period)

	replace := func(with ...org.Membership) org.Change {
		return up.changeBody(id, func(b *org.Body) {
			b.Members = append(slices.DeleteFunc(b.Members, func(x org.Membership) bool {
				return x == m || slices.Contains(with, x)
			}), with...)
		})
	}

	f.NonTextControlValues = func() any { return role.Selected() }
	f.Save = func() error {
		up.service.ChangeOrg(replace(org.Membership{Person: m.Person, Role: role.Selected(), Period: readPeriod()}), f.BeginRequest(nil))
		return nil
	}

	f.Open(
		v.Room.Org.Bodies[id].Name,
		i18n.T("common.save"),
		widget.NewText(name, widget.StyleHeading),
		role.Field,
		dates,
		up.deleteButton(f, name, func() org.Change { return replace() }),
	)
}

// OpenBody opens the form of a body, which also chooses its voting rules.
func (up *Pages) OpenBody(id org.BodyID) { up.editBody(up.service.Org().Room.Org.Bodies[id]) }

// editBody opens the form for a body, which is new if it has no ID.
func (up *Pages) editBody(b org.Body) {
	room := up.service.Org().Room
	id := cmp.Or(b.ID, org.BodyID(uuid.NewString()))
	f := form.New(up.host, "body", string(b.ID))
	name := f.AddInput(i18n.T("bodies.name"), i18n.T("bodies.name_hint"), b.Name, true, org.MaxText)

	unit := deskui.NewIDDropDown(
		i18n.T("units.host"),
		append([]org.UnitID{""}, deskui.ActiveUnits(room.Org, b.Unit)...),
		b.Unit,
		deskui.UnitOption(room.Org, i18n.T("units.not_chosen")),
	)

	council := form.NewOptionGroup(true, []string{i18n.T("bodies.is_council")}, map[bool]int{true: 0, false: -1}[b.IsCouncil])
	dissolved := dissolvedOption(b.Dissolved)
	objects := []fyne.CanvasObject{
		name.Object(),
		unit.Field,
		widget.NewWrappingRow(0, council.Buttons[0]),
		form.NewControlLabel(i18n.T("bodies.rules")),
	}

	rules := room.SortedVotingRules()
	boxes := map[roster.RuleID]*form.OptionGroup{}
	for _, r := range rules {
		boxes[r.ID] = form.NewOptionGroup(true, []string{r.Name}, map[bool]int{true: 0, false: -1}[slices.Contains(b.Rules, string(r.ID))])
		objects = append(objects, widget.NewWrappingRow(0, boxes[r.ID].Buttons[0]))
	}

	objects = append(objects, widget.NewText(i18n.T("bodies.rules_help"), widget.StyleSecondary))
	chosenRules := func() (out []string) {
		for _, r := range rules {
			if boxes[r.ID].SelectedIndex() == 0 {
				out = append(out, string(r.ID))
			}
		}
		return out
	}

	f.NonTextControlValues = func() any {
		return []any{unit.Selected(), chosenRules(), council.SelectedIndex(), dissolved.SelectedIndex()}
	}

	f.Save = func() error {
		up.saveNames(f, up.changeBody(id, func(b *org.Body) {
			b.Name = name.Value()
			b.Unit = unit.Selected()
			b.Rules = chosenRules()
			b.Dissolved = dissolved.SelectedIndex() == 0
			b.IsCouncil = council.SelectedIndex() == 0
		}))
		return nil
	}

	if b.ID == "" {
		f.Open(i18n.T("bodies.add"), i18n.T("common.add"), objects...)
		return
	}

	f.Open(
		b.Name,
		i18n.T("common.save"),
		append(objects, dissolved.Object(i18n.T("schedule.state")), up.deleteButton(f, b.Name, func() org.Change {
			return org.Change{RemovedBodies: []org.BodyID{id}}
		}))...,
	)
}

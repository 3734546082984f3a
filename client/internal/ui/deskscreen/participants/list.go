package participants

import (
	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/ui/deskscreen/meetingedit"
	"phonghop/client/internal/ui/kit/dropdown"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
)

// rosterPanelWidth is the width of the roster beside the participants, at 100 % scale.
const rosterPanelWidth = 460

// listPage is the table of a meeting's participants. On a wide screen, the roster from which to add people is beside
// it.
type listPage struct {
	*Pages
	content, header, actions, notices *pane.Component
	table                             *table.Table
	roster                            *rosterPanel // nil unless it is shown beside the table
}

// OpenParticipantList lists the participants of the meeting.
func (pp *Pages) OpenParticipantList() {
	l := &listPage{Pages: pp, content: pane.NewSpaceFillingComponent(), header: pane.NewComponent(), actions: pane.NewComponent(), notices: pane.NewComponent(),
		table: table.New(table.Column{})}
	if l.refresh() {
		pp.host.Stack.Push(pane.Page{Object: l.content.Object(), Refresh: l.refresh, Undo: pp.meeting.Undo, Redo: pp.meeting.Redo})
	}
}

func (l *listPage) refresh() bool {
	v := l.meeting.View
	l.content.RebuildIfChanged(v.CanEdit, func() fyne.CanvasObject {
		return pane.PageLayout(i18n.T("desk.people"), l.host.Back, nil, widget.WithNotices(pane.NewResponsive(l.build), l.notices.Object()))
	})
	changed := l.refreshList()
	if l.roster != nil {
		changed = l.roster.refresh() || changed
	}
	if l.notices.RebuildIfChanged(l.meeting.NoticesModel(), func() fyne.CanvasObject { return pane.BannerStack(l.meeting.Notices()) }) || changed {
		l.content.Object().Refresh()
	}
	return v.Exists
}

func (l *listPage) build(wide bool) fyne.CanvasObject {
	l.table.SetColumns(table.Column{Title: i18n.T("desk.column_name"), Width: 150, Stretch: 1}, table.Column{Title: i18n.T("desk.column_position"), Width: 130, Stretch: 2},
		table.Column{Title: i18n.T("desk.column_role"), Width: 200, Stretch: 1})
	l.table.OnSelectionChanged, l.table.OnActivated, l.table.OnDelete, l.roster = nil, nil, nil, nil
	if l.meeting.View.CanEdit {
		l.table.OnSelectionChanged, l.table.OnDelete = l.host.Refresh, l.confirmRemove
		l.table.OnActivated = func(id string) {
			if p, ok := l.meeting.Participant(meeting.PersonID(id)); ok {
				l.editParticipant(p)
			}
		}
		if wide {
			l.roster = l.newRosterPanel(nil)
		}
	}
	l.refreshList()
	scroll := widget.NewScroll(widget.WithPadding(16, 12, widget.Column(8, l.header.Object(), l.table)))
	l.table.SetParentScroll(scroll)
	list := widget.NewTopMiddleBottomLayout(nil, scroll, l.actions.Object())
	if l.roster == nil {
		return list
	}
	return pane.WithSidebar(list, l.roster.object, rosterPanelWidth)
}

// refreshList updates the participants' half of the page and reports whether it changed.
func (l *listPage) refreshList() bool {
	v := l.meeting.View
	changed := l.header.RebuildIfChanged([]any{v.People, v.CanEdit, l.roster == nil, v.MemberUpdates}, func() fyne.CanvasObject {
		l.table.SetRows(l.rows())
		header := widget.Row(theme.Gap, 0, widget.WithPadding(0, 8, widget.NewText(l.meeting.ParticipantSummary(), widget.StyleStrong)))
		if v.CanEdit && l.roster == nil {
			header.Add(widget.NewButton(i18n.T("desk.add_person"), widget.ButtonFilled, l.addPeople).WithIcon(icons.Plus))
		}
		if banner := l.memberUpdateBanner(); banner != nil {
			return widget.Column(8, banner, header)
		}
		return header
	})
	return l.actions.RebuildIfChanged([]any{len(l.table.Selection()) > 0, v.CanEdit, l.services.RoomAdmin.People().CanEditLists, len(v.InvitedUnits)}, l.buildActions) || changed
}

func (l *listPage) rows() []table.Row {
	var labels, details []string
	for _, o := range rolePresetOptions() {
		labels, details = append(labels, o.Label), append(details, o.Detail)
	}
	rows := make([]table.Row, len(l.meeting.View.People))
	for i, p := range l.meeting.View.People {
		role := table.Cell{Text: rolesText(p.Participant), Options: labels, OptionDetails: details}
		if p.HasRole(meeting.Chair) || p.HasRole(meeting.Secretary) {
			role.Color, role.Bold = theme.AccentColor, true
		}
		if l.meeting.View.CanEdit {
			role.OnChoose = func(preset int) { l.setRoles(l.participants([]string{string(p.Person)}), rolePresets[preset]) }
		}
		rows[i] = table.Row{ID: string(p.Person), Cells: []table.Cell{{Text: p.Name, Bold: true}, {Text: l.participantDetails(p)}, role}}
	}
	return rows
}

func (pp *Pages) participantDetails(p admin.ParticipantRow) string {
	out := p.FullPosition()
	if principal, ok := pp.meeting.Participant(p.StandInFor); ok {
		out = i18n.Join("\n", out, i18n.T("role.stand_in_for", p.Name, principal.Name))
	}
	if !p.InRoster {
		out = i18n.Join("\n", out, i18n.T("desk.not_in_roster"))
	}
	return out
}

// participants returns the participants of the given table rows.
func (pp *Pages) participants(ids []string) (out []admin.ParticipantRow) {
	for _, id := range ids {
		if p, ok := pp.meeting.Participant(meeting.PersonID(id)); ok {
			out = append(out, p)
		}
	}
	return out
}

// buildActions builds the buttons below the table. They are not above it, where they would move the rows when they
// appear.
func (l *listPage) buildActions() fyne.CanvasObject {
	if !l.meeting.View.CanEdit {
		return nil
	}
	var buttons []fyne.CanvasObject
	if len(l.table.Selection()) > 0 {
		roles := widget.NewButton(i18n.T("desk.change_role"), widget.ButtonTinted, nil).WithIcon(icons.ChevronDown)
		roles.OnTapped = func() {
			dropdown.Menu{Options: rolePresetOptions(), OnPicked: func(i int) { l.setRoles(l.participants(l.table.Selection()), rolePresets[i]) }}.ShowBelow(roles)
		}
		buttons = append(buttons, roles, widget.NewButton(i18n.T("common.remove"), widget.ButtonDestructive, func() { l.confirmRemove(l.table.Selection()) }))
	}
	if l.services.RoomAdmin.People().CanEditLists {
		buttons = append(buttons, widget.NewButton(i18n.T("groups.save"), widget.ButtonTinted, l.saveSelectionAsGroup))
	}
	if len(l.services.RoomAdmin.Org().Room.Org.Units) > 0 {
		buttons = append(buttons, widget.NewButton(i18n.T("units.invited_count", len(l.meeting.View.InvitedUnits)), widget.ButtonTinted, l.openInvitedUnits))
	}
	if len(buttons) == 0 {
		return nil
	}
	return widget.WithPadding(16, 10, widget.NewWrappingRow(8, buttons...))
}

// saveSelectionAsGroup saves the selected participants, or all if none is selected.
func (l *listPage) saveSelectionAsGroup() {
	people := l.participants(l.table.Selection())
	if len(people) == 0 {
		people = l.meeting.View.People
	}
	l.openSaveGroupForm(people)
}

func (l *listPage) confirmRemove(ids []string) {
	people := l.participants(ids)
	who := i18n.N("desk.audience_count", len(people))
	if len(people) == 1 {
		who = people[0].Name
	}
	l.host.Confirm(widget.Confirmation{Title: i18n.T("desk.remove_participant_ask", who), YesLabel: i18n.T("common.remove"), NoLabel: i18n.T("common.cancel"), Destructive: true}, func() {
		l.meeting.ShowCommandResult(meetingedit.DoEach(l.meeting, people, "desk.did_people_remove", l.removeParticipant))
	})
}

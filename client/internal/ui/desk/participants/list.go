package participants

import (
	"cmp"
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/ui/desk/meetingedit"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/text"
)

// rosterPanelWidth is the width of the roster beside the participants, at 100 % scale.
const rosterPanelWidth = 460

// listTab is the table of a meeting's participants. On a wide screen, the roster from which to add people is beside it.
type listTab struct {
	*Pages
	content          *pane.Component
	toolbar, notices *pane.Component
	table            *table.Table
	roster           *rosterPanel // nil unless it is shown beside the table
}

// NewTab returns the tab that lists the participants. Call it once.
func (pp *Pages) NewTab() pane.Tab {
	pp.tab = &listTab{
		Pages:   pp,
		content: pane.NewSpaceFillingComponent(),
		toolbar: pane.NewComponent(),
		notices: pane.NewComponent(),
		table:   table.New(table.Column{}),
	}

	pp.tab.table.IsSortable = true
	pp.tab.table.Menu = pp.tab.menu
	return pp.tab
}

// StartAdding puts the cursor into the search of the roster, which opens first in a narrow window. The tab must be shown.
func (pp *Pages) StartAdding() {
	if r := pp.tab.roster; r != nil {
		pane.Focus(pp.host.Stack.Object(), r.search.Focusable())
	} else {
		pp.addPeople()
	}
}

func (l *listTab) Object() fyne.CanvasObject { return l.content.Object() }

func (l *listTab) Refresh() {
	l.content.RebuildIfChanged(l.meeting.View.CanEdit, func() fyne.CanvasObject { return pane.NewResponsive(l.build) })
	if changed := l.refreshList(); (l.roster != nil && l.roster.refresh()) || changed {
		l.content.Object().Refresh()
	}
}

func (l *listTab) build(wide bool) fyne.CanvasObject {
	l.table.SetColumns(
		table.Column{Title: i18n.T("desk.column_name"), Width: 190, Stretch: 1, Wraps: true},
		table.Column{Title: i18n.T("desk.column_position"), Width: 130, Stretch: 2},
		table.Column{Title: i18n.T("desk.column_role"), Width: 200, Stretch: 1},
	)

	l.table.OnSelectionChanged = nil
	l.table.OnActivated = nil
	l.table.OnDelete = nil

	l.roster = nil
	if l.meeting.View.CanEdit {
		l.table.OnSelectionChanged = l.host.Refresh
		l.table.OnDelete = l.confirmRemove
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
	scroll := widget.NewScroll(widget.Column(0, l.table))
	l.table.SetParentScroll(scroll)

	body := widget.WithNotices(scroll, l.notices.Object())
	list := widget.NewBar(widget.NewTopMiddleBottomLayout(l.toolbar.Object(), body, nil))
	if l.roster == nil {
		return list
	}

	return pane.WithSidebar(list, l.roster.object, rosterPanelWidth)
}

type listModel struct {
	people        []desk.ParticipantRow
	memberUpdates []meeting.Participant
	canEdit       bool
}

type toolbarModel struct {
	summary               string
	canEdit, hasSelection bool
	showsRoster, hasUnits bool
	invitedUnitCount      int
}

// refreshList updates the participants' half of the tab and reports whether it changed.
func (l *listTab) refreshList() bool {
	v := l.meeting.View
	list := listModel{people: v.People, memberUpdates: v.MemberUpdates, canEdit: v.CanEdit}
	changed := l.notices.RebuildIfChanged(list, func() fyne.CanvasObject {
		l.table.SetRows(l.rows(list))
		return l.memberUpdateBanner(list)
	})

	toolbar := toolbarModel{
		summary:          l.meeting.ParticipantSummary(),
		canEdit:          v.CanEdit,
		hasSelection:     len(l.table.Selection()) > 0,
		showsRoster:      l.roster != nil,
		hasUnits:         len(l.env.RoomAdmin.Org().Room.Org.Units) > 0,
		invitedUnitCount: len(v.InvitedUnits),
	}
	return l.toolbar.RebuildIfChanged(toolbar, func() fyne.CanvasObject { return l.buildToolbar(toolbar) }) || changed
}

func (l *listTab) rows(m listModel) []table.Row {
	var labels, details []string
	for _, o := range rolePresetOptions() {
		labels = append(labels, o.Label)
		details = append(details, o.Detail)
	}

	rows := make([]table.Row, len(m.people))
	for i, p := range m.people {
		role := table.Cell{Text: rolesText(p.Participant), Options: labels, OptionDetails: details}
		if p.HasRole(meeting.Chair) || p.HasRole(meeting.Secretary) {
			role.Color = theme.AccentColor
		}
		if m.canEdit {
			role.OnChoose = func(preset int) { l.setRoles(l.participants([]string{string(p.Person)}), rolePresets[preset]) }
		}

		rows[i] = table.Row{
			ID:    string(p.Person),
			Cells: []table.Cell{{Text: p.Name, SortKey: text.NameSortKey(p.Name)}, {Text: l.participantDetails(p)}, role},
		}
	}

	return rows
}

func (pp *Pages) participantDetails(p desk.ParticipantRow) string {
	out := p.FullPosition()
	if principal, ok := pp.meeting.Participant(p.StandInFor); ok {
		out = i18n.Join("\n", out, i18n.T("role.stand_in_for", p.Name, principal.Name))
	}
	if p.IsExcluded {
		out = i18n.Join("\n", out, i18n.T("reopen.guest_excluded"))
	}
	if p.HasLeft {
		out = i18n.Join("\n", out, i18n.T("desk.left_before_meeting"))
	} else if p.Lapsed.IsSet && p.InRoster {
		out = i18n.Join("\n", out, i18n.T("desk.out_of_term"))
	}
	if !p.InRoster {
		out = i18n.Join("\n", out, i18n.T("desk.not_in_roster"))
	}
	return out
}

// participants returns the participants of the given table rows.
func (pp *Pages) participants(ids []string) (out []desk.ParticipantRow) {
	for _, id := range ids {
		if p, ok := pp.meeting.Participant(meeting.PersonID(id)); ok {
			out = append(out, p)
		}
	}
	return out
}

// buildToolbar builds one row whose height does not depend on the selection, so that selecting moves no row.
func (l *listTab) buildToolbar(m toolbarModel) fyne.CanvasObject {
	buttons := widget.NewWrappingRow(6)
	if m.canEdit && !m.showsRoster {
		buttons.Add(widget.NewButton(i18n.T("desk.add_person"), widget.ButtonTinted, l.addPeople).WithIcon(icons.Plus))
	}

	if m.canEdit {
		roles := widget.NewButton(i18n.T("desk.change_role"), widget.ButtonTinted, l.showRoles).WithIcon(icons.ChevronDown)
		roles.SetEnabled(m.hasSelection)
		buttons.Add(roles)
	}

	if m.canEdit && m.hasUnits {
		buttons.Add(widget.NewButton(i18n.T("units.invited_count", m.invitedUnitCount), widget.ButtonPlain, l.OpenInvitedUnits))
	}

	more := widget.NewIconButton(icons.Ellipsis, i18n.T("desk.row_actions"), nil).WithoutLabel()
	more.OnTapped = func() { widget.ShowMenu(pane.CanvasOf(more), l.menu(l.table.Selection())...) }
	more.Hidden = !m.canEdit

	return widget.WithPadding(theme.Gap, 8, widget.Row(
		8,
		0,
		buttons,
		widget.NewText(m.summary, widget.StyleSecondary),
		more,
	))
}

func (l *listTab) showRoles() {
	input.Menu{
		Options:  rolePresetOptions(),
		OnPicked: func(i int) { l.setRoles(l.participants(l.table.Selection()), rolePresets[i]) },
	}.ShowBelow(l.toolbar.Object())
}

// menu returns the actions for some participants. Without any, it offers to save all of them as a group.
func (l *listTab) menu(ids []string) (out []widget.MenuItem) {
	people := l.participants(ids)
	add := func(isOffered bool, icon icons.Name, key string, run func()) {
		if isOffered && l.meeting.View.CanEdit {
			out = append(out, widget.MenuItem{Icon: icon, Label: i18n.T(key), Run: run})
		}
	}

	add(len(people) == 1, icons.Pencil, "desk.person_role", func() { l.editParticipant(people[0]) })
	add(slices.ContainsFunc(people, func(p desk.ParticipantRow) bool { return p.IsExcluded }), icons.UserCheck, "reopen.readmit", func() {
		var firstErr error
		for _, p := range people {
			firstErr = cmp.Or(firstErr, l.meeting.Submit(meeting.ReadmitGuest{Person: p.Person}))
		}
		l.meeting.ShowCommandResult(firstErr)
	})
	add(l.env.RoomAdmin.People().CanEditLists, icons.Users, "groups.save", func() {
		if len(people) == 0 {
			people = l.meeting.View.People
		}
		l.openSaveGroupForm(people)
	})

	add(len(people) > 0, icons.Trash2, "common.remove", func() { l.confirmRemove(ids) })
	return out
}

func (l *listTab) confirmRemove(ids []string) {
	people := l.participants(ids)
	who := i18n.N("desk.audience_count", len(people))
	if len(people) == 1 {
		who = people[0].Name
	}

	l.host.Confirm(widget.Confirmation{
		Title:       i18n.T("desk.remove_participant_ask", who),
		YesLabel:    i18n.T("common.remove"),
		Destructive: true,
	}, func() {
		l.meeting.ShowCommandResult(meetingedit.DoEach(l.meeting, people, "desk.did_people_remove", l.removeParticipant))
	})
}

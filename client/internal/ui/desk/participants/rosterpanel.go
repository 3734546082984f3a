package participants

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/ui/desk/deskui"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/render"
	"phonghop/client/internal/ui/kit/table"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
)

// rosterPanel lists the people of the room who are not in the meeting, and adds the selected ones or a saved group.
type rosterPanel struct {
	*Pages
	object             fyne.CanvasObject
	search             *input.TextField
	table              *table.Table
	buttons, emptyNote *pane.Component
	chairmanOffer      *pane.Component
	addLabel           *widget.Text
	addButtons         []*widget.Button
	onAdding           func() // may be nil
}

// newRosterPanel creates the panel. It calls onAdding, which may be nil, before it adds people.
func (pp *Pages) newRosterPanel(onAdding func()) *rosterPanel {
	r := &rosterPanel{
		Pages:     pp,
		onAdding:  onAdding,
		search:    input.NewSearchField("desk.find_name"),
		buttons:   pane.NewComponent(),
		emptyNote: pane.NewComponent(),
		table: table.New(
			table.Column{Title: i18n.T("desk.not_participants"), Width: 170, Stretch: 1, Wraps: true},
			table.Column{Title: i18n.T("desk.column_position"), Width: 170, Stretch: 1},
		),
	}

	r.table.OnSelectionChanged = func() {
		r.refresh()
		r.object.Refresh()
	}
	r.search.OnChanged = func(string) {
		r.refresh()
		r.object.Refresh()
	}
	r.search.OnCancelled = pp.host.Back // does nothing beside the table
	r.search.OnSubmitted = r.selectFirstMatch

	content := widget.Column(8, r.buttons.Object(), r.search, r.table, r.emptyNote.Object())
	scroll := widget.NewScroll(widget.WithPadding(16, 12, content))
	r.table.SetParentScroll(scroll)
	r.search.OnWheel(scroll.Scrolled)
	r.object = widget.NewTopMiddleBottomLayout(nil, scroll, widget.WithPadding(16, 10, r.buildAddControls()))
	r.refresh()

	return r
}

// buildAddControls builds a button for each of the two most common roles, and one for the menu of all roles.
func (r *rosterPanel) buildAddControls() fyne.CanvasObject {
	addAs := func(preset int) { r.addToMeeting(r.withPreset(r.table.Selection(), rolePresets[preset])) }
	other := widget.NewButton(i18n.T("desk.other_role"), widget.ButtonTinted, nil).WithIcon(icons.ChevronDown)
	other.OnTapped = func() { input.Menu{Options: rolePresetOptions(), OnPicked: addAs}.ShowBelow(other) }
	member := widget.NewButton(i18n.T(rolePresets[0].labelKey), widget.ButtonTinted, func() { addAs(0) })
	guest := widget.NewButton(i18n.T(rolePresets[1].labelKey), widget.ButtonTinted, func() { addAs(1) })
	r.addLabel = widget.NewText("", widget.StyleStrong)
	r.addButtons = []*widget.Button{member, guest, other}
	r.chairmanOffer = pane.NewComponent()

	return widget.Column(
		0,
		widget.Column(8, widget.Row(8, 0, r.addLabel, other), widget.NewWrappingRow(8, member, guest)),
		r.chairmanOffer.Object(),
	)
}

// refreshChairmanOffer shows a button that adds the selection as members, and its first person as Chairman and chair. It is
// for an office that has recorded no bodies yet. The result is true if the layout changed.
func (r *rosterPanel) refreshChairmanOffer() bool {
	var first device.PersonRow
	v := r.meeting.View
	selected := r.table.Selection()
	leads := func(p desk.ParticipantRow) bool { return p.Chairman || p.HasRole(meeting.Chair) }

	at := slices.IndexFunc(v.NonParticipants, func(p device.PersonRow) bool { return slices.Contains(selected, string(p.ID)) })
	if at >= 0 && !slices.ContainsFunc(v.People, leads) && len(r.env.RoomAdmin.People().Org.Bodies) == 0 {
		first = v.NonParticipants[at]
	}

	return r.chairmanOffer.RebuildIfChanged(first, func() fyne.CanvasObject {
		if first.ID == "" || first.IsProjector {
			return nil
		}

		return widget.NewButton(i18n.T("desk.members_with_chairman", first.Name), widget.ButtonPlain, func() {
			people := r.withPreset(r.table.Selection(), rolePresets[0])
			if len(people) > 0 && people[0].Person == first.ID {
				people[0].Chairman = true
				people[0].Roles = []meeting.Role{meeting.Chair}
			}
			r.addToMeeting(people)
		})
	})
}

// addPeople opens the roster on a page of its own, for narrow screens.
func (pp *Pages) addPeople() {
	r := pp.newRosterPanel(pp.host.Back)
	pp.host.Push(&pane.Page{
		IsPanel: true,
		Object:  pane.PageLayout(i18n.T("desk.add_person"), pp.host.Back, nil, r.object),
		Load: func() (any, bool) {
			if r.refresh() {
				r.object.Refresh()
			}
			return nil, pp.meeting.View.CanEdit
		},
	})
}

func (r *rosterPanel) addToMeeting(people []meeting.Participant) {
	render.CallIfSet(r.onAdding)
	r.search.SetText("")
	r.addParticipants(people)
}

// selectFirstMatch lets the user collect people by typing a name and pressing Enter for each.
func (r *rosterPanel) selectFirstMatch(query string) {
	if found := deskui.SearchPeople(r.meeting.View.NonParticipants, query); query != "" && len(found) > 0 {
		r.search.SetText("")
		r.table.SetSelection(append(r.table.Selection(), string(found[0].ID))...)
		r.refresh()
	}
}

type rosterList struct {
	people []device.PersonRow
	query  string
}

type rosterButtons struct{ hasGroups, mayImport bool }

// refresh updates the panel and reports whether its layout changed.
func (r *rosterPanel) refresh() bool {
	list := rosterList{people: r.meeting.View.NonParticipants, query: r.search.Text()}
	changed := r.emptyNote.RebuildIfChanged(list, func() fyne.CanvasObject {
		rows := r.rows(list)
		r.table.SetRows(rows)
		switch {
		case len(rows) > 0:
			return nil
		case list.query != "":
			return widget.NewText(i18n.T("signin.no_name"), widget.StyleSecondary)
		}
		return widget.NewText(i18n.T("desk.roster_empty"), widget.StyleSecondary)
	})

	changed = r.refreshChairmanOffer() || changed
	count := len(r.table.Selection())
	for _, b := range r.addButtons {
		b.SetEnabled(count > 0)
	}

	if count == 0 {
		r.addLabel.SetText(i18n.T("desk.select_people"))
	} else {
		r.addLabel.SetText(i18n.N("desk.add_count_as", count))
	}

	buttons := rosterButtons{hasGroups: len(r.env.RoomAdmin.Groups()) > 0, mayImport: r.env.RoomAdmin.People().CanEdit}
	return r.buttons.RebuildIfChanged(buttons, func() fyne.CanvasObject { return r.buildButtons(buttons) }) || changed
}

// rows returns the people who match the search. Selected people follow them, so that a search keeps the selection.
func (r *rosterPanel) rows(list rosterList) []table.Row {
	all := list.people
	selected := r.table.Selection()
	people := slices.Clone(deskui.SearchPeople(all, list.query))
	for _, p := range all {
		if len(people) < len(all) &&
			slices.Contains(selected, string(p.ID)) &&
			!slices.ContainsFunc(people, func(q device.PersonRow) bool { return q.ID == p.ID }) {
			people = append(people, p)
		}
	}

	rows := make([]table.Row, len(people))
	for i, p := range people {
		rows[i] = table.Row{ID: string(p.ID), Cells: []table.Cell{{Text: p.Name}, {Text: p.FullPosition()}}}
	}

	return rows
}

func (r *rosterPanel) buildButtons(m rosterButtons) fyne.CanvasObject {
	var buttons []fyne.CanvasObject
	if m.hasGroups {
		groups := widget.NewButton(i18n.T("groups.add"), widget.ButtonTinted, nil).WithIcon(icons.Users)
		groups.OnTapped = func() { r.showGroups(groups, r.addToMeeting) }
		buttons = append(buttons, groups)
	}

	if m.mayImport {
		paste := widget.NewButton(i18n.T("desk.paste_people"), widget.ButtonTinted, r.room.OpenPeopleImportPage)
		buttons = append(buttons, paste.WithIcon(icons.Copy))
	}
	if len(buttons) == 0 {
		return nil
	}

	return widget.NewWrappingRow(8, buttons...)
}

package deskscreen

import (
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/text"
)

// assignableRoles lists the roles that can be given here, in the order of roleLabels.
var assignableRoles = []meeting.Role{meeting.Chair, meeting.Secretary, meeting.Guest, meeting.Projector}

func roleLabels() []string {
	return []string{i18n.T("role.chair"), i18n.T("role.secretary"), i18n.T("role.guest"), i18n.T("role.projector")}
}

// rolePresetLabels returns the labels of the common role combinations offered when people are added.
func rolePresetLabels() []string {
	return []string{i18n.T("role.member"), i18n.T("role.delegate"), i18n.T("role.guest"), i18n.T("role.chair"), i18n.T("role.secretary"), i18n.T("role.projector")}
}

// participantAs returns a participant with the preset at index part of rolePresetLabels.
func participantAs(id meeting.PersonID, part int) meeting.Participant {
	p := meeting.Participant{Person: id}
	switch part {
	case 0:
		p.Member = true
	case 2:
		p.Roles = []meeting.Role{meeting.Guest}
	case 3:
		p.Roles, p.Member = []meeting.Role{meeting.Chair}, true
	case 4:
		p.Roles = []meeting.Role{meeting.Secretary}
	case 5:
		p.Roles = []meeting.Role{meeting.Projector}
	}
	return p
}

// participantAs returns a participant with the given preset. If the meeting has no Chairman yet, a member whose
// position says so becomes the Chairman.
func (d *desk) participantAs(id meeting.PersonID, part int) meeting.Participant {
	p := participantAs(id, part)
	position := ""
	if at := slices.IndexFunc(d.view.NonParticipants, func(o device.PersonRow) bool { return o.ID == id }); at >= 0 {
		position = d.view.NonParticipants[at].Position
	}
	d.reload()
	_, there := d.chairman()
	p.Chairman = !there && p.Member && isChairmanPosition(position)
	return p
}

// chairman returns the participant who is the Chairman of the committee.
func (d *desk) chairman() (admin.ParticipantRow, bool) {
	at := slices.IndexFunc(d.view.People, func(p admin.ParticipantRow) bool { return p.Chairman })
	if at < 0 {
		return admin.ParticipantRow{}, false
	}
	return d.view.People[at], true
}

// isChairmanPosition reports whether a position is that of the Chairman of a People's Committee, such as "Phó Bí thư
// Tỉnh ủy, Chủ tịch UBND tỉnh". Deputies and chairmen of other bodies do not match.
func isChairmanPosition(position string) bool {
	position = strings.ReplaceAll(text.Fold(position), "uy ban nhan dan", "ubnd")
	for _, part := range strings.FieldsFunc(position, func(r rune) bool { return r == ',' || r == ';' }) {
		part = strings.Join(strings.Fields(part), " ")
		if part == "chu tich" || part == "chu tich ubnd" || strings.HasPrefix(part, "chu tich ubnd ") {
			return true
		}
	}
	return false
}

// saveParticipant saves a participant. The committee has only one Chairman, so a new Chairman replaces the previous
// one.
func (d *desk) saveParticipant(want meeting.Participant) string {
	if old, ok := d.chairman(); ok && want.Chairman && old.Person != want.Person {
		old.Chairman = false
		if code := d.screen.actions.SetParticipant(d.id, old.Participant); code != "" {
			return code
		}
	}
	return d.screen.actions.SetParticipant(d.id, want)
}

// openPeople lists the participants of the meeting.
func (d *desk) openPeople() {
	s := d.screen
	s.push(func() (any, bool) {
		return []any{d.view.People, d.view.CanEdit, len(d.view.NonParticipants)}, d.view.Exists
	}, func() fyne.CanvasObject {
		v := d.view
		objects := []fyne.CanvasObject{widget.NewText(d.participantSummary(), widget.StyleSecondary)}
		if v.CanEdit {
			objects = append(objects, widget.Flow(theme.Gap, widget.NewButton(i18n.T("desk.add_person"), widget.Filled, d.addPeople).WithIcon(icons.Plus)))
		}
		if len(v.People) == 0 {
			objects = append(objects, widget.EmptyState(icons.Users, i18n.T("desk.nobody_yet"), "", nil))
		}
		for _, p := range v.People {
			var open func()
			if v.CanEdit {
				open = func() { d.editParticipant(p) }
			}
			objects = append(objects, widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: participantIcon(p)}, Title: p.Name, Subtitle: d.participantDetails(p), Chips: roleChips(p), Chevron: v.CanEdit}, open))
		}
		return pane.FormLayout(i18n.T("desk.people"), s.back, nil, objects...)
	})
}

func participantIcon(p admin.ParticipantRow) icons.Name {
	if p.Has(meeting.Projector) {
		return icons.Monitor
	}
	return icons.User
}

func (d *desk) participantDetails(p admin.ParticipantRow) string {
	out := joinWithDot(p.Position, p.Unit)
	if p.StandInFor != "" {
		if principal, ok := d.participant(p.StandInFor); ok {
			out = joinNonEmpty("\n", out, i18n.T("role.stand_in_for", p.Name, principal.Name))
		}
	}
	if !p.InRoster {
		out = joinNonEmpty("\n", out, i18n.T("desk.not_in_roster"))
	}
	return out
}

func roleChips(p admin.ParticipantRow) []*widget.Chip {
	var chips []*widget.Chip
	for i, f := range assignableRoles {
		if p.Has(f) {
			kind := widget.ChipNeutral
			if f == meeting.Chair || f == meeting.Secretary {
				kind = widget.ChipAccent
			}
			chips = append(chips, widget.NewChip(roleLabels()[i], kind))
		}
	}
	switch {
	case p.Chairman:
		chips = append(chips, widget.NewChip(i18n.T("role.chairman"), widget.ChipAccent))
	case p.Member:
		chips = append(chips, widget.NewChip(i18n.T("role.member"), widget.ChipNeutral))
	case p.StandInFor != "":
		chips = append(chips, widget.NewChip(i18n.T("role.stand_in"), widget.ChipNeutral))
	case len(p.Roles) == 0:
		chips = append(chips, widget.NewChip(i18n.T("role.delegate"), widget.ChipNeutral))
	}
	return chips
}

// addPeople lets the user add several people from the roster to the meeting, all with the same role.
func (d *desk) addPeople() {
	s := d.screen
	p := newPersonPicker(d.view.NonParticipants, nil)
	p.multiple = true
	part := newOptionGroup(false, rolePresetLabels(), 0)
	p.header = part.object(i18n.T("desk.add_as"))
	failure := pane.NewComponent()
	var page pane.Page
	var added []meeting.PersonID
	add := widget.NewButton(i18n.T("desk.add_person"), widget.Filled, func() {
		as := part.index()
		for _, id := range p.selectedIDs() {
			if code := s.actions.SetParticipant(d.id, d.participantAs(id, as)); code != "" {
				failure.Show(code, func() fyne.CanvasObject { return widget.NewBanner(widget.BannerError, i18n.Refusal(code), "", nil) })
				page.Object.Refresh()
				return
			}
			delete(p.chosen, id)
			added = append(added, id)
		}
		if len(added) > 0 {
			d.recordStep(undoStep{description: i18n.N("desk.did_people", len(added)), undo: func() string { return d.removeParticipants(added) }, redo: func() string {
				for _, id := range added {
					if code := s.actions.SetParticipant(d.id, d.participantAs(id, as)); code != "" {
						return code
					}
				}
				return ""
			}})
		}
		s.back()
		d.showResult("")
	})
	add.SetEnabled(false)
	p.onChange = func(n int) {
		add.SetLabel(i18n.N("desk.add_count", n))
		if n == 0 {
			add.SetLabel(i18n.T("desk.add_person"))
		}
		add.SetEnabled(n > 0)
	}
	page = p.page(i18n.T("desk.add_person"), s.back, widget.Column(8, failure.Object(), add), i18n.T("desk.roster_empty"))
	s.stack.Push(page)
}

// removeParticipants removes people from the meeting and stops at the first refusal.
func (d *desk) removeParticipants(people []meeting.PersonID) string {
	for _, id := range people {
		if code := d.screen.actions.RemoveParticipant(d.id, id); code != "" {
			return code
		}
	}
	return ""
}

// removeParticipant removes a person from the meeting. Undo also restores them to the audiences of items.
func (d *desk) removeParticipant(p admin.ParticipantRow) string {
	a := d.screen.actions
	var named []agenda.ItemRow
	for _, i := range d.view.Items {
		if slices.Contains(i.Audience, p.Person) {
			named = append(named, i)
		}
	}
	remove := func() string { return a.RemoveParticipant(d.id, p.Person) }
	code := remove()
	if code == "" {
		d.recordStep(undoStep{description: i18n.T("desk.did_person_remove", p.Name), redo: remove, undo: func() string {
			code := a.SetParticipant(d.id, p.Participant)
			for _, was := range named {
				if i, ok := d.findItem(was.ID); ok && code == "" && !slices.Contains(i.Audience, p.Person) {
					code = a.SetAudience(d.id, i.ID, i.Restricted, append(slices.Clone(i.Audience), p.Person), i.WiderThanParent)
				}
			}
			return code
		}})
	}
	return code
}

// participantFields holds the fields for a participant's roles.
type participantFields struct {
	form    *form
	roles   *optionGroup
	member  *optionGroup
	standIn *standInField
	edit    editSession[meeting.Participant]
}

// editParticipant opens the autosaving form for a participant's roles, with a button to remove them.
func (d *desk) editParticipant(p admin.ParticipantRow) {
	s := d.screen
	x := &participantFields{form: newForm(s, "part", d.id, string(p.Person)), roles: newOptionGroup(true, roleLabels()), member: newOptionGroup(true, []string{i18n.T("desk.is_member"), i18n.T("desk.is_chairman")}), standIn: d.newStandInField(p)}
	x.edit = editSession[meeting.Participant]{desk: d, base: p.Participant, merge: mergeParticipant, equal: sameParticipant,
		current:  func() (meeting.Participant, bool) { now, ok := d.participant(p.Person); return now.Participant, ok },
		set:      func(_, want meeting.Participant) string { return d.saveParticipant(want) },
		describe: func() string { return i18n.T("desk.did_person", p.Name) }}
	x.fill(p.Participant)
	x.roles.onChange, x.member.onChange, x.standIn.onChange = x.form.scheduleAutosave, x.form.scheduleAutosave, x.form.scheduleAutosave
	x.form.extraState = func() any {
		return []any{slices.Clone(x.roles.chosen), slices.Clone(x.member.chosen), x.standIn.principal}
	}
	x.form.autosave = func() string { return x.edit.save(x.read()) }
	x.form.onModelChange = x.applyRemote
	remove := widget.NewButton(i18n.T("desk.remove_participant"), widget.Danger, func() {
		s.confirm(widget.Confirmation{Title: i18n.T("desk.remove_participant_ask", p.Name), Yes: i18n.T("common.remove"), No: i18n.T("common.cancel"), Destructive: true},
			func() {
				x.form.flush()
				now, _ := d.participant(p.Person)
				if code := d.removeParticipant(now); code != "" {
					x.form.showRefusal(code)
					return
				}
				x.form.close()
			})
	}).WithIcon(icons.Trash2)
	objects := append([]fyne.CanvasObject{widget.NewText(p.Name, widget.StyleHeading), widget.NewText(joinWithDot(p.Position, p.Unit), widget.StyleSecondary)}, d.nameUpdatePanel(x.form, p)...)
	x.form.open(i18n.T("desk.person_role"), i18n.T("common.done"), append(objects,
		x.roles.object(i18n.T("desk.functions")), x.member.object(i18n.T("desk.roll")), widget.Column(4, labelText(i18n.T("desk.stand_in")), x.standIn.card), widget.NewText(i18n.T("desk.functions_help"), widget.StyleSecondary), widget.Flow(theme.Gap, remove))...)
}

// nameUpdatePanel offers to copy a person's current name and position from the roster. A meeting keeps its own copy
// until the user asks for the update.
func (d *desk) nameUpdatePanel(f *form, p admin.ParticipantRow) []fyne.CanvasObject {
	now, ok := d.screen.rosterPerson(p.Person)
	if !ok || now.Name == p.Name && now.Position == p.Position && now.Unit == p.Unit {
		return nil
	}
	take := widget.NewButton(i18n.T("desk.take_name"), widget.Outlined, func() {
		f.flush()
		part, _ := d.participant(p.Person)
		want := part.Participant
		want.Name, want.Position, want.Unit, want.Order = now.Name, now.Position, now.Unit, now.Order
		code := d.saveParticipant(want)
		f.showRefusal(code)
		if code == "" {
			f.close()
			d.showResult("")
		}
	}).WithIcon(icons.RefreshCw)
	return []fyne.CanvasObject{widget.NewPanel(widget.Column(8, widget.NewText(i18n.T("desk.name_now", joinWithDot(now.Name, joinWithDot(now.Position, now.Unit))), widget.StyleBody), widget.Flow(theme.Gap, take)))}
}

// fill sets the fields from p.
func (x *participantFields) fill(p meeting.Participant) {
	for i, fn := range assignableRoles {
		x.roles.set(i, p.Has(fn))
	}
	x.member.set(0, p.Member)
	x.member.set(1, p.Chairman)
	x.standIn.principal = p.StandInFor
	x.standIn.updateCard()
}

// read returns the participant with the values of the fields applied.
func (x *participantFields) read() meeting.Participant {
	chosen := meeting.Participant{Member: x.member.chosen[0] || x.member.chosen[1], Chairman: x.member.chosen[1], StandInFor: x.standIn.principal}
	for i, fn := range assignableRoles {
		if x.roles.chosen[i] {
			chosen.Roles = append(chosen.Roles, fn)
		}
	}
	if chosen.Member {
		chosen.StandInFor = "" // a member cannot be a stand-in
	}
	return mergeParticipant(x.edit.base, x.edit.base, chosen, false)
}

// applyRemote shows changes made by other users.
func (x *participantFields) applyRemote() {
	if now, ok := x.edit.current(); ok {
		x.fill(mergeParticipant(x.read(), x.edit.base, now, true))
		x.edit.base = now
	}
}

// standInField selects the absent member for whom a person stands in.
type standInField struct {
	desk      *desk
	person    meeting.PersonID
	principal meeting.PersonID
	card      *widget.Card
	onChange  func()
}

func (d *desk) newStandInField(p admin.ParticipantRow) *standInField {
	s := &standInField{desk: d, person: p.Person, principal: p.StandInFor}
	s.card = widget.NewCard(widget.CardData{}, s.pick)
	s.updateCard()
	return s
}

func (s *standInField) updateCard() {
	data := widget.CardData{Badge: widget.Badge{Icon: icons.UserCheck}, Title: i18n.T("desk.no_stand_in"), Chevron: true}
	if p, ok := s.desk.participant(s.principal); ok {
		data.Title, data.Subtitle = p.Name, joinWithDot(p.Position, p.Unit)
	}
	s.card.Set(data)
}

// pick lists the possible principals: the people who are expected to reply to the invitation.
func (s *standInField) pick() {
	screen := s.desk.screen
	var members []device.PersonRow
	for _, p := range s.desk.view.People {
		if p.ExpectsRSVP() && p.Person != s.person {
			members = append(members, device.PersonRow{ID: p.Person, Name: p.Name, Position: p.Position, Unit: p.Unit})
		}
	}
	list := newPersonPicker(members, []meeting.PersonID{s.principal})
	list.onPick = func(id meeting.PersonID) {
		s.principal = id
		s.updateCard()
		screen.back()
		s.onChange()
	}
	none := widget.NewButton(i18n.T("desk.no_stand_in"), widget.Outlined, func() { list.onPick("") })
	screen.stack.Push(list.page(i18n.T("desk.stand_in"), screen.back, none, i18n.T("desk.nobody_yet")))
}

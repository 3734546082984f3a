package participants

import (
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/agenda"
	"phonghop/client/internal/ui/deskscreen/deskui"
	"phonghop/client/internal/ui/deskscreen/meetingedit"
	"phonghop/client/internal/ui/kit/form"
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

// participantWithRolePreset returns a participant with a predefined set of roles. preset is an index into
// rolePresetLabels.
func participantWithRolePreset(id meeting.PersonID, preset int) meeting.Participant {
	p := meeting.Participant{Person: id}
	switch preset {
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

// newParticipantWithRolePreset returns a participant with a predefined set of roles. If the meeting has no committee
// Chairman yet, a member with that job title is marked as the Chairman.
func (pp *Pages) newParticipantWithRolePreset(id meeting.PersonID, preset int) meeting.Participant {
	p := participantWithRolePreset(id, preset)
	position := ""
	if at := slices.IndexFunc(pp.meeting.View.NonParticipants, func(o device.PersonRow) bool { return o.ID == id }); at >= 0 {
		position = pp.meeting.View.NonParticipants[at].Position
	}
	pp.meeting.Reload()
	_, exists := pp.findCommitteeChairman()
	p.Chairman = !exists && p.Member && isChairmanPosition(position)
	return p
}

// findCommitteeChairman returns the participant who is the Chairman of the committee.
func (pp *Pages) findCommitteeChairman() (admin.ParticipantRow, bool) {
	at := slices.IndexFunc(pp.meeting.View.People, func(p admin.ParticipantRow) bool { return p.Chairman })
	if at < 0 {
		return admin.ParticipantRow{}, false
	}
	return pp.meeting.View.People[at], true
}

// isChairmanPosition reports whether a position is that of the Chairman of a People's Committee, such as "Phó Bí thư
// Tỉnh ủy, Chủ tịch UBND tỉnh". Deputies and chairmen of other bodies do not match.
func isChairmanPosition(position string) bool {
	position = strings.ReplaceAll(text.LowerWithoutAccents(position), "uy ban nhan dan", "ubnd")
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
func (pp *Pages) saveParticipant(want meeting.Participant) error {
	if old, ok := pp.findCommitteeChairman(); ok && want.Chairman && old.Person != want.Person {
		old.Chairman = false
		if err := pp.services.MeetingAdmin.SetParticipant(pp.meeting.ID, old.Participant); err != nil {
			return err
		}
	}
	return pp.services.MeetingAdmin.SetParticipant(pp.meeting.ID, want)
}

// OpenParticipantList lists the participants of the meeting.
func (pp *Pages) OpenParticipantList() {
	h := pp.host
	h.Push(func() (any, bool) {
		return []any{pp.meeting.View.People, pp.meeting.View.CanEdit, len(pp.meeting.View.NonParticipants)}, pp.meeting.View.Exists
	}, func() fyne.CanvasObject {
		v := pp.meeting.View
		objects := []fyne.CanvasObject{widget.NewText(pp.meeting.ParticipantSummary(), widget.StyleSecondary)}
		if v.CanEdit {
			objects = append(objects, widget.NewWrappingRow(theme.Gap, widget.NewButton(i18n.T("desk.add_person"), widget.ButtonFilled, pp.addPeople).WithIcon(icons.Plus)))
		}
		if len(v.People) == 0 {
			objects = append(objects, widget.EmptyState(icons.Users, i18n.T("desk.nobody_yet"), "", nil))
		}
		for _, p := range v.People {
			var open func()
			if v.CanEdit {
				open = func() { pp.editParticipant(p) }
			}
			objects = append(objects, widget.NewCard(widget.CardData{Badge: widget.Badge{Icon: participantIcon(p)}, Title: p.Name, Subtitle: pp.participantDetails(p), Chips: roleChips(p), ShowChevron: v.CanEdit}, open))
		}
		return pane.FormLayout(i18n.T("desk.people"), h.Back, nil, objects...)
	})
}

func participantIcon(p admin.ParticipantRow) icons.Name {
	if p.HasRole(meeting.Projector) {
		return icons.Monitor
	}
	return icons.User
}

func (pp *Pages) participantDetails(p admin.ParticipantRow) string {
	out := i18n.JoinWithDots(p.Position, p.Unit)
	if p.StandInFor != "" {
		if principal, ok := pp.meeting.Participant(p.StandInFor); ok {
			out = i18n.Join("\n", out, i18n.T("role.stand_in_for", p.Name, principal.Name))
		}
	}
	if !p.InRoster {
		out = i18n.Join("\n", out, i18n.T("desk.not_in_roster"))
	}
	return out
}

func roleChips(p admin.ParticipantRow) []*widget.Chip {
	var chips []*widget.Chip
	for i, f := range assignableRoles {
		if p.HasRole(f) {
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
func (pp *Pages) addPeople() {
	h := pp.host
	p := deskui.NewPersonPicker(pp.meeting.View.NonParticipants, nil)
	p.MultiSelect = true
	part := form.NewOptionGroup(false, rolePresetLabels(), 0)
	p.Header = part.Object(i18n.T("desk.add_as"))
	failure := pane.NewComponent()
	var page pane.Page
	var added []meeting.PersonID
	add := widget.NewButton(i18n.T("desk.add_person"), widget.ButtonFilled, func() {
		as := part.SelectedIndex()
		for _, id := range p.SelectedIDs() {
			if err := pp.services.MeetingAdmin.SetParticipant(pp.meeting.ID, pp.newParticipantWithRolePreset(id, as)); err != nil {
				failure.RebuildIfChanged(device.ErrorCode(err), func() fyne.CanvasObject { return widget.NewBanner(widget.BannerError, i18n.ErrorMessage(err), "", nil) })
				page.Object.Refresh()
				return
			}
			delete(p.Selected, id)
			added = append(added, id)
		}
		if len(added) > 0 {
			pp.meeting.RecordUndoStep(meetingedit.UndoStep{Description: i18n.N("desk.did_people", len(added)), Undo: func() error { return pp.removeParticipants(added) }, Redo: func() error {
				for _, id := range added {
					if err := pp.services.MeetingAdmin.SetParticipant(pp.meeting.ID, pp.newParticipantWithRolePreset(id, as)); err != nil {
						return err
					}
				}
				return nil
			}})
		}
		h.Back()
		pp.meeting.ShowCommandResult(nil)
	})
	add.SetEnabled(false)
	p.OnChange = func(n int) {
		add.SetLabel(i18n.N("desk.add_count", n))
		if n == 0 {
			add.SetLabel(i18n.T("desk.add_person"))
		}
		add.SetEnabled(n > 0)
	}
	page = p.Page(i18n.T("desk.add_person"), h.Back, widget.Column(8, failure.Object(), add), i18n.T("desk.roster_empty"))
	h.Stack.Push(page)
}

// removeParticipants removes people from the meeting and stops at the first refusal.
func (pp *Pages) removeParticipants(people []meeting.PersonID) error {
	for _, id := range people {
		if err := pp.services.MeetingAdmin.RemoveParticipant(pp.meeting.ID, id); err != nil {
			return err
		}
	}
	return nil
}

// removeParticipant removes a person from the meeting. Undo adds the person again and also restores the person's access
// to individual agenda items.
func (pp *Pages) removeParticipant(p admin.ParticipantRow) error {
	svc := pp.services.MeetingAdmin
	var named []agenda.ItemRow
	for _, i := range pp.meeting.View.Items {
		if slices.Contains(i.Audience, p.Person) {
			named = append(named, i)
		}
	}
	remove := func() error { return svc.RemoveParticipant(pp.meeting.ID, p.Person) }
	err := remove()
	if err == nil {
		pp.meeting.RecordUndoStep(meetingedit.UndoStep{Description: i18n.T("desk.did_person_remove", p.Name), Redo: remove, Undo: func() error {
			err := svc.SetParticipant(pp.meeting.ID, p.Participant)
			for _, was := range named {
				if i, ok := pp.meeting.FindItem(was.ID); ok && err == nil && !slices.Contains(i.Audience, p.Person) {
					err = svc.SetAudience(pp.meeting.ID, i.ID, i.Restricted, append(slices.Clone(i.Audience), p.Person), i.AudienceWiderThanParent)
				}
			}
			return err
		}})
	}
	return err
}

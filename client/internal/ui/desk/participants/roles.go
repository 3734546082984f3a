package participants

import (
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/assets/icons"
	"phonghop/client/internal/core/device"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/ui/desk/deskui"
	"phonghop/client/internal/ui/desk/meetingedit"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/shared/domain/meeting"
)

func sameParticipant(a, b meeting.Participant) bool {
	return a.Member == b.Member && a.Chairman == b.Chairman && a.StandInFor == b.StandInFor && a.WholeMeetingGuest == b.WholeMeetingGuest &&
		!slices.ContainsFunc(assignableRoles, func(f meeting.Role) bool { return a.HasRole(f) != b.HasRole(f) })
}

// mergeParticipant applies an edit to a participant's current data. It applies each role change separately, because two
// secretaries may give one person different roles at the same time and both changes must be kept.
func mergeParticipant(current, from, to meeting.Participant, ifUnchanged bool) meeting.Participant {
	form.MergeField(&current.Member, from.Member, to.Member, ifUnchanged)
	form.MergeField(&current.Chairman, from.Chairman, to.Chairman, ifUnchanged)
	form.MergeField(&current.StandInFor, from.StandInFor, to.StandInFor, ifUnchanged)
	form.MergeField(&current.WholeMeetingGuest, from.WholeMeetingGuest, to.WholeMeetingGuest, ifUnchanged)

	current.Roles = slices.Clone(current.Roles)
	for _, f := range assignableRoles {
		on := current.HasRole(f)
		form.MergeField(&on, from.HasRole(f), to.HasRole(f), ifUnchanged)
		if on == current.HasRole(f) {
			continue
		}
		if on {
			current.Roles = append(current.Roles, f)
		} else {
			current.Roles = slices.DeleteFunc(current.Roles, func(x meeting.Role) bool { return x == f })
		}
	}

	return current
}

// participantFields holds the fields for a participant's roles.
type participantFields struct {
	form           *form.Form
	roles          *form.OptionGroup
	isMemberOption *form.OptionGroup
	standIn        *deskui.PersonDropDown
	editTracker    *meetingedit.FormEditTracker[meeting.Participant]
}

// editParticipant opens the autosaving form for a participant's roles. The form has a button that removes the
// participant from the meeting.
func (pp *Pages) editParticipant(p desk.ParticipantRow) {
	h := pp.host
	x := &participantFields{
		form:           form.New(h, "part", pp.meeting.ID, string(p.Person)),
		roles:          form.NewOptionGroup(true, roleLabels()),
		isMemberOption: form.NewOptionGroup(true, []string{i18n.T("desk.is_member"), i18n.T("desk.is_chairman")}),
		standIn:        pp.newStandInDropDown(p),
	}

	x.editTracker = pp.newEditTracker(p)
	x.setFormValues(p.Participant)
	x.roles.OnChange = x.form.ScheduleAutosave
	x.isMemberOption.OnChange = x.form.ScheduleAutosave
	x.standIn.OnChanged = x.form.ScheduleAutosave
	x.form.NonTextControlValues = func() any {
		return []any{slices.Clone(x.roles.Selected), slices.Clone(x.isMemberOption.Selected), x.standIn.Selected()}
	}
	x.form.Autosave = func() error { return x.editTracker.Save(x.readFormValues()) }
	x.form.OnModelChange = x.applyRemoteChanges

	remove := widget.NewButton(i18n.T("desk.remove_participant"), widget.ButtonDestructive, func() {
		h.Confirm(widget.Confirmation{
			Title:       i18n.T("desk.remove_participant_ask", p.Name),
			YesLabel:    i18n.T("common.remove"),
			Destructive: true,
		},
			func() {
				x.form.Flush()
				now, _ := pp.meeting.Participant(p.Person)
				if err := pp.removeParticipant(now); err != nil {
					x.form.ShowSaveError(err)
					return
				}
				x.form.Close()
			})
	}).WithIcon(icons.Trash2)

	objects := append([]fyne.CanvasObject{
		widget.NewText(p.Name, widget.StyleHeading),
		widget.NewText(p.FullPosition(), widget.StyleSecondary),
	}, pp.buildUpdateFromRosterPanel(x.form, p)...)

	x.form.Open(i18n.T("desk.person_role"), i18n.T("common.done"), append(objects,
		x.roles.Object(i18n.T("desk.functions")),
		x.isMemberOption.Object(i18n.T("desk.roll")),
		x.standIn.Field,
		widget.NewText(i18n.T("desk.functions_help"), widget.StyleSecondary),
		widget.NewWrappingRow(theme.Gap, remove),
	)...)
}

// buildUpdateFromRosterPanel offers to update a participant's name and position from the room's roster. A meeting
// stores a copy of these details, and the copy changes only when the user asks for this update.
func (pp *Pages) buildUpdateFromRosterPanel(f *form.Form, p desk.ParticipantRow) []fyne.CanvasObject {
	now, ok := pp.env.RoomAdmin.People().Person(p.Person)
	matchesRoster := now.Name == p.Name && now.Position == p.Position && now.Unit == p.Unit
	if !ok || matchesRoster {
		return nil
	}

	take := widget.NewButton(i18n.T("desk.take_name"), widget.ButtonTinted, func() {
		f.Flush()
		part, _ := pp.meeting.Participant(p.Person)
		want := part.Participant
		want.Name = now.Name
		want.Position = now.Position
		want.Unit = now.Unit
		want.Order = now.Precedence
		err := pp.saveParticipant(want)
		f.ShowSaveError(err)

		if err == nil {
			f.Close()
			pp.meeting.ShowCommandResult(nil)
		}
	}).WithIcon(icons.RefreshCw)

	rosterEntry := i18n.JoinWithDots(now.Name, now.FullPosition())
	return []fyne.CanvasObject{
		widget.NewPanel(widget.Column(
			8,
			widget.NewText(i18n.T("desk.name_now", rosterEntry), widget.StyleBody),
			widget.NewWrappingRow(theme.Gap, take),
		)),
	}
}

// setFormValues sets the fields from p.
func (x *participantFields) setFormValues(p meeting.Participant) {
	for i, fn := range assignableRoles {
		x.roles.Set(i, p.HasRole(fn))
	}
	x.isMemberOption.Set(0, p.Member)
	x.isMemberOption.Set(1, p.Chairman)
	x.standIn.Select(p.StandInFor)
}

// readFormValues returns the participant with the values of the fields applied.
func (x *participantFields) readFormValues() meeting.Participant {
	chosen := meeting.Participant{
		Member:     x.isMemberOption.Selected[0] || x.isMemberOption.Selected[1],
		Chairman:   x.isMemberOption.Selected[1],
		StandInFor: x.standIn.Selected(),
	}

	for i, fn := range assignableRoles {
		if x.roles.Selected[i] {
			chosen.Roles = append(chosen.Roles, fn)
		}
	}

	chosen.WholeMeetingGuest = x.editTracker.BaseValue.WholeMeetingGuest && !chosen.Member && len(chosen.Roles) == 0
	if chosen.Member {
		chosen.StandInFor = "" // a member cannot be a stand-in
	}

	return mergeParticipant(x.editTracker.BaseValue, x.editTracker.BaseValue, chosen, false)
}

// applyRemoteChanges shows changes made by other users.
func (x *participantFields) applyRemoteChanges() {
	if now, ok := x.editTracker.Current(); ok {
		x.setFormValues(mergeParticipant(x.readFormValues(), x.editTracker.BaseValue, now, true))
		x.editTracker.BaseValue = now
	}
}

// newStandInDropDown offers the people whom a participant can represent: invitees who may send a stand-in.
func (pp *Pages) newStandInDropDown(standIn desk.ParticipantRow) *deskui.PersonDropDown {
	var people []device.PersonRow
	for _, p := range pp.meeting.View.People {
		if p.ExpectsRSVP() && !p.MustAttendInPerson && p.Person != standIn.Person {
			people = append(people, device.PersonRow{ID: p.Person, Name: p.Name, Position: p.Position, Unit: p.Unit})
		}
	}
	return deskui.NewPersonDropDown(i18n.T("desk.stand_in"), i18n.T("desk.no_stand_in"), people, standIn.StandInFor)
}

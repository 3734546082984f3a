package meetingform

import (
	"cmp"
	"slices"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/ui/desk/deskui"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/input"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
)

// proposedOrganizers returns a new meeting of the office's usual body, so that its votes are that body's unless the secretary
// says otherwise. A unit's administrator gets no proposal, because they cannot call that body.
func proposedOrganizers(v admin.OrgView) desk.MeetingForm {
	body := v.Room.Org.IssuingBody("")
	if active := slices.DeleteFunc(v.Room.Org.SortedBodies(), func(b org.Body) bool { return b.Dissolved }); len(active) == 1 {
		body = active[0]
	}

	isUnitAdministrator := !v.Room.People[v.Me.Person].IsSecretary() && v.Room.Org.AdministersAny(v.Me.Person)
	if body.Dissolved || body.IsCouncil || isUnitAdministrator {
		return desk.MeetingForm{}
	}

	return desk.MeetingForm{Body: body.ID, HostUnit: body.Unit}
}

// addOrganizerFields creates the drop-downs for the body and the host unit. Once a meeting has a host unit, it can only be
// replaced, so its empty option is offered only if mayClear is set or the value is empty.
// In a unit's draft, only the units that the user administers and their bodies are offered, and a unit is required.
func (x *meetingFields) addOrganizerFields(v admin.OrgView, m desk.MeetingForm, mayClear, isUnitDraft bool) {
	structure := v.Room.Org
	isLimited := isUnitDraft && !v.Room.People[v.Me.Person].IsSecretary() && structure.AdministersAny(v.Me.Person)
	isForeign := func(unit org.UnitID) bool { return isLimited && !structure.Administers(v.Me.Person, unit) }
	bodies := []org.BodyID{""}

	var units []org.UnitID
	if mayClear || structure.Units[m.HostUnit].ID == "" {
		units = append(units, "")
	}

	for _, b := range structure.SortedBodies() {
		if (!b.Dissolved && !isForeign(b.Unit)) || b.ID == m.Body {
			bodies = append(bodies, b.ID)
		}
	}

	units = slices.DeleteFunc(append(units, deskui.ActiveUnits(structure, m.HostUnit)...), isForeign)
	if isForeign(m.HostUnit) && len(units) > 0 {
		m.HostUnit = units[0]
	}

	none := i18n.T("units.not_chosen")
	x.body = deskui.NewIDDropDown(i18n.T("bodies.title"), bodies, m.Body, func(id org.BodyID) input.MenuOption {
		return input.MenuOption{Label: cmp.Or(structure.Bodies[id].Name, i18n.T("bodies.none_meets"))}
	})
	x.hostUnit = deskui.NewIDDropDown(i18n.T("units.host"), units, m.HostUnit, deskui.UnitOption(structure, none))
	wasCouncil := structure.Bodies[m.Body].IsCouncil
	x.hostUnit.OnChanged = x.form.ScheduleAutosave

	x.body.OnChanged = func() {
		x.isBodyCleared = x.body.Selected() == ""
		if unit := structure.Bodies[x.body.Selected()].Unit; unit != "" {
			x.hostUnit.Select(unit)
		}

		isCouncil := structure.Bodies[x.body.Selected()].IsCouncil
		if isCouncil {
			x.proposeCouncilSession()
		} else if wasCouncil {
			x.clearCouncilSession()
		}

		wasCouncil = isCouncil
		x.form.ScheduleAutosave()
	}
}

// councilSessionKind is one of the suggested kinds of meeting.
const councilSessionKind = "Kỳ họp Hội đồng nhân dân"

// proposeCouncilSession fills the fields that are still at their defaults. The form of address also allows formal questions,
// and the kind keeps the committee's tasks out of the council's review.
func (x *meetingFields) proposeCouncilSession() {
	if x.formOfAddress.SelectedIndex() == 0 {
		x.formOfAddress.Set(slices.Index(formsOfAddress, meeting.Deputy), true)
	}
	if x.kind.Value() == "" {
		x.kind.Field.SetText(councilSessionKind)
	}
}

// clearCouncilSession resets the fields that have the values of proposeCouncilSession.
func (x *meetingFields) clearCouncilSession() {
	if x.formOfAddress.SelectedIndex() == slices.Index(formsOfAddress, meeting.Deputy) {
		x.formOfAddress.Set(0, true)
	}
	if x.kind.Value() == councilSessionKind {
		x.kind.Field.SetText("")
	}
}

// organizerFields returns a row with those drop-downs that offer a choice. An office without units and bodies gets none.
func (x *meetingFields) organizerFields() []fyne.CanvasObject {
	var fields []fyne.CanvasObject
	if x.body.HasChoice() || x.body.Selected() != "" {
		fields = append(fields, x.body.Field)
	}
	if x.hostUnit.HasChoice() || x.hostUnit.Selected() != "" {
		fields = append(fields, x.hostUnit.Field)
	}
	if len(fields) == 0 {
		return nil
	}

	return []fyne.CanvasObject{pane.EqualColumnsOrStack(theme.Gap, 320, fields...)}
}

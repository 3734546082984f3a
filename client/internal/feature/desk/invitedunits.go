package desk

import (
	"cmp"
	"slices"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
	"phonghop/shared/text"
)

// InvitedUnitRow is a unit that is invited to a meeting.
type InvitedUnitRow struct {
	ID   org.UnitID
	Name string
	// AdminNames are the people who receive the invitation: the active administrators of the unit, or else of the closest
	// unit above it that has any.
	AdminNames    []string
	AttendeeNames []string
}

// IsUnreachable reports whether nobody of the unit will learn of the meeting.
func (u InvitedUnitRow) IsUnreachable() bool { return len(u.AdminNames)+len(u.AttendeeNames) == 0 }

// invitedUnitRows returns the invited units in Vietnamese order.
func invitedUnitRows(invited map[org.UnitID]meeting.UnitInvitation, room roster.State, today org.Date) (out []InvitedUnitRow) {
	names := func(people []meeting.PersonID) (names []string) {
		for _, id := range people {
			if name := room.People[id].Name; name != "" {
				names = append(names, name)
			}
		}
		return names
	}

	for id, invitation := range invited {
		out = append(out, InvitedUnitRow{
			ID:            id,
			Name:          invitation.Name,
			AdminNames:    names(room.UnitRecipients(id, today)),
			AttendeeNames: names(invitation.Attendees),
		})
	}

	slices.SortStableFunc(out, func(a, b InvitedUnitRow) int {
		return cmp.Or(text.Compare(a.Name, b.Name), cmp.Compare(a.ID, b.ID))
	})
	return out
}

// checkInvitedUnits counts the units whose invitation nobody receives.
func checkInvitedUnits(units []InvitedUnitRow) PublishProblem {
	out := PublishProblem{MessageKey: "desk.lacking_unit_admin"}
	for _, u := range units {
		if u.IsUnreachable() {
			out.Count++
		}
	}
	return out
}

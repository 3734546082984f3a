package roster

import (
	"slices"

	"phonghop/shared/domain/org"
)

// UnitRecipients returns who receives the invitations of a unit: its administrators who may take work on a day, or
// else those of the closest unit above it that has any.
func (s State) UnitRecipients(unit org.UnitID, day org.Date) (admins []PersonID) {
	for _, u := range s.Org.Path(unit) {
		active := slices.DeleteFunc(slices.Clone(u.Admins), func(id PersonID) bool { return !s.StandingOn(id, day).MayTakeWork() })
		if len(active) > 0 {
			admins = active
		}
	}
	return admins
}

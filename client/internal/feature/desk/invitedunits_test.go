package desk

import (
	"reflect"
	"testing"

	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
	"phonghop/shared/domain/roster"
)

func TestUnitWithoutAnActiveAdministratorIsUnreachable(t *testing.T) {
	room := roster.State{
		People: map[roster.PersonID]roster.Person{"an": {ID: "an", Name: "An"}, "binh": {ID: "binh", Name: "Bình"}},
		Locked: map[roster.PersonID]bool{"binh": true},
		Org: org.Apply(org.State{}, org.Change{Units: []org.Unit{
			{ID: "dept", Name: "Sở", Admins: []roster.PersonID{"an"}},
			{ID: "office", Name: "Phòng", Parent: "dept"},
			{ID: "locked", Name: "Đội", Admins: []roster.PersonID{"binh"}},
			{ID: "named", Name: "Trạm"},
		}}),
	}

	rows := invitedUnitRows(map[org.UnitID]meeting.UnitInvitation{"office": {Name: "Phòng"}, "locked": {Name: "Đội"},
		"named": {Name: "Trạm", Attendees: []meeting.PersonID{"an"}}}, room, "")

	want := []InvitedUnitRow{{ID: "locked", Name: "Đội"}, {ID: "office", Name: "Phòng", AdminNames: []string{"An"}},
		{ID: "named", Name: "Trạm", AttendeeNames: []string{"An"}}}
	if !reflect.DeepEqual(rows, want) || checkInvitedUnits(rows).Count != 1 {
		t.Errorf("rows = %+v, of which %d are unreachable", rows, checkInvitedUnits(rows).Count)
	}
}

package participants_test

import (
	"slices"
	"testing"

	"fyne.io/fyne/v2/test"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/meeting/agendascreen"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
)

// The names of the sample people, and of the two whom addStaff adds.
const (
	chairName     = "Đỗ Khắc Tường"
	viceChairName = "Lưu Thị Hoài Ngân"
	reporterName  = "Lê Thu Hà"
	memberName    = "Phạm Văn Bình"
	secretaryName = "Trần Thu Vân"
	guestName     = "Châu Bảo Toàn"
	projectorName = "Màn hình chung"
	anhName       = "Phạm Thị Ngọc Ánh"
	hungName      = "Đỗ Văn Hưng"
)

const roleColumn = 2

// addStaff adds two people who are not in the sample meeting.
func addStaff(r *apptest.Room) {
	r.T.Helper()
	r.AddPerson(roster.Person{ID: "anh", Name: anhName, Position: "Chủ tịch UBND xã", Order: 8})
	r.AddPerson(roster.Person{ID: "hung", Name: hungName, Position: "Giám đốc", Unit: "Sở Y tế", Order: 9})
}

// runOnDraft calls test with the participants of the sample draft, on a desktop computer.
func runOnDraft(t *testing.T, test func(r *apptest.Room, w *apptest.Window)) {
	t.Helper()
	apptest.Run(t, func(r *apptest.Room) {
		addStaff(r)
		r.DraftMeeting()
		test(r, r.OpenDesk(agendascreen.TabPeople, apptest.Mouse))
	})
}

// rolesOf returns everything that a person is in the meeting, or nil if they do not take part.
func rolesOf(r *apptest.Room, person meeting.PersonID) []string {
	p, takesPart := r.State().People[person]
	if !takesPart {
		return nil
	}

	roles := []string{}
	for _, role := range p.Roles {
		roles = append(roles, string(role))
	}
	if p.Member {
		roles = append(roles, "member")
	}
	if p.Chairman {
		roles = append(roles, "chairman")
	}
	if p.WholeMeetingGuest {
		roles = append(roles, "whole meeting")
	}
	if p.StandInFor != "" {
		roles = append(roles, "for "+string(p.StandInFor))
	}

	return roles
}

// expectRoles checks that a person takes part, with exactly these roles.
func expectRoles(r *apptest.Room, person meeting.PersonID, roles ...string) {
	r.T.Helper()
	apptest.ExpectEqual(r, "the roles of "+string(person), rolesOf(r, person), append([]string{}, roles...))
}

func expectAbsent(r *apptest.Room, person meeting.PersonID) {
	r.T.Helper()
	apptest.ExpectEqual(r, "the roles of "+string(person), rolesOf(r, person), nil)
}

// toggle taps a check box, whose label the table may show too. It returns before the form saves itself.
func toggle(w *apptest.Window, label string) {
	w.T.Helper()
	boxes := apptest.FindAll[*widget.IconButton](w)
	at := slices.IndexFunc(boxes, func(b *widget.IconButton) bool { return b.Name() == label })
	if at < 0 {
		w.T.Fatalf("no check box %q among %q", label, w.Texts())
	}

	test.Tap(boxes[at])
	w.Wait(0)
}

package deskscreen

import (
	"slices"
	"testing"

	"phonghop/client/internal/ui/kit/i18n"
)

func TestUpdateParticipantNameFromRoster(t *testing.T) {
	withDesk(t, "m", draftView(), func(b harness) {
		part := b.r.view.People[0]
		for i := range b.r.people.People {
			if p := &b.r.people.People[i]; p.ID == part.Person {
				p.Name, p.Position, p.Unit = part.Name, part.Position, part.Unit
			}
		}
		b.s.desk.editParticipant(part)
		if b.showsText(i18n.T("desk.take_name")) {
			t.Error("the same name is offered")
		}
		b.s.Back()
		for i := range b.r.people.People {
			if p := &b.r.people.People[i]; p.ID == part.Person {
				p.Name = "Trần Minh Khôi Nguyên"
			}
		}
		b.s.desk.editParticipant(part)
		b.press(i18n.T("desk.take_name"))
		if got := b.r.view.People[0].Participant; got.Name != "Trần Minh Khôi Nguyên" || !slices.Equal(got.Roles, part.Roles) || got.Member != part.Member {
			t.Errorf("the meeting has %+v", got)
		}
	})
}

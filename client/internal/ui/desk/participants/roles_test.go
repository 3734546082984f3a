package participants

import (
	"slices"
	"testing"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/kit/form"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/meeting"
)

func TestUpdateParticipantNameFromRoster(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		part := b.Fake.View.People[0]
		for i := range b.Fake.Roster.People {
			if p := &b.Fake.Roster.People[i]; p.ID == part.Person {
				p.Name = part.Name
				p.Position = part.Position
				p.Unit = part.Unit
			}
		}

		b.UI.editParticipant(part)
		if b.ShowsText(i18n.T("desk.take_name")) {
			t.Error("an update is offered although the name is unchanged")
		}

		b.Host.Stack.HandleEscape()
		for i := range b.Fake.Roster.People {
			if p := &b.Fake.Roster.People[i]; p.ID == part.Person {
				p.Name = "Trần Minh Khôi Nguyên"
			}
		}

		b.UI.editParticipant(part)
		b.PressButton(i18n.T("desk.take_name"))

		got := b.Fake.View.People[0].Participant
		if got.Name != "Trần Minh Khôi Nguyên" || !slices.Equal(got.Roles, part.Roles) || got.Member != part.Member {
			t.Errorf("the meeting has %+v", got)
		}
	})
}

// Two secretaries give one person different roles at the same time. When one secretary undoes their change, the role
// given by the other secretary stays.
func TestConcurrentRoleEdits(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.UI.editParticipant(b.Fake.View.People[1])
		b.TapIconButton(i18n.T("role.secretary"))
		b.Fake.View.People[1].Roles = []meeting.Role{meeting.Chair}
		b.Host.Refresh()
		desktest.AdvanceTime(2 * form.AutosaveDelay)
		b.AssertCalls(meeting.SetParticipant{
			Participant: meeting.Participant{Person: "tuan", Roles: []meeting.Role{meeting.Chair, meeting.Secretary}, Member: true},
		})
		b.Fake.RecordedCalls = nil
		b.TapIconButton(i18n.T("desk.is_member"))
		b.PressButton(i18n.T("common.done"))
		b.AssertCalls(meeting.SetParticipant{
			Participant: meeting.Participant{Person: "tuan", Roles: []meeting.Role{meeting.Chair, meeting.Secretary}},
		})
		b.Fake.RecordedCalls = nil
		b.UI.meeting.Undo()
		b.AssertCalls(meeting.SetParticipant{
			Participant: meeting.Participant{Person: "tuan", Roles: []meeting.Role{meeting.Chair}, Member: true},
		})
	})
}

func TestRefusedRoleChangeKeepsFormOpen(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.UI.editParticipant(b.Fake.View.People[3])
		b.Fake.ErrToReturn = device.NewError("last_secretary")
		b.TapIconButton(i18n.T("role.secretary"))
		b.PressButton(i18n.T("common.done"))
		if b.Host.Stack.Depth() != 1 || !b.ShowsText(i18n.Refusal("last_secretary")) {
			t.Error("the refusal is not shown")
		}
	})
}

// A meeting's only secretary cannot be removed from the meeting. The form stays open and shows the error.
func TestRefusedParticipantRemovalKeepsForm(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.UI.openList()
		b.TapCard("Đỗ Thị Lan")
		b.Fake.ErrToReturn = &meeting.Refusal{Code: meeting.InUse, What: "last secretary"}
		b.PressButton(i18n.T("desk.remove_participant"))
		b.PressButton(i18n.T("common.remove"))
		if b.Host.Stack.Depth() != 2 || !b.ShowsText(i18n.Refusal("needs_secretary")) {
			t.Error("the refusal is not shown")
		}
	})
}

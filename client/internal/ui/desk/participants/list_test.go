package participants

import (
	"slices"
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/org"
)

func TestParticipants(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.UI.openList()
		b.TickRows("Phạm Thị Ngọc Ánh", "Đỗ Văn Hưng")
		b.PressButton(i18n.T("desk.other_role"))
		b.PickOption(i18n.T("role.item_guest"))
		b.TapCard("Trần Anh Tuấn")
		b.TapIconButton(i18n.T("role.chair"))
		b.PressButton(i18n.T("common.done"))
		b.TapCard("Nguyễn Quốc Bảo")
		b.TapIconButton(i18n.T("role.guest"))
		b.OpenDropDown(i18n.T("desk.stand_in"))
		b.PickOption("Trần Anh Tuấn")
		b.PressButton(i18n.T("common.done"))
		b.TapCard("Nguyễn Quốc Bảo")
		b.PressButton(i18n.T("desk.remove_participant"))
		b.PressButton(i18n.T("common.remove"))
		b.AssertCalls(meeting.SetParticipant{Participant: meeting.Participant{Person: "anh", Roles: []meeting.Role{meeting.Guest}}},
			meeting.SetParticipant{Participant: meeting.Participant{Person: "hung", Roles: []meeting.Role{meeting.Guest}}},
			meeting.SetParticipant{Participant: meeting.Participant{Person: "tuan", Roles: []meeting.Role{meeting.Chair}, Member: true}},
			meeting.SetParticipant{Participant: meeting.Participant{Person: "bao", StandInFor: "tuan"}},
			meeting.RemoveParticipant{Person: "bao"})
	})
}

func TestDeputyIsNotOfferedToAStandIn(t *testing.T) {
	view := desktest.DraftMeetingView()
	view.People[1].MustAttendInPerson = true
	suite.Run(t, view, func(b harness) {
		standIn := b.UI.newStandInDropDown(view.People[4])
		for _, p := range view.People[:2] {
			standIn.Select(p.Person)
			if offered := standIn.Field.Selected() >= 0; offered == p.MustAttendInPerson {
				t.Errorf("%s must attend in person: %v, and is offered: %v", p.Name, p.MustAttendInPerson, offered)
			}
		}
	})
}

func TestFocusSurvivesRemoteChanges(t *testing.T) {
	uitest.RequireDesktop(t)
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.UI.openList()
		people, id := b.FindRow("Lê Thu Hà")
		b.Canvas.Focus(people)
		people.SetCursor(id)

		assertCursorOn := func(want string) {
			t.Helper()
			b.PressKeys(fyne.KeySpace)
			if got := people.Selection(); !slices.Equal(got, []string{want}) {
				t.Errorf("the cursor is on %q, want %s", got, want)
			}
			b.PressKeys(fyne.KeySpace)
		}

		b.Fake.View.People = append(b.Fake.View.People[:0:0], b.Fake.View.People[1:]...)
		b.Host.Refresh()
		assertCursorOn("ha")
		b.Fake.View.People = append(b.Fake.View.People[:1:1], b.Fake.View.People[2:]...)
		b.Host.Refresh()
		assertCursorOn("lan") // the row that took her position
	})
}

func TestChangeRolesInTable(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.UI.openList()
		b.PressCell("Nguyễn Quốc Bảo", 2)
		b.PickOption(i18n.T("role.whole_meeting_guest"))
		if p := b.Fake.View.People[4]; !p.WholeMeetingGuest || len(p.Roles) > 0 {
			t.Errorf("the guest is %+v", p)
		}

		b.Fake.RecordedCalls = nil
		b.TickRows("Trần Anh Tuấn", "Lê Thu Hà", "Đỗ Thị Lan", "Màn hình Phòng họp A") // the secretary and the display keep their roles
		b.PressButton(i18n.T("desk.change_role"))
		b.PickOption(i18n.T("role.delegate"))
		b.PressButton(i18n.T("common.undo"))
		b.AssertCalls(meeting.SetParticipant{Participant: meeting.Participant{Person: "tuan"}},
			meeting.SetParticipant{Participant: meeting.Participant{Person: "ha"}},
			meeting.SetParticipant{Participant: meeting.Participant{Person: "ha", Member: true}},
			meeting.SetParticipant{Participant: meeting.Participant{Person: "tuan", Member: true}})
	})
}

func TestRemoveSeveralParticipants(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.UI.openList()
		b.TickRows("Trần Anh Tuấn", "Lê Thu Hà")
		b.PressMenuItem("desk.row_actions", i18n.T("common.remove"))
		b.AssertCalls()
		b.PressButton(i18n.T("common.remove"))
		b.AssertCalls(meeting.RemoveParticipant{Person: "tuan"}, meeting.RemoveParticipant{Person: "ha"})
	})
}

// On a phone, the roster has a page of its own. A search does not lose the people who are already ticked.
func TestAddChairmanOnPhone(t *testing.T) {
	f := desktest.NewFake(desktest.EmptyMeetingView())
	f.View.NonParticipants[0].Position = "Chủ tịch UBND xã" // the title decides nothing
	f.Roster.Org.Bodies = map[org.BodyID]org.Body{
		"b": {ID: "b", IssuesForOtherMeetings: true, Members: []org.Membership{{Person: "hung", Role: org.Chairman}}}}

	suite.RunWithFake(t, f, desktest.PhoneWindowSize, func(b harness) {
		b.UI.openList()
		b.PressButton(i18n.T("desk.add_person"))
		b.TapCard("Phạm Thị Ngọc Ánh")
		b.TextFieldAt(0).SetText("hung")
		b.TextFieldAt(0).OnSubmitted("hung")
		b.PressButton(i18n.T("role.member"))
		b.AssertCalls(meeting.SetParticipant{Participant: meeting.Participant{Person: "anh", Member: true}},
			meeting.SetParticipant{
				Participant: meeting.Participant{Person: "hung", Roles: []meeting.Role{meeting.Chair}, Member: true, Chairman: true},
			})
		if b.Host.Stack.Depth() != 1 {
			t.Error("the roster is still open")
		}
	})
}

func TestChairmanIsChosenInAnOfficeWithoutBodies(t *testing.T) {
	suite.RunWithFake(t, desktest.NewFake(desktest.EmptyMeetingView()), desktest.WideWindowSize, func(b harness) {
		b.UI.openList()
		b.TapCard("Phạm Thị Ngọc Ánh")
		b.PressButton(i18n.T("desk.members_with_chairman", "Phạm Thị Ngọc Ánh"))
		b.AssertCalls(meeting.SetParticipant{
			Participant: meeting.Participant{Person: "anh", Roles: []meeting.Role{meeting.Chair}, Member: true, Chairman: true},
		})
	})
}

func TestSavedGroups(t *testing.T) {
	f := desktest.FakeWithDraftMeeting()
	f.SavedGroups = []admin.Group{
		{ID: "g", Name: "Ủy ban", Participants: []meeting.Participant{{Person: "tuan"}, {Person: "anh", Member: true}}},
	}

	suite.RunWithFake(t, f, desktest.WideWindowSize, func(b harness) {
		b.UI.openList()
		b.PressButton(i18n.T("groups.add"))
		b.PickOption("Ủy ban") // a participant keeps the role that they have
		b.PressButton(i18n.T("groups.add"))
		b.PickOption(i18n.T("groups.delete"))
		b.PickOption("Ủy ban")
		b.PressButton(i18n.T("common.delete"))
		b.TickRows("Nguyễn Văn Minh", "Lê Thu Hà")
		b.PressMenuItem("desk.row_actions", i18n.T("groups.save"))
		b.TextFieldAt(0).SetText("Thường trực")
		b.PressButton(i18n.T("common.save"))
		b.AssertCalls(
			meeting.SetParticipant{Participant: meeting.Participant{Person: "anh", Member: true}},
			"DELETE /v1/groups/g",
			"save group Thường trực: [minh ha]",
		)
	})
}

func TestMemberOfABodyWhoBecomesSecretaryStillVotes(t *testing.T) {
	v := desktest.DraftMeetingView()
	v.Form.Body = "committee"
	suite.Run(t, v, func(b harness) {
		b.UI.openList()
		b.PressCell("Trần Anh Tuấn", 2)
		b.PickOption(i18n.T("role.secretary"))
		b.AssertCalls(meeting.SetParticipant{
			Participant: meeting.Participant{Person: "tuan", Roles: []meeting.Role{meeting.Secretary}, Member: true},
		})
	})
}

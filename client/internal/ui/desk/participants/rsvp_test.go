package participants

import (
	"testing"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/kit/i18n"
)

func TestSecretaryRecordsAndUndoesReply(t *testing.T) {
	suite.Run(t, desktest.ViewWithInvitationReplies(), func(b harness) {
		b.UI.ReplyCells()["ha"].OnPress()
		b.PressButton(i18n.T("rsvp.coming"))
		b.PressButton(i18n.T("rsvp.absent"))
		b.TextFieldAt(0).SetText("Trùng lịch")
		b.PressButton(i18n.T("common.save"))
		b.UI.meeting.Undo()
		b.AssertCalls("answer ha: coming|||", "answer ha: absent|Trùng lịch||", "answer ha: absent|Lý do sức khỏe||")
	})
}

func TestReplyThatReleasesAStandInIsConfirmed(t *testing.T) {
	v := desktest.ViewWithInvitationReplies()
	for i := range v.InvitationResponses.Rows {
		if row := &v.InvitationResponses.Rows[i]; row.ID == "tuan" {
			row.StandInName = "Phạm Thị Chi"
		}
	}

	suite.Run(t, v, func(b harness) {
		b.UI.ReplyCells()["tuan"].OnPress()
		b.PressButton(i18n.T("rsvp.coming"))
		b.AssertCalls()
		if !b.ShowsText(i18n.T("rsvp.comes_in_person_help", "Phạm Thị Chi")) {
			t.Error("the secretary is not asked")
		}
	})
}

// The secretary fills in two fields to create an account for a stand-in, who then represents the absent person. The new
// PIN is shown once.
func TestCreateStandInAccount(t *testing.T) {
	suite.Run(t, desktest.ViewWithInvitationReplies(), func(b harness) {
		b.UI.ReplyCells()["tuan"].OnPress()
		b.PressButton(i18n.T("rsvp.make_account"))
		if b.TextFieldAt(0).Text() != "Phạm Thị Chi" || b.TextFieldAt(1).Text() != "Phó Chánh Văn phòng" {
			t.Errorf("the fields are not prefilled: %q, %q", b.TextFieldAt(0).Text(), b.TextFieldAt(1).Text())
		}

		b.PressButton(i18n.T("common.add"))
		b.Fake.PendingCallbacks[0](nil)
		b.AssertCalls(
			"add person Phạm Thị Chi|Phó Chánh Văn phòng|Ủy ban nhân dân thành phố|0|false|person PIN 6 digits",
			"new (Phạm Thị Chi) stands in for tuan",
		)
		if !b.ShowsText(i18n.T("signin.pin_of", "Phạm Thị Chi")) {
			t.Error("the PIN is not shown")
		}
	})
}

func TestStandInKeepsExistingAccount(t *testing.T) {
	v := desktest.ViewWithInvitationReplies()
	v.NonParticipants = []device.PersonRow{
		{ID: "chi", Name: "Phạm Thị Chi", Position: "Phó Chánh Văn phòng", Unit: "Ủy ban nhân dân thành phố"},
	}

	suite.Run(t, v, func(b harness) {
		b.Fake.Roster.People = v.NonParticipants
		b.UI.ReplyCells()["tuan"].OnPress()
		b.PressButton(i18n.T("rsvp.make_account"))
		b.PressButton(i18n.T("common.add"))
		b.AssertCalls("chi (Phạm Thị Chi) stands in for tuan")
	})
}

func TestRepliesAreReadOnlyWithoutPermission(t *testing.T) {
	v := desktest.ViewWithInvitationReplies()
	v.InvitationResponses.CanRecordResponses = false
	suite.Run(t, v, func(b harness) {
		b.UI.ReplyCells()["tuan"].OnPress()
		if buttons := desktest.ButtonLabels(b.Canvas); len(buttons) > 0 || len(b.UI.BuildReplySummary()) != 1 {
			t.Errorf("offered: %q, or a reminder", buttons)
		}
	})
}

package participants

import (
	"testing"

	"phonghop/client/internal/ui/deskscreen/desktest"
	"phonghop/client/internal/ui/kit/i18n"
)

func TestSecretaryRecordsAndUndoesReply(t *testing.T) {
	suite.Run(t, desktest.RepliedView(), func(b harness) {
		b.UI.OpenAnswers()
		b.TapCard("Lê Thu Hà")
		b.Press(i18n.T("answer.coming"))
		b.Press(i18n.T("answer.absent"))
		b.Field(0).SetText("Trùng lịch")
		b.Press(i18n.T("common.save"))
		b.UI.meeting.Undo()
		b.WantCalls("answer ha: coming|||", "answer ha: absent|Trùng lịch||", "answer ha: absent|Lý do sức khỏe||")
	})
}

// The stand-in's account needs two fields and replaces the principal in the meeting. Its PIN is shown once.
func TestCreateStandInAccount(t *testing.T) {
	suite.Run(t, desktest.RepliedView(), func(b harness) {
		b.UI.OpenAnswers()
		b.TapCard("Trần Anh Tuấn")
		b.Press(i18n.T("answer.make_account"))
		if b.Field(0).Text() != "Phạm Thị Chi" || b.Field(1).Text() != "Phó Chánh Văn phòng" {
			t.Errorf("the fields are not prefilled: %q, %q", b.Field(0).Text(), b.Field(1).Text())
		}
		b.Press(i18n.T("common.add"))
		b.Fake.PendingCallbacks[0](nil)
		b.WantCalls("add person Phạm Thị Chi|Phó Chánh Văn phòng|Ủy ban nhân dân thành phố|0|false|person PIN 6 digits", "new (Phạm Thị Chi) stands in for tuan")
		if !b.ShowsText(i18n.T("signin.pin_of", "Phạm Thị Chi")) {
			t.Error("the PIN is not shown")
		}
	})
}

func TestRepliesAreReadOnlyWithoutPermission(t *testing.T) {
	v := desktest.RepliedView()
	v.Answers.CanRecord = false
	suite.Run(t, v, func(b harness) {
		b.UI.OpenAnswers()
		for _, l := range desktest.ButtonLabels(b.Canvas) {
			if l == i18n.N("answer.remind", 1) || l == i18n.T("answer.copy_names") {
				t.Errorf("offered: %q", l)
			}
		}
	})
}

package deskscreen

import (
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/ui/kit/i18n"
)

func TestAnswersAreCountedAndReminded(t *testing.T) {
	withDesk(t, "m", repliedView(), func(b harness) {
		if !b.showsText(answersText(b.r.view.Answers)) {
			t.Error("the desk does not count the answers")
		}
		b.tapCard(i18n.T("answer.list"))
		for _, text := range []string{"Lý do sức khỏe", "Đỗ Thị Lan", "Phạm Thị Chi, Phó Chánh Văn phòng"} {
			if !b.showsText(text) {
				t.Errorf("the list lacks %q", text)
			}
		}
		b.press(i18n.N("answer.remind", 1))
		b.wantCalls("remind")
		b.press(i18n.T("answer.copy_names"))
		if got := fyne.CurrentApp().Clipboard().Content(); got != "Nguyễn Quốc Bảo, Chánh Thanh tra, Thanh tra thành phố\n" {
			t.Errorf("copied %q", got)
		}
	})
}

func TestSecretaryRecordsAndUndoesReply(t *testing.T) {
	withDesk(t, "m", repliedView(), func(b harness) {
		b.tapCard(i18n.T("answer.list"))
		b.tapCard("Lê Thu Hà")
		b.press(i18n.T("answer.coming"))
		b.press(i18n.T("answer.absent"))
		b.field(0).SetText("Trùng lịch")
		b.press(i18n.T("common.save"))
		b.s.desk.undoLast()
		b.wantCalls("answer ha: coming|||", "answer ha: absent|Trùng lịch||", "answer ha: absent|Lý do sức khỏe||")
	})
}

// The stand-in's account needs two fields and replaces the principal in the meeting. Its PIN is shown once.
func TestCreateStandInAccount(t *testing.T) {
	withDesk(t, "m", repliedView(), func(b harness) {
		b.tapCard(i18n.T("answer.list"))
		b.tapCard("Trần Anh Tuấn")
		b.press(i18n.T("answer.make_account"))
		if b.field(0).Text() != "Phạm Thị Chi" || b.field(1).Text() != "Phó Chánh Văn phòng" {
			t.Errorf("the answer is typed again: %q, %q", b.field(0).Text(), b.field(1).Text())
		}
		b.press(i18n.T("common.add"))
		b.r.pending[0]("")
		b.wantCalls("add person Phạm Thị Chi|Phó Chánh Văn phòng|Ủy ban nhân dân thành phố|0|false|person PIN 6 digits", "new (Phạm Thị Chi) stands in for tuan")
		if !b.showsText(i18n.T("signin.pin_of", "Phạm Thị Chi")) {
			t.Error("the PIN is not shown")
		}
	})
}

func TestRepliesAreReadOnlyWithoutPermission(t *testing.T) {
	v := repliedView()
	v.Answers.CanRecord = false
	withDesk(t, "m", v, func(b harness) {
		b.s.desk.openAnswers()
		for _, l := range buttonLabels(b.c) {
			if l == i18n.N("answer.remind", 1) || l == i18n.T("answer.copy_names") {
				t.Errorf("offered: %q", l)
			}
		}
	})
}

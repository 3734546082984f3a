package participants

import (
	"testing"

	"phonghop/client/internal/ui/deskscreen/desktest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/uitest"
)

func TestIsChairmanPosition(t *testing.T) {
	for position, want := range map[string]bool{
		"Chủ tịch": true, "Chủ tịch UBND thành phố": true, "Phó Bí thư Tỉnh ủy, Chủ tịch Ủy ban nhân dân tỉnh": true, "Chủ tịch Uỷ ban nhân dân xã": true,
		"Phó Chủ tịch": false, "Phó Chủ tịch Thường trực UBND tỉnh": false, "Chủ tịch Hội đồng nhân dân": false,
		"Chủ tịch Ủy ban Mặt trận Tổ quốc": false, "Giám đốc Sở Tài chính": false, "": false,
	} {
		if got := isChairmanPosition(position); got != want {
			t.Errorf("isChairmanPosition(%q) = %t", position, got)
		}
	}
}

func TestParticipants(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.UI.OpenParticipantList()
		b.PressButton(i18n.T("desk.add_person"))
		b.TapIconButton(i18n.T("role.guest"))
		b.TapCard("Phạm Thị Ngọc Ánh")
		b.TapCard("Đỗ Văn Hưng")
		b.PressButton(i18n.N("desk.add_count", 2))
		b.TapCard("Trần Anh Tuấn")
		b.TapIconButton(i18n.T("role.chair"))
		b.PressButton(i18n.T("common.done"))
		b.TapCard("Nguyễn Quốc Bảo")
		b.TapIconButton(i18n.T("role.guest"))
		b.TapCard(i18n.T("desk.no_stand_in"))
		b.TapCard("Trần Anh Tuấn")
		b.PressButton(i18n.T("common.done"))
		b.TapCard("Nguyễn Quốc Bảo")
		b.PressButton(i18n.T("desk.remove_participant"))
		b.PressButton(i18n.T("common.remove"))
		b.AssertCalls("participant anh [guest] false ", "participant hung [guest] false ", "participant tuan [chair] true ", "participant bao [] false tuan", "remove participant bao")
	})
}

func TestFocusSurvivesRemoteChanges(t *testing.T) {
	uitest.RequireDesktop(t)
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.UI.OpenParticipantList()
		b.FocusCard("Lê Thu Hà")
		b.Fake.View.People = append(b.Fake.View.People[:0:0], b.Fake.View.People[1:]...)
		b.Host.Refresh()
		if b.FocusedCardTitle() != "Lê Thu Hà" {
			t.Errorf("the focus is on %q", b.FocusedCardTitle())
		}
		b.Fake.View.People = append(b.Fake.View.People[:1:1], b.Fake.View.People[2:]...)
		b.Host.Refresh()
		if b.FocusedCardTitle() != "Đỗ Thị Lan" { // the row that took her position
			t.Errorf("the focus is on %q", b.FocusedCardTitle())
		}
	})
}

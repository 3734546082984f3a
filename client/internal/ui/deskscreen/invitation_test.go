package deskscreen

import (
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/meeting"
)

func TestInvitation(t *testing.T) {
	v := draftView()
	v.Items[5].State = meeting.Withdrawn
	text := invitationText(v, admin.PeopleView{Room: "Phòng họp A"})
	for _, want := range []string{
		"CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM\nĐộc lập - Tự do - Hạnh phúc\n", "GIẤY MỜI\nPhiên họp thường kỳ tháng 11\n",
		"Ủy ban nhân dân thành phố trân trọng kính mời:\n- Nguyễn Văn Minh, Chủ tịch, Ủy ban nhân dân thành phố;\n",
		"Chủ trì: Nguyễn Văn Minh, Chủ tịch\n", "Thời gian: 08:00 - 11:30 · Thứ Hai, 23/11/2026\n", "Địa điểm: Phòng họp A",
		"2. Nội dung trình Hội đồng nhân dân về dự toán ngân sách năm 2027 (Lê Thu Hà, Sở Tài chính; 30 phút)\n",
		"5. Nội dung dành cho thành phần hạn chế (30 phút)\n",
	} {
		if !strings.Contains(text, want) {
			t.Errorf("lacks %q:\n%s", want, text)
		}
	}
	for _, never := range []string{"Công tác nhân sự", "Sở Nội vụ", "Màn hình", "Kết luận phiên họp"} {
		if strings.Contains(text, never) {
			t.Errorf("says %q", never)
		}
	}
	empty := emptyView()
	if text := invitationText(empty, admin.PeopleView{Room: "x"}); strings.Contains(text, "Thời gian") || strings.Contains(text, "Chương trình:") {
		t.Errorf("of a meeting just created:\n%s", text)
	}
}

func TestInvitationIsCopiedAndSaved(t *testing.T) {
	withDesk(t, "m", draftView(), func(b harness) {
		var saved string
		b.s.callbacks.Save = func(name string, data []byte, done func(string)) {
			saved = name + " " + string(data)
			done("")
		}
		b.tapCard(i18n.T("desk.invitation"))
		b.press(i18n.T("desk.invitation_copy"))
		if got := fyne.CurrentApp().Clipboard().Content(); got != invitationText(b.r.view, b.r.people) || !b.showsText(i18n.T("desk.copied")) {
			t.Errorf("copied: %q", got)
		}
		b.press(i18n.T("papers.word"))
		if saved != "giay-moi.docx invitation of m" || !b.showsText(i18n.T("vote.chair.saved")) {
			t.Errorf("saved: %q", saved)
		}
		b.press(i18n.T("desk.invitation_ics"))
		if saved != "giay-moi.ics entry of m" {
			t.Errorf("saved: %q", saved)
		}
		b.press(i18n.T("letters.phones")) // shown here if the room has no mail server
		if saved != "danh-ba.xlsx phones of m" {
			t.Errorf("saved: %q", saved)
		}
	})
}

package invitations

import (
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/feature/admin"
	"phonghop/client/internal/ui/deskscreen/desktest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
)

func TestInvitation(t *testing.T) {
	v := desktest.DraftView()
	v.Items[5].State = meeting.Withdrawn
	text := invitationText(v, admin.PeopleView{RoomName: "Phòng họp A"})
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
			t.Errorf("contains %q", never)
		}
	}
	empty := desktest.EmptyView()
	if text := invitationText(empty, admin.PeopleView{RoomName: "x"}); strings.Contains(text, "Thời gian") || strings.Contains(text, "Chương trình:") {
		t.Errorf("invitation of an empty meeting:\n%s", text)
	}
}

func TestInvitationIsCopiedAndSaved(t *testing.T) {
	suite.Run(t, desktest.DraftView(), func(b harness) {
		var saved string
		b.Host.Save = func(name string, data []byte, done func(error)) {
			saved = name + " " + string(data)
			done(nil)
		}
		b.UI.OpenInvitationText()
		b.Press(i18n.T("desk.invitation_copy"))
		if got := fyne.CurrentApp().Clipboard().Content(); got != invitationText(b.Fake.View, b.Fake.Roster) || !b.ShowsText(i18n.T("desk.copied")) {
			t.Errorf("copied: %q", got)
		}
		b.Press(i18n.T("papers.word"))
		if saved != "giay-moi.docx invitation of m" || !b.ShowsText(i18n.T("vote.chair.saved")) {
			t.Errorf("saved: %q", saved)
		}
		b.Press(i18n.T("desk.invitation_ics"))
		if saved != "giay-moi.ics entry of m" {
			t.Errorf("saved: %q", saved)
		}
		b.Press(i18n.T("letters.phones")) // shown here if the room has no mail server
		if saved != "danh-ba.xlsx phones of m" {
			t.Errorf("saved: %q", saved)
		}
	})
}

// The issuer is the chair's unit, or else the room's first own issuer, or else the room.
func TestInvitationIssuer(t *testing.T) {
	v, people := desktest.DraftView(), desktest.RosterView()
	if got := invitationIssuer(v, people); got != "Ủy ban nhân dân thành phố" {
		t.Errorf("with a chair: %q", got)
	}
	v.People = nil
	if got := invitationIssuer(v, people); got != people.RoomName {
		t.Errorf("without any: %q", got)
	}
	people.SuggestionLists = map[roster.ListName][]string{roster.ListIssuers: {"Văn phòng Ủy ban nhân dân", "x"}}
	if got := invitationIssuer(v, people); got != "Văn phòng Ủy ban nhân dân" {
		t.Errorf("by the list: %q", got)
	}
}

package invitations

import (
	"testing"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/deskscreen/desktest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/protocol"
)

// fakeServerInvitationText is the invitation text that the fake server returns. In this text, the secretary has
// changed the meeting place and deleted the line that names the chair.
const fakeServerInvitationText = `ỦY BAN NHÂN DÂN
THÀNH PHỐ HẢI LAM

CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM
Độc lập - Tự do - Hạnh phúc

Số: 12/GM-UBND

GIẤY MỜI
Dự phiên họp thường kỳ tháng 11

Địa điểm: Hội trường.

Chương trình:
1. Báo cáo tình hình kinh tế - xã hội tháng 11

CHÁNH VĂN PHÒNG

Nơi nhận:
- Như thành phần
- Lưu: VT`

func showInvitationOffline(b harness) {
	b.Fake.ErrToReturn = device.NewError("network")
	b.UI.openText()
}

func TestInvitationCanBeRetriedWhenOffline(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		showInvitationOffline(b)
		if !b.ShowsText(i18n.T("desk.invitation_offline")) {
			t.Fatal("the offline message is not shown")
		}
		b.Fake.ErrToReturn = nil
		b.PressButton(i18n.T("common.retry"))
		if !b.ShowsText(fakeServerInvitationText) {
			t.Error("the invitation is not shown after the retry")
		}
	})
}

func TestInvitationReloadsWhenMeetingChanges(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		b.Fake.HoldRequests = true
		b.UI.openText()
		b.Host.Refresh()
		if !b.ShowsText(i18n.T("common.loading")) {
			t.Error("the loading state is not shown")
		}
		b.Fake.View.Form.Place = "Hội trường"
		b.Host.Refresh()
		requests := b.Fake.Requests
		if len(requests) != 2 {
			t.Fatalf("%d requests, want 2", len(requests))
		}
		requests[1].Respond(protocol.ReportText{Passages: []protocol.Passage{{Text: "new"}}}, nil)
		requests[0].Respond(protocol.ReportText{Passages: []protocol.Passage{{Text: "stale"}}}, nil)
		if !b.ShowsText("new") {
			t.Error("the response to the latest request is not shown")
		}
	})
}

func TestInvitationIsCopiedAndSaved(t *testing.T) {
	suite.Run(t, desktest.DraftMeetingView(), func(b harness) {
		var saved string
		b.Host.Save = func(name string, data []byte, done func(error)) {
			saved = name + " " + string(data)
			done(nil)
		}
		b.UI.openText()
		b.PressButton(i18n.T("desk.invitation_copy"))
		if got := fyne.CurrentApp().Clipboard().Content(); got != fakeServerInvitationText || !b.ShowsText(got) || !b.ShowsText(i18n.T("desk.copied")) {
			t.Errorf("copied: %q", got)
		}
		b.PressButton(i18n.T("reports.word"))
		if saved != "invitation.docx /v1/meetings/m/reports/invitation.docx" {
			t.Errorf("saved: %q", saved)
		}
		b.PressButton(i18n.T("desk.invitation_ics"))
		if saved != "giay-moi.ics /v1/meetings/m/calendar" {
			t.Errorf("saved: %q", saved)
		}
	})
}

package handling

import (
	"testing"
	"time"

	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/pane"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

type harness = desktest.Harness[Pages]

var suite = desktest.Suite[Pages](func(f *desktest.Fake) (Pages, *pane.Host) {
	h := desktest.NewHost(f)
	return Pages{Host: h}, h
})

var sampleTime = time.Date(2026, 11, 24, 1, 5, 0, 0, time.UTC)

func submitRules(b harness) func(meeting.Handling) error {
	return func(rules meeting.Handling) error {
		return b.Fake.Submit("m", meeting.SetDocumentHandling{Handling: rules})
	}
}

func showRules(b harness) {
	b.Fake.Handling.LAN.Declared = true
	b.UI.EditRules("Báo cáo tình hình an ninh",
		meeting.Handling{Watermark: true, NoDownload: true, Recall: meeting.RecallAfterItem}, submitRules(b))
}

func showDeliveries(b harness) {
	b.Fake.Handling.Devices = []protocol.Delivery{
		{Name: "Lưu Thị Hoài Ngân", Device: protocol.Device{Name: "iPad"}, At: sampleTime, Downloaded: true},
		{Name: "Đỗ Khắc Tường", Device: protocol.Device{Name: "Galaxy Tab"}, At: sampleTime, Deleted: sampleTime.Add(time.Hour)}}
	b.UI.OpenDeliveries("m", "i", "d", "Báo cáo tình hình an ninh", func() bool { return true })
}

func showRegister(b harness) {
	b.Fake.Handling.Register = []protocol.SecretRegisterEntry{{Number: "1", At: sampleTime, By: "Trần Thu Vân", Pages: 3, Recalled: true},
		{
			Number:     "2",
			At:         sampleTime,
			By:         "Trần Thu Vân",
			Pages:      14,
			Meeting:    "Phiên họp tháng 11",
			Title:      "Báo cáo 12/BC-CAX",
			Recipients: []string{"Đỗ Khắc Tường", "Lưu Thị Hoài Ngân"},
		}}

	b.UI.OpenRegister()
}

func showFailedLAN(b harness) {
	b.Fake.Handling.LAN = protocol.IndependentLAN{
		Declared: true,
		By:       "Trần Thu Vân",
		At:       sampleTime,
		Problems: []string{protocol.LANDefaultRoute, protocol.LANInterfaces},
	}
	b.UI.IndependentLAN().Push(b.Host, i18n.T("handling.lan"))
}

func TestEditRules(t *testing.T) {
	suite.RunWithFake(t, desktest.FakeWithDraftMeeting(), desktest.PortraitWindowSize, func(b harness) {
		b.UI.EditRules("Báo cáo", meeting.Handling{}, submitRules(b))
		b.TapIconButton("Bảo mật tài liệu này")
		if b.ShowsText("Bí mật nhà nước độ Mật") || !b.ShowsText(i18n.Refusal("needs_independent_lan")) {
			t.Error("the grade is offered outside an independent LAN")
		}

		b.TapIconButton("Không lưu trên thiết bị")
		uitest.TapText(b.Canvas, "Thu hồi khi xong nội dung")
		b.PressButton("Lưu")
		showRules(b)
		b.TapIconButton("Bí mật nhà nước độ Mật")
		b.PressButton("Lưu")
		b.PressButton("Đặt độ Mật")

		b.AssertCalls(
			meeting.SetDocumentHandling{Handling: meeting.Handling{Watermark: true, NoDownload: true, Recall: meeting.RecallAfterItem}},
			meeting.SetDocumentHandling{
				Handling: meeting.Handling{
					Watermark:  true,
					NoDownload: true,
					NoOffline:  true,
					Recall:     meeting.RecallAfterItem,
					Grade:      meeting.GradeSecret,
				},
			})
	})
}

func TestDeclareIndependentLAN(t *testing.T) {
	suite.RunWithFake(t, desktest.FakeWithDraftMeeting(), desktest.PortraitWindowSize, func(b harness) {
		b.UI.IndependentLAN().Push(b.Host, i18n.T("handling.lan"))
		b.PressButton("Khai báo mạng độc lập")
		b.PressButton("Xác nhận")
		if !b.ShowsText(i18n.T("handling.lan_on")) {
			t.Errorf("the mode is not shown as active: %+v", b.Fake.Handling.LAN)
		}
	})
}

func TestScreenshots(t *testing.T) {
	uitest.RequireScreenshots(t)
	fake := desktest.FakeWithDraftMeeting
	suite.TakeScreenshot(t, "rules", fake, desktest.WideWindowSize, i18n.Vietnamese, desktest.LightTheme, showRules)

	suite.TakeScreenshot(
		t,
		"new-files-phone-en",
		fake,
		desktest.PhoneWindowSize,
		i18n.English,
		desktest.LightTheme,
		func(b harness) { b.UI.ChooseRules(nil) },
	)

	suite.TakeScreenshot(t, "deliveries-phone", fake, desktest.PhoneWindowSize, i18n.Vietnamese, desktest.LightTheme, showDeliveries)
	suite.TakeScreenshot(
		t,
		"register-200-dark",
		fake,
		desktest.WideWindowSize,
		i18n.Vietnamese,
		theme.Options{Mode: theme.Dark, Scale: 2},
		showRegister,
	)

	suite.TakeScreenshot(t, "lan", fake, desktest.WideWindowSize, i18n.Vietnamese, desktest.LightTheme, showFailedLAN)
}

func TestPagesFitSmallPhone(t *testing.T) {
	suite.AssertFitsPhone(t, map[string]func(harness){
		"rules":      showRules,
		"deliveries": showDeliveries,
		"register":   showRegister,
		"LAN":        showFailedLAN,
	})
}

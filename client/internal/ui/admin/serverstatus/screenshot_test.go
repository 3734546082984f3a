package serverstatus

import (
	"testing"

	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/uitest"
)

func TestScreenshots(t *testing.T) {
	uitest.RequireScreenshots(t)
	device := func(b harness) {
		showDevices(b)
		b.PressCell("Máy tính bảng 12", 0)
	}
	log := func(b harness) { Log(b.Host).Push(b.Host, i18n.T("server_status.log")) }
	suite.TakeScreenshot(t, "devices", fakeWithProblems, desktest.WideWindowSize, i18n.Vietnamese, desktest.LightTheme, showDevices)
	suite.TakeScreenshot(t, "device-200", fakeWithProblems, desktest.WideWindowSize, i18n.Vietnamese, desktest.LargeTextTheme, device)
	suite.TakeScreenshot(t, "log-phone-en-dark", fakeWithProblems, desktest.PhoneWindowSize, i18n.English, desktest.DarkTheme, log)
}

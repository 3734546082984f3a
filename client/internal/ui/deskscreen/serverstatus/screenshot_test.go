package serverstatus

import (
	"testing"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/deskscreen/desktest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/uitest"
)

func TestScreenshots(t *testing.T) {
	uitest.RequireScreenshots(t)
	devices := func(b harness) { b.UI.openDeviceListPage() }
	openDevice := func(id string) func(harness) { return func(b harness) { b.UI.openDeviceDetailsPage(id) } }
	suite.TakeScreenshot(t, "machine", fakeWithProblems, desktest.PortraitWindowSize, i18n.Vietnamese, desktest.LightTheme, nil)
	suite.TakeScreenshot(t, "machine-well", fakeWithHealthyServer, desktest.PortraitWindowSize, i18n.Vietnamese, desktest.LightTheme, nil)
	suite.TakeScreenshot(t, "machine-unfolded", fakeWithProblems, desktest.PortraitWindowSize, i18n.Vietnamese, desktest.LightTheme, func(b harness) { b.UI.showPassedChecks = true; b.Host.Refresh() })
	suite.TakeScreenshot(t, "machine-phone-en-dark", fakeWithProblems, desktest.PhoneWindowSize, i18n.English, desktest.DarkTheme, nil)
	suite.TakeScreenshot(t, "machine-200", fakeWithProblems, desktest.WideWindowSize, i18n.Vietnamese, desktest.LargeTextTheme, nil)
	suite.TakeScreenshot(t, "machine-away", func() *desktest.Fake {
		r := desktest.NewFake(desktest.DraftMeetingView())
		r.ErrToReturn = device.NewError("network")
		return r
	}, desktest.PortraitWindowSize, i18n.Vietnamese, desktest.LightTheme, nil)
	suite.TakeScreenshot(t, "machine-checking", fakeWithProblems, desktest.PortraitWindowSize, i18n.Vietnamese, desktest.LightTheme, func(b harness) {
		b.Fake.HoldRequests = true
		b.UI.healthReport.Clear()
		b.UI.fetchHealth()
		b.Host.Refresh()
	})
	suite.TakeScreenshot(t, "machine-devices", fakeWithProblems, desktest.PortraitWindowSize, i18n.Vietnamese, desktest.LightTheme, devices)
	suite.TakeScreenshot(t, "machine-devices-phone-en-dark", fakeWithProblems, desktest.PhoneWindowSize, i18n.English, desktest.DarkTheme, devices)
	suite.TakeScreenshot(t, "machine-device", fakeWithProblems, desktest.PortraitWindowSize, i18n.Vietnamese, desktest.LightTheme, openDevice("c"))
	suite.TakeScreenshot(t, "machine-device-200", fakeWithProblems, desktest.WideWindowSize, i18n.Vietnamese, desktest.LargeTextTheme, openDevice("c"))
	suite.TakeScreenshot(t, "machine-log", fakeWithProblems, desktest.PortraitWindowSize, i18n.Vietnamese, desktest.LightTheme, func(b harness) { b.UI.openServerLogPage() })
	suite.TakeScreenshot(t, "machine-log-phone-en-dark", fakeWithProblems, desktest.PhoneWindowSize, i18n.English, desktest.DarkTheme, func(b harness) { b.UI.openServerLogPage() })
}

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
	devices := func(b harness) { b.UI.openDevices() }
	openDevice := func(id string) func(harness) { return func(b harness) { b.UI.openDevice(id) } }
	suite.Screenshot(t, "machine", fakeWithProblems, desktest.PortraitWindowSize, i18n.Vietnamese, desktest.LightTheme, nil)
	suite.Screenshot(t, "machine-well", healthyFake, desktest.PortraitWindowSize, i18n.Vietnamese, desktest.LightTheme, nil)
	suite.Screenshot(t, "machine-unfolded", fakeWithProblems, desktest.PortraitWindowSize, i18n.Vietnamese, desktest.LightTheme, func(b harness) { b.UI.showPassedChecks = true; b.Host.Refresh() })
	suite.Screenshot(t, "machine-phone-en-dark", fakeWithProblems, desktest.PhoneWindowSize, i18n.English, desktest.DarkTheme, nil)
	suite.Screenshot(t, "machine-200", fakeWithProblems, desktest.WideWindowSize, i18n.Vietnamese, desktest.LargeTextTheme, nil)
	suite.Screenshot(t, "machine-away", func() *desktest.Fake {
		r := desktest.NewFake(desktest.DraftMeetingView())
		r.Err = device.NewError("network")
		return r
	}, desktest.PortraitWindowSize, i18n.Vietnamese, desktest.LightTheme, nil)
	suite.Screenshot(t, "machine-checking", fakeWithProblems, desktest.PortraitWindowSize, i18n.Vietnamese, desktest.LightTheme, func(b harness) { b.UI.health.loaded, b.UI.health.requestPending = false, true; b.Host.Refresh() })
	suite.Screenshot(t, "machine-devices", fakeWithProblems, desktest.PortraitWindowSize, i18n.Vietnamese, desktest.LightTheme, devices)
	suite.Screenshot(t, "machine-devices-phone-en-dark", fakeWithProblems, desktest.PhoneWindowSize, i18n.English, desktest.DarkTheme, devices)
	suite.Screenshot(t, "machine-device", fakeWithProblems, desktest.PortraitWindowSize, i18n.Vietnamese, desktest.LightTheme, openDevice("c"))
	suite.Screenshot(t, "machine-device-200", fakeWithProblems, desktest.WideWindowSize, i18n.Vietnamese, desktest.LargeTextTheme, openDevice("c"))
	suite.Screenshot(t, "machine-log", fakeWithProblems, desktest.PortraitWindowSize, i18n.Vietnamese, desktest.LightTheme, func(b harness) { b.UI.openLog() })
	suite.Screenshot(t, "machine-log-phone-en-dark", fakeWithProblems, desktest.PhoneWindowSize, i18n.English, desktest.DarkTheme, func(b harness) { b.UI.openLog() })
}

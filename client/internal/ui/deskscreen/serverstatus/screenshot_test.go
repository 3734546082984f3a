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
	suite.Screenshot(t, "machine", fakeWithProblems, desktest.Portrait, i18n.Vietnamese, desktest.Light, nil)
	suite.Screenshot(t, "machine-well", healthyFake, desktest.Portrait, i18n.Vietnamese, desktest.Light, nil)
	suite.Screenshot(t, "machine-unfolded", fakeWithProblems, desktest.Portrait, i18n.Vietnamese, desktest.Light, func(b harness) { b.UI.showPassedChecks = true; b.Host.Refresh() })
	suite.Screenshot(t, "machine-phone-en-dark", fakeWithProblems, desktest.Phone, i18n.English, desktest.Dark, nil)
	suite.Screenshot(t, "machine-200", fakeWithProblems, desktest.Wide, i18n.Vietnamese, desktest.LargeText, nil)
	suite.Screenshot(t, "machine-away", func() *desktest.Fake {
		r := desktest.NewFake(desktest.DraftView())
		r.Err = device.NewError("network")
		return r
	}, desktest.Portrait, i18n.Vietnamese, desktest.Light, nil)
	suite.Screenshot(t, "machine-checking", fakeWithProblems, desktest.Portrait, i18n.Vietnamese, desktest.Light, func(b harness) { b.UI.health.loaded, b.UI.health.requestPending = false, true; b.Host.Refresh() })
	suite.Screenshot(t, "machine-devices", fakeWithProblems, desktest.Portrait, i18n.Vietnamese, desktest.Light, devices)
	suite.Screenshot(t, "machine-devices-phone-en-dark", fakeWithProblems, desktest.Phone, i18n.English, desktest.Dark, devices)
	suite.Screenshot(t, "machine-device", fakeWithProblems, desktest.Portrait, i18n.Vietnamese, desktest.Light, openDevice("c"))
	suite.Screenshot(t, "machine-device-200", fakeWithProblems, desktest.Wide, i18n.Vietnamese, desktest.LargeText, openDevice("c"))
	suite.Screenshot(t, "machine-log", fakeWithProblems, desktest.Portrait, i18n.Vietnamese, desktest.Light, func(b harness) { b.UI.openLog() })
	suite.Screenshot(t, "machine-log-phone-en-dark", fakeWithProblems, desktest.Phone, i18n.English, desktest.Dark, func(b harness) { b.UI.openLog() })
}

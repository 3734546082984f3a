package deskscreen

import (
	"testing"

	"phonghop/client/internal/ui/deskscreen/desktest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/uitest"
)

func TestScreenshots(t *testing.T) {
	uitest.RequireScreenshots(t)
	homeSuite.TakeScreenshot(t, "home", desktest.FakeWithDraftMeeting, desktest.WideWindowSize, i18n.Vietnamese, desktest.LightTheme, nil)
	homeSuite.TakeScreenshot(t, "home-phone-en", desktest.FakeWithDraftMeeting, desktest.PhoneWindowSize, i18n.English, desktest.LightTheme, nil)
	show := func(key string) func(harness) { return func(b harness) { uitest.TapText(b.Canvas, i18n.T(key)) } }
	homeSuite.TakeScreenshot(t, "home-week", desktest.FakeWithDraftMeeting, desktest.WideWindowSize, i18n.Vietnamese, desktest.LightTheme, show("schedule.week"))
	homeSuite.TakeScreenshot(t, "home-month-dark", desktest.FakeWithDraftMeeting, desktest.WideWindowSize, i18n.Vietnamese, desktest.DarkTheme, show("schedule.month"))
	homeSuite.TakeScreenshot(t, "home-month-phone-en", desktest.FakeWithDraftMeeting, desktest.PhoneWindowSize, i18n.English, desktest.LightTheme, show("schedule.month"))
	homeSuite.TakeScreenshot(t, "home-upkeep", desktest.FakeWithDraftMeeting, desktest.WideWindowSize, i18n.Vietnamese, desktest.LightTheme, showMaintenanceAlerts)
	homeSuite.TakeScreenshot(t, "home-recovery-phone", desktest.FakeWithDraftMeeting, desktest.PhoneWindowSize, i18n.Vietnamese, desktest.LightTheme, showRecoverySheetAlert)
	homeSuite.TakeScreenshot(t, "home-upkeep-phone-en-dark", desktest.FakeWithDraftMeeting, desktest.PhoneWindowSize, i18n.English, desktest.DarkTheme, showMaintenanceAlerts)
	homeSuite.TakeScreenshot(t, "copy-list-en", desktest.FakeWithDraftMeeting, desktest.PortraitWindowSize, i18n.English, desktest.LightTheme, func(b harness) { b.UI.openCopySourceList() })
}

func TestPagesFitSmallPhone(t *testing.T) {
	homeSuite.AssertFitsPhone(t, map[string]func(harness){
		"home": nil,
	})
}

func TestExtremeContentIsNotClipped(t *testing.T) {
	homeSuite.AssertNotClipped(t, map[string]func(harness){
		"home": nil,
	})
}

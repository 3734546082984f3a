package deskscreen

import (
	"testing"

	"phonghop/client/internal/ui/deskscreen/desktest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/uitest"
)

func TestScreenshots(t *testing.T) {
	uitest.RequireScreenshots(t)
	homeSuite.Screenshot(t, "home", desktest.DraftFake, desktest.Wide, i18n.Vietnamese, desktest.Light, nil)
	homeSuite.Screenshot(t, "home-phone-en", desktest.DraftFake, desktest.Phone, i18n.English, desktest.Light, nil)
	homeSuite.Screenshot(t, "home-upkeep", desktest.DraftFake, desktest.Wide, i18n.Vietnamese, desktest.Light, showMaintenanceAlerts)
	homeSuite.Screenshot(t, "home-recovery-phone", desktest.DraftFake, desktest.Phone, i18n.Vietnamese, desktest.Light, showRecoverySheetAlert)
	homeSuite.Screenshot(t, "home-upkeep-phone-en-dark", desktest.DraftFake, desktest.Phone, i18n.English, desktest.Dark, showMaintenanceAlerts)
	homeSuite.Screenshot(t, "copy-list-en", desktest.DraftFake, desktest.Portrait, i18n.English, desktest.Light, func(b harness) { b.UI.openCopySourceList() })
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

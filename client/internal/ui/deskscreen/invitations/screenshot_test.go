package invitations

import (
	"testing"

	"phonghop/client/internal/ui/deskscreen/desktest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/uitest"
)

func TestScreenshots(t *testing.T) {
	uitest.RequireScreenshots(t)
	suite.TakeScreenshot(t, "letters", desktest.FakeFactoryForView(desktest.ViewWithInvitationReplies), desktest.PortraitWindowSize, i18n.Vietnamese, desktest.LightTheme, showEmailPage)
	suite.TakeScreenshot(t, "letters-phone-en-dark", desktest.FakeFactoryForView(desktest.ViewWithInvitationReplies), desktest.PhoneWindowSize, i18n.English, desktest.DarkTheme, showEmailPage)
	suite.TakeScreenshot(t, "letter", desktest.FakeFactoryForView(desktest.ViewWithInvitationReplies), desktest.PortraitWindowSize, i18n.Vietnamese, desktest.LightTheme, func(b harness) { showEmailPage(b); b.UI.openInviteeDeliveryStatus("ha") })
	suite.TakeScreenshot(t, "letters-away-200", desktest.FakeFactoryForView(desktest.ViewWithInvitationReplies), desktest.WideWindowSize, i18n.Vietnamese, desktest.LargeTextTheme, showMailServerDown)
	suite.TakeScreenshot(t, "invitation", desktest.FakeWithDraftMeeting, desktest.WideWindowSize, i18n.Vietnamese, desktest.LightTheme, func(b harness) { b.UI.openText() })
	suite.TakeScreenshot(t, "invitation-phone-200", desktest.FakeWithDraftMeeting, desktest.PhoneWindowSize, i18n.Vietnamese, desktest.LargeTextTheme, func(b harness) { b.UI.openText() })
	suite.TakeScreenshot(t, "invitation-offline-phone-200", desktest.FakeWithDraftMeeting, desktest.PhoneWindowSize, i18n.Vietnamese, desktest.LargeTextTheme, showInvitationOffline)
	suite.TakeScreenshot(t, "invitation-phone-en", desktest.FakeWithDraftMeeting, desktest.PhoneWindowSize, i18n.English, desktest.LightTheme, func(b harness) { b.UI.openText() })
}

package invitations

import (
	"testing"

	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/uitest"
)

func TestScreenshots(t *testing.T) {
	uitest.RequireScreenshots(t)
	suite.TakeScreenshot(
		t,
		"letters",
		desktest.FakeFactoryForView(desktest.ViewWithInvitationReplies),
		desktest.PortraitWindowSize,
		i18n.Vietnamese,
		desktest.LightTheme,
		showEmailPage,
	)

	suite.TakeScreenshot(
		t,
		"letters-phone-en-dark",
		desktest.FakeFactoryForView(desktest.ViewWithInvitationReplies),
		desktest.PhoneWindowSize,
		i18n.English,
		desktest.DarkTheme,
		showEmailPage,
	)

	suite.TakeScreenshot(
		t,
		"letter",
		desktest.FakeFactoryForView(desktest.ViewWithInvitationReplies),
		desktest.PortraitWindowSize,
		i18n.Vietnamese,
		desktest.LightTheme,
		func(b harness) {
			showEmailPage(b)
			b.UI.openInviteeDeliveryStatus("ha")
		},
	)

	suite.TakeScreenshot(
		t,
		"letters-away-200",
		desktest.FakeFactoryForView(desktest.ViewWithInvitationReplies),
		desktest.WideWindowSize,
		i18n.Vietnamese,
		desktest.LargeTextTheme,
		showMailServerDown,
	)
}

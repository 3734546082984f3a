package invitations

import (
	"testing"

	"phonghop/client/internal/ui/deskscreen/desktest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/uitest"
)

func TestScreenshots(t *testing.T) {
	uitest.RequireScreenshots(t)
	suite.Screenshot(t, "letters", desktest.FakeWith(desktest.RepliedView), desktest.Portrait, i18n.Vietnamese, desktest.Light, showEmailPage)
	suite.Screenshot(t, "letters-phone-en-dark", desktest.FakeWith(desktest.RepliedView), desktest.Phone, i18n.English, desktest.Dark, showEmailPage)
	suite.Screenshot(t, "letter", desktest.FakeWith(desktest.RepliedView), desktest.Portrait, i18n.Vietnamese, desktest.Light, func(b harness) { showEmailPage(b); b.UI.openPerson("ha") })
	suite.Screenshot(t, "letters-away-200", desktest.FakeWith(desktest.RepliedView), desktest.Wide, i18n.Vietnamese, desktest.LargeText, showMailServerDown)
	suite.Screenshot(t, "invitation", desktest.DraftFake, desktest.Wide, i18n.Vietnamese, desktest.Light, func(b harness) { b.UI.OpenInvitationText() })
	suite.Screenshot(t, "invitation-phone-200", desktest.DraftFake, desktest.Phone, i18n.Vietnamese, desktest.LargeText, func(b harness) { b.UI.OpenInvitationText() })
	suite.Screenshot(t, "invitation-offline-phone-200", desktest.DraftFake, desktest.Phone, i18n.Vietnamese, desktest.LargeText, showInvitationOffline)
	suite.Screenshot(t, "invitation-phone-en", desktest.DraftFake, desktest.Phone, i18n.English, desktest.Light, func(b harness) { b.UI.OpenInvitationText() })
}

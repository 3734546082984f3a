package invitations

import (
	"testing"

	"phonghop/client/internal/ui/deskscreen/desktest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/uitest"
)

func TestScreenshots(t *testing.T) {
	uitest.RequireScreenshots(t)
	suite.Screenshot(t, "letters", desktest.With(desktest.RepliedView), desktest.Upright, i18n.Vietnamese, desktest.Light, showEmailPage)
	suite.Screenshot(t, "letters-phone-en-dark", desktest.With(desktest.RepliedView), desktest.Phone, i18n.English, desktest.Dark, showEmailPage)
	suite.Screenshot(t, "letter", desktest.With(desktest.RepliedView), desktest.Upright, i18n.Vietnamese, desktest.Light, func(b harness) { showEmailPage(b); b.UI.openPerson("ha") })
	suite.Screenshot(t, "letters-away-200", desktest.With(desktest.RepliedView), desktest.Wide, i18n.Vietnamese, desktest.Large, showMailServerDown)
	suite.Screenshot(t, "invitation", desktest.DraftFake, desktest.Wide, i18n.Vietnamese, desktest.Light, func(b harness) { b.UI.OpenText() })
	suite.Screenshot(t, "invitation-phone-en", desktest.DraftFake, desktest.Phone, i18n.English, desktest.Light, func(b harness) { b.UI.OpenText() })
}

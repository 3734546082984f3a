package signinscreen

import (
	"testing"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/protocol"
)

func fakeWithProvider(kind string) func() *screentest.Fake {
	return func() *screentest.Fake {
		f := &screentest.Fake{CurrentSignInStage: device.StageSignIn, SignInView: screentest.SampleSignIn()}
		f.SignInView.LastSignedInPerson = "hoa"
		f.SignInView.Identity.Kind = kind
		return f
	}
}

func chooseOfficeAccount(s *screentest.Harness) { s.Tap(i18n.T("identity.title")) }

func TestOfficePasswordIsSentAsTyped(t *testing.T) { // [G20]
	f := fakeWithProvider(protocol.IdentityLDAP)()
	s := screentest.New(t, f, screentest.VietnameseOptions(1), screentest.TabletSize)
	if !s.ShowsText(i18n.T("signin.pin_prompt")) {
		t.Fatal("the PIN pad is not the default")
	}

	chooseOfficeAccount(s)
	field := s.TopView().(*signInPage).office.field
	field.SetText(" Ma\u0302t-1")
	s.Tap(i18n.T("signin.enter"))
	s.ExpectCommands("office sign-in hoa  Ma\u0302t-1 true")
	f.SignInView.ErrorCode = protocol.CodeWrongPIN
	s.Update()
	if !s.ShowsText(i18n.T("identity.wrong_password")) || field.Text() != "" {
		t.Error("a wrong password is not explained, or stays in the field")
	}

	f.SignInView.ErrorCode = protocol.CodeProviderUnavailable
	s.Update()
	if !s.ShowsText(i18n.Refusal(protocol.CodeProviderUnavailable)) {
		t.Error("an outage is not explained")
	}
}

func TestOfficeAccountNeedsAKnownProvider(t *testing.T) { // [G20]
	for _, kind := range []string{"", "saml"} {
		s := screentest.New(t, fakeWithProvider(kind)(), screentest.VietnameseOptions(1), screentest.TabletSize)
		if s.ShowsText(i18n.T("identity.title")) {
			t.Errorf("the office account is offered for the provider %q", kind)
		}
	}
}

package signscreen

import (
	"bytes"
	"io"
	"testing"
	"testing/synctest"
	"time"

	"fyne.io/fyne/v2"

	"phonghop/client/internal/core/device"
	"phonghop/client/internal/core/session"
	"phonghop/client/internal/feature/desk"
	"phonghop/client/internal/feature/official/signing"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/kit/theme"
	"phonghop/client/internal/ui/kit/widget"
	"phonghop/client/internal/ui/shell"
	"phonghop/client/internal/ui/uitest/screentest"
	"phonghop/shared/domain/official"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
	"phonghop/test/signtest"
)

var (
	expiry           = time.Date(2029, 6, 15, 12, 0, 0, 0, time.UTC)
	chairCertificate = signing.Certificate{
		Fingerprint: "hung",
		Subject:     "Nguyễn Văn Hùng",
		Issuer:      "CA phục vụ các cơ quan Nhà nước",
		NotAfter:    expiry,
	}
	officeCertificate = signing.Certificate{
		Fingerprint: "office",
		Subject:     "Ủy ban nhân dân xã Tân Minh",
		Issuer:      "CA phục vụ các cơ quan Nhà nước",
		NotAfter:    expiry,
	}
	desktopSize = fyne.NewSize(1024, 768)
)

func desktop(remembered signing.Choice, plugged ...signing.Certificate) func() *screentest.Fake {
	return func() *screentest.Fake {
		f := screentest.SignedInFake()
		f.AvailableSigningMethods = []signing.Method{signing.Token, signing.KeyFile, signing.SignService}
		f.RememberedChoice = remembered
		f.TokenCertificates = plugged
		f.Official.User = "hung"
		f.Official.Roster.People = map[roster.PersonID]roster.Person{"hung": {Name: chairCertificate.Subject}}
		return f
	}
}

func browser() *screentest.Fake {
	f := screentest.SignedInFake()
	f.AvailableSigningMethods = []signing.Method{signing.SignService}
	return f
}

var chairChoice = signing.Choice{Method: signing.Token, Certificate: chairCertificate, Image: signtest.SignatureImage()}

func openAs(role official.SignerRole) func(*screentest.Harness) {
	return func(s *screentest.Harness) {
		screentest.ScreensOf[*Area](s).Open(
			signing.Document{SigningTarget: protocol.SigningTarget{Version: 1, Hash: "abc", Role: role}},
			"Biên bản",
			nil,
		)
		s.RunQueuedWork()
	}
}

func start(t *testing.T, fake func() *screentest.Fake) *screentest.Harness {
	s := screentest.New(t, fake(), screentest.VietnameseOptions(1), desktopSize)
	openAs(official.ChairSigner)(s)
	s.Fake.RecordedCommands = nil
	return s
}

func enterSecret(s *screentest.Harness, secret string) {
	s.TypeText(secret)
	s.Window.Canvas().Focused().TypedKey(&fyne.KeyEvent{Name: fyne.KeyReturn})
}

func finish(s *screentest.Harness, err error) {
	s.Fake.FinishSigning(err)
	s.RunQueuedWork()
}

func isOpen(s *screentest.Harness) bool {
	_, open := s.TopView().(*signPage)
	return open
}

func TestReturningSignerOnlyTypesThePIN(t *testing.T) {
	s := start(t, desktop(chairChoice, officeCertificate, chairCertificate))
	enterSecret(s, "1234")
	s.Tap(i18n.T("sign.busy"))
	s.ExpectCommands(`sign abc as chair with token hung, secret "1234", image true`)
	finish(s, nil)
	if isOpen(s) {
		t.Error("the page is still open")
	}
}

func TestFailuresAreExplainedAndClearThePIN(t *testing.T) {
	s := start(t, desktop(chairChoice, chairCertificate))
	for _, code := range []string{
		signing.CodeWrongPIN, signing.CodeLastPINTry, signing.CodePINLocked, signing.CodeNoToken,
		signing.CodeTokenRemoved, signing.CodeTokenFailed,
		signing.CodeWrongPassword, signing.CodeBadKeyFile, signing.CodeSignServiceMissing,
		protocol.CodeCertificateExpired, protocol.CodeSigningOutdated,
	} {
		enterSecret(s, "1234")
		s.ExpectCommands(`sign abc as chair with token hung, secret "1234", image true`)
		finish(s, device.NewError(code))
		if !isOpen(s) || !i18n.HasTranslation("refusal."+code) || !s.ShowsText(i18n.Refusal(code)) {
			t.Errorf("%s is not explained", code)
		}
	}

	enterSecret(s, "")
	s.ExpectCommands()
}

func TestOnlyAnUnambiguousCertificateIsSelected(t *testing.T) {
	namesake := signing.Certificate{Fingerprint: "namesake", Subject: "NGUYEN VAN HUNG", NotAfter: expiry}
	expired := signing.Certificate{Fingerprint: "expired", Subject: chairCertificate.Subject, NotAfter: expiry.AddDate(-10, 0, 0)}
	signsWithOwn := []any{`sign abc as chair with token hung, secret "1", image false`}
	for name, c := range map[string]struct {
		fake func() *screentest.Fake
		want []any
	}{
		"one token":           {desktop(signing.Choice{}, chairCertificate), signsWithOwn},
		"two tokens":          {desktop(signing.Choice{}, officeCertificate, chairCertificate), signsWithOwn},
		"renewed certificate": {desktop(signing.Choice{}, expired, chairCertificate), signsWithOwn},
		"two with the name":   {desktop(signing.Choice{}, chairCertificate, namesake), nil},
		"none with the name":  {desktop(signing.Choice{}, officeCertificate), nil},
		"only another's token": {
			desktop(chairChoice, officeCertificate),
			[]any{`sign abc as chair with token hung, secret "1", image true`},
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := start(t, c.fake)
			enterSecret(s, "1")
			s.ExpectCommands(c.want...)
		})
	}
}

func TestFirstSignatureWithKeyFileAndImage(t *testing.T) {
	s := start(t, desktop(signing.Choice{Method: signing.KeyFile}))
	screentest.ScreensOf[*Area](s).PickKeyFile = func(onChosen func(string)) { onChosen("/keys/hung.p12") }
	s.Options.PickFiles = func(_ bool, onChosen func([]desk.File)) {
		onChosen([]desk.File{{Open: func() (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(chairChoice.Image)), nil }}})
	}
	s.Tap(i18n.T("sign.choose_file"))
	s.Tap(i18n.T("sign.choose_image"))
	s.RunQueuedWork()
	enterSecret(s, "mật khẩu")
	s.ExpectCommands(`sign abc as chair with file /keys/hung.p12, secret "mật khẩu", image true`)
}

func TestSignServiceShowsItsMessageAndStopsWhenThePageCloses(t *testing.T) {
	s := start(t, browser)
	s.Tap(i18n.T("sign.sign"))
	finish(s, &session.Error{Code: signing.CodeSignServiceFailed, Detail: "Người dùng hủy"})
	if !s.ShowsText("Người dùng hủy") {
		t.Error("the program's message is not shown")
	}

	s.Fake.RecordedCommands = nil
	s.Tap(i18n.T("sign.sign"))
	s.Pop()
	s.ExpectCommands(`sign abc as chair with service , secret "", image false`, "stop signing")
}

func TestScreenshots(t *testing.T) { screentest.AssertScreenshots(t, screenCases()) }

func TestNoScreenIsClipped(t *testing.T) { screentest.AssertNotClipped(t, screenCases()) }

func screenCases() []screentest.Case {
	wrongPIN := func(s *screentest.Harness) {
		openAs(official.Seal)(s)
		enterSecret(s, "1")
		finish(s, device.NewError(signing.CodeWrongPIN))
	}

	sealChoice := signing.Choice{Method: signing.Token, Certificate: officeCertificate, Image: signtest.SignatureImage()}
	largeText := shell.Options{Preferences: shell.Preferences{Language: i18n.Vietnamese, Scale: 2}}
	return []screentest.Case{
		{"sign-token", desktop(chairChoice, chairCertificate), screentest.VietnameseOptions(1), desktopSize, openAs(official.ChairSigner)},
		{"bindings-phone", withBindings, screentest.VietnameseOptions(1), screentest.PhoneSize, openBindings},
		{"sign-no-token", desktop(signing.Choice{}), screentest.VietnameseOptions(1), desktopSize, openAs(official.SecretarySigner)},
		{
			"seal-wrong-pin-en",
			desktop(sealChoice, chairCertificate, officeCertificate),
			screentest.EnglishOptions(theme.Dark),
			desktopSize,
			wrongPIN,
		},
		{
			"sign-file-200",
			desktop(signing.Choice{Method: signing.KeyFile, FilePath: "/keys/hung.p12"}),
			largeText,
			desktopSize,
			openAs(official.ChairSigner),
		},
		{"sign-service-phone", browser, screentest.VietnameseOptions(1), screentest.PhoneSize, openAs(official.ChairSigner)},
	}
}

func withBindings() *screentest.Fake {
	f := desktop(chairChoice, chairCertificate)()
	f.Bindings.Bindings = []protocol.Binding{
		{
			Certificate: roster.Certificate{Fingerprint: "5e01", Subject: "Nguyễn Văn Hưng", Person: "hung", Day: "2026-11-02"},
			HolderName:  "Nguyễn Văn Hùng",
			ByName:      "Nguyễn Văn Hùng",
			Proposed:    true,
			Own:         true,
		},
		{
			Certificate: roster.Certificate{Fingerprint: "a7c2", Subject: "UBND xã", Unit: "committee", Day: "2026-07-01"},
			HolderName:  "UBND xã Tân Minh",
			ByName:      "Trần Thu Vân",
		},
	}

	return f
}

func openBindings(s *screentest.Harness) {
	screentest.ScreensOf[*Area](s).OpenBindings()
	s.RunQueuedWork()
}

func TestFirstSignatureAsksForTheBindingAndSignsAgain(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const signs = `sign abc as chair with token hung, secret "1", image true`
		s := start(t, withBindings)
		enterSecret(s, "1")
		finish(s, device.NewError(protocol.CodeCertificateUnbound))
		s.ExpectCommands(signs)
		if !s.DialogShowsText(i18n.T("bindings.name_differs")) {
			t.Error("no warning that Hưng is not Hùng")
		}
		if s.ShowsText(i18n.T("refusal.certificate_unbound")) {
			t.Error("a normal first signature shows an error")
		}

		time.Sleep(2 * widget.DoubleTapGuardDelay)
		s.TapDialogButton(i18n.T("bindings.confirm"))
		s.RunQueuedWork()
		s.ExpectCommands("PUT /v1/signing-certificates {Fingerprint:5e01 Subject:Nguyễn Văn Hưng Person:hung}", signs)
	})
}

func TestCertificateThatSomebodyElseMustConfirmIsRefused(t *testing.T) {
	s := start(t, desktop(chairChoice, chairCertificate))
	enterSecret(s, "1")
	finish(s, device.NewError(protocol.CodeCertificateUnbound))
	if !s.ShowsText(i18n.T("refusal.certificate_unbound")) {
		t.Error("the signer is not told who confirms the certificate")
	}
}

func TestRevokeABinding(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := start(t, withBindings)
		openBindings(s)
		s.Tap(i18n.T("bindings.revoke"))
		time.Sleep(2 * widget.DoubleTapGuardDelay)
		s.TapDialogButton(i18n.T("bindings.revoke"))
		s.ExpectCommands("PUT /v1/signing-certificates {Fingerprint:a7c2 Subject:UBND xã Unit:committee Revoked:true}")
	})
}

func TestSigningOnPaperClosesThePage(t *testing.T) {
	s := screentest.New(t, browser(), screentest.VietnameseOptions(1), desktopSize)
	isOnPaper := false
	screentest.ScreensOf[*Area](s).Open(signing.Document{}, "Biên bản", func() { isOnPaper = true })
	s.Tap(i18n.T("issuing.sign_on_paper"))
	if _, stays := s.TopView().(*signPage); stays || !isOnPaper {
		t.Errorf("the page stays: %t; on paper: %t", stays, isOnPaper)
	}
}

type councilSigning struct{ SigningService }

func (councilSigning) IsOtherUnitsSeal(c signing.Certificate, _ signing.Document) bool {
	return c.Fingerprint == officeCertificate.Fingerprint
}

func TestAnotherUnitsSealImageIsNotReused(t *testing.T) {
	last := signing.Choice{Method: signing.Token, Certificate: officeCertificate, Image: signtest.SignatureImage()}
	council := signing.Certificate{Fingerprint: "council", Subject: "HĐND xã Tân Minh", NotAfter: expiry}
	s := screentest.New(t, desktop(last, council)(), screentest.VietnameseOptions(1), desktopSize)
	screentest.ScreensOf[*Area](s).Signing = councilSigning{s.Fake}
	openAs(official.Seal)(s)
	s.Fake.RecordedCommands = nil
	enterSecret(s, "1")
	s.ExpectCommands(`sign abc as seal with token council, secret "1", image false`)
}

package serverstatus

import (
	"slices"
	"strings"
	"testing"

	"phonghop/client/internal/core/session"
	"phonghop/client/internal/ui/desk/desktest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/client/internal/ui/uitest"
	"phonghop/shared/protocol"
)

var sampleCertificate = strings.Repeat("9f86d081", 8)

func showMailPage(b harness) {
	b.Fake.Mail = protocol.MailSettings{Host: "mail.hailam.gov.vn", Port: 587, From: "vp@hailam.gov.vn", User: "vp"}
	showMail(b)
}

func showMailForm(b harness) {
	showMailPage(b)
	Mail(b.Host).Actions().Buttons[0].Run()
}

func showUntrustedMailServer(b harness) {
	b.Fake.MailTest = protocol.MailTestResult{
		Code:        protocol.MailCertificateUntrusted,
		ServerReply: "x509: certificate signed by unknown authority",
		Certificate: sampleCertificate,
	}

	showMailPage(b)
	uitest.TapText(b.Canvas, i18n.T("mail.test"))
	b.TextFieldAt(0).SetText(b.TextFieldAt(0).Text() + "vp@hailam.gov.vn")
	b.TextFieldAt(0).OnSubmitted("")
	b.Fake.PendingCallbacks[0](nil)
}

func TestSetUpMailServer(t *testing.T) {
	r := fakeWithHealthyServer()
	suite.RunWithFake(t, r, desktest.PortraitWindowSize, func(b harness) {
		showMail(b)
		b.PressButton(i18n.T("mail.set_up"))
		for i, text := range []string{"mail hailam", "465", "vp@hailam.gov.vn", "vp", " secret"} {
			b.TextFieldAt(i).SetText(text)
		}

		b.PressButton(i18n.T("common.save"))
		r.PendingCallbacks[0](&session.Error{Code: protocol.CodeInvalid, Detail: "host"})
		if !b.ShowsText(i18n.T("mail.bad_host")) {
			t.Error("the invalid field is not named")
		}

		b.TextFieldAt(0).SetText("mail.hailam.gov.vn")
		b.PressButton(i18n.T("common.save"))
		r.PendingCallbacks[1](nil)
		b.AssertCalls("PUT /v1/mail {Host:mail hailam Port:465 From:vp@hailam.gov.vn User:vp Password: secret}",
			"PUT /v1/mail {Host:mail.hailam.gov.vn Port:465 From:vp@hailam.gov.vn User:vp Password: secret}")
		if !b.ShowsText("mail.hailam.gov.vn:465") {
			t.Error("the saved settings are not shown")
		}

		b.PressButton(i18n.T("mail.test"))
		b.TextFieldAt(0).SetText("an@example.vn")
		b.PressButton(i18n.T("mail.test"))
		r.PendingCallbacks[2](nil)
		if !b.ShowsText(i18n.T("mail.test_sent", "an@example.vn")) {
			t.Error("the result of the test is not shown")
		}
	})
}

func TestTrustMailCertificateAndTestAgain(t *testing.T) {
	r := fakeWithHealthyServer()
	suite.RunWithFake(t, r, desktest.PortraitWindowSize, func(b harness) {
		showUntrustedMailServer(b)
		b.PressButton(i18n.T("mail.trust"))
		r.MailTest = protocol.MailTestResult{}
		r.PendingCallbacks[1](nil)
		r.PendingCallbacks[2](nil)
		b.AssertCalls("POST /v1/mail/test {To:vp@hailam.gov.vn}",
			"PUT /v1/mail {Host:mail.hailam.gov.vn Port:587 From:vp@hailam.gov.vn User:vp Certificate:"+sampleCertificate+"}",
			"POST /v1/mail/test {To:vp@hailam.gov.vn}")
		if !b.ShowsText(i18n.T("mail.test_sent", "vp@hailam.gov.vn")) {
			t.Error("the success is not shown")
		}
	})
}

func TestFixedMailSettingsCanOnlyBeTested(t *testing.T) {
	r := fakeWithHealthyServer()
	r.Mail = protocol.MailSettings{Host: "mail.hailam.gov.vn", Port: 25, Fixed: true}
	suite.RunWithFake(t, r, desktest.PortraitWindowSize, func(b harness) {
		showMail(b)
		labels := desktest.ButtonLabels(b.Canvas)
		if slices.Contains(labels, i18n.T("mail.edit")) || !slices.Contains(labels, i18n.T("mail.test")) {
			t.Errorf("buttons: %q", labels)
		}
	})
}

func TestMailPagesFitPhone(t *testing.T) {
	suite.AssertFitsPhone(t, map[string]func(harness){"form": showMailForm, "untrusted": showUntrustedMailServer})
}

func TestMailScreenshots(t *testing.T) {
	uitest.RequireScreenshots(t)
	suite.TakeScreenshot(t, "mail-form", fakeWithHealthyServer, desktest.WideWindowSize, i18n.Vietnamese, desktest.LightTheme, showMailForm)
	suite.TakeScreenshot(
		t, "mail-untrusted-phone-dark", fakeWithHealthyServer, desktest.PhoneWindowSize, i18n.Vietnamese,
		desktest.DarkTheme, showUntrustedMailServer,
	)
	suite.TakeScreenshot(
		t, "mail-en-200", fakeWithHealthyServer, desktest.WideWindowSize, i18n.English, desktest.LargeTextTheme,
		showMailPage,
	)
}

func TestMailPageSaysWhyEmailsWait(t *testing.T) {
	r := fakeWithHealthyServer()
	r.Mail = protocol.MailSettings{Host: "mail.hailam.gov.vn", Port: 25, Failure: protocol.MailNoServer}
	suite.RunWithFake(t, r, desktest.PortraitWindowSize, func(b harness) {
		showMail(b)
		if !b.ShowsText(i18n.T("mail.waiting") + " " + i18n.T("mail.failure.no_server")) {
			t.Error("the failure is not shown")
		}
	})
}

package serverstatus_test

import (
	"bytes"
	"io"
	"net/http"
	"strings"
	"testing"

	"phonghop/client/internal/ui/app/apptest"
	"phonghop/client/internal/ui/kit/i18n"
	"phonghop/shared/protocol"
)

var (
	sampleMail = protocol.MailSettings{Host: "mail.hailam.gov.vn", Port: 587, From: "vp@hailam.gov.vn", User: "vp", Password: "secret"}

	untrustedServer = protocol.MailTestResult{
		Code:        protocol.MailCertificateUntrusted,
		ServerReply: "x509: certificate signed by unknown authority",
		Certificate: strings.Repeat("9f86d081", 8),
	}
)

// withoutFixedMail restarts the server without a mail server in its configuration. The mail server that an administrator then enters
// is another system, so the result of a test e-mail is given.
func withoutFixedMail(r *apptest.Room, testResult protocol.MailTestResult) {
	r.WithoutMail = true
	r.Stop()
	r.Start()
	r.Intercept(protocol.SendTestMail, apptest.Reply(http.StatusOK, testResult))
}

func sendTestMail(w *apptest.Window, to string) {
	w.TapAction(i18n.T("mail.test"))
	w.Fill(i18n.T("mail.test_to"), to)
	w.Tap(i18n.T("mail.test"))
}

func expectMailSettings(r *apptest.Room, want protocol.MailSettings) {
	r.T.Helper()
	want.Password = "" // never in a response
	if got := apptest.Fetch(r, apptest.Secretary, protocol.GetMailSettings.At()); got != want {
		r.T.Errorf("settings = %+v, want %+v", got, want)
	}
}

func TestSetUpMailServer(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		withoutFixedMail(r, protocol.MailTestResult{})
		w := r.OpenSection("mail")
		w.Tap(i18n.T("mail.set_up"))
		w.Fill(i18n.T("mail.host"), "mail hailam")
		w.Fill(i18n.T("mail.port"), "465")
		w.Fill(i18n.T("mail.from"), "vp@hailam.gov.vn")
		w.Fill(i18n.T("mail.user"), "vp")
		w.Fill(i18n.T("mail.password"), " secret")
		w.Tap(i18n.T("common.save"))
		w.ExpectText(i18n.T("mail.bad_host"))

		var sent bytes.Buffer // no reply has the password
		r.Intercept(protocol.SaveMailSettings, func(reply http.ResponseWriter, request *http.Request) {
			request.Body = io.NopCloser(io.TeeReader(request.Body, &sent))
			r.Handler().ServeHTTP(reply, request)
		})
		w.Fill(i18n.T("mail.host"), "mail.hailam.gov.vn")
		w.Tap(i18n.T("common.save"))
		w.ExpectText("mail.hailam.gov.vn:465")
		expectMailSettings(r, protocol.MailSettings{Host: "mail.hailam.gov.vn", Port: 465, From: "vp@hailam.gov.vn", User: "vp"})
		if !strings.Contains(sent.String(), `" secret"`) {
			r.T.Errorf("the password has lost its space: %s", &sent)
		}

		sendTestMail(w, "an@example.vn")
		w.ExpectText(i18n.T("mail.test_sent", "an@example.vn"))
	})
}

func TestTrustMailCertificateAndTestAgain(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		withoutFixedMail(r, untrustedServer)
		apptest.Fetch(r, apptest.Secretary, protocol.SaveMailSettings.With(sampleMail))
		w := r.OpenSection("mail")
		sendTestMail(w, "vp@hailam.gov.vn")
		w.ExpectText(untrustedServer.ServerReply)

		r.Intercept(protocol.SendTestMail, apptest.Reply(http.StatusOK, protocol.MailTestResult{}))
		w.Tap(i18n.T("mail.trust"))
		w.ExpectText(i18n.T("mail.test_sent", "vp@hailam.gov.vn"))

		want := sampleMail
		want.Certificate = untrustedServer.Certificate
		expectMailSettings(r, want)
	})
}

func TestFixedMailSettingsCanOnlyBeTested(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		w := r.OpenSection("mail")
		w.ExpectText(i18n.T("mail.fixed"))
		if w.Button(i18n.T("mail.edit")) != nil {
			r.T.Error("the settings can be edited")
		}

		sendTestMail(w, "an@example.vn")
		w.ExpectText(i18n.T("mail.test_sent", "an@example.vn"))
		if messages := r.SMTPServer.Messages(); len(messages) != 1 || messages[0].To != "an@example.vn" {
			r.T.Errorf("the mail server has %d messages", len(messages))
		}
	})
}

func TestMailPageSaysWhyEmailsWait(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		apptest.Amend(r, protocol.GetMailSettings, func(s *protocol.MailSettings) { s.Failure = protocol.MailNoServer })
		r.OpenSection("mail").ExpectText(i18n.T("mail.waiting") + " " + i18n.T("mail.failure.no_server"))
	})
}

func TestMailLayouts(t *testing.T) {
	apptest.Run(t, func(r *apptest.Room) {
		withoutFixedMail(r, untrustedServer)
		apptest.Fetch(r, apptest.Secretary, protocol.SaveMailSettings.With(sampleMail))

		w := r.Open(apptest.Secretary)
		checkPage(w, "mail-form", "mail", func() { w.TapAction(i18n.T("mail.edit")) })
		checkPage(w, "mail-untrusted", "mail", func() { sendTestMail(w, "vp@hailam.gov.vn") })
	})
}

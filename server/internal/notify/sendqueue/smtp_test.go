package sendqueue_test

import (
	"context"
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net"
	"net/http/httptest"
	"net/mail"
	"strings"
	"testing"
	"time"

	"phonghop/server/internal/notify/sendqueue"
	"phonghop/server/internal/notify/sendqueue/smtptest"
	"phonghop/shared/protocol"
)

// testTLS returns a server configuration for 127.0.0.1 and the roots that trust it.
func testTLS(t *testing.T) (*tls.Config, *x509.CertPool) {
	t.Helper()
	s := httptest.NewTLSServer(nil)
	defer s.Close()
	roots := x509.NewCertPool()
	roots.AddCert(s.Certificate())
	return &tls.Config{Certificates: s.TLS.Certificates, MinVersion: tls.VersionTLS12}, roots
}

func fingerprintOf(conf *tls.Config) string {
	return fmt.Sprintf("%x", sha256.Sum256(conf.Certificates[0].Certificate[0]))
}

// sendVia sends one e-mail and returns the failure code.
func sendVia(t *testing.T, c *sendqueue.SMTP, server *smtptest.Server) string {
	t.Helper()
	var err error
	if c.Host, c.Port, err = net.SplitHostPort(server.Listen(t)); err != nil {
		t.Fatal(err)
	}

	if server.ImplicitTLS { // implicit TLS is selected by the port number
		address := net.JoinHostPort(c.Host, c.Port)
		c.Port = "465"
		c.Dial = func(ctx context.Context, network, _ string) (net.Conn, error) {
			return new(net.Dialer).DialContext(ctx, network, address)
		}
	}

	conn, err := c.Open(t.Context())
	if err == nil {
		defer conn.Close()
		err = conn.Send(t.Context(), sendqueue.Email{
			ID:   "1@hailam.gov.vn",
			From: mail.Address{Address: "vanphong@hailam.gov.vn"},
			To:   mail.Address{Address: "an@hailam.gov.vn"},
			Date: time.Now(),
			Text: "Kính mời",
		})
	}

	var f *sendqueue.SendFailure
	if errors.As(err, &f) {
		return f.Code
	}
	if err != nil {
		t.Fatal(err)
	}

	return ""
}

func TestSMTPAuth(t *testing.T) {
	conf, roots := testTLS(t)
	for _, c := range []struct {
		name   string
		server *smtptest.Server
		client *sendqueue.SMTP
		want   string
	}{
		{
			"plain",
			&smtptest.Server{TLS: conf, User: "vp", Password: "mật khẩu"},
			&sendqueue.SMTP{User: "vp", Password: "mật khẩu", Roots: roots},
			"",
		},
		{
			"login",
			&smtptest.Server{TLS: conf, User: "vp", Password: "1", OffersOnlyAuthLogin: true},
			&sendqueue.SMTP{User: "vp", Password: "1", Roots: roots},
			"",
		},
		{
			"implicit TLS",
			&smtptest.Server{TLS: conf, ImplicitTLS: true, User: "vp", Password: "1"},
			&sendqueue.SMTP{User: "vp", Password: "1", Roots: roots},
			"",
		},
		{
			"implicit TLS with an untrusted certificate",
			&smtptest.Server{TLS: conf, ImplicitTLS: true},
			&sendqueue.SMTP{},
			protocol.MailCertificateUntrusted,
		},
		{
			"wrong password",
			&smtptest.Server{TLS: conf, User: "vp", Password: "1"},
			&sendqueue.SMTP{User: "vp", Password: "2", Roots: roots},
			protocol.MailSignInFailed,
		},
		{"no password", &smtptest.Server{TLS: conf, User: "vp", Password: "1"}, &sendqueue.SMTP{Roots: roots}, protocol.MailSignInFailed},
		{
			"no encryption",
			&smtptest.Server{User: "vp", Password: "1"},
			&sendqueue.SMTP{User: "vp", Password: "1"},
			protocol.MailNoEncryption,
		},
		{
			"untrusted certificate",
			&smtptest.Server{TLS: conf, User: "vp", Password: "1"},
			&sendqueue.SMTP{User: "vp", Password: "1"},
			protocol.MailCertificateUntrusted,
		},
		{
			"another confirmed certificate",
			&smtptest.Server{TLS: conf, User: "vp", Password: "1"},
			&sendqueue.SMTP{User: "vp", Password: "1", Certificate: strings.Repeat("0", 64)},
			protocol.MailCertificateUntrusted,
		},
		{
			"confirmed certificate",
			&smtptest.Server{TLS: conf, User: "vp", Password: "1"},
			&sendqueue.SMTP{User: "vp", Password: "1", Certificate: fingerprintOf(conf)},
			"",
		},
		{"untrusted certificate without a password", &smtptest.Server{TLS: conf}, &sendqueue.SMTP{}, ""},
		{"local relay without TLS or authentication", &smtptest.Server{}, &sendqueue.SMTP{}, ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			if got := sendVia(t, c.client, c.server); got != c.want {
				t.Errorf("failure code = %q, want %q", got, c.want)
			}
			if c.server.SawPlaintextAuth() {
				t.Error("the password was sent without encryption")
			}
			if delivered := len(c.server.Messages()) == 1; delivered != (c.want == "") {
				t.Errorf("e-mail delivered = %t", delivered)
			}
		})
	}
}

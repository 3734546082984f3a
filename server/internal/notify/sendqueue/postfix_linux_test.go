package sendqueue_test

import (
	"context"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"net"
	"net/mail"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"phonghop/server/internal/notify/sendqueue"
	"phonghop/shared/protocol"
	"phonghop/test/prereq"
)

// postfixServices maps a name to the options of one smtpd service. The clients are not in mynetworks.
var postfixServices = map[string]string{
	"default":    "",
	"relay":      "-o mynetworks=127.0.0.0/8",
	"strict":     "-o smtpd_helo_restrictions=reject_invalid_helo_hostname,reject_non_fqdn_helo_hostname -o smtpd_sender_restrictions=reject_unlisted_sender",
	"submission": "-o smtpd_tls_security_level=encrypt -o smtpd_sasl_auth_enable=yes -o smtpd_recipient_restrictions=permit_sasl_authenticated,reject",
	"smtps":      "-o smtpd_tls_wrappermode=yes -o smtpd_sasl_auth_enable=yes -o smtpd_client_restrictions=permit_sasl_authenticated,reject",
	"plain":      "-o smtpd_tls_security_level=none",
}

const postfixMainCF = `compatibility_level = 3.6
queue_directory = DIR/queue
data_directory = DIR/data
maillog_file_prefixes = DIR
maillog_file = DIR/log
myhostname = mail.hailam.gov.vn
mydestination = hailam.gov.vn
mynetworks = 192.0.2.1
inet_protocols = ipv4
alias_maps =
local_recipient_maps = inline:{an=ok, vanphong=ok}
local_transport = discard
default_transport = discard
message_size_limit = 100000
smtpd_peername_lookup = no
smtpd_relay_restrictions = permit_mynetworks permit_sasl_authenticated defer_unauth_destination
smtpd_tls_chain_files = DIR/tls.pem
smtpd_tls_security_level = may
smtpd_sasl_local_domain = hailam.gov.vn
cyrus_sasl_config_path = DIR/sasl
`

const postfixMasterCF = `cleanup unix n - n - 0 cleanup
qmgr unix n - n 300 1 qmgr
rewrite unix - - n - - trivial-rewrite
bounce unix - - n - 0 bounce
defer unix - - n - 0 bounce
trace unix - - n - 0 bounce
discard unix - - n - - discard
anvil unix - - n - 1 anvil
proxymap unix - - n - - proxymap
tlsmgr unix - - n 1000? 1 tlsmgr
postlog unix-dgram n - n - 1 postlogd
`

// startPostfix starts an instance of Debian's Postfix that discards all e-mail. It returns the instance's folder, in whose
// queue/public each of postfixServices has a socket, and the fingerprint of its self-signed certificate.
func startPostfix(t *testing.T) (dir, certificate string) {
	t.Helper()
	prereq.SkipInQuickTier(t, "Postfix")
	prereq.RequirePrograms(t, "/usr/sbin/postfix", "/usr/sbin/saslpasswd2")
	if os.Geteuid() != 0 {
		prereq.SkipOrFailIfMissing(t, errors.New("root"))
	}

	dir, err := os.MkdirTemp("", "postfix") //nolint:usetesting // the postfix user must be able to enter it
	if err != nil {
		t.Fatal(err)
	}

	conf, _ := testTLS(t)
	key, err := x509.MarshalPKCS8PrivateKey(conf.Certificates[0].PrivateKey)
	if err != nil {
		t.Fatal(err)
	}

	master := postfixMasterCF
	for name, options := range postfixServices {
		master += fmt.Sprintf("%s unix n - n - - smtpd %s\n", name, options)
	}

	for name, content := range map[string]string{
		"main.cf": strings.ReplaceAll(postfixMainCF, "DIR", dir), "master.cf": master,
		"smtpd.conf": "pwcheck_method: auxprop\nauxprop_plugin: sasldb\nmech_list: PLAIN LOGIN\nsasldb_path: " + dir + "/sasl/db\n",
		"tls.pem": string(pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: key})) +
			string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: conf.Certificates[0].Certificate[0]})),
	} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
	}

	shell := func(script string) {
		out, err := exec.CommandContext(context.WithoutCancel(t.Context()), "sh", "-ec", "PATH=$PATH:/usr/sbin; cd $0; "+script, dir).
			CombinedOutput()
		if err != nil {
			log, _ := os.ReadFile(dir + "/log")
			t.Fatalf("%s: %v\n%s%s", script, err, out, log)
		}
	}

	t.Cleanup(func() { shell(`postfix -c $0 stop || true; rm -r $0`) })
	// Postfix waits for configuration files that have just been changed.
	shell(`mkdir queue sasl; mv smtpd.conf sasl; echo secret | saslpasswd2 -p -c -f sasl/db -u hailam.gov.vn vanphong
		chmod -R a+rX .; touch -d '-1 minute' *.cf; postfix -c $0 start`)

	return dir, fingerprintOf(conf)
}

func TestPostfix(t *testing.T) {
	dir, certificate := startPostfix(t)
	const own, inside, outside = "vanphong@hailam.gov.vn", "an@hailam.gov.vn", "khach@example.vn"
	login := sendqueue.SMTP{User: "vanphong", Password: "secret", Certificate: certificate}
	for _, c := range []struct {
		name, service string
		client        sendqueue.SMTP
		from, to      string
		size          int
		want          string // the failure code, followed by "queued" if the e-mail is retried
	}{
		{"own user", "default", sendqueue.SMTP{}, own, inside, 0, ""},
		{"unknown user", "default", sendqueue.SMTP{}, own, "nobody@hailam.gov.vn", 0, protocol.MailNoMailbox},
		{"no relaying", "default", sendqueue.SMTP{}, own, outside, 0, protocol.MailNotPermitted + " queued"},
		{"too large", "default", sendqueue.SMTP{}, own, inside, 200_000, protocol.MailTooLarge},
		{"relaying for the LAN", "relay", sendqueue.SMTP{}, own, outside, 0, ""},
		{"default greeting", "strict", sendqueue.SMTP{}, own, inside, 0, ""},
		{"configured greeting", "strict", sendqueue.SMTP{Greeting: "hop.hailam.gov.vn"}, own, inside, 0, ""},
		{
			"localhost as greeting",
			"strict",
			sendqueue.SMTP{Greeting: "localhost"},
			own,
			inside,
			0,
			protocol.MailGreetingRejected + " queued",
		},
		{"unknown sender", "strict", sendqueue.SMTP{}, "nobody@hailam.gov.vn", inside, 0, protocol.MailSenderRejected + " queued"},
		{"login", "submission", login, own, outside, 0, ""},
		{"no login", "submission", sendqueue.SMTP{}, own, inside, 0, protocol.MailNotPermitted + " queued"},
		{
			"wrong password",
			"submission",
			sendqueue.SMTP{User: "vanphong", Password: "x", Certificate: certificate},
			own,
			inside,
			0,
			protocol.MailSignInFailed + " queued",
		},
		{
			"self-signed certificate",
			"submission",
			sendqueue.SMTP{User: "vanphong", Password: "secret"},
			own,
			inside,
			0,
			protocol.MailCertificateUntrusted + " queued",
		},
		{"login", "smtps", login, own, outside, 0, ""},
		{"no login", "smtps", sendqueue.SMTP{Certificate: certificate}, own, inside, 0, protocol.MailNotPermitted + " queued"},
		{"login", "plain", login, own, inside, 0, protocol.MailNoEncryption + " queued"},
	} {
		t.Run(c.service+" "+c.name, func(t *testing.T) {
			c.client.Host = "mail.hailam.gov.vn"
			c.client.Port = "25"
			if c.service == "smtps" {
				c.client.Port = "465"
			}

			c.client.Dial = func(ctx context.Context, _, _ string) (net.Conn, error) {
				return new(net.Dialer).DialContext(ctx, "unix", dir+"/queue/public/"+c.service)
			}

			conn, err := c.client.Open(t.Context())
			if err == nil {
				defer conn.Close()
				err = conn.Send(t.Context(), sendqueue.Email{
					ID:      "1@hailam.gov.vn",
					From:    mail.Address{Name: "Văn phòng", Address: c.from},
					To:      mail.Address{Address: c.to},
					Date:    time.Now(),
					Subject: "Giấy mời",
					Text:    "Kính mời" + strings.Repeat(" họp", c.size/4),
				})
			}

			got := ""
			if f, failed := errors.AsType[*sendqueue.SendFailure](err); failed {
				got = f.Code + map[bool]string{true: " queued"}[f.Temporary]
			}
			if got != c.want {
				t.Errorf("got %q (%v), want %q", got, err, c.want)
			}
		})
	}
}

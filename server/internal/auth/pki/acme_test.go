package pki

import (
	"crypto/tls"
	"encoding/base64"
	"encoding/pem"
	"io"
	"log"
	"log/slog"
	"net"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"github.com/letsencrypt/pebble/v2/ca"
	"github.com/letsencrypt/pebble/v2/db"
	"github.com/letsencrypt/pebble/v2/va"
	"github.com/letsencrypt/pebble/v2/wfe"
	"github.com/miekg/dns"

	"phonghop/shared/keypin"
)

// startLoopbackDNS starts a DNS server that resolves every name to this machine.
func startLoopbackDNS(t *testing.T) string {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}

	s := &dns.Server{Listener: l, Handler: dns.HandlerFunc(func(w dns.ResponseWriter, q *dns.Msg) {
		m := new(dns.Msg).SetReply(q)
		if q.Question[0].Qtype == dns.TypeA {
			m.Answer = append(m.Answer, &dns.A{
				Hdr: dns.RR_Header{Name: q.Question[0].Name, Rrtype: dns.TypeA, Class: dns.ClassINET},
				A:   net.IPv4(127, 0, 0, 1),
			})
		}
		_ = w.WriteMsg(m)
	})}

	go func() { _ = s.ActivateAndServe() }()
	t.Cleanup(func() { _ = s.Shutdown() })
	return l.Addr().String()
}

func portOf(l net.Listener) int {
	if a, ok := l.Addr().(*net.TCPAddr); ok {
		return a.Port
	}
	return 0
}

// Both challenge types, tls-alpn-01 and http-01, obtain a certificate. Native clients still get the room's own
// certificate.
func TestACMECertificate(t *testing.T) {
	t.Setenv("PEBBLE_VA_NOSLEEP", "1")
	t.Setenv("PEBBLE_WFE_NONCEREJECT", "0")
	t.Setenv("PEBBLE_AUTHZREUSE", "0")
	const name, account, secret = "phonghop.hailam.test", "room-1", "zWNDZM6eQGHWpSRTPal5eIUYFTu7EajVIoguysqZ9wG44nMEtx3MUAsUDkMTQ12W"

	key, err := base64.RawURLEncoding.DecodeString(secret)
	if err != nil {
		t.Fatal(err)
	}

	for _, challenge := range []string{"TLS", "HTTP"} {
		dir := t.TempDir()
		a := openTestAuthority(t, dir, time.Now(), "127.0.0.1")
		discardLog := log.New(io.Discard, "", 0)

		store := db.NewMemoryStore()
		if err := store.AddExternalAccountKeyByID(account, secret); err != nil {
			t.Fatal(err)
		}

		room, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			t.Fatal(err)
		}

		var challengeHandler http.Handler
		plain := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			r.Host = name // on port 80, which tests cannot use, Host has no port
			challengeHandler.ServeHTTP(w, r)
		}))
		defer plain.Close()

		tlsPort := portOf(room)
		if challenge == "HTTP" {
			tlsPort = portOf(plain.Listener) // a port without TLS
		}

		pebbleCA := ca.New(discardLog, store, "", "ecdsa", 0, 1, map[string]ca.Profile{"default": {ValidityPeriod: 86400 * 90}})
		frontEnd := wfe.New(
			discardLog,
			store,
			va.New(discardLog, portOf(plain.Listener), tlsPort, false, startLoopbackDNS(t), store),
			pebbleCA,
			nil,
			false,
			true,
			0,
			0,
		)

		directory := httptest.NewTLSServer(frontEnd.Handler())
		defer directory.Close()

		r, err := a.EnableACME(ACMEConfig{
			DirectoryURL: directory.URL + wfe.DirectoryPath,
			HostName:     name,
			KeyID:        account,
			HMACKey:      key,
			RootsPEM:     pem.EncodeToMemory(&pem.Block{Type: pemTypeCert, Bytes: directory.Certificate().Raw}),
		}, slog.New(slog.DiscardHandler))
		if err != nil {
			t.Fatal(err)
		}

		challengeHandler = r.HTTPHandler(http.NotFoundHandler())
		server := &http.Server{Handler: http.NotFoundHandler(), TLSConfig: a.TLSConfig(time.Now), ErrorLog: discardLog} //nolint:gosec // test server
		go func() { _ = server.ServeTLS(room, "", "") }()
		defer func() { _ = server.Close() }()

		if err := r.refreshCertificate(t.Context()); err != nil {
			t.Fatalf("%s: %v", challenge, err)
		}

		root := pebbleCA.GetRootCert(0).PEM()
		c := browserConfig(t, root, name, time.Now())
		c.NextProtos = []string{"h2", "http/1.1"}

		conn, err := tls.Dial("tcp", room.Addr().String(), c)
		if err != nil {
			t.Fatalf("%s: a browser: %v", challenge, err)
		}

		_ = conn.Close()
		app := keypin.ClientConfig(newKeyPinFor(t, a))
		app.ServerName = name
		if conn, err = tls.Dial("tcp", room.Addr().String(), app); err != nil {
			t.Fatalf("%s: an app: %v", challenge, err)
		}

		_ = conn.Close()

		// A restart does not contact the CA.
		directory.Close()
		again := openTestAuthority(t, dir, time.Now(), "127.0.0.1")

		r, err = again.EnableACME(ACMEConfig{DirectoryURL: directory.URL, HostName: name}, slog.New(slog.DiscardHandler))
		if err != nil {
			t.Fatal(err)
		}
		if err := r.refreshCertificate(t.Context()); err != nil || !again.InstitutionCert().Equal(a.InstitutionCert()) {
			t.Errorf("%s: after a restart: %v", challenge, err)
		}
	}
}

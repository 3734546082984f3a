package identity_test

import (
	"crypto/sha256"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/coreos/go-oidc/v3/oidc/oidctest"

	"phonghop/server/internal/ops/logbuffer"
	"phonghop/shared/protocol"
)

func pinnedOIDCSettings(r room, s *httptest.Server, path string) protocol.IdentitySettings {
	return protocol.IdentitySettings{OIDC: protocol.OIDCSettings{
		Issuer:       s.URL + path,
		ClientID:     "room",
		ClientSecret: "x",
		RoomURL:      r.URL,
		Certificate:  fmt.Sprintf("%x", sha256.Sum256(s.Certificate().Raw)),
	}}
}

func TestChecksDoNotQuoteOtherServices(t *testing.T) { // [G22]
	other := newTLSServer(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "text/secret")
		if strings.HasPrefix(r.URL.Path, "/closed") {
			w.WriteHeader(http.StatusForbidden)
		}
		_, _ = fmt.Fprint(w, "secret")
	}))

	other.StartTLS()
	r := newRoom(t)
	for path, want := range map[string]string{"/closed": "HTTP 403", "/open": "no valid response"} {
		got := r.provider("PUT", "", pinnedOIDCSettings(r, other, path)).OIDCCheck
		if got.Problem != protocol.IdentityBadResponse || strings.Contains(got.Detail, "secret") || !strings.Contains(got.Detail, want) {
			t.Errorf("%s: %+v", path, got)
		}
	}

	ldap := protocol.LDAPSettings{
		URL:      strings.Replace(other.URL, "https://127.0.0.1", "ldaps://localhost", 1),
		User:     "u",
		Password: "p",
		BaseDN:   "dc=vn",
	}

	got := r.provider("PUT", "", protocol.IdentitySettings{LDAP: ldap}).LDAPCheck
	if got.Problem != protocol.IdentityUntrusted || strings.Contains(got.Detail, "example.com") {
		t.Errorf("a certificate for example.com: %+v", got)
	}
}

// A provider's metadata can name any address as its token endpoint, and administrators read the warnings.
func TestSignInWarningDoesNotQuoteOtherServices(t *testing.T) { // [G22]
	metadata := &oidctest.Server{}
	mux := http.NewServeMux()
	mux.Handle("/", metadata)
	mux.HandleFunc("/auth", new(fakeProvider).authorize)
	mux.HandleFunc("/token", func(w http.ResponseWriter, _ *http.Request) { http.Error(w, "internal page", http.StatusForbidden) })
	provider := newTLSServer(t, mux)
	metadata.SetIssuer("https://" + provider.Listener.Addr().String())
	provider.StartTLS()
	r := newRoom(t)
	log := slog.New(logbuffer.New(slog.DiscardHandler))
	r.Stop()
	r.SetLogger(log)
	r.Start()
	r.provider("PUT", "", pinnedOIDCSettings(r, provider, ""))
	newClient(t, r.URL).do("GET", protocol.OIDCStartPath, nil)
	if got := fmt.Sprint(logbuffer.Entries(log)); strings.Contains(got, "internal page") || !strings.Contains(got, "HTTP 403") {
		t.Errorf("got %s", got)
	}
}

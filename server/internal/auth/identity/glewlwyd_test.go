package identity_test

import (
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"net"
	"net/http"
	"net/http/httputil"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"phonghop/server/servertest"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
	"phonghop/test/prereq"
)

type object = map[string]any

const glewlwydConfig = `port=%s
bind_address="127.0.0.1"
external_url="%s/"
login_url="login.html"
api_prefix="api"
log_mode="console"
cookie_secure=0
admin_scope="g_admin"
profile_scope="g_profile"
user_module_path="/usr/lib/glewlwyd/user"
client_module_path="/usr/lib/glewlwyd/client"
user_auth_scheme_module_path="/usr/lib/glewlwyd/scheme"
plugin_module_path="/usr/lib/glewlwyd/plugin"
hash_algorithm="SHA512"
database={type="sqlite3"; path="%s";};
`

func acceptsConnections(address string) func() bool {
	return func() bool {
		conn, err := net.Dial("tcp", address) //nolint:noctx // loopback answers at once
		return err == nil && conn.Close() == nil
	}
}

func freeAddress(t *testing.T) string {
	l, err := new(net.ListenConfig).Listen(t.Context(), "tcp", "127.0.0.1:0")
	must(t, err)
	must(t, l.Close())
	return l.Addr().String()
}

func runProgram(t *testing.T, name string, args ...string) {
	t.Helper()
	if output, err := exec.CommandContext(t.Context(), name, args...).CombinedOutput(); err != nil {
		t.Fatalf("%s %q: %v\n%s", name, args, err, output)
	}
}

// startGlewlwyd starts Debian's OpenID provider behind a TLS proxy, and returns its administrator's client.
func startGlewlwyd(t *testing.T) *client {
	prereq.SkipInQuickTier(t, "an OpenID provider")
	prereq.RequirePrograms(t, "glewlwyd", "sqlite3")
	dir, address := t.TempDir(), freeAddress(t)
	proxy := newTLSServer(t, httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: address}))
	proxy.StartTLS()
	database := filepath.Join(dir, "db")
	config := filepath.Join(dir, "conf")
	runProgram(t, "sqlite3", database, "PRAGMA synchronous=OFF", ".read /usr/share/dbconfig-common/data/glewlwyd/install/sqlite3")
	_, port, _ := net.SplitHostPort(address)
	must(t, os.WriteFile(config, fmt.Appendf(nil, glewlwydConfig, port, proxy.URL, database), 0o600))
	startProgram(t, acceptsConnections(address), "glewlwyd", "--config-file="+config)

	key := newKey()
	private, _ := x509.MarshalECPrivateKey(key)
	public, _ := x509.MarshalPKIXPublicKey(key.Public())
	admin := newClient(t, proxy.URL+"/api")
	admin.call("POST", "/auth/", object{"username": "admin", "password": "password"}, nil)

	admin.call("POST", "/mod/plugin/", object{"module": "oidc", "name": "oidc", "parameters": object{
		"iss":                       admin.base + "/oidc",
		"jwt-type":                  "ecdsa",
		"jwt-key-size":              "256",
		"jwks-show":                 true,
		"subject-type":              "public",
		"key":                       string(pem.EncodeToMemory(&pem.Block{Type: "EC PRIVATE KEY", Bytes: private})),
		"cert":                      string(pem.EncodeToMemory(&pem.Block{Type: "PUBLIC KEY", Bytes: public})),
		"access-token-duration":     3600,
		"refresh-token-duration":    3600,
		"code-duration":             600,
		"auth-type-code-enabled":    true,
		"auth-type-refresh-enabled": true,
		"pkce-allowed":              true,
		"pkce-required":             true,
		"email-claim":               "mandatory",
		"allowed-scope":             []string{"openid", "email"},
	}}, nil)

	admin.call("POST", "/scope/", object{"name": "email", "password_required": true}, nil)
	return admin
}

func TestSignInWithGlewlwyd(t *testing.T) { // [G21]
	admin := startGlewlwyd(t)
	r := newRoom(t)
	admin.call(
		"POST",
		"/client/",
		object{
			"client_id":                  "room",
			"client_secret":              "secret",
			"confidential":               true,
			"enabled":                    true,
			"scope":                      []string{},
			"redirect_uri":               []string{r.URL + protocol.OIDCCallbackPath},
			"authorization_type":         []string{"code", "refresh_token"},
			"token_endpoint_auth_method": []string{"client_secret_basic"},
		},
		nil,
	)

	admin.call(
		"POST",
		"/user/",
		object{
			"username": "tuong",
			"email":    chairMail,
			"password": "Thu-nghiem-1",
			"enabled":  true,
			"scope":    []string{"openid", "email", "g_profile"},
		},
		nil,
	)

	r.call("PUT", "/v1/people/chair/contact", roster.Contact{Mail: chairMail}, nil)
	state := r.configure(protocol.IdentitySettings{
		OIDC: protocol.OIDCSettings{Issuer: admin.base + "/oidc", ClientID: "room", ClientSecret: "secret", RoomURL: r.URL},
	})

	// visit does what the scripts of Glewlwyd's login page do.
	visit := func() (page string) {
		var info protocol.RoomInfo
		r.call("GET", "/v1/room", nil, &info)
		browser := newClient(t, admin.base)
		next := ""

		browser.http.CheckRedirect = func(req *http.Request, _ []*http.Request) error {
			if strings.HasSuffix(req.URL.Path, "login.html") {
				next = req.URL.Query().Get("callback_url")
				return http.ErrUseLastResponse
			}
			return nil
		}

		browser.do("GET", info.Identity.URL, nil)
		browser.call("POST", "/auth/", object{"username": "tuong", "password": "Thu-nghiem-1"}, nil)
		browser.call("PUT", "/auth/grant/room", object{"scope": "openid email"}, nil)
		_, page = browser.do("GET", next+"&g_continue", nil)

		return page
	}
	if codeOnPage(visit()) != "" {
		t.Error("an address that the provider has not verified is accepted")
	}

	state.Settings.OIDC.TrustEmail = true
	r.provider("PUT", "", state.Settings)

	page := visit()
	if !strings.Contains(page, "Đỗ Khắc Tường") {
		t.Fatalf("the page does not name the person: %s", page)
	}

	device := r.signIn(servertest.Chair, codeOnPage(page), "")
	if !r.isSignedInAfter(13*time.Hour, device) {
		t.Fatal("the refresh token does not confirm the session")
	}

	admin.call("DELETE", "/user/tuong", nil, nil)
	if r.isSignedInAfter(5*time.Minute, device) {
		t.Error("the session of a deleted account goes on")
	}
}

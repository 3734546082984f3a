package web_test

import (
	"bytes"
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/gorilla/websocket"

	"phonghop/server/servertest"
	"phonghop/shared/keypin"
	"phonghop/shared/protocol"
)

// servePlainHTTP serves a room over plain HTTP, signs a delegate in and returns the session cookie.
func servePlainHTTP(t *testing.T, r *servertest.Room) (*httptest.Server, *http.Cookie) {
	t.Helper()
	return servePlainHTTPAs(t, r, servertest.Delegate)
}

func servePlainHTTPAs(t *testing.T, r *servertest.Room, person string) (*httptest.Server, *http.Cookie) {
	t.Helper()
	handler, ok := r.Handler().(interface{ PlainHTTPHandler() http.Handler })
	if !ok {
		t.Fatal("handler has no PlainHTTPHandler method")
	}

	s := httptest.NewServer(handler.PlainHTTPHandler())
	t.Cleanup(s.Close)

	body, err := json.Marshal(protocol.SignInRequest{Person: person, PIN: servertest.PIN, Device: protocol.Device{ID: "d"}})
	if err != nil {
		t.Fatal(err)
	}

	resp := plainHTTPRequest(t, "POST", s.URL+"/v1/sessions", body, map[string]string{
		"X-Phonghop-Cookie": "1",
		"Origin":            s.URL,
		"Content-Type":      "application/json",
	})
	if resp.StatusCode != http.StatusCreated || len(resp.cookies) != 1 {
		t.Fatalf("sign in: %d %v", resp.StatusCode, resp.cookies)
	}

	return s, resp.cookies[0]
}

// plainResponse holds the parts of a response that tests check.
type plainResponse struct {
	StatusCode int
	Header     http.Header
	cookies    []*http.Cookie
}

func plainHTTPRequest(t *testing.T, method, url string, body []byte, header map[string]string) plainResponse {
	t.Helper()
	req, err := http.NewRequestWithContext(t.Context(), method, url, bytes.NewReader(body))
	if err != nil {
		t.Fatal(err)
	}

	for k, v := range header {
		req.Header.Set(k, v)
	}

	resp, err := http.DefaultClient.Do(req)
	if err != nil {
		t.Fatal(err)
	}
	if err := resp.Body.Close(); err != nil {
		t.Error(err)
	}

	return plainResponse{resp.StatusCode, resp.Header, resp.Cookies()}
}

// Each port accepts only its own cookie.
func TestPlainHTTPCookie(t *testing.T) {
	r := servertest.New(t)
	s, c := servePlainHTTP(t, r)
	if c.Secure || strings.HasPrefix(c.Name, "__Host-") || strings.HasPrefix(c.Name, "__Secure-") {
		t.Errorf("cookie %v needs TLS, so browsers would drop it", c)
	}
	if !c.HttpOnly || c.SameSite != http.SameSiteStrictMode {
		t.Errorf("%v is open to scripts or other sites", c)
	}

	own := map[string]string{"Cookie": c.Name + "=" + c.Value}
	if resp := plainHTTPRequest(t, "GET", s.URL+"/v1/me", nil, own); resp.StatusCode != http.StatusOK {
		t.Errorf("with its cookie: %d", resp.StatusCode)
	}

	other := map[string]string{"Cookie": "__Host-phonghop=" + c.Value}
	if resp := plainHTTPRequest(t, "GET", s.URL+"/v1/me", nil, other); resp.StatusCode != http.StatusUnauthorized {
		t.Errorf("with the encrypted port's cookie: %d", resp.StatusCode)
	}

	d := newSignedInDevice(t, r, "")
	resp := d.do("GET", "/v1/me", nil, own)
	_ = resp.Body.Close()
	if resp.StatusCode != http.StatusUnauthorized {
		t.Errorf("the cookie in the clear at the encrypted port: %d", resp.StatusCode)
	}
	if resp := plainHTTPRequest(t, "GET", s.URL+"/join", nil, nil); resp.Header.Get("Strict-Transport-Security") != "" {
		t.Error("plain HTTP response has an HSTS header")
	}
}

// Cross-site requests are rejected over plain HTTP too, where browsers send fewer origin headers.
func TestPlainHTTPRejectsCrossSiteRequests(t *testing.T) {
	r := servertest.New(t)
	s, c := servePlainHTTP(t, r)
	cookie := c.Name + "=" + c.Value
	for _, origin := range []string{"http://evil.example", "null", "http://127.0.0.1:1", r.URL} {
		for _, path := range []string{"/v1/socket-ticket", "/v1/sessions", "/read/sign-in", "/read/sign-out", "/v1/documents?name=a.pdf"} {
			resp := plainHTTPRequest(t, "POST", s.URL+path, nil, map[string]string{"Cookie": cookie, "Origin": origin})
			if resp.StatusCode != http.StatusForbidden {
				t.Errorf("%s from %s: %d", path, origin, resp.StatusCode)
			}
		}

		//nolint:bodyclose // gorilla has read it
		ws, _, err := websocket.DefaultDialer.DialContext(
			t.Context(),
			"ws"+strings.TrimPrefix(s.URL, "http")+"/v1/socket",
			http.Header{"Cookie": {cookie}, "Origin": {origin}},
		)
		if err == nil {
			_ = ws.Close()
			t.Errorf("a socket from %s", origin)
		}
	}

	ws, _, err := websocket.DefaultDialer.DialContext(t.Context(), "ws"+strings.TrimPrefix(s.URL, "http")+"/v1/socket", //nolint:bodyclose // empty
		http.Header{"Cookie": {cookie}, "Origin": {s.URL}})
	if err != nil {
		t.Fatalf("no socket for the room's own page: %v", err)
	}

	_ = ws.Close()
}

func TestPlainHTTPRejectsSecretBallots(t *testing.T) {
	r := servertest.New(t)
	s, c := servePlainHTTP(t, r)
	for path, cookie := range map[string]string{
		"/v1/ballots": "",
		"/v1/meetings/m1/items/open/votes/v1/credential": c.Name + "=" + c.Value,
	} {
		resp := plainHTTPRequest(t, "POST", s.URL+path, []byte("{}"), map[string]string{
			"Cookie":       cookie,
			"Origin":       s.URL,
			"Content-Type": "application/json",
		})
		if resp.StatusCode != http.StatusForbidden {
			t.Errorf("%s: %d", path, resp.StatusCode)
		}
	}
}

func TestPlainHTTPRejectsPINHandouts(t *testing.T) {
	r := servertest.New(t)
	s, c := servePlainHTTPAs(t, r, servertest.Secretary)

	body, err := json.Marshal(protocol.PINHandoutRequest{
		Address:  "192.168.1.10:8443",
		Handouts: []protocol.PINHandout{{Person: servertest.Chair, PIN: "485217"}},
	})
	if err != nil {
		t.Fatal(err)
	}

	resp := plainHTTPRequest(t, "POST", s.URL+"/v1/pin-handouts", body, map[string]string{
		"Cookie":       c.Name + "=" + c.Value,
		"Origin":       s.URL,
		"Content-Type": "application/json",
	})
	if resp.StatusCode != http.StatusForbidden {
		t.Errorf("PIN handouts over plain HTTP: status = %d, want 403", resp.StatusCode)
	}
}

func TestPlainHTTPPagesShowWarning(t *testing.T) {
	r := servertest.New(t)
	s, _ := servePlainHTTP(t, r)
	b := &noScriptBrowser{t, s.URL, &http.Client{}}
	for _, path := range []string{"/join", "/help", "/read"} {
		if _, page := b.open(path); !strings.Contains(page, "Kết nối không mã hóa") {
			t.Errorf("%s: %s", path, page)
		}
	}

	secure := &noScriptBrowser{
		t,
		r.URL,
		&http.Client{Transport: &http.Transport{TLSClientConfig: keypin.ClientConfig(keypin.New(r.Fingerprint))}},
	}
	if _, page := secure.open("/join"); strings.Contains(page, "Kết nối không mã hóa") {
		t.Errorf("the encrypted one: %s", page)
	}
}

package web_test

import (
	"bytes"
	"encoding/json"
	"io"
	"net/http"
	"strings"
	"testing"

	"github.com/gorilla/websocket"

	"phonghop/server/servertest"
	"phonghop/shared/keypin"
	"phonghop/shared/protocol"
)

// A server built without the browser client redirects to a page that explains this.
func TestServerWithoutBrowserClient(t *testing.T) {
	r := servertest.New(t)
	d := newSignedInDevice(t, r, "")
	d.http.CheckRedirect = func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
	resp := d.do("GET", "/", nil, nil)
	_ = resp.Body.Close()
	if resp.StatusCode != http.StatusFound || resp.Header.Get("Location") != "/join" {
		t.Errorf("GET /: got %d to %q, want 302 to /join", resp.StatusCode, resp.Header.Get("Location"))
	}

	for language, want := range map[string]string{"vi": "trình duyệt", "en-GB": "no browser client; build it with: make browser"} {
		resp = d.do("GET", "/join", nil, map[string]string{"Accept-Language": language})
		page, err := io.ReadAll(resp.Body)
		_ = resp.Body.Close()
		if err != nil || !strings.Contains(string(page), want) {
			t.Errorf("%s: the page lacks %q", language, want)
		}
		h := resp.Header.Get("Content-Security-Policy")
		if !strings.Contains(h, "default-src 'none'") || strings.Contains(h, "script-src") {
			t.Errorf("the page's policy: %s", h)
		}
	}

	d.expectError("GET", "/client/phonghop.wasm", nil, http.StatusNotFound, protocol.CodeNotFound)
}

// Cross-site requests, including sign-ins, are rejected even though the browser adds the cookie.
func TestCrossOriginWritesAreRejected(t *testing.T) {
	r := servertest.New(t)
	d := newSignedInDevice(t, r, servertest.Secretary)
	cookie := "__Host-phonghop=" + d.token
	d.token = ""

	for _, from := range []map[string]string{
		{"Sec-Fetch-Site": "cross-site", "Origin": "https://evil.example"},
		{"Sec-Fetch-Site": "same-site", "Origin": "https://other.127.0.0.1"},
		{"Origin": "https://evil.example"},
		{"Origin": "null"},
	} {
		from["Cookie"] = cookie
		for _, c := range [][2]string{
			{"POST", "/v1/sessions"}, {"DELETE", "/v1/sessions/current"}, {"PUT", "/v1/room"}, {"POST", "/v1/people"},
			{"DELETE", "/v1/people/" + servertest.Delegate}, {"PUT", "/v1/people/" + servertest.Delegate + "/pin"},
			{"POST", "/v1/meetings/m1/commands"}, {"POST", "/v1/documents?name=a.pdf"}, {"POST", "/v1/socket-ticket"},
		} {
			resp := d.do(c[0], c[1], strings.NewReader("{}"), from)
			_ = resp.Body.Close()
			if resp.StatusCode != http.StatusForbidden {
				t.Errorf("%s %s from %q: %d", c[0], c[1], from["Origin"], resp.StatusCode)
			}
		}
	}

	resp := d.do("GET", "/v1/me", nil, map[string]string{"Cookie": cookie})
	_ = resp.Body.Close()
	if resp.StatusCode != http.StatusOK {
		t.Errorf("after all that, the person's own session: %d", resp.StatusCode)
	}
}

// A page from another site cannot open a WebSocket, even with the session cookie or a stolen one-time WebSocket ticket.
func TestCrossOriginSocketIsRejected(t *testing.T) {
	r := servertest.New(t)
	d := newSignedInDevice(t, r, servertest.Delegate)
	dialer := websocket.Dialer{TLSClientConfig: keypin.ClientConfig(keypin.New(r.Fingerprint))}
	for name, with := range map[string]func() (query string, header http.Header){
		"cookie": func() (string, http.Header) { return "", http.Header{"Cookie": {"__Host-phonghop=" + d.token}} },
		"ticket": func() (string, http.Header) {
			var ticket struct{ Ticket string }
			d.callJSON("POST", "/v1/socket-ticket", nil, &ticket)
			return "?ticket=" + ticket.Ticket, http.Header{}
		},
	} {
		for _, origin := range []string{"https://evil.example", "null"} {
			query, header := with()
			header.Set("Origin", origin)

			ws, resp, err := dialer.Dial("wss"+r.URL[len("https"):]+"/v1/socket"+query, header) //nolint:bodyclose // gorilla has read it
			if err == nil {
				_ = ws.Close()
				t.Errorf("%s from %s: a socket", name, origin)
				continue
			}

			if resp == nil || resp.StatusCode != http.StatusForbidden {
				t.Errorf("%s from %s: %v", name, origin, err)
			}
		}

		query, header := with()
		header.Set("Origin", r.URL)

		ws, _, err := dialer.Dial("wss"+r.URL[len("https"):]+"/v1/socket"+query, header) //nolint:bodyclose // empty
		if err != nil {
			t.Errorf("%s from the room's own page: %v", name, err)
			continue
		}

		_ = ws.Close()
	}
}

// All browser tabs share one session cookie. When a second person signs in, a tab that the first person left open must
// not act with the second person's cookie.
func TestCookieOfAnotherPersonIsIgnored(t *testing.T) {
	r := servertest.New(t)
	d := newSignedInDevice(t, r, servertest.Delegate)
	cookie := "__Host-phonghop=" + d.token
	d.token = ""

	for person, want := range map[string]int{
		servertest.Delegate: http.StatusOK,
		"":                  http.StatusOK,
		servertest.Chair:    http.StatusUnauthorized,
		"nobody":            http.StatusUnauthorized,
	} {
		header := map[string]string{"Cookie": cookie}
		if person != "" {
			header["X-Phonghop-Person"] = person
		}

		for _, path := range []string{"/v1/me", "/v1/meetings"} {
			resp := d.do("GET", path, nil, header)
			_ = resp.Body.Close()
			if resp.StatusCode != want {
				t.Errorf("%s in the name of %q: %d, want %d", path, person, resp.StatusCode, want)
			}
		}
	}
}

// A shared device gets a session cookie, which expires when the browser closes.
func TestSharedDeviceGetsSessionCookie(t *testing.T) {
	r := servertest.New(t)
	d := newSignedInDevice(t, r, servertest.Delegate)
	d.token = ""

	for _, shared := range []bool{false, true} {
		body, err := json.Marshal(protocol.SignInRequest{
			Person: servertest.Delegate,
			PIN:    servertest.PIN,
			Device: protocol.Device{ID: "device-9", Shared: shared},
		})
		if err != nil {
			t.Fatal(err)
		}

		resp := d.do("POST", "/v1/sessions", bytes.NewReader(body), map[string]string{
			"X-Phonghop-Cookie": "1",
			"Content-Type":      "application/json",
		})
		_ = resp.Body.Close()

		all := resp.Cookies()
		if len(all) != 1 || !all[0].HttpOnly || !all[0].Secure || all[0].Expires.IsZero() != shared {
			t.Errorf("shared %v: %v", shared, all)
		}
	}
}

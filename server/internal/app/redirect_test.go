package app

import (
	"bufio"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
)

// newTestServer returns a TLS server behind the redirecting listener.
func newTestServer(t *testing.T) *httptest.Server {
	t.Helper()
	inner := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		_, _ = io.WriteString(w, "within "+r.URL.Path)
	})
	s := httptest.NewUnstartedServer(inner)
	s.Listener = limitHandshakes(httpsRedirectListener{s.Listener, inner}, 1)
	s.StartTLS()
	t.Cleanup(s.Close)

	return s
}

func TestPlainHTTPIsRedirected(t *testing.T) {
	s := newTestServer(t)
	resp, err := s.Client().Get(strings.Replace(s.URL, "https://", "http://", 1) + "/read?a=b")
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = resp.Body.Close() }()

	body, err := io.ReadAll(resp.Body)
	if err != nil || string(body) != "within /read" || resp.Request.URL.String() != s.URL+"/read?a=b" {
		t.Errorf("%v: %q at %s", err, body, resp.Request.URL)
	}
}

func TestHelpIsServedWithoutTLS(t *testing.T) {
	s := newTestServer(t)
	for path, want := range map[string]string{
		"/help":                  "http",
		"/phonghop.mobileconfig": "http",
		"/authority.pem":         "http",
		"/help/more":             "https",
		"/":                      "https",
	} {
		resp, err := s.Client().Get(strings.Replace(s.URL, "https://", "http://", 1) + path)
		if err != nil {
			t.Fatal(err)
		}
		body, err := io.ReadAll(resp.Body)
		_ = resp.Body.Close()
		if err != nil || string(body) != "within "+path || resp.Request.URL.Scheme != want || resp.StatusCode != http.StatusOK {
			t.Errorf("%s: %v, %d %q by %s, want %s", path, err, resp.StatusCode, body, resp.Request.URL.Scheme, want)
		}
	}
}

func TestRedirectOfRawRequests(t *testing.T) {
	s := newTestServer(t)
	at := s.Listener.Addr().String()
	for request, want := range map[string]string{
		"GET / HTTP/1.1\r\nHost: 192.168.1.10:8443\r\n\r\n":                   "https://192.168.1.10:8443/",
		"GET /join HTTP/1.1\r\nHost: [fd00::1]:8443\r\n\r\n":                  "https://[fd00::1]:8443/join",
		"GET /a HTTP/1.0\r\n\r\n":                                             "https://" + at + "/a",
		"GET /a HTTP/1.1\r\nHost: x/y?z\r\n\r\n":                              "https://" + at + "/a",
		"GET http://x/a HTTP/1.1\r\nHost: x:8443\r\n\r\n":                     "https://x/a",
		"OPTIONS * HTTP/1.1\r\nHost: x:8443\r\n\r\n":                          "https://x:8443/",
		"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n":                                    "https://" + at + "/",
		"GARBAGE\r\n\r\n":                                                     "",
		"GET / HTTP/1.1\r\nX: " + strings.Repeat("y", 2*maxPlainRequestBytes): "",
	} {
		c, err := net.Dial("tcp", at)
		if err != nil {
			t.Fatal(err)
		}

		_, _ = fmt.Fprint(c, request)
		resp, err := http.ReadResponse(bufio.NewReader(c), nil)

		got := ""
		if err == nil {
			got = resp.Header.Get("Location")
			_ = resp.Body.Close()
		}

		if got != want {
			t.Errorf("%.60q leads to %q, want %q", request, got, want)
		}

		_ = c.Close()
	}
}

package webhook

import (
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
)

func TestErrorsDoNotQuoteTheReceiver(t *testing.T) { // [I10]
	for response, want := range map[string]string{
		"SSH-2.0-secret\r\n":                                     "no valid response",
		"-ERR secret\r\n":                                        "no valid response",
		"HTTP/1.1 200 OK\r\nsecret\r\n\r\n":                      "no valid response",
		"HTTP/1.1 302 Found\r\nLocation: %secret\r\n\r\n":        "no valid response",
		"HTTP/1.1 403 secret\r\nContent-Length: 6\r\n\r\nsecret": "HTTP 403 Forbidden",
		"": "closed the connection",
	} {
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			if conn, _, err := http.NewResponseController(w).Hijack(); err == nil {
				_, _ = io.WriteString(conn, response)
				_ = conn.Close()
			}
		}))

		_, err := Post(t.Context(), NewClient(), Message{URL: server.URL})
		if err == nil || strings.Contains(err.Error(), "secret") || !strings.Contains(err.Error(), want) {
			t.Errorf("%q gives %v, want %q", response, err, want)
		}

		server.Close()
	}
}

func TestErrorsDoNotQuoteTheReceiversCertificate(t *testing.T) { // [I10]
	server := httptest.NewTLSServer(nil) // its certificate names example.com
	defer server.Close()
	_, err := Post(t.Context(), server.Client(), Message{URL: strings.Replace(server.URL, "127.0.0.1", "localhost", 1)})
	if err == nil || strings.Contains(err.Error(), "example.com") || !strings.Contains(err.Error(), "another host name") {
		t.Errorf("got %v", err)
	}
}

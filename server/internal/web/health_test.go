package web_test

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"testing"

	"phonghop/server/servertest"
	"phonghop/shared/protocol"
)

// Room administrators can read the health report from any machine. Programs on the server's machine can read it without
// signing in. The report is in the language that the HTTP request asks for. [H27a]
func TestHealthReport(t *testing.T) {
	r := servertest.New(t)
	r.Health = func(language string) protocol.HealthReport { return protocol.HealthReport{Version: language} }

	admin := r.SignIn(servertest.Secretary)
	for _, test := range []struct {
		name, from, token, query string
		header                   [2]string
		status                   int
		language                 string
	}{
		{name: "a program on the machine", from: "127.0.0.1:5000", status: http.StatusOK, language: "vi"},
		{name: "by IPv6", from: "[::1]:5000", query: "?lang=en", status: http.StatusOK, language: "en"},
		{
			name:   "proxied request",
			from:   "127.0.0.1:5000",
			header: [2]string{"X-Forwarded-For", "192.0.2.9"},
			status: http.StatusUnauthorized,
		},
		{name: "a delegate at the machine", from: "127.0.0.1:5000", token: r.SignIn(servertest.Delegate), status: http.StatusForbidden},
		{name: "anonymous remote client", from: "192.0.2.9:5000", status: http.StatusUnauthorized},
		{
			name:     "a secretary",
			from:     "192.0.2.9:5000",
			token:    admin,
			header:   [2]string{"Accept-Language", "en-GB,en;q=0.9"},
			status:   http.StatusOK,
			language: "en",
		},
		{
			name:     "lang parameter overrides the header",
			from:     "192.0.2.9:5000",
			token:    admin,
			query:    "?lang=vi",
			header:   [2]string{"Accept-Language", "en"},
			status:   http.StatusOK,
			language: "vi",
		},
		{name: "unsupported language", from: "192.0.2.9:5000", token: admin, query: "?lang=fr", status: http.StatusOK, language: "vi"},
	} {
		req := httptest.NewRequest(http.MethodGet, "https://localhost/v1/health-report"+test.query, nil)
		req.RemoteAddr = test.from
		if test.token != "" {
			req.Header.Set("Authorization", "Bearer "+test.token)
		}
		if test.header[0] != "" {
			req.Header.Set(test.header[0], test.header[1])
		}

		answer := httptest.NewRecorder()
		r.Handler().ServeHTTP(answer, req)

		var got protocol.HealthReport
		if err := json.Unmarshal(answer.Body.Bytes(), &got); err != nil || answer.Code != test.status || got.Version != test.language {
			t.Errorf("%s: %d %q %v", test.name, answer.Code, got.Version, err)
		}
	}
}

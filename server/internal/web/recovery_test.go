package web_test

import (
	"net/http"
	"net/url"
	"strings"
	"testing"

	"phonghop/server/servertest"
)

func TestRecoveryPageNeedsTLSAndOpensAfterSignIn(t *testing.T) { // [P7]
	r := servertest.New(t)
	s, c := servePlainHTTPAs(t, r, servertest.Secretary)
	for _, method := range []string{"GET", "POST"} {
		if resp := plainHTTPRequest(t, method, s.URL+"/recovery", nil, map[string]string{"Cookie": c.Name + "=" + c.Value, "Origin": s.URL}); resp.StatusCode != http.StatusForbidden {
			t.Errorf("%s without TLS: %d", method, resp.StatusCode)
		}
	}
	b := newNoScriptBrowser(t, r)
	if _, page := b.open("/recovery"); !strings.Contains(page, `name="then" value="/recovery"`) {
		t.Fatalf("before signing in: %s", page)
	}
	_, page := b.send("/read/sign-in", url.Values{"person": {servertest.Secretary}, "pin": {servertest.PIN}, "then": {"/recovery"}}, b.baseURL)
	if !strings.Contains(page, "backup-key replace") {
		t.Errorf("after signing in: %s", page)
	}
}

package web_test

import (
	"net/http"
	"testing"

	"phonghop/server/servertest"
)

func TestRecoverySheetNeedsTLS(t *testing.T) { // [P7]
	s, c := servePlainHTTPAs(t, servertest.New(t), servertest.Secretary)
	headers := map[string]string{"Cookie": c.Name + "=" + c.Value, "Origin": s.URL}
	for path, want := range map[string]int{"/v1/backups": http.StatusOK, "/v1/recovery-sheet": http.StatusForbidden} {
		if resp := plainHTTPRequest(t, "GET", s.URL+path, nil, headers); resp.StatusCode != want {
			t.Errorf("%s without TLS: %d, want %d", path, resp.StatusCode, want)
		}
	}
}

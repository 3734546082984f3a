package pages

import (
	"net/http"
	"net/http/httptest"
	"testing"

	"phonghop/server/internal/web/httpx"
)

// fakeWebClient is a stub browser client with no working methods. The redirect under test only checks that a browser
// client is configured.
type fakeWebClient struct{ WebClient }

// A check-in link redirects to the browser client. The redirect URL keeps only the parameters that identify the meeting
// and the person.
func TestCheckInLinkRedirectsToMeeting(t *testing.T) { // [J5]
	s := &Handler{WebClient: fakeWebClient{}}
	for from, want := range map[string]string{
		"fp=x&id=y&check_in=m1":             "/?check_in=m1",
		"check_in=m1&person=p-an&pin=48021": "/?check_in=m1&person=p-an",
		"check_in=m1&person=a%20b":          "/?check_in=m1",
	} {
		w := httptest.NewRecorder()
		s.showJoin(w, httptest.NewRequestWithContext(t.Context(), http.MethodGet, "/join?"+from, nil))
		if got := w.Header().Get("Location"); w.Code != http.StatusFound || got != want {
			t.Errorf("%q leads to %q (%d), want %q", from, got, w.Code, want)
		}
	}

	for _, from := range []string{"check_in=//evil.example", "person=p-an", ""} {
		r := httptest.NewRequestWithContext(t.Context(), http.MethodGet, "/join?"+from, nil)
		if got := httpx.ExtractCheckInParams(r.URL.Query()); got != "" {
			t.Errorf("%q leads to %q", from, got)
		}
	}
}

package openapi_test

import (
	"flag"
	"net/http"
	"net/http/httptest"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"phonghop/server/internal/web"
	"phonghop/server/servertest"

	"github.com/getkin/kin-openapi/openapi3"
	"github.com/google/go-cmp/cmp"
)

var update = flag.Bool("update", false, "rewrite testdata/openapi.json")

func get(t *testing.T, handler http.Handler, path string) *httptest.ResponseRecorder {
	t.Helper()
	w := httptest.NewRecorder()
	handler.ServeHTTP(w, httptest.NewRequestWithContext(t.Context(), "GET", "https://room"+path, nil))
	if w.Code != http.StatusOK {
		t.Fatalf("status %d: %s", w.Code, w.Body)
	}
	return w
}

func TestDocumentsAreValidOpenAPI(t *testing.T) { // [I12]
	handler := servertest.New(t).Handler()
	for _, name := range []string{"/api/openapi.json", "/api/v1/openapi.json"} {
		doc, err := openapi3.NewLoader().LoadFromData(get(t, handler, name).Body.Bytes())
		if err == nil {
			err = doc.Validate(t.Context())
		}
		if err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
}

// Other systems depend on this document, so every change must be deliberate.
func TestIntegrationDocumentIsUnchanged(t *testing.T) {
	const path = "testdata/openapi.json"
	got := get(t, servertest.New(t).Handler(), "/api/v1/openapi.json").Body.String() + "\n"
	if *update {
		if err := os.WriteFile(path, []byte(got), 0o600); err != nil {
			t.Fatal(err)
		}
	}

	want, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(string(want), got); diff != "" {
		t.Errorf("the API for other systems has changed (-old +new):\n%s", diff)
	}
}

func TestReferencePageIsCompleteAndSelfContained(t *testing.T) { // [I12]
	server := servertest.New(t).Handler().(*web.Server)
	page := get(t, server, "/api/docs").Body.String()
	for _, r := range server.Routes() {
		if !strings.Contains(page, "<code>"+strings.TrimSuffix(r.Template.Pattern(), "{$}")+"</code>") {
			t.Errorf("the page lacks %s", r.Template.Pattern())
		}
	}

	for _, m := range regexp.MustCompile(`(?:href|src)="([^"]*)"`).FindAllStringSubmatch(page, -1) {
		anchor, isAnchor := strings.CutPrefix(m[1], "#")
		if (isAnchor && !strings.Contains(page, `id="`+anchor+`"`)) ||
			(!isAnchor && !slices.Contains([]string{"/api/openapi.json", "/api/v1/openapi.json"}, m[1])) {
			t.Errorf("the link %s is broken or leaves the server", m[1])
		}
	}
}

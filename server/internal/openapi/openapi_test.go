package openapi

import (
	"flag"
	"net/http"
	"net/http/httptest"
	"os"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/danielgtaylor/huma/v2"
	"github.com/getkin/kin-openapi/openapi3"
	"github.com/google/go-cmp/cmp"
)

var update = flag.Bool("update", false, "rewrite testdata/openapi.json")

func get(t *testing.T, handler http.HandlerFunc) *httptest.ResponseRecorder {
	t.Helper()
	w := httptest.NewRecorder()
	if handler(w, nil); w.Code != http.StatusOK {
		t.Fatalf("status %d: %s", w.Code, w.Body)
	}
	return w
}

func TestDocumentsAreValidOpenAPI(t *testing.T) { // [I12]
	for name, handler := range map[string]http.HandlerFunc{"all routes": ServeAllRoutes, "integration routes": ServeIntegrationRoutes} {
		doc, err := openapi3.NewLoader().LoadFromData(get(t, handler).Body.Bytes())
		if err == nil {
			err = doc.Validate(t.Context())
		}
		if err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
}

// TestSpecRoutesMatchServer in package protocol checks that SPEC.md lists the routes that the server registers.
func TestEveryRouteIsDescribed(t *testing.T) { // [I12]
	spec, err := os.ReadFile("../../../shared/protocol/SPEC.md")
	if err != nil {
		t.Fatal(err)
	}
	undescribed := map[string]bool{"GET /{$}": true, "GET /client/{file}": true} // SPEC.md does not list these
	for _, m := range regexp.MustCompile("(?m)^\\| `((?:GET|POST|PUT|DELETE) /[^`]*)` \\|").FindAllSubmatch(spec, -1) {
		undescribed[string(m[1])] = true
	}
	for _, r := range Routes() {
		if !undescribed[r.Pattern] || r.Summary == "" {
			t.Errorf("%s is not in SPEC.md, is described twice, or has no summary", r.Pattern)
		}
		delete(undescribed, r.Pattern)
	}
	for pattern := range undescribed {
		t.Errorf("add %s to routes.go", pattern)
	}
}

// Other systems depend on this document, so every change must be deliberate.
func TestIntegrationDocumentIsUnchanged(t *testing.T) {
	const path = "testdata/openapi.json"
	got := get(t, ServeIntegrationRoutes).Body.String() + "\n"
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

type encodedAsNumber struct{ Hidden string }

func (encodedAsNumber) MarshalJSON() ([]byte, error) { return []byte("1"), nil }

func TestSchemasAcceptWhatEncodingJSONWrites(t *testing.T) {
	type reply struct {
		Custom encodedAsNumber `json:"custom"`
		Counts map[string]int  `json:"counts"`
		Data   []byte          `json:"data"`
	}
	schemas := newDocument([]Route{{Pattern: "GET /v1/x", Reply: reply{}}}).Components.Schemas
	schema := schemas.Schema(reflect.TypeFor[reply](), false, "")
	if custom := schemas.SchemaFromRef(schema.Properties["custom"].Ref); custom.Type == huma.TypeObject {
		t.Error("a type with its own encoding is described by its fields")
	}
	if !schema.Properties["counts"].Nullable || !schema.Properties["data"].Nullable || schema.AdditionalProperties != nil {
		t.Error("the schema refuses null for a nil map or slice, or refuses later fields")
	}
}

func TestReferencePageIsCompleteAndSelfContained(t *testing.T) { // [I12]
	page := get(t, ServeReference).Body.String()
	for _, r := range Routes() {
		if !strings.Contains(page, "<code>"+strings.TrimSuffix(r.Pattern, "{$}")+"</code>") {
			t.Errorf("the page lacks %s", r.Pattern)
		}
	}
	for _, m := range regexp.MustCompile(`(?:href|src)="([^"]*)"`).FindAllStringSubmatch(page, -1) {
		anchor, isAnchor := strings.CutPrefix(m[1], "#")
		if isAnchor && !strings.Contains(page, `id="`+anchor+`"`) || !isAnchor && !slices.Contains([]string{"/api/openapi.json", "/api/v1/openapi.json"}, m[1]) {
			t.Errorf("the link %s is broken or leaves the server", m[1])
		}
	}
}

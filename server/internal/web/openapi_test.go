package web_test

import (
	"bytes"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/getkin/kin-openapi/openapi3"
	"github.com/getkin/kin-openapi/openapi3filter"
	"github.com/getkin/kin-openapi/routers"

	"phonghop/server/internal/web/httpx"
	"phonghop/server/internal/web/openapi"
	"phonghop/server/servertest"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/protocol"
)

// Every response that a testDevice or the access table gets is validated against the OpenAPI document.

// knownRoutes are the routes of any room; all rooms have the same.
var knownRoutes atomic.Pointer[[]httpx.Route]

// learnRoutes must be called before a response is validated.
func learnRoutes(r *servertest.Room) {
	if knownRoutes.Load() == nil {
		knownRoutes.Store(new(serverRoutes(r)))
	}
}

// strictOpenAPI returns the served OpenAPI document, changed to refuse undocumented fields.
var strictOpenAPI = sync.OnceValue(func() *openapi3.T {
	data, err := openapi.Document(*knownRoutes.Load())
	if err != nil {
		panic(err)
	}

	doc, err := openapi3.NewLoader().LoadFromData(data)
	if err != nil {
		panic(err)
	}

	for _, schema := range doc.Components.Schemas {
		if len(schema.Value.Properties) > 0 {
			schema.Value.AdditionalProperties.Has = new(false)
		}
	}

	return doc
})

// describedRoutes finds the pattern of a request.
var describedRoutes = sync.OnceValue(func() *http.ServeMux {
	mux := http.NewServeMux()
	for _, r := range *knownRoutes.Load() {
		mux.Handle(r.Template.Pattern(), http.NotFoundHandler())
	}
	return mux
})

// validatedResponses holds the responses that were validated, because validation is slow and most responses repeat.
var validatedResponses sync.Map

// maxValidatedBytes excludes only the OpenAPI documents and the lists of the tests with thousands of entries.
const maxValidatedBytes = 64 << 10

// validateAgainstOpenAPI returns how a response differs from the OpenAPI document.
func validateAgainstOpenAPI(r *http.Request, status int, header http.Header, body []byte) error {
	_, pattern := describedRoutes().Handler(r)
	method, path, _ := strings.Cut(strings.TrimSuffix(pattern, "{$}"), " ")
	contentType := header.Get("Content-Type")
	if method != r.Method || status == http.StatusPartialContent || status/100 == 3 || status == http.StatusRequestedRangeNotSatisfiable {
		return nil // an unknown route, or the usual answers to HEAD, Range and conditional requests
	}
	if pattern == "GET /v1/socket" && contentType == "" {
		return nil // a failed WebSocket handshake has no body
	}
	if contentType != "application/json" {
		body = nil // only the status and the media type are checked
	}

	_, done := validatedResponses.LoadOrStore(fmt.Sprint(pattern, status, contentType, string(body)), true)
	if done || len(body) > maxValidatedBytes {
		return nil
	}

	item := strictOpenAPI().Paths.Value(path)
	operation := item.GetOperation(method)
	if status < 300 && operation.Responses.Status(status) == nil {
		return fmt.Errorf("%s: the status %d is not documented", pattern, status)
	}

	err := openapi3filter.ValidateResponse(r.Context(), &openapi3filter.ResponseValidationInput{
		RequestValidationInput: &openapi3filter.RequestValidationInput{
			Request: r,
			Route:   &routers.Route{Spec: strictOpenAPI(), Path: path, PathItem: item, Method: method, Operation: operation},
		},
		Status: status,
		Header: header,
		Body:   io.NopCloser(bytes.NewReader(body)),
	})
	if err != nil {
		return fmt.Errorf("%s, status %d: %w", pattern, status, err)
	}

	return nil
}

func checkAgainstOpenAPI(t testing.TB, r *http.Request, status int, header http.Header, body []byte) {
	t.Helper()
	if err := validateAgainstOpenAPI(r, status, header, body); err != nil {
		t.Errorf("the response differs from the OpenAPI document: %.1500s", err)
	}
}

// validatingTransport checks each response against the OpenAPI document.
type validatingTransport struct {
	*http.Transport
	t testing.TB
}

func (v validatingTransport) RoundTrip(r *http.Request) (*http.Response, error) {
	resp, err := v.Transport.RoundTrip(r)
	if _, isBenchmark := v.t.(*testing.B); err != nil || isBenchmark || resp.Header.Get("Content-Encoding") != "" {
		return resp, err
	}

	var body []byte
	if resp.Header.Get("Content-Type") == "application/json" {
		body, err = io.ReadAll(resp.Body)
		_ = resp.Body.Close()
		if err != nil {
			return nil, err
		}
		resp.Body = io.NopCloser(bytes.NewReader(body))
	}

	checkAgainstOpenAPI(v.t, r, resp.StatusCode, resp.Header, body)
	return resp, nil
}

func TestValidationFindsWrongResponses(t *testing.T) { // [I12]
	learnRoutes(servertest.New(t))
	const person = `{"id":"a","kind":"person","name":"An"`
	for _, c := range []struct {
		status            int
		contentType, body string
		valid             bool
	}{
		{200, "application/json", person + `}`, true},
		{200, "application/json", person + `,"undocumented":1}`, false},
		{200, "application/json", person + `,"order":"1"}`, false},
		{200, "application/json", `{"id":"a"}`, false},
		{200, "application/pdf", "", false},
		{201, "application/json", person + `}`, false},
		{404, "application/json", `{"message":"no code"}`, false},
	} {
		validatedResponses.Clear()
		err := validateAgainstOpenAPI(
			httptest.NewRequestWithContext(t.Context(), "GET", "/v1/me", nil),
			c.status,
			http.Header{"Content-Type": {c.contentType}},
			[]byte(c.body),
		)
		if (err == nil) != c.valid {
			t.Errorf("%+v: got %v", c, err)
		}
	}
}

// The document must say which routes need credentials.
func TestOpenAPISecurityMatchesAccessTable(t *testing.T) { // [I12]
	public := map[string]bool{}
	for _, r := range serverRoutes(servertest.New(t)) {
		public[r.Template.Pattern()] = r.Public
	}

	for _, row := range routeCases {
		isPage := !strings.Contains(row.route, "/v1/") // answers with a sign-in form
		refused := row.access(anonymousRole, meeting.Open) == protocol.CodeSignInRequired
		if !isPage && row.route != "GET /v1/socket" && refused == public[row.route] {
			t.Errorf("%s: Public = %t, but the access table differs", row.route, public[row.route])
		}
	}
}

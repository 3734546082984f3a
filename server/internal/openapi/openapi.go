// Package openapi generates the OpenAPI 3.1 documents of the HTTP server from the Go types of its requests and
// responses, and serves them together with a reference page. Routes is the only input that is written by hand.
package openapi

import (
	"cmp"
	"encoding/json"
	"net/http"
	"path"
	"reflect"
	"regexp"
	"strconv"
	"strings"
	"sync"

	"github.com/danielgtaylor/huma/v2"

	"phonghop/server/internal/integration"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/protocol"
)

// Route describes one HTTP route.
type Route struct {
	Pattern string // as for http.ServeMux
	Summary string
	// Body and Reply are a value of the JSON body's type, a Content, or nil for no body.
	Body, Reply any
	// Status is the status of a success. The default is 200, or 204 without a Reply.
	Status int
	// Query lists the names of the URL parameters, separated by spaces.
	Query string
	// Public is true if the route needs neither a session nor an API key.
	Public bool

	// The other fields are for the API for other systems.

	ID          string // the name of the method in generated clients
	Scope       protocol.Scope
	Description string
	Params      any // a struct whose fields have a "query" or a "header" tag
}

// Content is a body that is not only JSON.
type Content struct {
	mediaTypes []string
	json       any
}

// File returns a body that has one of the media types.
func File(mediaTypes ...string) Content { return Content{mediaTypes: mediaTypes} }

// OrJSON returns a body that may also be JSON of the value's type.
func (c Content) OrJSON(value any) Content { return Content{c.mediaTypes, value} }

const (
	schemaPrefix = "#/components/schemas/"
	jsonType     = "application/json"

	integrationTag = "integration"
	deviceTag      = "device"
)

const introduction = `Routes under /api/v1 are for other systems, and need the key of a service account. They stay compatible: ` +
	`later versions only add routes, optional fields and values. Restricted agenda items never appear in them. ` +
	`All other routes are used by the project's own apps and pages, and are defined by the protocol specification.`

// newDocument describes the routes, and the webhooks.
func newDocument(routes []Route) *huma.OpenAPI {
	registry := huma.NewMapRegistry(schemaPrefix, schemaName)
	registry.RegisterTypeAlias(reflect.TypeFor[meeting.PersonSet](), reflect.TypeFor[[]string]())
	registry.RegisterTypeAlias(reflect.TypeFor[meeting.PersonMap[poll.Ballot]](), reflect.TypeFor[map[string]poll.Ballot]())
	doc := &huma.OpenAPI{
		OpenAPI: "3.1.0", Info: &huma.Info{Title: "phonghop", Version: "1", Description: introduction},
		Components: &huma.Components{Schemas: registry, SecuritySchemes: map[string]*huma.SecurityScheme{
			"apiKey": {Type: "http", Scheme: "bearer", Description: "The key of a service account. It starts with phk_."},
		}},
	}
	for _, r := range routes {
		op := r.operation(registry)
		if r.Scope == "" && !r.Public {
			doc.Components.SecuritySchemes["session"] = &huma.SecurityScheme{Type: "http", Scheme: "bearer", Description: "The token from POST /v1/sessions. Browsers send it as a cookie."}
			op.Security = []map[string][]string{{"session": {}}}
		}
		doc.AddOperation(op)
	}
	doc.Webhooks = map[string]*huma.PathItem{"event": {Post: &huma.Operation{
		OperationID: "receiveEvent", Summary: "Receive an event", Tags: []string{integrationTag}, Parameters: parameters(registry, webhookHeaders{}),
		Description: "Follows the Standard Webhooks specification. A message is retried for 7 days, and may arrive twice or out of order.",
		RequestBody: &huma.RequestBody{Required: true, Content: content(registry, integration.WebhookEvent{})},
		Responses:   map[string]*huma.Response{"2XX": {Description: "The receiver has stored the event."}},
	}}}
	correctSchemas(registry)
	return doc
}

// schemaName qualifies the name of a type by its package, because several packages have types of the same name. The
// types of the API for other systems keep their plain names.
func schemaName(t reflect.Type, hint string) string {
	for t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	name, pkg := huma.DefaultSchemaNamer(t, hint), path.Base(t.PkgPath())
	if pkg == "." || pkg == "integration" || t == reflect.TypeFor[protocol.Problem]() {
		return name
	}
	return pkg + "." + name
}

// correctSchemas fixes where huma's schemas differ from what encoding/json writes, and allows later versions to add
// fields.
func correctSchemas(registry huma.Registry) {
	for name, schema := range registry.Map() {
		if reflect.PointerTo(registry.TypeFromRef(schemaPrefix + name)).Implements(reflect.TypeFor[json.Marshaler]()) {
			*schema = huma.Schema{Description: "See the protocol specification."}
			continue
		}
		schema.AdditionalProperties = nil
		for _, required := range schema.Required {
			if p := schema.Properties[required]; p.Type == huma.TypeObject || p.ContentEncoding != "" {
				p.Nullable = true // a nil map or byte slice
			}
		}
	}
}

var (
	pathParameter = regexp.MustCompile(`\{(\w+)\}`)
	word          = regexp.MustCompile(`[A-Za-z0-9]+`)
)

func (r Route) operation(registry huma.Registry) *huma.Operation {
	method, urlPath, _ := strings.Cut(strings.TrimSuffix(r.Pattern, "{$}"), " ")
	op := &huma.Operation{Method: method, Path: urlPath, Summary: r.Summary, Description: r.Description, Tags: []string{deviceTag},
		OperationID: cmp.Or(r.ID, strings.ToLower(strings.Join(word.FindAllString(r.Pattern, -1), "-")))}
	for _, match := range pathParameter.FindAllStringSubmatch(urlPath, -1) {
		op.Parameters = append(op.Parameters, &huma.Param{Name: match[1], In: "path", Required: true, Schema: &huma.Schema{Type: huma.TypeString}})
	}
	for name := range strings.FieldsSeq(r.Query) {
		op.Parameters = append(op.Parameters, &huma.Param{Name: name, In: "query", Schema: &huma.Schema{Type: huma.TypeString}})
	}
	if r.Params != nil {
		op.Parameters = append(op.Parameters, parameters(registry, r.Params)...)
	}
	status := cmp.Or(r.Status, http.StatusOK)
	if r.Status == 0 && r.Reply == nil {
		status = http.StatusNoContent
	}
	reply := content(registry, r.Reply)
	failure := content(registry, protocol.Problem{})
	if !strings.Contains(urlPath, "/v1/") { // pages show errors and redirects as HTML
		failure[html] = &huma.MediaType{}
	}
	op.Responses = map[string]*huma.Response{
		strconv.Itoa(status): {Description: http.StatusText(status), Content: reply},
		"default":            {Description: "An error. Programs should test its code.", Content: failure},
	}
	if status == http.StatusSeeOther {
		op.Responses["200"] = &huma.Response{Description: "A form, if the user must sign in or correct the input.", Content: content(registry, File(html))}
	}
	if r.Body != nil {
		op.RequestBody = &huma.RequestBody{Required: true, Content: content(registry, r.Body)}
	}
	if r.Scope != "" {
		op.Tags, op.Security = []string{integrationTag}, []map[string][]string{{"apiKey": {string(r.Scope)}}}
		if status == http.StatusCreated {
			op.Responses["200"] = &huma.Response{Description: "The request was a repetition, and changed nothing.", Content: reply}
		}
	}
	return op
}

func parameters(registry huma.Registry, params any) (out []*huma.Param) {
	for _, field := range reflect.VisibleFields(reflect.TypeOf(params)) {
		for _, in := range []string{"query", "header"} {
			if name := field.Tag.Get(in); name != "" {
				p := &huma.Param{Name: name, In: in, Required: field.Tag.Get("required") != "", Schema: huma.SchemaFromField(registry, field, "")}
				p.Description, p.Schema.Description = p.Schema.Description, ""
				out = append(out, p)
			}
		}
	}
	return out
}

func content(registry huma.Registry, body any) map[string]*huma.MediaType {
	c, ok := body.(Content)
	if !ok {
		c.json = body
	}
	out := map[string]*huma.MediaType{}
	for _, mediaType := range c.mediaTypes {
		out[mediaType] = &huma.MediaType{}
	}
	if c.json != nil {
		out[jsonType] = &huma.MediaType{Schema: registry.Schema(reflect.TypeOf(c.json), true, "")}
	}
	return out
}

// The documents are built on first use, because most servers are never asked for them.
var (
	allRoutesJSON         = sync.OnceValues(func() ([]byte, error) { return encode(newDocument(Routes())) })
	integrationRoutesJSON = sync.OnceValues(func() ([]byte, error) { return encode(newDocument(integrationRoutes)) })
)

func encode(doc *huma.OpenAPI) ([]byte, error) { return json.MarshalIndent(doc, "", "  ") }

// ServeAllRoutes serves the OpenAPI document of all routes.
func ServeAllRoutes(w http.ResponseWriter, _ *http.Request) { serve(w, jsonType, allRoutesJSON) }

// ServeIntegrationRoutes serves the OpenAPI document of the API for other systems, for generating clients.
func ServeIntegrationRoutes(w http.ResponseWriter, _ *http.Request) {
	serve(w, jsonType, integrationRoutesJSON)
}

func serve(w http.ResponseWriter, contentType string, build func() ([]byte, error)) {
	data, err := build()
	if err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
		return
	}
	w.Header().Set("Content-Type", contentType)
	_, _ = w.Write(data) // the client may have disconnected
}

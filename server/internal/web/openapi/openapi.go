// Package openapi generates the OpenAPI 3.1 documents of the HTTP server from the Go types of its requests and
// responses, and serves them together with a reference page. Its input is httpx.Router.Routes.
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

	"phonghop/server/internal/web/httpx"
	"phonghop/server/internal/web/integration"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/poll"
	"phonghop/shared/protocol"
)

const (
	schemaPrefix = "#/components/schemas/"

	integrationTag = "integration"
	deviceTag      = "device"
)

const introduction = `Routes under /api/v1 are for other systems, and need the key of a service account. They stay compatible: ` +
	`later versions only add routes, optional fields and values. Restricted agenda items never appear in them. ` +
	`All other routes are used by the project's own apps and pages, and are defined by the protocol specification.`

type webhookHeaders struct {
	ID        string `header:"Webhook-Id" required:"true" doc:"The same in every retry. Use it to drop duplicates."`
	Timestamp string `header:"Webhook-Timestamp" required:"true" doc:"The time of this attempt, in Unix seconds."`
	Signature string `header:"Webhook-Signature" required:"true" doc:"\"v1,\" and the base64 of the HMAC-SHA256 of ID.TIMESTAMP.BODY."`
}

// newDocument describes the routes, and the webhooks.
func newDocument(routes []httpx.Route) *huma.OpenAPI {
	registry := huma.NewMapRegistry(schemaPrefix, schemaName)
	registry.RegisterTypeAlias(reflect.TypeFor[meeting.PersonSet](), reflect.TypeFor[[]string]())
	registry.RegisterTypeAlias(reflect.TypeFor[meeting.PersonMap[poll.Ballot]](), reflect.TypeFor[map[string]poll.Ballot]())

	doc := &huma.OpenAPI{
		OpenAPI: "3.1.0",
		Info:    &huma.Info{Title: "phonghop", Version: "1", Description: introduction},
		Components: &huma.Components{Schemas: registry, SecuritySchemes: map[string]*huma.SecurityScheme{
			"apiKey": {Type: "http", Scheme: "bearer", Description: "The key of a service account. It starts with phk_."},
		}},
	}

	for _, r := range routes {
		op := operation(r, registry)
		if r.Scope == "" && !r.Public {
			doc.Components.SecuritySchemes["session"] = &huma.SecurityScheme{
				Type:        "http",
				Scheme:      "bearer",
				Description: "The token from POST /v1/sessions. Browsers send it as a cookie.",
			}
			op.Security = []map[string][]string{{"session": {}}}
		}
		doc.AddOperation(op)
	}

	doc.Webhooks = map[string]*huma.PathItem{"event": {Post: &huma.Operation{
		OperationID: "receiveEvent",
		Summary:     "Receive an event",
		Tags:        []string{integrationTag},
		Parameters:  parameters(registry, webhookHeaders{}),
		Description: "Follows the Standard Webhooks specification. A message is retried for 7 days, and may arrive twice or out of order.",
		RequestBody: &huma.RequestBody{Required: true, Content: content(registry, reflect.TypeFor[integration.WebhookEvent](), "")},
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

	name := huma.DefaultSchemaNamer(t, hint)
	pkg := path.Base(t.PkgPath())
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

func operation(r httpx.Route, registry huma.Registry) *huma.Operation {
	method, urlPath, _ := strings.Cut(strings.TrimSuffix(r.Template.Pattern(), "{$}"), " ")
	words := word.FindAllString(r.Template.Pattern(), -1)
	defaultID := strings.ToLower(strings.Join(words, "-"))

	op := &huma.Operation{
		Method:      method,
		Path:        urlPath,
		Summary:     r.Summary,
		Description: r.Description,
		Tags:        []string{deviceTag},
		OperationID: cmp.Or(r.ID, defaultID),
	}

	for _, match := range pathParameter.FindAllStringSubmatch(urlPath, -1) {
		op.Parameters = append(op.Parameters, &huma.Param{
			Name:     match[1],
			In:       "path",
			Required: true,
			Schema:   &huma.Schema{Type: huma.TypeString},
		})
	}

	for _, name := range r.Template.QueryNames() {
		op.Parameters = append(op.Parameters, &huma.Param{Name: name, In: "query", Schema: &huma.Schema{Type: huma.TypeString}})
	}

	if r.Params != nil {
		op.Parameters = append(op.Parameters, parameters(registry, r.Params)...)
	}

	status := r.SuccessStatus()
	reply := content(registry, r.Reply, r.Produces)

	failure := content(registry, reflect.TypeFor[protocol.Problem](), "")
	if !strings.Contains(urlPath, "/v1/") { // pages show errors and redirects as HTML
		failure["text/html"] = &huma.MediaType{}
	}

	op.Responses = map[string]*huma.Response{
		strconv.Itoa(status): {Description: http.StatusText(status), Content: reply},
		"default":            {Description: "An error. Programs should test its code.", Content: failure},
	}
	if status == http.StatusSeeOther {
		op.Responses["200"] = &huma.Response{
			Description: "A form, if the user must sign in or correct the input.",
			Content:     content(registry, nil, "html"),
		}
	}

	if r.Body != nil || r.Consumes != "" {
		op.RequestBody = &huma.RequestBody{Required: true, Content: content(registry, r.Body, r.Consumes)}
	}

	if r.Scope != "" {
		op.Tags = []string{integrationTag}
		op.Security = []map[string][]string{{"apiKey": {string(r.Scope)}}}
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
				p := &huma.Param{
					Name:     name,
					In:       in,
					Required: field.Tag.Get("required") != "",
					Schema:   huma.SchemaFromField(registry, field, ""),
				}
				p.Description = p.Schema.Description
				p.Schema.Description = ""
				out = append(out, p)
			}
		}
	}

	return out
}

// content describes a body that is JSON of the type, unless that is nil, or has one of the formats.
func content(registry huma.Registry, body reflect.Type, formats string) map[string]*huma.MediaType {
	out := map[string]*huma.MediaType{}
	for format := range strings.FieldsSeq(formats) {
		mediaType, _, _ := strings.Cut(httpx.MediaType(format), ";")
		out[mediaType] = &huma.MediaType{}
	}

	if body != nil {
		out["application/json"] = &huma.MediaType{Schema: registry.Schema(body, true, "")}
	}

	return out
}

// Document returns the OpenAPI document of the routes, as JSON.
func Document(routes []httpx.Route) ([]byte, error) {
	return json.MarshalIndent(newDocument(routes), "", "  ")
}

// split separates the routes for other systems from the others.
func split(routes []httpx.Route) (forSystems, forDevices []httpx.Route) {
	for _, r := range routes {
		if r.Scope != "" {
			forSystems = append(forSystems, r)
		} else {
			forDevices = append(forDevices, r)
		}
	}
	return forSystems, forDevices
}

// Register adds the routes that serve the documents of all of r's routes, and their reference page.
func Register(r *httpx.Router) {
	all := serve("json", func() ([]byte, error) { return Document(r.Routes()) })
	forSystems := serve("json", func() ([]byte, error) {
		routes, _ := split(r.Routes())
		return Document(routes)
	})
	r.HandleHTTP("GET /api/docs", serveReference(r), httpx.Route{Summary: "Show this reference", Public: true, Produces: "html"})
	r.HandleHTTP("GET /api/openapi.json", all,
		httpx.Route{Summary: "Get the OpenAPI document of all routes", Public: true, Produces: "json"})
	r.HandleHTTP("GET /api/v1/openapi.json", forSystems,
		httpx.Route{Summary: "Get the OpenAPI document for other systems", Public: true, Produces: "json"})
}

// serve returns a handler that builds its response on first use, because most servers are never asked for it.
func serve(format string, build func() ([]byte, error)) http.HandlerFunc {
	build = sync.OnceValues(build)
	return func(w http.ResponseWriter, _ *http.Request) {
		data, err := build()
		if err != nil {
			http.Error(w, err.Error(), http.StatusInternalServerError)
			return
		}
		w.Header().Set("Content-Type", httpx.MediaType(format))
		_, _ = w.Write(data) // the client may have disconnected
	}
}

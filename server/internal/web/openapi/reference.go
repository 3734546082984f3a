package openapi

import (
	"bytes"
	"crypto/sha256"
	_ "embed"
	"encoding/base64"
	"fmt"
	"html/template"
	"net/http"
	"slices"
	"strings"

	"phonghop/server/internal/web/httpx"

	"github.com/danielgtaylor/huma/v2"
)

var (
	//go:embed reference.html
	referenceTemplate string
	//go:embed reference.css
	referenceStyle string
)

// serveReference serves a readable form of the OpenAPI document. The page has no scripts and loads nothing, so it works
// without the internet and can be saved as one file.
func serveReference(router *httpx.Router) http.HandlerFunc {
	page := serve("html", func() ([]byte, error) { return referencePage(router.Routes()) })
	return func(w http.ResponseWriter, r *http.Request) {
		sum := sha256.Sum256([]byte(referenceStyle))
		w.Header().Set(
			"Content-Security-Policy",
			"default-src 'none'; style-src 'sha256-"+base64.StdEncoding.EncodeToString(sum[:])+"'; frame-ancestors 'none'; base-uri 'none'",
		)
		page(w, r)
	}
}

func referencePage(routes []httpx.Route) ([]byte, error) {
	page, err := template.New("reference").Funcs(template.FuncMap{
		"schemaName": func(s *huma.Schema) string { return strings.TrimPrefix(s.Ref, schemaPrefix) },
		"mapValues": func(s *huma.Schema) *huma.Schema {
			values, _ := s.AdditionalProperties.(*huma.Schema)
			return values
		},
		"contains": slices.Contains[[]string],
		"limits":   describeLimits,
	}).Parse(referenceTemplate)
	if err != nil {
		return nil, err
	}

	operations := func(routes []httpx.Route, registry huma.Registry) (out []*huma.Operation) {
		for _, r := range routes {
			op := operation(r, registry)
			op.Metadata = map[string]any{"public": r.Public, "scope": r.Scope}
			out = append(out, op)
		}
		return out
	}

	integrationRoutes, deviceRoutes := split(routes)
	doc := newDocument(routes)
	registry := doc.Components.Schemas
	var out bytes.Buffer
	err = page.Execute(&out, map[string]any{
		"Style": template.CSS(referenceStyle), //nolint:gosec // an embedded file
		"Info":  doc.Info, "Webhook": doc.Webhooks["event"].Post, "Schemas": registry.Map(),
		"Integration": operations(integrationRoutes, registry), "Device": operations(deviceRoutes, registry),
	})

	return out.Bytes(), err
}

// describeLimits returns the allowed values of a schema as text.
func describeLimits(s *huma.Schema) string {
	if s.Items != nil && s.MaxItems == nil {
		s = s.Items
	}

	switch {
	case len(s.Enum) > 0:
		return "One of: " + strings.ReplaceAll(strings.Trim(fmt.Sprint(s.Enum), "[]"), " ", ", ") + "."
	case s.Minimum != nil && s.Maximum != nil:
		return fmt.Sprintf("From %g to %g.", *s.Minimum, *s.Maximum)
	case s.MaxLength != nil:
		return fmt.Sprintf("At most %d characters.", *s.MaxLength)
	case s.MaxItems != nil:
		return fmt.Sprintf("At most %d entries.", *s.MaxItems)
	case s.Pattern != "":
		return "Matches " + s.Pattern
	}

	return ""
}

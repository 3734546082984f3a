package pages

import (
	"bytes"
	"crypto/sha256"
	_ "embed"
	"encoding/base64"
	"fmt"
	"html/template"
	"net/http"

	"phonghop/server/internal/web/httpx"
)

// pageStyle is the inline CSS of all pages. The Content-Security-Policy allows only the CSS with this hash, so the
// browser ignores any injected style or script.
//
//go:embed page.css
var pageStyle string

// styleSource is pageStyle as a source expression of a Content-Security-Policy.
var styleSource = func() string {
	sum := sha256.Sum256([]byte(pageStyle))
	return "'sha256-" + base64.StdEncoding.EncodeToString(sum[:]) + "'"
}()

// contentSecurityPolicy is the Content-Security-Policy header of the HTML pages. It allows only the CSS in pageStyle,
// images from this server, and forms that submit to this server.
var contentSecurityPolicy = "default-src 'none'; style-src " + styleSource +
	"; img-src 'self'; form-action 'self'; frame-ancestors 'none'; base-uri 'none'"

// newPageTemplate wraps a body template in the common page layout. Its data must embed commonPageData.
func newPageTemplate(name, body string) *template.Template {
	return template.Must(template.New(name).Parse(`<!DOCTYPE html>
<html lang="{{.T "language.code"}}"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1">
<title>{{.Title}}</title><style>{{.Style}}</style>{{with .Refresh}}<meta http-equiv="refresh" content="{{.}}">{{end}}</head>
` + body + `</html>
`))
}

// commonPageData holds the template data common to all pages.
type commonPageData struct {
	Title       string
	Refresh     int  // auto-refresh interval in seconds; 0 disables it
	Unencrypted bool // the page is served over plain HTTP
	IsStart     bool // the page is shown while the client is downloaded
	texts       map[string]string
}

// Style returns pageStyle. As template text it would lose its comments, and no longer match styleSource.
func (commonPageData) Style() template.CSS { return template.CSS(pageStyle) } //nolint:gosec // an embedded file

// T returns the translated text for key.
func (d commonPageData) T(key string) string { return d.texts[key] }

// commonPageDataFor returns the common data in the request's language, with the room's name as title.
func (h *Handler) commonPageDataFor(r *http.Request) commonPageData {
	return commonPageData{
		Title:       h.Registry.Roster().State().Name,
		Unencrypted: httpx.IsPlainHTTP(r),
		IsStart:     isStart(r),
		texts:       h.Translator.TextsFor(r.Header.Get("Accept-Language")),
	}
}

// renderPage executes a page template and writes the response.
func (h *Handler) renderPage(w http.ResponseWriter, r *http.Request, status int, page *template.Template, data any) {
	var out bytes.Buffer
	if err := page.Execute(&out, data); err != nil {
		h.WriteError(w, r, err)
		return
	}

	header := w.Header()
	header.Set("Content-Type", "text/html; charset=utf-8")
	header.Set("Content-Security-Policy", contentSecurityPolicy)
	header.Set("Vary", "Accept-Language, Cookie")

	if isStart(r) && r.Method == http.MethodGet && status == http.StatusOK { // it asks again every few seconds
		etag := fmt.Sprintf(`"%.12x"`, sha256.Sum256(out.Bytes()))
		header.Set("ETag", etag)
		if r.Header.Get("If-None-Match") == etag {
			w.WriteHeader(http.StatusNotModified)
			return
		}
	}

	w.WriteHeader(status)
	_, _ = w.Write(out.Bytes()) // the browser may have disconnected
}

package pages

import (
	"net/http"
	"net/url"

	"phonghop/server/internal/web/httpx"
)

// WebClient serves the browser client: its start page and static files.
type WebClient interface {
	// Page serves the start page, with the room's name and the texts of each language, the browser's first. The page must allow the
	// inline CSS that styleSource describes, a source expression of a Content-Security-Policy.
	Page(w http.ResponseWriter, r *http.Request, room string, texts []map[string]string, styleSource string)
	// File serves a static file. It returns false, without writing, if there is no such file.
	File(w http.ResponseWriter, r *http.Request) bool
}

// serveFrontPage serves the browser client at the room's root URL. If the server has no browser client, it redirects to
// /join.
func (h *Handler) serveFrontPage(w http.ResponseWriter, r *http.Request) {
	httpx.SetDeadlines(w, httpx.BodyReadTimeout, httpx.ResponseTimeout)
	if h.WebClient == nil {
		http.Redirect(w, r, "/join", http.StatusFound)
		return
	}

	texts := []map[string]string{
		h.Translator.TextsFor(r.Header.Get("Accept-Language")),
		h.Translator.TextsFor("vi"),
		h.Translator.TextsFor("en"),
	}

	h.WebClient.Page(w, r, h.Registry.Roster().State().Name, texts, styleSource)
}

func (h *Handler) serveClientFile(w http.ResponseWriter, r *http.Request) {
	httpx.SetDeadlines(w, httpx.BodyReadTimeout, httpx.ResponseTimeout)
	httpx.AllowSlowDownload(w, r)
	if h.WebClient == nil || !h.WebClient.File(w, r) {
		h.WriteError(w, r, httpx.ErrNotFound)
	}
}

// joinPage is the page that the room's QR code opens.
var joinPage = newPageTemplate("join", `<body><main><h1>{{.Title}}</h1>
{{if .Unencrypted}}<p class="open">{{.T "plain_http.banner"}}</p>{{end}}
{{if .HasWebClient}}<p><a class="go" href="/">{{.T "web.enter"}}</a></p>{{end}}<p><a class="go plain" href="/read">{{.T "noscript.title"}}</a></p>
{{if not .Unencrypted}}<p>{{if .HasWebClient}}{{.T "web.or_app"}}{{else}}{{.T "web.open"}}{{end}}</p>
<p><code>https://{{.Host}}</code></p><p>{{.T "web.code"}}</p><p><code>{{.Code}}</code></p>{{end}}
{{range .Installers}}<p><a class="go plain" href="/app/{{.ID}}">{{$.T "web.get_app"}} {{.Label}}, {{.Size}}</a></p>
{{if eq .System "android"}}<p class="help">{{$.T "web.install_android"}}</p>{{end}}{{end}}
{{with .OtherInstallers}}<details><summary>{{$.T "web.other_apps"}}</summary><ul>{{range .}}<li><a href="/app/{{.ID}}">{{.Label}}, {{.Size}}</a></li>{{end}}</ul></details>{{end}}
{{if .HasCA}}<p class="help"><a href="/help">{{.T "web.help"}}</a></p>{{end}}
{{if not .HasWebClient}}<p class="help">{{.T "web.no_browser"}}</p>{{end}}
</main></body>`)

type joinPageData struct {
	commonPageData
	Host, Code   string
	HasCA        bool
	HasWebClient bool // the browser client is available
	// Installers are for the visitor's device, and OtherInstallers for other systems.
	Installers, OtherInstallers []installerView
}

func (h *Handler) showJoin(w http.ResponseWriter, r *http.Request) {
	httpx.SetDeadlines(w, httpx.BodyReadTimeout, httpx.ResponseTimeout)
	if query := httpx.ExtractCheckInParams(r.URL.Query()); query != "" && h.WebClient != nil {
		target := url.URL{Path: "/", RawQuery: query}
		http.Redirect(w, r, target.String(), http.StatusFound) // check-in links skip the choice of client
		return
	}

	data := joinPageData{
		commonPageData: h.commonPageDataFor(r),
		Host:           r.Host,
		Code:           h.Code,
		HasCA:          h.CACertPEM != nil,
		HasWebClient:   h.WebClient != nil,
	}

	data.Installers, data.OtherInstallers = h.installerOffers(r)
	h.renderPage(w, r, http.StatusOK, joinPage, data)
}

// serveCACertificate serves the room's CA certificate for devices to install.
func (h *Handler) serveCACertificate(w http.ResponseWriter, r *http.Request) {
	if h.CACertPEM == nil {
		h.WriteError(w, r, httpx.ErrNotFound)
		return
	}
	httpx.SetDeadlines(w, httpx.BodyReadTimeout, httpx.ResponseTimeout)
	w.Header().Set("Content-Type", "application/x-x509-ca-cert")
	w.Header().Set("Content-Disposition", `attachment; filename="phonghop.crt"`)
	_, _ = w.Write(h.CACertPEM)
}

package web

import "net/http"

// WebClient serves the browser client: its start page and static files.
type WebClient interface {
	// Page serves the start page, with the room's name and the texts in the user's language.
	Page(w http.ResponseWriter, r *http.Request, room string, words map[string]string)
	// File serves a static file. It returns false, without writing, if there is no such file.
	File(w http.ResponseWriter, r *http.Request) bool
}

// frontPage serves the browser client at the room's root URL, or redirects to /join if there is none.
func (s *Server) frontPage(w http.ResponseWriter, r *http.Request) {
	setDeadlines(w, bodyTimeout, responseTimeout)
	if s.Browser == nil {
		http.Redirect(w, r, "/join", http.StatusFound)
		return
	}
	s.Browser.Page(w, r, s.Registry.Roster().State().Name, s.translator.table(r.Header.Get("Accept-Language")))
}

func (s *Server) clientFile(w http.ResponseWriter, r *http.Request) {
	setDeadlines(w, bodyTimeout, responseTimeout)
	if s.Browser == nil || !s.Browser.File(w, r) {
		s.writeError(w, r, errNotFound)
	}
}

// joinPage is the page that the room's QR code opens.
var joinPage = newPageTemplate("join", `<body><main><h1>{{.Title}}</h1>
{{if .Open}}<p class="open">{{.T "clear.banner"}}</p>{{end}}
{{if .Browser}}<p><a class="go" href="/">{{.T "web.enter"}}</a></p>{{end}}<p><a class="go plain" href="/read">{{.T "plain.title"}}</a></p>
{{if not .Open}}<p>{{if .Browser}}{{.T "web.or_app"}}{{else}}{{.T "web.open"}}{{end}}</p>
<p><code>https://{{.Host}}</code></p><p>{{.T "web.code"}}</p><p><code>{{.Code}}</code></p>{{end}}
{{if .Authority}}<p class="help"><a href="/help">{{.T "web.help"}}</a></p>{{end}}
{{if not .Browser}}<p class="help">{{.T "web.no_browser"}}</p>{{end}}
</main></body>`)

type joinData struct {
	pageBase
	Host, Code string
	Authority  bool
	Browser    bool // the browser client is available
}

func (s *Server) join(w http.ResponseWriter, r *http.Request) {
	setDeadlines(w, bodyTimeout, responseTimeout)
	if to := checkInQuery(r.URL.Query()); to != "" && s.Browser != nil {
		http.Redirect(w, r, "/?"+to, http.StatusFound) // check-in links skip the choice of client
		return
	}
	s.renderPage(w, r, http.StatusOK, joinPage, joinData{
		pageBase: s.pageBaseFor(r), Host: r.Host, Code: s.Code, Authority: s.Authority != nil, Browser: s.Browser != nil,
	})
}

// caCertificate serves the room's CA certificate for devices to install.
func (s *Server) caCertificate(w http.ResponseWriter, r *http.Request) {
	if s.Authority == nil {
		s.writeError(w, r, errNotFound)
		return
	}
	setDeadlines(w, bodyTimeout, responseTimeout)
	w.Header().Set("Content-Type", "application/x-x509-ca-cert")
	w.Header().Set("Content-Disposition", `attachment; filename="phonghop.crt"`)
	_, _ = w.Write(s.Authority)
}

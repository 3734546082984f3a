package web

import (
	"context"
	"fmt"
	"net/http"
	"strings"
	"sync"

	"phonghop/server/internal/ops/backup/sheet"
	"phonghop/shared/discovery"
	"phonghop/shared/domain/roster"
)

// Setup is the first-run page, on which the installer names the room and its first secretary. It serves only the local
// machine.
type Setup struct {
	// CreateRoom creates the room.
	CreateRoom func(ctx context.Context, room, secretary, pin string) error
	// Code and Addresses are shown so that devices can join.
	Code      string
	Addresses []string
	// Recovery provides the recovery sheet that is shown once, after the room is created. It may be nil.
	Recovery Recovery

	server *Server
	mu     sync.Mutex // held while a request is handled
	room   string     // the room's name, once created
	done   chan struct{}
}

// NewSetupHandler initializes f and returns its handler. Of c, only Log and TrustedProxies are used.
func NewSetupHandler(f *Setup, c Config) (http.Handler, error) {
	said, err := loadTranslator()
	if err != nil {
		return nil, err
	}
	f.server, f.done = &Server{Config: c, translator: said, proxyWarnings: newProxyWarnings(), metrics: newHTTPMetrics(nil, func() int { return 0 })}, make(chan struct{})
	m := http.NewServeMux()
	m.HandleFunc("GET /", f.handleGet)
	m.HandleFunc("POST /{$}", f.handlePost)
	return f.server.withClientAddress(withSecurityHeaders(f.server.withCSRFAndRecovery(localOnly(m)), true)), nil
}

// Done returns a channel that is closed once the room exists.
func (f *Setup) Done() <-chan struct{} { return f.done }

// localOnly rejects requests from other machines, and DNS rebinding attacks through a local browser.
func localOnly(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !onThisMachine(r) {
			http.Error(w, "only from this machine", http.StatusForbidden)
			return
		}
		next.ServeHTTP(w, r)
	})
}

var setupPage = newPageTemplate("first", `<body><main><h1>{{.Title}}</h1>
{{if .Room}}<p>{{.T "first.join"}}</p>{{range .Addresses}}<p><code>{{.}}</code></p>{{end}}
<p>{{.T "web.code"}}</p><p><code>{{.Code}}</code></p>
{{with .Addresses}}<p><a class="go" href="{{index . 0}}/">{{$.T "web.enter"}}</a></p>{{end}}<p class="help">{{.T "first.next"}}</p>
{{with .Sheet}}{{.HTML}}<p class="open screen">{{$.T "recovery.first"}}</p>{{end}}
{{else}}<p>{{.T "first.what"}}</p>{{with .Wrong}}<p class="wrong" role="alert">{{.}}</p>{{end}}
<form method="post" action="/" autocomplete="off">
<label for="room">{{.T "first.room"}}</label><input id="room" name="room" required maxlength="{{.Longest}}" value="{{.Typed.Room}}" autofocus>
<label for="secretary">{{.T "first.secretary"}}</label><input id="secretary" name="secretary" required maxlength="{{.Longest}}" value="{{.Typed.Secretary}}">
<label for="pin">{{.T "first.pin"}}</label><input id="pin" name="pin" type="password" autocomplete="new-password" required minlength="6" maxlength="64">
<label for="again">{{.T "first.again"}}</label><input id="again" name="again" type="password" autocomplete="new-password" required maxlength="64">
<button>{{.T "first.make"}}</button></form>{{end}}</main></body>`)

type setupData struct {
	pageBase
	Room, Code string
	Addresses  []string
	Wrong      string
	Sheet      *sheet.Sheet
	Typed      struct{ Room, Secretary string }
}

// Longest returns the maximum length of a name, for the template.
func (setupData) Longest() int { return roster.MaxName }

func (f *Setup) data(r *http.Request) setupData {
	d := setupData{pageBase: pageBase{table: f.server.translator.table(r.Header.Get("Accept-Language"))}, Room: f.room, Code: f.Code, Addresses: f.Addresses}
	if d.Title = d.T("first.title"); f.room != "" {
		d.Title = f.room
	}
	return d
}

func (f *Setup) handleGet(w http.ResponseWriter, r *http.Request) {
	f.mu.Lock()
	defer f.mu.Unlock()
	setDeadlines(w, bodyTimeout, responseTimeout)
	f.show(w, r, http.StatusOK, f.data(r))
}

func (f *Setup) handlePost(w http.ResponseWriter, r *http.Request) {
	f.mu.Lock()
	defer f.mu.Unlock()
	setDeadlines(w, bodyTimeout, responseTimeout)
	d := f.data(r)
	r.Body = http.MaxBytesReader(w, r.Body, maxBody)
	d.Typed.Room, d.Typed.Secretary = strings.TrimSpace(r.PostFormValue("room")), strings.TrimSpace(r.PostFormValue("secretary"))
	pin := r.PostFormValue("pin")
	status := http.StatusOK
	switch {
	case f.room != "": // duplicate submission
	case pin != r.PostFormValue("again"):
		d.Wrong, status = d.T("first.differ"), http.StatusUnprocessableEntity
	default:
		if err := f.CreateRoom(r.Context(), d.Typed.Room, d.Typed.Secretary, pin); err != nil {
			p := f.server.problemOf(r, err)
			d.Wrong, status = f.server.translator.refusalText(r.Header.Get("Accept-Language"), p.Code), p.status
			break
		}
		f.room = d.Typed.Room
		d = f.data(r)
		if f.Recovery != nil {
			d.Sheet, _ = f.Recovery.Sheet() // the room exists now, and doctor reports a key that cannot be read
		}
		defer close(f.done)
	}
	f.show(w, r, status, d)
}

// show renders the page, or a plain-text summary for command-line clients.
func (f *Setup) show(w http.ResponseWriter, r *http.Request, status int, d setupData) {
	if r.Header.Get("Accept") != "text/plain" {
		f.server.renderPage(w, r, status, setupPage, d)
		return
	}
	w.Header().Set("Content-Type", "text/plain; charset=utf-8")
	w.WriteHeader(status)
	switch {
	case d.Wrong != "":
		_, _ = fmt.Fprintln(w, d.Wrong)
	case d.Room != "":
		_, _ = fmt.Fprintf(w, "%s\n%s\n  %s\n%s\n  %s\n", d.Room, d.T("first.join"), strings.Join(d.Addresses, "\n  "), d.T("web.code"), d.Code)
		if d.Sheet == nil {
			return
		}
		if text, err := d.Sheet.Text(discovery.OnDark); err == nil {
			_, _ = fmt.Fprintf(w, "%s\n%s\n", text, d.T("recovery.first"))
		}
	}
}

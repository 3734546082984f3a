package pages

import (
	"context"
	"fmt"
	"net/http"
	"strings"
	"sync"

	"phonghop/server/internal/ops/backup/sheet"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/discovery"
	"phonghop/shared/domain/roster"
)

// Setup is the first-run page, on which the installer names the room and its first secretary. It serves only the local
// machine.
type Setup struct {
	// CreateRoom creates the room.
	CreateRoom func(ctx context.Context, room, secretary, pin string) error
	// Code and Addresses are displayed on the setup page. Users need them to connect their devices to the room.
	Code      string
	Addresses []string
	// Recovery provides the recovery sheet that is shown once, after the room is created. It may be nil.
	Recovery interface{ Sheet() (*sheet.Sheet, error) }

	pages    *Handler
	mu       sync.Mutex // held while a request is handled
	roomName string     // the room's name, once created
	done     chan struct{}
}

// Done returns a channel that is closed once the room exists.
func (s *Setup) Done() <-chan struct{} { return s.done }

// Handler initializes s and returns the HTTP handler of the setup page. The handler rejects requests from other
// machines. It also rejects requests that a malicious web site makes through a local browser by DNS rebinding.
func (s *Setup) Handler(responder *httpx.Responder) http.Handler {
	s.pages = &Handler{Responder: responder}
	s.done = make(chan struct{})
	m := http.NewServeMux()
	m.HandleFunc("GET /", s.handleGet)
	m.HandleFunc("POST /{$}", s.handlePost)
	return httpx.RestrictToLocalRequests(m, http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		http.Error(w, "only from this machine", http.StatusForbidden)
	}))
}

var setupPage = newPageTemplate("setup", `<body><main><h1>{{.Title}}</h1>
{{if .Room}}<p>{{.T "first.join"}}</p>{{range .Addresses}}<p><code>{{.}}</code></p>{{end}}
<p>{{.T "web.code"}}</p><p><code>{{.Code}}</code></p>
{{with .Addresses}}<p><a class="go" href="{{index . 0}}/">{{$.T "web.enter"}}</a></p>{{end}}<p class="help">{{.T "first.next"}}</p>
{{with .Sheet}}{{.HTML}}<p class="open screen">{{$.T "recovery.first"}}</p>{{end}}
{{else}}<p>{{.T "first.what"}}</p>{{with .ErrorText}}<p class="wrong" role="alert">{{.}}</p>{{end}}
<form method="post" action="/" autocomplete="off">
<label for="room">{{.T "first.room"}}</label><input id="room" name="room" required maxlength="{{.MaxNameLength}}" value="{{.Form.Room}}" autofocus>
<label for="secretary">{{.T "first.secretary"}}</label><input id="secretary" name="secretary" required maxlength="{{.MaxNameLength}}" value="{{.Form.Secretary}}">
<label for="pin">{{.T "first.pin"}}</label><input id="pin" name="pin" type="password" autocomplete="new-password" required minlength="6" maxlength="64">
<label for="again">{{.T "first.again"}}</label><input id="again" name="again" type="password" autocomplete="new-password" required maxlength="64">
<button>{{.T "first.make"}}</button></form>{{end}}</main></body>`)

type setupPageData struct {
	commonPageData
	Room, Code string
	Addresses  []string
	ErrorText  string
	Sheet      *sheet.Sheet
	Form       struct{ Room, Secretary string }
}

// MaxNameLength returns the maximum length of a name, for the template.
func (setupPageData) MaxNameLength() int { return roster.MaxName }

func (s *Setup) pageData(r *http.Request) setupPageData {
	data := setupPageData{
		commonPageData: commonPageData{texts: s.pages.Translator.TextsFor(r.Header.Get("Accept-Language"))},
		Room:           s.roomName,
		Code:           s.Code,
		Addresses:      s.Addresses,
	}

	data.Title = data.T("first.title")
	if s.roomName != "" {
		data.Title = s.roomName
	}

	return data
}

func (s *Setup) handleGet(w http.ResponseWriter, r *http.Request) {
	s.mu.Lock()
	defer s.mu.Unlock()
	httpx.SetDeadlines(w, httpx.BodyReadTimeout, httpx.ResponseTimeout)
	s.renderSetupPage(w, r, http.StatusOK, s.pageData(r))
}

func (s *Setup) handlePost(w http.ResponseWriter, r *http.Request) {
	s.mu.Lock()
	defer s.mu.Unlock()

	httpx.SetDeadlines(w, httpx.BodyReadTimeout, httpx.ResponseTimeout)
	data := s.pageData(r)
	r.Body = http.MaxBytesReader(w, r.Body, httpx.MaxBodyBytes)
	data.Form.Room = strings.TrimSpace(r.PostFormValue("room"))

	data.Form.Secretary = strings.TrimSpace(r.PostFormValue("secretary"))
	pin := r.PostFormValue("pin")
	status := http.StatusOK
	switch {
	case s.roomName != "": // duplicate submission
	case pin != r.PostFormValue("again"):
		data.ErrorText = data.T("first.differ")
		status = http.StatusUnprocessableEntity
	default:
		if err := s.CreateRoom(r.Context(), data.Form.Room, data.Form.Secretary, pin); err != nil {
			p := s.pages.ToClientError(r, err)
			data.ErrorText = s.pages.Translator.RefusalText(r.Header.Get("Accept-Language"), p.Code)
			status = p.Status
			break
		}

		s.roomName = data.Form.Room
		data = s.pageData(r)
		if s.Recovery != nil {
			data.Sheet, _ = s.Recovery.Sheet() // the room exists now, and doctor reports a key that cannot be read
		}
		defer close(s.done)
	}

	s.renderSetupPage(w, r, status, data)
}

// renderSetupPage renders the page, or a plain-text summary for command-line clients.
func (s *Setup) renderSetupPage(w http.ResponseWriter, r *http.Request, status int, data setupPageData) {
	if r.Header.Get("Accept") != "text/plain" {
		s.pages.renderPage(w, r, status, setupPage, data)
		return
	}

	w.Header().Set("Content-Type", "text/plain; charset=utf-8")
	w.WriteHeader(status)
	switch {
	case data.ErrorText != "":
		_, _ = fmt.Fprintln(w, data.ErrorText)
	case data.Room != "":
		_, _ = fmt.Fprintf(w, "%s\n%s\n  %s\n%s\n  %s\n",
			data.Room, data.T("first.join"), strings.Join(data.Addresses, "\n  "), data.T("web.code"), data.Code)
		if data.Sheet == nil {
			return
		}
		if text, err := data.Sheet.Text(discovery.OnDark); err == nil {
			_, _ = fmt.Fprintf(w, "%s\n%s\n", text, data.T("recovery.first"))
		}
	}
}

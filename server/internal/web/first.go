package web

import (
	"context"
	"fmt"
	"net/http"
	"strings"
	"sync"

	"phonghop/server/internal/backup/sheet"
	"phonghop/shared/discovery"
	"phonghop/shared/roster"
)

// First is the page of a server that has no room yet: whoever installs it names
// the room and its first secretary there. It answers this machine only.
type First struct {
	// Make makes the room.
	Make func(ctx context.Context, room, secretary, pin string) error
	// Code and Addresses are what devices will join by.
	Code      string
	Addresses []string
	// Recovery provides the sheet that is shown once, to whoever makes the room. It may be nil.
	Recovery Recovery

	server *Server
	busy   sync.Mutex // held while a room is made
	room   string     // its name, once it is made
	made   chan struct{}
}

// NewFirst completes the page; Config needs only Log and TrustedProxies.
func NewFirst(f *First, c Config) (http.Handler, error) {
	said, err := readWords()
	if err != nil {
		return nil, err
	}
	f.server, f.made = &Server{Config: c, words: said, proxyWarnings: newProxyWarnings(), counts: newCounts(nil, func() int { return 0 })}, make(chan struct{})
	m := http.NewServeMux()
	m.HandleFunc("GET /", f.ask)
	m.HandleFunc("POST /{$}", f.take)
	return f.server.withClientAddress(secured(f.server.guarded(fromHere(m)), true)), nil
}

// Made is closed when the room is there.
func (f *First) Made() <-chan struct{} { return f.made }

// fromHere refuses who is not at this machine, and other sites that give their
// name this machine's address to have a browser here speak for them.
func fromHere(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !onThisMachine(r) {
			http.Error(w, "only from this machine", http.StatusForbidden)
			return
		}
		next.ServeHTTP(w, r)
	})
}

var firstPage = pageOf("first", `<body><main><h1>{{.Title}}</h1>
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

type firstData struct {
	said
	Room, Code string
	Addresses  []string
	Wrong      string
	Sheet      *sheet.Sheet
	Typed      struct{ Room, Secretary string }
}

// Longest bounds a name.
func (firstData) Longest() int { return roster.MaxName }

func (f *First) data(r *http.Request) firstData {
	d := firstData{said: said{table: f.server.words.table(r.Header.Get("Accept-Language"))}, Room: f.room, Code: f.Code, Addresses: f.Addresses}
	if d.Title = d.T("first.title"); f.room != "" {
		d.Title = f.room
	}
	return d
}

func (f *First) ask(w http.ResponseWriter, r *http.Request) {
	f.busy.Lock()
	defer f.busy.Unlock()
	limitTime(w, bodyWithin, answerWithin)
	f.show(w, r, http.StatusOK, f.data(r))
}

func (f *First) take(w http.ResponseWriter, r *http.Request) {
	f.busy.Lock()
	defer f.busy.Unlock()
	limitTime(w, bodyWithin, answerWithin)
	d := f.data(r)
	r.Body = http.MaxBytesReader(w, r.Body, maxBody)
	d.Typed.Room, d.Typed.Secretary = strings.TrimSpace(r.PostFormValue("room")), strings.TrimSpace(r.PostFormValue("secretary"))
	pin := r.PostFormValue("pin")
	status := http.StatusOK
	switch {
	case f.room != "": // sent twice
	case pin != r.PostFormValue("again"):
		d.Wrong, status = d.T("first.differ"), http.StatusUnprocessableEntity
	default:
		if err := f.Make(r.Context(), d.Typed.Room, d.Typed.Secretary, pin); err != nil {
			p := f.server.problemOf(r, err)
			d.Wrong, status = f.server.words.refusal(r.Header.Get("Accept-Language"), p.Code), p.status
			break
		}
		f.room = d.Typed.Room
		d = f.data(r)
		if f.Recovery != nil {
			d.Sheet, _ = f.Recovery.Sheet() // the room exists now, and doctor reports a key that cannot be read
		}
		defer close(f.made)
	}
	f.show(w, r, status, d)
}

// show answers with the page, or a program in a terminal with the words that matter.
func (f *First) show(w http.ResponseWriter, r *http.Request, status int, d firstData) {
	if r.Header.Get("Accept") != "text/plain" {
		f.server.show(w, r, status, firstPage, d)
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

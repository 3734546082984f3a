package web

import (
	"cmp"
	"net/http"
	"slices"
	"strings"

	"phonghop/shared/discovery"
)

// helpPage says what to do where a browser does not open the room: for most
// devices, how the room's certificate is installed, once. The reader's own
// device comes first, the others are a tap away.
var helpPage = pageOf("help", `{{define "steps"}}<section id="{{.System}}"><h2>{{.T (print "help." .System ".name")}}</h2>
<p><a class="go" href="{{.File}}">{{.T (print "help.get." .Kind)}}</a></p>
{{with .Steps}}<ol>{{range .}}<li>{{.}}</li>{{end}}</ol>{{end}}{{with .Last}}<p>{{.}}</p>{{end}}{{with .Command}}<pre>{{.}}</pre>{{end}}</section>{{end}}
<body><main><h1>{{.T "help.browser"}}</h1>
{{if .Open}}<p class="open">{{.T "clear.banner"}}</p>{{end}}
{{if .Code}}<p>{{.T "help.why"}}</p><p>{{.T "help.compare"}}</p><p><code>{{.Code}}</code></p>
{{range .Own}}{{template "steps" .}}{{end}}
<p><a class="go plain" href="{{.Enter}}">{{.T "help.after"}}</a></p>
{{if .Scan}}<p class="scan"><img src="/help.png" width="240" height="240" alt="{{.Scan}}"><span>{{.T "help.scan"}}</span></p>{{end}}
{{with .Others}}<details><summary>{{$.T "help.others"}}</summary>{{range .}}{{template "steps" .}}{{end}}</details>{{end}}
{{if not .Open}}<p class="help"><a href="{{.Enter}}certificate">{{.T "help.certificate"}}</a></p>{{end}}{{end}}
<h2>{{.T "help.clock.name"}}</h2><p>{{.T "help.clock.steps"}}</p>
<h2>{{.T "help.wifi.name"}}</h2><p>{{.T "help.wifi.steps"}}</p>
<h2>{{.T "help.old.name"}}</h2><p>{{.T "help.old.steps"}}</p><p><a class="go plain" href="{{.Enter}}read">{{.T "plain.title"}}</a></p>
<p class="help"><a href="{{.Enter}}join">{{.T "plain.back"}}</a></p></main></body>`)

type helpData struct {
	said
	Code        string // "": the room's certificate is known to devices already
	Scan        string // where phones and tablets find this page; "": it is on one
	Enter       string // the room's address, as far as this page needs it
	Own, Others []helpSteps
}

// helpSteps are those of one system.
type helpSteps struct {
	said
	System string
}

// Steps are done in order; none where one sentence says it all.
func (h helpSteps) Steps() []string {
	all := strings.Split(h.T("help."+h.System+".steps"), "\n")
	if h.Last() != "" {
		return all[:len(all)-1]
	}
	return all
}

// Last is the sentence before a command, or the only one.
func (h helpSteps) Last() string {
	all := strings.Split(h.T("help."+h.System+".steps"), "\n")
	if h.Command() == "" && len(all) > 1 {
		return ""
	}
	return all[len(all)-1]
}

// File is what this system installs.
func (h helpSteps) File() string {
	if h.Kind() == "profile" {
		return "/phonghop.mobileconfig"
	}
	return "/authority.pem"
}

// Kind is "profile" where the system has a way of its own for it.
func (h helpSteps) Kind() string {
	if h.System == "ipad" {
		return "profile"
	}
	return "file"
}

// helpSystems are those with steps of their own.
var helpSystems = []string{"android", "ipad", "windows", "macos", "linux", "firefox"}

// Command is what does the same in a terminal, "" where there is nothing.
func (h helpSteps) Command() string {
	return map[string]string{
		"windows": `certutil -addstore Root phonghop.crt`,
		"macos":   `sudo security add-trusted-cert -d -r trustRoot -k /Library/Keychains/System.keychain phonghop.crt`,
		"linux":   `certutil -d sql:$HOME/.pki/nssdb -A -t C,, -n phonghop -i phonghop.crt`,
	}[h.System]
}

func (s *Server) help(w http.ResponseWriter, r *http.Request) {
	limitTime(w, bodyWithin, answerWithin)
	data := helpData{said: s.saidIn(r), Enter: "/"}
	if r.TLS == nil && !data.Open && typedHost.MatchString(r.Host) {
		data.Enter = "https://" + r.Host + "/"
	}
	if s.Authority != nil {
		own := ownSystems(r.UserAgent())
		for _, system := range own {
			data.Own = append(data.Own, helpSteps{data.said, system})
		}
		for _, system := range helpSystems {
			if !slices.Contains(own, system) {
				data.Others = append(data.Others, helpSteps{data.said, system})
			}
		}
		data.Code = s.Code
		if !slices.Contains(own, "android") && !strings.Contains(r.UserAgent(), "Mobile") {
			data.Scan = s.unwarned(r)
		}
	}
	s.show(w, r, http.StatusOK, helpPage, data)
}

// helpCode is a QR code of the help page.
func (s *Server) helpCode(w http.ResponseWriter, r *http.Request) {
	limitTime(w, bodyWithin, answerWithin)
	png, err := discovery.QRPNG(s.unwarned(r), 8)
	if err != nil {
		s.fail(w, r, err)
		return
	}
	w.Header().Set("Content-Type", "image/png")
	_, _ = w.Write(png) //nolint:gosec // a picture, sent as one
}

// unwarned is where other devices find the help page without being warned of
// what it is about.
func (s *Server) unwarned(r *http.Request) string {
	if viaTrustedProxy(r) { // its port speaks only TLS
		return "https://" + s.outside(r) + "/help"
	}
	return "http://" + s.outside(r) + "/help"
}

// outside is where other devices reach the room, as host:port.
func (s *Server) outside(r *http.Request) string { return cmp.Or(s.elsewhere(r), r.Host) }

// ownSystems are those that a browser may run on, as far as it tells: an iPad
// says that it is a Mac.
func ownSystems(agent string) []string {
	for _, mark := range []struct {
		in      string
		systems []string
	}{
		{"Firefox/", []string{"firefox"}},
		{"Android", []string{"android"}},
		{"iPad", []string{"ipad"}},
		{"iPhone", []string{"ipad"}},
		{"Windows", []string{"windows"}},
		{"Macintosh", []string{"ipad", "macos"}},
		{"Linux", []string{"linux"}},
	} {
		if strings.Contains(agent, mark.in) {
			return mark.systems
		}
	}
	return helpSystems
}

// BeforeTrust says whether a request is for what a browser needs before it
// trusts the room: to be answered without encryption, too, since a browser
// that is sent to the encrypted port warns of the very thing that this is about.
// All of it is public. Who stands in the middle can change it, as he can where
// the browser's warning is passed by hand.
func BeforeTrust(r *http.Request) bool {
	return r.Method == http.MethodGet && slices.Contains([]string{"/help", "/help.png", "/phonghop.mobileconfig", "/authority.pem"}, r.URL.Path)
}

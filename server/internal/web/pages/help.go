package pages

import (
	"cmp"
	"net/http"
	"slices"
	"strings"

	"phonghop/server/internal/web/httpx"
	"phonghop/shared/discovery"
)

// helpPage explains how to make a browser trust the room, usually by installing its CA certificate once. The steps for
// the visitor's own device come first.
var helpPage = newPageTemplate("help", `{{define "steps"}}<section id="{{.System}}"><h2>{{.T (print "help." .System ".name")}}</h2>
<p><a class="go" href="{{.File}}">{{.T (print "help.get." .Kind)}}</a></p>
{{with .Steps}}<ol>{{range .}}<li>{{.}}</li>{{end}}</ol>{{end}}{{with .LastSentence}}<p>{{.}}</p>{{end}}{{with .Command}}<pre>{{.}}</pre>{{end}}</section>{{end}}
<body><main><h1>{{.T "help.browser"}}</h1>
{{if .Unencrypted}}<p class="open">{{.T "plain_http.banner"}}</p>{{end}}
{{if .Code}}<p>{{.T "help.why"}}</p><p>{{.T "help.compare"}}</p><p><code>{{.Code}}</code></p>
{{range .Detected}}{{template "steps" .}}{{end}}
<p><a class="go plain" href="{{.RoomURL}}">{{.T "help.after"}}</a></p>
{{if .ScanURL}}<p class="scan"><img src="/help.png" width="240" height="240" alt="{{.ScanURL}}"><span>{{.T "help.scan"}}</span></p>{{end}}
{{with .Others}}<details><summary>{{$.T "help.others"}}</summary>{{range .}}{{template "steps" .}}{{end}}</details>{{end}}
{{if not .Unencrypted}}<p class="help"><a href="{{.RoomURL}}certificate">{{.T "help.certificate"}}</a></p>{{end}}{{end}}
<h2>{{.T "help.clock.name"}}</h2><p>{{.T "help.clock.steps"}}</p>
<h2>{{.T "help.wifi.name"}}</h2><p>{{.T "help.wifi.steps"}}</p>
<h2>{{.T "help.old.name"}}</h2><p>{{.T "help.old.steps"}}</p><p><a class="go plain" href="{{.RoomURL}}read">{{.T "noscript.title"}}</a></p>
{{if not .Unencrypted}}<p class="help"><a href="{{.RoomURL}}installers">{{.T "help.installers"}}</a></p>{{end}}
<p class="help"><a href="{{.RoomURL}}join">{{.T "noscript.back"}}</a></p></main></body>`)

type helpPageData struct {
	commonPageData
	Code             string // "" if devices already trust the certificate
	ScanURL          string // this page's URL for phones and tablets; "" if viewed on one
	RoomURL          string // link to the room
	Detected, Others []operatingSystemInstructions
}

// operatingSystemInstructions holds the instructions for one operating system.
type operatingSystemInstructions struct {
	commonPageData
	System string
}

// Steps returns the numbered steps. It is empty if one sentence is enough.
func (h operatingSystemInstructions) Steps() []string {
	all := strings.Split(h.T("help."+h.System+".steps"), "\n")
	if h.LastSentence() != "" {
		return all[:len(all)-1]
	}
	return all
}

// LastSentence returns the help sentence that introduces the terminal command. If the instructions are a single
// sentence, it returns that sentence.
func (h operatingSystemInstructions) LastSentence() string {
	all := strings.Split(h.T("help."+h.System+".steps"), "\n")
	if h.Command() == "" && len(all) > 1 {
		return ""
	}
	return all[len(all)-1]
}

// File returns the path of the file to install.
func (h operatingSystemInstructions) File() string {
	if h.Kind() == "profile" {
		return "/phonghop.mobileconfig"
	}
	return "/authority.pem"
}

// Kind returns "profile" for systems that install a configuration profile, otherwise "file".
func (h operatingSystemInstructions) Kind() string {
	if h.System == "ipad" {
		return "profile"
	}
	return "file"
}

// operatingSystemsWithHelp lists the systems that have instructions.
var operatingSystemsWithHelp = []string{"android", "ipad", "windows", "macos", "linux", "firefox"}

// Command returns a terminal command that the user can run instead of following the steps, or "" if this operating
// system has none.
func (h operatingSystemInstructions) Command() string {
	return map[string]string{
		"windows": `certutil -addstore Root phonghop.crt`,
		"macos":   `sudo security add-trusted-cert -d -r trustRoot -k /Library/Keychains/System.keychain phonghop.crt`,
		"linux":   `certutil -d sql:$HOME/.pki/nssdb -A -t C,, -n phonghop -i phonghop.crt`,
	}[h.System]
}

func (h *Handler) showHelp(w http.ResponseWriter, r *http.Request) {
	httpx.SetDeadlines(w, httpx.BodyReadTimeout, httpx.ResponseTimeout)
	data := helpPageData{commonPageData: h.commonPageDataFor(r), RoomURL: "/"}
	if r.TLS == nil && !data.Unencrypted && httpx.HostPortPattern.MatchString(r.Host) {
		data.RoomURL = "https://" + r.Host + "/"
	}

	if h.CACertPEM != nil {
		detected := guessOperatingSystems(r.UserAgent())
		for _, system := range detected {
			data.Detected = append(data.Detected, operatingSystemInstructions{data.commonPageData, system})
		}

		for _, system := range operatingSystemsWithHelp {
			if !slices.Contains(detected, system) {
				data.Others = append(data.Others, operatingSystemInstructions{data.commonPageData, system})
			}
		}

		data.Code = h.Code
		if !slices.Contains(detected, "android") && !strings.Contains(r.UserAgent(), "Mobile") {
			data.ScanURL = h.helpURL(r)
		}
	}

	h.renderPage(w, r, http.StatusOK, helpPage, data)
}

// serveHelpQRCode serves a QR code that links to the help page.
func (h *Handler) serveHelpQRCode(w http.ResponseWriter, r *http.Request) {
	httpx.SetDeadlines(w, httpx.BodyReadTimeout, httpx.ResponseTimeout)
	png, err := discovery.QRPNG(h.helpURL(r), 8)
	if err != nil {
		h.WriteError(w, r, err)
		return
	}
	w.Header().Set("Content-Type", "image/png")
	_, _ = w.Write(png) //nolint:gosec // a PNG, sent with that content type
}

// helpURL returns the URL at which other devices can open the help page without a certificate warning.
func (h *Handler) helpURL(r *http.Request) string {
	if httpx.CameThroughTrustedProxy(r) { // its port speaks only TLS
		return "https://" + h.externalAddress(r) + "/help"
	}
	return "http://" + h.externalAddress(r) + "/help"
}

// externalAddress returns the host:port at which other devices reach the room.
func (h *Handler) externalAddress(r *http.Request) string {
	return cmp.Or(h.AdvertisedAddress.ForRequest(r), r.Host)
}

// guessOperatingSystems returns the operating systems that could have sent a User-Agent header. There can be several,
// because an iPad identifies itself as a Mac.
func guessOperatingSystems(userAgent string) []string {
	for _, rule := range []struct {
		substring string
		systems   []string
	}{
		{"Firefox/", []string{"firefox"}},
		{"Android", []string{"android"}},
		{"iPad", []string{"ipad"}},
		{"iPhone", []string{"ipad"}},
		{"Windows", []string{"windows"}},
		{"Macintosh", []string{"ipad", "macos"}},
		{"Linux", []string{"linux"}},
	} {
		if strings.Contains(userAgent, rule.substring) {
			return rule.systems
		}
	}

	return operatingSystemsWithHelp
}

// IsCAInstallationRequest reports whether r asks for a page or file needed to install the room's CA certificate. These
// are also served over plain HTTP, to avoid the browser's certificate warning. The content is public. An attacker on
// the network could alter it, but could also do so over HTTPS with an untrusted certificate.
func IsCAInstallationRequest(r *http.Request) bool {
	return r.Method == http.MethodGet &&
		slices.Contains([]string{"/help", "/help.png", "/phonghop.mobileconfig", "/authority.pem"}, r.URL.Path)
}

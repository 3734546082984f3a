package web

import (
	"context"
	"crypto/x509"
	"errors"
	"io"
	"mime/multipart"
	"net"
	"net/http"
	"net/netip"
	"slices"
	"strings"
	"time"

	"phonghop/server/internal/pki"
	"phonghop/shared/workday"
)

// Institution keeps the certificate in the institution's name, which browsers
// trust without anything being installed.
type Institution interface {
	Institution() *x509.Certificate // nil: there is none
	InstallInstitution(g *pki.Bundle) error
	RemoveInstitution() error
	// Renews says that it comes by itself, and cannot be given.
	Renews() bool
}

const certificatePath = "/certificate"

// certificatePage is for who looks after the room's server.
var certificatePage = pageOf("certificate", `<body><main><p><a href="/help">{{.T "help.browser"}}</a></p><h1>{{.T "certificate.title"}}</h1>
{{with .Wrong}}<p class="wrong" role="alert">{{.}}</p>{{end}}{{with .Done}}<p class="done" role="status">{{.}}</p>{{end}}
{{if .Address}}<p>{{.T "certificate.open"}}</p><p><code><a href="{{.Address}}">{{.Address}}</a></code></p>
{{if .Lost}}<p class="wrong">{{.Lost}}</p>{{end}}
<p{{if .Soon}} class="wrong"{{end}}>{{.Ends}}</p><p class="help">{{.T "certificate.apps"}}</p>
{{else}}<p>{{.T "certificate.what"}}</p>{{end}}
{{if .Mine}}{{if .Address}}<h2>{{.T "certificate.renew"}}</h2>{{end}}
<form method="post" action="/certificate" enctype="multipart/form-data" autocomplete="off">
<label for="files">{{.T "certificate.files"}}</label><input id="files" name="files" type="file" multiple required accept=".pem,.crt,.cer,.der,.key,.pfx,.p12,.p7b,.p7c,.txt">
<p class="help">{{.T "certificate.files_help"}}</p>
<label for="password">{{.T "certificate.password"}}</label><input id="password" name="password" type="password" autocomplete="off" maxlength="200">
<button>{{.T "certificate.take"}}</button></form>
{{if .Address}}<details><summary>{{.T "certificate.drop"}}</summary><p>{{.T "certificate.drop_help"}}</p><form method="post" action="/certificate/drop"><button>{{.T "certificate.drop"}}</button></form></details>{{end}}
{{else}}<p class="help">{{if .Renews}}{{.T "certificate.renews"}}{{else}}{{.T "certificate.elsewhere"}}{{end}}</p>{{end}}</main></body>`)

type certificateData struct {
	said
	Wrong, Done   string
	Address, Ends string // of the certificate in use; "": there is none
	Lost          string // the name leads elsewhere
	Soon          bool   // it ends soon
	Mine          bool   // files can be given here
	Renews        bool   // it comes by itself
}

// maxCertificate bounds the files that are sent, in bytes.
const maxCertificate = 1 << 20

// certificate shows the page to the room's secretaries.
func (s *Server) certificate(w http.ResponseWriter, r *http.Request, who caller) error {
	if !who.person.Admin {
		return errNotAllowed
	}
	s.showCertificate(w, r, http.StatusOK, "", "")
	return nil
}

// encrypted says where the page is, to who comes by a connection on which a key
// would be read, before he types his PIN there.
func (s *Server) encrypted(next http.HandlerFunc) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		if !inClear(r) {
			next(w, r)
			return
		}
		limitTime(w, bodyWithin, answerWithin)
		said := s.saidIn(r)
		s.show(w, r, http.StatusForbidden, plainFailPage, plainFailData{said, said.T("certificate.in_clear")})
	}
}

func (s *Server) showCertificate(w http.ResponseWriter, r *http.Request, status int, wrong, done string) {
	data := certificateData{said: s.saidIn(r), Wrong: wrong, Done: done, Mine: s.Institution != nil && !s.Institution.Renews()}
	if s.Institution != nil {
		data.Renews = s.Institution.Renews()
		s.describe(r, &data, s.Institution.Institution())
	}
	s.show(w, r, status, certificatePage, data)
}

// describe says what is in use, and whether devices find it.
func (s *Server) describe(r *http.Request, data *certificateData, cert *x509.Certificate) {
	if cert == nil {
		return
	}
	name := pki.HostName(cert)
	data.Address = "https://" + name
	if _, port, err := net.SplitHostPort(r.Host); err == nil && port != "443" {
		data.Address += ":" + port
	}
	ends := "certificate.ends"
	if data.Soon = pki.ExpiresSoon(cert, s.Now()); data.Soon {
		if ends = "certificate.ends_soon"; data.Renews {
			ends = "certificate.not_renewed"
		}
	}
	data.Ends = fillIn(data.T(ends), pki.IssuerName(cert), daySaid(cert.NotAfter))
	local, _ := r.Context().Value(http.LocalAddrContextKey).(net.Addr)
	if !leadsHere(r.Context(), name, ipOf(local).Unmap()) {
		data.Lost = fillIn(data.T("certificate.lost"), name, hostOf(s.outside(r)))
	}
}

func daySaid(t time.Time) string { return t.In(workday.Zone).Format("02/01/2006") }

// fillIn puts values into a text's places {0}, {1}.
func fillIn(text string, values ...string) string {
	for i, v := range values {
		text = strings.ReplaceAll(text, "{"+string(rune('0'+i))+"}", v)
	}
	return text
}

// lookUpWithin is how long the network's name server may take to answer.
const lookUpWithin = 2 * time.Second

// leadsHere says whether a name leads to this machine.
func leadsHere(ctx context.Context, name string, here netip.Addr) bool {
	ctx, cancel := context.WithTimeout(ctx, lookUpWithin)
	defer cancel()
	found, err := net.DefaultResolver.LookupNetIP(ctx, "ip", name)
	if err != nil {
		return false
	}
	own, _ := pki.Addresses()
	return slices.ContainsFunc(found, func(a netip.Addr) bool {
		a = a.Unmap()
		return a == here || slices.ContainsFunc(own, func(p pki.LocalAddr) bool { return p.Addr == a })
	})
}

// takeCertificate takes a certificate into use.
func (s *Server) takeCertificate(w http.ResponseWriter, r *http.Request, who caller) error {
	if !who.person.Admin {
		return errNotAllowed
	}
	if s.Institution == nil || s.Institution.Renews() {
		return errNotFound
	}
	r.Body = http.MaxBytesReader(w, r.Body, maxCertificate)
	if err := r.ParseMultipartForm(maxCertificate); err != nil { //nolint:gosec // bounded above
		// No certificate is that large.
		s.showCertificate(w, r, http.StatusUnprocessableEntity, s.saidIn(r).T("certificate.flaw."+string(pki.NoCertificate)), "")
		return nil //nolint:nilerr // the page has said it
	}
	files, err := contents(r.MultipartForm.File["files"])
	if err != nil {
		return err
	}
	given, err := pki.ParseBundle(files, r.PostFormValue("password"), s.Now())
	var flaw *pki.BundleError
	switch {
	case errors.As(err, &flaw):
		s.showCertificate(w, r, http.StatusUnprocessableEntity, fillIn(s.saidIn(r).T("certificate.flaw."+string(flaw.Problem)), daySaid(flaw.At)), "")
		return nil
	case err != nil:
		return err
	}
	if err := s.Institution.InstallInstitution(given); err != nil {
		return err
	}
	s.Hall.ListChanged() // where it was said that one is needed
	s.Log.Info("a certificate in the institution's name was taken into use", "names", given.Chain[0].DNSNames, "ends", given.Chain[0].NotAfter)
	done := s.saidIn(r).T("certificate.taken")
	if given.UnknownIssuer != "" {
		done += " " + fillIn(s.saidIn(r).T("certificate.lacks"), given.UnknownIssuer)
	}
	s.showCertificate(w, r, http.StatusOK, "", done)
	return nil
}

func contents(all []*multipart.FileHeader) (out [][]byte, err error) {
	for _, h := range all {
		f, err := h.Open()
		if err != nil {
			return nil, err
		}
		data, err := io.ReadAll(f)
		if err := errors.Join(err, f.Close()); err != nil {
			return nil, err
		}
		out = append(out, data)
	}
	return out, nil
}

// dropCertificate goes back to the room's own.
func (s *Server) dropCertificate(w http.ResponseWriter, r *http.Request, who caller) error {
	if !who.person.Admin {
		return errNotAllowed
	}
	if s.Institution == nil || s.Institution.Renews() {
		return errNotFound
	}
	if err := s.Institution.RemoveInstitution(); err != nil {
		return err
	}
	s.Hall.ListChanged()
	s.Log.Info("the certificate in the institution's name was removed")
	http.Redirect(w, r, certificatePath, http.StatusSeeOther)
	return nil
}

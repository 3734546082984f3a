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

	"phonghop/server/internal/auth/pki"
	"phonghop/shared/domain/workday"
)

// CertificateStore holds the institution's TLS certificate, which browsers trust without installing anything.
type CertificateStore interface {
	Institution() *x509.Certificate // nil if there is none
	InstallInstitution(g *pki.Bundle) error
	RemoveInstitution() error
	// Renews reports whether the certificate is renewed automatically and cannot be uploaded.
	Renews() bool
}

const certificatePath = "/certificate"

// certificatePage lets administrators manage the TLS certificate.
var certificatePage = newPageTemplate("certificate", `<body><main><p><a href="/help">{{.T "help.browser"}}</a></p><h1>{{.T "certificate.title"}}</h1>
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
	pageBase
	Wrong, Done   string
	Address, Ends string // of the current certificate; "" if there is none
	Lost          string // set if the host name does not resolve to this server
	Soon          bool   // the certificate expires soon
	Mine          bool   // a certificate can be uploaded
	Renews        bool   // renewed automatically
}

// maxCertificateBytes limits the size of a certificate upload.
const maxCertificateBytes = 1 << 20

// certificate shows the certificate page to administrators.
func (s *Server) certificate(w http.ResponseWriter, r *http.Request, who caller) error {
	if !who.person.Admin {
		return errNotAllowed
	}
	s.showCertificate(w, r, http.StatusOK, "", "")
	return nil
}

// requireTLS rejects plain HTTP with an explanatory page, before the user can enter a PIN or a private key.
func (s *Server) requireTLS(next http.HandlerFunc) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		if !isPlainHTTP(r) {
			next(w, r)
			return
		}
		setDeadlines(w, bodyTimeout, responseTimeout)
		said := s.pageBaseFor(r)
		s.renderPage(w, r, http.StatusForbidden, errorPage, errorPageData{said, said.T("certificate.in_clear")})
	}
}

func (s *Server) showCertificate(w http.ResponseWriter, r *http.Request, status int, wrong, done string) {
	data := certificateData{pageBase: s.pageBaseFor(r), Wrong: wrong, Done: done, Mine: s.Certificates != nil && !s.Certificates.Renews()}
	if s.Certificates != nil {
		data.Renews = s.Certificates.Renews()
		s.describeCertificate(r, &data, s.Certificates.Institution())
	}
	s.renderPage(w, r, status, certificatePage, data)
}

// describeCertificate fills in the certificate's address and expiry, and whether its name resolves to this server.
func (s *Server) describeCertificate(r *http.Request, data *certificateData, cert *x509.Certificate) {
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
	data.Ends = fillPlaceholders(data.T(ends), pki.IssuerName(cert), formatDay(cert.NotAfter))
	local, _ := r.Context().Value(http.LocalAddrContextKey).(net.Addr)
	if !resolvesToThisHost(r.Context(), name, ipOf(local).Unmap()) {
		data.Lost = fillPlaceholders(data.T("certificate.lost"), name, hostOf(s.externalAddress(r)))
	}
}

func formatDay(t time.Time) string { return t.In(workday.Zone).Format("02/01/2006") }

// fillPlaceholders replaces {0}, {1}, ... in text with values.
func fillPlaceholders(text string, values ...string) string {
	for i, v := range values {
		text = strings.ReplaceAll(text, "{"+string(rune('0'+i))+"}", v)
	}
	return text
}

const dnsTimeout = 2 * time.Second

// resolvesToThisHost reports whether name resolves to an address of this machine.
func resolvesToThisHost(ctx context.Context, name string, here netip.Addr) bool {
	ctx, cancel := context.WithTimeout(ctx, dnsTimeout)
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

// installCertificate validates an uploaded certificate and starts using it.
func (s *Server) installCertificate(w http.ResponseWriter, r *http.Request, who caller) error {
	if !who.person.Admin {
		return errNotAllowed
	}
	if s.Certificates == nil || s.Certificates.Renews() {
		return errNotFound
	}
	r.Body = http.MaxBytesReader(w, r.Body, maxCertificateBytes)
	if err := r.ParseMultipartForm(maxCertificateBytes); err != nil { //nolint:gosec // bounded above
		// No certificate is that large.
		s.showCertificate(w, r, http.StatusUnprocessableEntity, s.pageBaseFor(r).T("certificate.flaw."+string(pki.NoCertificate)), "")
		return nil //nolint:nilerr // the page shows the error
	}
	files, err := readUploads(r.MultipartForm.File["files"])
	if err != nil {
		return err
	}
	given, err := pki.ParseBundle(files, r.PostFormValue("password"), s.Now())
	var flaw *pki.BundleError
	switch {
	case errors.As(err, &flaw):
		s.showCertificate(w, r, http.StatusUnprocessableEntity, fillPlaceholders(s.pageBaseFor(r).T("certificate.flaw."+string(flaw.Problem)), formatDay(flaw.At)), "")
		return nil
	case err != nil:
		return err
	}
	if err := s.Certificates.InstallInstitution(given); err != nil {
		return err
	}
	s.Registry.NotifyListChanged() // clears the administrators' certificate warning
	s.Log.Info("institution certificate installed", "names", given.Chain[0].DNSNames, "ends", given.Chain[0].NotAfter)
	done := s.pageBaseFor(r).T("certificate.taken")
	if given.UnknownIssuer != "" {
		done += " " + fillPlaceholders(s.pageBaseFor(r).T("certificate.lacks"), given.UnknownIssuer)
	}
	s.showCertificate(w, r, http.StatusOK, "", done)
	return nil
}

func readUploads(all []*multipart.FileHeader) (out [][]byte, err error) {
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

// removeCertificate reverts to the certificate from the room's own CA.
func (s *Server) removeCertificate(w http.ResponseWriter, r *http.Request, who caller) error {
	if !who.person.Admin {
		return errNotAllowed
	}
	if s.Certificates == nil || s.Certificates.Renews() {
		return errNotFound
	}
	if err := s.Certificates.RemoveInstitution(); err != nil {
		return err
	}
	s.Registry.NotifyListChanged()
	s.Log.Info("institution certificate removed")
	http.Redirect(w, r, certificatePath, http.StatusSeeOther)
	return nil
}

package pages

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
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/datefmt"
	"phonghop/shared/domain/workday"
)

// CertificateStore holds the institution's TLS certificate, which browsers trust without installing anything.
type CertificateStore interface {
	InstitutionCert() *x509.Certificate // nil if there is none
	InstallInstitutionCert(bundle *pki.CertificateBundle) error
	RemoveInstitutionCert() error
	// Renews reports whether the certificate is renewed automatically and cannot be uploaded.
	Renews() bool
}

const certificatePath = "/certificate"

// certificatePage lets administrators manage the TLS certificate.
var certificatePage = newPageTemplate(
	"certificate",
	`<body><main><p><a href="/help">{{.T "help.browser"}}</a></p><h1>{{.T "certificate.title"}}</h1>
{{with .ErrorText}}<p class="wrong" role="alert">{{.}}</p>{{end}}{{with .SuccessText}}<p class="done" role="status">{{.}}</p>{{end}}
{{if .Address}}<p>{{.T "certificate.open"}}</p><p><code><a href="{{.Address}}">{{.Address}}</a></code></p>
{{if .DNSWarning}}<p class="wrong">{{.DNSWarning}}</p>{{end}}
<p{{if .ExpiresSoon}} class="wrong"{{end}}>{{.ExpiryText}}</p><p class="help">{{.T "certificate.apps"}}</p>
{{else}}<p>{{.T "certificate.what"}}</p>{{end}}
{{if .CanUpload}}{{if .Address}}<h2>{{.T "certificate.renew"}}</h2>{{end}}
<form method="post" action="/certificate" enctype="multipart/form-data" autocomplete="off">
<label for="files">{{.T "certificate.files"}}</label><input id="files" name="files" type="file" multiple required accept=".pem,.crt,.cer,.der,.key,.pfx,.p12,.p7b,.p7c,.txt">
<p class="help">{{.T "certificate.files_help"}}</p>
<label for="password">{{.T "certificate.password"}}</label><input id="password" name="password" type="password" autocomplete="off" maxlength="200">
<button>{{.T "certificate.take"}}</button></form>
{{if .Address}}<details><summary>{{.T "certificate.drop"}}</summary><p>{{.T "certificate.drop_help"}}</p><form method="post" action="/certificate/remove"><button>{{.T "certificate.drop"}}</button></form></details>{{end}}
{{else}}<p class="help">{{if .Renews}}{{.T "certificate.renews"}}{{else}}{{.T "certificate.elsewhere"}}{{end}}</p>{{end}}</main></body>`,
)

type certificatePageData struct {
	commonPageData
	ErrorText, SuccessText string
	Address, ExpiryText    string // of the current certificate; "" if there is none
	DNSWarning             string // set if the host name does not resolve to this server
	ExpiresSoon            bool   // the certificate expires soon
	CanUpload              bool   // a certificate can be uploaded
	Renews                 bool   // renewed automatically
}

// maxCertificateBytes limits the size of a certificate upload.
const maxCertificateBytes = 1 << 20

// showCertificate shows the certificate page to administrators.
func (h *Handler) showCertificate(w http.ResponseWriter, r *http.Request, _ httpx.Caller) error {
	h.renderCertificate(w, r, http.StatusOK, "", "")
	return nil
}

// requireAdminForPage wraps the handler of a page for administrators. It rejects plain HTTP with an explanatory page,
// before the user can enter a PIN or a private key.
func (h *Handler) requireAdminForPage(handle signedInPageFunc) http.HandlerFunc {
	next := h.requireSignInForPage(func(w http.ResponseWriter, r *http.Request, caller httpx.Caller) error {
		if !caller.Person.Admin {
			return httpx.ErrNotAllowed
		}
		return handle(w, r, caller)
	})

	return func(w http.ResponseWriter, r *http.Request) {
		if !httpx.IsPlainHTTP(r) {
			next(w, r)
			return
		}
		httpx.SetDeadlines(w, httpx.BodyReadTimeout, httpx.ResponseTimeout)
		base := h.commonPageDataFor(r)
		h.renderPage(w, r, http.StatusForbidden, errorPage, errorPageData{base, base.T("certificate.in_clear")})
	}
}

func (h *Handler) renderCertificate(w http.ResponseWriter, r *http.Request, status int, errorText, successText string) {
	data := certificatePageData{
		commonPageData: h.commonPageDataFor(r),
		ErrorText:      errorText,
		SuccessText:    successText,
		CanUpload:      h.Certificates != nil && !h.Certificates.Renews(),
	}
	if h.Certificates != nil {
		data.Renews = h.Certificates.Renews()
		h.fillCertificateDetails(r, &data, h.Certificates.InstitutionCert())
	}

	h.renderPage(w, r, status, certificatePage, data)
}

// fillCertificateDetails stores in data the certificate's address and expiry date. It also records whether the
// certificate's host name resolves to this server.
func (h *Handler) fillCertificateDetails(r *http.Request, data *certificatePageData, cert *x509.Certificate) {
	if cert == nil {
		return
	}

	name := pki.HostName(cert)
	data.Address = "https://" + name
	if _, port, err := net.SplitHostPort(r.Host); err == nil && port != "443" {
		data.Address += ":" + port
	}

	expiryKey := "certificate.ends"
	data.ExpiresSoon = pki.ExpiresSoon(cert, h.Now())
	if data.ExpiresSoon {
		expiryKey = "certificate.ends_soon"
		if data.Renews {
			expiryKey = "certificate.not_renewed"
		}
	}

	data.ExpiryText = fillPlaceholders(data.T(expiryKey), pki.IssuerName(cert), datefmt.Date(cert.NotAfter.In(workday.VietnamTimeZone)))
	if !resolvesToThisHost(r.Context(), name, httpx.LocalIP(r).Unmap()) {
		data.DNSWarning = fillPlaceholders(data.T("certificate.lost"), name, httpx.HostWithoutPort(h.externalAddress(r)))
	}
}

// fillPlaceholders replaces {0}, {1}, ... in text with values.
func fillPlaceholders(text string, values ...string) string {
	for i, v := range values {
		text = strings.ReplaceAll(text, "{"+string(rune('0'+i))+"}", v)
	}
	return text
}

const dnsTimeout = 2 * time.Second

// resolvesToThisHost reports whether name resolves to an address of this machine.
func resolvesToThisHost(ctx context.Context, name string, localAddr netip.Addr) bool {
	ctx, cancel := context.WithTimeout(ctx, dnsTimeout)
	defer cancel()

	resolved, err := net.DefaultResolver.LookupNetIP(ctx, "ip", name)
	if err != nil {
		return false
	}

	hostAddrs, _ := pki.Addresses()
	return slices.ContainsFunc(resolved, func(a netip.Addr) bool {
		a = a.Unmap()
		return a == localAddr || slices.ContainsFunc(hostAddrs, func(p pki.LocalAddr) bool { return p.Addr == a })
	})
}

// installCertificate validates an uploaded certificate and starts using it.
func (h *Handler) installCertificate(w http.ResponseWriter, r *http.Request, _ httpx.Caller) error {
	if h.Certificates == nil || h.Certificates.Renews() {
		return httpx.ErrNotFound
	}

	r.Body = http.MaxBytesReader(w, r.Body, maxCertificateBytes)
	if err := r.ParseMultipartForm(maxCertificateBytes); err != nil { //nolint:gosec // bounded above
		// The upload is too large to be a certificate.
		h.renderCertificate(
			w,
			r,
			http.StatusUnprocessableEntity,
			h.commonPageDataFor(r).T("certificate.problem."+string(pki.NoCertificate)),
			"",
		)
		return nil //nolint:nilerr // the page shows the error
	}

	files, err := readUploads(r.MultipartForm.File["files"])
	if err != nil {
		return err
	}

	bundle, err := pki.ParseBundle(files, r.PostFormValue("password"), h.Now())
	var bundleErr *pki.BundleError
	switch {
	case errors.As(err, &bundleErr):
		h.renderCertificate(
			w,
			r,
			http.StatusUnprocessableEntity,
			fillPlaceholders(
				h.commonPageDataFor(r).T("certificate.problem."+string(bundleErr.Problem)),
				datefmt.Date(bundleErr.At.In(workday.VietnamTimeZone)),
			),
			"",
		)

		return nil
	case err != nil:
		return err
	}

	if err := h.Certificates.InstallInstitutionCert(bundle); err != nil {
		return err
	}

	h.Registry.Roster().NotifyMeetingListChanged() // clears the administrators' certificate warning
	h.Log.Info("institution certificate installed", "names", bundle.Chain[0].DNSNames, "ends", bundle.Chain[0].NotAfter)

	successText := h.commonPageDataFor(r).T("certificate.taken")
	if bundle.UnknownIssuer != "" {
		successText += " " + fillPlaceholders(h.commonPageDataFor(r).T("certificate.lacks"), bundle.UnknownIssuer)
	}

	h.renderCertificate(w, r, http.StatusOK, "", successText)
	return nil
}

func readUploads(headers []*multipart.FileHeader) (out [][]byte, err error) {
	for _, h := range headers {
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

// removeCertificate removes the uploaded TLS certificate. The server then uses the certificate issued by the room's own
// certificate authority.
func (h *Handler) removeCertificate(w http.ResponseWriter, r *http.Request, _ httpx.Caller) error {
	if h.Certificates == nil || h.Certificates.Renews() {
		return httpx.ErrNotFound
	}
	if err := h.Certificates.RemoveInstitutionCert(); err != nil {
		return err
	}

	h.Registry.Roster().NotifyMeetingListChanged()
	h.Log.Info("institution certificate removed")
	http.Redirect(w, r, certificatePath, http.StatusSeeOther)
	return nil
}

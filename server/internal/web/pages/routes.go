// Package pages serves the HTML pages, which need no scripts: joining, help, certificates, the recovery sheet and a
// document reader for old browsers. Handler serves those of a room, and Setup the first-run page.
package pages

import (
	"net/http"
	"time"

	"phonghop/server/internal/auth/account"
	"phonghop/server/internal/engine"
	"phonghop/server/internal/web/httpx"
)

// Handler serves the pages of one room. Its fields are described in web.Config. It is safe for concurrent use.
type Handler struct {
	*httpx.Responder
	Auth              *httpx.Authenticator
	Registry          *engine.Registry
	Accounts          *account.Service
	WebClient         WebClient        // may be nil
	Certificates      CertificateStore // may be nil
	Recovery          Recovery         // may be nil
	CACertPEM         []byte
	Fingerprint, Code string
	AdvertisedAddress httpx.AddressFunc
	Now               func() time.Time
}

// Register registers the browser client and the HTML pages.
func (h *Handler) Register(m *http.ServeMux) {
	if h.Recovery == nil {
		h.Recovery = noRecovery{}
	}
	m.HandleFunc("GET /{$}", h.frontPage)
	m.HandleFunc("GET /client/{file}", h.clientFile)
	m.HandleFunc("GET /join", h.showJoin)
	m.HandleFunc("GET /help", h.showHelp)
	m.HandleFunc("GET /help.png", h.helpQRCode)
	m.HandleFunc("GET /authority.pem", h.caCertificate)
	m.HandleFunc("GET /phonghop.mobileconfig", h.appleProfile)
	m.HandleFunc("GET /certificate", h.adminPage(h.showCertificate))
	m.HandleFunc("POST /certificate", h.adminPage(h.installCertificate))
	m.HandleFunc("POST /certificate/drop", h.adminPage(h.removeCertificate))
	m.HandleFunc("GET /recovery", h.adminPage(h.showRecovery))
	m.HandleFunc("POST /recovery", h.adminPage(h.confirmRecovery))
	m.HandleFunc("GET /read", h.signedInPage(h.noScriptMeetings))
	m.HandleFunc("POST /read/sign-in", h.noScriptSignIn)
	m.HandleFunc("POST /read/sign-out", h.noScriptSignOut)
	m.HandleFunc("GET /read/{meeting}", h.signedInPage(h.noScriptAgenda))
	m.HandleFunc("GET /read/{meeting}/now", h.signedInPage(h.noScriptFollow))
	m.HandleFunc("GET /read/{meeting}/{item}/{hash}", h.signedInPage(h.noScriptDocument))
}

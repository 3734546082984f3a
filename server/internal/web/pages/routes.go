// Package pages serves the HTML pages that work without scripts: the join page, help, certificates, installers, the
// backup recovery sheet and a document reader for old browsers. Handler serves the pages of an existing room. Setup
// serves the first-run page, which creates the room.
package pages

import (
	"net/http"
	"time"

	"phonghop/server/internal/auth/account"
	"phonghop/server/internal/auth/identity"
	"phonghop/server/internal/engine"
	"phonghop/server/internal/installers"
	"phonghop/server/internal/web/audittrail"
	"phonghop/server/internal/web/httpx"
)

// Handler serves the pages of one room. Its fields are described in web.Config. It is safe for concurrent use.
type Handler struct {
	*httpx.Responder
	Auth              *httpx.Authenticator
	Audit             *audittrail.Trail
	Registry          *engine.Registry
	Accounts          *account.Service
	Identity          *identity.Service
	Installers        *installers.Store
	WebClient         WebClient        // may be nil
	Certificates      CertificateStore // may be nil
	Recovery          RecoveryKeyStore // may be nil
	CACertPEM         []byte
	Fingerprint, Code string
	AdvertisedAddress httpx.AdvertisedAddressFunc
	Now               func() time.Time
}

// Register registers the browser client and the HTML pages.
func (h *Handler) Register(m *http.ServeMux) {
	if h.Recovery == nil {
		h.Recovery = noRecoveryKeyStore{}
	}
	m.HandleFunc("GET /{$}", h.serveFrontPage)
	m.HandleFunc("GET /client/{file}", h.serveClientFile)
	m.HandleFunc("GET /join", h.showJoin)
	m.HandleFunc("GET /help", h.showHelp)
	m.HandleFunc("GET /help.png", h.serveHelpQRCode)
	m.HandleFunc("GET /authority.pem", h.serveCACertificate)
	m.HandleFunc("GET /phonghop.mobileconfig", h.serveAppleProfile)
	m.HandleFunc("GET /certificate", h.requireAdminForPage(h.showCertificate))
	m.HandleFunc("POST /certificate", h.requireAdminForPage(h.installCertificate))
	m.HandleFunc("POST /certificate/drop", h.requireAdminForPage(h.removeCertificate))
	m.HandleFunc("GET /app/{installer}", h.serveInstaller)
	m.HandleFunc("GET /installers", h.requireAdminForPage(h.showInstallers))
	m.HandleFunc("POST /installers", h.requireAdminForPage(h.uploadInstallers))
	m.HandleFunc("POST /installers/drop", h.requireAdminForPage(h.removeInstaller))
	m.HandleFunc("GET /recovery", h.requireAdminForPage(h.showRecovery))
	m.HandleFunc("POST /recovery", h.requireAdminForPage(h.confirmRecovery))
	m.HandleFunc("GET /sign-in/office", h.beginOIDC)
	m.HandleFunc("GET /sign-in/office/callback", h.finishOIDC)
	m.HandleFunc("GET /read", h.requireSignInForPage(h.showNoScriptMeetingList))
	m.HandleFunc("POST /read/sign-in", h.noScriptSignIn)
	m.HandleFunc("POST /read/sign-out", h.noScriptSignOut)
	m.HandleFunc("GET /read/{meeting}", h.requireSignInForPage(h.showNoScriptAgenda))
	m.HandleFunc("GET /read/{meeting}/now", h.requireSignInForPage(h.showNoScriptPresentedPage))
	m.HandleFunc("GET /read/{meeting}/{item}/{hash}", h.requireSignInForPage(h.showNoScriptDocument))
}

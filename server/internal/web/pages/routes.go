// Package pages serves the HTML pages that work without scripts: the join page, help, certificates, installers
// and a document reader for old browsers. Handler serves the pages of an existing room. Setup
// serves the first-run page, which creates the room.
package pages

import (
	"net/http"
	"time"

	"phonghop/server/internal/auth/account"
	"phonghop/server/internal/auth/identity"
	"phonghop/server/internal/engine"
	"phonghop/server/internal/files/gate"
	"phonghop/server/internal/notify/replylink"
	"phonghop/server/internal/web/audittrail"
	"phonghop/server/internal/web/httpx"
	"phonghop/server/internal/web/installers"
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
	Gate              *gate.Gate
	ReplyLinks        *replylink.Service
	WebClient         WebClient        // may be nil
	Certificates      CertificateStore // may be nil
	CACertPEM         []byte
	Fingerprint, Code string
	AdvertisedAddress httpx.AdvertisedAddressFunc
	Now               func() time.Time
}

// Register registers the browser client and the HTML pages.
func (h *Handler) Register(r *httpx.Router) {
	r.HandleHTTP("GET /{$}", h.serveFrontPage, httpx.Route{Summary: "Open the browser client", Public: true, Produces: "html"})
	r.HandleHTTP("GET /client/{file}", h.serveClientFile,
		httpx.Route{Summary: "Get a file of the browser client", Public: true, Produces: "*/*"})
	r.HandleHTTP("GET /join", h.showJoin, httpx.Route{Summary: "Show how to join the room", Public: true, Produces: "html"})
	r.HandleHTTP("GET /help", h.showHelp,
		httpx.Route{Summary: "Show how to trust the room's certificate", Public: true, Produces: "html"})
	r.HandleHTTP("GET /help.png", h.serveHelpQRCode,
		httpx.Route{Summary: "Get a QR code of the help page", Public: true, Produces: "image/*"})
	r.HandleHTTP("GET /authority.pem", h.serveCACertificate,
		httpx.Route{Summary: "Get the room's CA certificate", Public: true, Produces: "application/x-x509-ca-cert"})
	r.HandleHTTP("GET /phonghop.mobileconfig", h.serveAppleProfile,
		httpx.Route{Summary: "Get the CA certificate as an Apple profile", Public: true, Produces: "application/x-apple-aspen-config"})
	r.HandleHTTP("GET /certificate", h.requireAdminForPage(h.showCertificate),
		httpx.Route{Summary: "Show the institution's certificate", Produces: "html"})
	r.HandleHTTP("POST /certificate", h.requireAdminForPage(h.installCertificate),
		httpx.Route{Summary: "Install the institution's certificate", Consumes: "multipart/form-data", Produces: "html"})
	r.HandleHTTP("POST /certificate/remove", h.requireAdminForPage(h.removeCertificate),
		httpx.Route{Summary: "Remove the institution's certificate", Status: http.StatusSeeOther})
	r.HandleHTTP("GET /app/{installer}", h.serveInstaller,
		httpx.Route{Summary: "Download an installer of the client", Public: true, Produces: "*/*"})
	r.HandleHTTP("GET /installers", h.requireAdminForPage(h.showInstallers),
		httpx.Route{Summary: "Show the client's installers", Produces: "html"})
	r.HandleHTTP("POST /installers", h.requireAdminForPage(h.uploadInstallers),
		httpx.Route{Summary: "Upload installers of the client", Consumes: "multipart/form-data", Produces: "html"})
	r.HandleHTTP("POST /installers/remove", h.requireAdminForPage(h.removeInstaller),
		httpx.Route{Summary: "Remove an installer", Status: http.StatusSeeOther, Consumes: "application/x-www-form-urlencoded"})
	r.HandleHTTP("GET /sign-in/office", h.beginOIDC,
		httpx.Route{Summary: "Start an OpenID Connect sign-in", Public: true, Status: http.StatusSeeOther})
	r.HandleHTTP("GET /sign-in/office/callback", h.finishOIDC,
		httpx.Route{Summary: "Finish an OpenID Connect sign-in and show its code", Public: true, Produces: "html"})
	r.HandleHTTP("GET "+replylink.PathPrefix+"{token}", h.showReply,
		httpx.Route{Summary: "Show the page on which an invitee replies", Public: true, Produces: "html"})
	r.HandleHTTP("POST "+replylink.PathPrefix+"{token}", h.recordReply, httpx.Route{
		Summary:  "Reply to an invitation by its link",
		Public:   true,
		Routine:  true,
		Status:   http.StatusSeeOther,
		Consumes: "application/x-www-form-urlencoded",
	})

	r.HandleHTTP("GET /read", h.requireSignInForPage(h.showNoScriptMeetingList),
		httpx.Route{Summary: "List meetings without scripts", Public: true, Produces: "html"})
	r.HandleHTTP("GET /read/sign-in{?q,person,password,then}", h.showSignIn,
		httpx.Route{Summary: "Show the names, or ask one person for the PIN", Public: true, Produces: "html"})

	r.HandleHTTP("POST /read/sign-in", h.noScriptSignIn,
		httpx.Route{
			Summary:  "Sign in without scripts",
			Public:   true,
			Status:   http.StatusSeeOther,
			Consumes: "application/x-www-form-urlencoded",
		})

	r.HandleHTTP("POST /read/sign-out", h.noScriptSignOut,
		httpx.Route{Summary: "Sign out without scripts", Public: true, Status: http.StatusSeeOther})
	r.HandleHTTP("GET /read/{meeting}", h.requireSignInForPage(h.showNoScriptAgenda),
		httpx.Route{Summary: "Show an agenda without scripts", Produces: "html"})
	r.HandleHTTP("POST /read/{meeting}/check-in{?sitting}", h.requireSignInForPage(h.noScriptCheckIn),
		httpx.Route{Summary: "Check in without scripts", Status: http.StatusSeeOther, Routine: true})
	r.HandleHTTP(presentedPageRoute, h.requireSignInForPage(h.showNoScriptPresentedPage),
		httpx.Route{Summary: "Show the presented page without scripts", Produces: "html"})
	r.HandleHTTP("GET /read/{meeting}/{item}/{hash}{?page}", h.requireSignInForPage(h.showNoScriptDocument),
		httpx.Route{Summary: "Show a page without scripts", Produces: "html"})
}

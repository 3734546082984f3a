package pages

import (
	"errors"
	"net/http"
	"time"

	"phonghop/server/internal/auth/account"
	"phonghop/server/internal/auth/identity"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/protocol"
)

// This file serves the browser's part of an OpenID Connect sign-in. It starts no session: the last page shows a code,
// which the user types into the client.

const (
	oidcCookieName = "__Host-phonghop-oidc"
	oidcCookieTTL  = 10 * time.Minute
)

var oidcPage = newPageTemplate("oidc", `<body><main><h1>{{.Title}}</h1>
{{if .Code}}<p><strong>{{.Person}}</strong></p><p>{{.T "identity.page_code"}}</p><p class="done" role="status"><code>{{.Code}}</code></p><p class="help">{{.T "identity.page_secret"}}</p>
{{else}}<p class="wrong" role="alert">{{.ErrorText}}</p><p><a class="go" href="`+protocol.OIDCStartPath+
	`">{{.T "common.retry"}}</a></p>{{end}}</main></body>`)

type oidcPageData struct {
	commonPageData
	Person, Code, ErrorText string
}

// setOIDCCookie uses SameSite=Lax, because the browser must send the cookie when the provider redirects it back.
func setOIDCCookie(w http.ResponseWriter, value string, maxAge int) {
	http.SetCookie(w, &http.Cookie{
		Name:     oidcCookieName,
		Value:    value,
		Path:     "/",
		MaxAge:   maxAge,
		Secure:   true,
		HttpOnly: true,
		SameSite: http.SameSiteLaxMode,
	})
}

func (h *Handler) beginOIDC(w http.ResponseWriter, r *http.Request) {
	httpx.SetDeadlines(w, httpx.BodyReadTimeout, httpx.ResponseTimeout)
	page, secret, err := h.Identity.BeginOIDC(r.Context())
	if err != nil {
		h.showOIDCError(w, r, err)
		return
	}
	setOIDCCookie(w, secret, int(oidcCookieTTL.Seconds()))
	http.Redirect(w, r, page, http.StatusSeeOther)
}

func (h *Handler) finishOIDC(w http.ResponseWriter, r *http.Request) {
	httpx.SetDeadlines(w, httpx.BodyReadTimeout, httpx.ResponseTimeout)
	secret := ""
	if c, err := r.Cookie(oidcCookieName); err == nil {
		secret = c.Value
	}

	setOIDCCookie(w, "", -1)
	person, code, err := h.Identity.FinishOIDC(r.Context(), secret, r.URL.Query())
	if err != nil {
		h.showOIDCError(w, r, err)
		return
	}

	half := len(code) / 2
	h.renderPage(w, r, http.StatusOK, oidcPage, oidcPageData{
		commonPageData: h.commonPageDataFor(r),
		Person:         person.Name,
		Code:           code[:half] + " " + code[half:],
	})
}

func (h *Handler) showOIDCError(w http.ResponseWriter, r *http.Request, err error) {
	var key string
	status := http.StatusForbidden
	switch {
	case errors.Is(err, identity.ErrNoOIDC):
		h.showErrorPage(w, r, httpx.ErrNotFound)
		return
	case errors.Is(err, identity.ErrOIDCRefused):
		key = "identity.page_refused"
	case errors.Is(err, identity.ErrUnknownAccount):
		key = "identity.page_unknown"
	case errors.Is(err, account.ErrProviderUnavailable):
		key = "refusal.provider_unavailable"
		status = http.StatusServiceUnavailable
	default:
		h.showErrorPage(w, r, err)
		return
	}

	data := oidcPageData{commonPageData: h.commonPageDataFor(r)}
	data.ErrorText = data.T(key)
	h.renderPage(w, r, status, oidcPage, data)
}

package api

import (
	"net/http"

	"phonghop/server/internal/web/httpx"
	"phonghop/shared/protocol"
)

// serveIdentityProvider returns the provider's settings without their secrets, its state, and its accounts.
func (h *PeopleHandler) serveIdentityProvider(_ http.ResponseWriter, r *http.Request, _ httpx.Caller) (int, any, error) {
	status, err := h.Identity.Status(r.Context())
	return http.StatusOK, status, err
}

// saveIdentitySettings stores the settings even if the check that follows fails, so that they can be corrected.
func (h *PeopleHandler) saveIdentitySettings(w http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	body, err := httpx.ReadJSON[protocol.IdentitySettings](w, r)
	if err == nil {
		err = h.Identity.SaveSettings(r.Context(), body, caller.Person.ID)
	}
	if err != nil {
		return 0, nil, err
	}
	return h.checkIdentityProvider(w, r, caller)
}

func (h *PeopleHandler) checkIdentityProvider(w http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	h.Identity.Check(r.Context())
	return h.serveIdentityProvider(w, r, caller)
}

func (h *PeopleHandler) changeIdentityLinks(w http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	body, err := httpx.ReadJSON[protocol.IdentityLinks](w, r)
	if err == nil {
		err = h.Identity.ChangeLinks(r.Context(), body.Links, caller.Person.ID)
	}
	if err != nil {
		return 0, nil, err
	}
	return h.serveIdentityProvider(w, r, caller)
}

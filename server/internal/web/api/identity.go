package api

import (
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

func (h *PeopleHandler) registerIdentity(r *httpx.Router) {
	httpx.Handle(r, protocol.GetIdentityProvider, h.serveIdentityProvider,
		httpx.Route{Summary: "Get the identity provider's settings, state and accounts", Role: roster.Administrator})
	httpx.Handle(r, protocol.SaveIdentitySettings, h.saveIdentitySettings,
		httpx.Route{Summary: "Replace the identity provider's settings", Role: roster.Administrator})
	httpx.Handle(r, protocol.CheckIdentityProvider, h.checkIdentityProvider,
		httpx.Route{Summary: "Contact the identity provider now", Role: roster.Administrator})
	httpx.Handle(r, protocol.ChangeIdentityLinks, h.changeIdentityLinks,
		httpx.Route{Summary: "Import, link or unlink directory accounts", Role: roster.Administrator})
}

// serveIdentityProvider returns the provider's settings without their secrets, its state, and its accounts.
func (h *PeopleHandler) serveIdentityProvider(r httpx.Request) (protocol.IdentityProvider, error) {
	return h.Identity.Status(r.Context())
}

// saveIdentitySettings stores the settings even if the check that follows fails, so that they can be corrected.
func (h *PeopleHandler) saveIdentitySettings(r httpx.Request, body protocol.IdentitySettings) (out protocol.IdentityProvider, err error) {
	if err := h.Identity.SaveSettings(r.Context(), body, r.Caller.Person.ID); err != nil {
		return out, err
	}
	return h.checkIdentityProvider(r)
}

func (h *PeopleHandler) checkIdentityProvider(r httpx.Request) (protocol.IdentityProvider, error) {
	h.Identity.Check(r.Context())
	return h.serveIdentityProvider(r)
}

func (h *PeopleHandler) changeIdentityLinks(r httpx.Request, body protocol.IdentityLinks) (out protocol.IdentityProvider, err error) {
	if err := h.Identity.ChangeLinks(r.Context(), body.Links, r.Caller.Person.ID); err != nil {
		return out, err
	}
	return h.serveIdentityProvider(r)
}

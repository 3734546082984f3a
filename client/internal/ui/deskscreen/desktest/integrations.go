package desktest

import (
	"net/http"

	"phonghop/client/internal/core/session"
	"phonghop/shared/protocol"
)

// Integrations responds with the fake's IntegrationList: at once to a list request, and otherwise through a pending
// callback.
func (r *Fake) Integrations(request session.IntegrationRequest, done func(protocol.Integrations, error)) {
	if request.Method == http.MethodGet {
		done(r.IntegrationList, r.ErrToReturn)
		return
	}
	r.recordAsync(func(err error) { done(r.IntegrationList, err) }, "%s %s %v", request.Method, request.Path, request.Body)
}

// IdentityProvider responds with the fake's Identity, in the same way as Integrations.
func (r *Fake) IdentityProvider(request session.IdentityRequest, done func(protocol.IdentityProvider, error)) {
	if request.Method == http.MethodGet {
		done(r.Identity, r.ErrToReturn)
		return
	}
	r.recordAsync(func(err error) { done(r.Identity, err) }, "%s %s %v", request.Method, request.Path, request.Body)
}

package desktest

import (
	"net/http"

	"phonghop/client/internal/core/session"
	"phonghop/shared/domain/security"
	"phonghop/shared/protocol"
)

// Security responds with the fake's SecuritySettings: at once to a read, and otherwise through a pending callback.
func (r *Fake) Security(request session.SecurityRequest, done func(protocol.Security, error)) {
	if request.Method == http.MethodGet {
		done(r.SecuritySettings, r.ErrToReturn)
		return
	}
	r.recordAsync(func(err error) { done(r.SecuritySettings, err) }, "%s %s %v", request.Method, request.Path, request.Body)
}

// AccountListFile responds at once with a placeholder.
func (r *Fake) AccountListFile(done func([]byte, error)) { done([]byte("accounts"), r.ErrToReturn) }

// SignInAgainToSetProfile records the call.
func (r *Fake) SignInAgainToSetProfile(p security.Profile) { r.record("sign in again for %s", p) }

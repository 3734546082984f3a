package web

import (
	"context"
	"net/http"

	"phonghop/shared/protocol"
)

// On a closed network the operator may also serve plain HTTP on a separate port. An eavesdropper can read everything
// there, including PINs, so every screen shows a warning and secret ballots are refused.

// plainHTTPCookie names the session cookie for plain HTTP. Each port ignores the other's cookie.
const plainHTTPCookie = "phonghop-clear"

type plainHTTPKey struct{}

// PlainHTTPHandler returns the handler for unencrypted connections.
func (s *Server) PlainHTTPHandler() http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		s.handler.ServeHTTP(w, r.WithContext(context.WithValue(r.Context(), plainHTTPKey{}, true)))
	})
}

// isPlainHTTP reports whether a request arrived without encryption.
func isPlainHTTP(r *http.Request) bool {
	is, _ := r.Context().Value(plainHTTPKey{}).(bool)
	return is
}

func cookieNameFor(r *http.Request) string {
	if isPlainHTTP(r) {
		return plainHTTPCookie
	}
	return cookieName
}

// errTLSRequired rejects requests that must not be sent over plain HTTP.
var errTLSRequired = newProblem(http.StatusForbidden, protocol.CodeNotAllowed, "needs an encrypted connection")

package httpx

import (
	"context"
	"net/http"
)

// On a closed network the operator may also serve plain HTTP on a separate port. An eavesdropper can read everything
// there, including PINs, so every screen shows a warning and secret ballots are refused.

// plainHTTPCookieName is the name of the session cookie on the plain HTTP port. The HTTPS port uses a different
// cookie, and each port accepts only its own.
const plainHTTPCookieName = "phonghop-plain-http"

type plainHTTPContextKey struct{}

// MarkPlainHTTP wraps the handler of the unencrypted port, so that IsPlainHTTP is true for its requests.
func MarkPlainHTTP(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		ctx := context.WithValue(r.Context(), plainHTTPContextKey{}, true)
		next.ServeHTTP(w, r.WithContext(ctx))
	})
}

// IsPlainHTTP reports whether a request arrived without encryption.
func IsPlainHTTP(r *http.Request) bool {
	plain, _ := r.Context().Value(plainHTTPContextKey{}).(bool)
	return plain
}

// SessionCookieName returns the name of the session cookie for r. The name depends on whether r arrived over HTTPS or
// plain HTTP.
func SessionCookieName(r *http.Request) string {
	if IsPlainHTTP(r) {
		return plainHTTPCookieName
	}
	return cookieName
}

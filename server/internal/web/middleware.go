package web

import (
	"errors"
	"net/http"

	"github.com/prometheus/client_golang/prometheus"

	"phonghop/server/internal/web/httpx"
)

// withSecurityHeaders sets the headers that every response carries.
func withSecurityHeaders(next http.Handler, plainHTTPEnabled bool) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		header := w.Header()
		header.Set("X-Content-Type-Options", "nosniff")
		header.Set("Referrer-Policy", "no-referrer")
		header.Set("X-Frame-Options", "DENY")
		header.Set("Content-Security-Policy", "default-src 'none'; frame-ancestors 'none'; base-uri 'none'; form-action 'none'")
		header.Set("Cross-Origin-Resource-Policy", "same-origin")
		header.Set(
			"Permissions-Policy",
			"camera=(), microphone=(), geolocation=(), payment=(), usb=(), screen-wake-lock=(self), fullscreen=(self)",
		)

		if !httpx.IsPlainHTTP(r) {
			header.Set("Cross-Origin-Opener-Policy", "same-origin")
			if !plainHTTPEnabled { // HSTS applies to all ports of the host
				header.Set("Strict-Transport-Security", "max-age=31536000")
			}
		}

		header.Set("Cache-Control", "no-store")
		next.ServeHTTP(w, r)
	})
}

// withCSRFAndRecovery rejects cross-origin requests and recovers from handler panics.
func withCSRFAndRecovery(next http.Handler, responder *httpx.Responder, panics prometheus.Counter) http.Handler {
	csrf := http.NewCrossOriginProtection()
	csrf.SetDenyHandler(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { responder.WriteError(w, r, httpx.ErrCrossOrigin) }))
	inner := csrf.Handler(next)

	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		defer func() {
			if v := recover(); v != nil {
				if err, ok := v.(error); ok && errors.Is(err, http.ErrAbortHandler) {
					panic(v)
				}
				responder.LogFailure(r, "panic", v)
				panics.Inc()
				responder.WriteError(w, r, httpx.ErrInternal)
			}
		}()

		inner.ServeHTTP(w, r)
	})
}

//go:build !js

package session

import "net/http"

// makeAnonymous closes the request's connection afterwards, so that it is not reused.
func makeAnonymous(r *http.Request) { r.Close = true }

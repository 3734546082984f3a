//go:build !js

package session

import "net/http"

// makeAnonymous marks the request's connection to be closed after the response. No later request can then reuse the
// connection and be linked to this request.
func makeAnonymous(r *http.Request) { r.Close = true }

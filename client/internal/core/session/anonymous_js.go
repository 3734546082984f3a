package session

import "net/http"

// credentialsHeader is a pseudo-header that sets the fetch credentials mode. It is not sent to the server.
const credentialsHeader = "Js.fetch:credentials"

// makeAnonymous stops the browser from sending cookies with the request.
func makeAnonymous(r *http.Request) { r.Header[credentialsHeader] = []string{"omit"} }

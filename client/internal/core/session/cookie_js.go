package session

import (
	"net/http"

	"phonghop/shared/protocol"
)

// codeWrongUser is the error code used when the server identifies this device as another user. In a browser this means
// that another tab signed in and replaced the shared cookie.
const codeWrongUser = protocol.CodeSignInRequired

// requestSessionCookie asks for an HttpOnly cookie, so that the user stays signed in after a page reload.
func requestSessionCookie(r *http.Request) { r.Header.Set("X-Phonghop-Cookie", "1") }

// setPersonHeader names the expected user, so that the server rejects the cookie if it now belongs to someone else.
func setPersonHeader(r *http.Request, person string) {
	if person != "" {
		r.Header.Set("X-Phonghop-Person", person)
	}
}

package session

import (
	"phonghop/client/internal/platform/httpmsg"
	"phonghop/shared/protocol"
)

// codeWrongUser is the error code used when the server identifies this device as another user. In a browser this means
// that another tab signed in and replaced the shared cookie.
const codeWrongUser = protocol.CodeSignInRequired

// requestSessionCookie asks for an HttpOnly cookie, so that the user stays signed in after a page reload.
func requestSessionCookie(r *httpmsg.Request) { r.Header.Set("X-Phonghop-Cookie", "1") }

// setPersonHeader adds a header with the ID of the user that this tab expects to be signed in. The server then rejects
// the request if the cookie, which all tabs share, now belongs to a different user.
func setPersonHeader(r *httpmsg.Request, person string) {
	if person != "" {
		r.Header.Set("X-Phonghop-Person", person)
	}
}

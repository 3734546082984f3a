//go:build !js

package session

import "net/http"

// codeWrongUser is the error code used when the server identifies this device as another user.
const codeWrongUser = CodeOther

func requestSessionCookie(*http.Request) {}

func setPersonHeader(*http.Request, string) {} // the token identifies the user

package web

import (
	"errors"
	"net/http"
	"strings"
	"time"

	"phonghop/server/internal/auth/account"
	"phonghop/shared/domain/roster"
)

// cookieName names the session cookie. The __Host- prefix restricts it to TLS and to this host.
const cookieName = "__Host-phonghop"

// cookieRequestHeader is sent by the browser client to request a session cookie. Cross-site pages cannot set it.
const cookieRequestHeader = "X-Phonghop-Cookie"

// personHeader names the person that the browser client believes is signed in. All tabs share the cookie, which may
// now belong to someone else.
const personHeader = "X-Phonghop-Person"

// caller is the authenticated user of a request.
type caller struct {
	token   string
	session account.Session
	person  roster.Person
}

func (c caller) id() string { return string(c.person.ID) }

// token returns the session token from the Authorization header or the cookie.
func token(r *http.Request) string {
	if h := r.Header.Get("Authorization"); h != "" {
		scheme, value, _ := strings.Cut(h, " ")
		if strings.EqualFold(scheme, "Bearer") {
			return strings.TrimSpace(value)
		}
		return ""
	}
	if c, err := r.Cookie(cookieNameFor(r)); err == nil {
		return c.Value
	}
	return ""
}

// authenticate returns the caller of a request, or errSignIn if nobody is signed in.
func (s *Server) authenticate(r *http.Request) (caller, error) {
	t := token(r)
	if t == "" {
		return caller{}, errSignIn
	}
	session, err := s.Accounts.Authenticate(r.Context(), t)
	var ended *account.SessionRevokedError
	if errors.As(err, &ended) {
		session = ended.Session
	} else if err != nil {
		return caller{}, err
	}
	if cmd := r.Header.Get(personHeader); cmd != "" && cmd != string(session.Person) {
		return caller{}, errSignIn // a wipe order applies only to the session's owner
	}
	if err != nil {
		return caller{}, err
	}
	return s.callerFor(t, session)
}

// callerFor resolves a session's person. It rejects a person removed from the roster, even if their sessions are not
// yet revoked.
func (s *Server) callerFor(t string, session account.Session) (caller, error) {
	p, ok := s.Registry.Roster().State().People[session.Person]
	if !ok {
		return caller{}, errRemoved
	}
	if s.Directory != nil && s.Directory.HasIDConflict(session.Person) {
		return caller{}, errSignIn
	}
	return caller{token: t, session: session, person: p}, nil
}

// setCookie stores the session token in an HttpOnly cookie.
func setCookie(w http.ResponseWriter, r *http.Request, value string, expires time.Time) {
	http.SetCookie(w, &http.Cookie{ //nolint:gosec // Secure is set on every TLS connection
		Name: cookieNameFor(r), Value: value, Path: "/", Expires: expires,
		Secure: !isPlainHTTP(r), HttpOnly: true, SameSite: http.SameSiteStrictMode,
	})
}

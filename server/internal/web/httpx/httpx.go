// Package httpx holds what the REST API, the WebSocket endpoint and the HTML pages share: authentication
// (Authenticator, Caller), error replies (Error, Responder), request limits, client addresses and translated texts.
package httpx

import (
	"context"
	"net/http"
	"time"

	"phonghop/server/internal/engine"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
)

// Router registers JSON handlers on Mux. For each request, it sets the deadlines, authenticates the caller if needed,
// and encodes the handler's result.
type Router struct {
	*Responder
	Mux  *http.ServeMux
	Auth *Authenticator
}

// Request limits.
const (
	BodyReadTimeout = 15 * time.Second // for reading a JSON request body
	ResponseTimeout = 30 * time.Second // for writing a response
	MaxBodyBytes    = 128 << 10        // bytes of a JSON request
)

// HandlerFunc returns a status and a JSON body, or an error. Status 0 means that it has written the response itself.
type HandlerFunc func(w http.ResponseWriter, r *http.Request) (status int, body any, err error)

// SignedInHandlerFunc is a handler that requires a session.
type SignedInHandlerFunc func(w http.ResponseWriter, r *http.Request, caller Caller) (status int, body any, err error)

// HandlePublic registers a handler that needs no session. pattern is an http.ServeMux pattern.
func (rt *Router) HandlePublic(pattern string, handle HandlerFunc) {
	rt.Mux.HandleFunc(pattern, func(w http.ResponseWriter, r *http.Request) {
		if r.ContentLength == 0 {
			SetDeadlines(w, BodyReadTimeout+ResponseTimeout, 0)
		} else {
			SetDeadlines(w, BodyReadTimeout, ResponseTimeout)
		}
		status, body, err := handle(w, r)
		rt.respond(w, r, status, body, err)
	})
}

// HandleSignedIn registers a handler that needs a session. Other requests get status 401.
func (rt *Router) HandleSignedIn(pattern string, handle SignedInHandlerFunc) {
	rt.HandlePublic(pattern, func(w http.ResponseWriter, r *http.Request) (int, any, error) {
		caller, err := rt.Auth.Authenticate(r)
		if err != nil {
			return 0, nil, err
		}
		return handle(w, r, caller)
	})
}

// HandleAdmin registers a handler for the room's administrators. Other signed-in users get status 403.
func (rt *Router) HandleAdmin(pattern string, handle SignedInHandlerFunc) {
	rt.HandleSignedIn(pattern, RequireRole(roster.Administrator, handle))
}

// RequireRole wraps a handler so that callers without a role in the room get status 403.
func RequireRole(role roster.Role, handle SignedInHandlerFunc) SignedInHandlerFunc {
	return func(w http.ResponseWriter, r *http.Request, caller Caller) (int, any, error) {
		if !caller.Person.Has(role) {
			return 0, nil, ErrNotAllowed
		}
		return handle(w, r, caller)
	}
}

// SetDeadlines sets the connection's read deadline to now+read and its write deadline to now+read+write. Over HTTP/1.1
// the request context ends at the read deadline, even if the body was fully read. Errors are ignored, because setting a
// deadline fails only on the fake response writers of tests.
func SetDeadlines(w http.ResponseWriter, read, write time.Duration) {
	c := http.NewResponseController(w)
	_ = c.SetReadDeadline(time.Now().Add(read))
	_ = c.SetWriteDeadline(time.Now().Add(read + write))
}

// LoadMeetingVisibleToCaller returns the part of a meeting that the caller may see, or ErrNotFound.
func LoadMeetingVisibleToCaller(ctx context.Context, registry *engine.Registry, caller Caller, id string) (meeting.State, error) {
	state, ok, err := registry.VisibleState(ctx, caller.ID(), id)
	if err == nil && !ok {
		err = ErrNotFound
	}
	return state, err
}

// CommandTimeout limits how long a request waits for a command's result. After a timeout, the client sends the command
// again with the same command ID.
const CommandTimeout = 15 * time.Second

// Package httpx holds what the REST API, the WebSocket endpoint and the HTML pages share: the Router, authentication
// (Authenticator, Caller), error replies (Error, Responder), request limits, client addresses and translated texts.
package httpx

import (
	"context"
	"net/http"
	"time"

	"phonghop/server/internal/engine"
	"phonghop/shared/domain/meeting"
)

// Request limits.
const (
	BodyReadTimeout = 15 * time.Second // for reading a JSON request body
	ResponseTimeout = 30 * time.Second // for writing a response
	MaxBodyBytes    = 128 << 10        // bytes of a JSON request
)

// SetDeadlines sets the connection's read deadline to now+read and its write deadline to now+read+write. Over HTTP/1.1
// the request context ends at the read deadline, even if the body was fully read. Errors are ignored, because setting a
// deadline fails only on the fake response writers of tests.
func SetDeadlines(w http.ResponseWriter, read, write time.Duration) {
	c := http.NewResponseController(w)
	_ = c.SetReadDeadline(time.Now().Add(read))
	_ = c.SetWriteDeadline(time.Now().Add(read + write))
}

// AllowSlowDownload removes the read deadline of a request without a body. Call it before a response that renews its own
// write deadline. Once a read deadline has passed, net/http cancels all later requests on that connection too.
func AllowSlowDownload(w http.ResponseWriter, r *http.Request) {
	if r.ContentLength == 0 {
		_ = http.NewResponseController(w).SetReadDeadline(time.Time{})
	}
}

// LoadMeetingVisibleToCaller returns the part of a meeting that the caller may see, or ErrNotFound.
func LoadMeetingVisibleToCaller(ctx context.Context, registry *engine.Registry, caller Caller, id string) (meeting.State, error) {
	state, ok, err := registry.Meetings().VisibleState(ctx, caller.ID(), id)
	if err == nil && !ok {
		err = ErrNotFound
	}
	return state, err
}

// CommandTimeout limits how long a request waits for a command's result. After a timeout, the client sends the command
// again with the same command ID.
const CommandTimeout = 15 * time.Second

package web

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"mime"
	"net/http"
	"strconv"

	"phonghop/server/internal/auth/account"
	"phonghop/server/internal/document"
	"phonghop/server/internal/engine"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// problem is an error that is sent to the client, with its HTTP status.
type problem struct {
	status int
	protocol.Problem
}

func (p *problem) Error() string { return p.Code + ": " + p.What }

func newProblem(status int, code, what string) *problem {
	return &problem{status, protocol.Problem{Code: code, What: what}}
}

var (
	errNoRoute     = newProblem(http.StatusNotFound, protocol.CodeNotFound, "route")
	errNotFound    = newProblem(http.StatusNotFound, protocol.CodeNotFound, "")
	errNotAllowed  = newProblem(http.StatusForbidden, protocol.CodeNotAllowed, "")
	errCrossOrigin = newProblem(http.StatusForbidden, protocol.CodeNotAllowed, "cross-origin request")
	errSignIn      = newProblem(http.StatusUnauthorized, protocol.CodeSignIn, "")
	// errRemoved tells the device of a removed person to wipe the room's data.
	errRemoved = &problem{http.StatusUnauthorized, protocol.Problem{Code: protocol.CodeSignIn, What: protocol.RemovedFromRoom, Wipe: protocol.WipeSynced}}
	// errTicket does not imply that the session is invalid: the server may have stalled or restarted since it issued
	// the ticket.
	errTicket   = newProblem(http.StatusServiceUnavailable, protocol.CodeUnavailable, "ticket")
	errInternal = newProblem(http.StatusInternalServerError, protocol.CodeUnavailable, "")
)

func invalid(what string) *problem {
	return newProblem(http.StatusBadRequest, protocol.CodeInvalid, what)
}

// respond writes a handler's result.
func (s *Server) respond(w http.ResponseWriter, r *http.Request, status int, body any, err error) {
	switch {
	case err != nil:
		s.writeError(w, r, err)
	case status == 0:
	case body == nil:
		w.WriteHeader(status)
	default:
		s.writeJSON(w, r, status, body)
	}
}

func (s *Server) writeJSON(w http.ResponseWriter, r *http.Request, status int, body any) {
	data, err := json.Marshal(body)
	if err != nil {
		s.Log.Error("cannot encode response", "route", r.Pattern, "err", err)
		http.Error(w, "", http.StatusInternalServerError)
		return
	}
	h := w.Header()
	h.Set("Content-Type", "application/json")
	h.Set("Content-Length", strconv.Itoa(len(data)))
	w.WriteHeader(status)
	_, _ = w.Write(data) // the client may have disconnected
}

// writeError writes err as a protocol.Problem.
func (s *Server) writeError(w http.ResponseWriter, r *http.Request, err error) {
	p := s.problemOf(r, err)
	if p.RetryAfter > 0 {
		w.Header().Set("Retry-After", strconv.Itoa(p.RetryAfter))
	}
	p.Message = s.messageOf(r, p)
	s.writeJSON(w, r, p.status, p.Problem)
}

// messageOf returns the text for a problem in the request's language.
func (s *Server) messageOf(r *http.Request, p problem) string {
	if p.Code == protocol.CodeSlowDown && p.What == protocol.Blocked {
		p.Code = protocol.Blocked
	}
	return s.translator.refusalText(r.Header.Get("Accept-Language"), p.Code)
}

func (s *Server) problemOf(r *http.Request, err error) problem {
	var (
		known     *problem
		refused   *meeting.Refusal
		ofRoster  *roster.Refusal
		ofFile    *document.Refusal
		tooLarge  *http.MaxBytesError
		malformed = errors.Is(err, errMalformed)
	)
	switch {
	case errors.As(err, &known):
		return *known
	case errors.As(err, &refused):
		return *newProblem(statusOf(string(refused.Code)), string(refused.Code), refused.What)
	case errors.As(err, &ofRoster):
		return *newProblem(statusOf(ofRoster.Code), ofRoster.Code, ofRoster.What)
	case errors.As(err, &ofFile):
		what := ofFile.Detail
		if ofFile.Code == document.CodeNoSpace {
			what = "" // the detail contains local paths
		}
		return *newProblem(statusOf(string(ofFile.Code)), string(ofFile.Code), what)
	case errors.Is(err, engine.ErrStorageFull):
		return *newProblem(http.StatusInsufficientStorage, protocol.CodeStorageFull, "")
	case errors.As(err, &tooLarge):
		return *newProblem(http.StatusRequestEntityTooLarge, protocol.CodeTooLarge, fmt.Sprintf("more than %d bytes", tooLarge.Limit))
	case malformed:
		return *invalid("body")
	}
	if p := accountProblem(err); p != nil {
		return *p
	}
	if r.Context().Err() == nil {
		s.logFailure(r, "err", err)
	}
	p := newProblem(http.StatusServiceUnavailable, protocol.CodeUnavailable, "")
	p.RetryAfter = 1
	return *p
}

// castRoute takes secret ballots. Nothing is logged for it, not even a failure: the time
// of a log line could link a ballot to its voter. The metrics count its failures.
const castRoute = "POST /v1/ballots"

func (s *Server) logFailure(r *http.Request, key string, cause any) {
	if r.Pattern != castRoute {
		s.Log.Error("request failed", "route", r.Pattern, key, cause)
	}
}

// accountProblem maps the errors of package account, and returns nil for others.
func accountProblem(err error) *problem {
	var (
		slow  *account.RateLimitError
		ended *account.SessionRevokedError
		weak  *account.WeakSecretError
	)
	switch {
	case errors.As(err, &slow):
		p := newProblem(http.StatusTooManyRequests, protocol.CodeSlowDown, "")
		if p.RetryAfter = wholeSeconds(slow.RetryAfter); slow.Blocked {
			p.What = protocol.Blocked
		}
		return p
	case errors.Is(err, account.ErrAdmitted):
		return newProblem(http.StatusUnauthorized, protocol.CodeAdmitted, "")
	case errors.As(err, &weak):
		return newProblem(http.StatusUnprocessableEntity, protocol.CodeWeakPIN, "pin")
	case errors.Is(err, account.ErrInvalidCredentials):
		return newProblem(http.StatusUnauthorized, protocol.CodeWrongPIN, "")
	case errors.As(err, &ended):
		p := *errSignIn
		p.Wipe = ended.Session.Wipe
		return &p
	case errors.Is(err, account.ErrNoSession):
		return errSignIn
	case errors.Is(err, account.ErrInvalidDevice):
		return invalid("device")
	case errors.Is(err, account.ErrInvalidPersonID):
		return invalid("person")
	}
	return nil
}

// statusOf maps a refusal code to an HTTP status, for clients that do not know the codes.
func statusOf(code string) int {
	switch code {
	case protocol.CodeNotAllowed:
		return http.StatusForbidden
	case protocol.CodeNotFound, string(document.CodeNotFound), string(document.CodeNoSuchPage):
		return http.StatusNotFound
	case protocol.CodeInvalid, string(document.CodeBadRequest), string(meeting.UnknownKind):
		return http.StatusBadRequest
	case string(meeting.Exists), string(meeting.BadState), string(meeting.InUse):
		return http.StatusConflict
	case protocol.CodeTooLarge, string(document.CodeTooLarge):
		return http.StatusRequestEntityTooLarge
	case protocol.CodeStorageFull, string(document.CodeNoSpace):
		return http.StatusInsufficientStorage
	case protocol.CodeUnavailable:
		return http.StatusServiceUnavailable
	}
	return http.StatusUnprocessableEntity
}

// errMalformed reports that a request body is not the expected JSON.
var errMalformed = errors.New("malformed request body")

// readJSON decodes a JSON request body of at most maxBody bytes. Unknown fields are ignored, for newer clients.
func readJSON[T any](w http.ResponseWriter, r *http.Request) (body T, err error) {
	kind, _, _ := mime.ParseMediaType(r.Header.Get("Content-Type"))
	if kind != "application/json" {
		return body, newProblem(http.StatusUnsupportedMediaType, protocol.CodeInvalid, "Content-Type: application/json is needed")
	}
	data, err := io.ReadAll(http.MaxBytesReader(w, r.Body, maxBody))
	if err != nil {
		var tooLarge *http.MaxBytesError
		if errors.As(err, &tooLarge) {
			return body, err
		}
		return body, fmt.Errorf("%w: %w", errMalformed, err)
	}
	if err := json.Unmarshal(data, &body); err != nil {
		return body, fmt.Errorf("%w: %w", errMalformed, err)
	}
	return body, nil
}

package httpx

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"math"
	"mime"
	"net/http"
	"strconv"
	"time"

	"phonghop/server/internal/admission"
	"phonghop/server/internal/auth/account"
	"phonghop/server/internal/engine"
	"phonghop/server/internal/files/document"
	"phonghop/shared/domain/meeting"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// Responder writes JSON responses and turns errors into replies in the client's language. It is safe for concurrent use.
type Responder struct {
	Log        *slog.Logger
	Translator *Translator
}

// Error is an error that is sent to the client, with its HTTP status.
type Error struct {
	Status int
	protocol.Problem
}

// Error implements error.
func (p *Error) Error() string { return p.Code + ": " + p.What }

// NewError returns an Error with an HTTP status, a protocol error code and a detail, which may be empty.
func NewError(status int, code, detail string) *Error {
	return &Error{status, protocol.Problem{Code: code, What: detail}}
}

// These errors are frequent replies to clients. All requests share these values, so copy a value before changing it.
var (
	ErrNoRoute        = NewError(http.StatusNotFound, protocol.CodeNotFound, "route")
	ErrNotFound       = NewError(http.StatusNotFound, protocol.CodeNotFound, "")
	ErrNotAllowed     = NewError(http.StatusForbidden, protocol.CodeNotAllowed, "")
	ErrCrossOrigin    = NewError(http.StatusForbidden, protocol.CodeNotAllowed, "cross-origin request")
	errSignInRequired = NewError(http.StatusUnauthorized, protocol.CodeSignInRequired, "")
	// errPersonRemoved tells the device of a removed person to wipe the room's data.
	errPersonRemoved = &Error{
		Status: http.StatusUnauthorized,
		Problem: protocol.Problem{
			Code: protocol.CodeSignInRequired,
			What: protocol.RemovedFromRoom,
			Wipe: protocol.WipeModeKeepUnsentCommands,
		},
	}
	// errSessionOfLockedAccount does the same for a locked account. errAccountLocked refuses its sign-in.
	errSessionOfLockedAccount = &Error{
		Status: http.StatusUnauthorized,
		Problem: protocol.Problem{
			Code: protocol.CodeSignInRequired,
			What: protocol.CodeAccountLocked,
			Wipe: protocol.WipeModeKeepUnsentCommands,
		},
	}
	errAccountLocked = NewError(http.StatusUnauthorized, protocol.CodeAccountLocked, "")
	// ErrSocketTicketUnavailable means that the one-time ticket for opening a WebSocket is unknown or expired. This
	// does not mean that the client's session has ended: a server pause or restart also invalidates tickets.
	ErrSocketTicketUnavailable = NewError(http.StatusServiceUnavailable, protocol.CodeUnavailable, "ticket")
	ErrInternal                = NewError(http.StatusInternalServerError, protocol.CodeUnavailable, "")
)

// NewBadRequestError returns a 400 error. detail names the invalid field or parameter.
func NewBadRequestError(detail string) *Error {
	return NewError(http.StatusBadRequest, protocol.CodeInvalid, detail)
}

func (rs *Responder) writeJSON(w http.ResponseWriter, r *http.Request, status int, body any) {
	data, err := json.Marshal(body)
	if err != nil {
		rs.Log.Error("cannot encode response", "route", r.Pattern, "err", err)
		http.Error(w, "", http.StatusInternalServerError)
		return
	}

	h := w.Header()
	h.Set("Content-Type", "application/json")
	h.Set("Content-Length", strconv.Itoa(len(data)))
	w.WriteHeader(status)
	_, _ = w.Write(data) // the client may have disconnected
}

// WriteError writes err as a protocol.Problem.
func (rs *Responder) WriteError(w http.ResponseWriter, r *http.Request, err error) {
	p := rs.ToClientError(r, err)
	if p.RetryAfter > 0 {
		w.Header().Set("Retry-After", strconv.Itoa(p.RetryAfter))
	}
	p.Message = rs.Message(r, p)
	rs.writeJSON(w, r, p.Status, p.Problem)
}

// Message returns the text for an error in the request's language.
func (rs *Responder) Message(r *http.Request, p Error) string {
	if p.Code == protocol.CodeTooManyAttempts && p.What == protocol.SignInBlocked {
		p.Code = protocol.SignInBlocked
	}
	return rs.Translator.RefusalText(r.Header.Get("Accept-Language"), p.Code)
}

// ToClientError maps any error to the reply for the client. An unexpected error is logged and becomes a 503.
func (rs *Responder) ToClientError(r *http.Request, err error) Error {
	var (
		known           *Error
		meetingRefusal  *meeting.Refusal
		rosterRefusal   *roster.Refusal
		documentRefusal *document.Refusal
		tooLarge        *http.MaxBytesError
		malformed       = errors.Is(err, errMalformedBody)
	)

	switch {
	case errors.As(err, &known):
		return *known
	case errors.As(err, &meetingRefusal):
		return *NewError(statusOfRefusal(*meetingRefusal), string(meetingRefusal.Code), meetingRefusal.What)
	case errors.As(err, &rosterRefusal):
		return *NewError(HTTPStatusForCode(rosterRefusal.Code), rosterRefusal.Code, rosterRefusal.What)
	case errors.As(err, &documentRefusal):
		what := documentRefusal.Detail
		if documentRefusal.Code == document.CodeNoSpace {
			what = "" // the detail contains local paths
		}
		return *NewError(HTTPStatusForCode(string(documentRefusal.Code)), string(documentRefusal.Code), what)
	case errors.Is(err, engine.ErrStorageFull):
		return *NewError(http.StatusInsufficientStorage, protocol.CodeStorageFull, "")
	case errors.Is(err, admission.ErrQuotaExceeded):
		return *NewError(http.StatusUnprocessableEntity, protocol.CodeUploadLimit, "bytes per day")
	case errors.Is(err, admission.ErrBusy):
		p := NewError(http.StatusServiceUnavailable, protocol.CodeUnavailable, "too many requests at a time")
		p.RetryAfter = 5
		return *p
	case errors.As(err, &tooLarge):
		return *NewError(http.StatusRequestEntityTooLarge, protocol.CodeTooLarge, fmt.Sprintf("more than %d bytes", tooLarge.Limit))
	case malformed:
		return *NewBadRequestError("body")
	}

	if p := mapAccountError(err); p != nil {
		return *p
	}
	if r.Context().Err() == nil {
		rs.LogFailure(r, "err", err)
	}

	p := NewError(http.StatusServiceUnavailable, protocol.CodeUnavailable, "")
	p.RetryAfter = 1
	return *p
}

// LogFailure logs a failed request, with cause as the value of the log attribute named key. It logs nothing for a secret
// ballot, because the time of a log line could link a ballot to its voter. Those failures appear only in the metrics.
func (rs *Responder) LogFailure(r *http.Request, key string, cause any) {
	if r.Pattern != protocol.CastSecretBallot.Pattern() {
		rs.Log.Error("request failed", "route", r.Pattern, key, cause)
	}
}

// mapAccountError maps the errors of package account, and returns nil for others.
func mapAccountError(err error) *Error {
	var (
		rateLimited *account.RateLimitError
		revoked     *account.SessionRevokedError
		weak        *account.WeakSecretError
		step        *account.StepError
		otherRoom   *account.OtherRoomError
	)

	switch {
	case errors.As(err, &otherRoom):
		return NewError(http.StatusForbidden, protocol.CodeOtherRoom, otherRoom.HomeRoom)
	case errors.As(err, &step):
		return NewError(http.StatusForbidden, step.Code, step.What)
	case errors.As(err, &rateLimited):
		p := NewError(http.StatusTooManyRequests, protocol.CodeTooManyAttempts, "")
		p.RetryAfter = RoundUpToSeconds(rateLimited.RetryAfter)
		if rateLimited.SharedLimitReached {
			p.What = protocol.SignInBlocked
		}
		return p
	case errors.Is(err, account.ErrAdmissionCodeAccepted):
		return NewError(http.StatusUnauthorized, protocol.CodeAdmissionAccepted, "")
	case errors.Is(err, account.ErrProviderUnavailable):
		return NewError(http.StatusServiceUnavailable, protocol.CodeProviderUnavailable, "")
	case errors.Is(err, account.ErrExternalPasswordExpired):
		return NewError(http.StatusUnauthorized, protocol.CodePasswordExpired, "")
	case errors.As(err, &weak):
		return NewError(http.StatusUnprocessableEntity, protocol.CodeWeakPIN, "pin")
	case errors.Is(err, account.ErrInvalidCredentials):
		return NewError(http.StatusUnauthorized, protocol.CodeWrongPIN, "")
	case errors.As(err, &revoked):
		p := *errSignInRequired
		p.Wipe = revoked.Session.PendingWipe
		return &p
	case errors.Is(err, account.ErrNoSession):
		return errSignInRequired
	case errors.Is(err, account.ErrInvalidDevice):
		return NewBadRequestError("device")
	case errors.Is(err, account.ErrInvalidPersonID):
		return NewBadRequestError("person")
	}

	return nil
}

// statusOfRefusal is like HTTPStatusForCode. Two refusals of an edit to a generated text have another status than their codes have
// for a command.
func statusOfRefusal(r meeting.Refusal) int {
	switch r {
	case meeting.Refusal{Code: meeting.ChangedSinceRead, What: "passage"}, meeting.Refusal{Code: meeting.TooMany, What: "passages"}:
		return http.StatusConflict
	}
	return HTTPStatusForCode(string(r.Code))
}

// HTTPStatusForCode returns the HTTP status for the error code of a refused command. A client that does not know the
// error code can use the status instead.
func HTTPStatusForCode(code string) int {
	switch code {
	case protocol.CodeNotAllowed, protocol.CodeAPIOwnerNotAllowed, protocol.CodeAccountProtected,
		string(meeting.Confidential), protocol.CodeHandlingNotConfirmed, string(meeting.Recalled), string(meeting.HeldAfterRestore),
		string(meeting.ConfidentialElsewhere), string(meeting.NeedsIndependentLAN):
		return http.StatusForbidden
	case protocol.CodeNotFound, protocol.CodeSigningExpired, string(document.CodeNotFound), string(document.CodeNoSuchPage):
		return http.StatusNotFound
	case protocol.CodeInvalid, string(document.CodeBadRequest), string(meeting.UnknownKind):
		return http.StatusBadRequest
	case string(meeting.IDAlreadyUsed), string(meeting.BadState), string(meeting.InUse),
		protocol.CodeIdempotencyConflict, string(meeting.ClockInDoubt), protocol.CodeUnreviewedEdits, protocol.CodeSigningOutdated,
		protocol.CodeTimestampServerMissing, protocol.CodeTimestampUntrusted, protocol.CodeTimestampIncomplete,
		protocol.CodeTimestampFailed:
		return http.StatusConflict
	case string(document.CodeErased):
		return http.StatusGone
	case protocol.CodeTooLarge, string(document.CodeTooLarge):
		return http.StatusRequestEntityTooLarge
	case protocol.CodeStorageFull, string(document.CodeNoSpace):
		return http.StatusInsufficientStorage
	case protocol.CodeUnavailable:
		return http.StatusServiceUnavailable
	}

	return http.StatusUnprocessableEntity
}

// errMalformedBody reports that a request body is not the expected JSON.
var errMalformedBody = errors.New("malformed request body")

// ReadJSON decodes a JSON request body of at most MaxBodyBytes bytes. It ignores unknown fields, so that newer clients
// can send fields that this server does not know.
func ReadJSON[T any](r Request) (body T, err error) {
	mediaType, _, _ := mime.ParseMediaType(r.Header.Get("Content-Type"))
	if mediaType != "application/json" {
		return body, NewError(http.StatusUnsupportedMediaType, protocol.CodeInvalid, "Content-Type: application/json is needed")
	}

	data, err := io.ReadAll(http.MaxBytesReader(r.Writer, r.Body, MaxBodyBytes))
	if err != nil {
		var tooLarge *http.MaxBytesError
		if errors.As(err, &tooLarge) {
			return body, err
		}
		return body, fmt.Errorf("%w: %w", errMalformedBody, err)
	}

	if err := json.Unmarshal(data, &body); err != nil {
		return body, fmt.Errorf("%w: %w", errMalformedBody, err)
	}

	return body, nil
}

// RoundUpToSeconds converts d to seconds for Retry-After. It rounds up, so that a client never retries too early.
func RoundUpToSeconds(d time.Duration) int { return int(math.Ceil(d.Seconds())) }

// IsSignInRequired reports whether err means that the client has no valid session.
func (rs *Responder) IsSignInRequired(r *http.Request, err error) bool {
	return rs.ToClientError(r, err).Code == protocol.CodeSignInRequired
}

package session

import (
	"context"
	"errors"
	"fmt"
	"time"

	"phonghop/shared/keypin"
	"phonghop/shared/protocol"
)

// Error codes that originate on the device. All other codes come from packages protocol and meeting.
const (
	CodeNetwork        = "network"         // the server cannot be reached
	CodeKeyChanged     = "key_changed"     // the server's key differs from the pinned one; nothing was sent
	CodeNotCached      = "not_cached"      // offline, and the data is not cached
	CodeBadResponse    = "bad_response"    // the response violates the protocol
	CodeFileUnreadable = "file_unreadable" // a local file cannot be read
	CodeClientTooOld   = "client_too_old"  // the server uses a newer protocol
	CodeServerTooOld   = "server_too_old"  // the server uses an older protocol
	CodeOther          = "other"
)

// Error is a failure that can be shown to the user. The device and feature packages return it too. Code is stable, and
// the UI translates it.
type Error struct {
	Code string
	// Detail names the field or cause, for logs and developers.
	Detail string
	// RetryAfter is the delay before the next attempt, for too_many_attempts, wrong_pin and unavailable. It is 0 if
	// unspecified.
	RetryAfter time.Duration
	// WipeScope says which data the device must delete when Code is sign_in_required: protocol.WipeModeKeepUnsentCommands,
	// protocol.WipeModeAll, or "" for none.
	WipeScope string
	Err       error
}

func (e *Error) Error() string {
	s := e.Code
	if e.Detail != "" {
		s += ": " + e.Detail
	}
	if e.Err != nil {
		s += ": " + e.Err.Error()
	}
	return s
}

// Unwrap returns the underlying error.
func (e *Error) Unwrap() error { return e.Err }

// Is makes errors.Is compare errors by Code only.
func (e *Error) Is(target error) bool {
	o, ok := target.(*Error)
	return ok && o.Code == e.Code
}

// errLocked is the error for a session that the server has locked as idle. It has CodeNetwork, so that every feature keeps
// its work for later, as it does offline.
var errLocked = &Error{Code: CodeNetwork, Detail: protocol.CodeSessionLocked}

// IsLocked reports whether a request or a connection failed because the server has locked the session as idle.
func IsLocked(err error) bool {
	if closed, ok := errors.AsType[*CloseError](err); ok {
		return closed.Code == protocol.CloseSessionLocked
	}
	e, ok := errors.AsType[*Error](err)
	return ok && e.Code == errLocked.Code && e.Detail == errLocked.Detail
}

// IsVersionMismatch reports whether code means that the client and server versions are incompatible.
func IsVersionMismatch(code string) bool {
	return code == protocol.CodeVersionMismatch || code == CodeClientTooOld || code == CodeServerTooOld
}

// CodeOf returns the code of an error from this package: "" for nil and "canceled" for context.Canceled.
func CodeOf(err error) string {
	var e *Error
	switch {
	case err == nil:
		return ""
	case errors.As(err, &e):
		return e.Code
	case errors.Is(err, context.Canceled):
		return "canceled"
	}

	return CodeOther
}

// wrapTransportError converts a failed request into a key-changed or network error. Cancellation by the caller is
// returned unchanged.
func wrapTransportError(ctx context.Context, err error) error {
	var changed *keypin.KeyChangedError
	var chain *keypin.ChainError
	var e *Error
	switch {
	case err == nil || errors.As(err, &e):
		return err
	case errors.As(err, &changed), errors.As(err, &chain):
		return &Error{Code: CodeKeyChanged, Err: err}
	case ctx.Err() != nil && errors.Is(ctx.Err(), context.Canceled):
		return ctx.Err()
	}

	return &Error{Code: CodeNetwork, Err: err}
}

// closeCodeError returns the error for a close code that forbids automatic reconnection.
func closeCodeError(code int) *Error {
	switch code {
	case protocol.CloseSignInRequired:
		return &Error{Code: protocol.CodeSignInRequired}
	case protocol.CloseVersionMismatch:
		return &Error{Code: protocol.CodeVersionMismatch}
	case protocol.CloseInvalidMessage:
		return &Error{Code: CodeBadResponse, Detail: "the server did not understand this device"}
	}

	return &Error{Code: CodeOther, Detail: fmt.Sprintf("closed with code %d", code)}
}

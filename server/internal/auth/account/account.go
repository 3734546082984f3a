// Package account manages sign-in secrets (PINs and passwords) and sessions.
//
// Secrets are stored as argon2id hashes and tokens as SHA-256 hashes, so reading the database is not enough to sign in
// or to use a session. Guesses are rate limited per account and per source; no account is locked permanently.
// SignInRules add the steps of the stricter security profiles: replacing the secret, and a TOTP code.
package account

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"time"

	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// Errors returned by Service. Store errors are wrapped.
var (
	// ErrInvalidCredentials means that the PIN is wrong or the person does not exist (protocol.CodeWrongPIN). Both
	// cases deliberately give the same error, so that a caller cannot find out who has an account.
	ErrInvalidCredentials = errors.New("the person and the PIN do not match")
	// ErrNoSession means that a token has no session, or its session has ended (protocol.CodeSignInRequired).
	ErrNoSession = errors.New("no session: sign in again")
	// ErrInvalidDevice means that a client's device details are invalid. The ID must be 1 to 64 characters of
	// [A-Za-z0-9_-], and the name one line of at most 80 runes.
	ErrInvalidDevice = errors.New("invalid device details")
	// ErrInvalidPersonID means that a person ID is not 1 to 64 characters of [A-Za-z0-9_-].
	ErrInvalidPersonID = errors.New("the person's id is not valid")
)

// Errors returned by Store.
var (
	// ErrNoPINOrPassword means that a person has no secret.
	ErrNoPINOrPassword = errors.New("the person has no secret")
	// ErrConcurrentChange means that a compare-and-swap failed: the stored value is no longer the expected one.
	ErrConcurrentChange = errors.New("the secret was changed concurrently")
)

// RateLimitError reports that a rate limit refused the attempt (protocol.CodeTooManyAttempts).
type RateLimitError struct {
	RetryAfter time.Duration // more than 0, at most a minute
	// SharedLimitReached is true if the attempt exceeded a rate limit that this device shares with other devices.
	// Waiting may then not help, because the other devices keep using the limit. If it is false, only this device must
	// wait.
	SharedLimitReached bool
}

func (e *RateLimitError) Error() string {
	return fmt.Sprintf("too many wrong PINs: try again in %s", e.RetryAfter.Round(time.Second/10))
}

// SessionRevokedError reports that a session was revoked and that its device has not yet confirmed erasing its local
// data. It wraps ErrNoSession.
type SessionRevokedError struct{ Session Session }

func (e *SessionRevokedError) Error() string {
	return "the session was ended, and its device is to wipe: " + e.Session.PendingWipe
}

// Unwrap returns ErrNoSession.
func (e *SessionRevokedError) Unwrap() error { return ErrNoSession }

// WeakSecretReason is the reason why a new PIN or password is rejected.
type WeakSecretReason string

// These are the reasons for rejecting a new PIN or password.
const (
	TooShort    WeakSecretReason = "too_short"  // fewer than 6 digits, or fewer than 8 characters if not all are digits
	TooLong     WeakSecretReason = "too_long"   // more than 128 bytes
	TooCommon   WeakSecretReason = "too_common" // easy to guess: common, sequential or repeating
	IsDate      WeakSecretReason = "date"       // such as a birthday
	InvalidText WeakSecretReason = "unreadable" // control characters, or not UTF-8
)

// WeakSecretError reports that a secret was rejected (protocol.CodeWeakPIN).
type WeakSecretError struct{ Reason WeakSecretReason }

func (e *WeakSecretError) Error() string { return "the PIN is not accepted: " + string(e.Reason) }

// Session is a person's sign-in on one device.
type Session struct {
	ID        string // public identifier; not the token, and grants no access
	Person    roster.PersonID
	Device    protocol.Device
	StartedAt time.Time // UTC, millisecond precision, like ExpiresAt
	ExpiresAt time.Time // the session is invalid from this instant
	// PendingWipe is "" for an active session. For a revoked one it says what the device must erase:
	// protocol.WipeModeKeepUnsentCommands or protocol.WipeModeAll.
	PendingWipe string
}

// TokenHash is the SHA-256 of a session's token.
type TokenHash [sha256.Size]byte

// StoredSession is a stored session with its token hash.
type StoredSession struct {
	TokenHash TokenHash
	Session
}

// Account is the data that is stored with a person's secret and deleted with it.
type Account struct {
	SecretGeneration int64  // incremented when SetSecret or ChangeSecret replaces the secret
	State            string // opaque to the store; "" at first
}

// Store persists secrets and sessions. Each method is atomic, durable on return and safe for concurrent use.
//
// Methods that end sessions return their previous state, oldest first; expired sessions count until they are deleted.
// Changing or removing a secret marks the ended sessions with protocol.WipeModeKeepUnsentCommands, so that their
// devices can be notified.
type Store interface {
	// Secret returns a person's hashed secret, or ErrNoPINOrPassword.
	Secret(ctx context.Context, person roster.PersonID) (string, error)
	// SetSecret sets a person's secret and ends the person's sessions.
	SetSecret(ctx context.Context, person roster.PersonID, secret string) (ended []StoredSession, err error)
	// ChangeSecret replaces a person's secret if the stored secret still equals oldSecret, and returns
	// ErrConcurrentChange otherwise. On success, it ends all of the person's sessions except the session identified by
	// keepToken.
	ChangeSecret(
		ctx context.Context,
		person roster.PersonID,
		oldSecret, secret string,
		keepToken TokenHash,
	) (ended []StoredSession, err error)
	// RehashSecret replaces a person's secret if it still equals oldSecret, without ending sessions. Otherwise it
	// returns ErrConcurrentChange.
	RehashSecret(ctx context.Context, person roster.PersonID, oldSecret, secret string) error
	// RemoveSecret removes a person's secret, if any, and ends the person's
	// sessions.
	RemoveSecret(ctx context.Context, person roster.PersonID) (ended []StoredSession, err error)

	// Account returns a person's account, or ErrNoPINOrPassword if there is none.
	Account(ctx context.Context, person roster.PersonID) (Account, error)
	// SwapState sets Account.State if it still equals oldState. It returns ErrConcurrentChange if the state differs or
	// the account does not exist.
	SwapState(ctx context.Context, person roster.PersonID, oldState, state string) error

	// AddSession adds a session if the person's stored secret still equals the secret argument, and returns
	// ErrConcurrentChange otherwise. It also deletes all sessions that expired by now, without returning them.
	// An expired session whose device must still erase its data is kept for an additional
	// RetentionOfSessionsAwaitingWipe. Finally, if the person has more than limit active sessions, AddSession ends the
	// oldest ones.
	AddSession(ctx context.Context, r StoredSession, secret string, limit int, now time.Time) (ended []StoredSession, err error)
	// ShiftSessions adds by to the start and the expiry of the room's sessions that started from from to to, inclusive.
	// A SharedStore changes nothing.
	ShiftSessions(ctx context.Context, from, to time.Time, by time.Duration) error
	// Session returns the session with the given token hash, or ErrNoSession if there is none. It also returns sessions
	// that have expired or whose device must still erase its data.
	Session(ctx context.Context, tokenHash TokenHash) (StoredSession, error)
	// Sessions returns all of a person's stored sessions, newest first.
	Sessions(ctx context.Context, person roster.PersonID) ([]StoredSession, error)
	// EndSession deletes a session, or returns ErrNoSession.
	EndSession(ctx context.Context, tokenHash TokenHash) (ended StoredSession, err error)
	// WipeSession marks a person's session with protocol.WipeModeAll, which tells the device to erase all
	// its local data. The mark replaces an earlier protocol.WipeModeKeepUnsentCommands mark. WipeSession returns
	// ErrNoSession if the session does not exist.
	WipeSession(ctx context.Context, person roster.PersonID, id string) (ended StoredSession, err error)
}

// SharedStore is a Store in which other rooms or nodes can also end sessions.
type SharedStore interface {
	Store
	// EndedSessions checks the given session IDs and returns the IDs of the sessions that are no longer active.
	EndedSessions(ctx context.Context, ids []string) ([]string, error)
	// HomeRoom returns the display name of the room that a person belongs to, and whether that is another room.
	HomeRoom(ctx context.Context, person roster.PersonID) (room string, isOtherRoom bool, err error)
}

// RetentionOfSessionsAwaitingWipe is how long an expired session is kept if its device must still erase its data. A
// lost device may reconnect much later.
const RetentionOfSessionsAwaitingWipe = 366 * 24 * time.Hour

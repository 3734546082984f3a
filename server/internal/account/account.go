// Package account keeps the secrets (PINs, passwords) with which people sign
// in, and the sessions of those who did.
//
// Secrets are kept as argon2id hashes and tokens as SHA-256, so that whoever
// reads the database can neither sign in nor go on with a session. Guesses are
// rate limited per account and per source; no account is locked permanently.
package account

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"time"

	"phonghop/shared/protocol"
	"phonghop/shared/roster"
)

// Errors of a Service. Those of the store come through wrapped.
var (
	// ErrWrong says that the person and the PIN do not belong together, and
	// no more: a person who is not there answers the same
	// (protocol.CodeWrongPIN).
	ErrWrong = errors.New("the person and the PIN do not match")
	// ErrNoSession says that a token belongs to no session, or to one that
	// has ended (protocol.CodeSignIn).
	ErrNoSession = errors.New("no session: sign in again")
	// ErrDevice says that what a client tells of its device is out of bounds:
	// the id 1 to 64 of [A-Za-z0-9_-], the name one line of at most 80 runes.
	ErrDevice = errors.New("the description of the device is not valid")
	// ErrPerson says that a person's id is not 1 to 64 of [A-Za-z0-9_-].
	ErrPerson = errors.New("the person's id is not valid")
)

// Errors of a Store.
var (
	// ErrNoSecret says that a person has no secret.
	ErrNoSecret = errors.New("the person has no secret")
	// ErrChanged says that a secret is not the expected one any more.
	ErrChanged = errors.New("the secret has changed meanwhile")
)

// SlowDownError reports that a rate limit refused the attempt
// (protocol.CodeSlowDown).
type SlowDownError struct {
	RetryAfter time.Duration // more than 0, at most a minute
	// Blocked is set if a budget that others share is used up, so that waiting
	// may not help. Otherwise the device is in its own backoff.
	Blocked bool
}

func (e *SlowDownError) Error() string {
	return fmt.Sprintf("too many wrong PINs: try again in %s", e.RetryAfter.Round(time.Second/10))
}

// EndedError says that a session was ended from elsewhere, and that its device
// has not said yet that it dropped what it is to. It is an ErrNoSession.
type EndedError struct{ Session Session }

func (e *EndedError) Error() string {
	return "the session was ended, and its device is to wipe: " + e.Session.Wipe
}

// Unwrap makes it an ErrNoSession.
func (e *EndedError) Unwrap() error { return ErrNoSession }

// Weakness says why a secret is not accepted.
type Weakness string

// The weaknesses.
const (
	TooShort   Weakness = "too_short"  // less than 6 digits, or 8 characters where not all are digits
	TooLong    Weakness = "too_long"   // more than 128 bytes
	TooCommon  Weakness = "too_common" // guessed first: equal digits, runs, repetitions
	Unreadable Weakness = "unreadable" // control characters, or not UTF-8
)

// WeakError says that a secret is not accepted (protocol.CodeWeakPIN).
type WeakError struct{ Weakness Weakness }

func (e *WeakError) Error() string { return "the PIN is not accepted: " + string(e.Weakness) }

// Session is a device signed in by a person.
type Session struct {
	ID      string // names the session to others; it is not the token and gives no right
	Person  roster.PersonID
	Device  protocol.Device
	Started time.Time // UTC, whole milliseconds, as Expires
	Expires time.Time // from here on it has ended
	// Wipe is "" while the session goes on. One that was ended from elsewhere has here what its device is to drop,
	// protocol.WipeSynced or WipeAll.
	Wipe string
}

// Hash is the SHA-256 of a session's token.
type Hash [sha256.Size]byte

// Record is a session as it is kept.
type Record struct {
	Hash Hash
	Session
}

// Account is what is stored beside a person's secret, and removed with it.
type Account struct {
	Generation int64  // incremented when SetSecret or ChangeSecret replaces the secret
	State      string // opaque to the store; "" at first
}

// Store keeps secrets and sessions. What a method has changed is durable when
// it returns, and each method happens whole or not at all. Methods may be
// called from any goroutine. Those that end sessions return the ended ones as
// they were, the oldest first; a session that expired counts as one until it is
// dropped. A secret that changes or goes leaves the sessions that it ends with
// WipeSent, for their devices to be told.
type Store interface {
	// Secret returns a person's secret. The error is ErrNoSecret.
	Secret(ctx context.Context, person roster.PersonID) (string, error)
	// SetSecret sets a person's secret and ends the person's sessions.
	SetSecret(ctx context.Context, person roster.PersonID, secret string) (ended []Record, err error)
	// ChangeSecret sets a person's secret if it is old until then, and ends
	// the person's sessions but for keep. The error is ErrChanged.
	ChangeSecret(ctx context.Context, person roster.PersonID, old, secret string, keep Hash) (ended []Record, err error)
	// RenewSecret sets a person's secret if it is old until then, and leaves
	// the sessions alone. The error is ErrChanged.
	RenewSecret(ctx context.Context, person roster.PersonID, old, secret string) error
	// RemoveSecret removes a person's secret, if any, and ends the person's
	// sessions.
	RemoveSecret(ctx context.Context, person roster.PersonID) (ended []Record, err error)

	// Account returns a person's account. The error is ErrNoSecret.
	Account(ctx context.Context, person roster.PersonID) (Account, error)
	// SwapState sets Account.State if it is still old. The error is ErrChanged,
	// also if there is no such account.
	SwapState(ctx context.Context, person roster.PersonID, old, state string) error

	// AddSession adds a session if its person's secret is still the given
	// one; else the error is ErrChanged. It drops every session that has
	// expired at its start (those are not returned; one whose device is to wipe
	// stays WipeFor longer), and ends the person's oldest until there are no more
	// than most that go on.
	AddSession(ctx context.Context, r Record, secret string, most int) (ended []Record, err error)
	// Session returns a session, also one that has expired or was ended with a
	// Wipe. The error is ErrNoSession.
	Session(ctx context.Context, token Hash) (Record, error)
	// Sessions returns a person's, likewise, the newest first.
	Sessions(ctx context.Context, person roster.PersonID) ([]Record, error)
	// EndSession forgets a session. The error is ErrNoSession.
	EndSession(ctx context.Context, token Hash) (ended Record, err error)
	// LoseSession ends a person's session by its id with WipeAll, also one that
	// has ended with less. The error is ErrNoSession.
	LoseSession(ctx context.Context, person roster.PersonID, id string) (ended Record, err error)
}

// Shared is a Store in which others end sessions, too.
type Shared interface {
	Store
	// Over returns those sessions, by their ids, that do not go on.
	Over(ctx context.Context, ids []string) ([]string, error)
}

// WipeFor is how long after its end a session is remembered whose device is to
// wipe: it may be found late.
const WipeFor = 366 * 24 * time.Hour

package httpx

import (
	"context"
	"errors"
	"net/http"
	"strings"
	"time"

	"phonghop/server/internal/auth/account"
	"phonghop/server/internal/auth/audit"
	"phonghop/server/internal/auth/deviceapproval"
	"phonghop/server/internal/engine"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// Authenticator signs people in, writes the sign-in log and identifies the caller of a request. It is safe for
// concurrent use.
type Authenticator struct {
	*Responder
	Registry  *engine.Registry
	Accounts  *account.Service
	AuditLog  *audit.Log
	Approvals *deviceapproval.List
	Identity  interface{ CanVerify(roster.PersonID) bool }
	Directory interface{ HasIDConflict(roster.PersonID) bool } // nil on a single server

	idleLocks idleLocks
}

// cookieName names the session cookie. The __Host- prefix restricts it to TLS and to this host.
const cookieName = "__Host-phonghop"

// CookieRequestHeader is sent by the browser client to request a session cookie. Cross-site pages cannot set it.
const CookieRequestHeader = "X-Phonghop-Cookie"

// expectedPersonIDHeader is the HTTP header in which a browser tab sends the ID of the person who signed in there. It
// is needed because all tabs share one session cookie, and a different person may since have signed in from another
// tab.
const expectedPersonIDHeader = "X-Phonghop-Person"

// Caller is the authenticated user of a request.
type Caller struct {
	Token   string
	Session account.Session
	Person  roster.Person
	// RecoveryCodes is set only by the SignIn that sets up TOTP.
	RecoveryCodes []string
}

// ID returns the person's ID.
func (c Caller) ID() string { return string(c.Person.ID) }

// SessionToken returns the session token from the Authorization header or the cookie.
func SessionToken(r *http.Request) string {
	if h := r.Header.Get("Authorization"); h != "" {
		scheme, value, _ := strings.Cut(h, " ")
		if strings.EqualFold(scheme, "Bearer") {
			return strings.TrimSpace(value)
		}
		return ""
	}

	if c, err := r.Cookie(SessionCookieName(r)); err == nil {
		return c.Value
	}

	return ""
}

// Authenticate returns the caller of a request, or a 401 error if nobody is signed in. For the session of an idle app it
// returns the caller together with ErrSessionLocked.
func (a *Authenticator) Authenticate(r *http.Request) (Caller, error) {
	token := SessionToken(r)
	if token == "" {
		return Caller{}, errSignInRequired
	}

	session, err := a.Accounts.Authenticate(r.Context(), token)
	var revoked *account.SessionRevokedError
	if errors.As(err, &revoked) {
		session = revoked.Session
	} else if err != nil {
		return Caller{}, err
	}

	if personID := r.Header.Get(expectedPersonIDHeader); personID != "" && personID != string(session.Person) {
		return Caller{}, errSignInRequired // a wipe order applies only to the session's owner
	}
	if err != nil {
		return Caller{}, err
	}

	caller, err := a.identify(r.Context(), token, session)
	if err == nil {
		a.recordUse(r.Context(), caller.Person.ID)
	}

	return caller, err
}

// AuthenticateToken is like Authenticate, for a session token that did not come in a request header.
func (a *Authenticator) AuthenticateToken(ctx context.Context, token string) (Caller, error) {
	session, err := a.Accounts.Authenticate(ctx, token)
	if err != nil {
		return Caller{}, err
	}
	return a.identify(ctx, token, session)
}

// identify is like callerFor. It also checks the idle lock, and attributes the request's audit entries to the caller.
func (a *Authenticator) identify(ctx context.Context, token string, session account.Session) (Caller, error) {
	caller, err := a.callerFor(token, session)
	if err == nil {
		err = a.CheckIdleLock(ctx, caller)
	}
	if err != nil && !errors.Is(err, ErrSessionLocked) {
		return Caller{}, err
	}

	audit.SourceOf(ctx).SetAccount(caller.ID(), caller.Person.Name, session.Device)
	return caller, err
}

// callerFor resolves a session's person. It rejects a person removed from the roster, even if their sessions are not
// yet revoked.
func (a *Authenticator) callerFor(token string, session account.Session) (Caller, error) {
	room := a.Registry.Roster().State()
	p, ok := room.People[session.Person]
	if !ok {
		return Caller{}, errPersonRemoved
	}
	if !room.StandingOn(p.ID, a.ExpiryDay()).MaySignIn() {
		return Caller{}, errSessionOfLockedAccount
	}

	p = room.WithRightsOn(p.ID, a.ExpiryDay())
	if (a.Directory != nil && a.Directory.HasIDConflict(session.Person)) || !a.meetsPolicy(room.Profile.Policy(), p, session) {
		return Caller{}, errSignInRequired
	}

	return Caller{Token: token, Session: session, Person: p}, nil
}

// SetSessionCookie stores the session token in an HttpOnly cookie.
func SetSessionCookie(w http.ResponseWriter, r *http.Request, value string, expires time.Time) {
	http.SetCookie(w, &http.Cookie{ //nolint:gosec // Secure is set on every TLS connection
		Name:     SessionCookieName(r),
		Value:    value,
		Path:     "/",
		Expires:  expires,
		Secure:   !IsPlainHTTP(r),
		HttpOnly: true,
		SameSite: http.SameSiteStrictMode,
	})
}

// SetCookieOfSession stores a new session in the cookie. On a shared device, the cookie ends when the browser closes.
func SetCookieOfSession(w http.ResponseWriter, r *http.Request, caller Caller) {
	expires := caller.Session.ExpiresAt
	if caller.Session.Device.Shared {
		expires = time.Time{}
	}
	SetSessionCookie(w, r, caller.Token, expires)
}

// LogSignOut records a sign-out in the sign-in log. A failure does not undo the sign-out.
func (a *Authenticator) LogSignOut(r *http.Request, caller Caller) {
	if caller.Person.ID == "" {
		return // a wiped device: its session had already ended
	}

	record := protocol.SignInRecord{
		What:        protocol.SignedOut,
		Person:      caller.ID(),
		Name:        caller.Person.Name,
		Device:      caller.Session.Device,
		Unencrypted: IsPlainHTTP(r),
	}
	if err := a.AuditLog.RecordSignIn(r.Context(), record, r.RemoteAddr); err != nil {
		a.Log.Error("cannot write a sign-out to the sign-in log", "err", err)
	}
}

// SignIn signs a person in. The sign-in or the refusal is logged before the client gets its answer.
func (a *Authenticator) SignIn(r *http.Request, req protocol.SignInRequest) (Caller, error) {
	result, err := a.signInUnderPolicy(r, &req)
	token := result.Token
	session := result.Session

	var caller Caller
	if err == nil {
		if caller, err = a.callerFor(token, session); errors.Is(err, errSessionOfLockedAccount) {
			err = errors.Join(errAccountLocked, a.undoSignIn(r, token))
		} else if err != nil {
			err = account.ErrInvalidCredentials // the PIN of a removed person
		}
	}

	if err != nil {
		a.LogRefusedSignIn(r, req.Person, req.Device, err)
		return Caller{}, err
	}

	for _, what := range signInActions(result) {
		record := protocol.SignInRecord{
			What:        what,
			Person:      req.Person,
			Name:        caller.Person.Name,
			Device:      session.Device,
			Unencrypted: IsPlainHTTP(r),
		}
		if err := a.AuditLog.RecordSignIn(r.Context(), record, r.RemoteAddr); err != nil {
			return Caller{}, errors.Join(err, a.undoSignIn(r, token))
		}
	}

	caller.RecoveryCodes = result.RecoveryCodes
	return caller, nil
}

// undoSignIn ends the session of a sign-in that failed at a later step, even if the client has disconnected.
func (a *Authenticator) undoSignIn(r *http.Request, token string) error {
	return a.Accounts.SignOut(context.WithoutCancel(r.Context()), token)
}

// signInActions returns what the sign-in log records for a successful sign-in.
func signInActions(result account.SignInResult) (actions []string) {
	if result.SecretReplaced {
		actions = append(actions, protocol.PINChanged)
	}
	if len(result.RecoveryCodes) > 0 {
		actions = append(actions, protocol.RecoveryCodesIssued)
	}
	if result.UsedRecoveryCode {
		actions = append(actions, protocol.RecoveryCodeUsed)
	}

	return append(actions, protocol.SignedIn)
}

// LogRefusedSignIn logs a wrong PIN or code, a lock, a pending device, a rate limit or a used admission code, and
// ignores other errors. It does not log an unknown person ID, because users sometimes type their PIN into that field.
func (a *Authenticator) LogRefusedSignIn(r *http.Request, person string, device protocol.Device, err error) {
	record := protocol.SignInRecord{Device: device, Unencrypted: IsPlainHTTP(r)}
	record.Device.Name, _ = text.CleanLine(device.Name, 0, account.MaxDeviceNameRunes)
	if p, ok := a.Registry.Roster().State().People[roster.PersonID(person)]; ok {
		record.Person = person
		record.Name = p.Name
	}

	// Log the attempt even if the client has disconnected.
	ctx, cancel := context.WithTimeout(context.WithoutCancel(r.Context()), CommandTimeout)
	defer cancel()

	var rateLimited *account.RateLimitError
	switch {
	case errors.Is(err, account.ErrAdmissionCodeAccepted):
		record.What = protocol.DeviceAdmitted
		err = a.AuditLog.RecordSignIn(ctx, record, r.RemoteAddr)
	case errors.Is(err, account.ErrInvalidCredentials), errors.Is(err, errAccountLocked), errors.As(err, &rateLimited), isRefusedStep(err):
		record.Code = a.ToClientError(r, err).Code
		err = a.AuditLog.RecordRefusal(ctx, record, r.RemoteAddr)
	default:
		return
	}

	if err != nil {
		a.Log.Error("cannot write a refusal to the sign-in log", "err", err)
	}
}

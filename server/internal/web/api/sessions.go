package api

import (
	"context"
	"errors"
	"net/http"
	"net/url"
	"time"

	"phonghop/server/internal/auth/account"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/workday"
	"phonghop/shared/protocol"
)

func (h *PeopleHandler) registerSessions(r *httpx.Router) {
	httpx.Handle(r, protocol.SignIn, h.signIn,
		httpx.Route{Summary: "Sign in", Public: true, Routine: true, Status: http.StatusCreated})
	httpx.Handle(r, protocol.SignOut, h.signOut, httpx.Route{Summary: "Sign out", OwnAuth: true, Routine: true})
	httpx.Handle(r, protocol.IssueCacheKey, h.issueCacheKey,
		httpx.Route{Summary: "Get the key for a shared device's cache", Routine: true})
	httpx.Handle(r, protocol.GetMe, h.getCurrentPerson, httpx.Route{Summary: "Get the signed-in person"})
	httpx.Handle(r, protocol.IssueAdmissionCode, h.issueAdmissionCode,
		httpx.Route{Summary: "Issue a code that unblocks signing in", Role: roster.Administrator, Status: http.StatusCreated})
}

func (h *PeopleHandler) signIn(r httpx.Request, body protocol.SignInRequest) (out protocol.Session, err error) {
	caller, err := h.Auth.SignIn(r.Request, body)
	if err != nil {
		return out, err
	}
	if body.External {
		h.Identity.ForgetCode(caller.Person.ID)
	}

	resets, err := h.Accounts.PINResets(r.Context(), caller.Person.ID)
	if err != nil {
		return out, err
	}

	token := caller.Token
	session := caller.Session
	if r.Header.Get(httpx.CookieRequestHeader) != "" {
		httpx.SetCookieOfSession(r.Writer, r.Request, caller)
		token = "" // keep the token away from scripts
	}

	return protocol.Session{
		Token:         token,
		Person:        caller.Person,
		Expires:       session.ExpiresAt,
		PINResets:     resets,
		RecoveryCodes: caller.RecoveryCodes,
	}, nil
}

// signOut ends a session. A device that was ordered to erase its data also signs out afterwards, and the server treats
// that request as confirmation of the erasure.
func (h *PeopleHandler) signOut(r httpx.Request) error {
	caller, err := h.Auth.Authenticate(r.Request)
	var revoked *account.SessionRevokedError
	if errors.As(err, &revoked) {
		err = h.logWipeConfirmation(r, revoked.Session)
	}
	if err == nil || errors.Is(err, httpx.ErrSessionLocked) {
		err = h.Accounts.SignOut(r.Context(), httpx.SessionToken(r.Request))
	}
	if err != nil {
		return err
	}

	h.Auth.LogSignOut(r.Request, caller)
	httpx.SetSessionCookie(r.Writer, r.Request, "", time.Unix(1, 0))
	return nil
}

func (h *PeopleHandler) issueCacheKey(r httpx.Request) (protocol.CacheKey, error) {
	key, err := h.Accounts.CacheKey(r.Context(), r.Caller.Session)
	return protocol.CacheKey{Key: key}, err
}

func (h *PeopleHandler) getCurrentPerson(r httpx.Request) (protocol.Me, error) {
	return protocol.Me{Person: r.Caller.Person, SharedDevice: r.Caller.Session.Device.Shared}, nil
}

func parseDayParam(query url.Values, name string) (time.Time, error) {
	if query.Get(name) == "" {
		return time.Time{}, nil
	}
	day, err := time.ParseInLocation(time.DateOnly, query.Get(name), workday.VietnamTimeZone)
	if err != nil {
		return time.Time{}, httpx.NewBadRequestError(name)
	}
	return day, nil
}

// ReportPINGuessing writes a PIN guessing alert to the server log and the sign-in log, and notifies the
// administrators' devices.
func (h *PeopleHandler) ReportPINGuessing(person roster.PersonID) {
	ctx, cancel := context.WithTimeout(context.Background(), httpx.CommandTimeout)
	defer cancel()

	name := h.Registry.Roster().State().People[person].Name
	if person == "" {
		h.Log.Warn("many wrong PINs across accounts; somebody may be guessing, see the sign-in log")
	} else {
		h.Log.Warn("many wrong PINs for one account; somebody may be guessing, see the sign-in log", "person", name)
	}

	err := h.AuditLog.RecordSignIn(ctx, protocol.SignInRecord{What: protocol.PINGuessingDetected, Person: string(person), Name: name}, "")
	if err != nil {
		h.Log.Error("cannot write a guessing alert to the sign-in log", "err", err)
	}

	h.Registry.Roster().NotifyMeetingListChanged()
}

// issueAdmissionCode gives a secretary a code for a person who is blocked after too many wrong PINs. With the code,
// that person may try the PIN again. The code is returned only after the audit log has recorded that it was issued.
func (h *PeopleHandler) issueAdmissionCode(r httpx.Request) (out protocol.SignInUnblockCode, err error) {
	p, err := h.personFromURLPath(r)
	if err != nil {
		return out, err
	}
	if h.Directory != nil && h.Directory.HasIDConflict(p.ID) {
		return out, httpx.ErrNotFound
	}

	admission, err := h.Accounts.IssueAdmissionCode(r.Context(), p.ID)
	if errors.Is(err, account.ErrNoPINOrPassword) {
		return out, httpx.ErrNotFound
	}
	if err != nil {
		return out, err
	}

	record := protocol.SignInRecord{
		What:   protocol.AdmissionIssued,
		Person: string(p.ID),
		Name:   p.Name,
		By:     r.Caller.Person.Name,
	}

	return admission, h.AuditLog.RecordSignIn(r.Context(), record, r.RemoteAddr)
}

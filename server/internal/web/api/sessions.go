package api

import (
	"bytes"
	"context"
	"errors"
	"net/http"
	"net/url"
	"strconv"
	"time"

	"phonghop/server/internal/auth/account"
	"phonghop/server/internal/auth/audit"
	"phonghop/server/internal/docgen/report"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/workday"
	"phonghop/shared/protocol"
)

func (h *PeopleHandler) signIn(w http.ResponseWriter, r *http.Request) (int, any, error) {
	body, err := httpx.ReadJSON[protocol.SignInRequest](w, r)
	if err != nil {
		return 0, nil, err
	}
	caller, err := h.Auth.SignIn(r, body)
	if err != nil {
		return 0, nil, err
	}
	if body.External {
		h.Identity.ForgetCode(caller.Person.ID)
	}
	resets, err := h.Accounts.PINResets(r.Context(), caller.Person.ID)
	if err != nil {
		return 0, nil, err
	}
	token, session := caller.Token, caller.Session
	if r.Header.Get(httpx.CookieRequestHeader) != "" {
		expires := session.ExpiresAt
		if body.Device.Shared {
			expires = time.Time{} // expires when the browser closes
		}
		httpx.SetSessionCookie(w, r, token, expires)
		token = "" // keep the token away from scripts
	}
	return http.StatusCreated, protocol.Session{Token: token, Person: caller.Person, Expires: session.ExpiresAt, PINResets: resets, RecoveryCodes: caller.RecoveryCodes}, nil
}

// signOut ends a session. A device that was ordered to erase its data also signs out afterwards, and the server treats
// that request as confirmation of the erasure.
func (h *PeopleHandler) signOut(w http.ResponseWriter, r *http.Request) (int, any, error) {
	caller, err := h.Auth.Authenticate(r)
	var revoked *account.SessionRevokedError
	if errors.As(err, &revoked) {
		err = h.logWipeConfirmation(r, revoked.Session)
	}
	if err == nil {
		err = h.Accounts.SignOut(r.Context(), httpx.SessionToken(r))
	}
	if err != nil {
		return 0, nil, err
	}
	h.Auth.LogSignOut(r, caller)
	httpx.SetSessionCookie(w, r, "", time.Unix(1, 0))
	return http.StatusNoContent, nil, nil
}

func (h *PeopleHandler) issueCacheKey(_ http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	key, err := h.Accounts.CacheKey(r.Context(), caller.Session)
	return http.StatusOK, protocol.CacheKey{Key: key}, err
}

func (h *PeopleHandler) getCurrentPerson(_ http.ResponseWriter, _ *http.Request, caller httpx.Caller) (int, any, error) {
	return http.StatusOK, caller.Person, nil
}

// Maximum number of sign-in log entries in one JSON page and in one CSV export.
const (
	signInsPageSize    = 200
	maxExportedSignIns = 200_000
)

// listSignIns returns the sign-in log to administrators, as paged JSON or as one CSV file.
func (h *PeopleHandler) listSignIns(w http.ResponseWriter, r *http.Request, _ httpx.Caller) (int, any, error) {
	q, err := parseSignInQuery(r.URL.Query())
	if err != nil {
		return 0, nil, err
	}
	records, chainHead, err := readAuditLog(r, h.AuditLog, q, h.AuditLog.Find)
	if err != nil {
		return 0, nil, err
	}
	if r.URL.Query().Get("form") == "csv" {
		var out bytes.Buffer
		table := report.SignIns{Room: h.Registry.Roster().State().Name, Made: h.Now(), Lines: records, Head: chainHead, Zone: workday.VietnamTimeZone, Translate: h.Translator.FormatVietnamese}
		if err := table.CSV(&out); err != nil {
			return 0, nil, err
		}
		sendDownload(w, "text/csv; charset=utf-8", "Nhật ký đăng nhập.csv", out.Bytes())
		return 0, nil, nil
	}
	page := protocol.SignInLog{SignIns: records, Head: chainHead}
	if len(records) == q.Limit {
		page.Next = records[len(records)-1].ID
	}
	return http.StatusOK, page, nil
}

// parseSignInQuery parses the filter. Days are in the room's time zone, and the last day is inclusive.
func parseSignInQuery(query url.Values) (q audit.Query, err error) {
	q = audit.Query{PersonID: query.Get("person"), OnlyRefused: query.Get("refused") == "1", Limit: signInsPageSize}
	q.Categories = []protocol.AuditCategory{protocol.AuditSignIns, protocol.AuditGuessing}
	if before := query.Get("before"); before != "" {
		if q.BeforeID, err = strconv.ParseInt(before, 10, 64); err != nil || q.BeforeID <= 0 {
			return q, httpx.NewBadRequestError("before")
		}
	}
	if q.From, err = parseDayParam(query, "from"); err != nil {
		return q, err
	}
	if q.Until, err = parseDayParam(query, "to"); err == nil && !q.Until.IsZero() {
		q.Until = q.Until.AddDate(0, 0, 1)
	}
	return q, err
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
	if err := h.AuditLog.RecordSignIn(ctx, protocol.SignInRecord{What: protocol.PINGuessingDetected, Person: string(person), Name: name}, ""); err != nil {
		h.Log.Error("cannot write a guessing alert to the sign-in log", "err", err)
	}
	h.Registry.NotifyListChanged()
}

// issueAdmissionCode gives a secretary a code for a person who is blocked after too many wrong PINs. With the code,
// that person may try the PIN again. The code is returned only after the audit log has recorded that it was issued.
func (h *PeopleHandler) issueAdmissionCode(_ http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	p, err := h.personFromURLPath(r, caller)
	if err != nil {
		return 0, nil, err
	}
	if h.Directory != nil && h.Directory.HasIDConflict(p.ID) {
		return 0, nil, httpx.ErrNotFound
	}
	admission, err := h.Accounts.IssueAdmissionCode(r.Context(), p.ID)
	if errors.Is(err, account.ErrNoPINOrPassword) {
		return 0, nil, httpx.ErrNotFound
	}
	if err != nil {
		return 0, nil, err
	}
	record := protocol.SignInRecord{What: protocol.AdmissionIssued, Person: string(p.ID), Name: p.Name, By: caller.Person.Name}
	return http.StatusCreated, admission, h.AuditLog.RecordSignIn(r.Context(), record, r.RemoteAddr)
}

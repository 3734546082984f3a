package api

import (
	"bytes"
	"context"
	"errors"
	"net/http"

	"phonghop/server/internal/auth/account"
	"phonghop/server/internal/auth/apikey"
	"phonghop/server/internal/auth/deviceapproval"
	"phonghop/server/internal/docgen/report"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// SecurityHandler serves the security profile, the approval of devices, recovery codes and the account list.
type SecurityHandler struct {
	*PeopleHandler
	Keys *apikey.Service
}

func (h *SecurityHandler) serveSecurity(_ http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	out, err := h.security(r.Context(), caller)
	return http.StatusOK, out, err
}

func (h *SecurityHandler) security(ctx context.Context, caller httpx.Caller) (protocol.Security, error) {
	details, err := h.Accounts.Details(ctx, caller.Person.ID)
	return protocol.Security{
		Profile: h.Registry.Roster().State().Profile, SecondFactor: caller.Session.HasSecondFactor(),
		RecoveryCodesLeft: details.RecoveryCodesLeft, Devices: h.Auth.Approvals.All(),
	}, err
}

// setProfile changes the security profile. The caller must already have signed in as the new profile requires, so the
// change cannot lock the caller out.
func (h *SecurityHandler) setProfile(w http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	body, err := httpx.ReadJSON[roster.SetProfile](w, r)
	if err != nil {
		return 0, nil, err
	}
	state, actor := h.Registry.Roster().State(), roster.Actor{Person: caller.Person.ID}
	events, err := roster.Decide(state, actor, body)
	if err != nil {
		return 0, nil, err
	}
	if len(events) == 0 {
		return h.serveSecurity(w, r, caller)
	}
	old, next := state.Profile.Policy(), body.Profile.Policy()
	if inSession, _ := h.Registry.SittingStatus(); inSession && next.AdminSecondFactor {
		return 0, nil, httpx.NewError(http.StatusConflict, protocol.CodeSittingInProgress, "")
	}
	if next.AdminSecondFactor && !caller.Session.HasSecondFactor() {
		return 0, nil, &account.StepError{Code: protocol.CodeSecondFactorRequired}
	}
	if next.HideNames && !old.HideNames {
		if err := h.approveSignedInDevices(r.Context()); err != nil {
			return 0, nil, err
		}
	}
	if err := h.Registry.Roster().Do(r.Context(), actor, body); err != nil {
		return 0, nil, err
	}
	if next.AdminSecondFactor {
		h.Hub.DisconnectAll() // each device reconnects, and its session is checked under the new profile
	}
	return h.serveSecurity(w, r, caller)
}

// activeSessions returns the sessions of all people that are neither expired nor revoked.
func (h *SecurityHandler) activeSessions(ctx context.Context) (out []account.Session, err error) {
	for person := range h.Registry.Roster().State().People {
		sessions, err := h.Accounts.Sessions(ctx, person)
		if err != nil {
			return nil, err
		}
		for _, s := range sessions {
			if s.PendingWipe == "" && h.Now().Before(s.ExpiresAt) {
				out = append(out, s)
			}
		}
	}
	return out, nil
}

// approveSignedInDevices approves the devices that are in use, so that a stricter profile does not sign them out.
func (h *SecurityHandler) approveSignedInDevices(ctx context.Context) error {
	sessions, err := h.activeSessions(ctx)
	if err != nil {
		return err
	}
	var devices []deviceapproval.Device
	for _, s := range sessions {
		details, err := h.Accounts.Details(ctx, s.Person)
		if err != nil {
			return err
		}
		devices = append(devices, deviceapproval.Device{ID: s.Device.ID, KeyDigest: details.KeyDigestByDeviceID[s.Device.ID], Name: s.Device.Name, Person: string(s.Person)})
	}
	return h.Auth.Approvals.Add(ctx, devices...)
}

// decideDevice approves a device (PUT), or removes it from the list (DELETE).
func (h *SecurityHandler) decideDevice(w http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	approve := r.Method == http.MethodPut
	d, err := h.Auth.Approvals.Decide(r.Context(), r.PathValue("device"), approve)
	if errors.Is(err, deviceapproval.ErrNotFound) {
		return 0, nil, httpx.ErrNotFound
	}
	if err != nil {
		return 0, nil, err
	}
	state := h.Registry.Roster().State()
	record := protocol.SignInRecord{What: protocol.DeviceApproved, Person: d.Person, Name: state.People[roster.PersonID(d.Person)].Name,
		Device: protocol.Device{ID: d.ID, Name: d.Name}, By: caller.Person.Name}
	if !approve {
		record.What = protocol.DeviceApprovalRemoved
	}
	if state.Profile.Policy().DeviceApproval && !h.Auth.Approvals.HasApprovedID(d.ID) {
		err = h.disconnectDevice(context.WithoutCancel(r.Context()), d.ID)
	}
	if err := errors.Join(err, h.writeAuditEntryIgnoringCancel(r, record)); err != nil {
		return 0, nil, err
	}
	return h.serveSecurity(w, r, caller)
}

func (h *SecurityHandler) disconnectDevice(ctx context.Context, deviceID string) error {
	sessions, err := h.activeSessions(ctx)
	for _, s := range sessions {
		if s.Device.ID == deviceID {
			h.Hub.DisconnectSession(s.ID)
		}
	}
	return err
}

func (h *SecurityHandler) replaceRecoveryCodes(_ http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	if !caller.Session.HasSecondFactor() {
		return 0, nil, &account.StepError{Code: protocol.CodeSecondFactorRequired}
	}
	codes, err := h.Accounts.ReplaceRecoveryCodes(r.Context(), caller.Person.ID)
	if err != nil {
		return 0, nil, err
	}
	out, err := h.security(r.Context(), caller)
	out.RecoveryCodes = codes
	record := protocol.SignInRecord{What: protocol.RecoveryCodesIssued, Person: caller.ID(), Name: caller.Person.Name, Device: caller.Session.Device}
	return http.StatusOK, out, errors.Join(err, h.writeAuditEntryIgnoringCancel(r, record))
}

// checkPIN checks the caller's PIN, so that a device can lift its idle lock.
func (h *SecurityHandler) checkPIN(w http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	body, err := httpx.ReadJSON[protocol.UnlockRequest](w, r)
	if err != nil {
		return 0, nil, err
	}
	if err = h.Accounts.CheckSecret(r.Context(), caller.Person.ID, body, caller.Token); err != nil {
		h.Auth.LogRefusedSignIn(r, caller.ID(), caller.Session.Device, err)
	} else if body.External {
		h.Identity.ForgetCode(caller.Person.ID)
	}
	return http.StatusNoContent, nil, err
}

// listAccounts returns all accounts to administrators and auditors, as JSON or as a CSV file.
func (h *SecurityHandler) listAccounts(w http.ResponseWriter, r *http.Request, caller httpx.Caller) (int, any, error) {
	if !caller.Person.IsAdmin() && !caller.Person.IsAuditor() {
		return 0, nil, httpx.ErrNotAllowed
	}
	state := h.Registry.Roster().State()
	var list protocol.AccountList
	for _, p := range state.SortedPeople() {
		d, err := h.Accounts.Details(r.Context(), p.ID)
		if err != nil {
			return 0, nil, err
		}
		entry := protocol.AccountEntry{ID: string(p.ID), Kind: string(p.Kind), Name: p.Name, Department: p.Unit, Locked: state.Locked[p.ID],
			SecondFactor: d.HasTOTP, Created: d.CreatedAt, LastUsed: d.LastUsedAt, SecretChanged: d.SecretSetAt}
		if p.Admin {
			entry.Kind = protocol.AccountKindAdministrator
		}
		list.Accounts = append(list.Accounts, entry)
	}
	for _, a := range h.Keys.Accounts() {
		list.Accounts = append(list.Accounts, serviceAccountEntry(a))
	}
	record := protocol.SignInRecord{What: protocol.AccountListRead, Person: caller.ID(), Name: caller.Person.Name, Device: caller.Session.Device}
	if err := h.writeAuditEntryIgnoringCancel(r, record); err != nil || r.URL.Query().Get("form") != "csv" {
		return http.StatusOK, list, err
	}
	var out bytes.Buffer
	if err := report.WriteAccountList(&out, list, h.Translator.FormatVietnamese); err != nil {
		return 0, nil, err
	}
	sendDownload(w, "text/csv; charset=utf-8", h.Translator.FormatVietnamese("account_list.file"), out.Bytes())
	return 0, nil, nil
}

// serviceAccountEntry describes a service account by the dates of its keys.
func serviceAccountEntry(a protocol.ServiceAccount) protocol.AccountEntry {
	entry := protocol.AccountEntry{ID: a.ID, Kind: protocol.AccountKindService, Name: a.Name, Locked: true}
	for i, key := range a.Keys {
		if i == 0 {
			entry.Created = key.Created
		}
		if key.LastUsed.After(entry.LastUsed) {
			entry.LastUsed = key.LastUsed
		}
		entry.SecretChanged, entry.Locked = key.Created, entry.Locked && !key.Revoked.IsZero()
	}
	return entry
}

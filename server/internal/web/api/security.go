package api

import (
	"context"
	"errors"
	"io"
	"net/http"

	"phonghop/server/internal/auth/account"
	"phonghop/server/internal/auth/apikey"
	"phonghop/server/internal/auth/deviceapproval"
	"phonghop/server/internal/officialdocs/generator"
	"phonghop/server/internal/web/httpx"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// SecurityHandler serves the security profile, the approval of devices, recovery codes and the account list.
type SecurityHandler struct {
	*PeopleHandler
	Keys *apikey.Service
}

// Register adds h's routes.
func (h *SecurityHandler) Register(r *httpx.Router) {
	httpx.Handle(r, protocol.GetSecurity, h.serveSecurity,
		httpx.Route{Summary: "Get the security profile and the approved devices", Role: roster.Administrator})
	httpx.Handle(r, protocol.SetSecurityProfile, h.setProfile,
		httpx.Route{Summary: "Choose the security profile", Role: roster.Administrator})
	httpx.Handle(r, protocol.ReplaceRecoveryCodes, h.replaceRecoveryCodes,
		httpx.Route{Summary: "Replace the caller's recovery codes", Role: roster.Administrator})
	httpx.Handle(r, protocol.ApproveDevice, h.decideDevice, httpx.Route{Summary: "Approve a device", Role: roster.Administrator})
	httpx.Handle(r, protocol.RejectDevice, h.decideDevice,
		httpx.Route{Summary: "Reject a device or withdraw its approval", Role: roster.Administrator})
	httpx.Handle(r, protocol.ListAccounts, h.listAccounts, httpx.Route{Summary: "List all accounts", Produces: "csv"})
	httpx.Handle(r, protocol.Unlock, h.unlock, httpx.Route{Summary: "Lift the idle lock with the PIN", Routine: true, WhileLocked: true})
	httpx.Handle(r, protocol.PostponeIdleLock, h.postponeIdleLock, httpx.Route{
		Summary:     "Postpone the idle lock",
		Routine:     true,
		WhileLocked: true,
	})
}

func (h *SecurityHandler) serveSecurity(r httpx.Request) (protocol.Security, error) {
	details, err := h.Accounts.Details(r.Context(), r.Caller.Person.ID)
	return protocol.Security{
		Profile:           h.Registry.Roster().State().Profile,
		SecondFactor:      r.Caller.Session.HasSecondFactor(),
		RecoveryCodesLeft: details.RecoveryCodesLeft,
		Devices:           h.Auth.Approvals.All(),
	}, err
}

// setProfile changes the security profile. The caller must already have signed in as the new profile requires, so the
// change cannot lock the caller out.
func (h *SecurityHandler) setProfile(r httpx.Request, body roster.SetProfile) (out protocol.Security, err error) {
	state := h.Registry.Roster().State()
	actor := roster.Actor{Person: r.Caller.Person.ID}

	events, err := roster.Decide(state, actor, body)
	if err != nil {
		return out, err
	}
	if len(events) == 0 {
		return h.serveSecurity(r)
	}

	old := state.Profile.Policy()
	next := body.Profile.Policy()
	if h.Registry.Catalog().HasActiveSitting() && next.AdminSecondFactor {
		return out, httpx.NewError(http.StatusConflict, protocol.CodeSittingInProgress, "")
	}
	if next.AdminSecondFactor && !r.Caller.Session.HasSecondFactor() {
		return out, &account.StepError{Code: protocol.CodeSecondFactorRequired}
	}

	if next.HideNames && !old.HideNames {
		if err := h.approveSignedInDevices(r.Context()); err != nil {
			return out, err
		}
	}

	if err := h.Registry.Roster().Do(r.Context(), actor, body); err != nil {
		return out, err
	}
	if next.AdminSecondFactor {
		h.Hub.DisconnectAll() // each device reconnects, and its session is checked under the new profile
	}

	return h.serveSecurity(r)
}

// activeSessions returns the sessions of all people that are neither expired nor revoked.
func (h *SecurityHandler) activeSessions(ctx context.Context) (out []account.Session, err error) {
	for person := range h.Registry.Roster().State().People {
		sessions, err := h.Accounts.Sessions(ctx, person)
		if err != nil {
			return nil, err
		}
		for _, s := range sessions {
			if s.PendingWipe == "" && !h.Accounts.IsExpired(s) {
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
		devices = append(devices, deviceapproval.Device{
			ID:        s.Device.ID,
			KeyDigest: details.KeyDigestByDeviceID[s.Device.ID],
			Name:      s.Device.Name,
			Person:    string(s.Person),
		})
	}

	return h.Auth.Approvals.Add(ctx, devices...)
}

// decideDevice approves a device (PUT), or removes it from the list (DELETE).
func (h *SecurityHandler) decideDevice(r httpx.Request) (out protocol.Security, err error) {
	approve := r.Method == http.MethodPut
	d, err := h.Auth.Approvals.Decide(r.Context(), r.PathValue("device"), approve)
	if errors.Is(err, deviceapproval.ErrNotFound) {
		return out, httpx.ErrNotFound
	}
	if err != nil {
		return out, err
	}

	state := h.Registry.Roster().State()
	record := protocol.SignInRecord{
		What:   protocol.DeviceApproved,
		Person: d.Person,
		Name:   state.People[roster.PersonID(d.Person)].Name,
		Device: protocol.Device{ID: d.ID, Name: d.Name},
		By:     r.Caller.Person.Name,
	}
	if !approve {
		record.What = protocol.DeviceUnapproved
	}
	if state.Profile.Policy().DeviceApproval && !h.Auth.Approvals.HasApprovedID(d.ID) {
		err = h.disconnectDevice(context.WithoutCancel(r.Context()), d.ID)
	}

	if err := errors.Join(err, h.writeAuditEntryIgnoringCancel(r, record)); err != nil {
		return out, err
	}

	return h.serveSecurity(r)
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

func (h *SecurityHandler) replaceRecoveryCodes(r httpx.Request) (out protocol.Security, err error) {
	if !r.Caller.Session.HasSecondFactor() {
		return out, &account.StepError{Code: protocol.CodeSecondFactorRequired}
	}

	codes, err := h.Accounts.ReplaceRecoveryCodes(r.Context(), r.Caller.Person.ID)
	if err != nil {
		return out, err
	}

	out, err = h.serveSecurity(r)
	out.RecoveryCodes = codes
	record := protocol.SignInRecord{
		What:   protocol.RecoveryCodesIssued,
		Person: r.Caller.ID(),
		Name:   r.Caller.Person.Name,
		Device: r.Caller.Session.Device,
	}

	return out, errors.Join(err, h.writeAuditEntryIgnoringCancel(r, record))
}

func (h *SecurityHandler) unlock(r httpx.Request, body protocol.UnlockRequest) error {
	if err := h.Accounts.CheckSecret(r.Context(), r.Caller.Person.ID, body, r.Caller.Token); err != nil {
		h.Auth.LogRefusedSignIn(r.Request, r.Caller.ID(), r.Caller.Session.Device, err)
		return err
	}

	if body.External {
		h.Identity.ForgetCode(r.Caller.Person.ID)
	}

	h.Auth.LiftIdleLock(r.Context(), r.Caller)
	return nil
}

func (h *SecurityHandler) postponeIdleLock(r httpx.Request, body protocol.IdleLockRequest) error {
	return h.Auth.PostponeIdleLock(r.Context(), r.Caller, body)
}

// listAccounts returns all accounts to administrators and auditors, as JSON or as a CSV file.
func (h *SecurityHandler) listAccounts(r httpx.Request) error {
	if !r.Caller.Person.IsAdmin() && !r.Caller.Person.IsAuditor() {
		return httpx.ErrNotAllowed
	}

	state := h.Registry.Roster().State()
	var list protocol.AccountList
	for _, p := range state.SortedPeople() {
		d, err := h.Accounts.Details(r.Context(), p.ID)
		if err != nil {
			return err
		}

		entry := protocol.AccountEntry{
			ID:            string(p.ID),
			Kind:          string(p.Kind),
			Name:          p.Name,
			Department:    p.Unit,
			Locked:        !state.StandingOn(p.ID, h.Auth.ExpiryDay()).MaySignIn(),
			SecondFactor:  d.HasTOTP,
			Created:       d.CreatedAt,
			LastUsed:      d.LastUsedAt,
			SecretChanged: d.SecretSetAt,
		}
		if p.Admin {
			entry.Kind = protocol.AccountKindAdministrator
		}

		list.Accounts = append(list.Accounts, entry)
	}

	for _, a := range h.Keys.Accounts() {
		list.Accounts = append(list.Accounts, serviceAccountEntry(a))
	}

	record := protocol.SignInRecord{
		What:   protocol.AccountListRead,
		Person: r.Caller.ID(),
		Name:   r.Caller.Person.Name,
		Device: r.Caller.Session.Device,
	}
	if err := h.writeAuditEntryIgnoringCancel(r, record); err != nil {
		return err
	}

	if r.Query("format") != "csv" {
		r.WriteJSON(http.StatusOK, list)
		return nil
	}

	translate := h.Translator.FormatVietnamese
	return sendGenerated(r, translate("account_list.file"), func(w io.Writer) error {
		return generator.WriteAccountList(w, list, translate)
	})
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
		entry.SecretChanged = key.Created
		entry.Locked = entry.Locked && !key.Revoked.IsZero()
	}

	return entry
}

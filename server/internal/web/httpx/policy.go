package httpx

import (
	"cmp"
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"net/http"
	"slices"

	"phonghop/server/internal/auth/account"
	"phonghop/server/internal/auth/deviceapproval"
	"phonghop/shared/domain/roster"
	"phonghop/shared/domain/security"
	"phonghop/shared/protocol"
	"phonghop/shared/text"
)

// This file applies the room's security profile to sign-ins and sessions.

// meetsPolicy reports whether a session may be used in this room. Every request is checked, because the session may
// be older than the profile or the person's role, or may come from another room of the cluster.
func (a *Authenticator) meetsPolicy(policy security.Policy, p roster.Person, session account.Session) bool {
	if policy.AdminSecondFactor && p.Admin {
		return session.HasSecondFactor()
	}
	return !policy.DeviceApproval || a.Approvals.HasApprovedID(session.Device.ID)
}

// recordUse keeps an account in use from being locked as unused.
func (a *Authenticator) recordUse(ctx context.Context, person roster.PersonID) {
	if a.Registry.Roster().State().Profile.Policy().UnusedAccountLimit == 0 {
		return
	}
	if err := a.Accounts.RecordUse(ctx, person); err != nil {
		a.Log.Warn("cannot record the use of an account", "err", err)
	}
}

// MaySeeNames reports whether a request may get the names of the room's people before sign-in. deviceKey may be "".
func (a *Authenticator) MaySeeNames(r *http.Request, deviceKey string) bool {
	if !a.Registry.Roster().State().Profile.Policy().HideNames || a.Approvals.HasApprovedKey(account.DeviceKeyDigest(deviceKey)) {
		return true
	}
	caller, err := a.Authenticate(r)
	return err == nil && !caller.Person.IsOutsider()
}

// signInUnderPolicy starts a session. If the request has a name instead of an ID, it tries each person of that name,
// and sets req.Person.
func (a *Authenticator) signInUnderPolicy(r *http.Request, req *protocol.SignInRequest) (result account.SignInResult, err error) {
	room := a.Registry.Roster().State()
	for _, person := range signInCandidates(room, *req) {
		req.Person = string(person)
		result, err = a.Accounts.SignInWithRules(r.Context(), *req, HostWithoutPort(r.RemoteAddr), a.signInRules(r.Context(), room, *req))
		var limited *account.RateLimitError
		if !errors.Is(err, account.ErrInvalidCredentials) && !errors.As(err, &limited) {
			break
		}
	}

	if err == nil && room.Profile.Policy().HideNames && !room.People[result.Session.Person].IsOutsider() {
		if err = a.Approvals.Add(r.Context(), deviceOf(*req)); err != nil {
			err = errors.Join(err, a.undoSignIn(r, result.Token))
		}
	}

	return result, err
}

// maxPeopleWithSameName limits how many accounts one sign-in by name tries.
const maxPeopleWithSameName = 5

// unknownNameSalt keeps clients from computing the ID that stands for an unknown name. They could otherwise use up the
// rate limit of that ID, and then see whether the name is blocked.
var unknownNameSalt = rand.Text()

// signInCandidates returns at least one ID. Names are compared without case and accents.
func signInCandidates(room roster.State, req protocol.SignInRequest) (ids []roster.PersonID) {
	name, ok := text.CleanLine(req.Name, 1, roster.MaxName)
	if req.Person != "" || !ok {
		return []roster.PersonID{roster.PersonID(req.Person)}
	}

	folded := text.FoldedForm(name)
	for id, p := range room.People {
		if text.FoldedForm(p.Name) == folded || string(id) == name {
			ids = append(ids, id)
		}
	}

	if len(ids) == 0 { // an unknown name gets its own rate limits, as a known one does
		sum := sha256.Sum256([]byte(unknownNameSalt + folded))
		return []roster.PersonID{roster.PersonID(hex.EncodeToString(sum[:]))}
	}

	slices.Sort(ids)
	return ids[:min(len(ids), maxPeopleWithSameName)]
}

func (a *Authenticator) signInRules(ctx context.Context, room roster.State, req protocol.SignInRequest) account.SignInRules {
	p, exists := room.People[roster.PersonID(req.Person)]
	policy := room.Profile.Policy()
	if req.SecondFactor && p.Admin && !policy.AdminSecondFactor {
		policy = security.Level2.Policy()
	}

	return account.SignInRules{
		OwnSecret:        policy.ChangeAtFirstSignIn && p.Kind != roster.KindProjector,
		SecondFactor:     policy.AdminSecondFactor && p.Admin,
		PasswordLifetime: policy.AdminPasswordLifetime,
		Issuer:           cmp.Or(room.Name, "phonghop"),
		AccountName:      p.Name,
		Admit: func(mayApproveDevice bool) error {
			switch {
			case !exists:
				return account.ErrInvalidCredentials
			case !room.StandingOn(p.ID, a.ExpiryDay()).MaySignIn():
				return errAccountLocked
			case policy.OfficeAccountOnly && !req.External && !p.Admin && a.Identity.CanVerify(p.ID):
				return &account.StepError{Code: protocol.CodeOfficeAccountRequired}
			case policy.DeviceApproval && !mayApproveDevice:
				return a.requireApproval(ctx, deviceOf(req))
			}

			return nil
		},
	}
}

func (a *Authenticator) requireApproval(ctx context.Context, d deviceapproval.Device) error {
	approved, err := a.Approvals.Request(ctx, d)
	switch {
	case errors.Is(err, deviceapproval.ErrFull):
		return NewError(http.StatusUnprocessableEntity, protocol.CodeTooMany, "devices")
	case err == nil && !approved:
		return &account.StepError{Code: protocol.CodeDevicePending, What: d.Code()}
	}
	return err
}

func deviceOf(req protocol.SignInRequest) deviceapproval.Device {
	name, _ := text.CleanLine(req.Device.Name, 0, account.MaxDeviceNameRunes)
	return deviceapproval.Device{
		ID:        req.Device.ID,
		KeyDigest: account.DeviceKeyDigest(req.DeviceKey),
		Name:      name,
		Person:    req.Person,
	}
}

// isRefusedStep reports whether a sign-in was refused after a correct PIN. A request for another field is no refusal.
func isRefusedStep(err error) bool {
	var step *account.StepError
	return errors.As(err, &step) &&
		slices.Contains([]string{protocol.CodeWrongTOTP, protocol.CodeDevicePending, protocol.CodeOfficeAccountRequired}, step.Code)
}

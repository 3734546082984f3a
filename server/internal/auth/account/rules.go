package account

import (
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// SignInRules are the requirements for one person's sign-in, beyond a correct PIN. The zero value has none.
type SignInRules struct {
	// Admit, unless it is nil, is called after a correct PIN, and its error refuses the sign-in. mayApproveDevice is
	// true if a stolen PIN is not enough to complete this sign-in: it needs a TOTP code that is already set up, or the
	// PIN has just come from the server's console.
	Admit func(mayApproveDevice bool) error
	// OwnSecret requires the person to replace a secret that somebody else chose.
	OwnSecret bool
	// SecondFactor requires a password that is younger than PasswordLifetime, and a TOTP code.
	SecondFactor     bool
	PasswordLifetime time.Duration
	// Issuer and AccountName label the account in an authenticator app.
	Issuer, AccountName string
}

// SignInResult is the result of a successful sign-in.
type SignInResult struct {
	Token         string // 43 characters of base64url; not stored
	Session       Session
	RecoveryCodes []string // set only if this sign-in has set up TOTP

	SecretReplaced   bool // the request's new PIN or password was stored
	UsedRecoveryCode bool // a recovery code took the place of the TOTP code
}

// StepError reports that the PIN is correct, but that another field of the request is missing or wrong.
type StepError struct {
	Code string // such as protocol.CodeTOTPRequired
	What string // protocol.Problem.What; it may hold a secret
}

func (e *StepError) Error() string { return "the sign-in is incomplete: " + e.Code }

// secondFactorPrefix starts the ID of a session that was started with a second factor. The dot does not occur in the
// random part of an ID. The mark is stored with the session, so it holds in all rooms of a cluster.
const secondFactorPrefix = "2fa."

// HasSecondFactor reports whether the session was started with a TOTP code or a recovery code.
func (s Session) HasSecondFactor() bool { return strings.HasPrefix(s.ID, secondFactorPrefix) }

// externalMark follows any secondFactorPrefix in the ID of a session that was started through the IdentityProvider.
const externalMark = "ext."

// IsExternal reports whether the session was started through the IdentityProvider.
func (s Session) IsExternal() bool { return strings.Contains(s.ID, externalMark) }

// consoleResetTTL is how long a PIN from the server's console also approves a device.
const consoleResetTTL = time.Hour

// completeSignIn applies the rules to a request whose PIN is correct, and starts the session. It checks the TOTP code
// last, because a code is valid only once.
func (s *Service) completeSignIn(
	ctx context.Context,
	req protocol.SignInRequest,
	rules SignInRules,
	st accountSignInState,
	storedHash string,
) (result SignInResult, err error) {
	person := roster.PersonID(req.Person)
	now := s.now()
	if rules.Admit != nil {
		if err := rules.Admit(rules.SecondFactor && (st.TOTP.Secret != nil || now.Sub(st.ConsoleResetAt) < consoleResetTTL)); err != nil {
			return result, err
		}
	}

	now = s.earliestFor(st.SecretSetAt)
	newSecret, err := rules.replacementSecret(req, st, now)
	if err != nil {
		return result, err
	}

	idPrefix := ""
	ttl := OwnDeviceSessionTTL
	if rules.SecondFactor {
		if result.RecoveryCodes, err = s.checkSecondFactor(ctx, person, req.Code, rules); err != nil {
			return result, err
		}
		result.UsedRecoveryCode = slices.Contains(st.TOTP.RecoveryDigests, sha256Hex(normaliseCode(req.Code)))
		idPrefix = secondFactorPrefix
		if newSecret == "" && !req.External { // the session ends with the password, but not during this day's meetings
			ttl = min(ttl, max(st.SecretSetAt.Add(rules.PasswordLifetime).Sub(now), SharedDeviceSessionTTL))
		}
	}

	result.SecretReplaced = newSecret != ""
	if result.SecretReplaced {
		if storedHash, err = s.replaceSecret(ctx, person, storedHash, newSecret, TokenHash{}); err != nil {
			return result, err
		}
		if err := s.markOwnSecret(ctx, person); err != nil {
			return result, err
		}
	}

	if req.External {
		idPrefix += externalMark
	}

	result.Token, result.Session, err = s.startSession(ctx, person, req.Device, storedHash, idPrefix, ttl)
	return result, err
}

// replacementSecret returns the normalised new secret of the request, or "" if the current one may stay.
func (r SignInRules) replacementSecret(req protocol.SignInRequest, st accountSignInState, now time.Time) (string, error) {
	needsOwnSecret := r.OwnSecret && !st.OwnSecret
	needsNewPassword := r.SecondFactor && (!IsPassword(req.PIN) || now.Sub(st.SecretSetAt) >= r.PasswordLifetime)
	mustReplace := needsOwnSecret || needsNewPassword

	switch {
	case !mustReplace, req.External: // an identity provider has its own rules
		return "", nil
	case req.NewPIN == "" && r.SecondFactor:
		return "", &StepError{Code: protocol.CodeNewPasswordRequired}
	case req.NewPIN == "":
		return "", &StepError{Code: protocol.CodeNewPINRequired}
	}

	secret, err := normaliseAndValidate(req.NewPIN)
	if err == nil && isSameSecret(req.PIN, secret) {
		err = &WeakSecretError{TooCommon}
	}
	if r.SecondFactor && (err != nil || !IsPassword(secret)) {
		return "", &StepError{Code: protocol.CodeWeakPassword}
	}

	return secret, err
}

func isSameSecret(typed, normalised string) bool {
	secret, _ := normaliseSecret(typed)
	return secret == normalised
}

// markOwnSecret records that the person has just chosen a new secret.
func (s *Service) markOwnSecret(ctx context.Context, person roster.PersonID) error {
	return s.updateState(context.WithoutCancel(ctx), person, func(st *accountSignInState) error {
		st.SecretSetAt = s.timestamp()
		st.OwnSecret = true
		st.ConsoleResetAt = time.Time{}
		return nil
	})
}

// CheckSecret checks the PIN of a person who is signed in with the given token. A wrong PIN counts towards the same
// rate limits as in SignIn. The errors are ErrInvalidCredentials, *RateLimitError and those of an IdentityProvider.
func (s *Service) CheckSecret(ctx context.Context, person roster.PersonID, req protocol.UnlockRequest, token string) error {
	_, err := s.verifyPIN(
		ctx,
		signInAttempt{person: person, device: s.deviceOfSession(ctx, person, token), external: req.External},
		req.PIN,
		func(*accountSignInState) {},
	)
	return err
}

// ResetFromConsole is like ResetSecret, for the operator of the server. The person's next sign-in within an hour
// needs no approval of the device.
func (s *Service) ResetFromConsole(ctx context.Context, person roster.PersonID, pin string) error {
	if err := s.ResetSecret(ctx, person, pin, roster.Person{Name: "phonghop-server unlock"}); err != nil {
		return err
	}
	return s.updateState(ctx, person, func(st *accountSignInState) error {
		st.ConsoleResetAt = s.timestamp()
		return nil
	})
}

// useRecordInterval is the precision of Details.LastUsedAt.
const useRecordInterval = 12 * time.Hour

// RecordUse records that a person has used a session. It writes to the store at most twice a day per person.
func (s *Service) RecordUse(ctx context.Context, person roster.PersonID) error {
	now := s.timestamp()
	if last, ok := s.useRecordedAt.Load(person); ok && now.Sub(last.(time.Time)).Abs() < useRecordInterval { //nolint:errcheck // the map holds only times
		return nil
	}

	s.useRecordedAt.Store(person, now)
	return s.updateState(context.WithoutCancel(ctx), person, func(st *accountSignInState) error {
		st.LastUsedAt = now
		return nil
	})
}

// Details describes an account without its secrets. A time is zero if it is unknown.
type Details struct {
	CreatedAt, LastUsedAt, SecretSetAt time.Time
	HasTOTP                            bool
	RecoveryCodesLeft                  int
	// KeyDigestByDeviceID holds the DeviceKeyDigest of the devices on which the person last signed in.
	KeyDigestByDeviceID map[string]string
}

// Details returns the details of an account, or the zero value if the person has none.
func (s *Service) Details(ctx context.Context, person roster.PersonID) (Details, error) {
	st, _, err := s.loadState(ctx, person)
	if errors.Is(err, ErrNoPINOrPassword) {
		return Details{}, nil
	}

	d := Details{
		CreatedAt:           st.CreatedAt,
		LastUsedAt:          st.LastUsedAt,
		SecretSetAt:         st.SecretSetAt,
		HasTOTP:             st.TOTP.Secret != nil,
		RecoveryCodesLeft:   len(st.TOTP.RecoveryDigests),
		KeyDigestByDeviceID: map[string]string{},
	}
	for _, device := range st.Devices {
		d.KeyDigestByDeviceID[device.ID] = device.Key
	}

	return d, err
}

// DeviceKeyDigest returns the form in which a protocol.SignInRequest.DeviceKey is stored. It is "" for an empty key.
func DeviceKeyDigest(key string) string { return sha256Hex(key) }

func (s *Service) timestamp() time.Time { return s.now().UTC().Truncate(time.Second) }

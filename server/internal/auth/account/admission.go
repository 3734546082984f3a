package account

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"math/big"
	"strings"
	"time"

	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// ErrAdmissionCodeAccepted means that the user entered a valid admission code (a code from a secretary that unblocks
// one device) instead of a PIN. No session was started; the device may now try the PIN
// (protocol.CodeAdmissionAccepted).
var ErrAdmissionCodeAccepted = errors.New("the device is admitted: now enter the PIN")

const (
	admissionCodeDigits         = 9
	admissionCodeTTL            = 10 * time.Minute
	pinAttemptsPerAdmissionCode = 5
)

// admissionCodeIssueRate limits how often admission codes are issued. Each code allows extra PIN attempts, so a
// secretary with unlimited codes could guess a person's PIN.
var admissionCodeIssueRate = tokenBucketRate{3, time.Hour}

// extraPINAttemptsGrant lets one blocked device try the PIN a few more times. No other rate limit applies to these
// attempts.
type extraPINAttemptsGrant struct {
	CodeDigest   string         `json:"code_digest"` // digest of the code
	Expires      time.Time      `json:"expires"`
	Device       deviceIdentity `json:"device,omitzero"` // the first device that sent the code
	AttemptsLeft int            `json:"attempts_left"`   // attempts left
}

func (a *extraPINAttemptsGrant) consumePINAttempt(ref deviceIdentity, now time.Time) bool {
	if a.Device != ref || ref.ID == "" || a.AttemptsLeft <= 0 || !now.Before(a.Expires) {
		return false
	}
	a.AttemptsLeft--
	return true
}

// IssueAdmissionCode issues a code that gives one device 5 attempts at the person's PIN within 10 minutes, even if the
// account or the address is blocked. The code does not sign anybody in. A new code replaces the person's previous
// code. The method returns ErrNoPINOrPassword if the person has no PIN. After three codes, only one code per hour is
// allowed, and further calls return *RateLimitError.
func (s *Service) IssueAdmissionCode(ctx context.Context, person roster.PersonID) (protocol.SignInUnblockCode, error) {
	if err := s.RequireHomeRoom(ctx, person); err != nil {
		return protocol.SignInUnblockCode{}, err
	}

	n, err := rand.Int(s.rand, big.NewInt(1e9))
	if err != nil {
		return protocol.SignInUnblockCode{}, fmt.Errorf("get random bytes: %w", err)
	}

	now := s.now().UTC().Truncate(time.Millisecond)
	out := protocol.SignInUnblockCode{Code: fmt.Sprintf("%0*d", admissionCodeDigits, n), Expires: now.Add(admissionCodeTTL)}

	err = s.updateState(ctx, person, func(st *accountSignInState) error {
		if !st.AdmissionBucket.takeToken(admissionCodeIssueRate, now) {
			return newRateLimitError(st.AdmissionBucket.timeUntilNextToken(admissionCodeIssueRate, now), false)
		}
		st.Admission = extraPINAttemptsGrant{
			CodeDigest:   sha256Hex(out.Code),
			Expires:      out.Expires,
			AttemptsLeft: pinAttemptsPerAdmissionCode,
		}
		return nil
	})
	if err != nil {
		return protocol.SignInUnblockCode{}, err
	}

	return out, nil
}

// redeemAdmissionCode returns ErrAdmissionCodeAccepted if input is the account's admission code, and nil otherwise. It
// has no rate limit, because an attacker could use up that limit and keep the user blocked. An attacker who guesses
// the code gains only pinAttemptsPerAdmissionCode tries of the PIN.
func (s *Service) redeemAdmissionCode(ctx context.Context, attempt signInAttempt, input string) error {
	input = strings.ReplaceAll(input, " ", "") // it is displayed in groups
	if len(input) != admissionCodeDigits {
		return nil
	}

	err := s.updateState(ctx, attempt.person, func(st *accountSignInState) error {
		pending := &st.Admission
		isUsedByOtherDevice := pending.Device.ID != "" && pending.Device != attempt.device
		if pending.CodeDigest != sha256Hex(input) || !s.now().Before(pending.Expires) || isUsedByOtherDevice {
			return ErrInvalidCredentials
		}
		pending.Device = attempt.device
		return nil
	})

	switch {
	case err == nil:
		return ErrAdmissionCodeAccepted
	case errors.Is(err, ErrInvalidCredentials), errors.Is(err, ErrNoPINOrPassword):
		return nil
	}

	return err
}

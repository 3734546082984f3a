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

// ErrAdmitted means that the PIN field held a valid admission code. There is no
// session; the device may now try the PIN (protocol.CodeAdmitted).
var ErrAdmitted = errors.New("the device is admitted: now enter the PIN")

const (
	admissionDigits   = 9
	admissionTTL      = 10 * time.Minute
	admissionAttempts = 5
)

// admissionRate limits how often admission codes are issued, so that a secretary cannot use them to guess a PIN.
var admissionRate = rate{3, time.Hour}

// admissionGrant gives one device a few PIN attempts that no other rate limit applies to.
type admissionGrant struct {
	CodeDigest   string    `json:"code"` // digest of the code
	Expires      time.Time `json:"expires"`
	Device       deviceRef `json:"device,omitzero"` // the first device that sent the code
	AttemptsLeft int       `json:"attempts"`        // attempts left
}

func (a *admissionGrant) takeAttempt(ref deviceRef, now time.Time) bool {
	if a.Device != ref || ref.ID == "" || a.AttemptsLeft <= 0 || !now.Before(a.Expires) {
		return false
	}
	a.AttemptsLeft--
	return true
}

// IssueAdmissionCode issues a code with which one device gets 5 attempts at the person's PIN within 10 minutes, even
// if the account or the address is blocked. The code does not sign anybody in. It replaces the previous one. The
// errors are ErrNoSecret, and *RateLimitError after three codes (then one an hour).
func (s *Service) IssueAdmissionCode(ctx context.Context, person roster.PersonID) (protocol.Admission, error) {
	n, err := rand.Int(s.rand, big.NewInt(1e9))
	if err != nil {
		return protocol.Admission{}, fmt.Errorf("get random bytes: %w", err)
	}
	now := s.now().UTC().Truncate(time.Millisecond)
	out := protocol.Admission{Code: fmt.Sprintf("%0*d", admissionDigits, n), Expires: now.Add(admissionTTL)}
	err = s.updateState(ctx, person, func(st *accountState) error {
		if !st.AdmissionBucket.takeToken(admissionRate, now) {
			return newRateLimitError(st.AdmissionBucket.waitForToken(admissionRate, now), false)
		}
		st.Admission = admissionGrant{CodeDigest: digest(out.Code), Expires: out.Expires, AttemptsLeft: admissionAttempts}
		return nil
	})
	if err != nil {
		return protocol.Admission{}, err
	}
	return out, nil
}

// redeemAdmissionCode returns ErrAdmitted if input is the account's admission code, and nil
// if it is not. It is not rate limited, because an attacker could exhaust that
// limit too; a guessed code is worth only admissionAttempts guesses.
func (s *Service) redeemAdmissionCode(ctx context.Context, attempt signInAttempt, input string) error {
	input = strings.ReplaceAll(input, " ", "") // it is displayed in groups
	if len(input) != admissionDigits {
		return nil
	}
	err := s.updateState(ctx, attempt.person, func(st *accountState) error {
		pending := &st.Admission
		if pending.CodeDigest != digest(input) || !s.now().Before(pending.Expires) || pending.Device.ID != "" && pending.Device != attempt.device {
			return ErrInvalidCredentials
		}
		pending.Device = attempt.device
		return nil
	})
	switch {
	case err == nil:
		return ErrAdmitted
	case errors.Is(err, ErrInvalidCredentials), errors.Is(err, ErrNoSecret):
		return nil
	}
	return err
}

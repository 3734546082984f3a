package account

import (
	"context"
	"encoding/base32"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/pquerna/otp/hotp"
	"github.com/pquerna/otp/totp"

	"phonghop/server/internal/auth/secretkey"
	"phonghop/shared/domain/roster"
	"phonghop/shared/protocol"
)

// TOTP uses the defaults of RFC 6238, which every authenticator app supports: SHA-1, six digits and 30 seconds.
const (
	totpStepSeconds   = 30
	recoveryCodeCount = 10
	recoveryCodeBytes = 10 // 80 bits, so a fast hash is safe and guesses need no limit
)

// totpGuessRate limits the wrong TOTP codes of one account. Only somebody who knows the password can use them up.
var totpGuessRate = tokenBucketRate{5, 15 * time.Minute}

// totpState is an account's second factor.
type totpState struct {
	// base32, encrypted with the secret key; nil until the person has confirmed it with a code
	Secret          []byte      `json:"secret,omitempty"`
	PendingSecret   []byte      `json:"pending_secret,omitempty"` // offered, but not yet confirmed
	LastStep        uint64      `json:"last_step,omitempty"`      // of the last accepted code, which is not accepted again
	RecoveryDigests []string    `json:"recovery_digests,omitempty"`
	GuessBucket     tokenBucket `json:"guess_bucket,omitempty"`
}

// checkSecondFactor consumes a TOTP code or a recovery code. If the account has no second factor, a call without a
// code offers a new secret, and a call with a matching code confirms it and returns the recovery codes.
func (s *Service) checkSecondFactor(
	ctx context.Context,
	person roster.PersonID,
	code string,
	rules SignInRules,
) (recoveryCodes []string, err error) {
	// A colon separates the two names in the URI.
	offer, err := totp.Generate(totp.GenerateOpts{
		Issuer:      strings.ReplaceAll(rules.Issuer, ":", " "),
		AccountName: strings.ReplaceAll(rules.AccountName, ":", " "),
		Rand:        s.rand,
	})
	if err != nil {
		return nil, fmt.Errorf("create a TOTP secret: %w", err)
	}

	codes, digests, err := s.newRecoveryCodes()
	if err != nil {
		return nil, err
	}

	code = normaliseCode(code)
	var refusal error // not returned from the callback, because a wrong guess must be stored

	err = s.updateState(ctx, person, func(st *accountSignInState) error {
		t := &st.TOTP
		recoveryCodes = nil
		switch {
		case t.Secret != nil && code == "":
			refusal = &StepError{Code: protocol.CodeTOTPRequired}
		case t.Secret != nil:
			refusal = t.consumeCode(s.secretKey, t.Secret, code, s.now())
		case code == "" || t.PendingSecret == nil:
			t.PendingSecret = s.secretKey.Encrypt([]byte(offer.Secret()))
			refusal = &StepError{protocol.CodeTOTPSetup, offer.URL()}
		default:
			refusal = t.consumeCode(s.secretKey, t.PendingSecret, code, s.now())
			if refusal == nil {
				t.Secret = t.PendingSecret
				t.PendingSecret = nil
				t.RecoveryDigests = digests
				recoveryCodes = codes
			}
		}

		return nil
	})
	if err != nil {
		return nil, err
	}

	return recoveryCodes, refusal
}

// consumeCode accepts an unused recovery code, or the TOTP code of the current, the previous or the next time step.
// If the key cannot decrypt the secret, only recovery codes work.
func (t *totpState) consumeCode(key secretkey.Key, encryptedSecret []byte, code string, now time.Time) error {
	if i := slices.Index(t.RecoveryDigests, sha256Hex(code)); i >= 0 {
		t.RecoveryDigests = slices.Delete(t.RecoveryDigests, i, i+1)
		return nil
	}

	if !t.GuessBucket.takeToken(totpGuessRate, now) {
		return newRateLimitError(t.GuessBucket.timeUntilNextToken(totpGuessRate, now), false)
	}

	secret, isReadable := key.Decrypt(encryptedSecret)
	current := uint64(max(now.Unix()/totpStepSeconds, 1)) //nolint:gosec // positive
	for step := current - 1; step <= current+1; step++ {
		isUsed := step <= t.LastStep && t.LastStep <= current+1 // a later LastStep means that the clock was set back
		if isReadable && !isUsed && hotp.Validate(code, step, string(secret)) {
			t.LastStep = step
			t.GuessBucket.returnToken(totpGuessRate)
			return nil
		}
	}

	return &StepError{Code: protocol.CodeWrongTOTP}
}

// ReencryptTOTP encrypts a person's TOTP secret with the Service's key, if it is encrypted with the key old.
func (s *Service) ReencryptTOTP(ctx context.Context, person roster.PersonID, old secretkey.Key) error {
	err := s.updateState(ctx, person, func(st *accountSignInState) error {
		if secret, ok := old.Decrypt(st.TOTP.Secret); ok {
			st.TOTP.Secret = s.secretKey.Encrypt(secret)
		}
		return nil
	})
	if errors.Is(err, ErrNoPINOrPassword) {
		return nil
	}

	return err
}

// ReplaceRecoveryCodes returns new recovery codes for a person, and invalidates the old ones. It returns a *StepError
// if the person has not set up TOTP.
func (s *Service) ReplaceRecoveryCodes(ctx context.Context, person roster.PersonID) ([]string, error) {
	codes, digests, err := s.newRecoveryCodes()
	if err != nil {
		return nil, err
	}

	return codes, s.updateState(ctx, person, func(st *accountSignInState) error {
		if st.TOTP.Secret == nil {
			return &StepError{Code: protocol.CodeSecondFactorRequired}
		}
		st.TOTP.RecoveryDigests = digests
		return nil
	})
}

// newRecoveryCodes returns codes such as "K7QM-2XRD-W4HT-6BNA", and their digests.
func (s *Service) newRecoveryCodes() (codes, digests []string, err error) {
	var random [recoveryCodeCount * recoveryCodeBytes]byte
	if _, err := io.ReadFull(s.rand, random[:]); err != nil {
		return nil, nil, fmt.Errorf("get random bytes: %w", err)
	}

	for chunk := range slices.Chunk(random[:], recoveryCodeBytes) {
		c := base32.StdEncoding.EncodeToString(chunk)
		codes = append(codes, c[:4]+"-"+c[4:8]+"-"+c[8:12]+"-"+c[12:])
		digests = append(digests, sha256Hex(c))
	}

	return codes, digests, nil
}

func normaliseCode(code string) string {
	return strings.ToUpper(strings.NewReplacer(" ", "", "-", "").Replace(code))
}

package account

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"time"

	"phonghop/shared/domain/roster"
)

// These are the rate limits of one account. Their state is stored with the account, so they apply across devices,
// addresses, restarts and the rooms of a cluster.
var (
	accountGuessRate     = tokenBucketRate{15, time.Minute}      // all unknown devices together
	knownDeviceGuessRate = tokenBucketRate{10, 15 * time.Minute} // each known device
	// accountFailureRateForAlert is the rate of failed sign-ins on one account above which an alert is raised. It is
	// lower than the limits that block guessing, so an attacker who stays within those limits is still noticed.
	accountFailureRateForAlert = tokenBucketRate{9, time.Hour}
)

const (
	maxKnownDevices   = 5
	minDeviceIDLength = 16 // bytes; a shorter id without a key could be guessed
)

// guessLimitKind identifies the rate limit that a sign-in attempt counts against.
type guessLimitKind int

const (
	accountGuessLimit guessLimitKind = iota
	knownDeviceBudget
	admissionBudget
)

// accountSignInState holds an account's rate limits and known devices. It is stored as JSON in Account.State.
type accountSignInState struct {
	GuessBucket     tokenBucket           `json:"guess_bucket,omitempty"`
	FailureBucket   tokenBucket           `json:"failure_bucket,omitempty"`
	Devices         []knownDevice         `json:"devices,omitempty"` // the most recently used last
	AdmissionBucket tokenBucket           `json:"admission_bucket,omitempty"`
	Admission       extraPINAttemptsGrant `json:"admission,omitzero"`
	Resets          []pinResetNotice      `json:"resets,omitempty"`
	CacheKeys       []cacheKey            `json:"cache_keys,omitempty"` // the most recently used last
	IdleLocks       []IdleLock            `json:"idle_locks,omitempty"` // the most recently used last
	TOTP            totpState             `json:"totp,omitzero"`
	// The times are zero if they precede the version that introduced them.
	CreatedAt   time.Time `json:"created_at,omitzero"`
	LastUsedAt  time.Time `json:"last_used_at,omitzero"`
	SecretSetAt time.Time `json:"secret_set_at,omitzero"`
	// OwnSecret is true if the person chose the secret, and false if somebody else did.
	OwnSecret bool `json:"own_secret,omitempty"`
	// ConsoleResetAt is when the server's operator last reset the account.
	ConsoleResetAt time.Time `json:"console_reset_at,omitzero"`
}

// deviceIdentity identifies a device. Key is the digest of its secret key; it is empty if the client sent none.
type deviceIdentity struct {
	ID  string `json:"id"`
	Key string `json:"key,omitempty"`
}

// knownDevice is a device on which this account has signed in.
type knownDevice struct {
	deviceIdentity
	IsSharedDevice bool        `json:"is_shared_device,omitempty"`
	GuessBucket    tokenBucket `json:"guess_bucket,omitempty"`
}

// sha256Hex returns the hexadecimal SHA-256 of secret, or "" if secret is empty.
func sha256Hex(secret string) string {
	if secret == "" {
		return ""
	}
	sum := sha256.Sum256([]byte(secret))
	return hex.EncodeToString(sum[:])
}

// findKnownDevice returns the account's entry for the device ref, or nil if the device is unknown. If an entry has a
// device key, ref must have that key to match.
func (st *accountSignInState) findKnownDevice(ref deviceIdentity) *knownDevice {
	for i, k := range st.Devices {
		if k.ID == ref.ID && (k.Key == "" || k.Key == ref.Key) {
			return &st.Devices[i]
		}
	}
	return nil
}

// rememberDevice adds a device to the account's known devices. If the list is full, it makes room by removing an entry,
// preferably a device that several people share.
func (st *accountSignInState) rememberDevice(ref deviceIdentity, shared bool) {
	if ref.Key == "" && len(ref.ID) < minDeviceIDLength {
		return
	}

	entry := knownDevice{deviceIdentity: ref, IsSharedDevice: shared}
	if old := st.findKnownDevice(ref); old != nil {
		entry.GuessBucket = old.GuessBucket
	}

	st.forgetDevice(ref.ID)
	if len(st.Devices) >= maxKnownDevices {
		i := max(0, slices.IndexFunc(st.Devices, func(k knownDevice) bool { return k.IsSharedDevice }))
		st.Devices = slices.Delete(st.Devices, i, i+1)
	}

	st.Devices = append(st.Devices, entry)
}

func (st *accountSignInState) forgetDevice(deviceID string) {
	st.Devices = slices.DeleteFunc(st.Devices, func(k knownDevice) bool { return k.ID == deviceID })
}

// tokensUsedByGuess records which rate limit tokens a sign-in attempt consumed.
type tokensUsedByGuess struct {
	limitKind   guessLimitKind
	raisesAlert bool // state.FailureBucket had no token left
}

// countFailedGuess counts a sign-in attempt as a failure. It returns a *RateLimitError instead if the account's limit
// allows no more attempts now.
func (st *accountSignInState) countFailedGuess(ref deviceIdentity, now time.Time) (tokensUsedByGuess, error) {
	var c tokensUsedByGuess
	switch known := st.findKnownDevice(ref); {
	case st.Admission.consumePINAttempt(ref, now):
		c.limitKind = admissionBudget
	case known != nil && known.GuessBucket.takeToken(knownDeviceGuessRate, now):
		c.limitKind = knownDeviceBudget
	case !st.GuessBucket.takeToken(accountGuessRate, now):
		c.raisesAlert = st.FailureBucket.timeUntilNextToken(accountFailureRateForAlert, now) > 0
		return c, newRateLimitError(st.GuessBucket.timeUntilNextToken(accountGuessRate, now), true)
	}

	c.raisesAlert = !st.FailureBucket.takeToken(accountFailureRateForAlert, now)
	return c, nil
}

// undoFailedGuess gives back the rate limit tokens that countFailedGuess took for one attempt. Earlier failures stay
// counted.
func (st *accountSignInState) undoFailedGuess(ref deviceIdentity, charged tokensUsedByGuess) {
	switch known := st.findKnownDevice(ref); {
	case charged.limitKind == accountGuessLimit:
		st.GuessBucket.returnToken(accountGuessRate)
	case charged.limitKind == knownDeviceBudget && known != nil:
		known.GuessBucket.returnToken(knownDeviceGuessRate)
	}

	if !charged.raisesAlert {
		st.FailureBucket.returnToken(accountFailureRateForAlert)
	}
}

// refillBuckets resets the account's rate limits after a PIN change. This is safe, because earlier guesses tell an
// attacker nothing about the new PIN.
func (st *accountSignInState) refillBuckets() {
	st.GuessBucket = 0
	st.FailureBucket = 0
	st.Admission = extraPINAttemptsGrant{}
	for i := range st.Devices {
		st.Devices[i].GuessBucket = 0
	}
}

// loadState returns an account's state in two forms: decoded, and encoded as it is stored. It returns
// ErrNoPINOrPassword if the account does not exist.
func (s *Service) loadState(ctx context.Context, person roster.PersonID) (st accountSignInState, storedHash string, err error) {
	if person == "" {
		return st, "", ErrNoPINOrPassword
	}

	account, err := s.store.Account(ctx, person)
	if err != nil {
		return st, "", err
	}

	if account.State != "" {
		err := json.Unmarshal([]byte(account.State), &st)
		return st, account.State, err
	}

	return st, "", nil
}

// updateState applies the change function to an account's state atomically. It uses compare-and-swap, so the function
// may run several times. If the function fails, updateState stores nothing and returns that error. It returns
// ErrNoPINOrPassword if there is no such account.
func (s *Service) updateState(ctx context.Context, person roster.PersonID, change func(*accountSignInState) error) error {
	for ctx.Err() == nil {
		st, old, err := s.loadState(ctx, person)
		if err != nil {
			return fmt.Errorf("read the account: %w", err)
		}
		if err := change(&st); err != nil {
			return err
		}

		next, err := json.Marshal(st)
		if err != nil || string(next) == old {
			return err
		}
		if err := s.store.SwapState(ctx, person, old, string(next)); !errors.Is(err, ErrConcurrentChange) {
			return err
		}
	}

	return context.Cause(ctx)
}

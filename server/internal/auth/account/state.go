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
	"phonghop/shared/protocol"
)

// Limits of one account. They are stored with it, so they hold across devices,
// addresses, restarts and the rooms of a cluster.
var (
	accountRate     = rate{15, time.Minute}      // all unknown devices together
	knownDeviceRate = rate{10, 15 * time.Minute} // each known device
	// More failures than this raise an alert. It is slower than the budgets, so
	// that guessing within them is noticed too.
	accountAlertRate = rate{9, time.Hour}
)

const (
	maxKnownDevices = 5
	minDeviceID     = 16 // bytes; a shorter id without a key could be guessed
)

// budget names what an attempt is charged to.
type budget int

const (
	accountBudget budget = iota
	knownDeviceBudget
	admissionBudget
)

// accountState is the JSON in Account.State.
type accountState struct {
	Guesses    bucket        `json:"guesses,omitempty"`
	Failures   bucket        `json:"failures,omitempty"`
	Devices    []knownDevice `json:"devices,omitempty"` // the most recently used last
	Admissions bucket        `json:"admissions,omitempty"`
	Admission  admission     `json:"admission,omitzero"`
	Resets     []reset       `json:"resets,omitempty"`
}

// deviceRef identifies a device. Key is the digest of its secret key; older
// clients have none.
type deviceRef struct {
	ID  string `json:"id"`
	Key string `json:"key,omitempty"`
}

// knownDevice is a device on which this account has signed in.
type knownDevice struct {
	deviceRef
	Shared  bool   `json:"shared,omitempty"`
	Guesses bucket `json:"guesses,omitempty"`
}

// digest returns a SHA-256 in hexadecimal, and "" for "".
func digest(secret string) string {
	if secret == "" {
		return ""
	}
	sum := sha256.Sum256([]byte(secret))
	return hex.EncodeToString(sum[:])
}

// known returns the entry of a known device, or nil. An entry with a key
// matches only a caller who has that key.
func (st *accountState) known(d deviceRef) *knownDevice {
	for i, k := range st.Devices {
		if k.ID == d.ID && (k.Key == "" || k.Key == d.Key) {
			return &st.Devices[i]
		}
	}
	return nil
}

// rememberDevice makes a device known. Shared devices are evicted first.
func (st *accountState) rememberDevice(d deviceRef, shared bool) {
	if d.Key == "" && len(d.ID) < minDeviceID {
		return
	}
	entry := knownDevice{deviceRef: d, Shared: shared}
	if old := st.known(d); old != nil {
		entry.Guesses = old.Guesses
	}
	st.forgetDevice(d.ID)
	if len(st.Devices) >= maxKnownDevices {
		i := max(0, slices.IndexFunc(st.Devices, func(k knownDevice) bool { return k.Shared }))
		st.Devices = slices.Delete(st.Devices, i, i+1)
	}
	st.Devices = append(st.Devices, entry)
}

func (st *accountState) forgetDevice(deviceID string) {
	st.Devices = slices.DeleteFunc(st.Devices, func(k knownDevice) bool { return k.ID == deviceID })
}

// charge records what was taken for an attempt.
type charge struct {
	budget budget
	alert  bool // state.Failures had no token left
}

// charge counts an attempt as a failure, or returns a *RateLimitError.
func (st *accountState) charge(d deviceRef, now time.Time) (charge, error) {
	var c charge
	switch known := st.known(d); {
	case st.Admission.take(d, now):
		c.budget = admissionBudget
	case known != nil && known.Guesses.take(knownDeviceRate, now):
		c.budget = knownDeviceBudget
	case !st.Guesses.take(accountRate, now):
		c.alert = st.Failures.wait(accountAlertRate, now) > 0
		return c, newRateLimitError(st.Guesses.wait(accountRate, now), true)
	}
	c.alert = !st.Failures.take(accountAlertRate, now)
	return c, nil
}

// refund undoes one charge. Earlier failures stay counted.
func (st *accountState) refund(d deviceRef, c charge) {
	switch known := st.known(d); {
	case c.budget == accountBudget:
		st.Guesses.refund(accountRate)
	case c.budget == knownDeviceBudget && known != nil:
		known.Guesses.refund(knownDeviceRate)
	}
	if !c.alert {
		st.Failures.refund(accountAlertRate)
	}
}

// refill resets the budgets after a new PIN: earlier guesses are worthless now.
func (st *accountState) refill() {
	st.Guesses, st.Failures, st.Admission = 0, 0, admission{}
	for i := range st.Devices {
		st.Devices[i].Guesses = 0
	}
}

// loadState returns an account's state, decoded and as stored. The error is ErrNoSecret.
func (s *Service) loadState(ctx context.Context, person roster.PersonID) (st accountState, stored string, err error) {
	if person == "" {
		return st, "", ErrNoSecret
	}
	account, err := s.store.Account(ctx, person)
	if err != nil {
		return st, "", err
	}
	if account.State != "" {
		return st, account.State, json.Unmarshal([]byte(account.State), &st)
	}
	// An account of an earlier version: its sessions show which devices are known.
	sessions, err := s.store.Sessions(ctx, person)
	for _, r := range slices.Backward(sessions) {
		if r.Wipe != protocol.WipeAll {
			st.rememberDevice(deviceRef{ID: r.Device.ID}, r.Device.Shared)
		}
	}
	return st, "", err
}

// updateState changes an account's state atomically, by compare-and-swap: change may
// run several times. If it fails, nothing is stored and its error is returned.
// The error is ErrNoSecret if there is no such account.
func (s *Service) updateState(ctx context.Context, person roster.PersonID, change func(*accountState) error) error {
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
		if err := s.store.SwapState(ctx, person, old, string(next)); !errors.Is(err, ErrConflict) {
			return err
		}
	}
	return context.Cause(ctx)
}

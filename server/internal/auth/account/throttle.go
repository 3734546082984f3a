package account

import (
	"net"
	"net/netip"
	"sync"
	"time"

	"phonghop/shared/domain/roster"
)

// This file limits PIN guesses per device and per network, and keeps the counters in memory. The limits per account are
// stored in the database; see state.go. docs/admin/sign-in.md lists all limits.

// tokenBucketRate is the size of a token bucket and the time in which it regains one token.
type tokenBucketRate struct {
	burst    int
	interval time.Duration
}

// tokenBucket is a token bucket, stored as the time at which it is full again, in Unix milliseconds. The zero value is
// full.
type tokenBucket int64

// maxClockSkew is how far clocks may disagree before a bucket is reset.
const maxClockSkew = 5 * time.Minute

// timeUntilFull returns how long the bucket needs to become full.
func (b tokenBucket) timeUntilFull(r tokenBucketRate, now time.Time) time.Duration {
	debt := time.UnixMilli(int64(b)).Sub(now)
	if debt < 0 || debt > time.Duration(r.burst)*r.interval+maxClockSkew { // the latter: the clock was set back
		return 0
	}
	return debt
}

// timeUntilNextToken returns the time until the bucket has a token, 0 if it has one now.
func (b tokenBucket) timeUntilNextToken(r tokenBucketRate, now time.Time) time.Duration {
	return max(0, b.timeUntilFull(r, now)-time.Duration(r.burst-1)*r.interval)
}

// takeToken removes a token and reports whether there was one.
func (b *tokenBucket) takeToken(r tokenBucketRate, now time.Time) bool {
	if b.timeUntilNextToken(r, now) > 0 {
		return false
	}
	*b = tokenBucket(now.Add(b.timeUntilFull(r, now) + r.interval).UnixMilli())
	return true
}

// returnToken returns one token that was taken.
func (b *tokenBucket) returnToken(r tokenBucketRate) { *b -= tokenBucket(r.interval.Milliseconds()) }

// Rate limits per source (device or network), across all accounts.
var (
	// deviceGuessRate limits the PIN guesses from one device ID. An attacker can avoid this limit by changing the ID.
	// Its only purpose is to stop one device with a fixed ID from using up the guesses allowed for an IP address that
	// other devices share.
	deviceGuessRate = tokenBucketRate{15, time.Minute}
	// addressGuessRate limits the PIN guesses from one IPv4 address or one IPv6 /64 network. A whole room behind one
	// router may share such an address.
	addressGuessRate = tokenBucketRate{200, 10 * time.Second}
	// guessRatePerIPv6Prefix48 limits the PIN guesses from one IPv6 /48 network. One internet customer may own a whole
	// /48, and could otherwise avoid the limit per /64 by changing networks.
	guessRatePerIPv6Prefix48 = tokenBucketRate{400, 5 * time.Second}
)

// These constants set the exponential backoff after one device enters wrong PINs for one account.
const (
	attemptsBeforeBackoff = 5
	maxRetryAfter         = time.Minute
	backoffExpiry         = 24 * time.Hour
)

// maxRateLimiterEntries is the maximum number of entries in each map of the throttle type.
const maxRateLimiterEntries = 10_000

// signInAttempt is one try of a PIN.
type signInAttempt struct {
	person  roster.PersonID // "" if the id is not valid
	device  deviceIdentity
	address string // with or without port; "" for a signed-in caller, who can try one account only
	// external is true if the IdentityProvider checks the secret.
	external bool
}

type personAndDevice struct {
	person roster.PersonID
	device deviceIdentity
}

type signInFailureHistory struct {
	failures      int
	lastFailureAt time.Time
}

// signInRateLimiter limits sign-in attempts per device and per network. It is safe for concurrent use. Devices and
// networks have separate tables, so a flood of fake device IDs cannot evict the entry of a network.
type signInRateLimiter struct {
	mu              sync.Mutex
	backoffs        map[personAndDevice]signInFailureHistory
	bucketByDevice  map[deviceIdentity]tokenBucket
	bucketByNetwork map[netip.Prefix]tokenBucket

	bucketByUnknownAccount map[roster.PersonID]tokenBucket
}

func newSignInRateLimiter() *signInRateLimiter {
	return &signInRateLimiter{
		backoffs:               map[personAndDevice]signInFailureHistory{},
		bucketByDevice:         map[deviceIdentity]tokenBucket{},
		bucketByNetwork:        map[netip.Prefix]tokenBucket{},
		bucketByUnknownAccount: map[roster.PersonID]tokenBucket{},
	}
}

// checkRateLimits returns a *RateLimitError if the attempt must wait. It does not count the attempt.
func (t *signInRateLimiter) checkRateLimits(attempt signInAttempt, budget guessLimitKind, now time.Time) error {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.checkRateLimitsLocked(attempt, budget, now)
}

// countGuessAtUnknownAccount is like checkRateLimits, and also applies accountGuessRate to an account that does not
// exist. Otherwise the answer to the 16th guess would reveal whether it does.
func (t *signInRateLimiter) countGuessAtUnknownAccount(attempt signInAttempt, now time.Time) error {
	t.mu.Lock()
	defer t.mu.Unlock()

	if wait := t.bucketByUnknownAccount[attempt.person].timeUntilNextToken(accountGuessRate, now); wait > 0 {
		return newRateLimitError(wait, true)
	}

	err := t.checkRateLimitsLocked(attempt, accountGuessLimit, now)
	if err == nil && attempt.person != "" { // an invalid ID is known not to exist
		takeTokenFor(t.bucketByUnknownAccount, attempt.person, accountGuessRate, now)
	}

	return err
}

func (t *signInRateLimiter) checkRateLimitsLocked(attempt signInAttempt, budget guessLimitKind, now time.Time) error {
	if budget == admissionBudget {
		return nil
	}
	if wait := t.backoffs[personAndDevice{attempt.person, attempt.device}].remainingWait(now); wait > 0 {
		return newRateLimitError(wait, false)
	}
	if !attempt.isLimitedByDeviceAndAddress(budget) {
		return nil
	}

	for network, r := range networkRateLimitsForAddress(attempt.address) {
		if wait := t.bucketByNetwork[network].timeUntilNextToken(r, now); wait > 0 {
			return newRateLimitError(wait, true)
		}
	}

	if wait := t.bucketByDevice[attempt.device].timeUntilNextToken(deviceGuessRate, now); wait > 0 {
		return newRateLimitError(wait, true)
	}

	return nil
}

// isLimitedByDeviceAndAddress reports whether the limits per device and per address apply. They do not apply to a
// device that has signed in before or has entered an admission code, so that an attacker behind the same router cannot
// block that device.
func (a signInAttempt) isLimitedByDeviceAndAddress(budget guessLimitKind) bool {
	return budget == accountGuessLimit && a.address != ""
}

// countFailedGuess counts the attempt as a failure. It returns a *RateLimitError instead if a rate limit allows no more
// attempts now.
func (t *signInRateLimiter) countFailedGuess(attempt signInAttempt, budget guessLimitKind, now time.Time) error {
	t.mu.Lock()
	defer t.mu.Unlock()

	if err := t.checkRateLimitsLocked(attempt, budget, now); err != nil {
		return err
	}

	key := personAndDevice{attempt.person, attempt.device}
	b := t.backoffs[key]
	if now.Sub(b.lastFailureAt) > backoffExpiry {
		b.failures = 0
	}

	putInBoundedMap(t.backoffs, key, signInFailureHistory{b.failures + 1, now}, func(b signInFailureHistory) int64 {
		return b.lastFailureAt.UnixMilli()
	})

	if attempt.isLimitedByDeviceAndAddress(budget) {
		takeTokenFor(t.bucketByDevice, attempt.device, deviceGuessRate, now)
		for network, r := range networkRateLimitsForAddress(attempt.address) {
			takeTokenFor(t.bucketByNetwork, network, r, now)
		}
	}

	return nil
}

// undoFailedGuess stops counting an attempt as a failure, because its PIN was right. It also ends the backoff of that
// device for that account. Other failures stay counted.
func (t *signInRateLimiter) undoFailedGuess(attempt signInAttempt, budget guessLimitKind) {
	t.mu.Lock()
	defer t.mu.Unlock()

	delete(t.backoffs, personAndDevice{attempt.person, attempt.device})
	if attempt.isLimitedByDeviceAndAddress(budget) {
		refundTokenFor(t.bucketByDevice, attempt.device, deviceGuessRate)
		for network, r := range networkRateLimitsForAddress(attempt.address) {
			refundTokenFor(t.bucketByNetwork, network, r)
		}
	}
}

// clearBackoffs removes the waiting time that wrong PINs for this person's account have imposed on any device.
func (t *signInRateLimiter) clearBackoffs(person roster.PersonID) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for key := range t.backoffs {
		if key.person == person {
			delete(t.backoffs, key)
		}
	}
}

// remainingWait returns how much longer the device must wait before its next attempt. The full delay is 1 s after
// attemptsBeforeBackoff failures, and doubles with each further failure. The result is 0 if the clock was set back.
func (b signInFailureHistory) remainingWait(now time.Time) time.Duration {
	if b.failures < attemptsBeforeBackoff || b.lastFailureAt.Sub(now) > maxRetryAfter {
		return 0
	}
	delay := min(time.Second<<min(b.failures-attemptsBeforeBackoff, 6), maxRetryAfter)
	return b.lastFailureAt.Add(delay).Sub(now)
}

func newRateLimitError(wait time.Duration, blocked bool) error {
	return &RateLimitError{RetryAfter: min(wait, maxRetryAfter), SharedLimitReached: blocked}
}

func takeTokenFor[K comparable](table map[K]tokenBucket, key K, r tokenBucketRate, now time.Time) {
	b := table[key]
	b.takeToken(r, now)
	putInBoundedMap(table, key, b, func(b tokenBucket) int64 { return int64(b) })
}

func refundTokenFor[K comparable](table map[K]tokenBucket, key K, r tokenBucketRate) {
	if b, ok := table[key]; ok {
		b.returnToken(r)
		table[key] = b
	}
}

// putInBoundedMap sets a map entry. If the map is full, it evicts the entry with the lowest weight. A flood of new
// keys therefore cannot evict the entry of a blocked client.
func putInBoundedMap[K comparable, V any](table map[K]V, key K, value V, weight func(V) int64) {
	if _, ok := table[key]; !ok && len(table) >= maxRateLimiterEntries {
		var lightest K
		lowest := int64(1<<63 - 1)
		for k, v := range table {
			if w := weight(v); w < lowest {
				lightest = k
				lowest = w
			}
		}
		delete(table, lightest)
	}

	table[key] = value
}

// networkRateLimitsForAddress returns a map from each network that contains the address to that network's rate limit.
// All strings that are not IP addresses are treated as one network, the zero prefix.
func networkRateLimitsForAddress(address string) map[netip.Prefix]tokenBucketRate {
	if host, _, err := net.SplitHostPort(address); err == nil {
		address = host
	}

	ip, err := netip.ParseAddr(address)
	if err != nil {
		return map[netip.Prefix]tokenBucketRate{{}: addressGuessRate}
	}

	ip = ip.Unmap().WithZone("")
	if ip.Is4() {
		return map[netip.Prefix]tokenBucketRate{netip.PrefixFrom(ip, 32): addressGuessRate}
	}

	return map[netip.Prefix]tokenBucketRate{
		netip.PrefixFrom(ip, 64).Masked(): addressGuessRate,
		netip.PrefixFrom(ip, 48).Masked(): guessRatePerIPv6Prefix48,
	}
}

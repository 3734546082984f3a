package account

import (
	"net"
	"net/netip"
	"sync"
	"time"

	"phonghop/shared/domain/roster"
)

// This file limits guesses per source, in memory. The limits per account are
// durable; see state.go. docs/admin/sign-in.md lists all of them.

// rate is the size of a token bucket and the time in which it regains one token.
type rate struct {
	burst    int
	interval time.Duration
}

// tokenBucket is a token bucket, stored as the time at which it is full again, in Unix milliseconds. The zero value is
// full.
type tokenBucket int64

// clockSlack is how far clocks may disagree before a bucket is reset.
const clockSlack = 5 * time.Minute

// timeUntilFull returns how long the bucket needs to become full.
func (b tokenBucket) timeUntilFull(r rate, now time.Time) time.Duration {
	debt := time.UnixMilli(int64(b)).Sub(now)
	if debt < 0 || debt > time.Duration(r.burst)*r.interval+clockSlack { // the latter: the clock was set back
		return 0
	}
	return debt
}

// waitForToken returns the time until the bucket has a token, 0 if it has one now.
func (b tokenBucket) waitForToken(r rate, now time.Time) time.Duration {
	return max(0, b.timeUntilFull(r, now)-time.Duration(r.burst-1)*r.interval)
}

// takeToken removes a token and reports whether there was one.
func (b *tokenBucket) takeToken(r rate, now time.Time) bool {
	if b.waitForToken(r, now) > 0 {
		return false
	}
	*b = tokenBucket(now.Add(b.timeUntilFull(r, now) + r.interval).UnixMilli())
	return true
}

// refund returns one token that was taken.
func (b *tokenBucket) refund(r rate) { *b -= tokenBucket(r.interval.Milliseconds()) }

// Rate limits per source (device or network), across all accounts.
var (
	// An attacker can change the device ID. This limit only stops a device with a fixed
	// ID from using up the budget of the address that it shares with others.
	deviceRate = rate{15, time.Minute}
	// addressRate applies to an IPv4 address or IPv6 /64, which may be a whole room behind one router.
	addressRate = rate{200, 10 * time.Second}
	// siteRate applies to an IPv6 /48, because one subscriber may own all its /64 networks.
	siteRate = rate{400, 5 * time.Second}
)

// Exponential backoff of one device at one account.
const (
	attemptsBeforeBackoff = 5
	maxRetryAfter         = time.Minute
	backoffExpiry         = 24 * time.Hour
)

// maxThrottleEntries bounds each table of the throttle.
const maxThrottleEntries = 10_000

// signInAttempt is one try of a PIN.
type signInAttempt struct {
	person  roster.PersonID // "" if the id is not valid
	device  deviceRef
	address string // with or without port; "" for a signed-in caller, who can try one account only
}

type backoffKey struct {
	person roster.PersonID
	device deviceRef
}

type backoff struct {
	failures      int
	lastFailureAt time.Time
}

// throttle limits attempts per source. It is safe for concurrent use. Devices
// and networks have separate tables, so invented device ids evict no address.
type throttle struct {
	mu       sync.Mutex
	backoffs map[backoffKey]backoff
	devices  map[deviceRef]tokenBucket
	networks map[netip.Prefix]tokenBucket
}

func newThrottle() *throttle {
	return &throttle{backoffs: map[backoffKey]backoff{}, devices: map[deviceRef]tokenBucket{}, networks: map[netip.Prefix]tokenBucket{}}
}

// check returns a *RateLimitError if the attempt must wait. It charges nothing.
func (t *throttle) check(attempt signInAttempt, budget budgetKind, now time.Time) error {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.checkLocked(attempt, budget, now)
}

func (t *throttle) checkLocked(attempt signInAttempt, budget budgetKind, now time.Time) error {
	if budget == admissionBudget {
		return nil
	}
	if wait := t.backoffs[backoffKey{attempt.person, attempt.device}].remainingWait(now); wait > 0 {
		return newRateLimitError(wait, false)
	}
	if !attempt.limitedBySource(budget) {
		return nil
	}
	for network, r := range networksOf(attempt.address) {
		if wait := t.networks[network].waitForToken(r, now); wait > 0 {
			return newRateLimitError(wait, true)
		}
	}
	if wait := t.devices[attempt.device].waitForToken(deviceRate, now); wait > 0 {
		return newRateLimitError(wait, true)
	}
	return nil
}

// limitedBySource is false for known and admitted devices, so that an attacker
// behind the same router cannot block them.
func (a signInAttempt) limitedBySource(budget budgetKind) bool {
	return budget == accountBudget && a.address != ""
}

// charge counts the attempt as a failure, or returns a *RateLimitError.
func (t *throttle) charge(attempt signInAttempt, budget budgetKind, now time.Time) error {
	t.mu.Lock()
	defer t.mu.Unlock()
	if err := t.checkLocked(attempt, budget, now); err != nil {
		return err
	}
	key := backoffKey{attempt.person, attempt.device}
	b := t.backoffs[key]
	if now.Sub(b.lastFailureAt) > backoffExpiry {
		b.failures = 0
	}
	putBounded(t.backoffs, key, backoff{b.failures + 1, now}, func(b backoff) int64 { return b.lastFailureAt.UnixMilli() })
	if attempt.limitedBySource(budget) {
		takeTokenFor(t.devices, attempt.device, deviceRate, now)
		for network, r := range networksOf(attempt.address) {
			takeTokenFor(t.networks, network, r, now)
		}
	}
	return nil
}

// refund undoes the charge of an attempt that had the right PIN, and ends the
// backoff of that device at that account. Other failures stay counted.
func (t *throttle) refund(attempt signInAttempt, budget budgetKind) {
	t.mu.Lock()
	defer t.mu.Unlock()
	delete(t.backoffs, backoffKey{attempt.person, attempt.device})
	if attempt.limitedBySource(budget) {
		refundTokenFor(t.devices, attempt.device, deviceRate)
		for network, r := range networksOf(attempt.address) {
			refundTokenFor(t.networks, network, r)
		}
	}
}

// clearBackoffs ends the backoff of all devices at an account.
func (t *throttle) clearBackoffs(person roster.PersonID) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for key := range t.backoffs {
		if key.person == person {
			delete(t.backoffs, key)
		}
	}
}

// remainingWait returns the rest of the delay: 1 s after attemptsBeforeBackoff failures, then doubling. It is 0 if the
// clock was set back.
func (b backoff) remainingWait(now time.Time) time.Duration {
	if b.failures < attemptsBeforeBackoff || b.lastFailureAt.Sub(now) > maxRetryAfter {
		return 0
	}
	delay := min(time.Second<<min(b.failures-attemptsBeforeBackoff, 6), maxRetryAfter)
	return b.lastFailureAt.Add(delay).Sub(now)
}

func newRateLimitError(wait time.Duration, blocked bool) error {
	return &RateLimitError{RetryAfter: min(wait, maxRetryAfter), SharedLimitReached: blocked}
}

func takeTokenFor[K comparable](table map[K]tokenBucket, key K, r rate, now time.Time) {
	b := table[key]
	b.takeToken(r, now)
	putBounded(table, key, b, func(b tokenBucket) int64 { return int64(b) })
}

func refundTokenFor[K comparable](table map[K]tokenBucket, key K, r rate) {
	if b, ok := table[key]; ok {
		b.refund(r)
		table[key] = b
	}
}

// putBounded sets an entry. If the table is full it evicts the entry of the
// lowest weight, so a flood of new keys does not free an exhausted bucket.
func putBounded[K comparable, V any](table map[K]V, key K, value V, weight func(V) int64) {
	if _, ok := table[key]; !ok && len(table) >= maxThrottleEntries {
		var lightest K
		lowest := int64(1<<63 - 1)
		for k, v := range table {
			if w := weight(v); w < lowest {
				lightest, lowest = k, w
			}
		}
		delete(table, lightest)
	}
	table[key] = value
}

// networksOf returns the networks that an address is charged to. Everything
// that is not an IP address shares the zero prefix.
func networksOf(address string) map[netip.Prefix]rate {
	if host, _, err := net.SplitHostPort(address); err == nil {
		address = host
	}
	ip, err := netip.ParseAddr(address)
	if err != nil {
		return map[netip.Prefix]rate{{}: addressRate}
	}
	if ip = ip.Unmap().WithZone(""); ip.Is4() {
		return map[netip.Prefix]rate{netip.PrefixFrom(ip, 32): addressRate}
	}
	return map[netip.Prefix]rate{netip.PrefixFrom(ip, 64).Masked(): addressRate, netip.PrefixFrom(ip, 48).Masked(): siteRate}
}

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

// bucket is a token bucket, stored as the time at which it is full again, in
// Unix milliseconds. The zero value is full.
type bucket int64

// clockSlack is how far clocks may disagree before a bucket is reset.
const clockSlack = 5 * time.Minute

// debt returns how long the bucket needs to become full.
func (b bucket) debt(r rate, now time.Time) time.Duration {
	debt := time.UnixMilli(int64(b)).Sub(now)
	if debt < 0 || debt > time.Duration(r.burst)*r.interval+clockSlack { // the latter: the clock was set back
		return 0
	}
	return debt
}

// wait returns the time until the bucket has a token, 0 if it has one now.
func (b bucket) wait(r rate, now time.Time) time.Duration {
	return max(0, b.debt(r, now)-time.Duration(r.burst-1)*r.interval)
}

// take removes a token and reports whether there was one.
func (b *bucket) take(r rate, now time.Time) bool {
	if b.wait(r, now) > 0 {
		return false
	}
	*b = bucket(now.Add(b.debt(r, now) + r.interval).UnixMilli())
	return true
}

// refund returns one token that was taken.
func (b *bucket) refund(r rate) { *b -= bucket(r.interval.Milliseconds()) }

// Limits of a source across all accounts.
var (
	// An attacker can change the device ID. This limit only stops a device with a fixed
	// ID from using up the budget of the address that it shares with others.
	deviceRate = rate{15, time.Minute}
	// An IPv4 address or IPv6 /64, which may be a whole room behind one router.
	addressRate = rate{200, 10 * time.Second}
	// An IPv6 /48, because one subscriber may own all its /64 networks.
	siteRate = rate{400, 5 * time.Second}
)

// Exponential backoff of one device at one account.
const (
	freeAttempts  = 5
	maxRetryAfter = time.Minute
	backoffExpiry = 24 * time.Hour
)

// maxThrottleEntries bounds each table of the throttle.
const maxThrottleEntries = 10_000

// attempt is one try of a PIN.
type attempt struct {
	person  roster.PersonID // "" if the id is not valid
	device  deviceRef
	address string // with or without port; "" for a signed-in caller, who can try one account only
}

type backoffKey struct {
	person roster.PersonID
	device deviceRef
}

type backoff struct {
	failures int
	last     time.Time
}

// throttle limits attempts per source. It is safe for concurrent use. Devices
// and networks have separate tables, so invented device ids evict no address.
type throttle struct {
	mu       sync.Mutex
	backoffs map[backoffKey]backoff
	devices  map[deviceRef]bucket
	networks map[netip.Prefix]bucket
}

func newThrottle() *throttle {
	return &throttle{backoffs: map[backoffKey]backoff{}, devices: map[deviceRef]bucket{}, networks: map[netip.Prefix]bucket{}}
}

// check returns a *RateLimitError if the attempt must wait. It charges nothing.
func (t *throttle) check(a attempt, payer budget, now time.Time) error {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.checkLocked(a, payer, now)
}

func (t *throttle) checkLocked(a attempt, payer budget, now time.Time) error {
	if payer == admissionBudget {
		return nil
	}
	if wait := t.backoffs[backoffKey{a.person, a.device}].wait(now); wait > 0 {
		return newRateLimitError(wait, false)
	}
	if !a.limitedBySource(payer) {
		return nil
	}
	for network, r := range networksOf(a.address) {
		if wait := t.networks[network].wait(r, now); wait > 0 {
			return newRateLimitError(wait, true)
		}
	}
	if wait := t.devices[a.device].wait(deviceRate, now); wait > 0 {
		return newRateLimitError(wait, true)
	}
	return nil
}

// limitedBySource is false for known and admitted devices, so that an attacker
// behind the same router cannot block them.
func (a attempt) limitedBySource(payer budget) bool { return payer == accountBudget && a.address != "" }

// charge counts the attempt as a failure, or returns a *RateLimitError.
func (t *throttle) charge(a attempt, payer budget, now time.Time) error {
	t.mu.Lock()
	defer t.mu.Unlock()
	if err := t.checkLocked(a, payer, now); err != nil {
		return err
	}
	key := backoffKey{a.person, a.device}
	b := t.backoffs[key]
	if now.Sub(b.last) > backoffExpiry {
		b.failures = 0
	}
	putBounded(t.backoffs, key, backoff{b.failures + 1, now}, func(b backoff) int64 { return b.last.UnixMilli() })
	if a.limitedBySource(payer) {
		takeFrom(t.devices, a.device, deviceRate, now)
		for network, r := range networksOf(a.address) {
			takeFrom(t.networks, network, r, now)
		}
	}
	return nil
}

// refund undoes the charge of an attempt that had the right PIN, and ends the
// backoff of that device at that account. Other failures stay counted.
func (t *throttle) refund(a attempt, payer budget) {
	t.mu.Lock()
	defer t.mu.Unlock()
	delete(t.backoffs, backoffKey{a.person, a.device})
	if a.limitedBySource(payer) {
		refundTo(t.devices, a.device, deviceRate)
		for network, r := range networksOf(a.address) {
			refundTo(t.networks, network, r)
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

// wait returns the rest of the delay: 1 s after freeAttempts failures, then
// doubling. It is 0 if the clock was set back.
func (b backoff) wait(now time.Time) time.Duration {
	if b.failures < freeAttempts || b.last.Sub(now) > maxRetryAfter {
		return 0
	}
	delay := min(time.Second<<min(b.failures-freeAttempts, 6), maxRetryAfter)
	return b.last.Add(delay).Sub(now)
}

func newRateLimitError(wait time.Duration, blocked bool) error {
	return &RateLimitError{RetryAfter: min(wait, maxRetryAfter), Blocked: blocked}
}

func takeFrom[K comparable](table map[K]bucket, key K, r rate, now time.Time) {
	b := table[key]
	b.take(r, now)
	putBounded(table, key, b, func(b bucket) int64 { return int64(b) })
}

func refundTo[K comparable](table map[K]bucket, key K, r rate) {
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

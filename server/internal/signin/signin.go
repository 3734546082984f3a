// Package signin is the audit log of sign-ins, refusals and changes to
// credentials, for the room's secretaries. It never stores a PIN or an address,
// only the kind of address.
//
// Lines are dropped by age only, so nobody can push one out. To bound the size
// instead, frequent lines are aggregated into one line with a count.
package signin

import (
	"context"
	"net/netip"
	"sync"
	"time"

	"phonghop/shared/protocol"
)

// KeptFor is the retention period: the lines are personal data.
const KeptFor = 365 * 24 * time.Hour

// Query selects lines. Zero fields match all.
type Query struct {
	Person      string
	Refused     bool // only refusals
	From, Until time.Time
	Before      int64 // only lines with smaller ids: the next page
	Most        int
}

// Store holds the lines in a hash chain.
type Store interface {
	// Add durably appends lines, assigns their ids, and drops lines that are
	// older than KeptFor.
	Add(ctx context.Context, lines ...protocol.SignInRecord) error
	// Find returns lines, the newest first.
	Find(ctx context.Context, q Query) ([]protocol.SignInRecord, error)
	// Head returns the hash of the newest line, "" if there is none.
	Head(ctx context.Context) (string, error)
}

const (
	window = time.Hour // of aggregation
	// linesPerWindow is how many lines of one kind and person are written singly.
	linesPerWindow = 30
	// maxGroups is the number of groups above which refusals are no longer
	// grouped by network, because an attacker can have any number of those.
	maxGroups = 200
)

// Log writes and reads the lines. It is safe for concurrent use.
type Log struct {
	store Store
	now   func() time.Time

	mu     sync.Mutex
	groups map[groupKey]*group
}

type groupKey struct {
	what, person, code string
	from               netip.Prefix
}

// group counts similar lines within one window.
type group struct {
	until   time.Time
	seen    int
	pending protocol.SignInRecord // the latest line not yet written; Times counts them
}

// New returns a Log.
func New(store Store, now func() time.Time) *Log {
	return &Log{store: store, now: now, groups: map[groupKey]*group{}}
}

// Note writes a line that is not a refusal; from is the client's address. A
// secretary's action (By is set) is always written at once. Other lines are
// too, up to 30 an hour of one kind and person; the rest become one line.
func (l *Log) Note(ctx context.Context, line protocol.SignInRecord, from string) error {
	line.At, line.From = l.at(), kindOf(addressOf(from))
	if line.By != "" {
		return l.store.Add(ctx, line)
	}
	return l.aggregate(ctx, groupKey{what: line.What, person: line.Person}, line, linesPerWindow)
}

// Refused writes a refusal. The first is written at once; further ones for the
// same person from the same network within an hour become one line.
func (l *Log) Refused(ctx context.Context, line protocol.SignInRecord, from string) error {
	address := addressOf(from)
	line.What, line.At, line.From, line.Times = protocol.SignInRefused, l.at(), kindOf(address), 1
	return l.aggregate(ctx, groupKey{line.What, line.Person, line.Code, network(address)}, line, 1)
}

// aggregate writes the line if it is among the first of its group, and counts
// it otherwise. It also writes the counts of expired groups.
func (l *Log) aggregate(ctx context.Context, key groupKey, line protocol.SignInRecord, singly int) error {
	l.mu.Lock()
	due := l.expire(line.At)
	if l.groups[key] == nil && len(l.groups) >= maxGroups {
		key.from = netip.Prefix{}
	}
	g := l.groups[key]
	if g == nil {
		g = &group{until: line.At.Add(window)}
		l.groups[key] = g
	}
	if g.seen++; g.seen <= singly {
		due = append(due, line)
	} else {
		line.Times = g.pending.Times + 1
		g.pending = line
	}
	l.mu.Unlock()
	if len(due) == 0 {
		return nil
	}
	return l.store.Add(ctx, due...)
}

// Find returns lines, the newest first, including the pending counts.
func (l *Log) Find(ctx context.Context, q Query) ([]protocol.SignInRecord, error) {
	if err := l.Flush(ctx); err != nil {
		return nil, err
	}
	return l.store.Find(ctx, q)
}

// Head returns the hash of the newest line, "" if there is none.
func (l *Log) Head(ctx context.Context) (string, error) { return l.store.Head(ctx) }

// Flush writes the pending counts.
func (l *Log) Flush(ctx context.Context) error {
	l.mu.Lock()
	var counted []protocol.SignInRecord
	for _, g := range l.groups {
		if g.pending.Times > 0 {
			counted = append(counted, g.pending)
			g.pending = protocol.SignInRecord{}
		}
	}
	l.mu.Unlock()
	if len(counted) == 0 {
		return nil
	}
	return l.store.Add(ctx, counted...)
}

// expire removes the groups whose window is over and returns their pending
// lines. The caller holds the lock.
func (l *Log) expire(now time.Time) (lines []protocol.SignInRecord) {
	for key, g := range l.groups {
		if !now.Before(g.until) || g.until.Sub(now) > 2*window { // the latter: the clock was set back
			if g.pending.Times > 0 {
				lines = append(lines, g.pending)
			}
			delete(l.groups, key)
		}
	}
	return lines
}

func (l *Log) at() time.Time { return l.now().UTC().Truncate(time.Millisecond) }

func addressOf(from string) netip.Addr {
	if p, err := netip.ParseAddrPort(from); err == nil {
		return p.Addr().Unmap().WithZone("")
	}
	a, err := netip.ParseAddr(from)
	if err != nil {
		return netip.Addr{}
	}
	return a.Unmap().WithZone("")
}

// network returns the IPv4 address or the IPv6 /64 as a prefix.
func network(a netip.Addr) netip.Prefix {
	bits := a.BitLen()
	if a.Is6() {
		bits = 64
	}
	p, _ := a.Prefix(bits) // the zero prefix for an invalid address
	return p
}

func kindOf(a netip.Addr) string {
	switch {
	case !a.IsValid():
		return ""
	case a.IsLoopback():
		return protocol.FromServer
	case a.IsPrivate(), a.IsLinkLocalUnicast():
		return protocol.FromNetwork
	}
	return protocol.FromOutside
}

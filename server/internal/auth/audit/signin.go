package audit

import (
	"context"
	"net/netip"
	"time"

	"phonghop/shared/protocol"
)

const (
	aggregationWindow = time.Hour // of aggregation
	// maxIndividualEntriesPerTimeWindow is how many entries of one kind for one person are written individually in one
	// time window. Further entries are combined into one entry with a count.
	maxIndividualEntriesPerTimeWindow = 30
	// maxAggregationGroups limits the groups of similar entries that are counted in memory. Above it, refused sign-ins
	// are no longer grouped by network, because an attacker can use any number of networks.
	maxAggregationGroups = 200
)

type similarEntryKey struct {
	kind, person, code string
	network            netip.Prefix
}

// similarEntryCounter counts similar entries within one window.
type similarEntryCounter struct {
	windowEnd      time.Time
	entryCount     int
	unwrittenEntry protocol.SignInRecord // the latest unwritten entry; Times holds the count
}

// RecordSignIn writes a sign-in record other than a refusal; remoteAddr is the client's address. A secretary's action (By is
// set) is always written immediately. For other entries, the first 30 per hour, kind and person are written
// immediately, and the rest are aggregated into one entry.
func (l *Log) RecordSignIn(ctx context.Context, entry protocol.SignInRecord, remoteAddr string) error {
	SourceOf(ctx).recorded.Store(true)
	entry.At = l.timestamp()
	setAddress(&entry, parseAddress(remoteAddr))

	if entry.What == protocol.PINGuessingDetected {
		entry.Category = protocol.AuditGuessing
	}
	if entry.By != "" {
		return l.store.Add(ctx, entry)
	}

	return l.writeOrAggregate(ctx, similarEntryKey{kind: entry.What, person: entry.Person}, entry, maxIndividualEntriesPerTimeWindow)
}

// RecordRefusal writes a refused sign-in. The first is written at once; further ones for the same person and network
// within an hour are aggregated into one entry.
func (l *Log) RecordRefusal(ctx context.Context, entry protocol.SignInRecord, remoteAddr string) error {
	address := parseAddress(remoteAddr)
	entry.What = protocol.SignInRefused
	entry.At = l.timestamp()
	entry.Times = 1
	setAddress(&entry, address)
	return l.writeOrAggregate(ctx, similarEntryKey{
		kind:    entry.What,
		person:  entry.Person,
		code:    entry.Code,
		network: networkPrefixOf(address),
	}, entry, 1)
}

// writeOrAggregate writes the entry if its group of similar entries has had only a few entries in the current time
// window. Otherwise it only increments the group's count. It also writes the counts of the groups whose window has
// ended.
func (l *Log) writeOrAggregate(ctx context.Context, key similarEntryKey, entry protocol.SignInRecord, maxIndividual int) error {
	l.mu.Lock()
	toWrite := l.removeExpiredGroups(entry.At)
	if l.groups[key] == nil && len(l.groups) >= maxAggregationGroups {
		key.network = netip.Prefix{}
	}

	g := l.groups[key]
	if g == nil {
		g = &similarEntryCounter{windowEnd: entry.At.Add(aggregationWindow)}
		l.groups[key] = g
	}

	g.entryCount++
	if g.entryCount <= maxIndividual {
		toWrite = append(toWrite, entry)
	} else {
		entry.Times = g.unwrittenEntry.Times + 1
		g.unwrittenEntry = entry
	}
	l.mu.Unlock()

	if len(toWrite) == 0 {
		return nil
	}

	return l.store.Add(ctx, toWrite...)
}

// writeAggregatedCounts writes the aggregated entries that so far exist only as counts in memory.
func (l *Log) writeAggregatedCounts(ctx context.Context) error {
	l.mu.Lock()
	var counted []protocol.SignInRecord
	for _, g := range l.groups {
		if g.unwrittenEntry.Times > 0 {
			counted = append(counted, g.unwrittenEntry)
			g.unwrittenEntry = protocol.SignInRecord{}
		}
	}
	l.mu.Unlock()

	if len(counted) == 0 {
		return nil
	}

	return l.store.Add(ctx, counted...)
}

// removeExpiredGroups removes the groups whose window has ended and returns their pending entries. The caller must
// hold l.mu.
func (l *Log) removeExpiredGroups(now time.Time) (entries []protocol.SignInRecord) {
	for key, g := range l.groups {
		if !now.Before(g.windowEnd) || g.windowEnd.Sub(now) > 2*aggregationWindow { // the latter: the clock was set back
			if g.unwrittenEntry.Times > 0 {
				entries = append(entries, g.unwrittenEntry)
			}
			delete(l.groups, key)
		}
	}

	return entries
}

func setAddress(r *protocol.AuditRecord, a netip.Addr) {
	if a.IsValid() {
		r.Address, r.From = a.String(), addressKind(a)
	}
}

func parseAddress(remoteAddr string) netip.Addr {
	if p, err := netip.ParseAddrPort(remoteAddr); err == nil {
		return p.Addr().Unmap().WithZone("")
	}
	a, err := netip.ParseAddr(remoteAddr)
	if err != nil {
		return netip.Addr{}
	}
	return a.Unmap().WithZone("")
}

// networkPrefixOf returns the IPv4 address or the IPv6 /64 as a prefix.
func networkPrefixOf(a netip.Addr) netip.Prefix {
	bits := a.BitLen()
	if a.Is6() {
		bits = 64
	}
	p, _ := a.Prefix(bits) // the zero prefix for an invalid address
	return p
}

func addressKind(a netip.Addr) string {
	switch {
	case a.IsLoopback():
		return protocol.SignInFromServer
	case a.IsPrivate(), a.IsLinkLocalUnicast():
		return protocol.SignInFromLocalNetwork
	}
	return protocol.SignInFromOutside
}

//go:build !js

package discovery

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"net"
	"runtime"
	"slices"
	"strings"
	"time"

	"github.com/grandcat/zeroconf"
)

const (
	// interfacePollInterval is how often the network interfaces are checked while a room is announced.
	interfacePollInterval = 5 * time.Second
	// nameConflictListenTime is how long a room listens for a name conflict after announcing itself.
	nameConflictListenTime = 2 * time.Second
)

// Advertise announces the room until ctx ends, then sends a goodbye and returns nil. It returns an error immediately
// if the service is invalid. Network errors are retried and passed to onError, which must not be nil, on this
// goroutine; consecutive identical errors are reported once. The room is announced again when the interfaces or their
// addresses change. It also answers one-shot queries (RFC 6762, 6.7) and queries for HostName.
//
// The instance name is the room's name. On a conflict, a prefix of the ID is appended, because zeroconf merges
// services with the same instance name.
//
// zeroconf repeats the announcement in a goroutine that ends by itself, up to 4 s after the call.
func Advertise(ctx context.Context, s Service, onError func(error)) error {
	s, err := s.normalize()
	if err != nil {
		return err
	}

	a := announcer{service: s, onError: onError}
	defer a.stopAnnouncing()

	tick := time.NewTicker(interfacePollInterval)
	defer tick.Stop()

	for {
		a.refresh(ctx)
		select {
		case <-ctx.Done():
			return nil
		case <-tick.C:
		}
	}
}

// announcer holds the state of one Advertise call.
type announcer struct {
	service               Service
	onError               func(error)
	hasNameConflict       bool // another room has the same name
	server                *zeroconf.Server
	responder             *responder // runs while server does
	lastInterfacesSummary string     // the interfaces when server started
	lastError             string     // last reported error
}

// refresh updates the announcement to match the current interfaces.
func (a *announcer) refresh(ctx context.Context) {
	ifaces := multicastInterfaces()
	on := summarizeInterfaces(ifaces)
	if a.server != nil && on == a.lastInterfacesSummary {
		return
	}
	if !a.startAnnouncing(ifaces, on) || a.hasNameConflict {
		return
	}

	if a.detectNameConflict(ctx) {
		a.hasNameConflict = true
		a.startAnnouncing(ifaces, on)
	}
}

// startAnnouncing replaces the announcement and reports whether it succeeded.
func (a *announcer) startAnnouncing(ifaces []net.Interface, ifacesKey string) bool {
	a.stopAnnouncing()
	server, err := a.register(ifaces)
	if err != nil {
		if text := err.Error(); text != a.lastError {
			a.lastError = text
			a.onError(err)
		}
		return false
	}

	a.server = server
	a.lastInterfacesSummary = ifacesKey
	a.lastError = ""
	a.responder = startResponder(a.service, a.service.instanceName(a.hasNameConflict), ifaces)

	return true
}

func (a *announcer) stopAnnouncing() {
	if a.server != nil {
		a.responder.stop()
		a.server.Shutdown()
		a.server = nil
	}
}

// register registers the service with the zeroconf library. It normally passes no IP addresses, so zeroconf answers
// each query with the addresses of the interface that received the query. There are two exceptions, where it passes all
// addresses: on Windows, zeroconf cannot tell which interface received a query, and on loopback, zeroconf would omit
// the address.
func (a *announcer) register(ifaces []net.Interface) (*zeroconf.Server, error) {
	if len(ifaces) == 0 {
		return nil, errNoInterface
	}

	var ips []string
	if runtime.GOOS == "windows" || ifaces[0].Flags&net.FlagLoopback != 0 {
		ips = interfaceAddresses(ifaces)
	}

	instance := a.service.instanceName(a.hasNameConflict)
	server, err := zeroconf.RegisterProxy(escapeDNSName(instance), ServiceType, mdnsDomain, int(a.service.Port), HostName(a.service.ID)+".",
		ips, a.service.txtRecords(instance), ifaces)
	if err == nil {
		setTTL(server, recordTTLSeconds)
	}

	return server, err
}

// recordTTLSeconds is how many seconds other devices cache the room's mDNS announcement; zeroconf's default is 53
// minutes. Devices that search for rooms query again before this time expires.
const recordTTLSeconds = 120

// setTTL sets the TTL of the server's records. zeroconf is already announcing and reads the value without a lock, so
// the first probe, which nobody caches, may have the old one.
//
//go:norace
func setTTL(s *zeroconf.Server, seconds uint32) { s.TTL(seconds) }

// detectNameConflict listens for another room that uses the same instance name.
func (a *announcer) detectNameConflict(ctx context.Context) bool {
	ctx, cancel := context.WithTimeout(ctx, nameConflictListenTime)
	defer cancel()

	mine := a.service.instanceName(false)
	found := make(chan struct{}, 1)
	multicastSource(nameConflictListenTime)(ctx, func(other announcement) {
		if other.ID != a.service.ID && strings.EqualFold(other.instanceName(false), mine) {
			select {
			case found <- struct{}{}:
			default:
			}
			cancel()
		}
	}, func(error) {})

	return len(found) > 0
}

// HostName returns the room's mDNS host name in the local domain, without a trailing dot. The name is derived from the
// room's ID and not from the machine's host name. Cloned machines share a host name, so their rooms would otherwise
// resolve to a single machine (RFC 6762, 9).
func HostName(roomID string) string {
	sum := sha256.Sum256([]byte(roomID))
	return "phonghop-" + hex.EncodeToString(sum[:5]) + "." + mdnsDomain
}

// summarizeInterfaces returns a string that changes when the interfaces or their addresses do.
func summarizeInterfaces(ifaces []net.Interface) string {
	var parts []string
	for _, ifi := range ifaces {
		parts = append(parts, ifi.Name)
		parts = append(parts, interfaceAddresses([]net.Interface{ifi})...)
	}
	return strings.Join(parts, " ")
}

// interfaceAddresses returns the addresses of the interfaces in sorted order, without prefix length or zone.
func interfaceAddresses(ifaces []net.Interface) []string {
	var out []string
	for _, ifi := range ifaces {
		for _, p := range interfacePrefixes(ifi) {
			out = append(out, p.Addr().String())
		}
	}
	slices.Sort(out)
	return slices.Compact(out)
}

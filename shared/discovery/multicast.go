//go:build !js

package discovery

import (
	"context"
	"errors"
	"net"
	"net/netip"
	"sync"
	"time"

	"github.com/grandcat/zeroconf"
)

// queryListenOverlap is how long a query keeps listening after the next one starts, so that no announcement is missed.
const queryListenOverlap = 2 * time.Second

// errNoInterface means that there is no network to search.
var errNoInterface = errors.New("no active multicast network interface")

// multicastSource returns the source that listens for mDNS. It works around zeroconf's behaviour:
//   - It stops querying after the first answer, does not report changed addresses, and ends after 15 minutes. So the
//     query is repeated at short intervals from a new socket.
//   - A dual-stack resolver fails, and leaks a socket, if one IP version is missing. So each has its own resolver, and
//     one is enough.
//   - It keeps sending results after the context ends. So they are drained until it closes the channel, just before
//     its sockets close.
//   - It needs inbound multicast and a list of interfaces, and on Windows it sends on one interface only. So each round
//     also calls queryUnicast.
func multicastSource(interval time.Duration) announcementSource {
	return func(ctx context.Context, found func(announcement), report func(error)) {
		var rounds sync.WaitGroup
		defer rounds.Wait()
		for _, wait := range []time.Duration{time.Second, 3 * time.Second} {
			if !runQueryRound(ctx, &rounds, min(wait, interval), found, report) {
				return
			}
		}
		for runQueryRound(ctx, &rounds, interval, found, report) {
		}
	}
}

// runQueryRound sends an mDNS query and returns after the duration wait. Responses are still accepted in the background
// for a further queryListenOverlap. It returns false if ctx has ended.
func runQueryRound(ctx context.Context, rounds *sync.WaitGroup, wait time.Duration, onAdvert func(announcement), onError func(error)) bool {
	limited, cancel := context.WithTimeout(ctx, wait+queryListenOverlap)
	ifaces := multicastInterfaces()
	err4 := queryAndListen(limited, rounds, zeroconf.IPv4, ifaces, onAdvert)

	err6 := queryAndListen(limited, rounds, zeroconf.IPv6, ifaces, onAdvert)
	if err := queryUnicast(limited, rounds, ifaces, onAdvert); err != nil && err4 != nil && err6 != nil {
		onError(err)
	} else {
		onError(nil)
	}

	rounds.Go(func() {
		<-limited.Done()
		cancel()
	})
	timer := time.NewTimer(wait)
	defer timer.Stop()

	select {
	case <-ctx.Done():
		return false
	case <-timer.C:
		return true
	}
}

// queryAndListen queries over one IP version and reports responses until ctx ends.
func queryAndListen(
	ctx context.Context,
	rounds *sync.WaitGroup,
	ip zeroconf.IPType,
	ifaces []net.Interface,
	onAdvert func(announcement),
) error {
	if len(ifaces) == 0 {
		return errNoInterface
	}

	resolver, err := zeroconf.NewResolver(zeroconf.SelectIPTraffic(ip), zeroconf.SelectIfaces(ifaces))
	if err != nil {
		return err
	}

	entries := make(chan *zeroconf.ServiceEntry)
	rounds.Go(func() {
		for e := range entries {
			if a, ok := parseMDNSServiceEntry(e); ok {
				onAdvert(a)
			}
		}
	})

	// Even if Browse fails, zeroconf closes the entries channel and its sockets.
	return resolver.Browse(ctx, ServiceType, mdnsDomain, entries)
}

func parseMDNSServiceEntry(e *zeroconf.ServiceEntry) (announcement, bool) {
	s, ok := parseService(e.Instance, e.Text, e.Port)
	if !ok {
		return announcement{}, false
	}

	a := announcement{Service: s}
	for _, ips := range [][]net.IP{e.AddrIPv4, e.AddrIPv6} {
		for _, ip := range ips[:min(len(ips), maxAddrsPerRoom)] {
			if addr, ok := netip.AddrFromSlice(ip); ok {
				a.addrs = append(a.addrs, addr.Unmap())
			}
		}
	}

	return a, len(a.addrs) > 0
}

// multicastInterfaces returns the active network interfaces that support multicast. If there are none, it returns the
// loopback interface, so that clients on an offline machine still find a server on that machine.
func multicastInterfaces() []net.Interface {
	all, err := net.Interfaces()
	if err != nil {
		return nil
	}

	var out, loopback []net.Interface
	for _, ifi := range all {
		if ifi.Flags&net.FlagUp == 0 {
			continue
		}

		switch {
		case ifi.Flags&net.FlagLoopback != 0:
			loopback = append(loopback, ifi)
		case ifi.Flags&net.FlagMulticast != 0 && hasAddress(ifi):
			out = append(out, ifi)
		}
	}

	if len(out) == 0 {
		return loopback
	}

	return out
}

func hasAddress(ifi net.Interface) bool {
	addrs, err := ifi.Addrs()
	return err == nil && len(addrs) > 0
}

package confidential

import (
	"context"
	"fmt"
	"log/slog"
	"net"
	"net/netip"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"phonghop/server/internal/jobs"
	"phonghop/server/internal/store/kvstore"
	"phonghop/shared/protocol"
)

const (
	lanKey kvstore.Key[protocol.IndependentLAN] = "independent-lan"
	// lanCheckInterval is how often the network is checked while the mode is declared.
	lanCheckInterval = 30 * time.Second
)

// NetworkCheck returns the reasons why the host is not on an independent LAN, such as protocol.LANDefaultRoute.
type NetworkCheck func(context.Context) []string

// LAN holds the administrator's declaration that the server is on an independent LAN (mạng LAN độc lập), and the result
// of the latest check. It is safe for concurrent use.
type LAN struct {
	kv    kvstore.Store
	check NetworkCheck
	now   func() time.Time
	log   *slog.Logger

	mu     sync.Mutex // held while status is replaced
	status atomic.Pointer[protocol.IndependentLAN]
}

// OpenLAN loads the declaration. While the mode is declared, it checks the network at once; its Job must then repeat the
// check. A nil check means CheckHostNetwork.
func OpenLAN(ctx context.Context, kv kvstore.Store, check NetworkCheck, now func() time.Time, log *slog.Logger) (*LAN, error) {
	declaration, _, err := lanKey.Get(ctx, kv)
	if err != nil {
		return nil, fmt.Errorf("load the independent LAN declaration: %w", err)
	}
	if check == nil {
		check = CheckHostNetwork
	}

	l := &LAN{kv: kv, check: check, now: now, log: log}
	l.status.Store(&declaration)
	if declaration.Declared {
		l.Refresh(ctx)
	}

	return l, nil
}

// Job returns the job that checks the network while the mode is declared.
func (l *LAN) Job() jobs.Job {
	return jobs.Job{Name: "independent-lan", Delay: lanCheckInterval, Every: lanCheckInterval, Run: func(ctx context.Context) error {
		if l.status.Load().Declared {
			l.Refresh(ctx)
		}
		return nil
	}}
}

// IsActive reports whether the mode is declared and the latest check found no problem. It does not block.
func (l *LAN) IsActive() bool { return l.status.Load().IsActive() }

// Refresh checks the network now, which may take a few seconds, and returns the new status.
func (l *LAN) Refresh(ctx context.Context) protocol.IndependentLAN {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.checkAndPublish(ctx, *l.status.Load())
}

// Declare switches the mode on or off in the name of an administrator, and returns the new status.
func (l *LAN) Declare(ctx context.Context, declared bool, by string) (protocol.IndependentLAN, error) {
	l.mu.Lock()
	defer l.mu.Unlock()

	status := protocol.IndependentLAN{Declared: declared, By: by, At: l.now().UTC().Truncate(time.Second)}
	if err := lanKey.Put(ctx, l.kv, status, kvstore.Metadata{At: status.At}); err != nil {
		return status, fmt.Errorf("save the independent LAN declaration: %w", err)
	}

	return l.checkAndPublish(ctx, status), nil
}

func (l *LAN) checkAndPublish(ctx context.Context, status protocol.IndependentLAN) protocol.IndependentLAN {
	before := status.Problems
	// A cancelled check would find nothing, and so pass.
	status.Problems = l.check(context.WithoutCancel(ctx))
	status.Checked = l.now().UTC().Truncate(time.Second)

	if status.Declared && len(status.Problems) > 0 && !slices.Equal(before, status.Problems) {
		l.log.Warn("the network is not an independent LAN, so state secrets are refused", "problems", status.Problems)
	}

	l.status.Store(&status)
	return status
}

// CheckHostNetwork is the NetworkCheck for this host. It cannot see other devices, so it does not detect a tablet or a
// proxy that is also connected to another network.
func CheckHostNetwork(ctx context.Context) (problems []string) {
	ctx, cancel := context.WithTimeout(ctx, 2*time.Second)
	defer cancel()

	if hasRoute(ctx, "198.51.100.1:9") || hasRoute(ctx, "[2001:db8::1]:9") { // addresses for documentation, which no LAN has
		problems = append(problems, protocol.LANDefaultRoute)
	}
	if found, _ := net.DefaultResolver.LookupNetIP(ctx, "ip", "a.root-servers.net."); slices.ContainsFunc(found, isPublic) {
		problems = append(problems, protocol.LANNameServer)
	}

	networks, err := connectedNetworks()
	if err != nil {
		return append(problems, protocol.LANInterfaces)
	}

	return append(problems, checkInterfaces(networks)...)
}

// hasRoute reports whether the host has a route to an address. Connecting a UDP socket sends no packet.
func hasRoute(ctx context.Context, address string) bool {
	conn, err := new(net.Dialer).DialContext(ctx, "udp", address)
	if err == nil {
		_ = conn.Close() // nothing was written
	}
	return err == nil
}

func isPublic(a netip.Addr) bool { return a.IsGlobalUnicast() && !a.IsPrivate() }

// connectedNetworks returns the addresses of each interface that is connected.
func connectedNetworks() (networks [][]netip.Addr, err error) {
	interfaces, err := net.Interfaces()
	if err != nil {
		return nil, err
	}

	for _, i := range interfaces {
		if i.Flags&net.FlagRunning == 0 {
			continue
		}

		assigned, err := i.Addrs()
		if err != nil {
			return nil, err
		}

		var addresses []netip.Addr
		for _, a := range assigned {
			if prefix, err := netip.ParsePrefix(a.String()); err == nil {
				addresses = append(addresses, prefix.Addr())
			}
		}

		networks = append(networks, addresses)
	}

	return networks, nil
}

// checkInterfaces checks the addresses of each interface. It ignores loopback and link-local addresses.
func checkInterfaces(networks [][]netip.Addr) (problems []string) {
	networks = slices.DeleteFunc(networks, func(all []netip.Addr) bool { return !slices.ContainsFunc(all, netip.Addr.IsGlobalUnicast) })
	if len(networks) > 1 {
		problems = append(problems, protocol.LANInterfaces)
	}
	if slices.ContainsFunc(slices.Concat(networks...), isPublic) {
		problems = append(problems, protocol.LANPublicAddress)
	}
	return problems
}

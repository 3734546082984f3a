package postgres

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/netip"
	"slices"
	"strconv"
	"sync"
	"time"

	"github.com/jackc/pgx/v5/pgconn"
)

const (
	// probeInterval is the pause between two probes of a host.
	probeInterval = 250 * time.Millisecond
	// slowHostGracePeriod is how long the tracker waits at startup for the remaining hosts to answer after it has found
	// a primary. A host that answers later may have been promoted to replace the primary found first.
	slowHostGracePeriod = 500 * time.Millisecond
	// probeIdleTimeout is how long probing continues after the last connection has closed.
	probeIdleTimeout = 3 * time.Second
)

var (
	errNotPrimary = errors.New("not the current primary")
	errNoPrimary  = errors.New("no host is a current primary")
)

// primaryTracker finds the current primary among the hosts of a multi-host URL, and keeps all connections of the
// process on it. It is safe for concurrent use.
//
// Trying the hosts in order, as pgx and libpq do, is not enough. Every connection would first wait for a silent host.
// And a former primary that is cut off from its standbys still accepts connections, although no commit completes
// there. Each promotion starts a higher WAL timeline, so the highest timeline is the current one.
//
// Durability does not depend on this choice: only a replicated commit is acknowledged.
type primaryTracker struct {
	hosts []*pgconn.Config // one per host

	mu             sync.Mutex
	activeConns    int // open connections and running dials
	lastUse        time.Time
	round          *hostProbingPeriod // nil while no host is being probed
	currentPrimary *primaryHost       // nil if no primary is known
	walTimeline    uint64             // the highest seen since probing began
}

// hostProbingPeriod is one period in which the hosts are probed.
type hostProbingPeriod struct {
	stop                  context.CancelFunc
	firstResultsReady     context.Context // done once the first results are in
	markFirstResultsReady context.CancelFunc
	errByHostIndex        map[int]error // latest probe result, by host index
}

// primaryHost describes a database host during the time that it is the current primary.
type primaryHost struct {
	hostIndex    int             // index into tracker.hosts
	address      string          // as dialled: ip:port, or the path of a socket
	ctx          context.Context // done when it is replaced
	markReplaced context.CancelFunc
}

// primaryTrackerByURL maps each database URL to its *primaryTracker, so that all rooms share one set of probes.
var primaryTrackerByURL sync.Map

func isMultiHost(c *pgconn.Config) bool {
	return slices.ContainsFunc(c.Fallbacks, func(f *pgconn.FallbackConfig) bool { return f.Host != c.Host || f.Port != c.Port })
}

func primaryTrackerFor(url string, c *pgconn.Config) *primaryTracker {
	t := &primaryTracker{}
	var host *pgconn.Config
	for _, f := range append([]*pgconn.FallbackConfig{{Host: c.Host, Port: c.Port, TLSConfig: c.TLSConfig}}, c.Fallbacks...) {
		if host != nil && host.Host == f.Host && host.Port == f.Port { // sslmode=prefer lists a host twice
			host.Fallbacks = append(host.Fallbacks, f)
			continue
		}

		host = c.Copy()
		host.Host = f.Host
		host.Port = f.Port
		host.TLSConfig = f.TLSConfig
		host.Fallbacks = nil
		host.ValidateConnect = nil
		host.RuntimeParams["application_name"] = "phonghop probe"
		t.hosts = append(t.hosts, host)
	}

	shared, _ := primaryTrackerByURL.LoadOrStore(url, t)
	return shared.(*primaryTracker) //nolint:errcheck // the map holds nothing else
}

// dial is a pgconn.DialFunc that connects only to the current primary and refuses all other addresses. The returned
// connection is closed as soon as another host becomes the primary.
func (t *primaryTracker) dial(ctx context.Context, network, address string) (_ net.Conn, err error) {
	round, release := t.keepProbing(ctx)
	defer func() {
		if err != nil {
			release()
		}
	}()

	select {
	case <-round.firstResultsReady.Done():
	case <-ctx.Done():
		return nil, ctx.Err()
	}

	p, err := t.primaryAt(round, address)
	if err != nil {
		return nil, err
	}

	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	defer context.AfterFunc(p.ctx, cancel)()

	conn, err := dialer.DialContext(ctx, network, address)
	if err != nil && p.ctx.Err() != nil {
		return nil, errNotPrimary // the caller did not cancel
	} else if err != nil {
		return nil, err
	}

	stop := context.AfterFunc(p.ctx, func() { _ = conn.Close() }) // the connection's owner sees the error
	return &trackedConn{conn, func() {
		stop()
		release()
	}}, nil
}

type trackedConn struct {
	net.Conn
	release func()
}

// Close implements net.Conn.
func (c *trackedConn) Close() error {
	c.release()
	return c.Conn.Close()
}

func (t *primaryTracker) primaryAt(round *hostProbingPeriod, address string) (*primaryHost, error) {
	t.mu.Lock()
	defer t.mu.Unlock()

	if t.currentPrimary == nil {
		err := errNoPrimary
		for i := range t.hosts {
			err = errors.Join(err, round.errByHostIndex[i])
		}
		return nil, err
	}

	if !sameAddress(t.currentPrimary.address, address) {
		return nil, errNotPrimary
	}

	return t.currentPrimary, nil
}

// sameAddress reports whether two addresses are equal. Different spellings of one IPv6 address are equal.
func sameAddress(a, b string) bool {
	if parsed, err := netip.ParseAddrPort(b); err == nil {
		b = netip.AddrPortFrom(parsed.Addr().Unmap(), parsed.Port()).String()
	}
	return a == b
}

// keepProbing keeps the probes running until release is called. It is safe to call release more than once.
func (t *primaryTracker) keepProbing(ctx context.Context) (round *hostProbingPeriod, release func()) {
	t.mu.Lock()
	defer t.mu.Unlock()

	t.activeConns++
	if t.round == nil {
		round := &hostProbingPeriod{errByHostIndex: map[int]error{}}
		ctx, round.stop = context.WithCancel(context.WithoutCancel(ctx))
		round.firstResultsReady, round.markFirstResultsReady = context.WithCancel(ctx)
		t.round = round
		t.walTimeline = 0
		for i := range t.hosts {
			go t.probeHostRepeatedly(ctx, round, i)
		}
	}

	return t.round, sync.OnceFunc(func() {
		t.mu.Lock()
		defer t.mu.Unlock()
		t.activeConns--
		t.lastUse = time.Now()
	})
}

// probeHostRepeatedly probes one host until the round ends.
func (t *primaryTracker) probeHostRepeatedly(ctx context.Context, round *hostProbingPeriod, host int) {
	p := hostProber{config: t.hosts[host]}
	defer p.close(ctx)

	for ctx.Err() == nil {
		timeline, err := p.probe(ctx)
		t.recordProbeResult(round, host, p.address, timeline, err)
		select {
		case <-ctx.Done():
		case <-time.After(probeInterval):
		}
	}
}

// recordProbeResult records the result of a probe. A failed probe does not close the connections to the primary,
// because the host may only be slow and the connections have their own timeouts.
func (t *primaryTracker) recordProbeResult(round *hostProbingPeriod, host int, address string, timeline uint64, err error) {
	t.mu.Lock()
	defer t.mu.Unlock()

	if t.round != round {
		return
	}

	if t.activeConns == 0 && time.Since(t.lastUse) > probeIdleTimeout {
		round.stop()
		t.round = nil
		t.setPrimary(-1, "")
		return
	}

	isCurrent := t.currentPrimary != nil && t.currentPrimary.hostIndex == host
	switch {
	case err != nil: // the error is only recorded, below
	case timeline == 0 || timeline < t.walTimeline:
		err = fmt.Errorf("%s is a standby or a former primary", address)
		if isCurrent {
			t.setPrimary(-1, "")
		}
	case t.currentPrimary == nil || isCurrent || timeline > t.walTimeline || round.errByHostIndex[t.currentPrimary.hostIndex] != nil:
		t.walTimeline = timeline
		if t.currentPrimary == nil || t.currentPrimary.address != address {
			slog.Info("using the PostgreSQL primary", "address", address, "timeline", timeline)
			t.setPrimary(host, address)
			time.AfterFunc(slowHostGracePeriod, round.markFirstResultsReady)
		}
	}

	round.errByHostIndex[host] = err
	if len(round.errByHostIndex) == len(t.hosts) {
		round.markFirstResultsReady()
	}
}

// setPrimary makes host the primary and closes the connections to the previous primary. A negative host means that
// there is no primary.
func (t *primaryTracker) setPrimary(host int, address string) {
	if t.currentPrimary != nil {
		t.currentPrimary.markReplaced()
		t.currentPrimary = nil
	}
	if host >= 0 {
		t.currentPrimary = &primaryHost{hostIndex: host, address: address}
		t.currentPrimary.ctx, t.currentPrimary.markReplaced = context.WithCancel(context.Background())
	}
}

// hostProber queries one host over a connection that it keeps open.
type hostProber struct {
	config  *pgconn.Config
	conn    *pgconn.PgConn
	address string // remote address of conn
}

// probe returns the WAL timeline of a primary, and 0 for a standby.
func (p *hostProber) probe(ctx context.Context) (timeline uint64, err error) {
	if p.conn == nil || p.conn.IsClosed() {
		if p.conn, err = pgconn.ConnectConfig(ctx, p.config); err != nil {
			return 0, err
		}
		network, address := pgconn.NetworkAddress(p.config.Host, p.config.Port)
		p.address = address
		if network == "tcp" {
			p.address = p.conn.Conn().RemoteAddr().String()
		}
	}

	ctx, cancel := context.WithTimeout(ctx, unresponsivePeerTimeout)
	defer cancel()

	const query = `SELECT CASE WHEN pg_is_in_recovery() THEN '0' ELSE substr(pg_walfile_name(pg_current_wal_lsn()), 1, 8) END`
	result := p.conn.ExecParams(ctx, query, nil, nil, nil, nil).Read()
	if result.Err != nil {
		return 0, result.Err
	}

	return strconv.ParseUint(string(result.Rows[0][0]), 16, 32)
}

func (p *hostProber) close(ctx context.Context) {
	if p.conn != nil {
		_ = p.conn.Close(context.WithoutCancel(ctx)) // the connection made no changes
	}
}

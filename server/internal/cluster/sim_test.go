package cluster

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"testing/synctest"
	"time"
)

var testTimeouts = Timeouts{Heartbeat: 300 * time.Millisecond, Request: 1200 * time.Millisecond, Lease: 2 * time.Second}

const sharedPort = 8443

// simCluster is an in-memory cluster for synctest: nodes, their registry and the network. Room i is named "ri" and has
// port 9000+i.
type simCluster struct {
	t      *testing.T
	nodes  []*simNode
	conns  []net.Conn
	dbDown atomic.Bool

	mu        sync.Mutex
	view      RegistrySnapshot
	listeners map[string]*simListener
	leases    map[*Lease]Room // all that were ever given out
}

// runClusterSimulation runs f with fake time. It fails the test if a node ever has a valid lease on a room that it
// does not own.
func runClusterSimulation(t *testing.T, rooms int, f func(t *testing.T, s *simCluster)) {
	synctest.Test(t, func(t *testing.T) {
		s := &simCluster{t: t, view: RegistrySnapshot{PeerSecret: "s"}, listeners: map[string]*simListener{}, leases: map[*Lease]Room{}}
		for i := range rooms {
			s.view.Rooms = append(s.view.Rooms, Room{Name: fmt.Sprint("r", i), Port: 9000 + i})
		}

		go func() {
			for t.Context().Err() == nil && s.checkLeasesDoNotOverlap() {
				select {
				case <-time.After(10 * time.Millisecond):
				case <-t.Context().Done():
				}
			}
		}()

		f(t, s)
		for _, c := range s.conns {
			_ = c.Close()
		}

		for _, n := range s.nodes {
			n.stop()
		}

		for _, n := range s.nodes {
			if err := n.wait(); err != nil && !errors.Is(err, ErrNodeReplaced) {
				t.Error(err)
			}
		}
	})
}

func (s *simCluster) checkLeasesDoNotOverlap() bool {
	s.mu.Lock()
	defer s.mu.Unlock()

	for lease, r := range s.leases {
		valid, _, _ := lease.state()
		if valid && !slices.ContainsFunc(s.view.Rooms, func(now Room) bool {
			return now.Name == r.Name && now.OwnershipTerm == r.OwnershipTerm && now.OwnerID == r.OwnerID
		}) {
			s.t.Errorf("%s has lost %s, but its lease is still valid", r.OwnerID, r.Name)
			return false
		}
	}

	return true
}

func (s *simCluster) editRegistry(f func(*RegistrySnapshot)) {
	s.mu.Lock()
	defer s.mu.Unlock()
	f(&s.view)
}

var errDatabaseDown = errors.New("the database is unreachable")

// simRegistry is one node's connection to the registry.
type simRegistry struct {
	*simCluster
	paused          atomic.Pointer[chan struct{}] // closed on resume
	isDisconnected  atomic.Bool                   // calls fail at once
	isHanging       atomic.Bool                   // calls hang until their deadline
	failsHeartbeats atomic.Bool                   // only heartbeats fail
	loseReplies     atomic.Bool                   // calls are applied, and then fail
	replyDelay      atomic.Int64                  // a time.Duration
}

// pause blocks the node's calls to the registry until resume is called. The calls stay blocked even after their
// deadlines have passed.
func (r *simRegistry) pause() (resume func()) {
	until := make(chan struct{})
	r.paused.Store(&until)
	return sync.OnceFunc(func() {
		r.paused.Store(nil)
		close(until)
	})
}

func (r *simRegistry) call(ctx context.Context, f func(*RegistrySnapshot)) error {
	if until := r.paused.Load(); until != nil {
		<-*until
	}
	if r.isHanging.Load() {
		<-ctx.Done()
	}
	if ctx.Err() != nil || r.dbDown.Load() || r.isDisconnected.Load() {
		return errDatabaseDown
	}

	r.editRegistry(f)
	r.checkLeasesDoNotOverlap()
	time.Sleep(time.Duration(r.replyDelay.Load()))
	if r.loseReplies.Load() {
		return errDatabaseDown
	}

	return nil
}

func (r *simRegistry) Heartbeat(ctx context.Context, m Member) (out RegistrySnapshot, replaced error) {
	if r.failsHeartbeats.Load() {
		return out, errDatabaseDown
	}

	err := r.call(ctx, func(v *RegistrySnapshot) {
		switch i := slices.IndexFunc(v.Members, func(o Member) bool { return o.Address == m.Address }); {
		case i < 0:
			v.Members = append(v.Members, m)
		case v.Members[i].RunID == m.RunID || m.IsJoining:
			v.Members[i] = m
		default:
			replaced = ErrNodeReplaced
		}
		out = RegistrySnapshot{Members: slices.Clone(v.Members), Rooms: slices.Clone(v.Rooms), PeerSecret: v.PeerSecret}
	})

	return out, errors.Join(err, replaced)
}

func (r *simRegistry) Acquire(ctx context.Context, room Room, lastSeen, owner Member) (ok bool, err error) {
	err = r.call(ctx, func(v *RegistrySnapshot) {
		if slices.ContainsFunc(v.Members, func(m Member) bool {
			return m.ID() == lastSeen.ID() && m.HeartbeatCount != lastSeen.HeartbeatCount
		}) {
			return
		}

		for i, o := range v.Rooms {
			if o.Name == room.Name && o.OwnershipTerm == room.OwnershipTerm {
				o.OwnerID = owner.ID()
				o.OwnershipTerm++
				o.LeaseDuration = owner.LeaseDuration
				v.Rooms[i] = o
				ok = true
			}
		}
	})

	return ok, err
}

func (r *simRegistry) Release(ctx context.Context, room Room) error {
	return r.call(ctx, func(v *RegistrySnapshot) {
		for i, o := range v.Rooms {
			if o.Name == room.Name && o.OwnerID == room.OwnerID && o.OwnershipTerm == room.OwnershipTerm {
				v.Rooms[i].OwnerID = ""
			}
		}
	})
}

func (r *simRegistry) Deregister(ctx context.Context, m Member) error {
	return r.call(ctx, func(v *RegistrySnapshot) {
		v.Members = slices.DeleteFunc(v.Members, func(o Member) bool { return o.ID() == m.ID() })
	})
}

type simListener struct {
	address string
	pending chan net.Conn
	once    sync.Once
	closed  chan struct{}
}

func (l *simListener) Accept() (net.Conn, error) {
	select {
	case c := <-l.pending:
		return c, nil
	case <-l.closed:
		return nil, net.ErrClosed
	}
}

func (l *simListener) Close() error {
	l.once.Do(func() { close(l.closed) })
	return nil
}
func (l *simListener) Addr() net.Addr { return tcpAddr(l.address) }

func tcpAddr(address string) net.Addr {
	host, port, _ := net.SplitHostPort(address)
	n, _ := strconv.Atoi(port)
	return &net.TCPAddr{IP: net.ParseIP(host), Port: n}
}

type simConn struct {
	net.Conn
	local, remote net.Addr
}

func (c simConn) LocalAddr() net.Addr  { return c.local }
func (c simConn) RemoteAddr() net.Addr { return c.remote }

func (s *simCluster) listen(address string) net.Listener {
	l := &simListener{address: address, pending: make(chan net.Conn), closed: make(chan struct{})}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.listeners[address] = l
	return l
}

func (s *simCluster) dial(to string) (net.Conn, error) {
	s.mu.Lock()
	l := s.listeners[to]
	s.mu.Unlock()
	if l == nil {
		return nil, syscall.ECONNREFUSED
	}

	near, far := net.Pipe()
	from := tcpAddr("10.1.1.1:5000")
	select {
	case l.pending <- simConn{far, tcpAddr(to), from}:
		return simConn{near, from, tcpAddr(to)}, nil
	case <-l.closed:
		return nil, syscall.ECONNREFUSED
	}
}

type simNode struct {
	*Node
	registry             *simRegistry
	stop                 context.CancelFunc
	wait                 func() error
	timeouts             Timeouts
	unopenableRoomPrefix string      // prefix of the rooms that it cannot open, or ""
	neverIdle            bool        // its rooms are never idle
	cannotDialPeers      atomic.Bool // it cannot dial other nodes
}

func withBusyRooms(n *simNode) { n.neverIdle = true }

// start starts the node 10.0.0.number.
func (s *simCluster) start(number int, options ...func(*simNode)) *simNode {
	ip := fmt.Sprint("10.0.0.", number)
	n := &simNode{registry: &simRegistry{simCluster: s}, timeouts: testTimeouts}
	for _, o := range options {
		o(n)
	}

	n.Node = New(Config{
		Registry:     n.registry,
		Timeouts:     n.timeouts,
		PeerListener: s.listen(ip + ":7"),
		Address:      ip + ":7",
		Log:          slog.New(slog.DiscardHandler),
		SharedPort:   sharedPort,
		OpenTenant:   n.open,
		ServeUnknownHost: func(c net.Conn, _ string) {
			_, _ = fmt.Fprintln(c, "unknown")
			_ = c.Close()
		},
		Listen: func(_ context.Context, port int) (net.Listener, error) {
			return s.listen(net.JoinHostPort(ip, strconv.Itoa(port))), nil
		},
	})

	n.dial = func(ctx context.Context, to string) (net.Conn, error) {
		if n.cannotDialPeers.Load() {
			<-ctx.Done()
			return nil, ctx.Err()
		}
		return s.dial(to)
	}

	ctx, cancel := context.WithCancel(s.t.Context())
	done := make(chan error, 1)
	go func() { done <- n.Run(ctx) }()
	n.stop = cancel
	n.wait = sync.OnceValue(func() error { return <-done })
	s.nodes = append(s.nodes, n)

	return n
}

// startOwnerAndPeer starts a first node, which acquires all rooms. The rooms are kept busy, so that rebalancing does
// not move them. Then it starts a second node.
func (s *simCluster) startOwnerAndPeer(ownerOptions ...func(*simNode)) (owner, peer *simNode) {
	owner = s.start(1, append(ownerOptions, withBusyRooms)...)
	time.Sleep(2 * owner.timeouts.Lease)
	peer = s.start(2, withBusyRooms)
	time.Sleep(2*testTimeouts.Lease + 10*time.Millisecond)
	return owner, peer
}

func (n *simNode) open(_ context.Context, r Room, l net.Listener, lease *Lease) (Tenant, error) {
	if n.unopenableRoomPrefix != "" && strings.HasPrefix(r.Name, n.unopenableRoomPrefix) {
		return nil, errors.New("disk full")
	}

	s := n.registry.simCluster
	s.mu.Lock()
	s.leases[lease] = r
	s.mu.Unlock()
	time.Sleep(200 * time.Millisecond)

	return &simTenant{n, r, l, lease}, nil
}

// simTenant is a simulated room. It answers the one-line requests "state", "document" and "room". It answers "state"
// only while the node's lease is valid.
type simTenant struct {
	node     *simNode
	room     Room
	listener net.Listener
	lease    *Lease
}

func (t *simTenant) Idle() bool { return !t.node.neverIdle }

func (t *simTenant) Run(ctx context.Context) error {
	defer context.AfterFunc(ctx, func() { _ = t.listener.Close() })()

	var all sync.WaitGroup
	defer all.Wait()

	for {
		c, err := t.listener.Accept()
		if err != nil {
			return nil
		}
		all.Go(func() {
			defer context.AfterFunc(ctx, func() { _ = c.Close() })()
			t.serve(c)
		})
	}
}

func (t *simTenant) serve(c net.Conn) {
	defer func() { _ = c.Close() }()

	var err error
	for lines := bufio.NewScanner(c); err == nil && lines.Scan(); {
		switch lines.Text() {
		case "state":
			_, err = fmt.Fprintln(t.lease.GuardConn(c), t.node.Address)
		case "document":
			_, err = fmt.Fprintln(c, t.node.Address)
		case "room":
			_, err = fmt.Fprintln(c, t.room.Name+"/"+t.room.Host)
		}
	}
}

type simClient struct {
	net.Conn
	lines *bufio.Reader
}

func (s *simCluster) connect(node, room int) *simClient { return s.connectPort(node, 9000+room) }

func (s *simCluster) connectPort(node, port int) *simClient {
	s.t.Helper()
	c, err := s.dial(fmt.Sprintf("10.0.0.%d:%d", node, port))
	if err != nil {
		s.t.Fatal(err)
	}
	s.conns = append(s.conns, c)
	return &simClient{c, bufio.NewReader(c)}
}

// sendLine returns the reply to a line, or "" if the connection fails.
func (c *simClient) sendLine(line string) string {
	_ = c.SetDeadline(time.Now().Add(time.Minute))
	if _, err := fmt.Fprintln(c, line); err != nil {
		return ""
	}
	reply, _ := c.lines.ReadString('\n')
	return strings.TrimSpace(reply)
}

// addressOfServingNode returns the address of the node that sends meeting state, or "".
func (c *simClient) addressOfServingNode() string { return c.sendLine("state") }

// reconnectUntilServed reconnects, as clients do, until a node sends meeting state.
func (s *simCluster) reconnectUntilServed(node, room int) string {
	for range 300 {
		if servedBy := s.connect(node, room).addressOfServingNode(); servedBy != "" {
			return servedBy
		}
		time.Sleep(retryDelay)
	}
	return ""
}

// roomCountsByNode returns the number of open rooms per node, and the number of acquisitions.
func (s *simCluster) roomCountsByNode() (counts []int, acquisitions int64) {
	for _, n := range s.nodes {
		counts = append(counts, len(n.Rooms()))
	}

	s.editRegistry(func(v *RegistrySnapshot) {
		for _, r := range v.Rooms {
			acquisitions += r.OwnershipTerm
		}
	})

	return counts, acquisitions
}

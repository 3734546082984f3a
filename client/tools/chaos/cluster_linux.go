package main

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"strconv"
	"sync"
	"time"
)

// cluster is several servers that host one room and share a database and a document directory. Each server has its own
// loopback address.
type cluster struct {
	database *postgres
	dir      string
	port     int // the room's port, the same on every server
	servers  []*server

	mu                   sync.Mutex
	runningByServerIndex []bool // by server: running and not paused
	nextServerIndex      int
}

// newCluster starts a database and count servers.
func newCluster(ctx context.Context, program, dir string, count int) (c *cluster, err error) {
	c = &cluster{dir: dir, runningByServerIndex: make([]bool, count)}
	var skewClocks bool
	if program == "" {
		if program, _, err = buildServer(ctx, dir); err != nil {
			return nil, err
		}
		skewClocks = true
	}

	if c.database, err = newPostgres(ctx); err != nil {
		return nil, err
	}
	if err := c.setUp(ctx, program, skewClocks); err != nil {
		return nil, errors.Join(err, c.close(true))
	}

	return c, nil
}

// setUp creates the room and starts the servers.
func (c *cluster) setUp(ctx context.Context, program string, skewClocks bool) error {
	var clusterPort int
	var err error
	if c.port, err = findFreePort(ctx, len(c.runningByServerIndex)); err == nil {
		clusterPort, err = findFreePort(ctx, len(c.runningByServerIndex))
	}

	files := filepath.Join(c.dir, "documents")
	if err = errors.Join(err, os.Mkdir(files, 0o700)); err != nil {
		return err
	}

	env := []string{
		"PHONGHOP_DATABASE=" + c.database.url(),
		"PHONGHOP_FILES=" + files,
		"PHONGHOP_SECRET_KEY=the secret key of a cluster under test",
	}

	for i := range c.runningByServerIndex {
		host := loopbackAddress(i)
		name := fmt.Sprint("server", i+1)
		s := &server{
			binaryPath: program,
			dir:        c.dir,
			name:       name,
			dataDir:    filepath.Join(c.dir, name),
			address:    net.JoinHostPort(host, strconv.Itoa(c.port)),
			env:        env,
		}

		s.args = []string{"--cluster", net.JoinHostPort(host, strconv.Itoa(clusterPort)), "--listen", net.JoinHostPort(host, "0")}
		if skewClocks {
			s.clock = &skewedClock{filepath.Join(c.dir, name+"-clock")}
		}

		c.servers = append(c.servers, s)
	}

	if err := c.servers[0].runSubcommand("add-room", "xa_1", "--port", strconv.Itoa(c.port), "--name", loopbackAddress(0)); err != nil {
		return err
	}

	for i := range c.servers {
		if err := c.start(i); err != nil {
			return err
		}
	}

	return nil
}

func (c *cluster) addresses() (hostPorts []string) {
	for _, s := range c.servers {
		hostPorts = append(hostPorts, s.address)
	}
	return hostPorts
}

func loopbackAddress(serverIndex int) string { return fmt.Sprintf("127.0.0.%d", serverIndex+1) }

// findFreePort returns a port that is free on the addresses of all servers.
func findFreePort(ctx context.Context, serverCount int) (int, error) {
	var lc net.ListenConfig
	for range 100 {
		port := 0
		free := true
		for i := range serverCount {
			l, err := lc.Listen(ctx, "tcp", net.JoinHostPort(loopbackAddress(i), strconv.Itoa(port)))
			if err != nil {
				free = false
				break
			}
			port = l.Addr().(*net.TCPAddr).Port //nolint:forcetypeassert // a TCP listener
			defer func() { _ = l.Close() }()
		}

		if free {
			return port, nil
		}
	}

	return 0, errors.New("no port is free on all server addresses")
}

// start starts a server and waits until it accepts connections.
func (c *cluster) start(serverIndex int) error {
	s := c.servers[serverIndex]
	if err := s.start(); err != nil {
		return err
	}

	d := net.Dialer{Timeout: time.Second}
	for range 1200 {
		if conn, err := d.DialContext(context.Background(), "tcp", s.address); err == nil {
			c.setServerRunning(serverIndex, true)
			return conn.Close()
		}
		if err := s.checkExited(); err != nil {
			return err
		}
		time.Sleep(50 * time.Millisecond)
	}

	return fmt.Errorf("%s does not accept connections:\n%s", s.name, s.logTail())
}

func (c *cluster) setServerRunning(serverIndex int, up bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.runningByServerIndex[serverIndex] = up
}

func (c *cluster) isServerRunning(serverIndex int) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.runningByServerIndex[serverIndex]
}

// runningServerCount returns the number of running servers.
func (c *cluster) runningServerCount() (n int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, up := range c.runningByServerIndex {
		if up {
			n++
		}
	}
	return n
}

// nextServerAddress implements backend. It returns the running servers in round-robin order.
func (c *cluster) nextServerAddress() string {
	c.mu.Lock()
	defer c.mu.Unlock()

	for range c.runningByServerIndex {
		c.nextServerIndex = (c.nextServerIndex + 1) % len(c.runningByServerIndex)
		if c.runningByServerIndex[c.nextServerIndex] {
			break
		}
	}

	return c.servers[c.nextServerIndex].address
}

// checkExited implements backend.
func (c *cluster) checkExited() error {
	for _, s := range c.servers {
		if err := s.checkExited(); err != nil {
			return err
		}
	}
	return nil
}

// logTail implements backend.
func (c *cluster) logTail() (out string) {
	for _, s := range c.servers {
		out += s.logTail() + "\n"
	}
	return out
}

// queryRoomOwner asks the room registry which server owns the room. It returns the server's index (-1 if unknown) and
// the term, a number that grows with each change of owner.
func (c *cluster) queryRoomOwner(ctx context.Context) (serverIndex int, term string) {
	output, err := c.database.query(ctx, "city", "SELECT term || ' ' || owner FROM phonghop.room")
	if err != nil {
		return -1, ""
	}

	var address string
	_, _ = fmt.Sscan(output, &term, &address) // a room may have no owner

	host, _, _ := net.SplitHostPort(address)
	for i := range c.servers {
		if loopbackAddress(i) == host {
			return i, term
		}
	}

	return -1, term
}

func (c *cluster) close(keepFiles bool) error {
	for _, s := range c.servers {
		s.kill()
	}
	err := c.database.close()
	if keepFiles {
		return err
	}
	return errors.Join(err, os.RemoveAll(c.dir))
}

// runCluster runs the test on a cluster and reports whether it passed.
func (cfg config) runCluster(ctx context.Context, dir string) (passed bool, err error) {
	c, err := newCluster(ctx, cfg.serverBinary, dir, cfg.serverCount)
	if err != nil {
		return false, errors.Join(err, os.RemoveAll(dir))
	}
	defer func() { err = errors.Join(err, c.close(cfg.keepFiles)) }()

	fmt.Printf("running a cluster of %d servers on PostgreSQL\n", cfg.serverCount)
	n, err := newProxy(c.addresses()...)
	if err != nil {
		return false, err
	}
	defer n.close()

	h := newTestRoom(c, n)
	if err := h.setUp(ctx, cfg.clientCount); err != nil {
		return false, err
	}

	s := &clusterFaultInjector{faultSchedule: newFaultSchedule(h, cfg.newRandom(0)), cluster: c}
	r := &testRun{config: cfg, room: h, schedule: &s.faultSchedule}
	if err := r.runWithFaults(ctx, s.inject); err != nil {
		return false, err
	}

	fmt.Println(s.failoverSummary())
	return r.verify(ctx)
}

package main

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"phonghop/shared/keypin"
)

// deployment is a set of hosts on which the scripts of packaging/ha are installed as described in
// docs/admin/high-availability.md.
type deployment struct {
	serverBinary  string
	hosts         []*testHost
	patroniClient *http.Client // with the hosts' certificate; nil with two hosts
	nextHostIndex atomic.Int64
}

func newDeployment(ctx context.Context, program, logDir string, hostCount int) (*deployment, error) {
	d := &deployment{serverBinary: program}
	for i := 1; i <= hostCount; i++ {
		h, err := newTestHost(ctx, fmt.Sprintf("host%d%d", hostCount, i), fmt.Sprintf("10.77.0.%d%d", hostCount, i), logDir)
		if err != nil {
			return nil, err
		}
		if err := h.boot(ctx, program); err != nil {
			return nil, err
		}
		d.hosts = append(d.hosts, h)
	}

	return d, nil
}

func (d *deployment) close() {
	for _, h := range d.hosts {
		h.kill()
		_ = os.RemoveAll(h.rootDir) //nolint:gosec // the test made it. This frees memory; the folder goes with the sandbox anyway
	}
}

func (d *deployment) install(ctx context.Context) error {
	first := d.hosts[0]
	var addresses []string
	for _, h := range d.hosts {
		addresses = append(addresses, h.address)
	}

	if _, err := first.runHAScript(ctx, "init.sh", addresses...); err != nil {
		return err
	}

	for _, h := range d.hosts[1:] {
		if err := runShell(ctx, `cp -rp "$1/etc/phonghop-ha" "$2/etc/"`, first.rootDir, h.rootDir); err != nil {
			return err
		}
	}

	installDatabase := d.installPatroni
	if len(d.hosts) == 2 {
		installDatabase = func(ctx context.Context) error {
			return runSteps(ctx, scriptStep{
				host:      first,
				command:   "primary",
				wantError: "",
			}, scriptStep{
				host:      d.hosts[1],
				command:   "standby",
				wantError: "",
			}, scriptStep{
				host:      first,
				command:   "sync",
				wantError: "",
			})
		}
	}

	if err := installDatabase(ctx); err != nil {
		return err
	}

	primary, err := d.findPrimary(ctx)
	if err != nil {
		return err
	}
	if _, err := primary.database.query(ctx, "postgres", probeSchema); err != nil {
		return fmt.Errorf("create the probe's table: %w", err)
	}
	if err := first.server.runSubcommand("add-room", "xa_1", "--port", roomPort, "--name", first.address); err != nil {
		return err
	}

	for _, h := range d.hosts {
		if err := h.server.start(); err != nil {
			return err
		}
	}

	return d.awaitServers(ctx)
}

func (d *deployment) installPatroni(ctx context.Context) error {
	for _, h := range d.hosts {
		if _, err := h.runHAScript(ctx, "three-hosts.sh", "setup"); err != nil {
			return err
		}
		if err := h.startPatroni(ctx); err != nil {
			return err
		}
	}

	folder := filepath.Join(d.hosts[0].rootDir, "etc", "phonghop-ha")
	certificate, err := tls.LoadX509KeyPair(filepath.Join(folder, "ha.crt"), filepath.Join(folder, "ha.key"))
	if err != nil {
		return err
	}

	roots := x509.NewCertPool()
	roots.AddCert(certificate.Leaf)
	client := func(certificates ...tls.Certificate) *http.Client {
		config := &tls.Config{RootCAs: roots, Certificates: certificates, MinVersion: tls.VersionTLS12}
		return &http.Client{Timeout: 20 * time.Second, Transport: &http.Transport{TLSClientConfig: config, DisableKeepAlives: true}}
	}
	d.patroniClient = client(certificate)

	if err := d.awaitReplication(ctx); err != nil {
		return err
	}

	for _, path := range []string{":2379/version", ":2380/version", ":8008/patroni"} {
		url := "https://" + d.hosts[0].address + path
		// etcd's peer port also checks that the client's IP address belongs to one of the deployment's hosts. The test
		// process does not have such an address.
		if err := getJSON(ctx, d.patroniClient, url, new(any)); err != nil && !strings.HasPrefix(path, ":2380") {
			return err
		}
		if getJSON(ctx, client(), url, new(any)) == nil {
			return fmt.Errorf("%s answers a client without the hosts' certificate", url)
		}
	}

	status, err := d.hosts[0].runHAScript(ctx, "three-hosts.sh", "status")
	fmt.Println(status)
	return err
}

func getJSON(ctx context.Context, c *http.Client, url string, out any) error {
	r, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		return err
	}

	resp, err := c.Do(r)
	if err != nil {
		return err
	}
	defer func() { _ = resp.Body.Close() }()

	if resp.StatusCode != http.StatusOK {
		return fmt.Errorf("%s: %s", url, resp.Status)
	}

	return json.NewDecoder(resp.Body).Decode(out)
}

// hostsByPatroniRole returns Patroni's view: hosts by role ("leader", "sync_standby", "replica"). It is empty if
// Patroni does not answer.
func (d *deployment) hostsByPatroniRole(ctx context.Context) map[string]*testHost {
	var cluster struct{ Members []struct{ Host, Role string } }
	roles := map[string]*testHost{}
	if getJSON(ctx, d.patroniClient, "https://"+d.nextReachableHost().address+":8008/cluster", &cluster) == nil {
		for _, m := range cluster.Members {
			roles[m.Role] = d.hostByAddress(m.Host)
		}
	}
	return roles
}

func (d *deployment) hostByAddress(address string) *testHost {
	if i := slices.IndexFunc(d.hosts, func(h *testHost) bool { return h.address == address }); i >= 0 {
		return d.hosts[i]
	}
	return nil
}

// otherHosts returns all hosts except the given one.
func (d *deployment) otherHosts(except *testHost) []*testHost {
	return slices.DeleteFunc(slices.Clone(d.hosts), func(o *testHost) bool { return o == except })
}

// nextReachableHost returns the next reachable host in round-robin order.
func (d *deployment) nextReachableHost() (h *testHost) {
	for range d.hosts {
		h = d.hosts[int(d.nextHostIndex.Add(1))%len(d.hosts)]
		if h.reachable.Load() {
			break
		}
	}
	return h
}

// nextServerAddress implements backend.
func (d *deployment) nextServerAddress() string { return d.nextReachableHost().server.address }

// checkExited implements backend.
func (d *deployment) checkExited() (err error) {
	for _, h := range d.hosts {
		err = errors.Join(err, h.server.checkExited())
	}
	return err
}

// logTail implements backend.
func (d *deployment) logTail() (out string) {
	for _, h := range d.hosts {
		out += h.server.logTail() + "\n"
	}
	return out
}

// queryBool reports whether a query on the host's database returns true.
func (h *testHost) queryBool(ctx context.Context, query string) bool {
	answer, err := h.database.query(ctx, "postgres", query)
	return err == nil && answer == "t"
}

// findPrimary waits until a reachable host is a primary.
func (d *deployment) findPrimary(ctx context.Context) (primary *testHost, err error) {
	err = waitFor(ctx, "a primary", func() bool {
		primary = d.nextReachableHost()
		return primary.queryBool(ctx, "SELECT NOT pg_is_in_recovery()")
	})
	return primary, err
}

// awaitReplication waits until all standby databases receive streaming replication, and one of them can be promoted.
func (d *deployment) awaitReplication(ctx context.Context) error {
	query := fmt.Sprintf("SELECT count(*) = %d AND bool_or(sync_state = 'sync') FROM pg_stat_replication WHERE state = 'streaming'",
		len(d.hosts)-1)
	return waitFor(ctx, "all standbys to stream", func() bool {
		return d.nextReachableHost().queryBool(ctx, query) && (d.patroniClient == nil || len(d.hostsByPatroniRole(ctx)) == 3)
	})
}

// awaitServers waits until the room answers through every host.
func (d *deployment) awaitServers(ctx context.Context) error {
	client := newHTTPClientWithoutKeepAlive(keypin.New(keypin.Fingerprint{}), 10*time.Second)
	for _, h := range d.hosts {
		err := waitFor(ctx, "the room at "+h.name, func() bool {
			return d.checkExited() != nil || getJSON(ctx, client, "https://"+h.server.address+"/healthz", new(any)) == nil
		})
		if err = errors.Join(err, d.checkExited()); err != nil {
			return err
		}
	}

	return nil
}

// powerOn repairs a host's network. If the host is off, powerOn boots it and starts the services that run at boot.
func (d *deployment) powerOn(ctx context.Context, h *testHost) error {
	if err := h.restoreNetwork(ctx); err != nil || h.init != nil {
		return err
	}
	if err := h.boot(ctx, d.serverBinary); err != nil {
		return err
	}

	if d.patroniClient != nil {
		if err := h.startPatroni(ctx); err != nil {
			return err
		}
	}

	return h.server.start()
}

// undoFaults undoes all faults, and waits until the deployment could survive the next one.
func (d *deployment) undoFaults(ctx context.Context) error {
	for _, h := range d.hosts {
		if err := d.powerOn(ctx, h); err != nil {
			return err
		}
	}

	if err := d.awaitReplication(ctx); err != nil {
		return err
	}

	return d.awaitServers(ctx)
}

// forceRoomToChangeServer controls which server runs the room. If onPrimary is true, the server on the primary
// database's host must run it; otherwise a server on another host must. forceRoomToChangeServer forces the move by
// pausing the servers that must not run the room.
func (d *deployment) forceRoomToChangeServer(ctx context.Context, primary *testHost, onPrimary bool) error {
	placed := func() bool {
		owner, err := primary.database.query(ctx, "phonghop", "SELECT owner FROM phonghop.room")
		address, _, _ := strings.Cut(owner, ":")
		return err == nil && d.hostByAddress(address) != nil && (address == primary.address) == onPrimary
	}
	if placed() {
		return nil
	}

	paused := []*testHost{primary}
	if onPrimary {
		paused = d.otherHosts(primary)
	}

	var err error
	for _, h := range paused {
		err = errors.Join(err, setSuspended(h.server.process, true))
	}

	err = errors.Join(err, waitFor(ctx, "the room to move", placed))
	for _, h := range paused {
		err = errors.Join(err, setSuspended(h.server.process, false))
	}

	return errors.Join(err, d.awaitServers(ctx))
}

// scriptStep is one command of two-hosts.sh. If wantError is set, the command must fail with that text.
type scriptStep struct {
	host               *testHost
	command, wantError string
}

func runSteps(ctx context.Context, steps ...scriptStep) error {
	for _, s := range steps {
		out, err := s.host.runHAScript(ctx, "two-hosts.sh", strings.Fields(s.command)...)
		if s.wantError == "" && err != nil {
			return err
		}
		if s.wantError != "" && (err == nil || !strings.Contains(out, s.wantError)) {
			return fmt.Errorf("two-hosts.sh %s on %s was not refused with %q: %s", s.command, s.host.name, s.wantError, out)
		}
	}

	return nil
}

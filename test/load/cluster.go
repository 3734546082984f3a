package main

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"time"

	"phonghop/shared/discovery"
	"phonghop/test/harness"
)

// clusterBench runs a given number of meetings in two setups and compares them. The first has one room per meeting on a
// cluster of servers. The second has all meetings on a single server.
type clusterBench struct {
	env                            *harness.Env
	roomCount, deviceCount, rounds int
	storage                        *clusterStorage
	ports                          []int // the cluster port, then one for each room
	servers                        []*harness.Process
}

// nodeHosts are the servers' loopback addresses; each stands for a separate machine.
var nodeHosts = []string{"127.0.0.1", "127.0.0.2", "127.0.0.3"}

const (
	singleServerLabel = "one SQLite server with as many meetings"
	// maxFailoverTime is how long the rooms of a failed server may be unavailable.
	maxFailoverTime = 3 * time.Second
)

// clusterResult holds the latencies and CPU costs of one run.
type clusterResult struct {
	pageTurnLatencies, strokeLatencies                       latencies
	cpuMillisPerJoiningDevice                                float64 // server CPU time per arriving device, in ms
	serverCPUMillisPerPageTurn, databaseCPUMillisPerPageTurn float64 // CPU time of the servers and of PostgreSQL per page turn, in ms
}

// measure runs an identical load first on a single server and then on the cluster. Finally it kills one server of the
// cluster.
func (c *clusterBench) measure(ctx context.Context) (*ResultTable, error) {
	t := &ResultTable{
		MeasuredAt: time.Now().UTC(),
		Commit:     gitCommit(ctx),
		Machine:    describeMachine(),
		Versions:   map[string]string{"Go": strings.TrimPrefix(runtime.Version(), "go")},
	}

	single, err := c.runSingleServer(ctx)
	if err != nil {
		return t, fmt.Errorf("one server: %w", err)
	}
	defer c.close()

	meetings, err := c.startCluster(ctx)
	if c.storage != nil {
		maps.Copy(t.Versions, c.storage.versions)
		t.MissingPrograms = c.storage.missingTools
	}

	if err != nil {
		return t, fmt.Errorf("%d servers: %w", len(nodeHosts), err)
	}

	clustered, err := c.runMeetings(ctx, meetings, c.servers, c.storage.database)
	if err != nil {
		return t, fmt.Errorf("%d servers: %w", len(nodeHosts), err)
	}

	t.Rows = c.comparisonRows(clustered, single)
	rows, err := c.killServer(ctx, meetings)
	t.Rows = append(t.Rows, rows...)
	return t, err
}

func (c *clusterBench) comparisonRows(clustered, single clusterResult) []ResultRow {
	turn := fmt.Sprintf("a page turn each second in %d rooms on %d servers, until the last of %d devices has it: ",
		c.roomCount, len(nodeHosts), c.deviceCount)
	stroke := "a concurrent stroke, until it is durable: "

	return []ResultRow{
		newRow(
			turn+"median",
			millis(clustered.pageTurnLatencies.quantile(0.5)),
			singleServerLabel,
			millis(single.pageTurnLatencies.quantile(0.5)),
			0,
		),
		newRow(
			turn+"p99",
			millis(clustered.pageTurnLatencies.quantile(0.99)),
			singleServerLabel,
			millis(single.pageTurnLatencies.quantile(0.99)),
			2,
		),
		newRow(
			stroke+"median",
			millis(clustered.strokeLatencies.quantile(0.5)),
			singleServerLabel,
			millis(single.strokeLatencies.quantile(0.5)),
			0,
		),
		newRow(
			stroke+"p99",
			millis(clustered.strokeLatencies.quantile(0.99)),
			singleServerLabel,
			millis(single.strokeLatencies.quantile(0.99)),
			0,
		),
		newRow(
			"CPU time of the servers per joining device",
			Measurement{clustered.cpuMillisPerJoiningDevice, "ms"},
			singleServerLabel,
			Measurement{single.cpuMillisPerJoiningDevice, "ms"},
			0,
		),
		newRow(
			"CPU time of the servers per page turn, including concurrent strokes",
			Measurement{clustered.serverCPUMillisPerPageTurn, "ms"},
			singleServerLabel,
			Measurement{single.serverCPUMillisPerPageTurn, "ms"},
			0,
		),
		newRow(
			"CPU time of PostgreSQL per page turn, including concurrent strokes",
			Measurement{clustered.databaseCPUMillisPerPageTurn, "ms"},
			"the servers",
			Measurement{clustered.serverCPUMillisPerPageTurn, "ms"},
			0,
		),
	}
}

// runSingleServer runs all meetings in the one room of a single server.
func (c *clusterBench) runSingleServer(ctx context.Context) (p clusterResult, err error) {
	if err := c.env.StartServer(ctx, "127.0.0.1:0", false); err != nil {
		return p, err
	}
	defer c.env.Server.Kill()

	all, err := newTestRoom(ctx, c.env, c.env.API, testPIN)
	if err == nil {
		logf("creating %d people on one server", c.roomCount*c.deviceCount)
		err = all.ensurePeople(ctx, c.roomCount*c.deviceCount)
	}

	if err != nil {
		return p, err
	}

	ctx, leave := context.WithCancel(ctx)
	defer leave()

	meetings := make([]*liveMeeting, c.roomCount)
	err = forEachParallel(c.roomCount, func(i int) (err error) {
		part := *all
		part.people = all.people[i*c.deviceCount : (i+1)*c.deviceCount]
		meetings[i], err = newLiveMeeting(ctx, []*testRoom{&part}, c.deviceCount)
		return err
	})
	if err != nil {
		return p, err
	}

	return c.runMeetings(ctx, meetings, []*harness.Process{c.env.Server}, nil)
}

// startCluster starts the servers and creates a meeting in each room.
func (c *clusterBench) startCluster(ctx context.Context) (meetings []*liveMeeting, err error) {
	if c.storage, err = startStorage(ctx, c.env, c.roomCount); err != nil {
		return nil, err
	}
	if c.ports, err = freePorts(ctx, c.roomCount+1, nodeHosts...); err != nil {
		return nil, err
	}

	logf("creating %d rooms", c.roomCount)
	server := filepath.Join(c.env.BinDir, "phonghop-server")
	for i, port := range c.ports[1:] {
		//nolint:gosec // our own program
		add := exec.CommandContext(
			ctx,
			server,
			"add-room",
			fmt.Sprint("xa_", i+1),
			"--port",
			strconv.Itoa(port),
			"--name",
			nodeHosts[0],
		)

		add.Env = c.storage.env
		if out, err := add.CombinedOutput(); err != nil {
			return nil, fmt.Errorf("add a room: %w: %s", err, lastLine(out))
		}
	}

	for i, host := range nodeHosts {
		name := fmt.Sprint("server-", i+1)
		data := filepath.Join(c.env.Dir, name)

		// Reuse the compiled PDF renderer that the single server cached when it rendered its first document.
		const compiled = "cache/code"
		if err := os.CopyFS(filepath.Join(data, compiled), os.DirFS(filepath.Join(c.env.DataDir(), compiled))); err != nil {
			return nil, err
		}

		p, err := c.env.Start(name, server, []string{"serve", "--data", data, "--cluster", net.JoinHostPort(host, strconv.Itoa(c.ports[0])),
			"--listen", host + ":0", "--no-mdns"}, c.storage.env)
		if err != nil {
			return nil, err
		}

		c.servers = append(c.servers, p)
	}

	err = c.env.WaitFor(ctx, "each server has its rooms", func(ctx context.Context) (bool, error) {
		has, err := c.roomsByServer(ctx)
		for _, rooms := range has {
			if len(rooms) < c.roomCount/len(nodeHosts) {
				return false, err
			}
		}
		return len(slices.Concat(has...)) == c.roomCount, err
	})
	if err != nil {
		return nil, err
	}

	logf("creating %d people on %d servers", c.roomCount*c.deviceCount, len(nodeHosts))
	meetings = make([]*liveMeeting, c.roomCount)
	return meetings, forEachParallel(c.roomCount, func(i int) (err error) {
		meetings[i], err = c.openRoom(ctx, i)
		return err
	})
}

// openRoom creates the meeting in room i. Devices can connect to that room through any server of the cluster.
func (c *clusterBench) openRoom(ctx context.Context, i int) (*liveMeeting, error) {
	var endpoints []*testRoom
	for n := range nodeHosts {
		at := harness.NewClient(discovery.Address{Host: nodeHosts[(i+n)%len(nodeHosts)], Port: uint16(c.ports[i+1])}) //nolint:gosec // a port
		if n > 0 {
			endpoint := *endpoints[0]
			endpoint.api = at
			endpoints = append(endpoints, &endpoint)
			continue
		}

		first, err := newTestRoom(ctx, nil, at, testPIN)
		if err == nil {
			err = first.ensurePeople(ctx, c.deviceCount)
		}
		if err != nil {
			return nil, err
		}

		endpoints = []*testRoom{first}
	}

	return newLiveMeeting(ctx, endpoints, c.deviceCount)
}

// roomsByServer returns one list for each server. The list has the indexes of the rooms that this server currently
// runs.
func (c *clusterBench) roomsByServer(ctx context.Context) ([][]int, error) {
	text, err := c.storage.query(ctx, "city", `SELECT port, owner FROM phonghop.room`)
	has := make([][]int, len(nodeHosts))
	for line := range strings.Lines(text) {
		port, owner, _ := strings.Cut(line, "|")
		server := slices.IndexFunc(nodeHosts, func(h string) bool { return strings.HasPrefix(owner, h+":") })
		number, err := strconv.Atoi(port)
		if err == nil && server >= 0 {
			has[server] = append(has[server], slices.Index(c.ports[1:], number))
		}
	}

	return has, err
}

// runMeetings connects all devices and runs all meetings, with their starts spread over one second.
func (c *clusterBench) runMeetings(
	ctx context.Context,
	meetings []*liveMeeting,
	servers []*harness.Process,
	database *harness.Process,
) (p clusterResult, err error) {
	logf("%d rooms of %d devices, %d page turns in each", len(meetings), c.deviceCount, c.rounds)
	waitForIdle()
	before := cpuSeconds(servers...)

	if _, err := callEvenlyOverPeriod(len(meetings), pageTurnInterval, func(i int) (time.Duration, error) {
		return 0, meetings[i].connectAll(ctx)
	}); err != nil {
		return p, err
	}

	p.cpuMillisPerJoiningDevice = (cpuSeconds(servers...) - before) * 1000 / float64(len(meetings)*c.deviceCount)
	waitForIdle()
	before = cpuSeconds(servers...)
	stored := cpuSeconds(database)
	_, err = callEvenlyOverPeriod(len(meetings), pageTurnInterval, func(i int) (time.Duration, error) {
		return 0, meetings[i].run(ctx, c.rounds)
	})

	for _, h := range meetings {
		p.pageTurnLatencies = append(p.pageTurnLatencies, h.pageTurnLatencies...)
		p.strokeLatencies = append(p.strokeLatencies, h.strokeLatencies()...)
	}

	each := 1000 / float64(len(meetings)*c.rounds)
	p.serverCPUMillisPerPageTurn = (cpuSeconds(servers...) - before) * each
	p.databaseCPUMillisPerPageTurn = (cpuSeconds(database) - stored) * each
	return p, err
}

// killServer kills the server with the most rooms while people annotate in all rooms, and measures the recovery.
func (c *clusterBench) killServer(ctx context.Context, meetings []*liveMeeting) ([]ResultRow, error) {
	has, err := c.roomsByServer(ctx)
	if err != nil {
		return nil, err
	}

	victim := 0
	for i := range has {
		if len(has[i]) > len(has[victim]) {
			victim = i
		}
	}

	logf("killing the server at %s, which owns %d rooms", nodeHosts[victim], len(has[victim]))
	var stops []func() error
	for _, h := range meetings {
		stops = append(stops, h.startAnnotators(ctx))
	}

	sleep(ctx, strokeInterval+strokeInterval/2)
	at := time.Now()
	c.servers[victim].Kill()
	back, err := callEvenlyOverPeriod(len(meetings), 0, func(i int) (time.Duration, error) { return meetings[i].turnPage(ctx, at) })
	sleep(ctx, strokeInterval)

	for _, stopWriters := range stops {
		err = errors.Join(err, stopWriters())
	}

	if err != nil {
		return nil, err
	}

	var its, others time.Duration
	for i, elapsed := range back {
		if slices.Contains(has[victim], i) {
			its = max(its, elapsed)
		} else {
			others = max(others, elapsed)
		}
	}

	rows := []ResultRow{
		newRow(
			fmt.Sprintf("failover of %d of the %d rooms, until each has delivered a page turn to all its devices",
				len(has[victim]), c.roomCount),
			millis(its),
			"target",
			millis(maxFailoverTime),
			1,
		),
		newRow(
			"the same in the other rooms, where a third of the devices were connected through the killed server",
			millis(others),
			"target",
			millis(maxFailoverTime),
			1,
		),
	}

	lost, err := c.checkStrokesStoredExactlyOnce(ctx, meetings)
	return append(rows, lost), err
}

// checkStrokesStoredExactlyOnce checks that the rooms have every acknowledged stroke exactly once.
func (c *clusterBench) checkStrokesStoredExactlyOnce(ctx context.Context, meetings []*liveMeeting) (ResultRow, error) {
	wrong, all := 0, 0
	for _, h := range meetings {
		n, err := h.countMissingOrDuplicateStrokes(ctx)
		if err != nil {
			return ResultRow{}, err
		}
		wrong, all = wrong+n, all+len(h.strokeLatencies())
	}

	var err error
	if wrong > 0 {
		err = fmt.Errorf("%d of %d acknowledged strokes are lost or duplicated", wrong, all)
	}

	return newRow(
		"acknowledged strokes that are lost or duplicated",
		Measurement{Value: float64(wrong)},
		"acknowledged",
		Measurement{Value: float64(all)},
		0,
	), err
}

// close stops all processes and removes the files outside the environment's directory.
func (c *clusterBench) close() {
	c.env.StopAll()
	if c.storage != nil && c.storage.postgresDataDir != "" {
		_ = os.RemoveAll(c.storage.postgresDataDir)
	}
}

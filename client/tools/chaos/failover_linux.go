package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"sync"
	"syscall"
	"time"

	"phonghop/client/tools/chaos/ledger"
	"phonghop/shared/keypin"
)

// sandboxLogDirEnv is set for the child process that runs the failover test, and names the log folder.
const sandboxLogDirEnv = "PHONGHOP_FAILOVER_LOGS"

// runFailoverTest runs the failover test and returns the exit code.
func (cfg config) runFailoverTest() int {
	var err error
	if logs := os.Getenv(sandboxLogDirEnv); logs != "" && os.Getpid() == 1 {
		err = cfg.runFailoverCases(context.Background(), logs)
	} else {
		err = cfg.runInSandbox()
	}

	if err != nil {
		fmt.Fprintln(os.Stderr, "failover:", err)
		return 1
	}

	return 0
}

// runInSandbox runs this program again as the first process of new PID, network and mount namespaces. When that process
// ends for any reason, the kernel removes all processes, network links and mounts of the test.
func (cfg config) runInSandbox() error {
	if _, err := selectCases(cfg.failoverCaseNames); err != nil {
		return err
	}
	if os.Getuid() != 0 || cfg.serverBinary == "" {
		return errors.New("this test needs root, for network namespaces, and -server: use make failover")
	}

	logs, err := os.MkdirTemp("", "phonghop-failover-")
	if err != nil {
		return err
	}

	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM, syscall.SIGHUP)
	defer stop()

	runtime.LockOSThread() // Pdeathsig is tied to the parent's OS thread
	defer runtime.UnlockOSThread()

	cmd := exec.CommandContext(ctx, "/proc/self/exe", os.Args[1:]...) //nolint:gosec // this program
	cmd.Env = append(os.Environ(), sandboxLogDirEnv+"="+logs)
	cmd.Stdout = os.Stdout
	cmd.Stderr = os.Stderr

	cmd.SysProcAttr = &syscall.SysProcAttr{
		Cloneflags:   syscall.CLONE_NEWPID | syscall.CLONE_NEWNET,
		Unshareflags: syscall.CLONE_NEWNS,
		Pdeathsig:    syscall.SIGKILL,
		Setsid:       true,
	}

	err = cmd.Run()
	if cfg.keepFiles || (err != nil && ctx.Err() == nil) {
		fmt.Println("the logs are in", logs)
		return err
	}

	return errors.Join(ctx.Err(), os.RemoveAll(logs))
}

func selectCases(names string) ([]failoverCase, error) {
	if names == "all" {
		return failoverCases, nil
	}

	var selected []failoverCase
	for name := range strings.SplitSeq(names, ",") {
		i := slices.IndexFunc(failoverCases, func(c failoverCase) bool { return c.name == name })
		if i < 0 {
			help := ""
			for _, c := range failoverCases {
				help += fmt.Sprintf("\n  %-13s %s", c.name, c.description)
			}
			return nil, fmt.Errorf("there is no case %q; use all, or some of:%s", name, help)
		}
		selected = append(selected, failoverCases[i])
	}

	return selected, nil
}

func (cfg config) runFailoverCases(ctx context.Context, logDir string) error {
	cases, err := selectCases(cfg.failoverCaseNames)
	if err != nil {
		return err
	}
	if cfg.serverBinary, err = filepath.Abs(cfg.serverBinary); err != nil {
		return err
	}
	if err := prepareSandbox(ctx, logDir); err != nil {
		return err
	}

	var results []caseResult
	for _, size := range []int{3, 2} {
		some := slices.DeleteFunc(slices.Clone(cases), func(c failoverCase) bool { return c.hostCount != size })
		if len(some) > 0 {
			more, failed := cfg.runCasesOnNewDeployment(ctx, logDir, size, some)
			results = append(results, more...)
			err = errors.Join(err, failed)
		}
	}

	if passed := printResults(results); passed < len(cases) {
		err = errors.Join(err, fmt.Errorf("%d of %d cases passed; seed %d", passed, len(cases), cfg.seed))
	}

	return err
}

// runCasesOnNewDeployment installs the high-availability setup on hostCount hosts, and runs the cases on that setup
// one after the other.
func (cfg config) runCasesOnNewDeployment(
	ctx context.Context,
	logDir string,
	hostCount int,
	cases []failoverCase,
) (results []caseResult, err error) {
	logProgress("installing the recipe for %d hosts", hostCount)
	d, err := newDeployment(ctx, cfg.serverBinary, logDir, hostCount)
	if err != nil {
		return nil, err
	}
	defer d.close()

	if err := d.install(ctx); err != nil {
		return nil, err
	}

	room := newTestRoom(d, nil)
	if err := room.setUp(ctx, failoverUserCount); err != nil {
		return nil, err
	}

	for _, c := range cases {
		logProgress("%s: %s", c.name, c.description)
		cfg.seed++

		result, err := (&failoverRun{deployment: d}).run(ctx, cfg, room, c)
		if err != nil {
			return results, fmt.Errorf("case %s: %w", c.name, err)
		}

		for _, s := range result.reports[:min(len(result.reports), maxPrintedViolations)] {
			fmt.Println(s)
		}

		logProgress("%s", result)
		results = append(results, result)
	}

	return results, nil
}

// logProgress prints a line with the time of day, so that the reader can find the same moment in the hosts' logs.
func logProgress(format string, args ...any) {
	fmt.Println(time.Now().Format(time.TimeOnly), fmt.Sprintf(format, args...))
}

// failoverUserCount is the number of users, each with one device. The first few devices can reach only one host each.
const failoverUserCount = 6

// failoverRun is the state of one running failover case.
type failoverRun struct {
	*deployment
	room                      *testRoom
	probe                     *databaseCommitProbe
	primary                   *testHost // the primary database host when the case began
	deviceByOnlyReachableHost map[*testHost]*device
	violations                violationSummary
	finalCheck                func(context.Context) error // the case's own check, run after all faults are undone
}

// run injects a case's fault while devices write, undoes the fault, waits, and then audits the results.
func (t *failoverRun) run(ctx context.Context, p config, baseRoom *testRoom, c failoverCase) (caseResult, error) {
	var err error
	if t.primary, err = t.findPrimary(ctx); err != nil {
		return caseResult{}, err
	}
	if err := t.forceRoomToChangeServer(ctx, t.primary, c.roomRunsOnPrimaryHost); err != nil {
		return caseResult{}, err
	}

	r, closeNetworks, err := t.connectDevices(p, baseRoom)
	defer closeNetworks()

	if err != nil {
		return caseResult{}, err
	}

	t.violations.countByKind = map[ledger.Kind]int{}
	t.probe = &databaseCommitProbe{}
	var began, ended time.Time

	err = r.runClients(ctx, func(ctx context.Context) error {
		defer t.startMonitors(ctx, p)()

		if err := t.waitUntilWritesSucceed(ctx, t.primary); err != nil {
			return err
		}

		began = time.Now()
		if err := c.injectFault(t, ctx); err != nil {
			return err
		}

		err := t.undoFaultsAndWait(ctx)
		ended = time.Now()
		return err
	})
	if err != nil {
		return caseResult{}, t.withViolationReports(err)
	}

	if t.finalCheck != nil {
		if err := t.finalCheck(ctx); err != nil {
			return caseResult{}, t.withViolationReports(err)
		}
	}

	if err := t.checkNoDataWasLost(ctx, r); err != nil {
		return caseResult{}, t.withViolationReports(err)
	}

	acks := t.room.ledger.Acks()
	result := caseResult{
		name:             c.name,
		violationSummary: t.violations,
		ackCount:         len(acks),
		databaseOutage:   longestGapBetweenAcks(t.probe.copyConfirmedCommits(), began, ended),
	}

	// Measure the outage only with the real client, so that the result includes the client's reconnect delay.
	acks = slices.DeleteFunc(acks, func(a ledger.AcknowledgedCommand) bool { return !strings.HasPrefix(a.Client, "device-") })
	result.deviceOutage = longestGapBetweenAcks(acks, began, ended)
	return result, nil
}

// withViolationReports adds the first reports of violations to the error of a failed case.
func (t *failoverRun) withViolationReports(err error) error {
	reports := t.violations.reports[:min(len(t.violations.reports), maxPrintedViolations)]
	return errors.Join(err, errors.New(strings.Join(reports, "\n")))
}

// connectDevices starts the devices of one case, with a new ledger.
func (t *failoverRun) connectDevices(p config, baseRoom *testRoom) (r *testRun, closeNetworks func(), err error) {
	var networks []*proxy
	closeNetworks = func() {
		for _, n := range networks {
			n.close()
		}
	}

	var all []string
	for _, h := range t.hosts {
		all = append(all, h.server.address)
	}

	for _, to := range append(slices.Collect(slices.Chunk(all, 1)), all) {
		n, err := newProxy(to...)
		if err != nil {
			return nil, closeNetworks, err
		}
		networks = append(networks, n)
	}

	t.room = &testRoom{
		backend:      t.deployment,
		proxy:        networks[len(all)],
		ledger:       ledger.New(),
		serverKeyPin: baseRoom.serverKeyPin,
		people:       baseRoom.people,
		http:         newHTTPClientWithoutKeepAlive(baseRoom.serverKeyPin, 30*time.Second),
	}

	t.room.ledger.ExpectRestarts()
	r = &testRun{config: p, room: t.room, maxPauseBetweenCommands: time.Second}
	t.deviceByOnlyReachableHost = map[*testHost]*device{}
	for i, who := range baseRoom.people {
		player := simulatedUser{room: t.room, user: who, random: p.newRandom(i + 1)}
		if i < len(t.hosts) {
			player.room = t.newRoomConnectedThrough(t.deployment, networks[i])
		}

		if i == len(baseRoom.people)-1 {
			s := newMinimalProtocolClient(player)
			r.minimalProtocolClients = append(r.minimalProtocolClients, s)
			r.clients = append(r.clients, s)
			continue
		}

		d := newDevice(player)
		d.neverRestarts = true
		r.devices = append(r.devices, d)
		r.clients = append(r.clients, d)

		if i < len(t.hosts) {
			t.deviceByOnlyReachableHost[t.hosts[i]] = d
		}
	}

	return r, closeNetworks, nil
}

// newRoomConnectedThrough returns a testRoom that connects through the given servers and proxy. The returned room
// records its traffic in the ledger of the current test case.
func (t *failoverRun) newRoomConnectedThrough(servers roomBackend, via *proxy) *testRoom {
	return &testRoom{
		backend:      servers,
		proxy:        via,
		ledger:       t.room.ledger,
		serverKeyPin: t.room.serverKeyPin,
		people:       t.room.people,
		http:         t.room.http,
	}
}

// newHTTPClientWithoutKeepAlive returns an HTTP client without keep-alive, because connections to a failed host would
// hang.
func newHTTPClientWithoutKeepAlive(key *keypin.Pin, timeout time.Duration) *http.Client {
	return &http.Client{Timeout: timeout, Transport: &http.Transport{TLSClientConfig: keypin.ClientConfig(key), DisableKeepAlives: true}}
}

// startMonitors runs the database probe and a check for stale reads on every host, until stop is called.
func (t *failoverRun) startMonitors(ctx context.Context, p config) (stop func()) {
	ctx, cancel := context.WithCancel(ctx)
	var all sync.WaitGroup
	for i, h := range t.hosts {
		all.Go(func() { t.probe.run(ctx, h) })
		all.Go(func() { t.room.checkStaleReads(ctx, p.newRandom(100+i), h.server.address) })
	}

	return func() {
		cancel()
		all.Wait()
	}
}

func (t *failoverRun) logEvent(format string, args ...any) {
	logProgress("  "+format, args...)
	t.room.ledger.AddTimelineNote(format, args...)
}

func (t *failoverRun) fail(kind ledger.Kind, format string, args ...any) {
	t.violations.countByKind[kind]++
	t.violations.reports = append(t.violations.reports, string(kind)+": "+fmt.Sprintf(format, args...))
}

// waitUntilWritesSucceed waits until a host's database commits, and then until devices get new commands acknowledged.
func (t *failoverRun) waitUntilWritesSucceed(ctx context.Context, primary *testHost) error {
	const enough = 10
	since := time.Now()

	err := waitFor(ctx, "a commit on "+primary.name, func() bool {
		return len(acksBetween(t.probe.copyConfirmedCommits(), since, time.Now(), primary.name)) > 0
	})
	if err != nil {
		return err
	}

	since = time.Now()
	return waitFor(ctx, "acknowledged commands with the primary "+primary.name, func() bool {
		return len(acksBetween(t.room.ledger.Acks(), since, time.Now(), "")) >= enough
	})
}

// undoFaultsAndWait undoes every fault and then lets the devices write for a few more Patroni cycles. The wait is
// needed because the old primary database can also cause violations when it rejoins the cluster.
func (t *failoverRun) undoFaultsAndWait(ctx context.Context) error {
	t.logEvent("healing")
	if err := t.undoFaults(ctx); err != nil {
		return err
	}

	primary, err := t.findPrimary(ctx)
	if err != nil {
		return err
	}

	time.Sleep(4 * time.Second)
	return t.waitUntilWritesSucceed(ctx, primary)
}

// checkNoDataWasLost checks that the servers and the database now contain the data that the devices, the ledger and
// the commit probe have recorded.
func (t *failoverRun) checkNoDataWasLost(ctx context.Context, r *testRun) error {
	for _, s := range append(ledger.FindSplitBrain(t.room.ledger.Acks()), ledger.FindSplitBrain(t.probe.copyConfirmedCommits())...) {
		t.fail(splitBrain, "%s", s)
	}

	primary, err := t.findPrimary(ctx)
	if err != nil {
		return err
	}

	missing, err := t.probe.missingCommits(ctx, primary)
	if err != nil {
		return err
	}

	for _, a := range missing {
		t.fail(ledger.ViolationLost, "the database lost the probe's commit %s, which %s had confirmed", a.Command, a.Client)
	}

	if err := r.compareDevicesWithServer(&t.violations); err != nil {
		return err
	}

	// Audit the state before resending commands. Resending a lost command would execute it again and hide the loss.
	if err := r.audit(&t.violations); err != nil {
		return err
	}
	if _, err := r.resendAnsweredCommands(time.Time{}); err != nil {
		return err
	}

	for _, f := range t.room.ledger.ViolationsSinceAudit() {
		t.violations.countByKind[f.Kind]++
		t.violations.reports = append(t.violations.reports, t.room.ledger.FormatViolation(f))
	}

	return nil
}

// splitBrain is the violation in which a node acknowledges a write that it is not allowed to accept.
const splitBrain ledger.Kind = "split brain"

// acksBetween returns the client's writes that were both sent and acknowledged between the two given times. An empty
// client selects the writes of all clients.
func acksBetween(acks []ledger.AcknowledgedCommand, from, to time.Time, client string) []ledger.AcknowledgedCommand {
	return slices.DeleteFunc(acks, func(a ledger.AcknowledgedCommand) bool {
		isOfOtherClient := client != "" && a.Client != client
		return a.SentAt.Before(from) || a.ReceivedAt.After(to) || isOfOtherClient
	})
}

// longestGapBetweenAcks returns the longest time without an acknowledgement in a period. acks are sorted.
func longestGapBetweenAcks(acks []ledger.AcknowledgedCommand, from, to time.Time) (longest time.Duration) {
	for _, a := range acks {
		if a.ReceivedAt.After(from) && a.ReceivedAt.Before(to) {
			longest = max(longest, a.ReceivedAt.Sub(from))
			from = a.ReceivedAt
		}
	}
	return max(longest, to.Sub(from))
}

// caseResult is the outcome of a case that ran to its end.
type caseResult struct {
	violationSummary
	name                         string
	ackCount                     int
	deviceOutage, databaseOutage time.Duration // the longest pause in writes
}

func (r caseResult) String() string {
	ratio := r.deviceOutage.Seconds() / r.databaseOutage.Seconds()
	note := ""
	if ratio > 1.3 {
		note = " (target: at most 1.3)"
	}

	return fmt.Sprintf(
		"%-13s acknowledged %4d, lost %d, duplicated %d, reordered %d, diverged %d, split brain %d; recovery %5.1f s, database %5.1f s, ratio %.2f%s",
		r.name,
		r.ackCount,
		r.countByKind[ledger.ViolationLost],
		r.countByKind[ledger.ViolationDuplicated],
		r.countByKind[ledger.ViolationReordered],
		r.countByKind[ledger.ViolationDiverged],
		r.countByKind[splitBrain],
		r.deviceOutage.Seconds(),
		r.databaseOutage.Seconds(),
		ratio,
		note,
	)
}

func printResults(results []caseResult) (passed int) {
	fmt.Println()
	for _, r := range results {
		outcome := "FAIL"
		if len(r.reports) == 0 {
			outcome = "ok  "
			passed++
		}
		fmt.Println(outcome, r)
	}

	return passed
}

// waitFor polls until the condition is true. Its timeout is long enough to expire only if the test hangs.
func waitFor(ctx context.Context, description string, condition func() bool) error {
	ctx, cancel := context.WithTimeout(ctx, 3*time.Minute)
	defer cancel()

	for !condition() {
		select {
		case <-ctx.Done():
			return fmt.Errorf("waiting for %s: %w", description, ctx.Err())
		case <-time.After(500 * time.Millisecond):
		}
	}

	return nil
}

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

	"phonghop/client/chaos/ledger"
	"phonghop/shared/keypin"
)

// sandboxLogs is set for the child process that runs the failover test, and names the log folder.
const sandboxLogs = "PHONGHOP_FAILOVER_LOGS"

// failover runs the failover test and returns the exit code.
func (p config) failover() int {
	var err error
	if logs := os.Getenv(sandboxLogs); logs != "" && os.Getpid() == 1 {
		err = p.runFailoverCases(context.Background(), logs)
	} else {
		err = p.runInSandbox()
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "failover:", err)
		return 1
	}
	return 0
}

// runInSandbox runs this program again as the first process of new PID, network and mount
// namespaces. However it ends, the kernel removes every process, link and mount of the test.
func (p config) runInSandbox() error {
	if _, err := selectCases(p.cases); err != nil {
		return err
	}
	if os.Getuid() != 0 || p.program == "" {
		return errors.New("this test needs root, for network namespaces, and -server: use make failover")
	}
	logs, err := os.MkdirTemp("", "phonghop-failover-")
	if err != nil {
		return err
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM, syscall.SIGHUP)
	defer stop()
	runtime.LockOSThread() // Pdeathsig follows the thread
	defer runtime.UnlockOSThread()
	cmd := exec.CommandContext(ctx, "/proc/self/exe", os.Args[1:]...) //nolint:gosec // this program
	cmd.Env, cmd.Stdout, cmd.Stderr = append(os.Environ(), sandboxLogs+"="+logs), os.Stdout, os.Stderr
	cmd.SysProcAttr = &syscall.SysProcAttr{
		Cloneflags: syscall.CLONE_NEWPID | syscall.CLONE_NEWNET, Unshareflags: syscall.CLONE_NEWNS, Pdeathsig: syscall.SIGKILL, Setsid: true,
	}
	err = cmd.Run()
	if p.keepFiles || err != nil && ctx.Err() == nil {
		fmt.Println("the logs are in", logs)
		return err
	}
	return errors.Join(ctx.Err(), os.RemoveAll(logs))
}

func selectCases(list string) ([]failoverCase, error) {
	if list == "all" {
		return failoverCases, nil
	}
	var selected []failoverCase
	for name := range strings.SplitSeq(list, ",") {
		i := slices.IndexFunc(failoverCases, func(c failoverCase) bool { return c.name == name })
		if i < 0 {
			help := ""
			for _, c := range failoverCases {
				help += fmt.Sprintf("\n  %-13s %s", c.name, c.about)
			}
			return nil, fmt.Errorf("there is no case %q; use all, or some of:%s", name, help)
		}
		selected = append(selected, failoverCases[i])
	}
	return selected, nil
}

func (p config) runFailoverCases(ctx context.Context, logs string) error {
	cases, err := selectCases(p.cases)
	if err != nil {
		return err
	}
	if p.program, err = filepath.Abs(p.program); err != nil {
		return err
	}
	if err := prepareSandbox(ctx, logs); err != nil {
		return err
	}
	var results []caseResult
	for _, size := range []int{3, 2} {
		some := slices.DeleteFunc(slices.Clone(cases), func(c failoverCase) bool { return c.hosts != size })
		if len(some) > 0 {
			more, failed := p.runRecipe(ctx, logs, size, some)
			results, err = append(results, more...), errors.Join(err, failed)
		}
	}
	if passed := printResults(results); passed < len(cases) {
		err = errors.Join(err, fmt.Errorf("%d of %d cases passed; seed %d", passed, len(cases), p.seed))
	}
	return err
}

// runRecipe installs the recipe for a number of hosts, and runs cases on it one after the other.
func (p config) runRecipe(ctx context.Context, logs string, size int, cases []failoverCase) (results []caseResult, err error) {
	progress("installing the recipe for %d hosts", size)
	d, err := newDeployment(ctx, p.program, logs, size)
	if err != nil {
		return nil, err
	}
	defer d.close()
	if err := d.install(ctx); err != nil {
		return nil, err
	}
	room := newTestRoom(d, nil)
	if err := room.setUp(ctx, failoverPeople); err != nil {
		return nil, err
	}
	for _, c := range cases {
		progress("%s: %s", c.name, c.about)
		p.seed++
		result, err := (&trial{deployment: d}).run(ctx, p, room, c)
		if err != nil {
			return results, fmt.Errorf("case %s: %w", c.name, err)
		}
		for _, s := range result.reports[:min(len(result.reports), maxReports)] {
			fmt.Println(s)
		}
		progress("%s", result)
		results = append(results, result)
	}
	return results, nil
}

// progress prints a line with the time of day, by which the hosts' logs can be searched.
func progress(format string, a ...any) {
	fmt.Println(time.Now().Format(time.TimeOnly), fmt.Sprintf(format, a...))
}

// failoverPeople have one device each. The first ones can reach only one host each.
const failoverPeople = 6

// trial is one case while it runs.
type trial struct {
	*deployment
	room    *testRoom
	probe   *probe
	primary *testHost // when the case began
	pinned  map[*testHost]*device
	verdict verdict
	after   func(context.Context) error // the case's own check, once everything has healed
}

// run injects a case's fault while devices write, heals it, waits, and then audits.
func (t *trial) run(ctx context.Context, p config, base *testRoom, c failoverCase) (caseResult, error) {
	var err error
	if t.primary, err = t.findPrimary(ctx); err != nil {
		return caseResult{}, err
	}
	if err := t.moveRoom(ctx, t.primary, c.roomOnPrimary); err != nil {
		return caseResult{}, err
	}
	r, closeNetworks, err := t.connectDevices(p, base)
	defer closeNetworks()
	if err != nil {
		return caseResult{}, err
	}
	t.verdict.counts, t.probe = map[ledger.Kind]int{}, &probe{}
	var began, ended time.Time
	err = r.runClients(ctx, func(ctx context.Context) error {
		defer t.observe(ctx, p)()
		if err := t.awaitWrites(ctx, t.primary); err != nil {
			return err
		}
		began = time.Now()
		if err := c.inject(t, ctx); err != nil {
			return err
		}
		err := t.healAndWait(ctx)
		ended = time.Now()
		return err
	})
	if err == nil && t.after != nil {
		err = t.after(ctx)
	}
	if err == nil {
		err = t.audit(ctx, r)
	}
	if err != nil {
		return caseResult{}, errors.Join(err, errors.New(strings.Join(t.verdict.reports[:min(len(t.verdict.reports), maxReports)], "\n")))
	}
	acks := t.room.ledger.Acks()
	result := caseResult{name: c.name, verdict: t.verdict, acknowledged: len(acks), database: longestPause(t.probe.acks(), began, ended)}
	// Only the product's own client counts, so that its delay in reconnecting is included.
	acks = slices.DeleteFunc(acks, func(a ledger.Ack) bool { return !strings.HasPrefix(a.Client, "device-") })
	result.devices = longestPause(acks, began, ended)
	return result, nil
}

// connectDevices starts the devices of one case, with a new ledger.
func (t *trial) connectDevices(p config, base *testRoom) (r *testRun, closeNetworks func(), err error) {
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
	t.room = &testRoom{backend: t.deployment, proxy: networks[len(all)], ledger: ledger.New(), pin: base.pin, people: base.people, http: oneShotClient(base.pin, 30*time.Second)}
	t.room.ledger.ExpectRestarts()
	r = &testRun{config: p, room: t.room, maxPause: time.Second}
	t.pinned = map[*testHost]*device{}
	for i, who := range base.people {
		player := simUser{room: t.room, me: who, random: p.newRandom(i + 1)}
		if i < len(t.hosts) {
			player.room = t.via(t.deployment, networks[i])
		}
		if i == len(base.people)-1 {
			s := newRawClient(player)
			r.rawClients, r.clients = append(r.rawClients, s), append(r.clients, s)
			continue
		}
		d := newDevice(player)
		d.steady = true
		r.devices, r.clients = append(r.devices, d), append(r.clients, d)
		if i < len(t.hosts) {
			t.pinned[t.hosts[i]] = d
		}
	}
	return r, closeNetworks, nil
}

// via returns the same room and ledger, reached another way.
func (t *trial) via(at backend, n *proxy) *testRoom {
	return &testRoom{backend: at, proxy: n, ledger: t.room.ledger, pin: t.room.pin, people: t.room.people, http: t.room.http}
}

// oneShotClient keeps no connections, which a lost host would leave hanging.
func oneShotClient(key *keypin.Pin, timeout time.Duration) *http.Client {
	return &http.Client{Timeout: timeout, Transport: &http.Transport{TLSClientConfig: keypin.ClientConfig(key), DisableKeepAlives: true}}
}

// observe runs the database probe and a check for stale reads on every host, until stop is called.
func (t *trial) observe(ctx context.Context, p config) (stop func()) {
	ctx, cancel := context.WithCancel(ctx)
	var all sync.WaitGroup
	for i, h := range t.hosts {
		all.Go(func() { t.probe.run(ctx, h) })
		all.Go(func() { t.room.checkStaleReads(ctx, p.newRandom(100+i), h.server.address) })
	}
	return func() { cancel(); all.Wait() }
}

func (t *trial) note(format string, a ...any) {
	progress("  "+format, a...)
	t.room.ledger.Note(format, a...)
}

func (t *trial) fail(kind ledger.Kind, format string, a ...any) {
	t.verdict.counts[kind]++
	t.verdict.reports = append(t.verdict.reports, string(kind)+": "+fmt.Sprintf(format, a...))
}

// awaitWrites waits until a host's database commits, and then until devices get new commands acknowledged.
func (t *trial) awaitWrites(ctx context.Context, primary *testHost) error {
	const enough = 10
	since := time.Now()
	err := waitFor(ctx, "a commit on "+primary.name, func() bool { return len(between(t.probe.acks(), since, time.Now(), primary.name)) > 0 })
	if err != nil {
		return err
	}
	since = time.Now()
	return waitFor(ctx, "acknowledged commands with the primary "+primary.name, func() bool {
		return len(between(t.room.ledger.Acks(), since, time.Now(), "")) >= enough
	})
}

// healAndWait undoes every fault. Devices then go on writing for a few cycles of Patroni,
// because an old primary that comes back is itself a danger.
func (t *trial) healAndWait(ctx context.Context) error {
	t.note("healing")
	if err := t.heal(ctx); err != nil {
		return err
	}
	primary, err := t.findPrimary(ctx)
	if err != nil {
		return err
	}
	time.Sleep(4 * time.Second)
	return t.awaitWrites(ctx, primary)
}

// audit compares devices, ledger and probe with what the servers and the database hold now.
func (t *trial) audit(ctx context.Context, r *testRun) error {
	for _, s := range append(ledger.SplitBrain(t.room.ledger.Acks()), ledger.SplitBrain(t.probe.acks())...) {
		t.fail(splitBrain, "%s", s)
	}
	primary, err := t.findPrimary(ctx)
	if err != nil {
		return err
	}
	missing, err := t.probe.missing(ctx, primary)
	if err != nil {
		return err
	}
	for _, a := range missing {
		t.fail(ledger.Lost, "the database lost the probe's commit %s, which %s had confirmed", a.Command, a.Client)
	}
	if err := r.compareReplicas(&t.verdict); err != nil {
		return err
	}
	// The state is read first: repeating a lost command would execute it again and hide the loss.
	if err := r.audit(&t.verdict); err != nil {
		return err
	}
	if _, err := r.resendSettled(time.Time{}); err != nil {
		return err
	}
	for _, f := range t.room.ledger.ViolationsSinceAudit() {
		t.verdict.counts[f.Kind]++
		t.verdict.reports = append(t.verdict.reports, t.room.ledger.Explain(f))
	}
	return nil
}

// splitBrain is an acknowledgement from a node that must not give one.
const splitBrain ledger.Kind = "split brain"

// between returns the writes of a client ("": any) that were both sent and acknowledged in a period.
func between(acks []ledger.Ack, from, to time.Time, client string) []ledger.Ack {
	return slices.DeleteFunc(acks, func(a ledger.Ack) bool {
		return a.Sent.Before(from) || a.Received.After(to) || client != "" && a.Client != client
	})
}

// longestPause returns the longest time without an acknowledgement in a period. acks are sorted.
func longestPause(acks []ledger.Ack, from, to time.Time) (longest time.Duration) {
	for _, a := range acks {
		if a.Received.After(from) && a.Received.Before(to) {
			longest, from = max(longest, a.Received.Sub(from)), a.Received
		}
	}
	return max(longest, to.Sub(from))
}

// caseResult is the outcome of a case that ran to its end.
type caseResult struct {
	verdict
	name              string
	acknowledged      int
	devices, database time.Duration // the longest pause in writes
}

func (r caseResult) String() string {
	ratio, note := r.devices.Seconds()/r.database.Seconds(), ""
	if ratio > 1.3 {
		note = " (target: at most 1.3)"
	}
	return fmt.Sprintf("%-13s acknowledged %4d, lost %d, duplicated %d, reordered %d, diverged %d, split brain %d; recovery %5.1f s, database %5.1f s, ratio %.2f%s",
		r.name, r.acknowledged, r.counts[ledger.Lost], r.counts[ledger.Duplicated], r.counts[ledger.Reordered], r.counts[ledger.Diverged], r.counts[splitBrain],
		r.devices.Seconds(), r.database.Seconds(), ratio, note)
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

// waitFor polls a condition. Its deadline only ends a test that hangs.
func waitFor(ctx context.Context, what string, done func() bool) error {
	ctx, cancel := context.WithTimeout(ctx, 3*time.Minute)
	defer cancel()
	for !done() {
		select {
		case <-ctx.Done():
			return fmt.Errorf("waiting for %s: %w", what, ctx.Err())
		case <-time.After(500 * time.Millisecond):
		}
	}
	return nil
}

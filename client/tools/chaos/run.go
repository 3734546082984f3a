package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"sync"
	"time"

	"phonghop/client/tools/chaos/ledger"
)

// config holds the command-line options.
type config struct {
	serverBinary      string
	duration          time.Duration
	clientCount       int
	serverCount       int
	seed              uint64
	keepFiles         bool
	failoverCaseNames string // names of the failover cases to run
}

// client is one person's simulated client.
type client interface {
	// generateLoad sends commands until ctx ends, and waits nextPause() before each.
	generateLoad(ctx context.Context, nextPause func() time.Duration)
	// waitUntilAllAnswered waits until all commands are answered and returns "". At the deadline it returns what is
	// still pending.
	waitUntilAllAnswered(deadline time.Time) string
}

// runChaosTest runs the whole test and reports whether all guarantees held.
func (cfg config) runChaosTest(ctx context.Context) (passed bool, err error) {
	dir, err := os.MkdirTemp("", "phonghop-faults-")
	if err != nil {
		return false, err
	}
	if cfg.serverCount > 1 {
		return cfg.runCluster(ctx, dir)
	}

	s, err := newServer(ctx, cfg.serverBinary, dir)
	if err != nil {
		return false, errors.Join(err, os.RemoveAll(dir))
	}
	defer func() { err = errors.Join(err, s.close(cfg.keepFiles)) }()

	fmt.Println(s.describeAvailableFaults())
	if err := s.start(); err != nil {
		return false, err
	}

	n, err := newProxy(s.address)
	if err != nil {
		return false, err
	}
	defer n.close()

	h := newTestRoom(s, n)
	if err := h.setUp(ctx, cfg.clientCount); err != nil {
		return false, err
	}

	w := &serverFaultInjector{faultSchedule: newFaultSchedule(h, cfg.newRandom(0)), server: s}
	r := &testRun{config: cfg, room: h, schedule: &w.faultSchedule, server: s}
	if err := r.runWithFaults(ctx, w.inject); err != nil {
		return false, err
	}

	return r.verify(ctx)
}

// newRandom returns a separate deterministic random source for each sourceID.
func (cfg config) newRandom(sourceID int) *rand.Rand {
	return rand.New(rand.NewPCG(cfg.seed, uint64(sourceID))) //nolint:gosec // runs must be reproducible
}

// testRun is the state of one test run.
type testRun struct {
	config
	room                   *testRoom
	schedule               *faultSchedule
	server                 *server // single-server runs only; the backup is restored to it
	clients                []client
	devices                []*device
	minimalProtocolClients []*minimalProtocolClient

	maxPauseBetweenCommands time.Duration // maximum pause between a client's commands; 0 means 500 ms
}

// runWithFaults creates the clients and runs them while inject injects faults.
func (r *testRun) runWithFaults(ctx context.Context, inject func(context.Context, time.Time) error) error {
	for i, who := range r.room.people {
		p := simulatedUser{room: r.room, user: who, random: r.newRandom(i + 1)}
		if p.random.IntN(3) == 0 {
			r.minimalProtocolClients = append(r.minimalProtocolClients, newMinimalProtocolClient(p))
			r.clients = append(r.clients, r.minimalProtocolClients[len(r.minimalProtocolClients)-1])
		} else {
			r.devices = append(r.devices, newDevice(p))
			r.clients = append(r.clients, r.devices[len(r.devices)-1])
		}
	}

	return r.runClients(ctx, func(ctx context.Context) error { return inject(ctx, time.Now().Add(r.duration)) })
}

// runClients runs all clients until the callback returns. It then waits until the server has answered every command.
func (r *testRun) runClients(ctx context.Context, during func(context.Context) error) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()

	var all sync.WaitGroup
	limit := cmp.Or(int(r.maxPauseBetweenCommands.Milliseconds()), 500)
	for i, c := range r.clients {
		random := r.newRandom(-i - 1)
		all.Go(func() {
			c.generateLoad(ctx, func() time.Duration { return time.Duration(random.IntN(limit)) * time.Millisecond })
		})
	}

	err := during(ctx)
	cancel()
	all.Wait()

	if err != nil {
		return err
	}

	r.room.ledger.AddTimelineNote("the clients stop sending new commands")
	until := time.Now().Add(3 * time.Minute) // generous, for a busy machine
	for i, c := range r.clients {
		if pending := c.waitUntilAllAnswered(until); pending != "" {
			return fmt.Errorf("%s, command %s: %s",
				r.room.people[i].id, pending, r.room.ledger.FormatViolation(r.room.ledger.ViolationForUnansweredCommand(pending)))
		}
	}

	return nil
}

// violationSummary collects the violations found by all checks.
type violationSummary struct {
	countByKind map[ledger.Kind]int
	reports     []string
}

// maxPrintedViolations is the number of violations printed in full.
const maxPrintedViolations = 3

// verify checks that the devices, the server and the ledger agree. If a backup was made, it repeats the checks after
// restoring it.
func (r *testRun) verify(ctx context.Context) (bool, error) {
	v := &violationSummary{countByKind: map[ledger.Kind]int{}}
	if err := r.compareDevicesWithServer(v); err != nil {
		return false, err
	}

	resent, err := r.resendAnsweredCommands(time.Time{})
	if err != nil {
		return false, err
	}
	if err := r.audit(v); err != nil {
		return false, err
	}

	done, changing, refused := r.room.ledger.CommandCounts()
	if !r.schedule.backupTime.IsZero() {
		if err := r.verifyRestore(ctx, v); err != nil {
			return false, fmt.Errorf("verify the restored backup: %w", err)
		}
	}

	fmt.Printf("%s; %d commands were resent\n", r.schedule, resent)
	fmt.Printf(
		"acknowledged %d (%d changed state; another %d were refused), lost %d, duplicated %d, reordered %d, diverged replicas %d\n",
		done,
		changing,
		refused,
		v.countByKind[ledger.ViolationLost],
		v.countByKind[ledger.ViolationDuplicated],
		v.countByKind[ledger.ViolationReordered],
		v.countByKind[ledger.ViolationDiverged],
	)

	for _, s := range v.reports[:min(len(v.reports), maxPrintedViolations)] {
		fmt.Println(s)
	}

	return len(v.reports) == 0, nil
}

// compareDevicesWithServer compares each device's replica with the server, then closes the devices.
func (r *testRun) compareDevicesWithServer(v *violationSummary) error {
	for _, d := range r.devices {
		diffs, err := d.diffWithServer()
		if err != nil {
			return err
		}
		v.countByKind[ledger.ViolationDiverged] += len(diffs)
		v.reports = append(v.reports, diffs...)
	}

	for _, d := range r.devices {
		d.close()
	}

	return nil
}

func (r *testRun) audit(v *violationSummary) error {
	now, err := r.room.fetchServerState()
	if err != nil {
		return err
	}

	for _, f := range r.room.ledger.Audit(now) {
		v.countByKind[f.Kind]++
		v.reports = append(v.reports, r.room.ledger.FormatViolation(f))
	}

	return nil
}

// resendAnsweredCommands resends all commands that have a final answer. If backupTime is not zero, it resends only the
// commands contained in the backup that began at that time.
func (r *testRun) resendAnsweredCommands(backupTime time.Time) (count int, err error) {
	each := func(p simulatedUser, client string) {
		n, failed := r.room.resendAnsweredCommands(p.user, client, backupTime)
		count += n
		err = errors.Join(err, failed)
	}

	for _, s := range r.minimalProtocolClients {
		each(s.simulatedUser, s.clientID)
	}

	for _, d := range r.devices {
		each(d.simulatedUser, d.clientID)
	}

	return count, err
}

// verifyRestore restores the backup and resends the commands that were answered before the backup began. Each command
// must get its original answer. The devices have newer data than the backup, and they must adopt the restored state and
// keep working.
func (r *testRun) verifyRestore(ctx context.Context, v *violationSummary) error {
	s := r.server
	s.kill()
	key := filepath.Join(s.dataDir, "backup-key", "recovery-key.txt")

	s.dataDir += "-restored"
	if err := s.runSubcommand("restore", "--recovery-key", key, "--data", s.dataDir, s.backupPath()); err != nil {
		return err
	}
	if err := s.start(); err != nil {
		return err
	}
	if err := r.room.waitHealthy(); err != nil {
		return err
	}
	if err := r.signInAgain(); err != nil {
		return err
	}

	r.room.ledger.AddTimelineNote("the backup is restored")
	if _, err := r.resendAnsweredCommands(r.schedule.backupTime); err != nil {
		return err
	}

	for _, f := range r.room.ledger.ViolationsSinceAudit() {
		v.countByKind[f.Kind]++
		v.reports = append(v.reports, r.room.ledger.FormatViolation(f))
	}

	r.room.ledger = ledger.New() // sequence numbers are reused after a restore
	for _, d := range r.devices {
		d.start()
	}

	if err := r.runClients(ctx, func(context.Context) error {
		time.Sleep(time.Second)
		return nil
	}); err != nil {
		return err
	}

	if err := r.compareDevicesWithServer(v); err != nil {
		return err
	}

	return r.audit(v)
}

// signInAgain signs everybody in again to get new tokens, because restoring a backup invalidates all existing tokens.
func (r *testRun) signInAgain() (err error) {
	byID := map[string]person{}
	for i, p := range r.room.people {
		if r.room.people[i], err = r.room.signIn(p.id); err != nil {
			return err
		}
		byID[p.id] = r.room.people[i]
	}

	for _, s := range r.minimalProtocolClients {
		s.user = byID[s.user.id]
	}

	for _, d := range r.devices {
		d.user = byID[d.user.id]
	}

	return nil
}

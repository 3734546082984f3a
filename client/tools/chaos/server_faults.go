package main

import (
	"context"
	"fmt"
	"path/filepath"
	"time"
)

// serverFaultInjector injects faults into a single server.
type serverFaultInjector struct {
	faultSchedule
	server *server
}

func (s *server) backupPath() string { return filepath.Join(s.dir, "room.backup") }

// inject injects faults until the deadline, makes a backup halfway, and leaves the server running.
func (f *serverFaultInjector) inject(ctx context.Context, deadline time.Time) error {
	half := time.Now().Add(time.Until(deadline) / 2)
	votes, err := f.room.startSecretVote(ctx, time.Until(half), f.random)
	if err != nil {
		return err
	}

	f.faultInjectors = []func() error{
		f.killServer, f.killServer, f.killServer, f.suspendServer, f.skewRandomClock, f.fillDisk, f.resetConnections,
		f.resetConnections, f.resetConnections, f.resetConnections,
	}

	return f.injectUntil(ctx, deadline, func() error {
		if !f.backupTime.IsZero() || time.Now().Before(half) {
			return nil
		}
		if err := votes.closeAndVerify(ctx); err != nil { // a backup must not contain an open secret vote
			return err
		}
		f.recordFault("backups", "a backup starts")
		f.backupTime = time.Now()
		return f.server.runSubcommand("backup", "--data", f.server.dataDir, f.server.backupPath())
	})
}

func (f *serverFaultInjector) killServer() error {
	f.countByFaultKind["kills"]++
	f.server.kill()
	f.room.waitSocketsClosed()
	f.room.ledger.RecordServerKill()
	if err := f.server.start(); err != nil {
		return err
	}
	return f.room.waitHealthy()
}

func (f *serverFaultInjector) suspendServer() error {
	duration := time.Duration(100+f.random.IntN(1500)) * time.Millisecond
	f.recordFault("pauses", "the server is paused for %s", duration)
	if err := setSuspended(f.server.process, true); err != nil {
		return fmt.Errorf("pause the server: %w", err)
	}
	time.Sleep(duration)
	return setSuspended(f.server.process, false)
}

func (f *serverFaultInjector) skewRandomClock() error { return f.skewClock(f.server) }

func (f *serverFaultInjector) fillDisk() error {
	duration := time.Duration(100+f.random.IntN(700)) * time.Millisecond
	disk := f.server.disk
	if disk == nil {
		return nil
	}

	f.recordFault("full disks", "the disk is full")
	if err := disk.fillFreeSpace(); err != nil {
		return fmt.Errorf("fill the disk: %w", err)
	}

	time.Sleep(duration)
	f.room.ledger.AddTimelineNote("the disk has free space again")
	return disk.restoreFreeSpace()
}
